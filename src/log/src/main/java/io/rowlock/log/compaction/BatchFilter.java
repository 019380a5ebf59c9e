package io.rowlock.log.compaction;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.producer.ProducerLastBatch;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides what becomes of each batch of a log, which it is shown in order from the oldest on, by the rules of Kafka's cleaner
 * (KIP-534 for tombstones and markers). Not thread-safe.
 */
public final class BatchFilter {

    /** What to do with a batch. */
    public enum Decision {
        /** Copy it as it is. */
        KEEP,
        /** Copy it with a horizon after which it may go. */
        KEEP_WITH_HORIZON,
        /** Look at each record. */
        FILTER,
        /** Take all its records out: the batch goes, unless an empty one must stay. */
        CLEAR
    }

    /** No tombstone or marker goes, however old it is. */
    public static final long NO_HORIZON_REACHED = Long.MIN_VALUE;

    private final OffsetMap offsets;
    private final long mappedUntil;
    private final TransactionOutcomes transactions;
    private final Map<Long, ProducerLastBatch> producers;
    private final long horizonReached;

    /** Whose transaction still has records here, up to the batch looked at. */
    private final Set<Long> withRecords = new HashSet<>();

    private int leaderEpoch = Integer.MIN_VALUE;
    private boolean beginsEpoch;

    /**
     * @param offsets the last offset of each key below {@code mappedUntil}, where a batch begins
     * @param producers the producers that are remembered, by id
     * @param horizonReached tombstones and markers with a horizon up to this time go, in milliseconds by the wall clock
     */
    public BatchFilter(
            OffsetMap offsets,
            long mappedUntil,
            TransactionOutcomes transactions,
            Map<Long, ProducerLastBatch> producers,
            long horizonReached) {
        this.offsets = offsets;
        this.mappedUntil = mappedUntil;
        this.transactions = transactions;
        this.producers = producers;
        this.horizonReached = horizonReached;
    }

    /** What becomes of the next batch; only its header is needed. */
    public Decision decide(RecordBatch batch) {
        beginsEpoch = batch.partitionLeaderEpoch() != leaderEpoch;
        leaderEpoch = batch.partitionLeaderEpoch();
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

    /** A marker goes only when an earlier cleaning has left nothing of its transaction, and its horizon has passed. */
    private Decision decideMarker(RecordBatch marker) {
        boolean ofNothing = !withRecords.remove(marker.producerId());
        if (!ofNothing || marker.baseOffset() >= mappedUntil) {
            return Decision.KEEP;
        }
        if (marker.count() > 0 && marker.deleteHorizon() == RecordBatch.NO_TIMESTAMP) {
            return Decision.KEEP_WITH_HORIZON;
        }
        return marker.count() == 0 || marker.deleteHorizon() <= horizonReached ? Decision.CLEAR : Decision.KEEP;
    }

    /** Whether a record of a batch to be filtered stays. */
    public boolean shouldRetainRecord(RecordBatch batch, RecordReader record) {
        ByteBuf key = record.key();
        if (key == null || record.offset() < offsets.get(key)) {
            return false;
        }
        boolean mayGo = batch.deleteHorizon() != RecordBatch.NO_TIMESTAMP && batch.deleteHorizon() <= horizonReached;
        return record.value() != null || !mayGo;
    }

    /**
     * Whether the batch that was decided on last stays without records. The first of a leader epoch does: where epochs begin, whoever
     * copies the log learns from its batches alone, and a later beginning would let a former leader keep what nobody else has. So
     * does one that alone carries its producer's last sequence or epoch.
     */
    public boolean shouldRetainEmptyBatch(RecordBatch batch) {
        return beginsEpoch || isLastOfProducer(batch);
    }

    private boolean isLastOfProducer(RecordBatch batch) {
        ProducerLastBatch tail = batch.hasProducerId() ? producers.get(batch.producerId()) : null;
        if (tail == null) {
            return false;
        }
        return tail.lastDataOffset() >= 0
                ? batch.lastOffset() == tail.lastDataOffset()
                : batch.isControl() && batch.producerEpoch() == tail.epoch();
    }
}
