package io.rowlock.log.file;

import io.rowlock.log.LogEnvironment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.TooManyOpenFilesException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A segment's reference-counted data file, whose handle the {@link FileHandleCache} may close and reopen. The log holds
 * one reference, and so does each slice that is being sent. Callers of {@link DiskFile} methods must hold one.
 * Thread-safe.
 *
 * <p>A handle with unsynced writes is synced before it is closed. Linux reports a failed write-back to open
 * descriptors, but may forget it once the file is closed, so a later sync would wrongly succeed. After a failed sync,
 * every later sync and write fails.
 */
public final class SegmentFile implements DiskFile {

    private static final int CLOSED = -1;
    private static final VarHandle USERS = field("users", int.class);
    private static final VarHandle REFERENCES = field("references", int.class);
    private static final VarHandle WRITES = field("writes", int.class);
    private static final VarHandle WRITTEN_BYTES = field("writtenBytes", long.class);

    private final Disk disk;
    private final FileHandleCache fileHandles;
    private final VerifiedRanges verified;

    /** Of 2 concurrent syncs, Linux would report a failure to only one. */
    private final Object syncLock = new Object();

    /** Guarded by this, like every change from closed to open and back. */
    private volatile Path path;

    private boolean writable;
    private boolean created;
    private @Nullable DiskFile handle;

    /** The number of operations using the handle, or {@link #CLOSED}. Incrementing it keeps the handle open. */
    private volatile int users = CLOSED;

    private volatile int references = 1;
    private volatile boolean retired;

    /** Whether the handle was used since the last {@link #checkIdle()}. */
    private volatile boolean used;

    /** The number of writes and truncations. {@link #syncedWrites} counts those that a sync has covered. */
    private volatile int writes;

    private volatile int syncedWrites;

    /** The bytes of all writes. {@link #syncedBytes} counts those that a sync has covered. */
    private volatile long writtenBytes;

    private volatile long syncedBytes;
    private volatile @Nullable IOException syncFailure;

    /** The position from which a truncation has invalidated the bytes, or is about to. */
    private volatile long truncatedAt = Long.MAX_VALUE;

    /** Belongs to {@link FileHandleCache}. */
    private int cacheSlot = -1;

    private SegmentFile(LogEnvironment environment, Path path, boolean writable) {
        this.disk = environment.disk();
        this.fileHandles = environment.fileHandles();
        this.path = path;
        this.writable = writable;
        this.verified = new VerifiedRanges(this, disk);
    }

