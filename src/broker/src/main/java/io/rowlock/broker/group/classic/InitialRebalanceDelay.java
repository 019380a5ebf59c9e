package io.rowlock.broker.group.classic;

import java.time.Duration;

/**
 * The wait of a group that was empty: for as long as members keep coming within a delay it waits for another one, but no
 * longer than the first of them gave it.
 */
final class InitialRebalanceDelay {

    private final long delayNanos;
    private final long latestEndNanos;
    private boolean memberAdded;

    InitialRebalanceDelay(long nowNanos, Duration delay, Duration rebalanceTimeout) {
        delayNanos = delay.toNanos();
        latestEndNanos = nowNanos + Math.max(delayNanos, rebalanceTimeout.toNanos());
    }

    void memberAdded() {
        memberAdded = true;
    }

    /** When it is over; unless somebody came meanwhile, {@code nowNanos}. */
    long endNanos(long nowNanos) {
        if (!memberAdded) {
            return nowNanos;
        }
        memberAdded = false;
        return Math.min(nowNanos + delayNanos, Math.max(latestEndNanos, nowNanos));
    }
}
