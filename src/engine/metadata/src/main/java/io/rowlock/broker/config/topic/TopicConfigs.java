package io.rowlock.broker.config.topic;

import static io.rowlock.broker.config.definition.Importance.HIGH;
import static io.rowlock.broker.config.definition.Importance.LOW;
import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.DOUBLE;
import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LIST;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.SettingType.STRING;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;
import static io.rowlock.broker.config.definition.ValueRule.between;
import static io.rowlock.broker.config.definition.ValueRule.oneOf;
import static io.rowlock.broker.config.definition.ValueRule.ratio;
import static io.rowlock.broker.config.definition.ValueRule.replicaList;
import static io.rowlock.broker.config.definition.ValueRule.someOf;
import static io.rowlock.broker.config.definition.ValueRule.specialOrBetween;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.Setting.BrokerName;
import io.rowlock.broker.config.definition.UnsupportedConfigs;
import io.rowlock.ports.DidYouMean;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Every topic setting of Kafka 4.4, and Rowlock's own. */
public final class TopicConfigs {

    static final long MINUTE_MS = 60_000;
    static final long HOUR_MS = 60 * MINUTE_MS;
    private static final String UNBOUNDED = Long.toString(Long.MAX_VALUE);

    // Segments and indexes

    public static final Setting SEGMENT_BYTES = Setting.named("segment.bytes", INT, "1073741824")
            .validatedBy(atLeast(1 << 20))
            .importance(HIGH)
            .brokerName("log.segment.bytes")
            .documented("The maximum size of a segment file, in bytes.");

    public static final Setting SEGMENT_MS = Setting.named("segment.ms", LONG, "604800000")
            .validatedBy(atLeast(1))
            .brokerNames(new BrokerName("log.roll.ms", 1), new BrokerName("log.roll.hours", HOUR_MS))
            .documented("The maximum time span of a segment, in milliseconds. The log rolls when a"
                    + " record is that much newer than the segment's first record.");

    public static final Setting SEGMENT_JITTER_MS = Setting.named("segment.jitter.ms", LONG, "0")
            .validatedBy(atLeast(0))
            .importance(LOW)
            .brokerNames(new BrokerName("log.roll.jitter.ms", 1), new BrokerName("log.roll.jitter.hours", HOUR_MS))
            .documented("The maximum random time subtracted from segment.ms, in"
                    + " milliseconds, so that partitions do not all roll at once.");

    public static final Setting SEGMENT_INDEX_BYTES = Setting.named("segment.index.bytes", INT, "10485760")
            // An index needs room for 2 entries of 12 bytes. Kafka accepts sizes down to 4, which hold none.
            .validatedBy(atLeast(24))
            .importance(LOW)
            .brokerName("log.index.size.max.bytes")
            .documented("The maximum size of each index of a segment, in bytes. The log rolls when an index is full.");

    public static final Setting INDEX_INTERVAL_BYTES = Setting.named("index.interval.bytes", INT, "4096")
            .validatedBy(atLeast(0))
            .importance(LOW)
            .brokerName("log.index.interval.bytes")
            .documented("The number of log bytes between two index entries.");

    public static final Setting PREALLOCATE = Setting.named("preallocate", BOOLEAN, "false")
            .importance(LOW)
            .notEffective("segment files are never preallocated", "false")
            .brokerName("log.preallocate")
            .documented("Whether a new segment file is preallocated at its full size.");

    // Validation of produced records

    public static final Setting MAX_MESSAGE_BYTES = Setting.named("max.message.bytes", INT, "1048588")
            .validatedBy(atLeast(0))
            .importance(HIGH)
            .brokerName("message.max.bytes")
            .documented("The maximum size of a record batch after compression, in bytes.");

    public static final Setting MESSAGE_TIMESTAMP_TYPE = Setting.named("message.timestamp.type", STRING, "CreateTime")
            .validatedBy(oneOf("CreateTime", "LogAppendTime"))
            .brokerName("log.message.timestamp.type")
            .documented("Whether a record's timestamp is the producer's (CreateTime)"
                    + " or the time of the append (LogAppendTime).");

    public static final Setting MESSAGE_TIMESTAMP_BEFORE_MAX_MS = Setting.named(
                    "message.timestamp.before.max.ms", LONG, UNBOUNDED)
            .validatedBy(atLeast(0))
            .brokerName("log.message.timestamp.before.max.ms")
            .documented(
                    "How far in the past a producer's timestamp may be, in milliseconds. Older records are rejected.");

    public static final Setting MESSAGE_TIMESTAMP_AFTER_MAX_MS = Setting.named(
                    "message.timestamp.after.max.ms", LONG, "3600000")
            .validatedBy(atLeast(0))
            .brokerName("log.message.timestamp.after.max.ms")
            .documented(
                    "How far in the future a producer's timestamp may be, in milliseconds. Later records are rejected.");

    public static final Setting MIN_INSYNC_REPLICAS = Setting.named("min.insync.replicas", INT, "2")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .brokerName("min.insync.replicas")
            .documented(
                    "The minimum ISR size for a write to be acknowledged. Unless you set it, it is 1 for a partition with fewer than 3 replicas.");

