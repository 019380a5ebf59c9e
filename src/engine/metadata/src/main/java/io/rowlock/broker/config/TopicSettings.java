package io.rowlock.broker.config;

import io.rowlock.broker.config.SettingValue.Candidate;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.topic.CompressionChoice;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.config.topic.SchemaConfigs;
import io.rowlock.broker.config.topic.SchemaRule;
import io.rowlock.broker.config.topic.TieringSettings;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.protocol.record.Compression;
import io.rowlock.protocol.record.TimestampType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A topic's effective settings: its own values, then the broker's, then Kafka's defaults. Immutable. */
public final class TopicSettings {

    private final int segmentBytes;
    private final long segmentMs;
    private final long segmentJitterMs;
    private final int segmentIndexBytes;
    private final int indexIntervalBytes;
    private final int maxMessageBytes;
    private final TimestampType messageTimestampType;
    private final long messageTimestampBeforeMaxMs;
    private final long messageTimestampAfterMaxMs;
    private final @Nullable Compression compression;
    private final boolean uncleanLeaderElectionEnable;
    private final long flushMessages;
    private final long flushMs;
    private final Set<String> cleanupPolicy;
    private final double minCleanableDirtyRatio;
    private final long minCompactionLagMs;
    private final long maxCompactionLagMs;
    private final long deleteRetentionMs;
    private final long retentionMs;
    private final long retentionBytes;
    private final long fileDeleteDelayMs;
    private final boolean acceptsDeadLetters;
    private final TieringSettings tiering;
    private final RetentionConsumers retentionConsumers;
    private final SchemaRule keySchemas;
    private final SchemaRule valueSchemas;

    /** From canonical values. */
    TopicSettings(Function<Setting, String> values) {
        this(values, setting -> false);
    }

    /** @param isChosen whether a user has set the value for this topic */
    private TopicSettings(Function<Setting, String> values, Predicate<Setting> isChosen) {
        tiering = TieringSettings.of(values);

        keySchemas = SchemaConfigs.keyRule(values);
        valueSchemas = SchemaConfigs.valueRule(values);
        segmentBytes = Integer.parseInt(values.apply(TopicConfigs.SEGMENT_BYTES));
        segmentMs = Long.parseLong(values.apply(TopicConfigs.SEGMENT_MS));
        segmentJitterMs = Long.parseLong(values.apply(TopicConfigs.SEGMENT_JITTER_MS));
        segmentIndexBytes = Integer.parseInt(values.apply(TopicConfigs.SEGMENT_INDEX_BYTES));
        indexIntervalBytes = Integer.parseInt(values.apply(TopicConfigs.INDEX_INTERVAL_BYTES));
        maxMessageBytes = Integer.parseInt(values.apply(TopicConfigs.MAX_MESSAGE_BYTES));
        messageTimestampType = timestampType(values.apply(TopicConfigs.MESSAGE_TIMESTAMP_TYPE));
        messageTimestampBeforeMaxMs = Long.parseLong(values.apply(TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS));
        messageTimestampAfterMaxMs = Long.parseLong(values.apply(TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS));
        compression = CompressionChoice.of(values.apply(TopicConfigs.COMPRESSION_TYPE))
                .compression(values);
        uncleanLeaderElectionEnable = Boolean.parseBoolean(values.apply(TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE));
        flushMessages = Long.parseLong(values.apply(TopicConfigs.FLUSH_MESSAGES));
        long flush = Long.parseLong(values.apply(TopicConfigs.FLUSH_MS));
        flushMs = flush > SettingLayers.DURATION_MS_MAX ? Long.MAX_VALUE : flush;
        cleanupPolicy = Set.of(values.apply(TopicConfigs.CLEANUP_POLICY).split(","));
        minCleanableDirtyRatio = Double.parseDouble(values.apply(TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO));
        minCompactionLagMs = Long.parseLong(values.apply(TopicConfigs.MIN_COMPACTION_LAG_MS));
        String maxLag = values.apply(TopicConfigs.MAX_COMPACTION_LAG_MS);
        // The default yields to a longer minimum, which somebody has chosen.
        maxCompactionLagMs = Math.max(
                Long.parseLong(maxLag),
                maxLag.equals(TopicConfigs.MAX_COMPACTION_LAG_MS.defaultValue()) ? minCompactionLagMs : 0);
        deleteRetentionMs = Long.parseLong(values.apply(TopicConfigs.DELETE_RETENTION_MS));
        retentionMs = Long.parseLong(values.apply(TopicConfigs.RETENTION_MS));
        retentionBytes = Long.parseLong(values.apply(TopicConfigs.RETENTION_BYTES));
        fileDeleteDelayMs = Math.min(
                SettingLayers.DURATION_MS_MAX, Long.parseLong(values.apply(TopicConfigs.FILE_DELETE_DELAY_MS)));
        acceptsDeadLetters = Boolean.parseBoolean(values.apply(TopicConfigs.DEAD_LETTER_GROUP_ENABLE));
        retentionConsumers = RetentionConsumers.of(
                        RetentionConsumers.ALL.stream().collect(Collectors.toMap(Setting::name, values)))
                .withAll(
                        cleanupDelete() && retentionMs >= 0 && !isChosen.test(TopicConfigs.RETENTION_MS),
                        cleanupCompact() && !isChosen.test(TopicConfigs.DELETE_RETENTION_MS));
    }

