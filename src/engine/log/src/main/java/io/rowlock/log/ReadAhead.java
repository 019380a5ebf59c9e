package io.rowlock.log;

import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.log.file.FileRecords;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.ports.Clock;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next reads of one client that reads older records in sequence. Their batch boundaries are known, and their bytes
 * were just loaded into the page cache, so they do not block. Immutable, and holds no reference on the file.
 */
public final class ReadAhead {

    /** After this time, the pages may have left the page cache. */
    static final long VALID_NANOS = 1_000_000_000;

    private static final int READS_MAX = 15;

    private final Clock clock;
    private final SegmentFile file;
    private final long loadedNanos;

    /** Read i begins at {@code positions[i]} with the base offset {@code offsets[i]}. The last entry is the end. */
    private final int[] positions;

    private final long[] offsets;

    private ReadAhead(Clock clock, SegmentFile file, long loadedNanos, int[] positions, long[] offsets) {
        this.clock = clock;
        this.file = file;
        this.loadedNanos = loadedNanos;
        this.positions = positions;
        this.offsets = offsets;
    }

    /**
     * What a client reads.
     *
     * @param upperBound it reads only batches that end below this offset
     * @param withAborted whether it needs the aborted transactions
     */
    public record Read(long offset, long upperBound, int maxBytes, boolean withAborted) {}

    /**
     * Prepares the reads after {@code current}, which is the result of {@code read}. Their number doubles each time that
     * the client has used them all in time, so a client that seeks or reads slowly loads nothing. Blocks on the disk.
     *
     * @param previous the client's last read-ahead, if any
     * @param bytesMax the limit for all prepared reads
     */
    static @Nullable ReadAhead after(
            Clock clock, LogView view, Read read, FileRecords current, @Nullable ReadAhead previous, long bytesMax)
            throws IOException {
        int segment = view.segmentIndexOf(read.offset());
        SegmentFile file = view.segmentFile(segment);
        int end = current.endPositionIn(file);
        // A read that reaches the end of the segment needs the usual lookup.
        long lastStart = (long) view.segmentSizeInBytes(segment) - read.maxBytes() - 1;
        if (end < 0 || end > lastStart || needsTransactionIndex(view, read)) {
            return null;
        }
        int wanted = previous == null ? 0 : previous.readsAfter(read.offset());
        int[] positions = new int[wanted + 1];
        long[] offsets = new long[wanted + 1];
        int count = 0;
        try (LogReader.Lookup lookup = new LogReader.Lookup(view, segment)) {
            positions[0] = end;
            offsets[0] = lookup.offsetAt(end);
            while (count < wanted && positions[count] <= lastStart && offsets[count] < read.upperBound()) {
                int next = lookup.endWithin(positions[count], read.maxBytes(), false);
                if (next == positions[count] || next - end > bytesMax) {
                    break;
                }
                count++;
                positions[count] = next;
                offsets[count] = lookup.offsetAt(next);
            }
        }
        long now = clock.monotonicNanos();
        int until = positions[count];
        if (!file.verified().areCached(end, until, now)) {
            if (!new VerifiedBatches(view, segment, end, until - end).reaches(until, offsets[count])) {
                // The read that arrives at the damage reports it.
                return null;
            }
            file.verified().add(end, until, now);
        }
        return new ReadAhead(clock, file, now, Arrays.copyOf(positions, count + 1), Arrays.copyOf(offsets, count + 1));
    }

    private static boolean needsTransactionIndex(LogView view, Read read) {
        return read.withAborted() && AbortedTransactionSearch.mayFindAny(view, read.offset());
    }

    private int readsAfter(long offset) {
        return offset == offsets[offsets.length - 1] && isRecent() ? Math.min(READS_MAX, 2 * offsets.length - 1) : 0;
    }

    private boolean isRecent() {
        return clock.monotonicNanos() - loadedNanos < VALID_NANOS;
    }

    /** The size of all prepared reads. */
    public int bytes() {
        return positions[positions.length - 1] - positions[0];
    }

    /** Whether {@link #take} would serve {@code read} now. */
    public boolean serves(LogView view, Read read) {
        return find(view, read) >= 0;
    }

    /** The number of the prepared read that serves {@code read} in this view, or -1. */
    private int find(LogView view, Read read) {
        int i = Arrays.binarySearch(offsets, 0, offsets.length - 1, read.offset());
        boolean serves = i >= 0
                && read.offset() >= view.logStartOffset()
                && offsets[i + 1] <= Math.min(read.upperBound(), view.logEndOffset())
                && positions[i + 1] - positions[i] <= read.maxBytes()
                // A truncation or a compaction continues with another object for the file.
                && view.segmentFile(view.segmentIndexOf(read.offset())) == file
                && file.isOpen()
                && !needsTransactionIndex(view, read)
                && isRecent();
        return serves ? i : -1;
    }

    /** Returns the records of a prepared read, or none if they exceed {@code room}. Null if this does not serve it. */
    public @Nullable FetchSlice take(LogView view, Read read, int room) {
        int i = find(view, read);
        if (i < 0) {
            return null;
        }
        int size = positions[i + 1] - positions[i];
        if (size > room) {
            return new FetchSlice(FileRecords.empty(), true, room, List.of());
        }
        return file.tryRetain()
                ? new FetchSlice(new FileRecords(file, positions[i], size), true, room, List.of())
                : null;
    }
}
