package io.rowlock.ports.async;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an executor that runs one task at a time, so that the state confined to it can check its callers. This also works in a
 * simulation, where all executors share one thread. Thread-safe.
 */
public final class ConfinedExecutor implements Executor {

    private final Executor executor;

    /** Not volatile, because a thread only compares it with itself, and sees its own writes. */
    private @Nullable Thread running;

    public ConfinedExecutor(Executor executor) {
        this.executor = executor;
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(() -> {
            Thread outer = running;
            running = Thread.currentThread();
            try {
                task.run();
            } finally {
                running = outer;
            }
        });
    }

    /** Like {@link io.rowlock.ports.OwnerExecutor#assertOwned}. */
    public void assertOwned() {
        assert running == Thread.currentThread() : "confined state is accessed outside its executor";
    }
}
