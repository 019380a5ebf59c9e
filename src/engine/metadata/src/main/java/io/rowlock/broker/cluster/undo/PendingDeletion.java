package io.rowlock.broker.cluster.undo;

import io.rowlock.broker.config.TopicConfigs;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Marks a topic whose last records are being uploaded, or whose end offsets are being read, before its deletion. It is a hidden config, so it stops the writes of each leader
 * that sees it, and ends with the topic.
 *
 * @param keepMillis how long the store keeps the topic's group offsets afterwards: twice the time for which it can be restored
 */
public record PendingDeletion(long sinceMillis, long keepMillis) {
    public static final String KEY = TopicConfigs.LINK_STATE_PREFIX + "deleting";

    public static @Nullable PendingDeletion of(Map<String, String> configs) {
        String value = configs.get(KEY);
        if (value == null) {
            return null;
        }
        String[] parts = value.split(",");
        return new PendingDeletion(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    public static boolean isIn(Map<String, String> configs) {
        return configs.containsKey(KEY);
    }

    /** Whether the topic's deletion has begun, and includes an upload. */
    public static boolean isRestorable(Map<String, String> configs) {
        PendingDeletion mark = of(configs);
        return mark != null && mark.keepMillis > 0;
    }

    public long restorableUntilMillis() {
        return keepMillis > 0 ? sinceMillis + keepMillis / 2 : 0;
    }

    /** Keeps an earlier mark. */
    public Map<String, String> addTo(Map<String, String> configs) {
        Map<String, String> next = new TreeMap<>(configs);
        next.putIfAbsent(KEY, sinceMillis + "," + keepMillis);
        return next;
    }

    public static Map<String, String> removeFrom(Map<String, String> configs) {
        Map<String, String> next = new TreeMap<>(configs);
        next.remove(KEY);
        return next;
    }
}
