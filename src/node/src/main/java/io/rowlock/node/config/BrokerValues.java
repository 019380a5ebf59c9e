package io.rowlock.node.config;

import io.rowlock.admin.Units;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.broker.GroupValues;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.security.PrincipalMappingRules;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.ports.settings.InvalidConfigException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Reads the settings below {@code rowlock.broker.}: converts units, and rejects values with which clients could not work. */
final class BrokerValues {

    private static final Pattern SIZE = Pattern.compile("bytes|buffer\\.size|throttled\\.rate");
    private static final Map<String, Duration> TIME_UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "seconds", Duration.ofSeconds(1),
            "minutes", Duration.ofMinutes(1),
            "hours", Duration.ofHours(1));

    /** The header of a record batch and one empty record. */
    private static final int SMALLEST_BATCH_BYTES = 68;

    /** Room for the request header, a topic name and the smallest batch. */
    private static final int SMALLEST_REQUEST_BYTES = 128;

    /** CreateTopics accepts no more partitions in one request. */
    private static final int PARTITIONS_MAX = 10_000;

    private BrokerValues() {}

    /**
     * @param alone whether the node runs the embedded PostgreSQL, and so is the only node
     * @param administrator is added to {@code super.users}
     */
    static BrokerSettings read(
            Config config, boolean alone, boolean hasBucket, @Nullable InitialUser administrator, Remarks remarks) {
        Map<String, String> written = new HashMap<>();
        Map<String, String> values = new HashMap<>();
        for (Setting setting : BrokerConfigs.all()) {
            config.getOptionalValue(NodeKeys.BROKER + setting.name(), String.class)
                    .ifPresent(value -> {
                        written.put(setting.name(), value);
                        values.put(setting.name(), withoutUnit(setting.name(), value));
                    });
        }
        applyBucket(hasBucket, values, remarks);
        if (administrator != null) {
            values.merge(
                    "super.users",
                    Principal.user(administrator.name()).toString(),
                    (others, admin) -> others + ";" + admin);
        }
        try {
            BrokerSettings settings = BrokerSettings.of(values);
            checkLimits(settings);
            checkMappingRules(settings);
            if (alone && settings.explicitReplicationFactor() > 1) {
                remarks.warn(NodeKeys.BROKER + "default.replication.factor is " + settings.explicitReplicationFactor()
                        + ", but a node with the embedded PostgreSQL is the only node, so topics cannot be created with that default:"
                        + " remove it, or set quarkus.datasource.jdbc.url to form a cluster");
            }
            warnAboutBatchSize(settings, remarks);
            return settings;
        } catch (InvalidSettingException e) {
            String name = e.settingName();
            String value = written.getOrDefault(name, "");
            String message = ValueParser.visible(String.valueOf(e.getMessage())).replaceFirst("\\.$", "");
            String original = value.equals(values.getOrDefault(name, "")) ? "" : " is '" + value + "'";
            throw new InvalidConfigException(NodeKeys.BROKER + name + original + ": " + message + ".");
        }
    }

    /** Kafka's switch for tiered storage follows the bucket's URL. */
    private static void applyBucket(boolean hasBucket, Map<String, String> values, Remarks remarks) {
        String name = TieringConfigs.SYSTEM_ENABLE.name();
        String key = NodeKeys.BROKER + name;
        String written = values.get(name);
        if (written != null && ValueParser.FLAG.parse(key, written) != hasBucket) {
            if (!hasBucket) {
                throw new InvalidConfigException(key + " is true, but the node has no bucket: set "
                        + NodeKeys.BUCKET_URL.name() + ", which also enables tiered storage.");
            }
            remarks.unused(key + "=false would be ignored: " + NodeKeys.BUCKET_URL.name()
                    + " enables tiered storage. Remove one of them");
        }
        if (hasBucket) {
            values.put(name, "true");
        }
    }

    static void requireOAuth(BrokerSettings settings) {
        try {
            settings.sasl().oauth().requireComplete();
        } catch (InvalidSettingException e) {
            throw new InvalidConfigException(
                    NodeKeys.BROKER + e.settingName() + " is not set. " + e.getMessage() + ".");
        }
    }

    /** Converts {@code 2Gi} or {@code 7d} to the unit in the setting's name. Returns anything else unchanged. */
    private static String withoutUnit(String name, String value) {
        if (SIZE.matcher(name).find()) {
            Long bytes = Units.bytes(value);
            return bytes == null ? value : bytes.toString();
        }
        String unitName = name.substring(name.lastIndexOf('.') + 1);
        Duration unit = TIME_UNITS.get(unitName);
        Duration time = Units.duration(value);
        if (unit == null || time == null) {
            return value;
        }
        if (time.toMillis() % unit.toMillis() != 0) {
            throw ValueParser.invalid(NodeKeys.BROKER + name, value, "a whole number of " + unitName);
        }
        return Long.toString(time.toMillis() / unit.toMillis());
    }

    private static void checkLimits(BrokerSettings settings) {
        GroupValues groups = settings.groups();
        atLeast("max.connections", settings.maxConnections(), 1, "or no client can connect");
        atLeast(
                "socket.request.max.bytes",
                settings.socketRequestMaxBytes(),
                SMALLEST_REQUEST_BYTES,
                "or no request fits");
        atLeast("message.max.bytes", settings.messageMaxBytes(), SMALLEST_BATCH_BYTES, "or no record fits");
        atLeast("offset.metadata.max.bytes", groups.offsetMetadataMax(), 0, "or no offset can be committed");
        atLeast("group.max.session.timeout.ms", groups.sessionTimeoutMaxMs(), 1, "or no consumer can join a group");
        atMost(
                "group.min.session.timeout.ms",
                groups.sessionTimeoutMinMs(),
                groups.sessionTimeoutMaxMs(),
                "the value of group.max.session.timeout.ms");
        atMost("num.partitions", settings.numPartitions(), PARTITIONS_MAX, "the limit for creating a topic");
        atMost(
                "default.replication.factor",
                settings.explicitReplicationFactor(),
                Short.MAX_VALUE,
                "the limit of Kafka's protocol");
        TopicSettings topics = settings.topicDefaults();
        atMost(
                "log.cleaner.min.compaction.lag.ms",
                topics.minCompactionLagMs(),
                topics.maxCompactionLagMs(),
                "the value of log.cleaner.max.compaction.lag.ms");
    }

    private static void checkMappingRules(BrokerSettings settings) {
        try {
            PrincipalMappingRules.parse(settings.sslPrincipalMappingRules());
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigException(
                    NodeKeys.BROKER + "ssl.principal.mapping.rules is invalid: " + e.getMessage() + ".");
        }
    }

    /** Smaller batches still work, so these are not errors. */
    private static void warnAboutBatchSize(BrokerSettings settings, Remarks remarks) {
        if (settings.messageMaxBytes() <= BrokerSettings.DEFAULTS.messageMaxBytes()) {
            return;
        }
        String prefix =
                NodeKeys.BROKER + "message.max.bytes is " + settings.messageMaxBytes() + ", but " + NodeKeys.BROKER;
        if (settings.messageMaxBytes() > settings.socketRequestMaxBytes()) {
            remarks.warn(prefix + "socket.request.max.bytes limits requests to " + settings.socketRequestMaxBytes()
                    + ": raise that too");
        }
        if (settings.messageMaxBytes() > settings.topicDefaults().segmentBytes()) {
            remarks.warn(prefix + "log.segment.bytes limits batches to "
                    + settings.topicDefaults().segmentBytes() + ": raise that too");
        }
    }

    private static void atLeast(String name, long value, long min, String reason) {
        if (value < min) {
            throw ValueParser.invalid(NodeKeys.BROKER + name, Long.toString(value), "at least " + min + ", " + reason);
        }
    }

    private static void atMost(String name, long value, long max, String reason) {
        if (value > max) {
            throw ValueParser.invalid(NodeKeys.BROKER + name, Long.toString(value), "at most " + max + ", " + reason);
        }
    }
}
