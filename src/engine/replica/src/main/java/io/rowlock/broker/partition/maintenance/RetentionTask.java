package io.rowlock.broker.partition.maintenance;

import io.rowlock.broker.partition.LogStartOffsetManager;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.remote.RemoteRange;
import io.rowlock.broker.partition.reporting.RetentionReporter;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.retention.ExpiryCheck;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.log.retention.TimestampValidationMarker;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Periodically deletes the segments that are past retention. The check runs on a pool thread and reads the published
 * views, so a partition with nothing to delete costs its owner nothing. Runs one round at a time.
 *
 * <p>While its own disk is full, or a node is demoted for a full disk, a node checks every 2 s. It can then delete part
 * of a segment.
 */
public final class RetentionTask {

    /** Limits the length of one task, because the pool is shared. */
    static final int PARTITIONS_PER_TASK = 500;

    private static final Duration BUSY_DELAY = Duration.ofSeconds(1);
    private static final System.Logger LOG = System.getLogger(RetentionTask.class.getName());

    private final ReplicaManager partitions;
    private final LogDirectory directory;
    private final LogStartOffsetManager starts;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor readers;
    private final RetentionReporter reporter;
    private final Duration interval;
    private final OutageLogger outage;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile Supplier<CompletionStage<?>> preparation = () -> CompletableFuture.completedFuture(null);
    private volatile boolean stopped;

    /** @param readers a pool that may block on long reads */
    public RetentionTask(
            ReplicaManager partitions,
            LogDirectory directory,
            LogStartOffsetManager starts,
            Clock clock,
            Scheduler scheduler,
            Executor readers,
            RetentionReporter reporter,
            Duration interval) {
        this.partitions = partitions;
        this.directory = directory;
        this.starts = starts;
        this.clock = clock;
        this.scheduler = scheduler;
        this.readers = readers;
        this.reporter = reporter;
        this.interval = interval;
        this.outage = new OutageLogger(clock, LOG, "Deleting expired records").periodic();
    }

    /** Lets each periodic round wait for a step that never fails, such as reading the consumers' progress. */
    public void prepareRoundsWith(Supplier<CompletionStage<?>> step) {
        preparation = step;
    }

    /** Starts the first round after {@code delay}. */
    public void start(Duration delay) {
        scheduler.schedule(delay, this::prepareRound);
    }

    /** Starts no further round. */
    public void stop() {
        stopped = true;
    }

    /** Runs an additional round for a full disk, unless one is running. It does not use the store. */
    public void makeRoom() {
        if (!stopped && running.compareAndSet(false, true)) {
            readers.execute(() -> new Round(true).checkFrom(0));
        }
    }

    private void prepareRound() {
        if (!stopped) {
            preparation.get().thenRun(this::runRound);
        }
    }

    private void runRound() {
        if (stopped) {
            return;
        }
        if (running.compareAndSet(false, true)) {
            readers.execute(() -> new Round(false).checkFrom(0));
        } else {
            start(BUSY_DELAY);
        }
    }

    /** One pass over all partitions. Its tasks run one after the other. */
    private final class Round {
        private final List<Partition> all = partitions.all().toList();
        private final long validatedSince =
                TimestampValidationMarker.validatedSince(directory.disk(), directory.root());
        private final List<CompletableFuture<Void>> changes = new ArrayList<>();
        private final boolean makesRoom;
        private boolean incomplete;
        private volatile @Nullable Exception failed;

        Round(boolean makesRoom) {
            this.makesRoom = makesRoom;
        }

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
                CompletionStage<Void> done = CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new))
                        .thenRun(this::conclude);
                if (!makesRoom) {
                    done.thenComposeAsync(applied -> reporter.report(), readers).thenRun(this::end);
                }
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
            ExpiryCheck expiry = new ExpiryCheck(validatedSince, directory.arrivalsSinceMillis());
            try {
                long firstRetained = partition.settings().remote().tiered()
                        ? firstLocalOffset(partition, view, log, expiry)
                        : firstRetainedOffset(retention, view, log, expiry);
                incomplete |= expiry.isIncomplete();
                if (firstRetained != log.firstSegmentOffset()) {
                    changes.add(starts.dropSegmentsBefore(partition, log, firstRetained)
                            .toCompletableFuture()
                            .exceptionally(failure -> {
                                onFailure(partition, failure);
                                return null;
                            }));
                }
            } catch (IOException | RuntimeException e) {
                if (partition.view().snapshot() == log) {
                    onFailure(partition, e);
                }
            }
        }

        /**
         * Full followers keep the high watermark inside an expired segment, and have no space for the rest of it. A log start at the high
         * watermark lets them delete their part, and catch up.
         */
        private long firstRetainedOffset(
                RetentionConfig limits, PartitionView view, LogSnapshot log, ExpiryCheck expiry) throws IOException {
            long committed = view.highWatermark();
            long end = makesRoom && committed > log.startOffset() ? log.endOffset() : committed;
            long first = log.firstRetainedOffset(limits, end, clock.wallMillis(), expiry);
            return end == committed ? first : Math.min(first, committed);
        }

        /** A follower adopts the leader's log start, because its own defaults or clock may expire records that the leader retains. */
        private RetentionConfig limitsOf(Partition partition, PartitionView view) {
            return view.status() == PartitionView.Status.LEADING ? partition.retention() : RetentionConfig.KEEP_ALL;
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
            RetentionConfig limits = config.copyDisabled() ? partition.retention() : config.local();
            long first = log.firstRetainedOffset(
                    limits, Math.min(view.highWatermark(), evictable), clock.wallMillis(), expiry);
            long deleted = Math.min(remote.deletedEnd(), view.highWatermark());
            return deleted > log.startOffset() ? Math.max(first, deleted) : first;
        }

        private void onFailure(Partition partition, Throwable cause) {
            failed = new IOException("in partition " + partition.key() + ", " + OutageLogger.reason(cause), cause);
        }

        private void conclude() {
            Exception last = failed;
            if (last == null) {
                outage.succeeded();
            } else {
                outage.failed(last);
            }
            running.set(false);
        }

        private void end() {
            if (!stopped) {
                boolean retries = failed != null && OutageLogger.LASTING.compareTo(interval) < 0;
                start(incomplete ? Duration.ZERO : retries ? OutageLogger.LASTING : interval);
            }
        }
    }
}
