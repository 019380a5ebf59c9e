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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where all state of a client lives, with what it takes from the world.
 *
 * @param loop runs tasks one at a time, in the order in which they were handed over
 * @param workers for what takes a processor for long
 * @param scheduler runs its tasks on the loop
 */
public record ClientLoop(Executor loop, Executor workers, Scheduler scheduler, Clock clock, RandomSource random) {

    private static final System.Logger LOG = System.getLogger(ClientLoop.class.getName());

    public long now() {
        return clock.monotonicNanos();
    }

    public Scheduler.Timer schedule(Duration delay, Runnable task) {
        return scheduler.schedule(delay, task);
    }

    /** The same outcome, which comes on the loop. */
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
     * Has {@code then} hear of an outcome as it was meant: the result, or the failure without what stages wrap it into. Nobody
     * waits for {@code then}, so that a failure of its own is a defect, which is told in the log.
     */
    public static <T> void whenDone(CompletionStage<T> stage, BiConsumer<? super T, @Nullable Throwable> then) {
        stage.whenComplete((result, failure) -> {
            try {
                then.accept(result, failure == null ? null : unwrap(failure));
            } catch (RuntimeException | Error e) {
                LOG.log(System.Logger.Level.ERROR, "A defect of the client", e);
            }
        });
    }

    private static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? unwrap(cause) : failure;
    }

    /** What a worker makes of it; comes on the loop. */
    public <T> CompletionStage<T> runOnWorker(Supplier<T> task) {
        return onLoop(CompletableFuture.supplyAsync(task, workers));
    }
}
