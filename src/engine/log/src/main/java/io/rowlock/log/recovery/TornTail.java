package io.rowlock.log.recovery;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.file.TruncationMarker;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Removes what a crash has left after the last valid batch of a log. */
record TornTail(Disk disk, Path directory, long trustedOffset) {

    private static final System.Logger LOG = System.getLogger(LogRecovery.class.getName());

    /** Throws unless a crash explains why the segment's batches end where they end. */
    void requireCrashDamage(SegmentLoader.Loaded loaded) throws IOException {
        ActiveSegment segment = loaded.segment();
        int end = segment.size();
        if (loaded.nextOffset() < trustedOffset) {
            throw new CorruptLogException(
                    segment.file().path(), end, loaded.problem() + ", although this part of the log was synced");
        }
        if (loaded.problem() == null) {
            return;
        }
        DiskFile file = segment.file();
        if (!new TornTailDetector(file, end, (int) file.size(), loaded.nextOffset()).isTornWrite()) {
            throw new CorruptLogException(
                    segment.file().path(), end, loaded.problem() + ", and a crash does not explain this damage");
        }
    }

    void truncate(SegmentLoader.Loaded loaded, List<Long> later) throws IOException {
        TruncationMarker.create(disk, directory);
        // Delete backwards, so that a crash leaves a shorter log and no gap.
        for (int i = later.size() - 1; i >= 0; i--) {
            SegmentGaps.deleteLast(disk, directory, loaded.segment().baseOffset(), later.get(i));
        }
        DiskFile file = loaded.segment().file();
        LOG.log(
                System.Logger.Level.WARNING,
                "Truncating {0} at position {1}, offset {2}: {3}. The {4} bytes and {5} segments from there on were not synced"
                        + " before the crash.",
                loaded.segment().file().path(),
                Long.toString(loaded.segment().size()),
                Long.toString(loaded.nextOffset()),
                loaded.problem() == null ? "the segment ends before the next one begins" : loaded.problem(),
                Long.toString(file.size() - loaded.segment().size()),
                Integer.toString(later.size()));
        // A killed process leaves unsynced batches, which must reach the disk before the new length does.
        file.sync();
        file.truncate(loaded.segment().size());
        // Sync now. Otherwise a crash after the next roll could restore the tail in the middle of the log.
        file.sync();
        disk.syncDirectory(directory);
        TruncationMarker.delete(disk, directory);
    }
}
