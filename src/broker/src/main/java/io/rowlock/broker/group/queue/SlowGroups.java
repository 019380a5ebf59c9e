package io.rowlock.broker.group.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Groups whose statements the store gave up because they took too long: somebody holds a lock on their rows, or there is too
 * much of them. Each is left alone for ten times as long as its try took, so that it costs the others a tenth of the time at
 * most. For the same reason none of its operations goes with those of others until the store has kept one. Confined to the owner.
 */
final class SlowGroups {

    /** So many different ones in a row, and it is the store that is slow. */
    private static final int CONSECUTIVE_GROUPS_MAX = 3;

    private static final int PAUSE_FACTOR = 10;
    private static final long PAUSE_MIN_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_MAX_NANOS = Duration.ofMinutes(1).toNanos();

    /** After its pause a group that has asked for nothing since is forgotten. */
    private static final long REMEMBERED_NANOS = Duration.ofMinutes(10).toNanos();

    /** Until when each group is left alone that was to blame, and had nothing kept since. */
    private final Map<String, Long> pausedUntilNanos = new HashMap<>();

    private @Nullable String lastTimedOut;
    private int consecutiveGroups;

    /** Returns false if it is rather the store: then no group is blamed any more. */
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

    /** The store has kept what this group asked for. */
    void onGroupPersisted(String groupId) {
        pausedUntilNanos.remove(groupId);
    }

    /** The store has done something, so it is not to blame. */
    void onStoreSuccess() {
        consecutiveGroups = 0;
        lastTimedOut = null;
    }

    boolean isPaused(String groupId, long nowNanos) {
        Long until = pausedUntilNanos.get(groupId);
        return until != null && until - nowNanos > 0;
    }

    /** Whether its operations go each in a statement of its own, lest others are rolled back with them. */
    boolean isUnbatchable(String groupId) {
        return pausedUntilNanos.containsKey(groupId);
    }

    /** How long until one of those may be tried again that are left alone now. */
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
