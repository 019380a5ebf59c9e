package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.fetch.FetchPosition;
import io.rowlock.broker.partition.fetch.FetchedBatches;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.LogView;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The follower side of a replica for one leader epoch, also used while the partition has no leader. Appends fetched
 * records, truncates a diverging log, and returns the next fetch position. Confined to the partition's owner.
 */
final class FollowerRole implements Role {

    private static final System.Logger LOG = System.getLogger(FollowerRole.class.getName());

    /** The delay before records that could not be appended are fetched again. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private static final FollowResult NOT_FOLLOWING = new FollowResult.NotFollowing();

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final int leader;
    private final int epoch;
    /** The fetcher's unfinished calls. */
    private final List<CompletableFuture<FollowResult>> pending = new ArrayList<>();
    /** The pending calls that complete when this replica has confirmed its whole log. */
    private final List<CompletableFuture<FollowResult>> unconfirmed = new ArrayList<>();

    private long requestedLogStart;
    /** Limits the warnings about invalid records, which the leader may send repeatedly. Null until the first one. */
    private @Nullable OutageLogger rejections;

    FollowerRole(
            Partition partition,
            ReplicaEnvironment environment,
            ReplicaLog log,
            PublishedView published,
            int leader,
            int epoch) {
        this.partition = partition;
        this.environment = environment;
        this.log = log;
        this.published = published;
        this.leader = leader;
        this.epoch = epoch;
    }

    boolean follows(int node, int leaderEpoch) {
        return node == leader && leaderEpoch == epoch;
    }

    /** Whether the partition has a leader in this epoch. */
    boolean follows(int leaderEpoch) {
        return leader >= 0 && leaderEpoch == epoch;
    }

    boolean isLeaderless(int leaderEpoch) {
        return leader < 0 && leaderEpoch == epoch;
    }

    /** Publishes that the replica is a follower. */
    void begin() {
        partition.setLeaderHighWatermark(0);
        publishView(published.get().highWatermark(), true);
    }

    private void publishView(long highWatermark, boolean leaderOffsets) {
        PartitionView next = new PartitionView(
                Status.FOLLOWING, leader, epoch, 0, log.snapshot(), highWatermark, log.lastStableOffset(highWatermark));
        if (leaderOffsets || !next.hasSameVisibleOffsets(published.get())) {
            published.publish(partition, next);
        } else {
            published.publishToFollowers(partition, next);
        }
    }

    @Override
    public void onLogAdvanced() {
        publishView(published.get().highWatermark(), false);
        if (!unconfirmed.isEmpty() && log.confirmedEndOffset() >= log.endOffset()) {
            FollowResult result = new FollowResult.Continue(position());
            List<CompletableFuture<FollowResult>> confirmed = List.copyOf(unconfirmed);
            unconfirmed.clear();
            confirmed.forEach(each -> each.complete(result));
            pending.removeIf(CompletableFuture::isDone);
        }
    }

    private FetchPosition position() {
        LogSnapshot written = log.snapshot();
        long end = written.endOffset();
        return new FetchPosition(epoch, end, end == 0 ? -1 : written.epochOf(end - 1), written.startOffset());
    }

    /** Completes with the next fetch position, once this replica has confirmed its whole log. */
    void completeWithPosition(CompletableFuture<FollowResult> done) {
        pending.add(done);
        whenConfirmed(done);
    }

    private void whenConfirmed(CompletableFuture<FollowResult> done) {
        unconfirmed.add(done);
        log.syncIfDue();
        onLogAdvanced();
    }

    /**
     * Completes with the unchanged position after a delay, so that the records are fetched again. If {@code bytes} do not fit on the disk,
     * it waits longer, but not for ever: only a fetch brings the log start offset that makes room.
     */
    private void completeAfterDelay(CompletableFuture<FollowResult> done, int bytes) {
        completeAfterDelay(done, bytes, environment.reserve().scheduleRefetch(bytes));
    }

