package io.rowlock.broker.config;

import io.rowlock.broker.config.Setting.BrokerName;
import io.rowlock.broker.config.SettingValue.Candidate;
import io.rowlock.broker.config.group.GroupDefaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's effective broker settings. Immutable. */
public final class BrokerSettings {

    /** Kafka's defaults. */
    public static final BrokerSettings DEFAULTS = new BrokerSettings(Map.of(), Map.of(), Map.of());

    /** The longest duration that fits into nanoseconds: 292 years. */
    static final long DURATION_MS_MAX = Long.MAX_VALUE / 1_000_000;

    private static final Set<String> LISTED_ONLY_IF_SET = Set.of(
            ReassignmentConfigs.CORDONED_NODE_IDS.name(),
            ReassignmentConfigs.THROTTLED_RATE.name(),
            ReplicationConfigs.LEADER_THROTTLED_RATE.name(),
            ReplicationConfigs.FOLLOWER_THROTTLED_RATE.name(),
            "replica.alter.log.dirs.io.max.bytes.per.second");

    /** Kafka's minimum. With less, a compaction would cover almost nothing of a log. */
    private static final long KEY_BYTES_PER_THREAD_MIN = 1 << 20;

    /**
     * The settings for groups and committed offsets. Times are in milliseconds, unless the name says otherwise.
     *
     * @param offsetMetadataMax characters
     */
    public record GroupValues(
            int initialRebalanceDelayMs,
            int sessionTimeoutMinMs,
            int sessionTimeoutMaxMs,
            int sizeMax,
            int commitTimeoutMs,
            int offsetsRetentionMinutes,
            long retentionCheckIntervalMs,
            int offsetMetadataMax) {}

    /**
     * The log cleaner's settings. Limits are totals for all threads, and sizes are in bytes.
     *
     * @param enabled whether the cleaner runs
     */
    public record CleanerValues(
            boolean enabled,
            int threads,
            double bytesPerSecondMax,
            long keyBytesMax,
            double keyLoadFactor,
            int bufferBytes,
            long backoffMs) {}

    /**
     * The settings for automatic preferred leader elections.
     *
     * @param interval the time between two checks
     */
    public record LeaderRebalanceValues(boolean enabled, Duration interval) {}

    /**
     * The replication settings. Sizes are in bytes.
     *
     * @param socketTimeout at least as long as {@code fetchWaitMax}
     * @param lagTimeMax at least as long as {@code fetchWaitMax}
     * @param nearestRead whether consumers are sent to a replica in their rack
     */
    public record ReplicationValues(
            int fetchMinBytes,
            Duration fetchWaitMax,
            int fetchMaxBytes,
            int fetchResponseMaxBytes,
            Duration fetchBackoff,
            Duration socketTimeout,
            Duration lagTimeMax,
            boolean nearestRead) {}

    /** The rates for throttled replicas outside the ISR, in bytes per second. {@link Long#MAX_VALUE} means no limit. */
    public record ThrottleValues(long fromLeaders, long toFollowers) {}

    /** The values from one source, in canonical form. */
    private record Layer(SettingSource source, Map<String, String> values) {}

    private final Map<String, String> staticValues;
    private final Map<String, String> allNodes;
    /** The first layer with a value wins. */
    private final List<Layer> layers;

    private final int numPartitions;
    private final int defaultReplicationFactor;
    private final boolean autoCreateTopicsEnable;
    private final boolean deleteTopicEnable;
    private final int socketRequestMaxBytes;
    private final long queuedMaxRequestBytes;
    private final int maxConnections;
    private final long connectionsMaxIdleMs;
    private final int fetchMaxBytes;
    private final int maxIncrementalFetchSessionCacheSlots;
    private final int maxRequestPartitionSizeLimit;
    private final boolean validatesEveryRecord;
    private final int producerIdExpirationMs;
    private final Duration logRetentionCheckInterval;
    private final Duration logInitialTaskDelay;
    private final GroupValues groups;
    private final CleanerValues cleaner;
    private final LeaderRebalanceValues leaderRebalance;
    private final ReplicationValues replication;
    private final ThrottleValues throttle;
    private final TopicSettings topicDefaults;
    private final GroupDefaults groupDefaults;

