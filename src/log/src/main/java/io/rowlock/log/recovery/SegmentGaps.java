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

/** Finds segments that were removed from the middle of a log. Each segment ends where the next begins, also after compaction. */
public final class SegmentGaps {

    private SegmentGaps() {}

    /**
     * Reads the last index entry of each closed segment and the batches after it. Ignores other damage than a gap.
     *
     * @throws CorruptLogException if a segment is intact and ends before the next one begins
     */
    public static void requireNone(Disk disk, Path directory, LogView view) throws IOException {
        for (int i = 0; i < view.segmentCount() - 1; i++) {
            long base = view.segmentBaseOffset(i);
            try (DiskFile file = disk.openForRead(LogFiles.log(directory, base))) {
                requireEnd(disk, directory, base, view.segmentBaseOffset(i + 1), file);
            }
        }
    }

    /** Whether the appender has left this hole, because it is too wide for the relative offsets of one segment. */
    private static boolean isIntended(long end, long nextBase) {
        return nextBase - end > Integer.MAX_VALUE;
    }

    /**
     * Whether recovery accepts this hole. The appender has synced the segment before it, so it hides no lost tail. Above the recovery
     * point, the batch after the hole must have survived too, or the log would end without a batch.
     */
    static boolean isIntended(Disk disk, Path directory, long end, long nextBase, long recoveryPoint)
            throws IOException {
        if (!isIntended(end, nextBase) || end < recoveryPoint) {
            return isIntended(end, nextBase);
        }
        try (DiskFile file = disk.openForRead(LogFiles.log(directory, nextBase))) {
            BatchScanner scanner = new BatchScanner(file, 0, (int) file.size(), RecordBatch.HEADER_BYTES);
            return scanner.next()
                    && scanner.batch().baseOffset() == nextBase
                    && scanner.load().hasValidCrc();
        }
    }

    private static void requireEnd(Disk disk, Path directory, long base, long nextBase, DiskFile file)
            throws IOException {
        int size = (int) file.size();
        if (size == 0 && !isIntended(base, nextBase)) {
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
                if (last.baseOffset() >= base && last.hasValidCrc() && !isIntended(last.nextOffset(), nextBase)) {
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
