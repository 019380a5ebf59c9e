package io.rowlock.broker.partition;

import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.partition.storage.JournalCommitter;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs the tasks of a fixed share of this node's partitions, one task at a time, so that partition state needs no
 * locks.
 *
 * <p>All queued appends are staged first. Each partition then writes its batches with one write.
 */
public final class PartitionOwner {

    /** The maximum delay in noticing that a produce request has timed out. */
    private static final Duration EXPIRY_INTERVAL = Duration.ofMillis(100);

    private final OwnerExecutor executor;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Scheduler shortScheduler;
    private final JournalWaiters journalWaiters;
    private List<Partition> toWrite = new ArrayList<>();
    private final Set<Partition> waiting = new LinkedHashSet<>();

    /** @param shortScheduler times delays of a few milliseconds, preferably on the calling thread */
    public PartitionOwner(
            OwnerExecutor executor,
            Clock clock,
            Scheduler scheduler,
            Scheduler shortScheduler,
            JournalCommitter committer) {
        this.executor = executor;
        this.clock = clock;
        this.scheduler = scheduler;
        this.shortScheduler = shortScheduler;
        this.journalWaiters = new JournalWaiters(executor, committer);
    }

    /**
     * Submits the appends of one produce request, all to partitions of this owner, as one task. Any thread.
     *
     * @param host the caller's executor, see {@link OwnerExecutor#execute(Runnable, Executor)}
     */
    public void append(List<PartitionAppend> appends, Executor host) {
        executor.execute(
                () -> {
                    for (PartitionAppend append : appends) {
                        stage(append);
                    }
                },
                host);
    }

    /**
     * One partition of a follower's fetch request.
     *
     * @param leaderEpoch the follower's current leader epoch
     * @param offset the fetch offset; below it the follower's log matches the leader's
     * @param logStart the follower's log start offset
     */
    public record FollowerFetch(Partition partition, int leaderEpoch, long offset, long logStart) {}

    /**
     * Submits the fetch offsets of one follower request, all for partitions of this owner. Any thread.
     *
     * @param session the follower's session, to which these partitions now belong
     * @param nowNanos the monotonic time at which the request arrived
     * @param host the caller's executor, see {@link OwnerExecutor#execute(Runnable, Executor)}
     */
    public void onFollowerFetch(FollowerSession session, List<FollowerFetch> fetched, long nowNanos, Executor host) {
        executor.execute(
                () -> {
                    for (FollowerFetch each : fetched) {
                        Partition partition = each.partition();
                        guard(partition, () -> partition.onFollowerFetch(session, each, nowNanos));
                    }
                },
                host);
    }

    /**
     * Reports that a follower removed partitions of this owner from its fetch session. Any thread; {@code host} is the
     * caller's executor.
     */
    public void onFollowerLeft(FollowerSession session, List<Partition> left, Executor host) {
        executor.execute(
                () -> left.forEach(partition -> guard(partition, () -> partition.onFollowerLeft(session))), host);
    }

    /** Checks the ISR of each partition for lagging and caught-up followers. Any thread. */
    public void checkIsr(List<Partition> led, Duration lagMax) {
        executor.execute(() -> led.forEach(partition -> guard(partition, () -> partition.checkIsr(lagMax))));
    }

    private static void stage(PartitionAppend append) {
        try {
            AppendTimer timer = append.timer();
            if (timer != null) {
                timer.onDequeued();
            }
            append.partition().stage(append);
        } catch (RuntimeException | Error e) {
            append.partition().fail("internal error", e);
            append.reject(ErrorCode.KAFKA_STORAGE_ERROR, e.getMessage());
        }
    }

    /** Runs a task on the owner. Any thread. */
    void execute(Runnable task) {
        executor.execute(task);
    }

    /** Runs a non-blocking task on the owner, possibly on the caller's thread. Any thread. */
    void executeInline(Runnable task) {
        executor.execute(task, Runnable::run);
    }

    /** Runs a task of {@code partition} on the owner. An exception takes that partition offline. Any thread. */
    public void execute(Partition partition, Runnable task) {
        executor.execute(() -> guard(partition, task));
    }

    /** Like {@link #execute(Partition, Runnable)}, for a non-blocking task that may run on {@code host}. */
    void execute(Partition partition, Runnable task, Executor host) {
        executor.execute(() -> guard(partition, task), host);
    }

    /** Like {@link #execute(Partition, Runnable)}. Completes normally after the task, even if it threw. */
    public CompletableFuture<Void> run(Partition partition, Runnable task) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        execute(partition, task);
        executor.execute(() -> done.complete(null));
        return done;
    }

    void assertOwned() {
        executor.assertOwned();
    }

    /**
     * Calls {@link Partition#runQueuedWrite} after all currently queued appends are staged. Call it once per partition
     * and write.
     */
    void writeSoon(Partition partition) {
        assertOwned();
        if (toWrite.isEmpty()) {
            executor.afterQueued(this::writeAll);
        }
        toWrite.add(partition);
    }

    private void writeAll() {
        List<Partition> partitions = toWrite;
        toWrite = new ArrayList<>(partitions.size());
        partitions.forEach(partition -> guard(partition, partition::runQueuedWrite));
    }

    /**
     * Takes the partition offline if the task throws, so that other partitions are not affected. This includes an Error
     * such as OutOfMemoryError, which would otherwise leave the partition's requests waiting forever.
     */
    private static void guard(Partition partition, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            partition.fail("internal error", e);
        }
    }

    /**
     * Calls {@link Partition#expireAppends} periodically, until the partition has no waiting {@code acks=all} append.
     */
    void watchForExpiry(Partition partition) {
        assertOwned();
        if (waiting.add(partition) && waiting.size() == 1) {
            expireLater();
        }
    }

    private void expireLater() {
        scheduler.schedule(EXPIRY_INTERVAL, () -> executor.execute(this::expireAll));
    }

    private void expireAll() {
        long now = clock.monotonicNanos();
        waiting.removeIf(partition -> !partition.expireAppends(now));
        if (!waiting.isEmpty()) {
            expireLater();
        }
    }

    JournalWaiters journalWaiters() {
        return journalWaiters;
    }

    Clock clock() {
        return clock;
    }

    /** The owner's monotonic time. */
    long nowNanos() {
        return clock.monotonicNanos();
    }

    /** Runs a task on the owner after {@code delay}. Owner only. */
    void schedule(Duration delay, Runnable task) {
        assertOwned();
        scheduler.schedule(delay, () -> executor.execute(task));
    }

    /** Like {@link #schedule}, for a non-blocking task and a delay of a few milliseconds. */
    void scheduleSoon(Duration delay, Runnable task) {
        shortScheduler.schedule(delay, () -> executeInline(task));
    }
}
