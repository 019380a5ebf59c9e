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
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Periodically checkpoints each log's recovery point and high watermark, so that recovery after a crash scans only
 * newer data. Runs one round at a time.
 */
public final class Checkpointer {

    private static final System.Logger LOG = System.getLogger(Checkpointer.class.getName());

    private static final Checkpoint NOTHING = new Checkpoint(0, 0, 0, 0);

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
        AtomicInteger missing = new AtomicInteger(1);
        Runnable onResult = () -> {
            if (missing.decrementAndGet() == 0) {
                diskPool.execute(() -> finishRound(checkpoints));
            }
        };
        for (Partition partition : all) {
            PartitionView view = partition.view();
            LogSnapshot log = view.snapshot();
            if (log != null && log.holdsIndexes()) {
                partition
                        .owner()
                        .execute(partition, () -> partition.maintenance().releaseIndexesIfIdle());
            }
            if (log != null && needsCheckpointSync(partition, log)) {
                missing.incrementAndGet();
                requestCheckpoint(partition, checkpoints, onResult);
            } else if (log != null && hasAdvanced(partition.key(), log.checkpoint(view.highWatermark()))) {
                checkpoints.put(partition.key(), log.checkpoint(view.highWatermark()));
            }
        }
        onResult.run();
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

    private static void requestCheckpoint(
            Partition partition, Map<PartitionKey, Checkpoint> checkpoints, Runnable onResult) {
        Consumer<@Nullable Checkpoint> callback = checkpoint -> {
            if (checkpoint != null) {
                checkpoints.put(partition.key(), checkpoint);
            }
            onResult.run();
        };
        partition.owner().execute(partition, () -> partition.maintenance().checkpoint(callback));
    }

    private void finishRound(Map<PartitionKey, Checkpoint> checkpoints) {
        write(checkpoints);
        logs.checkpointJournalSoon();
        logs.closeIdleFiles();
        scheduler.schedule(interval, this::runRound);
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
