package io.rowlock.broker.api;

import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Turns a metadata transaction into a response: waits until this node has applied it, and maps failures to Kafka's errors. */
public final class MetadataUpdates {

    /** For APIs whose requests have no timeout. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private static final System.Logger LOG = System.getLogger(MetadataUpdates.class.getName());

    private final LongFunction<CompletionStage<Void>> applied;

    /** @param applied completes when this node has applied a metadata version */
    public MetadataUpdates(LongFunction<CompletionStage<Void>> applied) {
        this.applied = applied;
    }

    /** Completes with the response to the transaction's result, or with an error response. Never fails. */
    public <T, R> CompletionStage<R> respond(
            RequestContext context,
            Duration timeout,
            CompletionStage<Committed<T>> transaction,
            Function<T, R> response,
            BiFunction<ErrorCode, String, R> error) {
        return Stages.limit(
                transaction
                        .thenCompose(done ->
                                applied.apply(done.version()).thenApply(visible -> response.apply(done.result())))
                        .exceptionally(failure -> failed(failure, error)),
                context.scheduler(),
                timeout,
                () -> error.apply(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "The change was not confirmed within " + timeout.toMillis()
                                + " ms. It may still take effect."));
    }

    private static <R> R failed(Throwable failure, BiFunction<ErrorCode, String, R> error) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof MetadataUnavailableException unavailable) {
            // Clients retry after this error.
            return error.apply(ErrorCode.NOT_CONTROLLER, unavailable.clientMessage());
        }
        LOG.log(System.Logger.Level.ERROR, "A metadata change failed", cause);
        return error.apply(ErrorCode.UNKNOWN_SERVER_ERROR, "The change failed. The node's log has the cause.");
    }
}
