package io.rowlock.log.directory;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.TopicPartition;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The 4 offset checkpoints of a data directory, and the operations that span several of them. Not thread-safe. */
record LogCheckpoints(
        OffsetCheckpoint recoveryPoints,
        OffsetCheckpoint logStarts,
        OffsetCheckpoint cleaner,
        OffsetCheckpoint highWatermarks) {

    private static final System.Logger LOG = System.getLogger(LogCheckpoints.class.getName());

    /** Loads the files. A damaged or unreadable one counts as empty, and a warning names the consequence. */
    static LogCheckpoints load(Disk disk, Path root) throws IOException {
        return new LogCheckpoints(
                loadOrEmpty(
                        disk,
                        root.resolve("recovery-point-offset-checkpoint"),
                        "After a crash, every log is checked from its start"),
                loadOrEmpty(
                        disk,
                        root.resolve(CheckpointFile.LOG_STARTS),
                        "Each log starts with its first segment, so records deleted from that segment are readable again"),
                loadOrEmpty(
                        disk,
                        root.resolve("cleaner-offset-checkpoint"),
                        "Compaction starts from the beginning of each log"),
                loadOrEmpty(
                        disk,
                        root.resolve("replication-offset-checkpoint"),
                        "High watermarks are restored once the replicas have fetched"));
    }

    private static OffsetCheckpoint loadOrEmpty(Disk disk, Path file, String consequence) throws IOException {
        try {
            return OffsetCheckpoint.load(disk, file);
        } catch (CorruptLogException | AccessDeniedException e) {
            String problem = e instanceof CorruptLogException ? e.getMessage() : file + " is not readable";
            LOG.log(System.Logger.Level.WARNING, "{0}. {1}.", problem, consequence);
            return OffsetCheckpoint.empty(disk, file);
        }
    }

    /** Takes effect on disk with the next {@link #write()}. */
    void put(TopicPartition partition, LogDirectory.Checkpoint checkpoint) {
        recoveryPoints.put(partition, checkpoint.recoveryPoint());
        highWatermarks.put(partition, checkpoint.highWatermark());
        // The log start offset may have been raised since the checkpoint was taken. Only lower() may reduce it.
        logStarts.raise(partition, checkpoint.logStartOffset());
    }

    /** Writes and syncs the files that {@link #put} changes. */
    void write() throws IOException {
        logStarts.write();
        recoveryPoints.write();
        highWatermarks.write();
    }

    /** Durably lowers the recovery points to {@code recoveryLimits}, and all other offsets to {@code limits}. */
    void lower(Map<TopicPartition, Long> recoveryLimits, Map<TopicPartition, Long> limits) throws IOException {
        recoveryPoints.lower(recoveryLimits);
        logStarts.lower(limits);
        cleaner.lower(limits);
        highWatermarks.lower(limits);
    }

    /** Durably raises a log start offset. */
    void raiseLogStart(TopicPartition partition, long offset) throws IOException {
        logStarts.raise(partition, offset);
        logStarts.write();
    }

    /** See {@link OffsetCheckpoint#assign}. */
    void assign(TopicPartition partition, UUID topicId) {
        all().forEach(checkpoint -> checkpoint.assign(partition, topicId));
    }

    /** Removes a partition. The files are updated by {@link #writeIfRemoved} at the latest. */
    void remove(TopicPartition partition) {
        all().forEach(checkpoint -> checkpoint.remove(partition));
    }

    /** Removes the offsets of missing logs, and of partitions that have none of these directories. */
    void removeStale(List<MissingLog> missingLogs, Set<String> directoryNames) {
        for (MissingLog missing : missingLogs) {
            // A directory that still exists keeps its log start offset.
            recoveryPoints.remove(missing.partition());
            cleaner.remove(missing.partition());
            highWatermarks.remove(missing.partition());
        }
        all().forEach(checkpoint -> checkpoint.retainOnly(directoryNames));
    }

    /** Writes the files that have a stale line for the partition. Call it before the partition's log is opened. */
    void writeIfRemoved(TopicPartition partition) throws IOException {
        for (OffsetCheckpoint checkpoint : all()) {
            checkpoint.writeIfRemoved(partition);
        }
    }

    private List<OffsetCheckpoint> all() {
        return List.of(logStarts, recoveryPoints, cleaner, highWatermarks);
    }
}