    /**
     * The settings of a topic.
     *
     * @param own the topic's own values, under Kafka's names
     * @throws InvalidSettingException if a setting is unknown or invalid
     */
    public static TopicSettings resolve(Map<String, String> own, BrokerSettings broker) {
        if (own.isEmpty()) {
            return broker.topicDefaults();
        }
        Map<String, String> accepted = accepted(own);
        return new TopicSettings(
                setting -> {
                    String value = accepted.get(setting.name());
                    return value != null ? value : broker.layers().topicDefault(setting);
                },
                setting -> DeletionProtection.isChosen(setting, own));
    }

    /**
     * Checks that a topic's settings are consistent.
     *
     * @param own the topic's own values, in canonical form
     * @throws InvalidSettingException if they are not
     */
    public static void checkConsistency(Map<String, String> own, BrokerSettings broker) {
        TopicSettings settings = resolve(own, broker);
        if (settings.minCompactionLagMs() > settings.maxCompactionLagMs()) {
            String name = TopicConfigs.MIN_COMPACTION_LAG_MS.name();
            throw new InvalidSettingException(
                    name,
                    "conflict topic config setting " + name + " (" + settings.minCompactionLagMs() + ") > "
                            + TopicConfigs.MAX_COMPACTION_LAG_MS.name() + " (" + settings.maxCompactionLagMs() + ")");
        }
    }

    /**
     * All settings of a topic by name, with their values and where they come from.
     *
     * @throws InvalidSettingException as {@link #resolve}
     */
    public static List<SettingValue> describe(Map<String, String> own, BrokerSettings broker) {
        return describeAll(own, broker).stream()
                .filter(each -> own.containsKey(each.setting().name())
                        || !TopicConfigs.isRowlocks(each.setting().name()))
                .toList();
    }

    /** Like {@link #describe}, but includes Rowlock's own settings that are not set. */
    public static List<SettingValue> describeAll(Map<String, String> own, BrokerSettings broker) {
        Map<String, String> accepted = accepted(own);
        return TopicConfigs.all().stream()
                .map(setting -> describe(setting, accepted, broker))
                .toList();
    }

    private static SettingValue describe(Setting setting, Map<String, String> own, BrokerSettings broker) {
        List<Candidate> candidates = new ArrayList<>();
        String value = own.get(setting.name());
        if (value != null) {
            candidates.add(new Candidate(setting.name(), value, SettingSource.DYNAMIC_TOPIC_CONFIG));
        }
        candidates.addAll(broker.layers().topicCandidates(setting));
        return new SettingValue(setting, value != null ? value : broker.layers().topicDefault(setting), candidates);
    }

