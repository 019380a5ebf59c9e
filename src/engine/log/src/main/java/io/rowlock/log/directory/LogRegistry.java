package io.rowlock.log.directory;

import io.rowlock.log.LogOpenContext;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.journal.Journal;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Keeps the checkpoints and the inventory of a data directory consistent with its open logs. Thread-safe, and not on a hot path. */
public final class LogRegistry {

    private static final System.Logger LOG = System.getLogger(LogDirectory.class.getName());

    /** The longest checkpoint line: a topic name of 249 characters, 2 numbers, a checksum, 3 spaces and a line feed. */
    private static final int CHECKPOINT_LINE_BYTES = 249 + 10 + 19 + 9 + 4;

    /** The line before it, with the topic id and a checksum. */
    private static final int TOPIC_ID_LINE_BYTES = 40;

    /** More truncations than an open log ever has, so that the counters of different logs never overlap. */
    private static final long TRUNCATIONS_PER_LOG = 1L << 32;

    /** Guarded by this, like all other mutable state. */
    private final LogCheckpoints checkpoints;

    private final SpareSpace spare;

    private final PartitionInventory inventory;

    private final List<MissingLog> missingLogs;

    /** The logs that this process has opened. The last clean shutdown no longer applies to them. */
    private final Set<TopicPartition> opened = new HashSet<>();

    /** The most recently opened log of each partition. Its truncation count reveals stale checkpoints. */
    private final Map<TopicPartition, PartitionLog> logs = new HashMap<>();

    /** Whether a deleted log has left {@link #opened}. Any log outside the inventory may then have been open before. */
    private boolean forgotAny;

    private long openings;

    private final Disk disk;
    private final boolean wasShutDownCleanly;

    LogRegistry(Disk disk, Path root, boolean wasShutDownCleanly) throws IOException {
        this.disk = disk;
        this.wasShutDownCleanly = wasShutDownCleanly;
        this.checkpoints = LogCheckpoints.load(disk, root);
        this.spare = SpareSpace.open(disk, root);
        this.inventory = PartitionInventory.read(disk, root);
        this.missingLogs =
                inventory.removeMissing(checkpoints.recoveryPoints(), checkpoints.logStarts(), wasShutDownCleanly);
    }

    List<MissingLog> missingLogs() {
        return missingLogs;
    }

    synchronized void removeStale(Set<String> directoryNames) {
        checkpoints.removeStale(missingLogs, directoryNames);
    }

    synchronized boolean hasOpenedAny() {
        return openings > 0;
    }

    /** Call it before the log is opened, once its directory is known to belong to this topic. It drops other topics' checkpoints. */
    synchronized void assign(TopicPartition partition, UUID topicId) {
        checkpoints.assign(partition, topicId);
    }

    synchronized LogOpenContext beforeOpen(TopicPartition partition, boolean acknowledgedUnsynced, Journal journal)
            throws IOException {
        rewriteInventoryIfDue();
        checkpoints.writeIfRemoved(partition);
        return new LogOpenContext(
                opened.add(partition) && wasShutDownCleanly && (!forgotAny || inventory.topicId(partition) != null),
                acknowledgedUnsynced,
                checkpoints.recoveryPoints().get(partition),
                checkpoints.logStarts().get(partition),
                (recoveryPoint, logStart) ->
                        lowerCheckpoints(Map.of(partition, recoveryPoint), Map.of(partition, logStart)),
                TRUNCATIONS_PER_LOG * openings++,
                journal);
    }

    void afterOpen(TopicPartition partition, UUID topicId, PartitionLog log) throws IOException {
        rejectGaps(partition, log);
        synchronized (this) {
            logs.put(partition, log);
            checkpoints.assign(partition, topicId);
            inventory.put(partition, topicId, log.view().segmentCount());
        }
    }

    synchronized @Nullable UUID listedTopicId(TopicPartition partition) {
        return inventory.topicId(partition);
    }

    /** Like {@link #listedTopicId}, but null if a power loss may have dropped a later line, together with that log's own topic id. */
    synchronized @Nullable UUID certainTopicId(TopicPartition partition) {
        UUID checkpointed = checkpoints.recoveryPoints().get(partition) > 0
                ? checkpoints.recoveryPoints().topicId(partition)
                : null;
        if (checkpointed != null && inventory.topicId(partition) == null) {
            return checkpointed;
        }
        return inventory.isComplete() || checkpoints.recoveryPoints().get(partition) > 0
                ? inventory.topicId(partition)
                : null;
    }

