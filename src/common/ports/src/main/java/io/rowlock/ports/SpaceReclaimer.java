package io.rowlock.ports;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Frees the blocks of deleted files in small steps, on a thread of its own. A file system that discards freed blocks keeps the disk busy
 * for tens of milliseconds for each 100 MB, and every sync would wait for that. Thread-safe.
 */
final class SpaceReclaimer {

    private static final System.Logger LOG = System.getLogger(SpaceReclaimer.class.getName());

    /** The kernel zeroes the rest of a truncated page, which a socket may still be sending. No page is larger than a step. */
    static final long STEP_BYTES = 2 << 20;

    /** Each waiting file holds a file descriptor. */
    static final int FILES_MAX = 128;

    private final Executor thread;
    private final AtomicInteger files = new AtomicInteger();

    SpaceReclaimer() {
        this(new WorkerPool(
                "rowlock-reclaimer", 1, e -> LOG.log(System.Logger.Level.ERROR, "Cannot free a deleted file", e)));
    }

    SpaceReclaimer(Executor thread) {
        this.thread = thread;
    }

    /** Returns a handle for {@link #free}, or null if the file should be freed at once. */
    @Nullable
    FileChannel open(Path file) {
        try {
            return accepts(file) ? FileChannel.open(file, StandardOpenOption.WRITE) : null;
        } catch (IOException e) {
            // A deletion must also work without a free file descriptor, or without the right to write.
            LOG.log(System.Logger.Level.DEBUG, "Cannot open " + file + ", so it is freed at once", e);
            return null;
        }
    }

    /** False for a small file, and for one whose content has another name, such as in a copy that was made with hard links. */
    private boolean accepts(Path file) throws IOException {
        if (files.get() >= FILES_MAX
                || !file.getFileSystem().supportedFileAttributeViews().contains("unix")
                || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        Map<String, Object> attributes = Files.readAttributes(file, "unix:nlink,size");
        return attributes.get("nlink") instanceof Integer names
                && names == 1
                && attributes.get("size") instanceof Long bytes
                && bytes > 2 * STEP_BYTES;
    }

    /** Takes over the only handle of a file that is durably deleted. */
    void free(FileChannel deleted) {
        thread.execute(() -> truncateInSteps(deleted));
        files.incrementAndGet();
    }

    private void truncateInSteps(FileChannel deleted) {
        try (deleted) {
            for (long size = (deleted.size() - 1) & -STEP_BYTES; size > 0; size -= STEP_BYTES) {
                long begin = System.nanoTime();
                deleted.truncate(size);
                LockSupport.parkNanos(System.nanoTime() - begin);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot free a deleted file in steps, so it is freed at once", e);
        } finally {
            files.decrementAndGet();
        }
    }
}
