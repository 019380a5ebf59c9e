package io.rowlock.log.compaction;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.producer.ProducerLastBatch;
import io.rowlock.log.retention.ConsumerHold;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which batches and records compaction keeps, by the rules of Kafka's log cleaner (KIP-534 for tombstones and
 * markers). Unlike Kafka, it keeps records without a key. Batches must be passed in offset order. Not thread-safe.
 */
public final class BatchFilter {

    /** What to do with a batch. */
    public enum Decision {
        /** Copy it as it is. */
        KEEP,
        /** Copy it and set its delete horizon. */
        KEEP_WITH_HORIZON,
        /** Decide for each record. */
        FILTER,
        /** Remove all its records. The batch is dropped unless it must be kept as an empty batch. */
        CLEAR
    }

    /** Keeps all tombstones and markers, regardless of their age. */
    public static final long NO_HORIZON_REACHED = Long.MIN_VALUE;

    private final OffsetMap offsets;
    private final long mappedUntil;
    private final TransactionOutcomes transactions;
    private final Map<Long, ProducerLastBatch> producers;
    private final long horizonReached;
    private final ConsumerHold hold;

    /** The producers whose current transaction has records before the current batch. */
    private final Set<Long> withRecords = new HashSet<>();

    private int leaderEpoch = Integer.MIN_VALUE;
    private boolean beginsEpoch;

    /** The producers whose transaction is open in a kept producer snapshot, until their next marker. */
    private final Set<Long> openInSnapshot = new HashSet<>();

    private boolean endsSnapshotTransaction;

    /**
     * @param offsets the last offset of each key below {@code mappedUntil}, which is a batch boundary
     * @param producers the active producers by id
     * @param horizonReached tombstones and markers whose delete horizon is at or before this wall-clock time are
     *     removed
     */
    public BatchFilter(
            OffsetMap offsets,
            long mappedUntil,
            TransactionOutcomes transactions,
            Map<Long, ProducerLastBatch> producers,
            long horizonReached,
            ConsumerHold hold) {
        this.offsets = offsets;
        this.mappedUntil = mappedUntil;
        this.transactions = transactions;
        this.producers = producers;
        this.horizonReached = horizonReached;
        this.hold = hold;
    }

    /** Announces the open transactions of the producer snapshot that precedes the next batch. */
    void onSnapshot(List<Long> producersInTransaction) {
        openInSnapshot.addAll(producersInTransaction);
    }

    /** Decides on the next batch from its header. */
    public Decision decide(RecordBatch batch) {
        beginsEpoch = batch.partitionLeaderEpoch() != leaderEpoch;
        leaderEpoch = batch.partitionLeaderEpoch();
        endsSnapshotTransaction = batch.isControl() && openInSnapshot.remove(batch.producerId());
        if (LinkBoundary.mayBe(batch)) {
            // A replica that is rebuilt later must still see where the source's producers end.
            withRecords.clear();
            return Decision.KEEP;
        }
        if (batch.isControl()) {
            return decideMarker(batch);
        }
        if (batch.isTransactional()) {
            withRecords.add(batch.producerId());
        }
        if (transactions.isAborted(batch)) {
            return Decision.CLEAR;
        }
        if (batch.baseOffset() >= mappedUntil) {
            return Decision.KEEP;
        }
        return batch.count() == 0 ? Decision.CLEAR : Decision.FILTER;
    }

    /**
     * A marker is removed only after an earlier compaction removed its transaction's records and its delete horizon
     * passed.
     */
    private Decision decideMarker(RecordBatch marker) {
        boolean hasNoRecords = !withRecords.remove(marker.producerId());
        if (!hasNoRecords || marker.baseOffset() >= mappedUntil) {
            return Decision.KEEP;
        }
        if (marker.count() > 0 && marker.deleteHorizon() == RecordBatch.NO_TIMESTAMP) {
            return Decision.KEEP_WITH_HORIZON;
        }
        return marker.count() == 0 || hasReachedHorizon(marker) ? Decision.CLEAR : Decision.KEEP;
    }

    /** Whether to keep a record of a batch whose decision was {@link Decision#FILTER}. */
    public boolean shouldRetainRecord(RecordBatch batch, RecordReader record) {
        ByteBuf key = record.key();
        if (key == null) {
            // It dates from before the topic was compacted, and no later record replaces it.
            return true;
        }
        if (record.offset() < offsets.get(key)) {
            return false;
        }
        boolean expired = batch.deleteHorizon() != RecordBatch.NO_TIMESTAMP && hasReachedHorizon(batch);
        return record.value() != null || !expired;
    }

    private boolean hasReachedHorizon(RecordBatch batch) {
        return horizonReached != NO_HORIZON_REACHED
                && batch.deleteHorizon() <= horizonReached - hold.delayMillis(batch.nextOffset());
    }

    /**
     * Whether the last decided batch must be kept even without records.
     *
     * <p>The first batch of a leader epoch must be, because followers learn epoch start offsets only from batches. A
     * later start would let a former leader keep divergent records. So must a batch that carries its producer's last
     * sequence or epoch. So must a marker whose transaction is open in a producer snapshot, because a replay from that
     * snapshot would never end the transaction.
     */
    public boolean shouldRetainEmptyBatch(RecordBatch batch) {
        return beginsEpoch || endsSnapshotTransaction || isLastOfProducer(batch);
    }

    private boolean isLastOfProducer(RecordBatch batch) {
        ProducerLastBatch last = batch.hasProducerId() ? producers.get(batch.producerId()) : null;
        if (last == null) {
            return false;
        }
        return last.lastDataOffset() >= 0
                ? batch.lastOffset() == last.lastDataOffset()
                : batch.isControl() && batch.producerEpoch() == last.epoch();
    }
}