    private void completeAfterDelay(CompletableFuture<FollowResult> done, int bytes, long refetchNanos) {
        partition.schedule(RETRY_DELAY, () -> {
            if (done.isDone()) {
                return;
            }
            if (log.rollingBack()
                    || (bytes > 0 && partition.owner().nowNanos() - refetchNanos < 0 && !hasSpace(bytes))) {
                completeAfterDelay(done, bytes, refetchNanos);
            } else {
                whenConfirmed(done);
            }
        });
    }

    private boolean hasSpace(int bytes) {
        boolean reserved = log.reserveAsFollower(bytes, partition.isInSync());
        if (reserved) {
            log.releaseSpace(bytes);
        }
        return reserved;
    }

    /**
     * Appends validated records. The caller keeps its reference.
     *
     * @param first describes the first batch
     */
    void append(
            CompletableFuture<FollowResult> done, ByteBuf records, FetchedBatches first, LeaderOffsets leaderOffsets) {
        pending.add(done);
        LogSnapshot written = log.snapshot();
        long end = written.endOffset();
        boolean empty = written.startOffset() == end;
        if (empty && first.baseOffset() < end && first.lastOffset() >= end) {
            // The leader's log starts inside this batch, so this log must start with the batch too.
            records.retain();
            runTruncation(
                    done,
                    "cannot restart the log at offset " + first.baseOffset(),
                    current -> partition.restartAtBatch(current, first.baseOffset()),
                    () -> write(done, records, leaderOffsets),
                    records::release);
        } else if (first.baseOffset() < end || (!empty && first.firstEpoch() < written.epochOf(end - 1))) {
            reject(
                    done,
                    "batch at offset " + first.baseOffset() + " of leader epoch " + first.firstEpoch()
                            + " does not continue the log, which ends at offset " + end);
        } else {
            write(done, records, leaderOffsets);
        }
    }

    private void write(CompletableFuture<FollowResult> done, ByteBuf records, LeaderOffsets leaderOffsets) {
        int bytes = records.readableBytes();
        // Before the append, because that may fail for as long as the deleted records take the space.
        if (leaderOffsets.logStartOffset() > log.startOffset()) {
            adopt(leaderOffsets);
        }
        if (!log.reserveAsFollower(bytes, partition.isInSync())
                || !log.appendAsFollower(records, leaderOffsets.arrivals())) {
            completeAfterDelay(done, bytes);
        } else {
            if (rejections != null) {
                rejections.succeeded();
            }
            environment.metrics().recordBytesIn(bytes);
            applyLeaderOffsets(done, leaderOffsets);
        }
    }

    /** Drops invalid records. They are fetched again after a delay. */
    void reject(CompletableFuture<FollowResult> done, String reason) {
        pending.add(done);
        if (rejections == null) {
            rejections = new OutageLogger(
                    partition.owner().clock(),
                    LOG,
                    "Appending records from node " + leader + " to partition " + partition);
        }
        rejections.failed(new IllegalArgumentException(reason));
        environment.damage().listener().onInvalidFetch(partition, leader, log.endOffset());
        completeAfterDelay(done, 0);
    }

    /** Applies the leader's high watermark and log start offset, and completes with the next fetch position. */
    void applyLeaderOffsets(CompletableFuture<FollowResult> done, LeaderOffsets leaderOffsets) {
        pending.add(done);
        adopt(leaderOffsets);
        whenConfirmed(done);
    }

    private void adopt(LeaderOffsets leaderOffsets) {
        partition.setLeaderHighWatermark(leaderOffsets.highWatermark());
        long highWatermark =
                Math.max(published.get().highWatermark(), Math.min(leaderOffsets.highWatermark(), log.endOffset()));
        publishView(highWatermark, false);
        maybeRaiseLogStart(Math.min(leaderOffsets.logStartOffset(), highWatermark));
    }

