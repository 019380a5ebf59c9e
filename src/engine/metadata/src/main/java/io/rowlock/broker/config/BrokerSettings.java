package io.rowlock.broker.config;

import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.broker.CleanerValues;
import io.rowlock.broker.config.broker.ContinuationConfigs;
import io.rowlock.broker.config.broker.ErasureConfigs;
import io.rowlock.broker.config.broker.GroupValues;
import io.rowlock.broker.config.broker.OffsetsTopicConfigs;
import io.rowlock.broker.config.broker.RequestLimits;
import io.rowlock.broker.config.broker.ScrubConfigs;
import io.rowlock.broker.config.broker.TelemetrySettings;
import io.rowlock.broker.config.broker.TransactionConfigs;
import io.rowlock.broker.config.broker.TransactionSettings;
import io.rowlock.broker.config.group.GroupDefaults;
import io.rowlock.broker.config.replication.BalancerValues;
import io.rowlock.broker.config.replication.DemotionSettings;
import io.rowlock.broker.config.replication.LeaderRebalanceValues;
import io.rowlock.broker.config.replication.LeadershipConfigs;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.broker.config.replication.ReplicationValues;
import io.rowlock.broker.config.replication.ThrottleValues;
import io.rowlock.broker.config.security.AuthorizationConfigs;
import io.rowlock.broker.config.security.DelegationTokenConfigs;
import io.rowlock.broker.config.security.DelegationTokenSettings;
import io.rowlock.broker.config.security.SaslConfigs;
import io.rowlock.broker.config.security.SaslSettings;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A node's effective broker settings. Immutable. */
public final class BrokerSettings {

    /** Kafka's defaults. */
    public static final BrokerSettings DEFAULTS = new BrokerSettings(new SettingLayers(Map.of(), Map.of(), Map.of()));

    private final SettingLayers layers;

    // These values are parsed once, because requests read them.
    private final RequestLimits limits;
    private final boolean validatesEveryRecord;
    private final int producerIdExpirationMs;
    private final GroupValues groups;
    private final CleanerValues cleaner;
    private final ReplicationValues replication;
    private final ThrottleValues throttle;
    private final BalancerValues balancer;
    private final TopicSettings topicDefaults;
    private final GroupDefaults groupDefaults;

