package io.rowlock.log.recovery;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogView;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.index.IndexFile;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongToIntFunction;

/** Finds segments that were removed from the start or the middle of a log. Each segment ends where the next begins, also after compaction. */
public final class SegmentGaps {

    /** The largest relative offset of a segment, less room for the offsets of the batch behind the hole. */
    private static final long HOLE_WIDTH_MIN = Integer.MAX_VALUE - (1L << 27);

    public static final String FIRST_SEGMENTS_REMEDY = "restore them, or see " + CorruptLogException.GUIDE;

    private SegmentGaps() {}

    /**
     * Whether the recovery point or the leader epochs know of records between the log start and the first segment. As a leader, such a
     * replica would make the others delete those records too. A new log has no recovery point, but its first sync writes the epochs.
     * If they begin within the log, only the log start checkpoint was lost.
     */
    public static boolean lacksFirstSegments(
            long firstBase, long logStart, long recoveryPoint, LongToIntFunction epochOf) {
        boolean hasEpochs = epochOf.applyAsInt(Long.MAX_VALUE) >= 0;
        return logStart < firstBase && (hasEpochs ? epochOf.applyAsInt(firstBase - 1) >= 0 : logStart < recoveryPoint);
    }

    /**
     * Reads the last index entry of each closed segment and the batches after it. Ignores other damage than a gap, and
     * segments that await a repair.
     *
     * @throws CorruptLogException if a segment is intact and ends before the next one begins
     */
    public static void requireNone(Disk disk, Path directory, LogView view) throws IOException {
        List<Long> marked = LogFiles.markedAsDamaged(disk.list(directory));
        for (int i = 0; i < view.segmentCount() - 1; i++) {
            long base = view.segmentBaseOffset(i);
            if (marked.contains(base)) {
                continue;
            }
            try (DiskFile file = disk.openForRead(LogFiles.log(directory, base))) {
                requireEnd(disk, directory, base, view.segmentBaseOffset(i + 1), file);
            }
        }
    }

    /** Durably puts an empty segment in the place of missing ones, and marks it for a repair. Without the mark, it would be another gap. */
    public static void createPlaceholder(Disk disk, Path directory, long base) throws IOException {
        for (String suffix : List.of(LogFiles.DAMAGED, LogFiles.LOG)) {
            disk.openOrCreate(LogFiles.file(directory, base, suffix)).close();
            disk.syncDirectory(directory);
        }
    }

    /** Whether the appender may leave a hole between these offsets, because one segment's relative offsets cannot span it. */
    public static boolean fitsHole(long from, long to) {
        return to - from > HOLE_WIDTH_MIN;
    }

    /**
     * Whether recovery accepts the hole after {@code end}. The appender has synced the segment before it, so it hides no lost tail.
     * Above the recovery point, a batch after the hole must have survived too, or the log would end without a batch.
     *
     * @param later the base offsets of the segments after the hole
     */
    static boolean isIntended(Disk disk, Path directory, long end, List<Long> later, long recoveryPoint)
            throws IOException {
        long from = end;
        for (long base : later) {
            if (!fitsHole(from, base) || from < recoveryPoint) {
                return fitsHole(from, base);
            }
            try (DiskFile file = disk.openForRead(LogFiles.log(directory, base))) {
                if (file.size() > 0) {
                    // Compaction may have removed the batch at the base offset.
                    BatchScanner scanner = new BatchScanner(file, 0, (int) file.size(), RecordBatch.HEADER_BYTES);
                    return scanner.next()
                            && scanner.batch().baseOffset() >= base
                            && scanner.load().hasValidCrc();
                }
            }
            // A truncation can leave an empty segment between two holes.
            from = base;
        }
        return false;
    }

    /**
     * Deletes one segment of a truncation that proceeds backwards. If the segment could return behind a hole after a power loss, the
     * deletion is synced, because recovery would not notice that the records before it are missing.
     *
     * @param keptBase the base offset of the last segment that stays, or of the first one if none stays
     */
    public static void deleteLast(Disk disk, Path directory, long keptBase, long base) throws IOException {
        LogRecovery.deleteSegment(disk, directory, base);
        if (fitsHole(keptBase, base)) {
            disk.syncDirectory(directory);
        }
    }

    private static void requireEnd(Disk disk, Path directory, long base, long nextBase, DiskFile file)
            throws IOException {
        int size = (int) file.size();
        if (size == 0 && !fitsHole(base, nextBase)) {
            throw gap(directory, base, size, base, nextBase);
        }
        int from;
        try (IndexFile.Offsets index = new IndexFile.Offsets(disk, LogFiles.index(directory, base))) {
            from = index.count() == 0 ? 0 : index.position(index.count() - 1);
        }
        BatchScanner scanner =
                new BatchScanner(file, from > 0 && from < size ? from : 0, size, BatchScanner.LOOKUP_BUFFER_BYTES);
        while (scanner.next()) {
            if (scanner.nextPosition() == size && scanner.batch().nextOffset() < nextBase) {
                RecordBatch last = scanner.load();
                if (last.baseOffset() >= base && last.hasValidCrc() && !fitsHole(last.nextOffset(), nextBase)) {
                    throw gap(directory, base, size, last.nextOffset(), nextBase);
                }
            }
        }
    }

    static CorruptLogException gap(Path directory, long base, int size, long end, long nextBase) {
        return new CorruptLogException(
                LogFiles.log(directory, base),
                size,
                "offsets " + end + " to " + (nextBase - 1) + " are missing between this segment and the next");
    }
}
