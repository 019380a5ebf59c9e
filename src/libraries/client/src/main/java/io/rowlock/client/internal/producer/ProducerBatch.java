package io.rowlock.client.internal.producer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records of one partition that are written atomically. Every attempt uses the same sequence number, so the broker
 * detects duplicates.
 *
 * <p>Only the outcome of the attempts is mutable. Confined to the client's event loop, except for {@link #encode}.
 */
final class ProducerBatch {

    private static final int NONE_UNKNOWN = Integer.MAX_VALUE;

    private final List<PendingRecord> records;
    /**
     * The remaining records of a larger batch that was split. The response to this batch shows whether the larger one
     * was written.
     */
    private final List<PendingRecord> heldBack;

    private final @Nullable ProducerIdAndEpoch producer;
    private final int firstSequence;
    /** The record count of the smallest attempt that may have been written without an acknowledgement. */
    private int smallestUnknownAttempt = NONE_UNKNOWN;

    /** @param producer null if the producer is not idempotent */
    ProducerBatch(List<PendingRecord> records, @Nullable ProducerIdAndEpoch producer, int firstSequence) {
        this(records, List.of(), producer, firstSequence);
    }

    private ProducerBatch(
            List<PendingRecord> records,
            List<PendingRecord> heldBack,
            @Nullable ProducerIdAndEpoch producer,
            int firstSequence) {
        this.records = List.copyOf(records);
        this.heldBack = List.copyOf(heldBack);
        this.producer = producer;
        this.firstSequence = firstSequence;
    }

    /** Returns the records to send. */
    List<PendingRecord> records() {
        return records;
    }

    /**
     * Returns the records that wait for this batch's outcome. Empty unless the batch was {@linkplain #firstHalf split}.
     */
    List<PendingRecord> heldBack() {
        return heldBack;
    }

    /** Returns the sent records followed by the held-back records. */
    List<PendingRecord> all() {
        return Stream.concat(records.stream(), heldBack.stream()).toList();
    }

    @Nullable
    ProducerIdAndEpoch producer() {
        return producer;
    }

    int bytes() {
        return records.stream().mapToInt(PendingRecord::bytes).sum();
    }

    /** Notes that an attempt got no response, or a response that does not show whether the batch was written. */
    void markOutcomeUnknown() {
        smallestUnknownAttempt = Math.min(smallestUnknownAttempt, records.size());
    }

    /** Returns whether a broker may have written the batch without acknowledging it. */
    boolean mayBeWritten() {
        return smallestUnknownAttempt != NONE_UNKNOWN;
    }

    /** Returns whether all records have passed their deadline. The last record has the latest one. */
    boolean isExpired(long nowNanos) {
        List<PendingRecord> last = heldBack.isEmpty() ? records : heldBack;
        return last.get(last.size() - 1).isExpired(nowNanos);
    }

    /** Returns a replacement without the records at the given indexes. */
    ProducerBatch without(Set<Integer> indexes) {
        List<PendingRecord> others = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            if (!indexes.contains(i)) {
                others.add(records.get(i));
            }
        }
        // An attempt may have been written before one of its records became too old.
        return replacement(others, heldBack);
    }

    /**
     * Returns a replacement for a batch of several records that is too large and may have been written.
     *
     * <p>A broker that has the original batch accepts no other batch with its first sequence. So if the broker accepts
     * this half, it has not written the other half, and never will.
     */
    ProducerBatch firstHalf() {
        int half = records.size() / 2;
        List<PendingRecord> all = all();
        return replacement(all.subList(0, half), all.subList(half, all.size()));
    }

    /**
     * Returns a replacement made of held-back records, for a batch whose records were all rejected.
     *
     * <p>A broker identifies a batch by its first and last sequence, and would take a batch of the same length for a
     * duplicate. So the replacement is shorter than every attempt that may have been written.
     *
     * @return null if no such replacement exists
     */
    @Nullable
    ProducerBatch heldBackBatch() {
        int count = Math.min(heldBack.size(), smallestUnknownAttempt - 1);
        return count == 0 ? null : replacement(heldBack.subList(0, count), heldBack.subList(count, heldBack.size()));
    }

    private ProducerBatch replacement(List<PendingRecord> sent, List<PendingRecord> notSent) {
        ProducerBatch other = new ProducerBatch(sent, notSent, producer, firstSequence);
        other.smallestUnknownAttempt = smallestUnknownAttempt;
        return other;
    }

    /** Encodes the batch for the wire. May run on any thread that has exclusive use of the batch. */
    ByteBuf encode(CompressionType compression) {
        RecordBatchBuilder batch = new RecordBatchBuilder(compression);
        if (producer != null) {
            batch.producer(producer.id(), producer.epoch(), firstSequence);
            if (producer.transactionalId() != null) {
                batch.transactional();
            }
        }
        for (PendingRecord pending : records) {
            OutgoingRecord record = pending.record();
            batch.add(pending.timestampMillis(), wrap(record.key()), wrap(record.value()), headers(record));
        }
        return batch.build();
    }

    private static List<RecordReader.Header> headers(OutgoingRecord record) {
        if (record.headers().isEmpty()) {
            return List.of();
        }
        return record.headers().stream()
                .map(header -> new RecordReader.Header(
                        Unpooled.wrappedBuffer(header.name().getBytes(StandardCharsets.UTF_8)), wrap(header.value())))
                .toList();
    }

    private static @Nullable ByteBuf wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : Unpooled.wrappedBuffer(bytes);
    }
}
