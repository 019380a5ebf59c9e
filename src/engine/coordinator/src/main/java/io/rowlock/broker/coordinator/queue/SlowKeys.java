package io.rowlock.broker.coordinator.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks keys whose statements timed out, because their rows are locked or they are too large. Such a key is paused
 * for 10 times the duration of its attempt, so it takes at most a tenth of the shard's time. Its operations are not
 * batched until one of its writes succeeds. Confined to the owner.
 *
 * <p>If three keys in a row time out on their own, PostgreSQL itself is slow, and that counts as an outage.
 */
final class SlowKeys {

    /** If this many different keys time out in a row, the store itself is slow. */
    private static final int CONSECUTIVE_KEYS_MAX = 3;

    private static final int PAUSE_FACTOR = 10;
    private static final long PAUSE_MIN_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_MAX_NANOS = Duration.ofMinutes(1).toNanos();

    /** How long an idle key is tracked after its pause. */
    private static final long REMEMBERED_NANOS = Duration.ofMinutes(10).toNanos();

    /** The end of the pause of each key that timed out and has had no successful write since. */
    private final Map<String, Long> pausedUntilNanos = new HashMap<>();

    private @Nullable String lastTimedOut;
    private int consecutiveKeys;

    /** Pauses the key. Returns false and clears all pauses if the store itself is slow. */
    boolean recordTimeout(String key, long tookNanos, long nowNanos) {
        if (!key.equals(lastTimedOut)) {
            lastTimedOut = key;
            consecutiveKeys++;
        }
        if (consecutiveKeys >= CONSECUTIVE_KEYS_MAX) {
            onStoreSuccess();
            pausedUntilNanos.clear();
            return false;
        }
        removeStale(nowNanos);
        long pause = Math.max(PAUSE_MIN_NANOS, Math.min(PAUSE_MAX_NANOS, PAUSE_FACTOR * tookNanos));
        pausedUntilNanos.put(key, nowNanos + pause);
        return true;
    }

    /** Records a successful write of the key. */
    void onPersisted(String key) {
        pausedUntilNanos.remove(key);
    }

    /** Records a successful statement, which shows that the store is not slow. */
    void onStoreSuccess() {
        consecutiveKeys = 0;
        lastTimedOut = null;
    }

    boolean isPaused(String key, long nowNanos) {
        Long until = pausedUntilNanos.get(key);
        return until != null && until - nowNanos > 0;
    }

    /** Whether the key's operations are sent one by one, so that other keys are not rolled back with them. */
    boolean isUnbatchable(String key) {
        return pausedUntilNanos.containsKey(key);
    }

    /** Returns the time until the next pause ends. */
    Duration nextRetryDelay(long nowNanos) {
        long next = PAUSE_MAX_NANOS;
        for (long until : pausedUntilNanos.values()) {
            if (until - nowNanos > 0) {
                next = Math.min(next, until - nowNanos);
            }
        }
        return Duration.ofNanos(next);
    }

    private void removeStale(long nowNanos) {
        pausedUntilNanos.values().removeIf(until -> until + REMEMBERED_NANOS - nowNanos <= 0);
    }
}
