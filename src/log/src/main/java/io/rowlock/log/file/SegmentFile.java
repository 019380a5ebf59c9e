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
 * A segment's data file, whose handle comes and goes as {@link FileHandleCache} has it, and a count of its users: the log itself,
 * and every slice of it that is being sent. Whoever calls a method of {@link DiskFile} holds a reference. Thread-safe.
 *
 * <p>A handle that was written through is synced before it is closed. Linux tells of a failed write-back whoever has the
 * file open; who opens it later may hear nothing, because the system forgot the file's state meanwhile, and would take the
 * next sync for good. What a sync could not do is remembered here, and every later sync and write fails.
 */
public final class SegmentFile implements DiskFile {

    private static final int CLOSED = -1;
    private static final VarHandle USERS = field("users", int.class);
    private static final VarHandle REFERENCES = field("references", int.class);
    private static final VarHandle WRITES = field("writes", int.class);

    private final Disk disk;
    private final FileHandleCache fileHandles;

    /** Guarded by this, like every change from closed to open and back. */
    private volatile Path path;

    private boolean writable;
    private boolean created;
    private @Nullable DiskFile handle;

    /** Operations under way on the open handle, or {@link #CLOSED}. Whoever raises it has the handle. */
    private volatile int users = CLOSED;

    private volatile int references = 1;

    /** Since {@link #checkIdle()} was last asked. */
    private volatile boolean used;

    /** Writes and truncations so far, and how many of them a sync came after. */
    private volatile int writes;

    private volatile int syncedWrites;
    private volatile @Nullable IOException syncFailure;

    /** From where on the bytes are not those that this log had, or soon will not be. */
    private volatile long truncatedAt = Long.MAX_VALUE;

    /** Belongs to {@link FileHandleCache}. */
    private int cacheSlot = -1;

    private SegmentFile(LogEnvironment environment, Path path, boolean writable) {
        this.disk = environment.disk();
        this.fileHandles = environment.fileHandles();
        this.path = path;
        this.writable = writable;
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

    /** Nothing is written to it any more. */
    public synchronized void seal() {
        writable = false;
    }

    /** Creates the file if this is its first use and there is none. */
    public void create() throws IOException {
        acquireHandle(true);
        releaseHandle();
    }

    /** Takes part in the use of the file; false if its last user has let go already. */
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

    /** Whether somebody else than the log itself uses the file. */
    public boolean isShared() {
        return references > 1;
    }

    /** Lets go of the file; the last one closes it. */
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
     * What the log does instead of {@link #release()} before the file's name goes to another file or to none: whoever reads it
     * still goes on with an open handle, since the name would no longer lead there.
     */
    public void retire() throws IOException {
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

    /** To be called before the log's end is cut off there, for those who still read the file: other bytes may follow in its place. */
    public void markTruncatedAt(long position) {
        truncatedAt = position;
    }

    /** Whether the bytes before {@code end} are still those that were there when the log showed them. */
    boolean isIntactUpTo(long end) {
        return end <= truncatedAt;
    }

    public synchronized long lastModifiedMillis() throws IOException {
        return disk.lastModifiedMillis(path);
    }

    /** Renames the file; an open handle stays good. */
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
            open.write(position, buffers);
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
            requireNoFailedSync();
            sync(open);
        } finally {
            releaseHandle();
        }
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

    /** Counted after the write and before {@link #releaseHandle()}: a sync beside it does not cover it, and nobody closes between. */
    private void countWrite() {
        WRITES.getAndAdd(this, 1);
    }

    private void sync(DiskFile open) throws IOException {
        int covered = writes;
        try {
            SyncFailureMarker.sync(disk, path, open);
        } catch (IOException e) {
            syncFailure = e;
            throw e;
        }
        syncedWrites = covered;
    }

    /** For who has the handle: until then somebody else may close it, and fail to sync it before. */
    private void requireNoFailedSync() throws IOException {
        IOException failure = syncFailure;
        if (failure != null) {
            throw new IOException("an earlier sync of " + path + " failed: " + failure.getMessage(), failure);
        }
    }

    /**
     * The handle, which stays open until {@link #releaseHandle()}.
     *
     * @param maySync whether another file may be synced to make room for this one: not by who reads, maybe on an event loop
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
            // Connections and other files took what was left for this. Those that are in use will not last.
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
            // An empty file in its place would hide that somebody took it away.
            throw new NoSuchFileException(path.toString());
        }
        DiskFile opened = disk.openOrCreate(path);
        created = true;
        return opened;
    }

    /** Whether it has a handle at this moment. */
    public boolean isOpen() {
        return users != CLOSED;
    }

    /** Whether nobody uses the handle now, or has since this was last asked. */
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

    /** Whether closing it takes a sync. A second one, after one that failed, could not tell anything. */
    public boolean isUnsynced() {
        return writes != syncedWrites && syncFailure == null;
    }

    /**
     * Closes the handle unless it is in use; syncs it before if it must be. Returns whether it closed it.
     *
     * @param maySync if not, a handle that must be synced stays open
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

    /** What fails here the log hears of with its next write or sync. */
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

    /** For {@link FileHandleCache}: where it keeps this file, or -1. */
    int cacheSlot() {
        return cacheSlot;
    }

    void setCacheSlot(int newPlace) {
        cacheSlot = newPlace;
    }
}
