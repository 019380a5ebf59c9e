package io.rowlock.broker.cluster.undo;

import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.config.HiddenConfig;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Marks a topic whose last records are being uploaded, or whose end offsets are being read, before its deletion. It is a hidden config, so it stops the writes of each leader
 * that sees it, and ends with the topic.
 *
 * @param keepMillis how long the store keeps the topic's group offsets afterwards: twice the time for which it can be restored
 */
public record PendingDeletion(long sinceMillis, long keepMillis) {
    private static final FieldType<PendingDeletion> TYPE = FieldType.joined(
            ',',
            Layout.of(f -> new PendingDeletion(
                    f.field("since", LONG, PendingDeletion::sinceMillis),
                    f.field("keepMillis", LONG, PendingDeletion::keepMillis))));

    public static @Nullable PendingDeletion of(Map<String, String> configs) {
        String value = HiddenConfig.DELETING.get(configs);
        return value == null ? null : TYPE.parse(value);
    }

    public static boolean isIn(Map<String, String> configs) {
        return HiddenConfig.DELETING.isIn(configs);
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
        return isIn(configs) ? configs : HiddenConfig.DELETING.with(configs, TYPE.format(this));
    }

    public static Map<String, String> removeFrom(Map<String, String> configs) {
        return HiddenConfig.DELETING.with(configs, null);
    }
}
