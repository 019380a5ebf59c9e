package io.rowlock.broker.outbox;

import io.rowlock.ports.Clock;
import io.rowlock.ports.GrowingTimeout;
import java.time.Duration;

/**
 * Adapts a relay to a slow database or network. It outlasts the sessions, which would otherwise all fail at the same step.
 * Confined to the relay's thread.
 *
 * <p>After a slow read or a failed round, the next read has half the size, and fast reads let it grow again. If more
 * than 3 s pass between two writes, the lease grows, and so does the time of a takeover.
 */
final class RelayPace {
    private static final Duration SLOW_READ = Duration.ofSeconds(2);
    private static final Duration FAST_READ = Duration.ofSeconds(1);

    /** Smaller reads do not help against latency, so only failures go below this share. */
    private static final double SLOW_SHARE_MIN = 1.0 / 16;

    private static final double SHARE_MIN = 1.0 / 8192;
    private static final double GROWTH = 1.25;

    /** The lease must last from one write to the next. */
    final GrowingTimeout lease;

    final GrowingTimeout appends;
    private double share = 1;

    RelayPace(Clock clock) {
        this.lease = new GrowingTimeout(clock);
        this.appends = new GrowingTimeout(clock);
    }

    /** The current share of a limit on rows or bytes. */
    int scale(int limit) {
        return (int) Math.ceil(limit * share);
    }

    /** Counts a successful round, whose read took this long. */
    void onRead(Duration time) {
        if (time.compareTo(FAST_READ) < 0 || share < SLOW_SHARE_MIN) {
            share = Math.min(1, share * GROWTH);
        } else if (time.compareTo(SLOW_READ) > 0) {
            share = Math.max(SLOW_SHARE_MIN, share / 2);
        }
    }

    void onFailure() {
        share = Math.max(SHARE_MIN, share / 2);
    }
}
