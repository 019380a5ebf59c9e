package io.rowlock.log.damage;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.LogView;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.record.BatchRewriter;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the batches that take the place of dropped records, so that leader epochs begin and transactions end as before. */
public final class Placeholders {
    private Placeholders() {}

    /**
     * The transaction index has the abort markers of the range. Any other transaction that is open at its start was committed,
     * perhaps in the range. It gets a marker while offsets are left, because a second one does no harm.
     *
     * @param open the transactions that are open at {@code from}, all of which have ended in the view
     * @param boundary the link boundary in the range
     */
    public static Collection<RecordBatch> of(
            LogView view, long from, long until, List<ActiveProducer> open, @Nullable LinkBoundary boundary)
            throws IOException {
        NavigableMap<Long, RecordBatch> batches = new TreeMap<>();
        Deque<ActiveProducer> committed = new ArrayDeque<>();
        List<AbortedTransaction> aborted = open.isEmpty() ? List.of() : view.abortedTransactions(from, until);
        for (ActiveProducer producer : open) {
            long abort = aborted.stream()
                    .filter(each -> each.producerId() == producer.producerId() && each.firstOffset() < from)
                    .mapToLong(AbortedTransaction::lastOffset)
                    .findFirst()
                    .orElse(-1);
            if (abort >= 0 && abort < until) {
                batches.put(abort, marker(view, abort, producer, false));
            } else if (abort < 0) {
                committed.add(producer);
            }
        }
        long markersEnd = until;
        if (boundary != null) {
            markersEnd = boundary.offset();
            batches.put(
                    markersEnd, new RecordBatch(boundary.toBatch(view.epochOf(markersEnd), RecordBatch.NO_TIMESTAMP)));
        }
        for (long offset = from; offset < markersEnd && !committed.isEmpty(); offset++) {
            batches.computeIfAbsent(offset, free -> marker(view, free, committed.remove(), true));
        }
        // A segment without any timestamp would count as new, and would keep all later ones.
        int segment = view.segmentIndexOf(from);
        boolean whole = from <= Math.max(view.segmentBaseOffset(segment), view.logStartOffset())
                && until >= view.segmentEndOffset(segment);
        long timestamp = whole ? 0 : RecordBatch.NO_TIMESTAMP;
        for (long start = from;
                start >= 0 && start < until;
                start = view.epochEndOffset(view.epochOf(start)).endOffset()) {
            batches.putIfAbsent(start, empty(view, start, timestamp));
        }
        if (whole && !SegmentGaps.fitsHole(from, until)) {
            batches.putIfAbsent(until - 1, empty(view, until - 1, timestamp));
        }
        return batches.values();
    }

    /** A batch without records, like those that compaction leaves. */
    public static RecordBatch empty(LogView view, long offset) {
        return empty(view, offset, RecordBatch.NO_TIMESTAMP);
    }

    private static RecordBatch empty(LogView view, long offset, long timestamp) {
        ByteBuf one = new RecordBatchBuilder(CompressionType.NONE)
                .add(timestamp, new byte[0], new byte[0])
                .build();
        return place(view, offset, BatchRewriter.empty(new RecordBatch(one)));
    }

    private static RecordBatch marker(LogView view, long offset, ActiveProducer producer, boolean commit) {
        return place(
                view,
                offset,
                new EndTransactionMarker(commit, Math.max(0, producer.coordinatorEpoch()))
                        .toBatch(producer.producerId(), producer.epoch(), RecordBatch.NO_TIMESTAMP));
    }

    private static RecordBatch place(LogView view, long offset, ByteBuf bytes) {
        RecordBatch batch = new RecordBatch(bytes);
        batch.setBaseOffset(offset);
        batch.setPartitionLeaderEpoch(view.epochOf(offset));
        return batch;
    }
}
