package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.definition.Importance.HIGH;
import static io.rowlock.broker.config.definition.Importance.LOW;
import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.DOUBLE;
import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.SettingType.STRING;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;
import static io.rowlock.broker.config.definition.ValueRule.between;
import static io.rowlock.broker.config.definition.ValueRule.oneOf;
import static io.rowlock.broker.config.definition.ValueRule.specialOrBetween;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.Setting.BrokerName;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.UnsupportedConfigs;
import io.rowlock.broker.config.group.GroupConfigs;
import io.rowlock.broker.config.replication.BalancerConfigs;
import io.rowlock.broker.config.replication.DemotionSettings;
import io.rowlock.broker.config.replication.LeadershipConfigs;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.broker.config.replication.ReplicationConfigs;
import io.rowlock.broker.config.security.AuthorizationConfigs;
import io.rowlock.broker.config.security.DelegationTokenConfigs;
import io.rowlock.broker.config.security.SaslConfigs;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.ports.DidYouMean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Every broker setting of Kafka 4.4 except {@link NodeConfigs}: written under {@code rowlock.broker.} and Kafka's name. */
public final class BrokerConfigs {

    // Topics

    public static final Setting NUM_PARTITIONS = Setting.named("num.partitions", INT, "1")
            .validatedBy(atLeast(1))
            .documented("The default number of partitions for a new topic.");

    public static final Setting DEFAULT_REPLICATION_FACTOR = Setting.named("default.replication.factor", INT, "3")
            .validatedBy(atLeast(1))
            .documented(
                    "The replication factor of a new topic whose request has none. Unless you set it, a smaller cluster gives the topic a replica on each node, and the balancer adds replicas when nodes join.");

    public static final Setting AUTO_CREATE_TOPICS_ENABLE = Setting.named("auto.create.topics.enable", BOOLEAN, "true")
            .importance(HIGH)
            .documented("Whether a metadata request for an unknown topic creates it, if the client allows that.");

    public static final Setting DELETE_TOPIC_ENABLE = Setting.named("delete.topic.enable", BOOLEAN, "true")
            .importance(HIGH)
            .documented("Whether topics can be deleted.");

    // Requests and connections

    /** The maximum buffer size, less some room for a request's overhead. */
    private static final int REQUEST_BYTES_LIMIT = Integer.MAX_VALUE - 1024;

    public static final Setting SOCKET_REQUEST_MAX_BYTES = Setting.named("socket.request.max.bytes", INT, "104857600")
            .validatedBy(between(1, REQUEST_BYTES_LIMIT))
            .importance(HIGH)
            .documented("The maximum size of a request, in bytes. A third of the direct memory limit"
                    + " applies if that is less. A larger request closes the connection.");

    public static final Setting QUEUED_MAX_REQUEST_BYTES = Setting.named("queued.max.request.bytes", LONG, "-1")
            .validatedBy(specialOrBetween(-1, 1, Long.MAX_VALUE))
            .documented("The maximum total size of requests in flight, in bytes. At this limit the node"
                    + " stops reading requests. -1 means a third to half of the direct memory limit.");

    public static final Setting MAX_CONNECTIONS = Setting.named("max.connections", INT, "2147483647")
            .validatedBy(atLeast(0))
            .documented(
                    "The maximum number of open client connections. The node closes new connections above this limit.");

    public static final Setting CONNECTIONS_MAX_IDLE_MS = Setting.named("connections.max.idle.ms", LONG, "600000")
            .validatedBy(specialOrBetween(-1, 1, Long.MAX_VALUE))
            .documented("The idle time after which a connection is closed, in milliseconds. -1 means never.");

    public static final Setting SSL_PRINCIPAL_MAPPING_RULES = Setting.named(
                    "ssl.principal.mapping.rules", SettingType.STRING, "DEFAULT")
            .documented("Rules that turn the distinguished name of a client certificate into a user name, separated"
                    + " by commas: RULE:pattern/replacement/[LU], or DEFAULT for the whole name.");

    // Reading

