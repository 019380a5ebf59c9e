package io.rowlock.broker.config;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state that is stored among a topic's configs, where clients can neither see nor change it. It begins and ends with the topic,
 * and a restore never separates the two.
 *
 * <p>All names begin with {@code rowlock.link.}, also those that do not concern links, because that is the prefix which older releases
 * and the SQL views hide.
 */
public enum HiddenConfig {
    /** Has a {@code PendingDeletion}. */
    DELETING("deleting"),
    /** Has a {@code RestoredTopic}. */
    RESTORED("restored"),
    /** Has a {@code TopicStart}. */
    START("start"),
    /** Its replication factor follows the number of nodes: see {@code Redundancy}. */
    AUTOMATIC_FACTOR("automatic.factor"),

    /** The {@code retention.ms} that {@code DeletionProtection} has copied from the broker. */
    INHERITED_RETENTION("inherited.retention.ms"),
    /** The same for {@code delete.retention.ms}. */
    INHERITED_DELETE_RETENTION("inherited.delete.retention.ms"),

    // The parts of a LinkedTopic
    LINK_NAME("name"),
    COPY_ID("copy.id"),
    SOURCE_TOPIC_ID("source.topic.id"),
    LINK_STATE("state"),
    COPIED_ENDS("copied.ends"),
    BOUNDARIES("boundaries"),
    FAILBACK_AT("failback.ms"),
    FAILOVER_AT("failover.ms"),
    SEALED("sealed");

    private static final String PREFIX = "rowlock.link.";

    private final String key;

    HiddenConfig(String suffix) {
        this.key = PREFIX + suffix;
    }

    /** The name among the configs. */
    public String key() {
        return key;
    }

    public boolean isIn(Map<String, String> configs) {
        return configs.containsKey(key);
    }

    /** Returns the stored text, or null. */
    public @Nullable String get(Map<String, String> configs) {
        return configs.get(key);
    }

    /** Returns a modifiable copy of {@code configs} with this text. Null removes the config. */
    public Map<String, String> with(Map<String, String> configs, @Nullable String text) {
        Map<String, String> next = new TreeMap<>(configs);
        next.compute(key, (name, before) -> text);
        return next;
    }

    /** Also true for the hidden configs of later releases. */
    public static boolean isHidden(String name) {
        return name.startsWith(PREFIX);
    }

    /** A modifiable copy of the configs that are topic settings. */
    public static Map<String, String> settingsOf(Map<String, String> configs) {
        Map<String, String> settings = new TreeMap<>(configs);
        settings.keySet().removeIf(HiddenConfig::isHidden);
        return settings;
    }

    /** Like {@link #settingsOf}, with the hidden configs that say which values nobody has chosen. A backup stores these. */
    public static Map<String, String> settingsWithOrigins(Map<String, String> configs) {
        Map<String, String> settings = settingsOf(configs);
        for (HiddenConfig each : List.of(AUTOMATIC_FACTOR, INHERITED_RETENTION, INHERITED_DELETE_RETENTION)) {
            settings = each.with(settings, each.get(configs));
        }
        return settings;
    }

    /** Returns {@code configs} with other topic settings, and with its hidden configs unchanged. */
    public static Map<String, String> withSettings(Map<String, String> configs, Map<String, String> settings) {
        Map<String, String> next = new TreeMap<>(configs);
        next.keySet().removeIf(name -> !isHidden(name));
        next.putAll(settings);
        return next;
    }
}
