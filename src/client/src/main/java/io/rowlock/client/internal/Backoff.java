package io.rowlock.client.internal;

import io.rowlock.ports.RandomSource;
import java.time.Duration;

/**
 * Pauses that double with each failure in a row, spread by a fifth so that clients do not come back together (KIP-580).
 *
 * @param first the pause after one failure
 * @param longest of all
 */
public record Backoff(Duration first, Duration longest) {

    private static final int DOUBLINGS_MAX = 20;
    private static final int PERCENT = 100;
    private static final int SPREAD_PERCENT = 20;

    /** @param failures in a row; none, no pause */
    public Duration pause(int failures, RandomSource random) {
        if (failures == 0) {
            return Duration.ZERO;
        }
        Duration doubled = first.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS_MAX));
        Duration pause = doubled.compareTo(longest) > 0 ? longest : doubled;
        int percent = PERCENT - SPREAD_PERCENT + random.nextInt(2 * SPREAD_PERCENT + 1);
        return pause.multipliedBy(percent).dividedBy(PERCENT);
    }
}
