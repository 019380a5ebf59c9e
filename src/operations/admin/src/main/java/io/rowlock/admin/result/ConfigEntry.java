package io.rowlock.admin.result;

import io.rowlock.admin.Configs;
import io.rowlock.admin.json.Schema;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A setting of a topic, a group or a node. */
@Schema(name = "Config")
public record ConfigEntry(
        String name,

        @Schema("Null if the setting is unset or sensitive.") @Nullable
        String value,

        @Schema(
                value = "The place that sets the value. static is the node's own configuration.",
                oneOf = {"topic", "group", "node", "cluster", "static", "default"})
        String source,

        boolean readOnly,
        boolean sensitive,

        @Schema(oneOf = {"unknown", "boolean", "string", "int", "short", "long", "double", "list", "class", "password"})
        String type,

        @Nullable String documentation)
        implements Result {

    /** By the code of Kafka's ConfigType. */
    private static final List<String> TYPES =
            List.of("unknown", "boolean", "string", "int", "short", "long", "double", "list", "class", "password");

    /** By the code of Kafka's ConfigSource. The HTTP API serves neither loggers nor subscriptions. */
    private static final Map<Integer, String> SOURCES =
            Map.of(1, "topic", 2, "node", 3, "cluster", 4, "static", 6, "logger", 7, "subscription", 8, "group");

    /** Returns all settings, by name. */
    public static List<ConfigEntry> list(Configs configs) {
        return configs.describeAll().stream()
                .map(config -> new ConfigEntry(
                        config.name(),
                        config.value(),
                        SOURCES.getOrDefault((int) config.configSource(), "default"),
                        config.readOnly(),
                        config.isSensitive(),
                        TYPES.get(config.configType()),
                        config.documentation()))
                .sorted(Comparator.comparing(ConfigEntry::name))
                .toList();
    }
}
