package io.rowlock.broker.partition.maintenance;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLogManager;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Periodically checkpoints each log's recovery point and high watermark, so that recovery after a crash scans only
 * newer data. Runs one round at a time.
 *
 * <p>A round spreads its syncs over time. A thousand partitions would otherwise sync their indexes at once, and delay
 * the journal.
 */
public final class Checkpointer {

    private static final System.Logger LOG = System.getLogger(Checkpointer.class.getName());

    private static final Checkpoint NOTHING = new Checkpoint(0, 0, 0, 0);

    /** The time between the syncs of a round. */
    static final Duration STEP = Duration.ofMillis(20);

    private final ReplicaManager partitions;
    private final PartitionLogManager logs;
    private final Scheduler scheduler;
    private final Executor diskPool;
    private final Duration interval;
    private final OutageLogger outage;
    /** The checkpoints that were written last. */
    private final Map<PartitionKey, Checkpoint> written = new ConcurrentHashMap<>();

    private volatile boolean stopped;

    public Checkpointer(
            ReplicaManager partitions,
            PartitionLogManager logs,
            Clock clock,
            Scheduler scheduler,
            Executor diskPool,
            Duration interval) {
        this.outage = new OutageLogger(clock, LOG, "Writing the checkpoints that shorten the recovery after a crash")
                .periodic();
        this.partitions = partitions;
        this.logs = logs;
        this.scheduler = scheduler;
        this.diskPool = diskPool;
        this.interval = interval;
    }

    public void start() {
        scheduler.schedule(interval, this::runRound);
    }

    /** Starts no further round. */
    public void stop() {
        stopped = true;
    }

    private void runRound() {
        if (stopped) {
            return;
        }
        List<Partition> all = partitions.all().toList();
        written.keySet().retainAll(all.stream().map(Partition::key).collect(Collectors.toSet()));
        Map<PartitionKey, Checkpoint> checkpoints = new ConcurrentHashMap<>();
        List<Partition> unsynced = new ArrayList<>();
        for (Partition partition : all) {
            PartitionView view = partition.view();
            LogSnapshot log = view.snapshot();
            if (log != null && log.holdsIndexes()) {
                partition
                        .owner()
                        .execute(partition, () -> partition.maintenance().releaseIndexesIfIdle());
            }
            if (log != null && needsCheckpointSync(partition, log)) {
                unsynced.add(partition);
            } else if (log != null && hasAdvanced(partition.key(), log.checkpoint(view.highWatermark()))) {
                checkpoints.put(partition.key(), log.checkpoint(view.highWatermark()));
            }
        }
        new Round(unsynced, checkpoints).requestFrom(0);
    }

    /**
     * Whether to sync in order to advance the recovery point. If appends do not wait for syncs, it advances only when a
     * segment rolls.
     */
    private static boolean needsCheckpointSync(Partition partition, LogSnapshot log) {
        return partition.settings().flushPolicy().syncBeforeAck()
                && log.checkpoint(0).recoveryPoint() < log.endOffset();
    }

    private boolean hasAdvanced(PartitionKey key, Checkpoint checkpoint) {
        Checkpoint last = written.get(key);
        // After a truncation, or in a re-created log, offsets that were already checkpointed are written again.
        Checkpoint before = last == null || last.truncationCount() != checkpoint.truncationCount() ? NOTHING : last;
        return checkpoint.recoveryPoint() > before.recoveryPoint()
                || checkpoint.highWatermark() > before.highWatermark();
    }

    /**
     * Spreads the syncs over up to half of the interval. A thousand partitions would otherwise make three thousand syncs at once, and
     * the journal's would wait behind them.
     */
    private final class Round {
        private final List<Partition> unsynced;
        private final Map<PartitionKey, Checkpoint> checkpoints;
        private final int perStep;

        /** Counts the results that are missing, and one more until all are requested. */
        private final AtomicInteger missing;

        Round(List<Partition> unsynced, Map<PartitionKey, Checkpoint> checkpoints) {
            this.unsynced = unsynced;
            this.checkpoints = checkpoints;
            this.perStep = 1 + (int) (unsynced.size() / Math.max(1, interval.dividedBy(STEP) / 2));
            this.missing = new AtomicInteger(unsynced.size() + 1);
        }

        void requestFrom(int first) {
            int end = Math.min(unsynced.size(), first + perStep);
            for (Partition partition : unsynced.subList(first, end)) {
                partition
                        .owner()
                        .execute(
                                partition,
                                () -> partition.maintenance().checkpoint(checkpoint -> {
                                    if (checkpoint != null) {
                                        checkpoints.put(partition.key(), checkpoint);
                                    }
                                    countDown();
                                }));
            }
            if (end == unsynced.size()) {
                countDown();
            } else {
                scheduler.schedule(STEP, () -> {
                    if (!stopped) {
                        requestFrom(end);
                    }
                });
            }
        }

        private void countDown() {
            if (missing.decrementAndGet() == 0) {
                diskPool.execute(this::finish);
            }
        }

        private void finish() {
            write(checkpoints);
            logs.checkpointJournalSoon();
            logs.closeIdleFiles();
            Duration spread = STEP.multipliedBy(Math.max(0, unsynced.size() - 1) / perStep);
            scheduler.schedule(interval.minus(spread), Checkpointer.this::runRound);
        }
    }

    private void write(Map<PartitionKey, Checkpoint> checkpoints) {
        try {
            if (!checkpoints.isEmpty()) {
                logs.writeCheckpoints(checkpoints);
                written.putAll(checkpoints);
            }
            outage.succeeded();
        } catch (IOException e) {
            outage.failed(e);
        }
    }
}