    private BrokerSettings(
            Map<String, String> staticValues, Map<String, String> allNodes, Map<String, String> thisNode) {
        this.staticValues = staticValues;
        this.allNodes = allNodes;
        this.layers = List.of(
                new Layer(SettingSource.DYNAMIC_BROKER_CONFIG, thisNode),
                new Layer(SettingSource.DYNAMIC_DEFAULT_BROKER_CONFIG, allNodes),
                new Layer(SettingSource.STATIC_BROKER_CONFIG, staticValues));
        numPartitions = intOf(BrokerConfigs.NUM_PARTITIONS);
        defaultReplicationFactor = intOf(BrokerConfigs.DEFAULT_REPLICATION_FACTOR);
        autoCreateTopicsEnable = Boolean.parseBoolean(value(BrokerConfigs.AUTO_CREATE_TOPICS_ENABLE));
        deleteTopicEnable = Boolean.parseBoolean(value(BrokerConfigs.DELETE_TOPIC_ENABLE));
        socketRequestMaxBytes = intOf(BrokerConfigs.SOCKET_REQUEST_MAX_BYTES);
        queuedMaxRequestBytes = Long.parseLong(value(BrokerConfigs.QUEUED_MAX_REQUEST_BYTES));
        maxConnections = intOf(BrokerConfigs.MAX_CONNECTIONS);
        // -1 is the only negative value that the setting takes.
        connectionsMaxIdleMs =
                Math.max(0, Math.min(DURATION_MS_MAX, Long.parseLong(value(BrokerConfigs.CONNECTIONS_MAX_IDLE_MS))));
        fetchMaxBytes = intOf(BrokerConfigs.FETCH_MAX_BYTES);
        maxIncrementalFetchSessionCacheSlots = intOf(BrokerConfigs.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS);
        maxRequestPartitionSizeLimit = intOf(BrokerConfigs.MAX_REQUEST_PARTITION_SIZE_LIMIT);
        validatesEveryRecord = value(BrokerConfigs.RECORD_VALIDATION).equals("full");
        producerIdExpirationMs = intOf(BrokerConfigs.PRODUCER_ID_EXPIRATION_MS);
        logRetentionCheckInterval = durationOf(BrokerConfigs.LOG_RETENTION_CHECK_INTERVAL_MS);
        logInitialTaskDelay = durationOf(BrokerConfigs.LOG_INITIAL_TASK_DELAY_MS);
        groups = new GroupValues(
                intOf(BrokerConfigs.GROUP_INITIAL_REBALANCE_DELAY_MS),
                intOf(BrokerConfigs.GROUP_MIN_SESSION_TIMEOUT_MS),
                intOf(BrokerConfigs.GROUP_MAX_SESSION_TIMEOUT_MS),
                intOf(BrokerConfigs.GROUP_MAX_SIZE),
                intOf(BrokerConfigs.OFFSETS_COMMIT_TIMEOUT_MS),
                intOf(BrokerConfigs.OFFSETS_RETENTION_MINUTES),
                Math.min(DURATION_MS_MAX, Long.parseLong(value(BrokerConfigs.OFFSETS_RETENTION_CHECK_INTERVAL_MS))),
                intOf(BrokerConfigs.OFFSET_METADATA_MAX_BYTES));
        cleaner = new CleanerValues(
                Boolean.parseBoolean(value(BrokerConfigs.LOG_CLEANER_ENABLE)),
                intOf(BrokerConfigs.LOG_CLEANER_THREADS),
                Double.parseDouble(value(BrokerConfigs.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND)),
                Long.parseLong(value(BrokerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE)),
                Double.parseDouble(value(BrokerConfigs.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR)),
                intOf(BrokerConfigs.LOG_CLEANER_IO_BUFFER_SIZE),
                Math.min(DURATION_MS_MAX, Long.parseLong(value(BrokerConfigs.LOG_CLEANER_BACKOFF_MS))));
        leaderRebalance = new LeaderRebalanceValues(
                Boolean.parseBoolean(value(LeadershipConfigs.AUTO_LEADER_REBALANCE_ENABLE)),
                Duration.ofSeconds(Math.min(
                        DURATION_MS_MAX / 1000,
                        Long.parseLong(value(LeadershipConfigs.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS)))));
        replication = new ReplicationValues(
                intOf(ReplicationConfigs.FETCH_MIN_BYTES),
                durationOf(ReplicationConfigs.FETCH_WAIT_MAX_MS),
                intOf(ReplicationConfigs.FETCH_MAX_BYTES),
                intOf(ReplicationConfigs.FETCH_RESPONSE_MAX_BYTES),
                durationOf(ReplicationConfigs.FETCH_BACKOFF_MS),
                durationOf(ReplicationConfigs.SOCKET_TIMEOUT_MS),
                durationOf(ReplicationConfigs.LAG_TIME_MAX_MS),
                valueOrNull(ReplicationConfigs.SELECTOR_CLASS) != null);
        throttle = new ThrottleValues(
                Long.parseLong(value(ReplicationConfigs.LEADER_THROTTLED_RATE)),
                Long.parseLong(value(ReplicationConfigs.FOLLOWER_THROTTLED_RATE)));
        topicDefaults = new TopicSettings(this::topicDefault);
        groupDefaults = new GroupDefaults(setting -> allCandidates(List.of(setting.name())));
    }

