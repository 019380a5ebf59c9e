package io.rowlock.broker.cluster.election;

import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.function.Supplier;

/** Does something again and again, with chance in the pauses, so that nodes that started together do not all do it at once. */
final class JitteredTask {

    private final Supplier<Duration> interval;
    private final int jitterPercent;
    private final Runnable task;
    private final Scheduler scheduler;
    private final RandomSource random;
    private volatile boolean closed;

    /**
     * @param interval the shortest pause, asked for each time
     * @param jitterPercent how much longer it may be
     * @param task must not block
     */
    JitteredTask(
            Supplier<Duration> interval, int jitterPercent, Runnable task, Scheduler scheduler, RandomSource random) {
        this.interval = interval;
        this.jitterPercent = jitterPercent;
        this.task = task;
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Begins with a pause. Call once. */
    void start() {
        Duration shortest = interval.get();
        long jitterMicros = shortest.toNanos() / 1_000 * jitterPercent / 100;
        int chance = random.nextInt((int) Math.max(1, Math.min(Integer.MAX_VALUE, jitterMicros)));
        scheduler.schedule(shortest.plusNanos(1_000L * chance), this::next);
    }

    private void next() {
        if (!closed) {
            // First, so that nothing that the task throws is its end.
            start();
            task.run();
        }
    }

    /** Does it no more. */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }
}
