package io.rowlock.log.file;

import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Failed syncs of a log's files, for the process that opens the log next. What could not be written counts as written from then
 * on: the page cache goes on to show it, and the next sync succeeds without it. So a mark is left beside the files, and where it
 * is found they are written anew.
 *
 * <p>The mark has to last no longer than the page cache: a machine that starts anew shows what is on the disk. So it is worth
 * something although that disk may not take it.
 */
public final class SyncFailureMarker {

    private static final System.Logger LOG = System.getLogger(SyncFailureMarker.class.getName());

    private static final int BLOCK_BYTES = 1 << 16;

    private SyncFailureMarker() {}

    /** Syncs {@code open}, which is {@code file} of a log. Where that fails, the mark is there before anybody hears of it. */
    public static void sync(Disk disk, Path file, DiskFile open) throws IOException {
        try {
            open.sync();
        } catch (IOException e) {
            try {
                mark(disk, file.resolveSibling(LogFiles.SYNC_FAILED));
            } catch (IOException unmarked) {
                // The cluster hears that the replica is offline, and its node doubts the log for that, too.
                e.addSuppressed(unmarked);
            }
            throw e;
        }
    }

    public static void mark(Disk disk, Path mark) throws IOException {
        disk.openOrCreate(mark).close();
    }

    /**
     * Writes anew what was not synced for certain, and returns when it is on disk. To be called before the log is read.
     *
     * @param bases of all segments, in order
     * @param recoveryPoint below it everything was synced; but the disk may have lost all of a block that was written to again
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
                        + rewrite(disk, LogFiles.snapshot(directory, base));
            }
        }
        disk.deleteIfExists(directory.resolve(LogFiles.SYNC_FAILED));
        LOG.log(
                System.Logger.Level.WARNING,
                "{0}: a sync failed before the last stop. What it may have lost was written anew, {1} bytes.",
                directory,
                Long.toString(bytes));
    }

    private static long rewrite(Disk disk, Path path) throws IOException {
        if (!disk.exists(path)) {
            return 0;
        }
        try (DiskFile file = disk.openOrCreate(path)) {
            ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
            long position = 0;
            for (int read = file.read(0, block); read > 0; read = file.read(position, block.clear())) {
                file.write(position, block.flip());
                position += read;
            }
            // The disk may have more, where a cut is what it did not take.
            file.truncate(position);
            file.sync();
            return position;
        }
    }
}