    /**
     * The settings with these values, under Kafka's names without any prefix, and the defaults for the rest.
     *
     * @throws InvalidSettingException for the alphabetically first setting that is unknown, unused or invalid
     */
    public static BrokerSettings of(Map<String, String> values) {
        Map<String, String> explicit = new TreeMap<>();
        new TreeMap<>(values).forEach((name, value) -> explicit.put(name, BrokerConfigs.accept(name, value)));
        ReassignmentConfigs.rejectIn(explicit);
        BrokerSettings settings = new BrokerSettings(explicit, Map.of(), Map.of());
        settings.checkConsistency();
        return settings;
    }

    /**
     * Returns the static settings with these dynamic overrides. A per-node value wins over a cluster-wide one, which
     * wins over a static one.
     *
     * @param overrides in canonical form ({@link BrokerOverrides#supported})
     * @throws InvalidSettingException if values are inconsistent
     */
    public BrokerSettings with(BrokerOverrides overrides, int thisNode) {
        ReassignmentConfigs.rejectIn(overrides.ofNode(thisNode));
        BrokerSettings settings = new BrokerSettings(staticValues, overrides.allNodes(), overrides.ofNode(thisNode));
        settings.checkConsistency();
        return settings;
    }

    /**
     * Like {@link #with}, but skips unsupported overrides. If the remaining ones are inconsistent, it skips all of
     * them.
     *
     * @param unusable receives the errors
     */
    public BrokerSettings withUsable(
            BrokerOverrides overrides, int thisNode, Consumer<InvalidSettingException> unusable) {
        try {
            return with(overrides.supported(unusable), thisNode);
        } catch (InvalidSettingException e) {
            unusable.accept(e);
            return with(BrokerOverrides.NONE, thisNode);
        }
    }

    public String sslPrincipalMappingRules() {
        return value(BrokerConfigs.SSL_PRINCIPAL_MAPPING_RULES);
    }

    private void checkConsistency() {
        groupDefaults.checkConsistency();
        checkWait(ReplicationConfigs.SOCKET_TIMEOUT_MS, replication.socketTimeout());
        checkWait(ReplicationConfigs.LAG_TIME_MAX_MS, replication.lagTimeMax());
        if (cleaner.keyBytesMax() / cleaner.threads() < KEY_BYTES_PER_THREAD_MIN) {
            String name = BrokerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE.name();
            throw new InvalidSettingException(
                    name,
                    name + "=" + cleaner.keyBytesMax() + " is too small for "
                            + BrokerConfigs.LOG_CLEANER_THREADS.name() + "=" + cleaner.threads() + ": write at least "
                            + cleaner.threads() * KEY_BYTES_PER_THREAD_MIN);
        }
        if (queuedMaxRequestBytes != -1 && queuedMaxRequestBytes < socketRequestMaxBytes) {
            String name = BrokerConfigs.QUEUED_MAX_REQUEST_BYTES.name();
            throw new InvalidSettingException(
                    name,
                    name + "=" + queuedMaxRequestBytes + " leaves no room for a request of "
                            + BrokerConfigs.SOCKET_REQUEST_MAX_BYTES.name() + "=" + socketRequestMaxBytes
                            + ": write at least as much, or -1");
        }
    }

