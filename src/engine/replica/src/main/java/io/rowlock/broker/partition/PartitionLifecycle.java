package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.storage.CompactionState;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.ports.DiskFullException;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings one replica online, takes it offline, and closes or deletes it. Reports to the cluster whether the replica is online.
 * Confined to the partition's owner.
 */
final class PartitionLifecycle {

    private static final System.Logger LOG = System.getLogger(PartitionLifecycle.class.getName());

    /** The delay between attempts to open a log on a full disk. */
    private static final Duration REOPEN_DELAY = Duration.ofSeconds(5);

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final RoleManager roles;
    private final CompactionState compaction;

    /** Whether a full disk is the only reason that the replica is offline. */
    private boolean offlineForDiskSpace;

    PartitionLifecycle(
            Partition partition,
            ReplicaEnvironment environment,
            ReplicaLog log,
            PublishedView published,
            RoleManager roles,
            CompactionState compaction) {
        this.partition = partition;
        this.environment = environment;
        this.log = log;
        this.published = published;
        this.roles = roles;
        this.compaction = compaction;
    }

    /**
     * Starts serving the opened log.
     *
     * @param highWatermark the checkpointed high watermark, which may lie outside the recovered log
     */
    void onLogOpened(PartitionLog opened, long highWatermark) {
        partition.owner().assertOwned();
        if (isOffline()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Partition {0} is no longer offline: the disk has space again",
                    partition);
        }
        log.attach(opened);
        long withinLog = Math.max(
                opened.view().logStartOffset(),
                Math.min(highWatermark, opened.view().logEndOffset()));
        published.publishToFollowers(partition, published.get().withHighWatermark(withinLog));
        partition.updateRole();
        reportConditionIfChanged();
        opened.repair()
                .damage()
                .listen((base, finding) -> environment.damage().listener().onDamage(partition, base, finding));
    }

    /**
     * Keeps the replica offline until {@link #onLogOpened}, because the disk is too full to open its log. Logs only the first attempt.
     *
     * @param retry opens the log again; runs after a delay, unless the replica is closed or deleted by then
     */
    void onOpenFailedForDiskSpace(DiskFullException cause, Runnable retry) {
        partition.owner().assertOwned();
        partition.setOfflineCause("cannot open its log: " + OutageLogger.reason(cause)
                + ". It opens when the disk has free space and inodes");
        if (!isOffline()) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Partition {0} is offline: the disk is too full to open its log: {1}. Add disk space, or "
                            + "reassign partitions to other nodes. The log opens automatically once there is space.",
                    partition,
                    cause.getMessage());
            stopServing(Status.OFFLINE, "the partition is offline on this node: its disk is full");
            offlineForDiskSpace = true;
            reportConditionIfChanged();
        }
        partition.schedule(REOPEN_DELAY, () -> {
            if (!roles.isClosing() && !published.get().status().isTerminal()) {
                retry.run();
            }
        });
    }

    /**
     * Takes the replica offline and logs an error, because the disk or the log's content cannot be trusted.
     *
     * @param what the failure, such as "cannot sync"
     */
    void fail(String what, Throwable cause) {
        partition.owner().assertOwned();
        String reason = what + ": " + OutageLogger.reason(cause);
        partition.setOfflineCause(reason);
        LOG.log(
                System.Logger.Level.ERROR,
                "Partition {0} is offline: {1}. {2}",
                partition,
                reason,
                cause instanceof CorruptLogException corrupt
                        ? corrupt.advice()
                        : "Check the disk, then restart the node to recover the partition.");
        LOG.log(System.Logger.Level.DEBUG, "Cause", cause);
        PartitionLog broken = stopServing(Status.OFFLINE, "the partition is offline on this node: " + what);
        if (broken != null) {
            whenFilesUnused(() -> closeLog(broken, false));
        }
        offlineForDiskSpace = false;
        if (!roles.isClosing()) {
            // Reported even if the replica is listed as offline, because that report may have been DISK_FULL.
            report(ReplicaCondition.FAILED);
        }
    }

    /** Reports whether the replica is online, if the metadata says the opposite. */
    void reportConditionIfChanged() {
        if (roles.isClosing() || isOffline() == roles.isListedOffline()) {
            return;
        }
        if (isOffline()) {
            report(offlineForDiskSpace ? ReplicaCondition.DISK_FULL : ReplicaCondition.FAILED);
        } else if (log.log() != null) {
            report(ReplicaCondition.ONLINE);
        }
    }

    private boolean isOffline() {
        return published.get().status() == Status.OFFLINE;
    }

    private void report(ReplicaCondition condition) {
        environment.reports().report(partition.key().id(), condition);
    }

    /**
     * Rejects new appends. Writes, syncs and acknowledges the pending ones, and then closes the log.
     *
     * @param done receives the log's checkpoint, or null if the log needs recovery at the next start
     */
    void close(Consumer<@Nullable Checkpoint> done) {
        partition.writeAndSync();
        roles.beginClose();
        whenFilesUnused(() -> {
            // The sync pool syncs many partitions in parallel. Closing the log on the owner would sync them one by one.
            log.syncForClose();
            log.whenNotSyncing(() -> finishClose(done));
        });
    }

    private void finishClose(Consumer<@Nullable Checkpoint> done) {
        PartitionLog current = log.log();
        Checkpoint checkpoint = null;
        if (current != null && closeLog(current, true)) {
            roles.onLogAdvanced();
            checkpoint = Checkpoint.of(current, published.get().highWatermark());
        }
        stopServing(Status.CLOSED, "the node is stopping");
        done.accept(checkpoint);
    }

    /** Stops serving the replica permanently. Runs {@code done} when its files can be removed. */
    void delete(Status status, String reason, Runnable done) {
        partition.owner().assertOwned();
        PartitionLog last = stopServing(status, reason);
        whenFilesUnused(() -> {
            if (last != null) {
                closeLog(last, false);
            }
            done.run();
        });
    }

    /** Stops compaction, and runs {@code task} when neither a compaction nor a sync uses the log's files. */
    private void whenFilesUnused(Runnable task) {
        compaction.stopThen(() -> log.whenNotSyncing(task));
    }

    /** Returns the log for the caller to close, or null if it was not open. */
    private @Nullable PartitionLog stopServing(Status status, String reason) {
        PartitionLog last = log.detach();
        roles.end(status.error(), reason);
        published.publish(partition, published.get().with(status));
        return last;
    }

    private boolean closeLog(PartitionLog current, boolean clean) {
        try {
            current.close(clean);
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Partition {0} was not closed cleanly and will be recovered at the next start: {1}",
                    partition,
                    e.getMessage());
            return false;
        }
    }
}
