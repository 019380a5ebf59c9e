package io.rowlock.log.journal;

import io.rowlock.log.file.SegmentFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the journal's files, and the segments that have entries in them. A file is free, then current, then full, and
 * a checkpoint frees it again. Thread-safe, and never waits for the disk.
 */
final class JournalRing {

    private static final int FREE_FILES_MAX = 3;

    private final JournalConfig config;
    private final int segmentsMax;
    private final Deque<JournalFile> free = new ArrayDeque<>();
    private final Deque<JournalFile> full = new ArrayDeque<>();
    private @Nullable JournalFile current;

    /** By the log's directory. A log releases one segment before it journals the next. */
    private final Map<Path, JournaledSegment> segments = new LinkedHashMap<>();

    /** @param segmentsMax the limit on segments with entries, each of which may hold a file handle until a checkpoint */
    JournalRing(JournalConfig config, int segmentsMax) {
        this.config = config;
        this.segmentsMax = segmentsMax;
    }

    /** Registers an entry, unless there is no room for its segment or for a group of {@code groupBytes}. */
    synchronized boolean admit(JournaledSegment segment, SegmentFile file, int groupBytes, long sequence) {
        if (free.isEmpty() && !fitsCurrent(groupBytes)) {
            return false;
        }
        if (!holds(segment)) {
            if (segments.size() >= segmentsMax || segments.putIfAbsent(segment.directory(), segment) != null) {
                return false;
            }
        }
        segment.onEntry(sequence, file);
        return true;
    }

    private boolean fitsCurrent(int bytes) {
        return current != null && current.end() + bytes <= config.fileBytes();
    }

    /** Whether the next group belongs in the current file. Without a free file, releases make the current one grow. */
    synchronized boolean continuesCurrent(int groupBytes) {
        return current != null && (fitsCurrent(groupBytes) || free.isEmpty());
    }

    /** Makes a free file the current one, and returns it. No write may be running. */
    synchronized JournalFile nextFile() {
        closeCurrent();
        JournalFile file = free.remove();
        current = file;
        return file;
    }

    synchronized @Nullable JournalFile current() {
        return current;
    }

    /** Lets the next checkpoint cover the current file, unless later groups need it. No write may be running. */
    synchronized void closeCurrentIfSpare(boolean moreGroups) {
        if (!moreGroups || !free.isEmpty()) {
            closeCurrent();
        }
    }

    private void closeCurrent() {
        if (current != null) {
            current.closeExtraHandles();
            full.add(current);
            current = null;
        }
    }

    synchronized List<JournalFile> allFiles() {
        return Stream.of(full.stream(), Stream.ofNullable(current), free.stream())
                .flatMap(files -> files)
                .toList();
    }

    /** Lets the next checkpoint cover files that await a wipe. Half of the free ones stay for appends. No write may be running. */
    synchronized void closeForWipe() {
        List<JournalFile> taken = free.stream()
                .filter(JournalFile::awaitsWipe)
                .limit(free.size() / 2)
                .toList();
        free.removeAll(taken);
        full.addAll(taken);
        if (taken.isEmpty() || (current != null && current.awaitsWipe())) {
            closeCurrentIfSpare(true);
        }
    }

    /** Whether to create a file. The faster the files fill, the more are prepared. */
    synchronized boolean needsFile() {
        return fileCount() < config.filesMax() && free.size() < Math.min(FREE_FILES_MAX, 1 + full.size() / 2);
    }

    /** Whether half of the space is used. The other half takes the appends during the checkpoint. */
    synchronized boolean needsCheckpoint(boolean mayGrow) {
        return !full.isEmpty() && 2L * full.size() >= (mayGrow ? config.filesMax() : fileCount());
    }

    /** Adds a new file, or frees the oldest full one. */
    synchronized void addFree(JournalFile file) {
        full.remove(file);
        free.add(file);
    }

    /** Oldest first. */
    synchronized List<JournalFile> fullFiles() {
        return List.copyOf(full);
    }

    /** Removes and returns all files. */
    synchronized List<JournalFile> takeFiles() {
        closeCurrent();
        List<JournalFile> all = new ArrayList<>(full);
        all.addAll(free);
        full.clear();
        free.clear();
        return all;
    }

    synchronized int fileCount() {
        return free.size() + full.size() + (current == null ? 0 : 1);
    }

    synchronized long usedBytes() {
        return (long) full.size() * config.fileBytes() + (current == null ? 0 : current.end());
    }

    synchronized boolean holds(JournaledSegment segment) {
        return segments.get(segment.directory()) == segment;
    }

    synchronized @Nullable JournaledSegment segmentOf(Path directory) {
        return segments.get(directory);
    }

    synchronized List<JournaledSegment> segments() {
        return List.copyOf(segments.values());
    }

    synchronized void retainFile(JournaledSegment segment) {
        if (holds(segment)) {
            segment.retainFile();
        }
    }

    synchronized void remove(JournaledSegment segment) {
        segments.remove(segment.directory(), segment);
    }

    /** Removes and returns the segments that have no entry after group {@code sequence}. */
    synchronized List<JournaledSegment> removeThrough(long sequence) {
        List<JournaledSegment> removed = segments.values().stream()
                .filter(segment -> segment.lastSequence() <= sequence)
                .toList();
        removed.forEach(this::remove);
        return removed;
    }
}
