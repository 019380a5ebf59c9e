package io.rowlock.broker.group.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks groups whose statements timed out, because their rows are locked or they are too large. Such a group is paused
 * for 10 times the duration of its attempt, so it takes at most a tenth of the shard's time. Its operations are not
 * batched until one of its writes succeeds. Confined to the owner.
 */
final class SlowGroups {

    /** If this many different groups time out in a row, the store itself is slow. */
    private static final int CONSECUTIVE_GROUPS_MAX = 3;

    private static final int PAUSE_FACTOR = 10;
    private static final long PAUSE_MIN_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_MAX_NANOS = Duration.ofMinutes(1).toNanos();

    /** How long an idle group is tracked after its pause. */
    private static final long REMEMBERED_NANOS = Duration.ofMinutes(10).toNanos();

    /** The end of the pause of each group that timed out and has had no successful write since. */
    private final Map<String, Long> pausedUntilNanos = new HashMap<>();

    private @Nullable String lastTimedOut;
    private int consecutiveGroups;

    /** Pauses the group. Returns false and clears all pauses if the store itself is slow. */
    boolean recordTimeout(String groupId, long tookNanos, long nowNanos) {
        if (!groupId.equals(lastTimedOut)) {
            lastTimedOut = groupId;
            consecutiveGroups++;
        }
        if (consecutiveGroups >= CONSECUTIVE_GROUPS_MAX) {
            onStoreSuccess();
            pausedUntilNanos.clear();
            return false;
        }
        removeStale(nowNanos);
        long pause = Math.max(PAUSE_MIN_NANOS, Math.min(PAUSE_MAX_NANOS, PAUSE_FACTOR * tookNanos));
        pausedUntilNanos.put(groupId, nowNanos + pause);
        return true;
    }

    /** Records a successful write of the group. */
    void onGroupPersisted(String groupId) {
        pausedUntilNanos.remove(groupId);
    }

    /** Records a successful statement, which shows that the store is not slow. */
    void onStoreSuccess() {
        consecutiveGroups = 0;
        lastTimedOut = null;
    }

    boolean isPaused(String groupId, long nowNanos) {
        Long until = pausedUntilNanos.get(groupId);
        return until != null && until - nowNanos > 0;
    }

    /** Whether the group's operations are sent one by one, so that other groups are not rolled back with them. */
    boolean isUnbatchable(String groupId) {
        return pausedUntilNanos.containsKey(groupId);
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
