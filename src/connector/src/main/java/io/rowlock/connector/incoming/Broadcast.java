package io.rowlock.connector.incoming;

import io.rowlock.connector.IncomingKafkaRecord;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;

/**
 * Gives each message of a channel to several methods. It is acknowledged when all of them have acknowledged it, and has failed as soon as one
 * says so. Thread-safe.
 */
public final class Broadcast {

    private static final System.Logger LOG = System.getLogger(Broadcast.class.getName());

    private final AtomicInteger subscribers = new AtomicInteger();

    private Broadcast() {}

    /**
     * May be subscribed to several times. Begins to read when all {@code methods} have subscribed: what the first acknowledged before that, the
     * others would never get.
     *
     * @param patience for how long the first waits for them: one that passes messages on subscribes only when somebody asks for those
     */
    public static Multi<? extends Message<?>> of(Multi<? extends Message<?>> messages, int methods, Duration patience) {
        CompletableFuture<Boolean> begin = new CompletableFuture<>();
        Multi<? extends Message<?>> copies = copies(Uni.createFrom()
                .completionStage(() -> begin.completeOnTimeout(false, patience.toNanos(), TimeUnit.NANOSECONDS))
                .onItem()
                .<Message<?>>transformToMulti(withAll -> messages));
        AtomicInteger missing = new AtomicInteger(methods);
        return Multi.createFrom().<Message<?>>publisher(subscriber -> {
            copies.subscribe(subscriber);
            if (missing.decrementAndGet() <= 0) {
                begin.complete(true);
            }
        });
    }

    private static Multi<? extends Message<?>> copies(Multi<Message<?>> messages) {
        Broadcast broadcast = new Broadcast();
        Multi<Shared> all = messages.map(message -> broadcast.new Shared(message))
                .broadcast()
                .toAllSubscribers();
        // Whoever joins counts from when it gets messages: none may wait for somebody who never had it.
        return all.onSubscription()
                .invoke(broadcast.subscribers::incrementAndGet)
                .onTermination()
                .invoke(broadcast.subscribers::decrementAndGet)
                .map(Shared::copy);
    }

    private final class Shared {

        private final Message<?> message;
        /** How many have not acknowledged it; zero until the first one gets it. */
        private final AtomicInteger missing = new AtomicInteger();

        private final AtomicBoolean hasFailed = new AtomicBoolean();
        private final CompletableFuture<Void> failure = new CompletableFuture<>();

        Shared(Message<?> message) {
            this.message = message;
        }

        /** For one subscriber after the other. */
        Message<?> copy() {
            missing.compareAndSet(0, subscribers.get());
            AtomicBoolean isAcknowledged = new AtomicBoolean();
            // One that says it twice must not speak for another.
            Function<Metadata, CompletionStage<Void>> ack =
                    with -> isAcknowledged.compareAndSet(false, true) && missing.decrementAndGet() == 0
                            ? message.ack(with)
                            : CompletableFuture.completedStage(null);
            return message instanceof IncomingKafkaRecord<?, ?> record
                    ? record.answeredBy(ack, this::fail)
                    : Message.of(message.getPayload(), message.getMetadata(), ack, this::fail);
        }

        private CompletionStage<Void> fail(Throwable reason, Metadata with) {
            if (hasFailed.compareAndSet(false, true)) {
                message.nack(reason, with).whenComplete((done, thrown) -> {
                    if (thrown == null) {
                        failure.complete(null);
                    } else {
                        failure.completeExceptionally(thrown);
                    }
                });
            } else {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "A message that has failed already failed for another method",
                        reason);
            }
            return failure;
        }
    }
}