    private static Map<String, String> accepted(Map<String, String> own) {
        Map<String, String> accepted = new TreeMap<>();
        own.forEach((name, value) -> {
            if (!HiddenConfig.isHidden(name)) {
                accepted.put(name, TopicConfigs.accept(name, value));
            }
        });
        return accepted;
    }

    public RetentionConsumers retentionConsumers() {
        return retentionConsumers;
    }

    public TieringSettings tiering() {
        return tiering;
    }

    public SchemaRule keySchemas() {
        return keySchemas;
    }

    public SchemaRule valueSchemas() {
        return valueSchemas;
    }

    public int segmentBytes() {
        return segmentBytes;
    }

    public long segmentMs() {
        return segmentMs;
    }

    public long segmentJitterMs() {
        return segmentJitterMs;
    }

    public int segmentIndexBytes() {
        return segmentIndexBytes;
    }

    public int indexIntervalBytes() {
        return indexIntervalBytes;
    }

    /** Bytes of the largest batch. */
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    public TimestampType messageTimestampType() {
        return messageTimestampType;
    }

    public long messageTimestampBeforeMaxMs() {
        return messageTimestampBeforeMaxMs;
    }

    public long messageTimestampAfterMaxMs() {
        return messageTimestampAfterMaxMs;
    }

    /** How batches are compressed in the log; null to keep them as they come. */
    public @Nullable Compression compression() {
        return compression;
    }

    public boolean uncleanLeaderElectionEnable() {
        return uncleanLeaderElectionEnable;
    }

    /** Records between two syncs; {@link Long#MAX_VALUE} leaves it to the node's durability policy. */
    public long flushMessages() {
        return flushMessages;
    }

    /**
     * Milliseconds between two syncs, which fit a duration in nanoseconds; {@link Long#MAX_VALUE} leaves it to the node's
     * durability policy.
     */
    public long flushMs() {
        return flushMs;
    }

    /** Whether old segments are deleted. */
    public boolean cleanupDelete() {
        return cleanupPolicy.contains("delete");
    }

    /** Whether only the last record of each key is kept. */
    public boolean cleanupCompact() {
        return cleanupPolicy.contains("compact");
    }

    /** The minimum dirty share of a log for compaction, from 0 to 1. */
    public double minCleanableDirtyRatio() {
        return minCleanableDirtyRatio;
    }

    /** The minimum age of a record before compaction, in milliseconds. */
    public long minCompactionLagMs() {
        return minCompactionLagMs;
    }

    /** Milliseconds after which a dirty record is compacted in any case. */
    public long maxCompactionLagMs() {
        return maxCompactionLagMs;
    }

    /** Milliseconds for which tombstones stay after they were first compacted. */
    public long deleteRetentionMs() {
        return deleteRetentionMs;
    }

    /** Milliseconds; -1 is no limit. */
    public long retentionMs() {
        return retentionMs;
    }

    /** Bytes of a partition; -1 is no limit. */
    public long retentionBytes() {
        return retentionBytes;
    }

    /** Milliseconds, which fit a duration in nanoseconds, for which files that left a log stay on disk. */
    public long fileDeleteDelayMs() {
        return fileDeleteDelayMs;
    }

    /** Whether share groups may use the topic as their dead-letter topic. */
    public boolean acceptsDeadLetters() {
        return acceptsDeadLetters;
    }

    private static TimestampType timestampType(String configValue) {
        return switch (configValue) {
            case "CreateTime" -> TimestampType.CREATE_TIME;
            case "LogAppendTime" -> TimestampType.LOG_APPEND_TIME;
            default -> throw new IllegalArgumentException(configValue);
        };
    }
}
