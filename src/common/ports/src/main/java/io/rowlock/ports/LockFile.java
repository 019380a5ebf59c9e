package io.rowlock.ports;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A file lock that survives rejected attempts to take it in the same JVM.
 *
 * <p>POSIX releases a process's lock when the process closes any descriptor of the file. So a second caller must be rejected before
 * it opens the file. Each caller therefore first takes a shared lock on the file's directory, the guard. Other processes are not
 * affected by the guard. The JVM rejects an overlapping lock from its own table, which covers all class loaders and all spellings of
 * a path, and which does not change when another descriptor is closed.
 */
final class LockFile implements Disk.DiskLock {

    private static final System.Logger LOG = System.getLogger(LockFile.class.getName());

    /** Descriptors of files that this JVM has locked without a guard, for example in Apache Kafka. Closing one would unlock it. */
    private static final Queue<FileChannel> NEVER_CLOSED = new ConcurrentLinkedQueue<>();

    private @Nullable FileChannel guard;
    private @Nullable FileChannel channel;

    private LockFile() {}

    /** Creates the file if necessary. Returns null if it is locked. */
    static @Nullable LockFile tryExclusive(Path file) throws IOException {
        return tryLock(file, false);
    }

    /** Needs an existing file, and only the right to read it. Returns null if it is locked. */
    static @Nullable LockFile tryShared(Path file) throws IOException {
        return tryLock(file, true);
    }

    private static @Nullable LockFile tryLock(Path file, boolean shared) throws IOException {
        LockFile lock = new LockFile();
        boolean held = false;
        try {
            held = lock.takeGuard(file) && lock.take(file, shared);
            return held ? lock : null;
        } finally {
            if (!held) {
                lock.close();
            }
        }
    }

    private boolean takeGuard(Path file) throws IOException {
        Path real = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        try {
            guard = FileChannel.open(real.resolveSibling("."), StandardOpenOption.READ);
            // One byte for each name, so that a directory can have several lock files.
            guard.tryLock(
                    Integer.toUnsignedLong(String.valueOf(real.getFileName()).hashCode()), 1, true);
        } catch (OverlappingFileLockException heldInThisJvm) {
            return false;
        } catch (IOException e) {
            // Windows cannot open a directory, and needs no guard: its locks belong to a descriptor.
            LOG.log(System.Logger.Level.DEBUG, "Locking {0} without a guard: {1}", file, e);
        }
        return true;
    }

    private boolean take(Path file, boolean shared) throws IOException {
        FileChannel opened = shared
                ? FileChannel.open(file, StandardOpenOption.READ)
                : FileChannel.open(
                        file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), PrivateFiles.forFile(file));
        channel = opened;
        try {
            return opened.tryLock(0, Long.MAX_VALUE, shared) != null;
        } catch (OverlappingFileLockException heldInThisJvm) {
            if (RealDisk.isPosix(file)) {
                NEVER_CLOSED.add(opened);
                channel = null;
            }
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            if (guard != null) {
                guard.close();
            }
        }
    }
}
