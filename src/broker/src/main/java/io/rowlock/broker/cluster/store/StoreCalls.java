package io.rowlock.broker.cluster.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** How what repeats itself asks the store. */
public final class StoreCalls {

    private StoreCalls() {}

    /**
     * Asks; what is thrown instead is an answer that failed. A thread that cannot be started, or a class that does not load, would else
     * end for good what waits for an answer before it asks again.
     */
    public static <T> CompletionStage<T> call(Supplier<CompletionStage<T>> question) {
        try {
            return question.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
