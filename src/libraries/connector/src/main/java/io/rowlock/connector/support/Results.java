package io.rowlock.connector.support;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.GenericPayload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** Turns a result that stands for several records, or for none, into one message for each record. */
public final class Results {

    private static final System.Logger LOG = System.getLogger(Results.class.getName());

    /** Ends a stream that would otherwise fill the heap. */
    private static final int COLLECTED_MAX = 100_000;

    /** The items of a {@code Multi}, which are split on every channel. */
    private record Collected(List<?> items) {}

    private Results() {}

    /**
     * Waits for all items of a blocking method's {@code Multi}. Returns any other result unchanged. The code that the Quarkus extension
     * generates calls this too.
     */
    public static @Nullable Object collect(@Nullable Object result) {
        if (!(result instanceof Multi<?> stream)) {
            return result;
        }
        List<?> items = stream.select()
                .first(COLLECTED_MAX + 1)
                .collect()
                .asList()
                .await()
                .indefinitely();
        if (items.size() > COLLECTED_MAX) {
            throw new IllegalStateException("A blocking method has returned a Multi with more than " + COLLECTED_MAX
                    + " items. Return fewer, or send them with an emitter");
        }
        return new Collected(items);
    }

    /** Returns null for a result that is one record. */
    private static @Nullable Collection<?> elements(@Nullable Object result, boolean splits) {
        if (result instanceof Collected collected) {
            return collected.items();
        } else if (splits && result instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return splits && result instanceof Collection<?> elements ? elements : null;
    }

    /**
     * Returns the message itself, or one for each element. An element inherits the message's metadata. The message is acknowledged
     * with its last element, and nacked with the first that fails. Without an element, the caller must acknowledge it.
     *
     * @param splits whether a collection and an {@code Optional} stand for their elements
     * @throws IllegalArgumentException if an element is null
     */
    public static List<Message<?>> split(Message<?> whole, boolean splits) {
        Collection<?> elements = elements(whole.getPayload(), splits);
        if (elements == null) {
            return List.of(whole);
        }
        AtomicInteger open = new AtomicInteger(elements.size());
        AtomicBoolean hasFailed = new AtomicBoolean();
        List<Message<?>> parts = new ArrayList<>();
        for (Object element : elements) {
            if (element == null) {
                throw new IllegalArgumentException("Element " + parts.size()
                        + " of a result is null. Leave it out, or write a tombstone with Record.of(key, null)");
            }
            Message<?> own = element instanceof Message<?> message
                    ? message
                    : element instanceof GenericPayload<?> payload
                            ? Message.of(payload.getPayload(), payload.getMetadata())
                            : Message.of(element);
            Metadata metadata = whole.getMetadata();
            for (Object each : own.getMetadata()) {
                metadata = metadata.with(each);
            }
            parts.add(Message.of(
                    own.getPayload(),
                    metadata,
                    with -> own.ack(with).thenCompose(done -> open.decrementAndGet() == 0 ? whole.ack() : nothing()),
                    (reason, with) -> own.nack(reason, with)
                            .thenCompose(done -> hasFailed.getAndSet(true) ? nothing() : whole.nack(reason, with))));
        }
        return parts;
    }

    private static CompletionStage<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }

    /** Applies {@link #split} to each message of a stream, and keeps their order. */
    public static Multi<Message<?>> splitAll(String channel, Multi<? extends Message<?>> messages, boolean splits) {
        return messages.onItem().<Message<?>>transformToMultiAndConcatenate(message -> {
            List<Message<?>> parts;
            try {
                parts = split(message, splits);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "Channel " + channel + ": failed to write a message", e);
                return noneAfter(channel, message.nack(e));
            }
            return parts.isEmpty()
                    ? noneAfter(channel, message.ack())
                    : Multi.createFrom().iterable(parts);
        });
    }

    private static Multi<Message<?>> noneAfter(String channel, CompletionStage<Void> outcome) {
        return Uni.createFrom()
                .completionStage(outcome)
                .onFailure()
                .invoke(failure -> LOG.log(
                        System.Logger.Level.WARNING,
                        "Channel " + channel + ": the ack or nack handler of a message failed",
                        failure))
                .onFailure()
                .recoverWithNull()
                .onItem()
                .transformToMulti(done -> Multi.createFrom().empty());
    }
}