    private static VarHandle field(String name, Class<?> type) {
        try {
            return MethodHandles.lookup().findVarHandle(SegmentFile.class, name, type);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The file of a segment that is appended to; its first use creates it. */
    public static SegmentFile writable(LogEnvironment environment, Path path) {
        return new SegmentFile(environment, path, true);
    }

    public static SegmentFile readOnly(LogEnvironment environment, Path path) {
        return new SegmentFile(environment, path, false);
    }

    public Path path() {
        return path;
    }

    public VerifiedRanges verified() {
        return verified;
    }

    /** Makes the file read-only. */
    public synchronized void seal() {
        writable = false;
    }

    /** Creates the file if this is its first use and there is none. */
    public void create() throws IOException {
        acquireHandle(true);
        releaseHandle();
    }

    /** Adds a reference. Returns false if the last one was already released. */
    public boolean tryRetain() {
        int count = references;
        while (count > 0) {
            if (REFERENCES.compareAndSet(this, count, count + 1)) {
                return true;
            }
            count = references;
        }
        return false;
    }

    /** Whether there are references besides the log's own. */
    public boolean isShared() {
        return references > 1;
    }

    /** Whether nobody can read the file again, also through an object that a truncation has replaced with this one. */
    public boolean isReleased() {
        return references == 0 && !fileHandles.hasReadersIn(path.resolveSibling(""));
    }

    /** Releases a reference. The last release closes the file. */
    public void release() throws IOException {
        int left = (int) REFERENCES.getAndAdd(this, -1) - 1;
        if (left < 0) {
            throw new IllegalStateException(path + " was released more often than retained");
        }
        if (left == 0) {
            closePermanently();
        }
    }

    /**
     * Releases the log's reference before the file is deleted or its name is reused. If readers remain, the handle is
     * pinned open, because the path will no longer lead to this file. Idempotent, because a log whose truncation failed
     * still lists the files that it has retired.
     */
    public void retire() throws IOException {
        if (retired) {
            return;
        }
        retired = true;
        if (REFERENCES.compareAndSet(this, 1, 0)) {
            closePermanently();
            return;
        }
        try {
            acquireHandle(false);
            fileHandles.pin(this);
        } finally {
            release();
        }
    }

    /**
     * Tells current readers that the file is about to be truncated at {@code position}. Later appends may reuse that
     * range.
     */
    public void markTruncatedAt(long position) {
        truncatedAt = position;
    }

    /** Whether no truncation has affected the bytes before {@code end}. */
    public boolean isIntactUpTo(long end) {
        return end <= truncatedAt;
    }

    public synchronized long lastModifiedMillis() throws IOException {
        return disk.lastModifiedMillis(path);
    }

    /** Like {@link #moveTo}, so that a segment whose file is missing can be deleted too. */
    public synchronized void moveIfExists(Path newPath) throws IOException {
        try {
            moveTo(newPath);
        } catch (NoSuchFileException missing) {
            path = newPath;
        }
    }

    /** The size of the file under its name, which an open handle may have outlived. */
    public synchronized long sizeByName() throws IOException {
        try (DiskFile named = disk.openForRead(path)) {
            return named.size();
        }
    }

    /** Renames the file. An open handle stays valid. */
    public synchronized void moveTo(Path newPath) throws IOException {
        disk.move(path, newPath);
        path = newPath;
    }

    @Override
    public long size() throws IOException {
        DiskFile open = acquireHandle(false);
        try {
            return open.size();
        } finally {
            releaseHandle();
        }
    }

    @Override
    public void write(long position, ByteBuffer... buffers) throws IOException {
        DiskFile open = acquireHandle(true);
        try {
            requireNoFailedSync();
            long bytes = 0;
            for (ByteBuffer buffer : buffers) {
                bytes += buffer.remaining();
            }
            open.write(position, buffers);
            WRITTEN_BYTES.getAndAdd(this, bytes);
            fileHandles.onWritten(bytes);
        } finally {
            countWrite();
            releaseHandle();
        }
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        DiskFile open = acquireHandle(false);
        try {
            return open.read(position, target);
        } finally {
            releaseHandle();
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        DiskFile open = acquireHandle(true);
        try {
            open.truncate(size);
        } finally {
            countWrite();
            releaseHandle();
        }
    }

    @Override
    public void sync() throws IOException {
        DiskFile open = acquireHandle(true);
        try {
            sync(open);
        } finally {
            releaseHandle();
        }
    }

    /**
     * Syncs the file if it has unsynced writes and is not closed permanently. Throws if any sync of it has failed. The
     * caller needs no reference.
     */
    public void syncWrites() throws IOException {
        if (isUnsynced() && tryRetain()) {
            try {
                sync();
            } finally {
                release();
            }
        }
        requireNoFailedSync();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        DiskFile open = acquireHandle(false);
        try {
            return open.transferTo(position, count, target);
        } finally {
            releaseHandle();
        }
    }

    @Override
    public long readAhead(long position, long count) throws IOException {
        DiskFile open = acquireHandle(false);
        try {
            return open.readAhead(position, count);
        } finally {
            releaseHandle();
        }
    }

    /** As {@link #release()}. */
    @Override
    public void close() throws IOException {
        release();
    }

    /**
     * Call after the write and before {@link #releaseHandle()}. A concurrent sync then does not count as covering the
     * write, and the handle cannot be evicted in between.
     */
    private void countWrite() {
        WRITES.getAndAdd(this, 1);
    }

    private void sync(DiskFile open) throws IOException {
        synchronized (syncLock) {
            requireNoFailedSync();
            int covered = writes;
            long coveredBytes = writtenBytes;
            try {
                SyncFailureMarker.sync(disk, path, open);
            } catch (IOException e) {
                syncFailure = e;
                throw e;
            }
            syncedWrites = covered;
            syncedBytes = coveredBytes;
        }
    }

    /** Call while holding the handle. Before that, an eviction could still fail to sync the file. */
    private void requireNoFailedSync() throws IOException {
        IOException failure = syncFailure;
        if (failure != null) {
            throw new IOException("an earlier sync of " + path + " failed: " + failure.getMessage(), failure);
        }
    }

    /**
     * Returns the handle, which stays open until {@link #releaseHandle()}.
     *
     * @param maySync whether another file may be synced to free a handle; false for readers, which may run on an event
     *     loop
     */
    private DiskFile acquireHandle(boolean maySync) throws IOException {
        int count = users;
        while (true) {
            if (count == CLOSED) {
                DiskFile opened = open(maySync);
                if (opened != null) {
                    return opened;
                }
            } else if (USERS.compareAndSet(this, count, count + 1)) {
                if (!used) {
                    used = true;
                }
                DiskFile open = handle;
                if (open == null) {
                    throw new IllegalStateException(path + " is in use and closed");
                }
                return open;
            }
            count = users;
        }
    }

    private void releaseHandle() {
        USERS.getAndAdd(this, -1);
    }

    /** Opens the handle for its first user; null if it was open already. */
    private @Nullable DiskFile open(boolean maySync) throws IOException {
        fileHandles.reserve(maySync);
        DiskFile opened = null;
        try {
            do {
                opened = tryOpen();
            } while (opened == null && users == CLOSED);
        } finally {
            if (opened == null) {
                fileHandles.cancelReservation();
            }
        }
        return opened;
    }

    /** Null if it is open already, or if this process has too many open files and another was closed meanwhile. */
    private @Nullable DiskFile tryOpen() throws IOException {
        try {
            synchronized (this) {
                if (users != CLOSED) {
                    return null;
                }
                if (references <= 0) {
                    throw new ClosedChannelException();
                }
                DiskFile opened = openHandle();
                handle = opened;
                used = true;
                fileHandles.onOpened(this);
                users = 1;
                return opened;
            }
        } catch (TooManyOpenFilesException e) {
            // Connections and other files have used up the descriptors. Evict a handle and retry.
            if (!fileHandles.closeOne(true)) {
                throw e;
            }
            return null;
        }
    }

    private DiskFile openHandle() throws IOException {
        if (!writable) {
            return disk.openForRead(path);
        }
        if (created && !disk.exists(path)) {
            // Creating an empty file would hide that the original was removed.
            throw new NoSuchFileException(path.toString());
        }
        DiskFile opened = disk.openOrCreate(path);
        created = true;
        return opened;
    }

    /** Whether the handle is open. */
    public boolean isOpen() {
        return users != CLOSED;
    }

    /** Whether the handle is unused now and was unused since the last call. Clears the used flag. */
    boolean checkIdle() {
        if (users != 0) {
            return false;
        }
        if (used) {
            used = false;
            return false;
        }
        return true;
    }

    /**
     * Whether the file must be synced before it is closed. False after a failed sync, because a retry proves nothing.
     */
    public boolean isUnsynced() {
        return writes != syncedWrites && syncFailure == null;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    /** About how much the next sync must write. It is 0 after a failed sync. */
    long unsyncedBytes() {
        return isUnsynced() ? writtenBytes - syncedBytes : 0;
    }

    /**
     * Closes the handle unless it is in use, and syncs it first if necessary. Returns whether it was closed.
     *
     * @param maySync if false, a handle with unsynced writes stays open
     */
    public synchronized boolean tryClose(boolean maySync) {
        if (!USERS.compareAndSet(this, 0, CLOSED)) {
            return false;
        }
        if (!maySync && isUnsynced()) {
            users = 0;
            return false;
        }
        DiskFile open = handle;
        handle = null;
        fileHandles.onClosed(this);
        if (open != null) {
            closeSafely(open);
        }
        return true;
    }

    /** A failure here is thrown by the next write or sync. */
    private void closeSafely(DiskFile open) {
        try (open) {
            if (isUnsynced()) {
                sync(open);
            }
        } catch (IOException e) {
            syncFailure = e;
        }
    }

    private synchronized void closePermanently() throws IOException {
        DiskFile open = handle;
        handle = null;
        users = CLOSED;
        if (open != null) {
            fileHandles.onClosed(this);
            open.close();
        }
    }

    /** The file's slot in the {@link FileHandleCache}, or -1. */
    int cacheSlot() {
        return cacheSlot;
    }

    void setCacheSlot(int newPlace) {
        cacheSlot = newPlace;
    }
}