    /** Closes the log and throws if segments were removed from its middle. */
    private void rejectGaps(TopicPartition partition, PartitionLog log) throws IOException {
        synchronized (this) {
            if (!inventory.hadMoreSegments(partition, log.view().segmentCount())) {
                return;
            }
        }
        try {
            SegmentGaps.requireNone(disk, log.directory(), log.view());
        } catch (IOException e) {
            log.close(false);
            throw e;
        }
    }

    /** Writes the recovery points first. One without an inventory line would apply to the next topic of that name. */
    private void rewriteInventoryIfDue() throws IOException {
        if (inventory.needsRewrite()) {
            try {
                checkpoints.recoveryPoints().writeIfAnyRemoved();
            } catch (DiskFullException e) {
                LOG.log(System.Logger.Level.DEBUG, "The inventory is rewritten once the disk has space", e);
                return;
            }
            inventory.rewrite();
        }
    }

    /** The checkpointed high watermark. It can exceed the log end offset if the log has lost its tail since. */
    public synchronized long highWatermark(TopicPartition partition) {
        return checkpoints.highWatermarks().get(partition);
    }

    /**
     * Durably updates the checkpoints of these partitions. Skips a log that was truncated or reopened since its offsets
     * were read. Blocks on the disk.
     */
    public synchronized void writeCheckpoints(Map<TopicPartition, Checkpoint> updates) throws IOException {
        updates.forEach((partition, checkpoint) -> {
            if (wasTruncatedSince(partition, checkpoint.truncationCount())) {
                return;
            }
            checkpoints.put(partition, checkpoint);
            PartitionLog log = logs.get(partition);
            UUID topicId = inventory.topicId(partition);
            if (log != null && topicId != null) {
                inventory.put(partition, topicId, log.view().segmentCount());
            }
        });
        checkpoints.write();
        rewriteInventoryIfDue();
        spare.reserve((long) opened.size() * (CHECKPOINT_LINE_BYTES + TOPIC_ID_LINE_BYTES));
    }

    /**
     * A truncation increments the count before it lowers the checkpoints, so it also lowers a write that passed this
     * check.
     */
    private boolean wasTruncatedSince(TopicPartition partition, long truncationCount) {
        PartitionLog log = logs.get(partition);
        return log != null && log.truncationCount() != truncationCount;
    }

    /** The offset up to which the partition is compacted, or 0. */
    public synchronized long cleanedUntil(TopicPartition partition) {
        return checkpoints.cleaner().get(partition);
    }

    /** Durably records the offset at which the partition's next compaction starts. */
    public synchronized void writeCleanerCheckpoint(TopicPartition partition, long offset) throws IOException {
        checkpoints.cleaner().put(partition, offset);
        checkpoints.cleaner().write();
    }

    /**
     * Durably raises the checkpointed log start offsets. Skips a log that was truncated since, because it may now end
     * below the offset, and recovery would then empty it. Blocks on the disk.
     *
     * <p>Segments may be deleted only after this write, so on a full disk it uses the {@link SpareSpace}.
     */
    public synchronized void raiseLogStarts(List<LogStartUpdate> starts) throws IOException {
        for (LogStartUpdate start : starts) {
            if (!wasTruncatedSince(start.partition(), start.truncationCount())) {
                checkpoints.logStarts().raise(start.partition(), start.offset());
            }
        }
        spare.useIfFull(checkpoints.logStarts()::write);
    }

    /** As {@link PartitionLog#saveEvictedProducers}. It precedes an eviction, so on a full disk it uses the {@link SpareSpace}. */
    public void saveEvictedProducers(PartitionLog log, byte[] snapshot, long offset, long truncationCount)
            throws IOException {
        try {
            log.saveEvictedProducers(snapshot, offset, truncationCount);
        } catch (DiskFullException e) {
            synchronized (this) {
                spare.useIfFull(() -> log.saveEvictedProducers(snapshot, offset, truncationCount));
            }
        }
    }

    /** Durably lowers the checkpoints to these offsets. One call prepares the truncation of many logs. */
    public void lowerCheckpoints(Map<TopicPartition, Long> offsets) throws IOException {
        lowerCheckpoints(offsets, offsets);
    }

    private synchronized void lowerCheckpoints(
            Map<TopicPartition, Long> recoveryLimits, Map<TopicPartition, Long> limits) throws IOException {
        spare.useIfFull(() -> checkpoints.lower(recoveryLimits, limits));
    }

    /** Removes the partition's checkpoints, so that a new log of the same name does not inherit them. */
    synchronized void removeState(TopicPartition partition) {
        checkpoints.remove(partition);
        logs.remove(partition);
        forgotAny |= opened.remove(partition);
        inventory.remove(partition);
    }
}
