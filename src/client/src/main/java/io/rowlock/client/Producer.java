package io.rowlock.client;

import io.rowlock.client.internal.producer.Sender;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;

/**
 * Sends records. What is sent to one partition arrives there in the order in which it was sent, whatever had to be tried again,
 * and, with {@link Acks#ALL}, once. Thread-safe, never blocks.
 */
public final class Producer {

    /** Enough for large batches of small records; {@link ProducerConfig#bufferBytes} bounds large ones. */
    private static final int IN_FLIGHT = 10_000;

    private final Sender sender;

    public Producer(Sender sender) {
        this.sender = sender;
    }

    /**
     * Sends a record when subscribed to, and again with each further subscription. Completes when it is delivered. Fails with {@link
     * RefusedException} if a broker does not take it, or with {@link TimedOutException} after {@link
     * ProducerConfig#deliveryTimeout}, when it may have been written or not. While the buffer is full the record waits for room: a
     * caller who sends much waits for outcomes too, or uses {@link #sendAll}.
     *
     * @return its outcome, which comes on the client's event loop
     */
    public Uni<SentRecord> send(OutgoingRecord record) {
        return Uni.createFrom().completionStage(() -> sender.send(record));
    }

    /**
     * Sends a stream of records, of which it asks for no more than can be under way. The outcomes come as they are known; the first
     * failure ends the stream, with the records before and after it possibly delivered.
     */
    public Multi<SentRecord> sendAll(Multi<OutgoingRecord> records) {
        return records.onItem().transformToUni(this::send).merge(IN_FLIGHT);
    }

    /**
     * Takes no more records. Completes when all others are delivered or have failed: after {@code limit} at the latest, when the
     * remaining ones fail.
     */
    public Uni<Void> close(Duration limit) {
        return Uni.createFrom().completionStage(() -> sender.close(limit));
    }
}
