package io.rowlock.broker.coordinator.queue;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reports the last statement that timed out, until its key is written again. Needs one writer at a time. */
public final class LastTimeout {
    /** Twice the longest pause of a key, so that the problem stays listed while a client retries. */
    private static final Duration LISTED_FOR = Duration.ofMinutes(2);

    private record Timeout(Object key, String cause, long atNanos) {}

    private volatile @Nullable Timeout last;

    public void onTimeout(Object key, String cause, long nowNanos) {
        last = new Timeout(key, cause.lines().findFirst().orElse(""), nowNanos);
    }

    public void onPersisted(Object key) {
        Timeout known = last;
        if (known != null && known.key().equals(key)) {
            last = null;
        }
    }

    /** Omits the key, which the user may have no right to see. */
    public void report(AlertSink alerts, long nowNanos) {
        Timeout known = last;
        if (known != null && nowNanos - known.atNanos() < LISTED_FOR.toNanos()) {
            alerts.report(
                    AlertKind.COMMITS_FAILING,
                    "",
                    "Cannot store the state of a group or a transaction: " + known.cause());
        }
    }
}
