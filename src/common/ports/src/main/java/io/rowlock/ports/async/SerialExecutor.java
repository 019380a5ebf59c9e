package io.rowlock.ports.async;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one at a time and in order, on the thread that finds the queue empty. State confined to it needs no lock
 * and no thread of its own. For short, non-blocking tasks. Thread-safe.
 */
public final class SerialExecutor implements Executor {

    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final Consumer<Throwable> failed;

    /** Not volatile, because a thread only compares it with itself, and sees its own writes. */
    private @Nullable Thread running;

    /** @param failed receives a task's exception; later tasks still run */
    public SerialExecutor(Consumer<Throwable> failed) {
        this.failed = failed;
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        if (count.getAndIncrement() > 0) {
            return;
        }
        do {
            run();
        } while (count.decrementAndGet() > 0);
    }

    /** Like {@link io.rowlock.ports.OwnerExecutor#assertOwned}. */
    public void assertOwned() {
        assert running == Thread.currentThread() : "confined state is accessed outside its executor";
    }

    private void run() {
        Runnable next = waiting.poll();
        if (next == null) {
            throw new IllegalStateException("the task count is positive, but the queue is empty");
        }
        running = Thread.currentThread();
        try {
            next.run();
        } catch (RuntimeException | Error e) {
            // Also catches an Error such as OutOfMemoryError. Otherwise the count would stay above 0, and no later task
            // would run.
            failed.accept(e);
        } finally {
            running = null;
        }
    }
}
