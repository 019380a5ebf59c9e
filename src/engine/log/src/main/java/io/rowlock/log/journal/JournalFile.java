package io.rowlock.log.journal;

import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One preallocated file of the journal. Its first block holds its generation, and groups follow at block boundaries. A
 * write therefore never touches a sector with confirmed entries.
 *
 * <p>Only groups of the file's generation count, so a new generation empties the file. Generations are random, because
 * old payloads remain in a recycled file, and a client must not be able to make one look like a group.
 */
final class JournalFile implements Closeable {

    static final int BLOCK_BYTES = Disk.DIRECT_BLOCK_BYTES;
    static final String SUFFIX = ".journal";

    /** The generation of a file that holds nothing. */
    static final long NO_GENERATION = 0;

    private static final System.Logger LOG = System.getLogger(JournalFile.class.getName());

    private final Disk disk;
    private final Path path;
    private final DiskFile file;

    /** The handles that no group uses. Guarded by this. */
    private final Deque<DiskFile> idle = new ArrayDeque<>(1);

    private long generation;
    private long end;
    private long lastSequence;

    /** The end of the groups of all generations since the last wipe. */
    private volatile long usedEnd;

    private volatile boolean awaitsWipe;

    JournalFile(Disk disk, Path path) throws IOException {
        this.disk = disk;
        this.path = path;
        this.file = disk.openForDirectWrites(path);
        idle.add(file);
    }

    /** Returns zeroed memory that suits direct writes. */
    static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes + BLOCK_BYTES - 1).alignedSlice(BLOCK_BYTES);
    }

    static int roundUp(int bytes) {
        return (bytes + BLOCK_BYTES - 1) & -BLOCK_BYTES;
    }

    /** Writes every block, so that later syncs need not update the file system's metadata. */
    void preallocate(int bytes, ByteBuffer zeros) throws IOException {
        for (int at = 0; at < bytes; at += zeros.capacity()) {
            file.write(at, zeros.clear().limit(Math.min(zeros.capacity(), bytes - at)));
        }
    }

    /** Durably empties the file. Empty older files first, because a newer one may hold the release of their entries. */
    void reset(long newGeneration) throws IOException {
        file.write(0, allocate(BLOCK_BYTES).putLong(0, newGeneration));
        file.sync();
        generation = newGeneration;
        end = BLOCK_BYTES;
    }

    void requestWipe() {
        awaitsWipe = usedEnd > 0;
    }

    boolean awaitsWipe() {
        return awaitsWipe;
    }

    /** Durably overwrites the old payloads. It follows a {@link #reset}, or a replay could take the zeros for damage. */
    void wipe(ByteBuffer zeros) throws IOException {
        for (long at = BLOCK_BYTES; at < usedEnd; at += zeros.capacity()) {
            file.write(at, zeros.clear().limit((int) Math.min(zeros.capacity(), usedEnd - at)));
        }
        file.sync();
        usedEnd = 0;
        awaitsWipe = false;
    }

    /** Assigns the next {@code bytes} to a group, and returns its position. */
    long reserve(int bytes, long sequence) {
        lastSequence = sequence;
        end += bytes;
        long used = Math.max(usedEnd, end);
        usedEnd = used;
        return end - bytes;
    }

    /**
     * Returns a handle for one group's write and sync. Linux reports a failed write-back once for each handle. If two
     * groups shared one, the first sync could receive the error of the other group, whose own sync would then succeed.
     */
    synchronized DiskFile borrowHandle() throws InterruptedException {
        if (idle.isEmpty()) {
            try {
                return disk.openForDirectWrites(path);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot open " + path + " again. Waiting for a running write", e);
            }
        }
        while (idle.isEmpty()) {
            wait();
        }
        return idle.pop();
    }

    synchronized void returnHandle(DiskFile handle) {
        idle.push(handle);
        notifyAll();
    }

    /** Closes the handles that overlapping groups opened. No write may be running. */
    synchronized void closeExtraHandles() {
        for (DiskFile handle : idle) {
            if (handle != file) {
                try {
                    handle.close();
                } catch (IOException e) {
                    LOG.log(System.Logger.Level.WARNING, "Cannot close a handle of " + path, e);
                }
            }
        }
        idle.removeIf(handle -> handle != file);
    }

    Path path() {
        return path;
    }

    long generation() {
        return generation;
    }

    /** The position of the next group. */
    long end() {
        return end;
    }

    long lastSequence() {
        return lastSequence;
    }

    @Override
    public void close() throws IOException {
        closeExtraHandles();
        file.close();
    }
}
