package io.rowlock.ports;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A {@link Scheduler} with one daemon thread. Closing it drops the tasks that are not due yet, and those that its tasks add later. */
public final class SystemScheduler implements Scheduler, AutoCloseable {

    private final ScheduledThreadPoolExecutor executor;
    private final Consumer<Throwable> uncaught;
    private volatile @Nullable Thread worker;

    /** {@code uncaught} gets what a task throws; it is called on the scheduler's thread. */
    public SystemScheduler(String threadName, Consumer<Throwable> uncaught) {
        this.uncaught = uncaught;
        executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, threadName);
            thread.setDaemon(true);
            return thread;
        });
        executor.setRejectedExecutionHandler((task, closed) -> {
            // A periodic task may be about to schedule its next run when another thread closes the scheduler.
            if (!Thread.currentThread().equals(worker)) {
                throw new RejectedExecutionException(threadName + " is closed");
            }
        });
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        long nanos = Math.max(0, delay.toNanos());
        // Future.cancel also succeeds while the task runs. A caller that then does the task's work itself would do it
        // twice.
        AtomicBoolean isPending = new AtomicBoolean(true);
        Future<?> future = executor.schedule(
                () -> {
                    if (isPending.getAndSet(false)) {
                        runGuarded(task);
                    }
                },
                nanos,
                TimeUnit.NANOSECONDS);
        return () -> {
            boolean isCancelled = isPending.getAndSet(false);
            future.cancel(false);
            return isCancelled;
        };
    }

    @Override
    public Timer scheduleAligned(Duration period, Runnable task) {
        return schedule(alignedDelay(period, System.nanoTime()), task);
    }

    /** Above zero, and {@code period} at most. */
    static Duration alignedDelay(Duration period, long nowNanos) {
        return period.minusNanos(Math.floorMod(nowNanos, period.toNanos()));
    }

    private void runGuarded(Runnable task) {
        worker = Thread.currentThread();
        try {
            task.run();
        } catch (Throwable thrown) {
            uncaught.accept(thrown);
        }
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}
