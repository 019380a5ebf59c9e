package io.rowlock.client;

import io.rowlock.client.internal.producer.Partitioner;
import io.rowlock.client.internal.producer.Sender;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Sends records. The records of a partition are written in the order of sending, even across retries. With
 * {@link Acks#ALL}, retries write no duplicates. Thread-safe and non-blocking.
 */
public final class Producer {

    /** Enough for large batches of small records. {@link ProducerConfig#bufferBytes} limits large records. */
    static final int IN_FLIGHT = 10_000;

    private final Sender sender;

    Producer(Sender sender) {
        this.sender = sender;
    }

    /** Returns the partition that gets a record with this key and without a partition, here and in Kafka's Java client. */
    public static int partitionForKey(byte[] key, int partitions) {
        return Partitioner.partitionForKey(key, partitions);
    }

    /**
     * Sends a record each time the returned {@link Uni} is subscribed to.
     *
     * <p>The send fails with a {@link RefusedException} if the broker rejects the record. It fails with a
     * {@link TimedOutException} after {@link ProducerConfig#deliveryTimeout}, in which case the record may have been
     * written. So may a rejected record, after a retry or an error such as {@code UNKNOWN_SERVER_ERROR}, and the message then says so.
     *
     * <p>While the buffer is full, the record waits for space. To send many records, wait for earlier results or use
     * {@link #sendAll}.
     *
     * @return the record's partition and offset, emitted on the client's event loop after the acknowledgement
     */
    public Uni<SentRecord> send(OutgoingRecord record) {
        return Uni.createFrom().completionStage(() -> sender.send(record));
    }

    /**
     * Sends a stream of records with backpressure. Results are emitted in completion order. The first failure ends the
     * stream; records before and after the failed one may have been written.
     */
    public Multi<SentRecord> sendAll(Multi<OutgoingRecord> records) {
        return records.onItem().transformToUni(this::send).merge(IN_FLIGHT);
    }

    /**
     * Sends records at once, without a subscription, and returns their results in the same order. Each is like that of {@link #send}.
     * For many small records this takes less CPU time.
     */
    public List<CompletionStage<SentRecord>> enqueue(List<OutgoingRecord> records) {
        return sender.sendAll(records);
    }

    /**
     * Rejects new records, and completes when all pending records are delivered or have failed. Records that are still
     * pending after {@code limit} fail.
     */
    public Uni<Void> close(Duration limit) {
        return Uni.createFrom().completionStage(() -> sender.close(limit));
    }
}
