package io.rowlock.log.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of open segment file handles, regardless of the number of partitions. One instance per node.
 * Thread-safe. Opening or closing a handle takes a lock; using an open one does not.
 *
 * <p>Idle handles are evicted by the second-chance algorithm. A file with unsynced writes must be synced before its
 * handle is closed, so it is evicted last.
 * <ul>
 *   <li>A reader, which may run on an event loop, never syncs another file. The file that it opens is synced already,
 *       so that handle is among the next to be evicted.
 *   <li>Writers may exceed the limit by 1/16 before they sync and close another file. Meanwhile the regular background
 *       syncs make files evictable.
 *   <li>At most 9/8 of the limit are open, plus one for each thread that is using a handle.
 *   <li>If the process runs out of file descriptors, any caller syncs and closes a file.
 * </ul>
 */
public final class FileHandleCache {

    /** The limit for tools and tests. */
    public static final int DEFAULT_MAX = 1_000;

    /** The number of files to examine when searching for one that needs no sync. */
    private static final int SEARCH_MAX = 32;

    private final int max;

    /** Above this count, a writer syncs a file in order to close it. */
    private final int writersMax;

    /**
     * Above this count, eviction examines all files. The margin above {@link #writersMax} is for readers. Without it,
     * each reader would search thousands of unsynced files for the one that the previous reader opened.
     */
    private final int hardMax;

    /** The evictable files. Each stores its slot in this list. Guarded by this. */
    private final List<SegmentFile> files = new ArrayList<>();

    /** The files that only readers keep open. Guarded by this. */
    private final Set<SegmentFile> pinned = new HashSet<>();

    /** The clock hand: the slot to examine next. Guarded by this. */
    private int hand;

    /** Includes handles that are being opened, and those of deleted files that still have readers. Guarded by this. */
    private int open;

    private final LongAdder writtenBytes = new LongAdder();

    /** @param max at least 1 */
    public FileHandleCache(int max) {
        if (max < 1) {
            throw new IllegalArgumentException("the open file limit must be at least 1, but is " + max);
        }
        this.max = max;
        this.writersMax = max + max / 16;
        this.hardMax = max + max / 8;
    }

    /** How many handles may be open. */
    public int max() {
        return max;
    }

    /** How many handles are open. */
    public synchronized int open() {
        return open;
    }

    /** The bytes that were written to all segment files so far. */
    long writtenBytes() {
        return writtenBytes.sum();
    }

    void onWritten(long bytes) {
        writtenBytes.add(bytes);
    }

    /** The files whose handle is open, without deleted ones. Every file with unsynced writes is among them. */
    synchronized List<SegmentFile> openFiles() {
        return List.copyOf(files);
    }

    /** Closes the handles that were unused since the last call and need no sync. May block on the disk. */
    public void closeIdle() {
        for (SegmentFile file : openFiles()) {
            if (file.checkIdle()) {
                file.tryClose(false);
            }
        }
    }

    /**
     * Counts a handle that is about to be opened, and evicts others if the limit is exceeded.
     *
     * @param maySync whether the caller may block on a sync when the limit is exceeded by more than 1/16
     */
    void reserve(boolean maySync) {
        synchronized (this) {
            open++;
        }
        while (open() > max && closeOne(maySync && open() > writersMax)) {
            // Several evictions may be needed if handles were in use at earlier attempts.
        }
    }

    /**
     * Evicts one handle if possible.
     *
     * @param maySync whether to evict an unsynced file if the search finds no other
     */
    boolean closeOne(boolean maySync) {
        for (SegmentFile file = evictionCandidate(maySync); file != null; file = evictionCandidate(maySync)) {
            if (file.tryClose(maySync)) {
                return true;
            }
        }
        return false;
    }

    private synchronized @Nullable SegmentFile evictionCandidate(boolean maySync) {
        SegmentFile unsynced = null;
        // Two passes, because the first may only clear the used flags.
        int all = 2 * files.size();
        int steps = maySync || open > hardMax ? all : Math.min(all, SEARCH_MAX);
        for (int i = 0; i < steps && (unsynced == null || i < SEARCH_MAX); i++) {
            hand = hand >= files.size() ? 0 : hand;
            SegmentFile file = files.get(hand++);
            if (file.checkIdle()) {
                if (!file.isUnsynced()) {
                    return file;
                }
                unsynced = maySync && unsynced == null ? file : unsynced;
            }
        }
        return unsynced;
    }

    /** Registers a file that was opened after {@link #reserve}. */
    synchronized void onOpened(SegmentFile file) {
        file.setCacheSlot(files.size());
        files.add(file);
    }

    /** Undoes {@link #reserve} for a handle that was not opened. */
    synchronized void cancelReservation() {
        open--;
    }

    /** Unregisters a file whose handle was closed. */
    synchronized void onClosed(SegmentFile file) {
        remove(file);
        pinned.remove(file);
        open--;
    }

    /** Exempts the file from eviction. Its last user closes the handle. */
    synchronized void pin(SegmentFile file) {
        remove(file);
        pinned.add(file);
    }

    /** Whether a retired file in this directory still has readers. */
    public synchronized boolean hasReadersIn(Path directory) {
        return pinned.stream().anyMatch(file -> file.path().startsWith(directory));
    }

    private void remove(SegmentFile file) {
        int place = file.cacheSlot();
        if (place < 0) {
            return;
        }
        SegmentFile last = files.remove(files.size() - 1);
        if (last != file) {
            files.set(place, last);
            last.setCacheSlot(place);
        }
        file.setCacheSlot(-1);
    }
}
