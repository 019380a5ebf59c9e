package io.rowlock.log.directory;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.TopicPartition;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One offset per partition, with the id of the topic that it belongs to, persisted in a {@link CheckpointFile}. Not thread-safe. */
final class OffsetCheckpoint {

    private final Disk disk;
    private final Path file;
    private final Map<TopicPartition, Long> offsets;
    private final Map<TopicPartition, UUID> topicIds;

    /**
     * The partitions whose line in the file is stale. The file is rewritten before a log of such a name is opened
     * again. Rewriting it for each deleted partition would be slow for a topic with thousands.
     */
    private final Set<TopicPartition> removed = new HashSet<>();

    /** Whether an offset was lowered here but may still be higher in the file, because the write failed. */
    private boolean loweredUnwritten;

    private OffsetCheckpoint(Disk disk, Path file, CheckpointFile.Content content) {
        this.disk = disk;
        this.file = file;
        this.offsets = new HashMap<>(content.offsets());
        this.topicIds = new HashMap<>(content.topicIds());
    }

    /** Throws {@link CorruptLogException} if the file is malformed. */
    static OffsetCheckpoint load(Disk disk, Path file) throws IOException {
        return new OffsetCheckpoint(disk, file, CheckpointFile.readContent(disk, file));
    }

    static OffsetCheckpoint empty(Disk disk, Path file) {
        return new OffsetCheckpoint(disk, file, CheckpointFile.Content.EMPTY);
    }

    /** Returns 0 for an unknown partition. */
    long get(TopicPartition partition) {
        return offsets.getOrDefault(partition, 0L);
    }

    /** Null if the line is from release 1.2.0 or an earlier one, and the log has not been opened since. */
    @Nullable
    UUID topicId(TopicPartition partition) {
        return topicIds.get(partition);
    }

    /** Gives the partition's offset to this topic, unless it is another topic's. That one is removed. */
    void assign(TopicPartition partition, UUID topicId) {
        if (!topicIds.getOrDefault(partition, topicId).equals(topicId)) {
            remove(partition);
        }
        topicIds.put(partition, topicId);
    }

    /** The partitions whose offset is above 0. */
    Set<TopicPartition> aboveZero() {
        Set<TopicPartition> partitions = new HashSet<>(offsets.keySet());
        partitions.removeIf(partition -> get(partition) == 0);
        return partitions;
    }

    void writeIfAnyRemoved() throws IOException {
        if (!removed.isEmpty()) {
            write();
        }
    }

    /** Takes effect on disk with the next {@link #write()}. */
    void put(TopicPartition partition, long offset) {
        offsets.put(partition, offset);
    }

    /** Like {@link #put}, but never lowers the offset. */
    void raise(TopicPartition partition, long offset) {
        offsets.merge(partition, offset, Math::max);
    }

    /** Writes and syncs the file. */
    void write() throws IOException {
        // 0 is the default. Omitting it keeps the file small with thousands of partitions.
        Map<TopicPartition, Long> known = new HashMap<>(offsets);
        known.values().removeIf(offset -> offset == 0);
        CheckpointFile.write(disk, file, new CheckpointFile.Content(known, topicIds));
        removed.clear();
        loweredUnwritten = false;
    }

    /** Lowers the offsets that are above these, durably. */
    void lower(Map<TopicPartition, Long> limits) throws IOException {
        for (Map.Entry<TopicPartition, Long> limit : limits.entrySet()) {
            Long current = offsets.get(limit.getKey());
            if (current != null && current > limit.getValue()) {
                offsets.put(limit.getKey(), limit.getValue());
                loweredUnwritten = true;
            }
        }
        if (loweredUnwritten) {
            write();
        }
    }

    /** Removes a partition. The file is updated by {@link #writeIfRemoved} at the latest. */
    void remove(TopicPartition partition) {
        topicIds.remove(partition);
        if (offsets.remove(partition) != null) {
            removed.add(partition);
        }
    }

    /** Removes the partitions that have no directory. A crash can leave their lines in the file. */
    void retainOnly(Set<String> directoryNames) {
        for (TopicPartition partition : List.copyOf(offsets.keySet())) {
            if (!directoryNames.contains(partition.directoryName())) {
                remove(partition);
            }
        }
    }

    /** Writes the file if it has a stale line for the partition, so that a new log cannot inherit it after a crash. */
    void writeIfRemoved(TopicPartition partition) throws IOException {
        if (removed.contains(partition)) {
            write();
        }
    }
}
