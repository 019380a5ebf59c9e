package io.rowlock.connector;

import io.rowlock.client.TopicPartition;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.EmitterType;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one topic and receives their replies from another. Inject it with {@code @Channel}, like an
 * emitter.
 *
 * <p>Each request carries headers with the reply topic and a correlation id. Outgoing channels of this connector and of
 * SmallRye's Kafka connector route replies by these headers. Thread-safe and non-blocking.
 *
 * @param <Q> the payload type of requests
 * @param <A> the payload type of replies, which also selects how they are deserialized
 */
public interface KafkaRequestReply<Q extends @Nullable Object, A extends @Nullable Object> extends EmitterType {

    /**
     * Sends a request, and completes with the first reply. A caller on a Vert.x event loop receives the reply on that
     * event loop.
     *
     * <p>Fails if the request cannot be written or the reply cannot be deserialized. Fails with
     * {@link io.smallrye.mutiny.TimeoutException} if no reply arrives within {@code reply.timeout}.
     */
    Uni<A> request(Q request);

    /**
     * Like {@link #request(Object)}, with messages. The reply has its {@link io.rowlock.client.IncomingRecord} as
     * metadata.
     */
    Uni<Message<A>> request(Message<Q> request);

    /**
     * Sends a request, and emits all its replies until the subscriber cancels. Fails like {@link #request(Object)}, and
     * also if a reply is null or the next reply takes longer than {@code reply.timeout}.
     */
    Multi<A> requestMulti(Q request);

    /** Like {@link #requestMulti(Object)}, with messages. */
    Multi<Message<A>> requestMulti(Message<Q> request);

    /** Starts the consumer of replies, and completes with its partitions. A request does that by itself. */
    default Uni<Set<TopicPartition>> waitForAssignments() {
        return Uni.createFrom().item(Set.of());
    }
}
