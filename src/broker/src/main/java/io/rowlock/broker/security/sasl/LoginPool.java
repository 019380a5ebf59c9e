package io.rowlock.broker.security.sasl;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Runs the CPU-heavy part of logins, and bounds how many may wait. Thread-safe. */
final class LoginPool {

    static final int MAX_WAITING = 512;

    private final Executor threads;
    private final Semaphore slots = new Semaphore(MAX_WAITING);

    LoginPool(Executor threads) {
        this.threads = threads;
    }

    /** The stage fails at once if too many logins are waiting. */
    <T> CompletionStage<T> submit(Supplier<T> work) {
        if (!slots.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    new RejectedExecutionException(MAX_WAITING + " logins are already waiting"));
        }
        return CompletableFuture.supplyAsync(work, threads).whenComplete((result, failure) -> slots.release());
    }
}
