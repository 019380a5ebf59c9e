package io.rowlock.log.directory;

import io.rowlock.log.file.Base64Uuid;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A note in the data directory of which page cache its files were written through, and of what was acknowledged while it was only
 * there. Once it is another cache, that may be gone, unless the last process stopped cleanly. It counts what was promised then, whatever
 * a node or a topic is set to since. Thread-safe.
 */
final class PageCacheMarker {

    static final String FILE = "page-cache-id";
    /** In the place of topics, which stand below the page cache, one a line. */
    private static final String ALL = "*";

    private final Disk disk;
    private final Path file;
    private volatile boolean lost;
    private volatile UnsyncedTopics unsynced;

    private PageCacheMarker(Disk disk, Path file, boolean lost, UnsyncedTopics unsynced) {
        this.disk = disk;
        this.file = file;
        this.lost = lost;
        this.unsynced = unsynced;
    }

    /**
     * Reads the note before anything is written.
     *
     * @param nothingToLose whether all that the directory holds is synced: it is new, or was closed cleanly. That is written
     *     down at once, because what told of it is gone with this start
     */
    static PageCacheMarker read(Disk disk, Path root, boolean nothingToLose) throws IOException {
        Path file = root.resolve(FILE);
        List<String> lines = lines(disk, file);
        boolean sameCache = !lines.isEmpty() && lines.get(0).equals(disk.pageCacheId());
        UnsyncedTopics noted = topics(lines);
        if (!nothingToLose) {
            return new PageCacheMarker(disk, file, !sameCache, noted);
        }
        PageCacheMarker mark = new PageCacheMarker(disk, file, false, noted);
        if (!sameCache || !noted.equals(UnsyncedTopics.NONE)) {
            mark.write(UnsyncedTopics.NONE);
        }
        return mark;
    }

    private static List<String> lines(Disk disk, Path file) throws IOException {
        try {
            return new String(disk.readAll(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (AccessDeniedException unreadable) {
            // The worst case: another page cache, in which every topic was acknowledged unsynced.
            return List.of("", ALL);
        }
    }

    private static UnsyncedTopics topics(List<String> lines) {
        Set<UUID> topics = new HashSet<>();
        for (String line : lines.subList(Math.min(1, lines.size()), lines.size())) {
            UUID topic = Base64Uuid.decode(line);
            if (topic == null) {
                return UnsyncedTopics.ALL;
            }
            topics.add(topic);
        }
        return new UnsyncedTopics(false, topics);
    }

    /** Of which topics earlier processes may have acknowledged what is gone. */
    UnsyncedTopics possiblyLostTopics() {
        return lost ? unsynced : UnsyncedTopics.NONE;
    }

    /** What is acknowledged and may not be synced, or was once since the last clean stop. */
    UnsyncedTopics unsynced() {
        return unsynced;
    }

    /** Durably adds topics, of which records may be acknowledged unsynced once this returns. */
    synchronized void addUnsynced(UnsyncedTopics topics) throws IOException {
        UnsyncedTopics both = unsynced.union(topics);
        if (!both.equals(unsynced)) {
            write(both);
        }
    }

    /** The loss has had its consequences, and from now on counts what this page cache holds. */
    synchronized void markLossReported() throws IOException {
        if (lost) {
            write(UnsyncedTopics.NONE);
            lost = false;
        }
    }

    private void write(UnsyncedTopics topics) throws IOException {
        StringBuilder text = new StringBuilder(disk.pageCacheId()).append('\n');
        if (topics.all()) {
            text.append(ALL).append('\n');
        }
        topics.topics().stream()
                .map(Base64Uuid::encode)
                .sorted()
                .forEach(id -> text.append(id).append('\n'));
        disk.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
        unsynced = topics;
    }
}