    private void maybeRaiseLogStart(long start) {
        LogSnapshot written = log.snapshot();
        if (start > written.startOffset() && start > requestedLogStart) {
            requestedLogStart = start;
            environment.logStarts().raise(partition, written, start).whenComplete((raised, failure) -> {
                if (failure != null) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Cannot advance the log start offset of partition {0} to {1} to match the leader: {2}. "
                                    + "Retrying.",
                            partition,
                            Long.toString(start),
                            failure.getMessage());
                    partition
                            .owner()
                            .execute(partition, () -> partition.schedule(RETRY_DELAY, () -> retryRaiseLogStart(start)));
                }
            });
        }
    }

    /**
     * Retries because the leader sends its log start offset only once, and a DeleteRecords request may be waiting for
     * this replica.
     */
    private void retryRaiseLogStart(long start) {
        if (partition.followerRole() == this && requestedLogStart == start) {
            requestedLogStart = 0;
            maybeRaiseLogStart(start);
        }
    }

    /** Truncates the log where it diverges from the leader's. */
    void truncate(CompletableFuture<FollowResult> done, EpochEnd diverging) {
        pending.add(done);
        runTruncation(
                done,
                "cannot truncate the log",
                current -> {
                    LogView view = current.view();
                    long to = divergenceOffset(view, diverging);
                    current.truncateTo(to);
                    if (to < published.get().highWatermark()) {
                        logDataLoss(to);
                    }
                },
                () -> whenConfirmed(done),
                () -> {});
    }

    /**
     * The logs agree up to the lower of their end offsets for the epoch, or for the largest earlier epoch that this log
     * has.
     */
    private static long divergenceOffset(LogView view, EpochEnd diverging) {
        EpochEnd own = view.epochEndOffset(diverging.epoch());
        long leaderEnd = Math.max(0, diverging.endOffset());
        return own.endOffset() < 0 ? leaderEnd : Math.min(leaderEnd, own.endOffset());
    }

    /** Discards the log and restarts it at the leader's log start offset. */
    void truncateFullyAndStartAt(
            CompletableFuture<FollowResult> done, long logStart, byte @Nullable [] producerSnapshot) {
        pending.add(done);
        runTruncation(
                done,
                "cannot restart the log at offset " + logStart,
                current -> {
                    boolean hadRecords = log.startOffset() < log.endOffset();
                    current.truncateFullyAndStartAt(logStart, producerSnapshot);
                    if (hadRecords && logStart < published.get().highWatermark()) {
                        logDataLoss(logStart);
                    }
                },
                () -> whenConfirmed(done),
                () -> {});
    }

    private void logDataLoss(long to) {
        LOG.log(
                System.Logger.Level.WARNING,
                "Truncating partition {0} to offset {1}, below its high watermark {2}. Node {3} was "
                        + "elected from outside the ISR and does not have these records.",
                partition,
                Long.toString(to),
                Long.toString(published.get().highWatermark()),
                Integer.toString(leader));
    }

    /**
     * Changes the log while no write, sync or compaction is running. If the disk is too full for that, the follower fetches
     * from its unchanged position after a delay, and the leader requests the truncation again.
     *
     * @param then runs if the change succeeded and this role has not ended
     * @param after always runs, last
     */
    private void runTruncation(
            CompletableFuture<FollowResult> done,
            String what,
            ReplicaLog.Change change,
            Runnable then,
            Runnable after) {
        partition.maintenance().runExclusively(() -> {
            try {
                if (done.isDone()) {
                    return;
                }
                requestedLogStart = 0;
                boolean changed = log.change(what, change);
                if (log.isUsable()) {
                    // Also without a change: retention and checkpoints ignore a view from before the attempt.
                    long highWatermark = Math.min(published.get().highWatermark(), log.endOffset());
                    publishView(Math.max(highWatermark, log.startOffset()), true);
                }
                if (changed) {
                    then.run();
                } else {
                    completeAfterDelay(done, 0);
                }
            } finally {
                after.run();
            }
        });
    }

    @Override
    public void end(ErrorCode error, String reason) {
        unconfirmed.clear();
        List<CompletableFuture<FollowResult>> unfinished = List.copyOf(pending);
        pending.clear();
        unfinished.forEach(each -> each.complete(NOT_FOLLOWING));
    }
}
