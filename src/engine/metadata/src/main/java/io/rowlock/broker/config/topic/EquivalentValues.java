package io.rowlock.broker.config.topic;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Rewrites unusual topic setting values that Kafka accepts to the usual value with the same effect. Only the usual value is stored,
 * so the code that applies a setting needs no case for the others.
 */
final class EquivalentValues {

    private EquivalentValues() {}

    /** Returns {@code raw} if it needs no rewriting or is invalid. */
    static String usual(Setting setting, String raw) {
        String value = setting.type().canonical(raw);
        if (value == null) {
            return raw;
        }
        if (setting.type() == SettingType.LIST) {
            List<String> items = List.of(value.split(",", -1));
            // Kafka rejects an empty entry in a list of policies, but not in a list of replicas.
            return items.contains("") && setting.equals(TopicConfigs.CLEANUP_POLICY)
                    ? raw
                    : items.stream().filter(item -> !item.isEmpty()).distinct().collect(Collectors.joining(","));
        }
        return setting.equals(TopicConfigs.RETENTION_BYTES) && Long.parseLong(value) < 0 ? "-1" : raw;
    }
}