    /** A follower in a long poll must not be treated as failed. */
    private void checkWait(Setting limit, Duration value) {
        Duration wait = replication.fetchWaitMax();
        if (value.compareTo(wait) < 0) {
            throw new InvalidSettingException(
                    limit.name(),
                    limit.name() + "=" + value.toMillis() + " is less than "
                            + ReplicationConfigs.FETCH_WAIT_MAX_MS.name() + "=" + wait.toMillis()
                            + ": write at least as much");
        }
    }

    /** The default number of partitions for a new topic. */
    public int numPartitions() {
        return numPartitions;
    }

    /** The default replication factor for a new topic. */
    public int defaultReplicationFactor() {
        return defaultReplicationFactor;
    }

    public boolean autoCreateTopicsEnable() {
        return autoCreateTopicsEnable;
    }

    public Set<String> superUsers() {
        return AuthorizationConfigs.principals(value(AuthorizationConfigs.SUPER_USERS));
    }

    public boolean allowEveryoneIfNoAclFound() {
        return Boolean.parseBoolean(value(AuthorizationConfigs.ALLOW_EVERYONE_IF_NO_ACL_FOUND));
    }

    public boolean deleteTopicEnable() {
        return deleteTopicEnable;
    }

    /** The largest batch, in bytes, for topics that do not set {@code max.message.bytes}. */
    public int messageMaxBytes() {
        return topicDefaults.maxMessageBytes();
    }

    /** Bytes of the largest request, 1 or more. */
    public int socketRequestMaxBytes() {
        return socketRequestMaxBytes;
    }

    /** The limit for all requests in flight, in bytes; -1 lets the node choose. */
    public long queuedMaxRequestBytes() {
        return queuedMaxRequestBytes;
    }

    public int maxConnections() {
        return maxConnections;
    }

    /** Milliseconds, which fit a duration in nanoseconds; 0 is never. */
    public long connectionsMaxIdleMs() {
        return connectionsMaxIdleMs;
    }

    public int fetchMaxBytes() {
        return fetchMaxBytes;
    }

    /** 0 means that there are no sessions. */
    public int maxIncrementalFetchSessionCacheSlots() {
        return maxIncrementalFetchSessionCacheSlots;
    }

    /** The maximum partitions in a DescribeTopicPartitions response, 1 or more. */
    public int maxRequestPartitionSizeLimit() {
        return maxRequestPartitionSizeLimit;
    }

    /** Whether every record of a produced batch is checked, and not only the batch's header and checksum. */
    public boolean validatesEveryRecord() {
        return validatesEveryRecord;
    }

    public int producerIdExpirationMs() {
        return producerIdExpirationMs;
    }

    /** The time between two retention checks. */
    public Duration logRetentionCheckInterval() {
        return logRetentionCheckInterval;
    }

    /** The delay before the first retention check. */
    public Duration logInitialTaskDelay() {
        return logInitialTaskDelay;
    }

    public GroupValues groups() {
        return groups;
    }

    public GroupDefaults groupDefaults() {
        return groupDefaults;
    }

    public CleanerValues cleaner() {
        return cleaner;
    }

    public LeaderRebalanceValues leaderRebalance() {
        return leaderRebalance;
    }

    /** How long a controlled shutdown waits while it would leave a partition below its minimum ISR. */
    public Duration shutdownMinIsrWait() {
        return durationOf(LeadershipConfigs.CONTROLLED_SHUTDOWN_MIN_ISR_WAIT_MS);
    }

    public ReplicationValues replication() {
        return replication;
    }

    public SaslSettings sasl() {
        return SaslConfigs.read(this::valueOrNull);
    }

    public TransactionSettings transactions() {
        return TransactionConfigs.read(this::intOf);
    }

    public ThrottleValues throttle() {
        return throttle;
    }

    /** The settings of a topic without overrides. */
    public TopicSettings topicDefaults() {
        return topicDefaults;
    }

