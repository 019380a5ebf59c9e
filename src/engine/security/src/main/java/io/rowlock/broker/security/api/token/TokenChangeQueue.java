package io.rowlock.broker.security.api.token;

import io.rowlock.ports.async.Stages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one transaction at a time. Changing one's own tokens needs no ACL, but takes the cluster lock. With this queue, an election
 * waits for at most one such change from each node. Thread-safe.
 */
final class TokenChangeQueue {

    static final int WAITING_MAX = 1_000;

    private final Executor executor;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private int waiting;

    /** @param executor starts the transactions */
    TokenChangeQueue(Executor executor) {
        this.executor = executor;
    }

    /** Starts the transaction after the earlier ones have ended in any way. Returns null if too many wait. */
    synchronized <T> @Nullable CompletionStage<T> submit(Supplier<CompletionStage<T>> transaction) {
        if (waiting == WAITING_MAX) {
            return null;
        }
        waiting++;
        CompletableFuture<T> result = last.thenComposeAsync(previous -> Stages.call(transaction), executor);
        last = result.handle((value, failure) -> leave());
        return result;
    }

    private synchronized int leave() {
        return --waiting;
    }
}
