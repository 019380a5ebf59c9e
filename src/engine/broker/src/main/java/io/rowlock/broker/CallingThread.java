package io.rowlock.broker;

import io.rowlock.ports.async.Stages;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** Runs the steps of asynchronous work on the thread that waits for it. */
final class CallingThread {

    private CallingThread() {}

    /**
     * Gives {@code work} an executor, and runs its tasks until the work ends. No task runs after a failure or an
     * interrupt, so the caller can undo the completed steps without a race.
     *
     * @throws Exception the work's own failure, unwrapped
     */
    static void run(Function<Executor, CompletionStage<?>> work) throws Exception {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        CompletableFuture<?> result = work.apply(tasks::add).toCompletableFuture();
        CompletableFuture<?> ended = result.handleAsync((value, failure) -> true, tasks::add);
        while (!ended.isDone()) {
            tasks.take().run();
        }
        try {
            result.join();
        } catch (CompletionException e) {
            Throwable cause = Stages.cause(e);
            if (cause instanceof Error error) {
                throw error;
            }
            throw cause instanceof Exception exception ? exception : e;
        }
    }
}