    /** All settings by name, with their values. As in Kafka, a throttle rate is listed only while it is set. */
    public List<SettingValue> describe() {
        return BrokerConfigs.all().stream()
                .map(setting -> new SettingValue(setting, valueOrNull(setting), candidates(setting.name())))
                .filter(value -> value.source() != SettingSource.DEFAULT_CONFIG
                        || !LISTED_ONLY_IF_SET.contains(value.setting().name()))
                .toList();
    }

    /** Returns a warning for each setting that has no effect and is set to another value than its default. */
    public List<String> ineffective() {
        List<String> warnings = new ArrayList<>();
        for (Setting setting : BrokerConfigs.all()) {
            String value = valueOrNull(setting);
            if (!setting.effective() && value != null && !value.equals(setting.defaultValue())) {
                warnings.add(
                        "Broker setting " + setting.name() + "=" + value + " has no effect: " + setting.limitation());
            }
        }
        return warnings;
    }

    /** The cluster-wide dynamic settings, ordered by name and without synonyms. */
    public List<SettingValue> describeAllNodes() {
        List<SettingValue> values = new ArrayList<>();
        new TreeMap<>(allNodes).forEach((name, value) -> {
            Setting setting = BrokerConfigs.find(name);
            if (setting != null) {
                Candidate only = new Candidate(name, value, SettingSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
                values.add(new SettingValue(setting, value, List.of(only)));
            }
        });
        return values;
    }

    /**
     * The broker-level synonyms of a topic setting. As in Kafka, they are those of its finest broker setting, so the
     * list is empty if only a coarser one has a value.
     */
    List<Candidate> topicCandidates(Setting topicSetting) {
        List<BrokerName> names = topicSetting.brokerNames();
        return names.isEmpty() ? List.of() : candidates(names.get(0).name());
    }

    /**
     * The values of a broker setting in order of precedence, with the default last. The list starts at the setting's
     * own name. A value under a finer synonym, such as {@code log.retention.ms} for {@code log.retention.hours}, is
     * omitted even if it wins.
     */
    private List<Candidate> candidates(String name) {
        return allCandidates(BrokerConfigs.synonyms(name)).stream()
                .dropWhile(candidate -> !candidate.name().equals(name))
                .toList();
    }

    private List<Candidate> allCandidates(List<String> names) {
        List<Candidate> candidates = new ArrayList<>();
        for (Layer layer : layers) {
            for (String name : names) {
                String value = layer.values().get(name);
                if (value != null) {
                    candidates.add(new Candidate(name, value, layer.source()));
                }
            }
        }
        for (String name : names) {
            Setting setting = BrokerConfigs.find(name);
            if (setting != null && setting.defaultValue() != null) {
                candidates.add(new Candidate(name, setting.defaultValue(), SettingSource.DEFAULT_CONFIG));
            }
        }
        return candidates;
    }

    /**
     * The broker's default for a topic setting. The source counts before the unit: any dynamic synonym wins over any
     * static one.
     */
    String topicDefault(Setting topicSetting) {
        for (Layer layer : layers) {
            for (BrokerName name : topicSetting.brokerNames()) {
                String value = layer.values().get(name.name());
                if (value != null) {
                    return inTopicUnits(value, name.unit());
                }
            }
        }
        if (topicSetting.defaultValue() == null) {
            throw new IllegalStateException("topic setting " + topicSetting.name() + " has no default");
        }
        return topicSetting.defaultValue();
    }

    private static String inTopicUnits(String value, long unit) {
        if (unit == 1 || value.startsWith("-")) {
            return value;
        }
        return Long.toString(Math.multiplyExact(Long.parseLong(value), unit));
    }

    private @Nullable String valueOrNull(Setting setting) {
        for (Layer layer : layers) {
            String value = layer.values().get(setting.name());
            if (value != null) {
                return value;
            }
        }
        return setting.defaultValue();
    }

    private String value(Setting setting) {
        String value = valueOrNull(setting);
        if (value == null) {
            throw new IllegalStateException("broker setting " + setting.name() + " has no value");
        }
        return value;
    }

    private Duration durationOf(Setting millis) {
        return Duration.ofMillis(Math.min(DURATION_MS_MAX, Long.parseLong(value(millis))));
    }

    private int intOf(Setting setting) {
        return Integer.parseInt(value(setting));
    }
}
