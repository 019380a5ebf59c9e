package io.rowlock.broker.admin.configs;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.config.topic.SchemaConfigs;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides which settings stay although an AlterConfigs request omits them. Kafka resets them all, so a tool that changes one setting
 * can empty a topic.
 *
 * <p>No rule compares a value with its default, because defaults differ between nodes and change later. A limit also matters in both
 * directions: the default deletes the records that a longer one retains, and retains those that a shorter one must delete.
 */
final class OmittedSettings {

    private static final System.Logger LOG = System.getLogger(OmittedSettings.class.getName());

    /** These decide which records exist, where their copies are, and when they are synced. */
    private static final Set<String> OF_TOPICS = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "local.retention.ms",
            "local.retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "max.compaction.lag.ms",
            "min.cleanable.dirty.ratio",
            "message.timestamp.type",
            "message.timestamp.before.max.ms",
            "message.timestamp.after.max.ms",
            "flush.messages",
            "flush.ms",
            RetentionConsumers.MAX_MS);

    /** The value of each safeguard that protects least. The default replaces only that one. */
    private static final Map<String, String> WEAKEST = Map.ofEntries(
            Map.entry("min.insync.replicas", "1"),
            Map.entry("unclean.leader.election.enable", "true"),
            Map.entry("errors.deadletterqueue.group.enable", "false"),
            Map.entry(TieringConfigs.ENABLE.name(), "false"),
            Map.entry(TieringConfigs.COPY_DISABLE.name(), "false"),
            Map.entry(DeletionProtection.NAME, "false"),
            Map.entry(RetentionConsumers.NAMES, ""));

    /** Besides the defaults of topic settings. */
    private static final Set<String> OF_BROKERS = Set.of(
            "offsets.retention.minutes",
            "producer.id.expiration.ms",
            "log.erasure.interval.ms",
            "log.scrub.interval.ms",
            "added.partitions.initialize.offsets",
            "recreated.topics.continue.offsets",
            "errors.deadletterqueue.auto.create.topics.enable",
            "errors.deadletterqueue.topic.name.prefix",
            "cordoned.node.ids",
            "retiring.node.ids",
            "balancer.enable",
            "balancer.excluded.topics");

    /** These decide where a queue starts, when it gives up a record, and where that record goes. */
    private static final Set<String> OF_GROUPS = Set.of(
            "share.auto.offset.reset",
            "share.delivery.count.limit",
            "share.record.lock.duration.ms",
            "share.retry.backoff.ms",
            "errors.deadletterqueue.topic.name",
            "errors.deadletterqueue.copy.record.enable");

    private OmittedSettings() {}

    /** Returns a modifiable copy of the topic's settings that stay. */
    static Map<String, String> keptOfTopic(Map<String, String> current) {
        return only(
                current,
                name -> stays(name, current.getOrDefault(name, ""))
                        || (SchemaConfigs.contains(name) && SchemaConfigs.validatesAny(current)));
    }

    /** Like {@link #keptOfTopic}, for the dynamic settings of one node or of all nodes. */
    static Map<String, String> keptOfBroker(Map<String, String> current) {
        return only(current, name -> OF_BROKERS.contains(name) || staysAsDefault(name, current.getOrDefault(name, "")));
    }

    /** Like {@link #keptOfTopic}, for a group. */
    static Map<String, String> keptOfGroup(Map<String, String> current) {
        return only(current, OF_GROUPS::contains);
    }

    private static boolean stays(String topicSetting, String value) {
        String weakest = WEAKEST.get(topicSetting);
        return OF_TOPICS.contains(topicSetting) || (weakest != null && !weakest.equals(value));
    }

    private static boolean staysAsDefault(String brokerSetting, String value) {
        return TopicConfigs.all().stream()
                .filter(setting -> setting.brokerNames().stream()
                        .anyMatch(synonym -> synonym.name().equals(brokerSetting)))
                .anyMatch(setting -> stays(setting.name(), value));
    }

    private static Map<String, String> only(Map<String, String> settings, Predicate<String> names) {
        Map<String, String> kept = new TreeMap<>(settings);
        kept.keySet().removeIf(names.negate());
        return kept;
    }

    /** Logs the settings that a topic has kept after a successful alteration, because the response has no place for them. */
    static void report(ConfigAlteration alteration, MetadataImage after) {
        TopicInfo topic = after.topic(alteration.name());
        if (!alteration.replacesAll() || alteration.type() != ResourceTypes.TOPIC || topic == null) {
            return;
        }
        Map<String, String> kept = HiddenConfig.settingsOf(topic.configs());
        alteration.ops().forEach(op -> kept.remove(op.name()));
        if (!kept.isEmpty()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Topic {0} keeps the settings {1}, which an AlterConfigs request has omitted. To reset one, run"
                            + " rowlock topic alter with --delete-config.",
                    topic.name(),
                    kept);
        }
    }
}
