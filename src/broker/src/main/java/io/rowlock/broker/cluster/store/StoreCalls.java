package io.rowlock.broker.cluster.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Makes store calls from periodic tasks. */
public final class StoreCalls {

    private StoreCalls() {}

    /**
     * Runs {@code call}, and turns anything that it throws into a failed stage. A task that waits for each response
     * would otherwise end for good, for example if a thread cannot start or a class fails to load.
     */
    public static <T> CompletionStage<T> call(Supplier<CompletionStage<T>> call) {
        try {
            return call.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
