package io.rowlock.log.directory;

import io.rowlock.log.TopicPartition;
import io.rowlock.log.file.Base64Uuid;
import io.rowlock.log.file.LogFiles;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The list of logs in a data directory, by which a start finds those that were removed while the node was stopped. Not thread-safe.
 *
 * <p>A log is appended to the file before it takes a record. The line is not synced, and neither is a new log. After a power loss
 * either may be there without the other, so the first line names the page cache. Under another page cache, a log counts as missing
 * only if its recovery point proves that it was durable.
 *
 * <p>A line also has the number of segments at the last checkpoint, so that only a log with fewer is searched for gaps.
 *
 * <p>A repair that gives up records appends a line of another form, by which the log counts as missing once.
 */
final class PartitionInventory {

    static final String FILE = "partition-inventory";

    private static final System.Logger LOG = System.getLogger(PartitionInventory.class.getName());

    private static final Pattern LINE = Pattern.compile("([\\w.-]+) (\\S+) (\\d{1,9})");

    private static final String SHORTENED = " shortened";

    /** The file is rewritten once it has more obsolete lines than this, and than current ones. */
    private static final int OBSOLETE_LINES_MIN = 1_000;

    /** A log with fewer segments has none in the middle. */
    private static final int COUNTED_SEGMENTS_MIN = 3;

    /** @param segments 0 for fewer than {@link #COUNTED_SEGMENTS_MIN} */
    private record Entry(UUID topicId, int segments) {}

    private final Disk disk;
    private final Path root;
    private final Path file;
    private final Map<TopicPartition, Entry> logs = new HashMap<>();
    private final Set<TopicPartition> shortened = new HashSet<>();
    private boolean samePageCache;
    private boolean outdated;
    private int obsoleteLines;
    private boolean warned;

    private PartitionInventory(Disk disk, Path root) {
        this.disk = disk;
        this.root = root;
        this.file = root.resolve(FILE);
    }

