package io.rowlock.broker.config;

import io.rowlock.broker.config.SettingValue.Candidate;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.broker.config.replication.ReplicationConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Describes the broker settings to people: in responses to DescribeConfigs, and in warnings. */
final class SettingDescriptions {

    private static final Set<String> LISTED_ONLY_IF_SET = Set.of(
            ReassignmentConfigs.CORDONED_NODE_IDS.name(),
            ReassignmentConfigs.RETIRING_NODE_IDS.name(),
            ReassignmentConfigs.THROTTLED_RATE.name(),
            ReplicationConfigs.LEADER_THROTTLED_RATE.name(),
            ReplicationConfigs.FOLLOWER_THROTTLED_RATE.name(),
            "replica.alter.log.dirs.io.max.bytes.per.second");

    private SettingDescriptions() {}

    static List<SettingValue> describe(SettingLayers layers) {
        return BrokerConfigs.all().stream()
                .map(setting ->
                        new SettingValue(setting, layers.valueOrNull(setting), layers.candidates(setting.name())))
                .filter(value -> value.source() != SettingSource.DEFAULT_CONFIG
                        || !LISTED_ONLY_IF_SET.contains(value.setting().name()))
                .toList();
    }

    static List<String> ineffective(SettingLayers layers) {
        List<String> warnings = new ArrayList<>();
        for (Setting setting : BrokerConfigs.all()) {
            String value = layers.valueOrNull(setting);
            if (!setting.effective() && value != null && !value.equals(setting.defaultValue())) {
                warnings.add(
                        "Broker setting " + setting.name() + "=" + value + " has no effect: " + setting.limitation());
            }
        }
        return warnings;
    }

    static List<SettingValue> describeAllNodes(SettingLayers layers) {
        List<SettingValue> values = new ArrayList<>();
        new TreeMap<>(layers.valuesOf(SettingSource.DYNAMIC_DEFAULT_BROKER_CONFIG)).forEach((name, value) -> {
            Setting setting = BrokerConfigs.find(name);
            if (setting != null) {
                Candidate only = new Candidate(name, value, SettingSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
                values.add(new SettingValue(setting, value, List.of(only)));
            }
        });
        return values;
    }
}
