package io.rowlock.client.internal;

import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event loop that owns all state of a client, together with its worker pool, timers, clock and random source.
 *
 * @param loop runs tasks one at a time, in submission order
 * @param workers runs CPU-heavy tasks
 * @param scheduler runs its tasks on the loop
 * @param isOnLoop whether the calling thread is the loop
 */
public record ClientLoop(
        Executor loop,
        Executor workers,
        Scheduler scheduler,
        Clock clock,
        RandomSource random,
        BooleanSupplier isOnLoop) {

    private static final System.Logger LOG = System.getLogger(ClientLoop.class.getName());

    /** For a simulated loop, which shares the only thread with its callers. */
    public ClientLoop(Executor loop, Executor workers, Scheduler scheduler, Clock clock, RandomSource random) {
        this(loop, workers, scheduler, clock, random, () -> true);
    }

    /** Checks the confinement of the caller's state. It costs nothing unless assertions are enabled. */
    public void assertOwned() {
        assert isOnLoop.getAsBoolean()
                : "the client's state is accessed outside its event loop, by "
                        + Thread.currentThread().getName();
    }

    public long now() {
        return clock.monotonicNanos();
    }

    public Scheduler.Timer schedule(Duration delay, Runnable task) {
        return scheduler.schedule(delay, task);
    }

    /** Starts an operation on the event loop, where it also completes. Thread-safe. */
    public <T> CompletionStage<T> call(Supplier<CompletionStage<T>> operation) {
        return CompletableFuture.supplyAsync(operation, loop).thenCompose(response -> response);
    }

    /** Returns a stage with the same outcome that completes on the event loop. */
    public <T> CompletionStage<T> onLoop(CompletionStage<T> elsewhere) {
        CompletableFuture<T> here = new CompletableFuture<>();
        elsewhere.whenComplete((result, failure) -> loop.execute(() -> {
            if (failure != null) {
                here.completeExceptionally(failure);
            } else {
                here.complete(result);
            }
        }));
        return here;
    }

    /**
     * Passes a stage's result, or its unwrapped failure, to {@code then}. An exception from {@code then} is a bug, and
     * is logged.
     */
    public static <T> void whenDone(CompletionStage<T> stage, BiConsumer<? super T, @Nullable Throwable> then) {
        stage.whenComplete((result, failure) -> {
            try {
                then.accept(result, failure == null ? null : unwrap(failure));
            } catch (RuntimeException | Error e) {
                LOG.log(System.Logger.Level.ERROR, "Unexpected exception in the client. This is a bug in Rowlock", e);
            }
        });
    }

    /** Returns the failure without the wrapper that dependent stages add. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? unwrap(cause) : failure;
    }

    /** Runs a task on a worker thread, and completes on the event loop. */
    public <T> CompletionStage<T> runOnWorker(Supplier<T> task) {
        return onLoop(CompletableFuture.supplyAsync(task, workers));
    }
}
