package io.rowlock.log.file;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Bounds how many segment files have an open handle, whatever the number of partitions. A file that nobody writes, syncs or
 * sends at this moment gives its handle up for another's, one that was not used lately first (second chance). One instance
 * per node. Thread-safe; a lock is taken where a handle is opened or closed, and never where an open one is used.
 *
 * <p>A file that was written since its last sync must be synced before its handle is closed, and is asked last. Who opens a
 * file to read it, maybe on an event loop, never syncs another: since what is read without a handle is synced itself, its
 * handle is among the next to go. Who opens one to write to it exceeds the bound by a sixteenth before it syncs another for that:
 * meanwhile the syncs of the logs, which need no thread that others wait for, make files fit to be closed.
 *
 * <p>No more are open than the bound and an eighth of it, and one for each thread that uses one at the same moment. Where
 * the process itself has no handles left, whoever needs one syncs and closes a file.
 */
public final class FileHandleCache {

    /** What tools and tests do with. */
    public static final int DEFAULT_MAX = 1_000;

    /** At how many files to look for one that can be closed without a sync. */
    private static final int SEARCH_MAX = 32;

    private final int max;

    /** Above that, who writes syncs a file to close it. */
    private final int writersMax;

    /**
     * Above that all files are looked at, and not only a few. The room between the two is for readers: without it each of them would go
     * through thousands of unsynced files for the one that the reader before has opened.
     */
    private final int hardMax;

    /** Those that may be asked to give up their handle; each knows its place. Guarded by this. */
    private final List<SegmentFile> files = new ArrayList<>();

    /** The place of the file to ask next. Guarded by this. */
    private int hand;

    /** Counts those being opened, and those of deleted files that are still read. Guarded by this. */
    private int open;

    /** @param max at least 1 */
    public FileHandleCache(int max) {
        if (max < 1) {
            throw new IllegalArgumentException("a node that may open " + max + " files can do nothing");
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

    /** Closes what was not used since the last call and can be closed without a sync. May block on the disk. */
    public void closeIdle() {
        List<SegmentFile> all;
        synchronized (this) {
            all = List.copyOf(files);
        }
        for (SegmentFile file : all) {
            if (file.checkIdle()) {
                file.tryClose(false);
            }
        }
    }

    /**
     * Counts a handle that is about to be opened, and closes others if it would be one too many.
     *
     * @param maySync whether it may wait for a file to be synced where there are far too many
     */
    void reserve(boolean maySync) {
        synchronized (this) {
            open++;
        }
        while (open() > max && closeOne(maySync && open() > writersMax)) {
            // Where others were in use before, there may be more than one too many.
        }
    }

    /**
     * Closes one handle if any can be closed.
     *
     * @param maySync whether to take one that must be synced before, if there seems to be none else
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
        // Twice around: the first may only have taken away everybody's second chance.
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

    /** Takes in a file that was just opened, for which there was made room. */
    synchronized void onOpened(SegmentFile file) {
        file.setCacheSlot(files.size());
        files.add(file);
    }

    /** The handle for which there was made room was not opened. */
    synchronized void cancelReservation() {
        open--;
    }

    /** The file's handle is closed. */
    synchronized void onClosed(SegmentFile file) {
        remove(file);
        open--;
    }

    /** The file's handle must stay open until its last user closes it. */
    synchronized void pin(SegmentFile file) {
        remove(file);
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