    private BrokerSettings(SettingLayers layers) {
        this.layers = layers;
        limits = RequestLimits.read(layers);
        validatesEveryRecord = layers.value(BrokerConfigs.RECORD_VALIDATION).equals("full");
        producerIdExpirationMs = layers.intOf(BrokerConfigs.PRODUCER_ID_EXPIRATION_MS);
        groups = GroupValues.read(layers);
        cleaner = CleanerValues.read(layers);
        replication = ReplicationValues.read(layers);
        balancer = BalancerValues.read(layers);
        throttle = ThrottleValues.read(layers);
        topicDefaults = new TopicSettings(layers::topicDefault);
        groupDefaults = new GroupDefaults(setting -> layers.allCandidates(List.of(setting.name())));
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
        BrokerSettings settings = new BrokerSettings(new SettingLayers(explicit, Map.of(), Map.of()));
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
        BrokerSettings settings = new BrokerSettings(layers.with(overrides, thisNode));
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

    /** Returns these static settings with further values, which are in canonical form. */
    public BrokerSettings withStatic(Map<String, String> added) {
        if (added.isEmpty()) {
            return this;
        }
        Map<String, String> values = new TreeMap<>(layers.valuesOf(SettingSource.STATIC_BROKER_CONFIG));
        values.putAll(added);
        return new BrokerSettings(new SettingLayers(values, Map.of(), Map.of()));
    }

    public String sslPrincipalMappingRules() {
        return layers.value(BrokerConfigs.SSL_PRINCIPAL_MAPPING_RULES);
    }

    private void checkConsistency() {
        groupDefaults.checkConsistency();
        replication.checkConsistency();
        cleaner.checkConsistency();
        limits.checkConsistency();
    }

    /** The default number of partitions for a new topic. */
    public int numPartitions() {
        return layers.intOf(BrokerConfigs.NUM_PARTITIONS);
    }

    /** {@code default.replication.factor}, or {@link Redundancy#UNSET}. */
    public int explicitReplicationFactor() {
        return explicit(BrokerConfigs.DEFAULT_REPLICATION_FACTOR.name());
    }

    /** A topic's {@code min.insync.replicas}, or {@link Redundancy#UNSET}. Its other settings may be unknown to this release. */
    public int explicitMinIsr(Map<String, String> topicConfigs) {
        String name = TopicConfigs.MIN_INSYNC_REPLICAS.name();
        String own = topicConfigs.get(name);
        return own == null ? explicit(name) : Integer.parseInt(own.trim());
    }

    private int explicit(String name) {
        return layers.isSet(name) ? layers.intOf(Objects.requireNonNull(BrokerConfigs.find(name))) : Redundancy.UNSET;
    }

    public boolean offsetsTopicEnabled() {
        return Boolean.parseBoolean(layers.value(OffsetsTopicConfigs.ENABLE));
    }

    public Duration offsetsTopicInterval() {
        return layers.durationOf(OffsetsTopicConfigs.INTERVAL_MS);
    }

    public long scrubIntervalMillis() {
        return layers.longOf(ScrubConfigs.INTERVAL_MS);
    }

    public long scrubBytesPerSecond() {
        return layers.longOf(ScrubConfigs.BYTES_PER_SECOND);
    }

    public long erasureIntervalMillis() {
        return layers.longOf(ErasureConfigs.INTERVAL_MS);
    }

    public boolean initializesAddedPartitions() {
        return layers.booleanOf(ContinuationConfigs.ADDED_PARTITIONS);
    }

    public long consumerStallTimeoutMs() {
        return layers.longOf(ContinuationConfigs.STALL_TIMEOUT);
    }

    public boolean continuesRecreatedTopics() {
        return layers.booleanOf(ContinuationConfigs.RECREATED_TOPICS);
    }

    public boolean autoCreateTopicsEnable() {
        return layers.booleanOf(BrokerConfigs.AUTO_CREATE_TOPICS_ENABLE);
    }

    public Set<String> superUsers() {
        return AuthorizationConfigs.principals(layers.value(AuthorizationConfigs.SUPER_USERS));
    }

    public boolean allowEveryoneIfNoAclFound() {
        return layers.booleanOf(AuthorizationConfigs.ALLOW_EVERYONE_IF_NO_ACL_FOUND);
    }

    /** Returns these static settings for a node that has a bucket. */
    public BrokerSettings withBucket() {
        Map<String, String> values = new TreeMap<>(layers.valuesOf(SettingSource.STATIC_BROKER_CONFIG));
        values.put(TieringConfigs.SYSTEM_ENABLE.name(), "true");
        return of(values);
    }

    public boolean hasBucket() {
        return layers.booleanOf(TieringConfigs.SYSTEM_ENABLE);
    }

    public boolean deleteTopicEnable() {
        return layers.booleanOf(BrokerConfigs.DELETE_TOPIC_ENABLE);
    }

    /** The largest batch, in bytes, for topics that do not set {@code max.message.bytes}. */
    public int messageMaxBytes() {
        return topicDefaults.maxMessageBytes();
    }

    /** Bytes of the largest request, 1 or more. */
    public int socketRequestMaxBytes() {
        return limits.requestBytes();
    }

    /** The limit for all requests in flight, in bytes; -1 lets the node choose. */
    public long queuedMaxRequestBytes() {
        return limits.queuedBytes();
    }

    public int maxConnections() {
        return limits.connections();
    }

    /** Milliseconds, which fit a duration in nanoseconds; 0 is never. */
    public long connectionsMaxIdleMs() {
        return limits.idleMs();
    }

    public int fetchMaxBytes() {
        return limits.fetchBytes();
    }

    /** 0 means that there are no sessions. */
    public int maxIncrementalFetchSessionCacheSlots() {
        return limits.fetchSessions();
    }

    /** The maximum partitions in a DescribeTopicPartitions response, 1 or more. */
    public int maxRequestPartitionSizeLimit() {
        return limits.describedPartitions();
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
        return layers.durationOf(BrokerConfigs.LOG_RETENTION_CHECK_INTERVAL_MS);
    }

    /** The delay before the first retention check. */
    public Duration logInitialTaskDelay() {
        return layers.durationOf(BrokerConfigs.LOG_INITIAL_TASK_DELAY_MS);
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
        return LeaderRebalanceValues.read(layers);
    }

    /** How long a controlled shutdown waits while it would leave a partition below its minimum ISR. */
    public Duration shutdownMinIsrWait() {
        return layers.durationOf(LeadershipConfigs.CONTROLLED_SHUTDOWN_MIN_ISR_WAIT_MS);
    }

    public ReplicationValues replication() {
        return replication;
    }

    public SaslSettings sasl() {
        return SaslConfigs.read(layers::valueOrNull);
    }

    public DelegationTokenSettings delegationTokens() {
        return DelegationTokenConfigs.read(layers);
    }

    public TelemetrySettings telemetry() {
        return TelemetrySettings.read(layers);
    }

    public TransactionSettings transactions() {
        return TransactionConfigs.read(layers::intOf);
    }

    public DemotionSettings demotion() {
        return DemotionSettings.read(layers);
    }

    public BalancerValues balancer() {
        return balancer;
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
        return SettingDescriptions.describe(layers);
    }

    /** Returns a warning for each setting that has no effect and is set to another value than its default. */
    public List<String> ineffective() {
        return SettingDescriptions.ineffective(layers);
    }

    /** The cluster-wide dynamic settings, ordered by name and without synonyms. */
    public List<SettingValue> describeAllNodes() {
        return SettingDescriptions.describeAllNodes(layers);
    }

    public SettingLayers layers() {
        return layers;
    }
}
