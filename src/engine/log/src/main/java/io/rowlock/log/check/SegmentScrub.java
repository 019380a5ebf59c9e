package io.rowlock.log.check;

import io.rowlock.log.LogRepair;
import io.rowlock.log.LogView;
import io.rowlock.log.damage.DamagedRange;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.protocol.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one segment of an open log and its indexes, step by step. The result is void if the segment has left the log meanwhile. Not
 * thread-safe, and blocks on the disk.
 *
 * <p>It reads through the page cache, so it finds damage beneath a cached page only after that page is evicted. In a compacted
 * segment, it cannot verify where an aborted transaction began. A start does not notice a changed leader epoch in a log's last batch.
 */
public final class SegmentScrub {
    /** Further damage extends the last range. */
    private static final int RANGES_MAX = 1_000;

    private final LogRepair log;

    private final LogView view;
    private final int segment;
    private final long baseOffset;
    private final boolean closed;
    private final VerifiedBatches batches;
    private final IndexCheck.Offsets index;
    private final IndexCheck.Times times;
    private final TransactionIndexCheck transactions;
    private final List<DamagedRange> ranges = new ArrayList<>();
    private TransactionIndexEntries aborted = TransactionIndexEntries.EMPTY;
    private @Nullable String fileProblem;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private long records;
    private boolean hasMarkers;
    private boolean done;

    public SegmentScrub(LogRepair log, LogView view, int segment) throws IOException {
        this.log = log;

        this.view = view;
        this.segment = segment;
        this.baseOffset = view.segmentBaseOffset(segment);
        this.closed = segment < view.closedSegments().length;
        this.batches = new VerifiedBatches(view, segment);
        byte[] offsetEntries = {};
        byte[] timeEntries = {};
        try {
            if (view.segmentFile(segment).sizeByName() < view.segmentSizeInBytes(segment)) {
                fileProblem = "the file has shrunk";
            }
            offsetEntries = view.readIndex(segment, LogFiles.INDEX);
            timeEntries = view.readIndex(segment, LogFiles.TIME_INDEX);
            aborted = view.transactionIndex(segment);
        } catch (IOException e) {
            if (!VerifiedBatches.indicatesDamage(e)) {
                throw e;
            }
            fileProblem = (e instanceof NoSuchFileException ? "a file is missing: " : "a file is unreadable: ")
                    + e.getMessage();
        }
        this.index = new IndexCheck.Offsets(offsetEntries, baseOffset);
        this.times = new IndexCheck.Times(timeEntries, baseOffset);
        this.transactions = new TransactionIndexCheck(aborted.encode(0).array());
    }

    /** Verifies about {@code bytes} more, and returns how many. */
    public int step(int bytes) throws IOException {

        int from = batches.nextPosition();
        try (Closeable retained = view.retainSegment(segment)) {
            while (!done && batches.nextPosition() - from < bytes) {
                advance();
            }
        }
        return batches.nextPosition() - from;
    }

    private void advance() throws IOException {
        if (batches.next()) {
            RecordBatch batch = batches.header().isControl() ? batches.load() : batches.header();
            index.batch(batch, batches.position());
            times.batch(batch, batches.position());
            transactions.batch(batch);
            maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
            records += batch.count();
            hasMarkers |= batch.isControl();
            return;
        }
        DamagedRange range = batches.skipDamage();
        if (range == null) {
            fileProblem = fileProblem == null && ranges.isEmpty() ? indexProblem() : fileProblem;
            done = true;
        } else if (ranges.size() < RANGES_MAX) {
            ranges.add(range);
        } else {
            DamagedRange last = ranges.remove(RANGES_MAX - 1);
            ranges.add(new DamagedRange(
                    last.from(),
                    range.until(),
                    last.position(),
                    batches.nextPosition() - last.position(),
                    last.problem()));
        }
    }

    private @Nullable String indexProblem() throws IOException {
        // The index files of the active segment may be behind or ahead of the view.
        if (closed) {
            index.end();
            times.end();
        }
        if (index.problem() != null) {
            return "the offset index is wrong";
        }
        if (times.problem() != null || (closed && times.lastTimestamp() < maxTimestamp)) {
            return "the time index is wrong";
        }
        return transactions.end(view.segmentEndOffset(segment)) == null && matchesReplay()
                ? null
                : "the transaction index is wrong";
    }

    /** A replay gives the same entries only if the segment still has all its records, and its producer snapshot. */
    private boolean matchesReplay() throws IOException {
        if (!hasMarkers
                || records < view.segmentEndOffset(segment) - baseOffset
                || (baseOffset > 0 && !log.snapshots().hasValidSnapshot(baseOffset))) {
            return true;
        }
        TransactionIndexEntries replayed =
                log.snapshots().replayAborted(view, segment, log.newProducerState(), view.segmentBaseOffset(0));
        return replayed.encode(0).equals(aborted.encode(0));
    }

    public boolean isDone() {
        return done;
    }

    public List<DamagedRange> ranges() {
        return ranges;
    }

    /** Null if the segment is intact, or is active and empty. */
    public LogDamage.@Nullable Finding finding() {
        if (!ranges.isEmpty()) {
            return new LogDamage.Finding(ranges.get(0).toString(), true);
        }
        if (fileProblem == null && batches.refutesEpochs()) {
            return LogDamage.WRONG_EPOCHS;
        }
        return fileProblem == null || (!closed && view.segmentSizeInBytes(segment) == 0)
                ? null
                : new LogDamage.Finding(fileProblem, false);
    }
}
