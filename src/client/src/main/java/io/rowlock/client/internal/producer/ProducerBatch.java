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
 * Records of one partition that are written together or not at all. It has the same sequence in every attempt, so that a broker
 * that has it already says so. Immutable but for what became of its attempts; confined but for {@link #encode}.
 */
final class ProducerBatch {

    private static final int NONE_UNKNOWN = Integer.MAX_VALUE;

    private final List<PendingRecord> records;
    /** They were tried behind the others in a larger batch, and the answer to those tells whether that was written. */
    private final List<PendingRecord> heldBack;

    private final @Nullable ProducerIdAndEpoch producer;
    private final int firstSequence;
    /** How many records the smallest attempt had that may be written, though no broker said so. */
    private int smallestUnknownAttempt = NONE_UNKNOWN;

    /** @param producer null where retries may be written twice */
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

    /** What is sent. */
    List<PendingRecord> records() {
        return records;
    }

    /** What may be sent once it is known what became of these; none unless a batch was {@linkplain #firstHalf cut}. */
    List<PendingRecord> heldBack() {
        return heldBack;
    }

    /** All whose outcome depends on this batch. */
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

    /** An attempt ended without an answer, or with one that leaves it open. */
    void markOutcomeUnknown() {
        smallestUnknownAttempt = Math.min(smallestUnknownAttempt, records.size());
    }

    /** Whether a broker may have it, although none said so. */
    boolean mayBeWritten() {
        return smallestUnknownAttempt != NONE_UNKNOWN;
    }

    /** Whether the time of all records is over: the last one came last. */
    boolean isExpired(long nowNanos) {
        List<PendingRecord> last = heldBack.isEmpty() ? records : heldBack;
        return last.get(last.size() - 1).isExpired(nowNanos);
    }

    /** The same batch without some of its records. */
    ProducerBatch without(Set<Integer> indexes) {
        List<PendingRecord> others = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            if (!indexes.contains(i)) {
                others.add(records.get(i));
            }
        }
        // A record can become too old between an attempt that was written and the next one.
        return replacement(others, heldBack);
    }

    /**
     * What to try in place of a batch of several records that is too large and may be written. A broker that has it takes nothing else
     * under its first sequence; one that takes this has not written the rest, and will not.
     */
    ProducerBatch firstHalf() {
        int half = records.size() / 2;
        List<PendingRecord> all = all();
        return replacement(all.subList(0, half), all.subList(half, all.size()));
    }

    /**
     * What to try in place of a batch of which a broker takes no record: those held back. A broker knows a batch by its first and last
     * sequence, and would take one for an earlier attempt with as many records; hence there are fewer than in any that may be written.
     *
     * @return null if there is nothing that can be tried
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

    /** As it is sent; any thread, beside nothing else. */
    ByteBuf encode(CompressionType compression) {
        RecordBatchBuilder batch = new RecordBatchBuilder(compression);
        if (producer != null) {
            batch.producer(producer.id(), producer.epoch(), firstSequence);
        }
        for (PendingRecord pending : records) {
            OutgoingRecord record = pending.record();
            batch.add(pending.timestampMillis(), wrap(record.key()), wrap(record.value()), headers(record));
        }
        return batch.build();
    }

    private static List<RecordReader.Header> headers(OutgoingRecord record) {
        return record.headers().stream()
                .map(header -> new RecordReader.Header(
                        Unpooled.wrappedBuffer(header.name().getBytes(StandardCharsets.UTF_8)), wrap(header.value())))
                .toList();
    }

    private static @Nullable ByteBuf wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : Unpooled.wrappedBuffer(bytes);
    }
}