    public static final Setting UNCLEAN_LEADER_ELECTION_ENABLE = Setting.named(
                    "unclean.leader.election.enable", BOOLEAN, "false")
            .brokerName("unclean.leader.election.enable")
            .documented("Whether a replica outside the ISR may become leader as a last resort. This can lose records.");

    // Compression

    public static final Setting COMPRESSION_TYPE = Setting.named("compression.type", STRING, "producer")
            .validatedBy(oneOf("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"))
            .brokerName("compression.type")
            .documented("The compression codec of the log. The value producer keeps each batch's own"
                    + " codec. Otherwise, a batch with another codec is recompressed.");

    public static final Setting COMPRESSION_GZIP_LEVEL = Setting.named("compression.gzip.level", INT, "-1")
            .validatedBy(specialOrBetween(-1, 1, 9))
            .importance(LOW)
            .brokerName("compression.gzip.level")
            .documented("The compression level if compression.type is gzip. -1 is gzip's default level.");

    public static final Setting COMPRESSION_LZ4_LEVEL = Setting.named("compression.lz4.level", INT, "9")
            .validatedBy(between(1, 17))
            .importance(LOW)
            .brokerName("compression.lz4.level")
            .documented("The compression level if compression.type is lz4. 9 selects the fast mode.");

    public static final Setting COMPRESSION_ZSTD_LEVEL = Setting.named("compression.zstd.level", INT, "3")
            .validatedBy(between(-131_072, 22))
            .importance(LOW)
            .brokerName("compression.zstd.level")
            .documented("The compression level if compression.type is zstd.");

    // Syncing

    public static final Setting FLUSH_MESSAGES = Setting.named("flush.messages", LONG, UNBOUNDED)
            .validatedBy(atLeast(1))
            .brokerName("log.flush.interval.messages")
            .documented(
                    "The number of records between syncs of the log to disk. If set, it overrides rowlock.log.durability.");

    public static final Setting FLUSH_MS = Setting.named("flush.ms", LONG, UNBOUNDED)
            .validatedBy(atLeast(0))
            .brokerNames(
                    new BrokerName("log.flush.interval.ms", 1), new BrokerName("log.flush.scheduler.interval.ms", 1))
            .documented("The time between syncs of the log to disk, in milliseconds. If"
                    + " set, it overrides rowlock.log.durability.");

    // Retention and compaction

    public static final Setting CLEANUP_POLICY = Setting.named("cleanup.policy", LIST, "delete")
            .validatedBy(someOf("delete", "compact"))
            .importance(HIGH)
            .brokerName("log.cleanup.policy")
            .documented("The retention policy: delete removes old segments, and compact keeps the"
                    + " latest record of each key. An empty list retains everything.");

    public static final Setting RETENTION_MS = Setting.named("retention.ms", LONG, "604800000")
            .validatedBy(atLeast(-1))
            .importance(HIGH)
            .brokerNames(
                    new BrokerName("log.retention.ms", 1),
                    new BrokerName("log.retention.minutes", MINUTE_MS),
                    new BrokerName("log.retention.hours", HOUR_MS))
            .documented(
                    "The age of its newest record at which a segment is deleted, in milliseconds. -1 means no limit.");

    public static final Setting RETENTION_BYTES = Setting.named("retention.bytes", LONG, "-1")
            .validatedBy(atLeast(-1))
            .importance(HIGH)
            .brokerName("log.retention.bytes")
            .documented("The partition size above which the oldest segments are deleted, in bytes. -1 means no limit.");

    public static final Setting FILE_DELETE_DELAY_MS = Setting.named("file.delete.delay.ms", LONG, "60000")
            .validatedBy(atLeast(0))
            .importance(LOW)
            .brokerName("log.segment.delete.delay.ms")
            .documented("The delay before the files of a deleted segment are removed from disk, in milliseconds.");

    public static final Setting DELETE_RETENTION_MS = Setting.named("delete.retention.ms", LONG, "86400000")
            .validatedBy(atLeast(0))
            .brokerName("log.cleaner.delete.retention.ms")
            .documented("How long compaction retains tombstones, in milliseconds.");

    public static final Setting MIN_COMPACTION_LAG_MS = Setting.named("min.compaction.lag.ms", LONG, "0")
            .validatedBy(atLeast(0))
            .brokerName("log.cleaner.min.compaction.lag.ms")
            .documented("The minimum age of a record before it can be compacted, in milliseconds.");

    public static final Setting MAX_COMPACTION_LAG_MS = Setting.named("max.compaction.lag.ms", LONG, "604800000")
            .validatedBy(atLeast(1))
            .brokerName("log.cleaner.max.compaction.lag.ms")
            .documented("How often the cluster erases overwritten and deleted values at the least, in milliseconds.");

    public static final Setting MIN_CLEANABLE_DIRTY_RATIO = Setting.named("min.cleanable.dirty.ratio", DOUBLE, "0.5")
            .validatedBy(ratio())
            .brokerName("log.cleaner.min.cleanable.ratio")
            .documented("The share of a log that must be uncompacted before the cleaner compacts it.");