    /** Skips damaged lines. Opening a log adds its line again. */
    static PartitionInventory read(Disk disk, Path root) throws IOException {
        PartitionInventory inventory = new PartitionInventory(disk, root);
        List<String> lines;
        try {
            lines = new String(disk.readAll(inventory.file), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (NoSuchFileException | AccessDeniedException unusable) {
            lines = List.of();
        }
        for (String line : lines) {
            Matcher fields = LINE.matcher(line);
            TopicPartition partition = fields.matches() ? TopicPartition.parse(fields.group(1)) : null;
            UUID topicId = partition == null ? null : Base64Uuid.decode(fields.group(2));
            if (partition != null && topicId != null) {
                inventory.logs.put(partition, new Entry(topicId, Integer.parseInt(fields.group(3))));
            }
            TopicPartition marked = line.endsWith(SHORTENED)
                    ? TopicPartition.parse(line.substring(0, line.length() - SHORTENED.length()))
                    : null;
            if (marked != null) {
                inventory.shortened.add(marked);
            }
        }
        inventory.samePageCache = !lines.isEmpty() && lines.get(0).equals(disk.pageCacheId());
        inventory.outdated = !inventory.samePageCache || lines.size() != inventory.logs.size() + 1;
        return inventory;
    }

    /** Durably makes the next start report the log as missing. The directory must be locked, and not open. */
    static void markShortened(Disk disk, Path root, TopicPartition partition) throws IOException {
        Path file = root.resolve(FILE);
        String text = disk.exists(file) ? new String(disk.readAll(file), StandardCharsets.UTF_8) : "";
        disk.replace(file, (text + "\n" + partition.directoryName() + SHORTENED).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Removes the logs that are gone from the list, and returns those that may have had records. The file lists them until it is
     * {@linkplain #rewrite rewritten}, so a start that fails before it has told the cluster finds them again.
     *
     * @param cleanShutdown whether every log with records has a recovery point
     */
    List<MissingLog> removeMissing(OffsetCheckpoint recoveryPoints, OffsetCheckpoint logStarts, boolean cleanShutdown) {
        Set<TopicPartition> expected = new TreeSet<>(Comparator.comparing(TopicPartition::directoryName));
        expected.addAll(logs.keySet());
        expected.addAll(recoveryPoints.aboveZero());
        expected.addAll(shortened);
        List<MissingLog> missing = new ArrayList<>();
        for (TopicPartition partition : expected) {
            if (shortened.contains(partition)) {
                missing.add(new MissingLog(partition, topicId(partition)));
                outdated = true;
                continue;
            }
            // A crash can leave a directory without segments, if all of its records lay below the log start offset.
            long explained = logStarts.get(partition);
            try {
                if (disk.list(root.resolve(partition.directoryName())).stream()
                        .anyMatch(name -> LogFiles.offsetOf(name, LogFiles.LOG) >= 0)) {
                    continue;
                }
            } catch (NoSuchFileException | NotDirectoryException gone) {
                explained = 0;
            } catch (IOException e) {
                // Opening the log fails in the same way, takes this partition alone offline, and logs the cause.
                LOG.log(System.Logger.Level.DEBUG, "Cannot list the files of " + partition, e);
                continue;
            }
            if (recoveryPoints.get(partition) > explained
                    || (samePageCache && !cleanShutdown && logs.containsKey(partition))) {
                UUID listed = topicId(partition);
                missing.add(new MissingLog(partition, listed == null ? recoveryPoints.topicId(partition) : listed));
            }
            logs.remove(partition);
            outdated = true;
        }
        return List.copyOf(missing);
    }

    /** The topic whose log was last opened under this name; null if there is none. */
    @Nullable
    UUID topicId(TopicPartition partition) {
        Entry entry = logs.get(partition);
        return entry == null ? null : entry.topicId();
    }

    /** Whether no power loss can have dropped lines. */
    boolean isComplete() {
        return samePageCache;
    }

    /** Whether the log had more segments than this at its last checkpoint. */
    boolean hadMoreSegments(TopicPartition partition, int segments) {
        Entry entry = logs.get(partition);
        return entry != null && entry.segments() > segments;
    }

    /** Whether {@link #rewrite} is due before the next {@link #put}. */
    boolean needsRewrite() {
        return outdated || obsoleteLines > Math.max(OBSOLETE_LINES_MIN, logs.size());
    }

    void rewrite() {
        outdated = false;
        obsoleteLines = 0;
        StringBuilder text = new StringBuilder(disk.pageCacheId());
        logs.forEach((partition, entry) -> text.append(line(partition, entry)));
        try {
            disk.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            warnOnce(e);
        }
    }

    /** Lists an open log, or updates its line. A failure is only logged, because a log must open on a full disk. */
    void put(TopicPartition partition, UUID topicId, int segments) {
        Entry entry = new Entry(topicId, segments < COUNTED_SEGMENTS_MIN ? 0 : segments);
        Entry before = logs.put(partition, entry);
        if (entry.equals(before)) {
            return;
        }
        obsoleteLines += before == null ? 0 : 1;
        try (DiskFile out = disk.openOrCreate(file)) {
            out.write(out.size(), ByteBuffer.wrap(line(partition, entry).getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            warnOnce(e);
        }
    }

    /** The line stays in the file until it is rewritten. Its topic id tells it from a later topic of the same name. */
    void remove(TopicPartition partition) {
        if (logs.remove(partition) != null) {
            obsoleteLines++;
        }
    }

    /** Begins with the line feed, so that a torn line does not spoil the next one. */
    private static String line(TopicPartition partition, Entry entry) {
        return "\n" + partition.directoryName() + " " + Base64Uuid.encode(entry.topicId()) + " " + entry.segments();
    }

    private void warnOnce(IOException e) {
        LOG.log(
                warned ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                "Cannot write {0}: {1}. The next start may not notice if the files of a new partition are gone.",
                file,
                e.toString());
        warned = true;
    }
}
