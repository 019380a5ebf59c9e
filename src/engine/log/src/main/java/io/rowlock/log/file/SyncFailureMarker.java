package io.rowlock.log.file;

import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Records a failed sync for the process that opens the log next.
 *
 * <p>After a failed sync the kernel treats the affected pages as clean. Reads still return them, and the next sync
 * succeeds without writing them. So a marker file is left in the partition's directory, and recovery rewrites the files
 * when it finds one.
 *
 * <p>The marker only has to last as long as the page cache, because after a reboot reads show what is on disk. It
 * therefore helps even if the failing disk never stores it.
 */
public final class SyncFailureMarker {

    private static final System.Logger LOG = System.getLogger(SyncFailureMarker.class.getName());

    private static final int BLOCK_BYTES = 1 << 16;

    private SyncFailureMarker() {}

    /** Syncs {@code open}, a handle of {@code file}. On failure, creates the marker before it throws. */
    public static void sync(Disk disk, Path file, DiskFile open) throws IOException {
        try {
            open.sync();
        } catch (IOException e) {
            try {
                mark(disk, file.resolveSibling(LogFiles.SYNC_FAILED));
            } catch (IOException unmarked) {
                // The replica is reported offline, and that also makes the node mark the log at its next start.
                e.addSuppressed(unmarked);
            }
            throw e;
        }
    }

    /** Opens and syncs {@code file}. On failure, creates the marker before it throws. */
    public static void sync(Disk disk, Path file) throws IOException {
        try (DiskFile open = disk.openForRead(file)) {
            sync(disk, file, open);
        }
    }

    public static void mark(Disk disk, Path mark) throws IOException {
        disk.openOrCreate(mark).close();
    }

    /**
     * Rewrites and syncs every file that may be unsynced, then removes the marker. Call it before the log is read.
     *
     * @param bases the base offsets of all segments, ascending
     * @param recoveryPoint everything below it was synced, but the disk may have lost a whole block that was written
     *     again
     */
    public static void rewriteUnsyncedFiles(Disk disk, Path directory, List<Long> bases, long recoveryPoint)
            throws IOException {
        long bytes =
                rewrite(disk, directory.resolve(LogFiles.METADATA)) + rewrite(disk, directory.resolve(LogFiles.EPOCHS));
        for (int i = 0; i < bases.size(); i++) {
            if (i == bases.size() - 1 || bases.get(i + 1) > recoveryPoint) {
                long base = bases.get(i);
                bytes += rewrite(disk, LogFiles.log(directory, base))
                        + rewrite(disk, LogFiles.index(directory, base))
                        + rewrite(disk, LogFiles.timeIndex(directory, base))
                        + rewrite(disk, LogFiles.transactionIndex(directory, base))
                        + rewrite(disk, LogFiles.transactionChecksums(directory, base))
                        + rewrite(disk, LogFiles.snapshot(directory, base));
            }
        }
        disk.deleteIfExists(directory.resolve(LogFiles.SYNC_FAILED));
        LOG.log(
                System.Logger.Level.WARNING,
                "{0}: the replica was offline, and an earlier error names the cause. Rewrote {1} bytes as a precaution, in case they had not reached the disk.",
                directory,
                Long.toString(bytes));
    }

    private static long rewrite(Disk disk, Path path) throws IOException {
        if (!disk.exists(path)) {
            return 0;
        }
        try (DiskFile file = disk.openOrCreate(path)) {
            long size = file.size();
            rewrite(file, 0, size);
            // The file may be longer on disk if the lost operation was a truncation.
            file.truncate(size);
            file.sync();
            return size;
        }
    }

    /** Writes a range of the file again, so that the next sync cannot skip it. */
    public static void rewrite(DiskFile file, long from, long until) throws IOException {
        ByteBuffer block = ByteBuffer.allocate((int) Math.min(BLOCK_BYTES, until - from));
        for (long position = from; position < until; position += block.limit()) {
            block.clear().limit((int) Math.min(block.capacity(), until - position));
            if (file.read(position, block) <= 0) {
                throw new EOFException("the file ends at position " + position + ", before " + until);
            }
            file.write(position, block.flip());
        }
    }
}