    private static final Setting DELETION_PROTECTION = Setting.named(DeletionProtection.NAME, BOOLEAN, "false")
            .documented(
                    "Whether to reject the topic's deletion, DeleteRecords, and settings that delete records sooner.");

    // Replication

    public static final Setting LEADER_REPLICATION_THROTTLED_REPLICAS = Setting.named(
                    "leader.replication.throttled.replicas", LIST, "")
            .validatedBy(replicaList())
            .documented("The replicas that leader.replication.throttled.rate applies"
                    + " to: a list of partition:node, or * for all.");

    public static final Setting FOLLOWER_REPLICATION_THROTTLED_REPLICAS = Setting.named(
                    "follower.replication.throttled.replicas", LIST, "")
            .validatedBy(replicaList())
            .documented("The replicas that follower.replication.throttled.rate applies to until they"
                    + " are in the ISR: a list of partition:node, or * for all.");

    // Share groups

    public static final Setting DEAD_LETTER_GROUP_ENABLE = Setting.named(
                    "errors.deadletterqueue.group.enable", BOOLEAN, "false")
            .documented("Whether share groups may use the topic as their dead-letter topic.");

    private static final List<Setting> STORED = List.of(
            SEGMENT_BYTES,
            SEGMENT_MS,
            SEGMENT_JITTER_MS,
            SEGMENT_INDEX_BYTES,
            INDEX_INTERVAL_BYTES,
            PREALLOCATE,
            MAX_MESSAGE_BYTES,
            MESSAGE_TIMESTAMP_TYPE,
            MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
            MESSAGE_TIMESTAMP_AFTER_MAX_MS,
            MIN_INSYNC_REPLICAS,
            UNCLEAN_LEADER_ELECTION_ENABLE,
            COMPRESSION_TYPE,
            COMPRESSION_GZIP_LEVEL,
            COMPRESSION_LZ4_LEVEL,
            COMPRESSION_ZSTD_LEVEL,
            FLUSH_MESSAGES,
            FLUSH_MS,
            CLEANUP_POLICY,
            RETENTION_MS,
            RETENTION_BYTES,
            FILE_DELETE_DELAY_MS,
            DELETE_RETENTION_MS,
            MIN_COMPACTION_LAG_MS,
            MAX_COMPACTION_LAG_MS,
            MIN_CLEANABLE_DIRTY_RATIO,
            LEADER_REPLICATION_THROTTLED_REPLICAS,
            FOLLOWER_REPLICATION_THROTTLED_REPLICAS,
            DEAD_LETTER_GROUP_ENABLE);

    private static final Map<String, Setting> ALL = byName(Stream.of(
                    STORED,
                    TieringConfigs.ALL,
                    SchemaConfigs.ALL,
                    RetentionConsumers.ALL,
                    InactiveTopicConfigs.ALL,
                    List.of(DELETION_PROTECTION))
            .flatMap(List::stream)
            .toList());

    private TopicConfigs() {}

    /** All of them, by name. */
    public static Collection<Setting> all() {
        return ALL.values();
    }

    public static @Nullable Setting find(String name) {
        return ALL.get(name);
    }

    /** Whether this is a topic setting that Rowlock acts on, with or without a bucket. */
    public static boolean isEffective(String name) {
        return STORED.stream().anyMatch(setting -> setting.name().equals(name));
    }

    /**
     * Validates a topic setting, and returns its value in canonical form.
     *
     * @throws InvalidSettingException if the setting is unknown, or the value is invalid or unsupported
     */
    public static String accept(String name, @Nullable String value) {
        Setting setting = ALL.get(name);
        if (setting == null) {
            throw new InvalidSettingException(name, unknown(name));
        }
        if (value == null) {
            throw new InvalidSettingException(
                    name, "Null value not supported for topic config " + name + ": leave it out to use the default");
        }
        return setting.accept(EquivalentValues.usual(setting, value));
    }

    private static String unknown(String name) {
        String reason = UnsupportedConfigs.topicReason(name);
        return reason != null
                ? "Topic config " + name + " is not supported: " + reason
                : "Unknown topic config name: " + name + DidYouMean.hint(name, ALL.keySet());
    }

    public static Map<String, Setting> byName(Collection<Setting> settings) {
        Map<String, Setting> byName = new TreeMap<>();
        for (Setting setting : settings) {
            if (byName.put(setting.name(), setting) != null) {
                throw new IllegalStateException(setting.name() + " is defined twice");
            }
        }
        return Collections.unmodifiableMap(byName);
    }

    /** Whether Apache Kafka lacks the setting. DescribeConfigs lists it only for topics that set it. */
    public static boolean isRowlocks(String name) {
        return SchemaConfigs.contains(name)
                || RetentionConsumers.isSetting(name)
                || name.equals(TieringConfigs.OUTAGE_POLICY.name())
                || name.equals(DELETION_PROTECTION.name());
    }
}
