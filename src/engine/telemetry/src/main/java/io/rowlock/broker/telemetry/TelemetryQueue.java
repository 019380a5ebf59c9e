package io.rowlock.broker.telemetry;

import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Runs the telemetry requests of a node one at a time, so that they occupy only one worker. Thread-safe. */
final class TelemetryQueue {

    static final int MAX_BYTES = 16 << 20;

    /** Each request counts as at least this large, which bounds their number. */
    static final int MIN_REQUEST_BYTES = 4 << 10;

    /** A connection's responses leave in order, so a waiting push also delays that client's produce and fetch responses. */
    static final Duration MAX_WAIT = Duration.ofMillis(500);

    private final Executor workers;
    private final Clock clock;
    private final Semaphore room = new Semaphore(MAX_BYTES);

    /** Completes normally when the last request has ended. */
    private CompletableFuture<?> idle = CompletableFuture.completedFuture(null);

    TelemetryQueue(Executor workers, Clock clock) {
        this.clock = clock;
        this.workers = workers;
    }

    /** Completes with the result of {@code work}, or with {@code whenFull} if there is no room, or the earlier requests take too long. */
    synchronized <T> CompletionStage<T> submit(int bytes, Supplier<T> work, T whenFull) {
        int needed = Math.min(MAX_BYTES, Math.max(MIN_REQUEST_BYTES, bytes));
        if (!room.tryAcquire(needed)) {
            return CompletableFuture.completedFuture(whenFull);
        }
        long waitMax = idle.isDone() ? Long.MAX_VALUE : MAX_WAIT.toNanos();
        long began = clock.monotonicNanos();
        CompletableFuture<T> result = idle.thenApplyAsync(
                previous -> clock.monotonicNanos() - began > waitMax ? whenFull : work.get(), workers);
        // The caller receives the failure.
        idle = result.handle((done, failure) -> {
            room.release(needed);
            return true;
        });
        return result;
    }
}
