package io.rowlock.broker.partition.maintenance;

import io.rowlock.broker.partition.LogStartOffsetManager;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.remote.RemoteRange;
import io.rowlock.broker.partition.reporting.RetentionReporter;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.retention.ExpiryCheck;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.log.retention.TimestampValidationMarker;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Periodically deletes the segments that are past retention. The check runs on a pool thread and reads the published
 * views, so a partition with nothing to delete costs its owner nothing. Runs one round at a time.
 */
public final class RetentionTask {

    /** Limits the length of one task, because the pool is shared. */
    static final int PARTITIONS_PER_TASK = 500;

    private static final System.Logger LOG = System.getLogger(RetentionTask.class.getName());

    private final ReplicaManager partitions;
    private final LogDirectory directory;
    private final LogStartOffsetManager starts;
    private final DiskReserve reserve;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor readers;
    private final RetentionReporter reporter;
    private final Duration interval;
    private volatile boolean stopped;

    /** @param readers a pool that may block on long reads */
    public RetentionTask(
            ReplicaManager partitions,
            LogDirectory directory,
            LogStartOffsetManager starts,
            DiskReserve reserve,
            Clock clock,
            Scheduler scheduler,
            Executor readers,
            RetentionReporter reporter,
            Duration interval) {
        this.partitions = partitions;
        this.directory = directory;
        this.starts = starts;
        this.reserve = reserve;
        this.clock = clock;
        this.scheduler = scheduler;
        this.readers = readers;
        this.reporter = reporter;
        this.interval = interval;
    }

    /** Starts the first round after {@code delay}. */
    public void start(Duration delay) {
        scheduler.schedule(delay, this::runRound);
    }

    /** Starts no further round. */
    public void stop() {
        stopped = true;
    }

    private void runRound() {
        if (!stopped) {
            readers.execute(() -> new Round().checkFrom(0));
        }
    }

    /** One pass over all partitions. Its tasks run one after the other. */
    private final class Round {
        private final List<Partition> all = partitions.all().toList();
        private final long validatedSince =
                TimestampValidationMarker.validatedSince(directory.disk(), directory.root());
        private final List<CompletableFuture<Void>> changes = new ArrayList<>();
        private boolean incomplete;

        void checkFrom(int from) {
            int to = Math.min(all.size(), from + PARTITIONS_PER_TASK);
            for (Partition partition : all.subList(from, to)) {
                if (!stopped) {
                    check(partition);
                }
            }
            if (to < all.size()) {
                readers.execute(() -> checkFrom(to));
            } else {
                CompletionStage<Void> done = CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new));
                done.thenComposeAsync(applied -> reporter.report(), readers).thenRun(this::end);
            }
        }

        /** Starts deleting the segments that are not kept. The future that it adds never fails. */
        private void check(Partition partition) {
            PartitionView view = partition.view();
            LogSnapshot log = view.snapshot();
            if (log == null) {
                return;
            }
            RetentionConfig retention = limitsOf(partition, view);
            ExpiryCheck expiry = new ExpiryCheck(validatedSince);
            try {
                long firstRetained = partition.settings().remote().tiered()
                        ? firstLocalOffset(partition, view, log, expiry)
                        : log.firstRetainedOffset(retention, view.highWatermark(), clock.wallMillis(), expiry);
                incomplete |= expiry.isIncomplete();
                if (firstRetained != log.firstSegmentOffset()) {
                    changes.add(starts.dropSegmentsBefore(partition, log, firstRetained)
                            .toCompletableFuture()
                            .exceptionally(failure -> {
                                logFailure(partition, failure);
                                return null;
                            }));
                }
            } catch (IOException | RuntimeException e) {
                if (partition.view().snapshot() == log) {
                    logFailure(partition, e);
                }
            }
        }

        /**
         * A follower adopts the leader's log start, because its own defaults or clock may expire records that the leader retains. On a
         * full disk it stops fetching and receives no log start, so only its own limits can make room.
         */
        private RetentionConfig limitsOf(Partition partition, PartitionView view) {
            return view.status() == PartitionView.Status.LEADING || reserve.lacksSpace()
                    ? partition.settings().log().retention()
                    : RetentionConfig.KEEP_ALL;
        }

        /** Only the leader evicts, because a follower's log may have diverged from the bucket. Followers adopt its local start. */
        private long firstLocalOffset(Partition partition, PartitionView view, LogSnapshot log, ExpiryCheck expiry)
                throws IOException {
            RemoteConfig config = partition.settings().remote();
            if (view.status() != PartitionView.Status.LEADING) {
                return log.firstRetainedOffset(
                        RetentionConfig.KEEP_ALL, view.highWatermark(), clock.wallMillis(), expiry);
            }
            RemoteRange remote = partition.remote().range(partition, log);
            long evictable =
                    config.copyDisabled() ? Long.MAX_VALUE : Math.max(remote.evictableEnd(), log.startOffset());
            RetentionConfig limits =
                    config.copyDisabled() ? partition.settings().log().retention() : config.local();
            long first = log.firstRetainedOffset(
                    limits, Math.min(view.highWatermark(), evictable), clock.wallMillis(), expiry);
            long deleted = Math.min(remote.deletedEnd(), view.highWatermark());
            return deleted > log.startOffset() ? Math.max(first, deleted) : first;
        }

        private void end() {
            if (!stopped) {
                start(incomplete ? Duration.ZERO : interval);
            }
        }
    }

    private static void logFailure(Partition partition, Throwable failure) {
        Throwable cause = Stages.cause(failure);
        LOG.log(
                System.Logger.Level.ERROR,
                "Cannot delete old records of partition {0}: {1}. Retrying at the next retention check.",
                partition.key(),
                cause == null ? failure : cause.getMessage());
    }
}
