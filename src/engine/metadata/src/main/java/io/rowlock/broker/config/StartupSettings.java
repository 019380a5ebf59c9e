package io.rowlock.broker.config;

import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The static broker settings that decide what becomes of records and groups. A restore needs them, because topics inherit their retention.
 *
 * @param values in canonical form. None of them is a credential
 */
public record StartupSettings(Map<String, String> values) {

    private static final Pattern SAVED = Pattern.compile(
            "(log|message|compression|group|offsets|transaction|transactional|producer|record|errors|unclean|min|num|default|auto|delete|allow|super)\\..*");

    /** These depend on the new cluster's nodes and disks. */
    private static final Set<Setting> NOT_INHERITED = Set.of(
            TopicConfigs.MIN_INSYNC_REPLICAS,
            TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE,
            TopicConfigs.FLUSH_MESSAGES,
            TopicConfigs.FLUSH_MS,
            TopicConfigs.PREALLOCATE);

    public StartupSettings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    public static StartupSettings of(BrokerSettings broker) {
        Map<String, String> values = new TreeMap<>(broker.layers().valuesOf(SettingSource.STATIC_BROKER_CONFIG));
        values.keySet()
                .removeIf(name -> !SAVED.matcher(name).matches()
                        || Objects.requireNonNull(BrokerConfigs.find(name)).sensitive());
        return new StartupSettings(values);
    }

    /**
     * Returns the cluster-wide dynamic settings that give a restored cluster's topics the original's defaults.
     *
     * @param local those of the node that restores. Others may start with different ones
     */
    public Map<String, String> inheritedBy(StartupSettings local, BrokerOverrides dynamic) {
        SettingLayers original = new SettingLayers(values, Map.of(), Map.of());
        Map<String, String> added = new TreeMap<>();
        for (Setting setting : inherited()) {
            if ((sets(values, setting) || sets(local.values, setting)) && !sets(dynamic.allNodes(), setting)) {
                added.put(setting.brokerNames().get(0).name(), original.topicDefault(setting));
            }
        }
        return added;
    }

    /** Like {@link #inheritedBy} on the node that restores, if the original's are unknown. Kafka's default would delete old records. */
    public Map<String, String> withoutOriginal(BrokerOverrides dynamic) {
        Setting retention = TopicConfigs.RETENTION_MS;
        return sets(values, retention) || sets(dynamic.allNodes(), retention)
                ? Map.of()
                : Map.of(retention.brokerNames().get(0).name(), "-1");
    }

    /** The values that a restored cluster does not inherit, and that {@code local} lacks. */
    public Map<String, String> missingIn(StartupSettings local) {
        Map<String, String> missing = new TreeMap<>(values);
        inherited().forEach(setting -> setting.brokerNames().forEach(name -> missing.remove(name.name())));
        local.values.forEach(missing::remove);
        return missing;
    }

    private static List<Setting> inherited() {
        return TopicConfigs.all().stream()
                .filter(setting -> setting.effective()
                        && !NOT_INHERITED.contains(setting)
                        && !setting.brokerNames().isEmpty()
                        && BrokerConfigs.isDynamic(setting.brokerNames().get(0).name()))
                .toList();
    }

    private static boolean sets(Map<String, String> values, Setting topicSetting) {
        return topicSetting.brokerNames().stream().anyMatch(name -> values.containsKey(name.name()));
    }
}
