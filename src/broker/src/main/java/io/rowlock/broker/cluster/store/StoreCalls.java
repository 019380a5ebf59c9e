package io.rowlock.broker.cluster.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Guards store calls and their callbacks, so that one exception cannot stop a periodic task or affect other requests. */
public final class StoreCalls {

    private static final System.Logger LOG = System.getLogger(StoreCalls.class.getName());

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

    /** Runs a callback and logs its exception, so that the other callbacks of the same store call still run. */
    public static void runCallback(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Failed to complete a request. This is a bug; please report it.", e);
        }
    }
}
