package io.rowlock.microprofile.core;

import io.rowlock.microprofile.core.PendingResults.Result;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** Passes the server's messages to an outgoing channel, and keeps the application's code off the connector's event loops. */
final class OutgoingStream implements Flow.Subscriber<Envelope> {

    private final Flow.Subscriber<Message<?>> channel;
    private final Function<@Nullable Object, @Nullable Result> results;
    private final Executor workers;
    private final Executor requests;

    /** Outcomes keep their order, because {@code commit-strategy=latest} depends on it. Guarded by this. */
    private CompletableFuture<?> lastOutcome = CompletableFuture.completedFuture(null);

    OutgoingStream(
            Flow.Subscriber<Message<?>> channel,
            Function<@Nullable Object, @Nullable Result> results,
            Executor workers,
            Executor requests) {
        this.requests = requests;
        this.channel = channel;
        this.results = results;
        this.workers = workers;
    }

    /** The origin's metadata carries the key, headers and trace that the channel may propagate. */
    static Message<?> message(Envelope envelope, @Nullable Delivery origin) {
        Metadata metadata = origin == null ? Metadata.empty() : origin.message.getMetadata();
        for (Object each : envelope.metadata()) {
            metadata = metadata.with(each);
        }
        return Message.of(envelope.payload(), metadata, envelope.ack(), envelope.nack());
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        Objects.requireNonNull(subscription, "subscription");
        channel.onSubscribe(new Flow.Subscription() {

            @Override
            public void request(long count) {
                requests.execute(() -> subscription.request(count));
            }

            @Override
            public void cancel() {
                subscription.cancel();
            }
        });
    }

    @Override
    public void onNext(Envelope envelope) {
        Result result = results.apply(envelope.payload());
        CompletableFuture<Void> written = result == null ? new CompletableFuture<>() : result.written;
        channel.onNext(message(envelope, result == null ? envelope.origin() : result.origin)
                .withAck(() -> inOrder(() -> {
                    written.complete(null);
                    return envelope.ack().get();
                }))
                .withNack(reason -> inOrder(() -> {
                    written.completeExceptionally(reason);
                    return envelope.nack().apply(reason);
                })));
    }

    private synchronized CompletionStage<Void> inOrder(Supplier<CompletionStage<Void>> outcome) {
        CompletableFuture<CompletionStage<Void>> begun =
                lastOutcome.handleAsync((before, reportedToItsCaller) -> outcome.get(), workers);
        lastOutcome = begun;
        return begun.thenCompose(Function.identity());
    }

    @Override
    public void onError(Throwable failure) {
        channel.onError(failure);
    }

    @Override
    public void onComplete() {
        channel.onComplete();
    }
}
