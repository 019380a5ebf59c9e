package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.SettingSource;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes the values that follow from the number and the state of the nodes.
 *
 * <p>DescribeConfigs lists {@code lowest.replication.factor} and {@code demoted.node.ids} only to a request that names
 * them, as the command line's planner does.
 */
public final class ReplicaValues {

    private static final Setting LOWEST_FACTOR = Setting.named("lowest.replication.factor", SettingType.INT, null)
            .documented(
                    "The factor to which retiring nodes may lower the topic. It has no value if the factor was chosen.");

    private static final Setting DEMOTED_NODE_IDS =
            Setting.named("demoted.node.ids", SettingType.LIST, null).documented("The nodes that are demoted.");

    private ReplicaValues() {}

    /** Replaces the defaults that depend on the replication factor. Some tools create their topics with the one that they read here. */
    public static List<SettingValue> inEffect(List<SettingValue> values, int replicationFactor) {
        return values.stream()
                .map(value -> {
                    String name = value.setting().name();
                    if (name.equals(TopicConfigs.MIN_INSYNC_REPLICAS.name())) {
                        return withDefault(value, Redundancy.minIsr(Redundancy.UNSET, replicationFactor));
                    }
                    return name.equals(BrokerConfigs.DEFAULT_REPLICATION_FACTOR.name())
                            ? withDefault(value, Math.min(Redundancy.REPLICAS, replicationFactor))
                            : value;
                })
                .toList();
    }

    private static SettingValue withDefault(SettingValue value, int number) {
        String text = Integer.toString(number);
        return new SettingValue(
                value.setting(),
                value.source() == SettingSource.DEFAULT_CONFIG ? text : value.value(),
                value.candidates().stream()
                        .map(each -> each.source() == SettingSource.DEFAULT_CONFIG
                                ? new SettingValue.Candidate(each.name(), text, each.source())
                                : each)
                        .toList());
    }

    public static SettingValue ofTopic(TopicInfo topic, BrokerSettings settings) {
        String lowest = Integer.toString(Math.max(1, settings.explicitMinIsr(topic.configs())));
        return new SettingValue(LOWEST_FACTOR, Redundancy.isAutomatic(topic.configs()) ? lowest : null, List.of());
    }

    public static SettingValue ofCluster(MetadataImage image) {
        String ids = Demotion.causes(image.entries().get(Demotion.STORED)).keySet().stream()
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        return new SettingValue(DEMOTED_NODE_IDS, ids, List.of());
    }

    /** Whether the value is no setting, and so is read-only. */
    public static boolean isDerived(SettingValue value) {
        return value.setting().equals(LOWEST_FACTOR) || value.setting().equals(DEMOTED_NODE_IDS);
    }
}
