package io.rowlock.net;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.EventExecutorGroup;
import io.rowlock.ports.Scheduler;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.time.Duration;

/**
 * Timers for a moment's wait: those that an event loop asks for are its own, so that no other thread is woken to count the time
 * and another to hear that it is over. For whoever asks from elsewhere another scheduler counts. Tasks run on event loops.
 */
public final class CallerLoopScheduler implements Scheduler {

    private final EventExecutorGroup loops;
    private final Scheduler fallback;

    /** @param others counts for whoever asks from elsewhere than an event loop of {@code vertx} */
    public CallerLoopScheduler(Vertx vertx, Scheduler others) {
        this.loops = ((VertxInternal) vertx).getEventLoopGroup();
        this.fallback = others;
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        for (EventExecutor loop : loops) {
            if (loop.inEventLoop()) {
                return new EventLoopScheduler(loop).schedule(delay, task);
            }
        }
        EventExecutor loop = loops.next();
        return fallback.schedule(delay, () -> loop.execute(task));
    }
}
