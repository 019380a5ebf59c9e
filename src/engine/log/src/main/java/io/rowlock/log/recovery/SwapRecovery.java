package io.rowlock.log.recovery;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.LogFiles;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Completes or rolls back a compaction that a crash interrupted. Runs before the log's segments are loaded. */
final class SwapRecovery {

    private static final int SCAN_BUFFER_BYTES = 64 * 1024;

    private final Disk disk;
    private final Path directory;

    SwapRecovery(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    void run() throws IOException {
        List<String> names = disk.list(directory);
        if (names.contains(LogFiles.SWAP_INCOMPLETE)) {
            rollBack(names);
            names = disk.list(directory);
        }
        for (String name : names) {
            if (name.endsWith(LogFiles.CLEANED_FILE)) {
                disk.deleteIfExists(directory.resolve(name));
            }
        }
        for (String name : names) {
            long base = LogFiles.offsetOf(name, LogFiles.LOG + LogFiles.SWAP_FILE);
            if (base >= 0) {
                complete(base, names);
            }
        }
        for (String name : names) {
            if (name.endsWith(LogFiles.SWAP_FILE)) {
                // Only indexes are left with this suffix.
                disk.deleteIfExists(directory.resolve(name));
            }
        }
    }

    private void rollBack(List<String> names) throws IOException {
        for (String name : names) {
            if (name.endsWith(LogFiles.SWAP_FILE)) {
                disk.deleteIfExists(directory.resolve(name));
            }
        }
        disk.syncDirectory(directory);
        disk.deleteIfExists(directory.resolve(LogFiles.SWAP_INCOMPLETE));
        disk.syncDirectory(directory);
    }

    private void complete(long base, List<String> names) throws IOException {
        // A killed process may have left the commit unsynced. A power loss must not undo it once old segments are gone.
        disk.syncDirectory(directory);
        long end = endOf(LogFiles.withSuffix(LogFiles.log(directory, base), LogFiles.SWAP_FILE));
        for (String name : names) {
            long other = LogFiles.offsetOf(name, LogFiles.LOG);
            if (other >= base && other < end) {
                deleteReplaced(other, base);
            }
        }
        deleteReplaced(base, base);
        disk.syncDirectory(directory);
        // The indexes are rebuilt: a transaction index under its final name could belong to the old or the new segment.
        Path log = LogFiles.log(directory, base);
        disk.move(LogFiles.withSuffix(log, LogFiles.SWAP_FILE), log);
        disk.syncDirectory(directory);
    }

    private void deleteReplaced(long other, long base) throws IOException {
        disk.deleteIfExists(LogFiles.log(directory, other));
        disk.deleteIfExists(LogFiles.index(directory, other));
        disk.deleteIfExists(LogFiles.timeIndex(directory, other));
        disk.deleteIfExists(LogFiles.transactionIndex(directory, other));
        disk.deleteIfExists(LogFiles.transactionChecksums(directory, other));
        if (other != base) {
            disk.deleteIfExists(LogFiles.snapshot(directory, other));
        }
    }

    private long endOf(Path swap) throws IOException {
        try (DiskFile file = disk.openForRead(swap)) {
            BatchScanner scanner = new BatchScanner(file, 0, (int) file.size(), SCAN_BUFFER_BYTES);
            long end = 0;
            while (scanner.next()) {
                end = scanner.batch().nextOffset();
            }
            if (scanner.problem() != null) {
                throw new CorruptLogException(swap, scanner.position(), scanner.problem());
            }
            return end;
        }
    }
}
