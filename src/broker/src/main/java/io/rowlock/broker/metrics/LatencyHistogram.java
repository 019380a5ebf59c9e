package io.rowlock.broker.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** How often something took how long, in few steps. Any thread; takes no lock and allocates nothing. */
public final class LatencyHistogram {

    private static final long[] BOUNDS_MICROS = {100, 500, 1_000, 5_000, 25_000, 100_000, 500_000, 2_500_000, 10_000_000
    };

    private final LongAdder[] counts = new LongAdder[BOUNDS_MICROS.length + 1];
    private final LongAdder nanos = new LongAdder();

    public LatencyHistogram() {
        for (int i = 0; i < counts.length; i++) {
            counts[i] = new LongAdder();
        }
    }

    /** Something took so long; what is negative, as a clock of another processor may have it, took no time. */
    public void add(long tookNanos) {
        long took = Math.max(0, tookNanos);
        int step = 0;
        while (step < BOUNDS_MICROS.length && took > BOUNDS_MICROS[step] * 1_000) {
            step++;
        }
        counts[step].increment();
        nanos.add(took);
    }

    /** How many steps have an end; one without follows. */
    public static int buckets() {
        return BOUNDS_MICROS.length;
    }

    /** Up to how many seconds a step goes. */
    public static double upperBoundSeconds(int step) {
        return BOUNDS_MICROS[step] / 1e6;
    }

    /** What took longer than the step before and no longer than this one; {@link #buckets()} for what took longer than all. */
    public long count(int step) {
        return counts[step].sum();
    }

    /** What all took together, in seconds. */
    public double totalSeconds() {
        return nanos.sum() / (double) TimeUnit.SECONDS.toNanos(1);
    }
}