    public static final Setting FETCH_MAX_BYTES = Setting.named("fetch.max.bytes", INT, "57671680")
            .validatedBy(atLeast(1024))
            .documented("The maximum record bytes in a fetch response, even if the client allows more.");

    public static final Setting MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS = Setting.named(
                    "max.incremental.fetch.session.cache.slots", INT, "1000")
            .validatedBy(atLeast(0))
            .documented("The maximum number of incremental fetch sessions.");

    public static final Setting MAX_REQUEST_PARTITION_SIZE_LIMIT = Setting.named(
                    "max.request.partition.size.limit", INT, "2000")
            .validatedBy(atLeast(1))
            .documented("The maximum number of partitions in a DescribeTopicPartitions response.");

    // Producers

    /** Rowlock's own. */
    public static final Setting RECORD_VALIDATION = Setting.named("record.validation", STRING, "full")
            .validatedBy(oneOf("header", "full"))
            .documented("How compressed batches are validated: header accepts a batch with a plausible"
                    + " header without decompressing it, and full validates every record. The"
                    + " records of uncompressed batches are always validated.");

    public static final Setting PRODUCER_ID_EXPIRATION_MS = Setting.named("producer.id.expiration.ms", INT, "86400000")
            .validatedBy(atLeast(1))
            .importance(LOW)
            .documented(
                    "The time without a write after which an idempotent producer's state expires, in milliseconds.");

    // Groups

    public static final Setting OFFSETS_RETENTION_MINUTES = Setting.named("offsets.retention.minutes", INT, "525600")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("How long the committed offsets of a group without members are retained, in minutes."
                    + " Unless this is set, those of a temporary group are retained for only 7 days.");

