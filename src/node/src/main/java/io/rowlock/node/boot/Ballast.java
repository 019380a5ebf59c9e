package io.rowlock.node.boot;

import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/**
 * A 16 MiB file that is deleted if the disk is full at startup. A PostgreSQL on the same disk must write before it
 * accepts connections.
 */
final class Ballast {

    static final int BYTES = 16 << 20;
    static final String NAME = ".ballast";

    private static final System.Logger LOG = System.getLogger(Ballast.class.getName());
    private static final int PIECE_BYTES = 1 << 20;

    private Ballast() {}

    /** Deletes the file if the disk is full, and creates it if there is room to spare. */
    static void adjust(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        long free = disk.usableBytes(directory);
        if (free >= 2L * BYTES) {
            allocate(disk, file);
        } else if (free < BYTES && disk.exists(file)) {
            disk.deleteIfExists(file);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The disk of {0} is full: {1} MiB of reserved space were released for this start. Add disk space before the next start.",
                    directory,
                    BYTES >> 20);
        }
    }

    private static void allocate(Disk disk, Path file) throws IOException {
        try (DiskFile out = disk.openOrCreate(file)) {
            ByteBuffer zeros = ByteBuffer.allocate(PIECE_BYTES);
            for (long at = out.size(); at < BYTES; at += PIECE_BYTES) {
                out.write(at, zeros.clear());
            }
        } catch (DiskFullException | AccessDeniedException e) {
            // The next start tries again.
            disk.deleteIfExists(file);
        }
    }
}
