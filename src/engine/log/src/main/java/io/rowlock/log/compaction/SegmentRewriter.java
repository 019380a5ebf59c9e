package io.rowlock.log.compaction;

import io.rowlock.log.LogConfig;
import io.rowlock.log.LogRepair;
import io.rowlock.log.LogView;
import io.rowlock.log.damage.Placeholders;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes the replacement for damaged segments, with new indexes. Not thread-safe, and blocks on the disk. */
public final class SegmentRewriter {
    private static final int BUFFER_BYTES = 64 << 10;

    private final LogRepair log;
    private final Disk disk;
    private final LogView view;
    private final LogConfig config;
    private final List<Segment> old;
    private final boolean wholeLog;
    private final long endOffset;
    private final long firstUnstableOffset;
    private final ProducerState producers;
    private final List<Segment> written = new ArrayList<>();
    private CleanedSegmentWriter writer;
    private long baseOffset;
    private long nextOffset;
    private boolean inferredOutcomes;

    private SegmentRewriter(LogRepair log, CompactionInput input, int first, boolean wholeLog, long bytes)
            throws IOException {
        this.log = log;
        this.disk = log.environment().disk();
        this.view = input.view();
        this.config = input.config();
        this.wholeLog = wholeLog;
        this.firstUnstableOffset = input.firstUnstableOffset();
        this.old = wholeLog ? List.of(view.closedSegments()) : List.of(view.closedSegments()[first]);
        this.endOffset = view.segmentBaseOffset(first + old.size());
        if (disk.usableBytes(log.directory()) < bytes) {
            throw new DiskFullException("it needs " + bytes + " bytes of free disk space", null);
        }
        this.producers = wholeLog ? log.newProducerState() : log.producersBefore(view, first);
        this.baseOffset = view.segmentBaseOffset(first);
        this.nextOffset = baseOffset;
        this.writer = new CleanedSegmentWriter(
                log.environment(), log.directory(), baseOffset, config.indexIntervalBytes(), BUFFER_BYTES);
    }

    /** @param addedBytes about how much larger the replacement is */
    public static SegmentRewriter ofSegment(LogRepair log, CompactionInput input, int segment, long addedBytes)
            throws IOException {
        return new SegmentRewriter(log, input, segment, false, input.view().segmentSizeInBytes(segment) + addedBytes);
    }

    /** Replaces all closed segments with about {@code bytes} of batches. */
    public static SegmentRewriter ofLog(LogRepair log, CompactionInput input, long bytes) throws IOException {
        return new SegmentRewriter(log, input, 0, true, bytes);
    }

    public void append(RecordBatch batch) throws IOException {
        if (batch.baseOffset() < nextOffset || batch.nextOffset() > endOffset) {
            throw new IOException(batch + " does not fit between the offsets " + nextOffset + " and " + endOffset);
        }
        if (batch.lastOffset() - nextOffset > Integer.MAX_VALUE) {
            overlapOldSegments(batch.baseOffset());
        }
        int room = (wholeLog || old.get(0).size() == 0 ? config.segmentBytes() : Integer.MAX_VALUE) - writer.size();
        if ((writer.size() > 0 && batch.sizeInBytes() > room) || batch.lastOffset() - baseOffset > Integer.MAX_VALUE) {
            finishSegment();
            baseOffset = batch.lastOffset() - nextOffset > Integer.MAX_VALUE ? batch.baseOffset() : nextOffset;
            writer = new CleanedSegmentWriter(
                    log.environment(), log.directory(), baseOffset, config.indexIntervalBytes(), BUFFER_BYTES);
        }
        writer.append(batch);
        nextOffset = batch.nextOffset();
        AbortedTransaction aborted = producers.append(batch, 0);
        if (aborted != null) {
            writer.addAborted(aborted);
        }
    }

    /** Drops the records from {@code from} up to {@code until}. Fails while the view may lack the outcome of an earlier transaction. */
    public void drop(long from, long until) throws IOException {
        List<ActiveProducer> open = producers.withOpenTransaction();
        if (!open.isEmpty() && firstUnstableOffset < from) {
            throw new IOException("it waits for the end of the transaction at offset " + firstUnstableOffset);
        }
        inferredOutcomes |= !open.isEmpty();
        for (RecordBatch batch :
                Placeholders.of(view, from, until, open, log.snapshots().boundaryIn(from, until))) {
            append(batch);
        }
    }

    /** Whether a drop has taken the outcome of a transaction from the transaction index. */
    public boolean hasInferredOutcomes() {
        return inferredOutcomes;
    }

    /** After a crash in the swap, a start deletes only the old segments that begin inside a new one. So none may begin in a hole. */
    private void overlapOldSegments(long holeEnd) throws IOException {
        for (Segment segment : old.subList(1, old.size())) {
            if (segment.baseOffset() >= nextOffset && segment.baseOffset() < holeEnd) {
                append(Placeholders.empty(view, segment.baseOffset()));
            }
        }
    }

    private void finishSegment() throws IOException {
        written.add(writer.finish());
        writer.close();
    }

    /** Syncs the new files. */
    public SegmentReplacement finish() throws IOException {
        if (SegmentGaps.fitsHole(nextOffset, endOffset)) {
            overlapOldSegments(endOffset);
        }
        if (nextOffset < endOffset && !SegmentGaps.fitsHole(nextOffset, endOffset)) {
            append(Placeholders.empty(view, endOffset - 1));
        }
        if (wholeLog) {
            // A snapshot may list a transaction as open whose marker the source has removed.
            for (Segment segment : old) {
                disk.deleteIfExists(LogFiles.snapshot(log.directory(), segment.baseOffset()));
            }
        }
        finishSegment();
        return new SegmentReplacement(disk, old, written);
    }

    /** Deletes the new files. The alternative to a successful {@link #finish}. */
    public void discard() throws IOException {
        writer.discard();
        new SegmentReplacement(disk, old, written).discard();
    }
}