    public static final Setting OFFSETS_RETENTION_CHECK_INTERVAL_MS = Setting.named(
                    "offsets.retention.check.interval.ms", LONG, "600000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("The interval between checks for expired offsets, in milliseconds.");

    public static final Setting OFFSETS_COMMIT_TIMEOUT_MS = Setting.named("offsets.commit.timeout.ms", INT, "5000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("How long an offset commit waits for PostgreSQL, in milliseconds."
                    + " The client then receives a retriable error.");

    public static final Setting OFFSET_METADATA_MAX_BYTES = Setting.named("offset.metadata.max.bytes", INT, "4096")
            .importance(HIGH)
            .documented("The maximum length of a committed offset's metadata. It is"
                    + " counted in characters, which equals bytes for ASCII.");

    public static final Setting GROUP_INITIAL_REBALANCE_DELAY_MS = Setting.named(
                    "group.initial.rebalance.delay.ms", INT, "3000")
            .documented("How long a new group waits for more members before its first rebalance, in milliseconds.");

    public static final Setting GROUP_MIN_SESSION_TIMEOUT_MS = Setting.named(
                    "group.min.session.timeout.ms", INT, "6000")
            .documented("The minimum session timeout that a member may request, in milliseconds.");

    public static final Setting GROUP_MAX_SESSION_TIMEOUT_MS = Setting.named(
                    "group.max.session.timeout.ms", INT, "1800000")
            .documented("The maximum session timeout that a member may request, in milliseconds.");

    public static final Setting GROUP_MAX_SIZE = Setting.named("group.max.size", INT, "2147483647")
            .validatedBy(atLeast(1))
            .documented("The maximum number of members in a classic group.");

    // Compaction

    public static final Setting LOG_CLEANER_ENABLE = Setting.named("log.cleaner.enable", BOOLEAN, "true")
            .documented("Whether the log cleaner runs. Without it, no log is compacted.");

    public static final Setting LOG_CLEANER_THREADS = Setting.named("log.cleaner.threads", INT, "1")
            .validatedBy(between(1, 1024))
            .documented("The number of log cleaner threads. Each compacts one log at a time.");

    public static final Setting LOG_CLEANER_IO_MAX_BYTES_PER_SECOND = Setting.named(
                    "log.cleaner.io.max.bytes.per.second", DOUBLE, Double.toString(Double.MAX_VALUE))
            .validatedBy(value -> Double.parseDouble(value) >= 1 ? null : "a number of at least 1")
            .documented("The maximum read and write rate of all cleaner threads together, in bytes per second.");

    public static final Setting LOG_CLEANER_DEDUPE_BUFFER_SIZE = Setting.named(
                    "log.cleaner.dedupe.buffer.size", LONG, "134217728")
            .validatedBy(atLeast(1))
            .documented("The maximum memory for the offset maps of all cleaner threads, in bytes."
                    + " Each key takes 24 bytes, and only during compaction.");

    public static final Setting LOG_CLEANER_IO_BUFFER_SIZE = Setting.named("log.cleaner.io.buffer.size", INT, "524288")
            .validatedBy(atLeast(0))
            .documented("The total size of the I/O buffers of all cleaner threads, in"
                    + " bytes. A buffer grows to fit a larger batch.");

    public static final Setting LOG_CLEANER_IO_BUFFER_LOAD_FACTOR = Setting.named(
                    "log.cleaner.io.buffer.load.factor", DOUBLE, "0.9")
            .validatedBy(value -> {
                double factor = Double.parseDouble(value);
                return factor > 0 && factor <= 1 ? null : "a number above 0 and up to 1";
            })
            .documented("The maximum load factor of the offset map. A higher value"
                    + " compacts more of a log in one pass, but more slowly.");

    public static final Setting LOG_CLEANER_BACKOFF_MS = Setting.named("log.cleaner.backoff.ms", LONG, "15000")
            .validatedBy(atLeast(0))
            .documented("How long the cleaner waits when no log needs compaction, in milliseconds.");

    // Retention and recovery

    public static final Setting LOG_RETENTION_CHECK_INTERVAL_MS = Setting.named(
                    "log.retention.check.interval.ms", LONG, "300000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("The interval between retention checks, in milliseconds.");

    public static final Setting LOG_INITIAL_TASK_DELAY_MS = Setting.named("log.initial.task.delay.ms", LONG, "30000")
            .validatedBy(atLeast(0))
            .importance(LOW)
            .documented("The delay between startup and the first retention check, in milliseconds.");

    public static final Setting NUM_RECOVERY_THREADS_PER_DATA_DIR = Setting.named(
                    "num.recovery.threads.per.data.dir", INT, "2")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .notEffective("the node recovers logs on one thread per CPU", "2")
            .documented("The number of threads that recover logs at startup.");

    private static final List<Setting> OWN = List.of(
            NUM_PARTITIONS,
            DEFAULT_REPLICATION_FACTOR,
            AUTO_CREATE_TOPICS_ENABLE,
            DELETE_TOPIC_ENABLE,
            SOCKET_REQUEST_MAX_BYTES,
            QUEUED_MAX_REQUEST_BYTES,
            MAX_CONNECTIONS,
            CONNECTIONS_MAX_IDLE_MS,
            SSL_PRINCIPAL_MAPPING_RULES,
            FETCH_MAX_BYTES,
            MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS,
            MAX_REQUEST_PARTITION_SIZE_LIMIT,
            RECORD_VALIDATION,
            PRODUCER_ID_EXPIRATION_MS,
            LOG_RETENTION_CHECK_INTERVAL_MS,
            LOG_INITIAL_TASK_DELAY_MS,
            NUM_RECOVERY_THREADS_PER_DATA_DIR,
            LOG_CLEANER_ENABLE,
            LOG_CLEANER_THREADS,
            LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
            LOG_CLEANER_DEDUPE_BUFFER_SIZE,
            LOG_CLEANER_IO_BUFFER_SIZE,
            LOG_CLEANER_IO_BUFFER_LOAD_FACTOR,
            LOG_CLEANER_BACKOFF_MS,
            OFFSETS_RETENTION_MINUTES,
            OFFSETS_RETENTION_CHECK_INTERVAL_MS,
            OFFSETS_COMMIT_TIMEOUT_MS,
            OFFSET_METADATA_MAX_BYTES,
            GROUP_INITIAL_REBALANCE_DELAY_MS,
            GROUP_MIN_SESSION_TIMEOUT_MS,
            GROUP_MAX_SESSION_TIMEOUT_MS,
            GROUP_MAX_SIZE);

    private static final Map<String, Setting> ALL = TopicConfigs.byName(withTopicDefaults());

    private static final Set<String> DYNAMIC = InactiveBrokerConfigs.dynamicInKafka();

    private BrokerConfigs() {}

    /** All of them, by name. */
    public static Collection<Setting> all() {
        return ALL.values();
    }

    public static @Nullable Setting find(String name) {
        return ALL.get(name);
    }

    /**
     * Validates a broker setting, and returns its value in canonical form.
     *
     * @throws InvalidSettingException if the setting is unknown or unused, or the value is invalid
     */
    public static String accept(String name, String value) {
        Setting setting = ALL.get(name);
        if (setting != null) {
            return setting.accept(value);
        }
        String reason = UnsupportedConfigs.brokerReason(name);
        if (reason != null) {
            throw new InvalidSettingException(name, "Kafka's " + name + " is not used by Rowlock: " + reason);
        }
        throw new InvalidSettingException(name, "Unknown broker setting " + name + DidYouMean.hint(name, ALL.keySet()));
    }

    /** Explains why one of Kafka's broker settings is not used here, or names its replacement. Null for any other name. */
    public static @Nullable String whyUnused(String name) {
        return UnsupportedConfigs.brokerReason(name);
    }

    /** Returns the setting's synonyms, including itself, with the finest unit first. */
    public static List<String> synonyms(String name) {
        for (Setting topicSetting : TopicConfigs.all()) {
            List<String> names =
                    topicSetting.brokerNames().stream().map(BrokerName::name).toList();
            if (names.contains(name)) {
                return names;
            }
        }
        return List.of(name);
    }

    /** Whether the setting can change at run time, as in Kafka (KIP-226). */
    public static boolean isDynamic(String name) {
        return (DYNAMIC.contains(name) && ALL.containsKey(name))
                || ReassignmentConfigs.contains(name)
                || BalancerConfigs.contains(name)
                || DemotionSettings.contains(name)
                || ScrubConfigs.contains(name)
                || ErasureConfigs.contains(name)
                || ContinuationConfigs.contains(name)
                || OffsetsTopicConfigs.contains(name);
    }

    private static List<Setting> withTopicDefaults() {
        List<Setting> all = new ArrayList<>(OWN);
        all.addAll(AuthorizationConfigs.ALL);
        all.addAll(BalancerConfigs.ALL);
        all.addAll(ContinuationConfigs.ALL);
        all.addAll(DelegationTokenConfigs.ALL);
        all.addAll(DemotionSettings.ALL);
        all.addAll(GroupConfigs.brokerSettings());
        all.addAll(LeadershipConfigs.ALL);
        all.addAll(OffsetsTopicConfigs.ALL);
        all.addAll(ReassignmentConfigs.ALL);
        all.addAll(ScrubConfigs.ALL);
        all.add(ErasureConfigs.INTERVAL_MS);
        all.addAll(ReplicationConfigs.ALL);
        all.addAll(SaslConfigs.ALL);
        all.addAll(TelemetrySettings.ALL);
        all.add(TieringConfigs.SYSTEM_ENABLE);
        all.addAll(TransactionConfigs.ALL);
        for (Setting topicSetting : TopicConfigs.all()) {
            List<BrokerName> names = topicSetting.brokerNames();
            for (BrokerName name : names) {
                all.add(twin(topicSetting, name, name.equals(names.get(names.size() - 1))));
            }
        }
        all.addAll(InactiveBrokerConfigs.allBut(all.stream().map(Setting::name).collect(Collectors.toSet())));
        return all;
    }

    /** Of several broker settings for one topic setting, only the last has a default; the others override it. */
    private static Setting twin(Setting topicSetting, BrokerName name, boolean hasDefault) {
        if (name.unit() == 1) {
            return topicSetting.brokerSynonym(
                    name, topicSetting.type(), hasDefault ? topicSetting.defaultValue() : null);
        }
        String inUnit = Setting.inUnits(String.valueOf(topicSetting.defaultValue()), name.unit());
        return topicSetting.brokerSynonym(name, INT, hasDefault ? inUnit : null);
    }
}
