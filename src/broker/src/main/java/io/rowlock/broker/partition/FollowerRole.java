package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.fetch.FetchPosition;
import io.rowlock.broker.partition.fetch.FetchedBatches;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.LogView;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A replica that another node leads under one leader epoch, or nobody: it takes what the leader sends, cuts what the leader does
 * not have, and says where to go on. Confined to the partition's owner.
 */
final class FollowerRole implements Role {

    private static final System.Logger LOG = System.getLogger(FollowerRole.class.getName());

    /** What cannot be taken now is asked for again after so long. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private static final FollowResult NOT_FOLLOWING = new FollowResult.NotFollowing();

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final int leader;
    private final int epoch;
    /** What the fetcher asked for and was not answered yet. */
    private final List<CompletableFuture<FollowResult>> pending = new ArrayList<>();
    /** Of them those that are answered once everything written is confirmed. */
    private final List<CompletableFuture<FollowResult>> unconfirmed = new ArrayList<>();

    private long requestedLogStart;
    /** What the leader sends again and again fills no log; null if it never sent any such thing. */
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

    /** Whether it follows this leader in this epoch. */
    boolean follows(int node, int leaderEpoch) {
        return node == leader && leaderEpoch == epoch;
    }

    /** Whether there is a leader that could send something under this epoch. */
    boolean follows(int leaderEpoch) {
        return leader >= 0 && leaderEpoch == epoch;
    }

    /** Whether nobody leads under this epoch. */
    boolean isLeaderless(int leaderEpoch) {
        return leader < 0 && leaderEpoch == epoch;
    }

    /** Says that the replica follows. */
    void begin() {
        partition.setLeaderHighWatermark(0);
        publishView(published.get().highWatermark(), true);
    }

    private void publishView(long highWatermark, boolean news) {
        PartitionView next =
                new PartitionView(Status.FOLLOWING, leader, epoch, 0, log.snapshot(), highWatermark, highWatermark);
        if (news || highWatermark != published.get().highWatermark()) {
            published.publish(partition, next);
        } else {
            published.publishToFollowers(partition, next);
        }
    }

    @Override
    public void onLogAdvanced() {
        publishView(published.get().highWatermark(), false);
        if (!unconfirmed.isEmpty() && log.confirmedEndOffset() >= log.endOffset()) {
            FollowResult here = new FollowResult.Continue(position());
            List<CompletableFuture<FollowResult>> confirmed = List.copyOf(unconfirmed);
            unconfirmed.clear();
            confirmed.forEach(each -> each.complete(here));
            pending.removeIf(CompletableFuture::isDone);
        }
    }

    private FetchPosition position() {
        LogSnapshot written = log.snapshot();
        long end = written.endOffset();
        return new FetchPosition(epoch, end, end == 0 ? -1 : written.epochOf(end - 1), written.startOffset());
    }

    /** Answers where to go on once everything that is written is confirmed. */
    void completeWithPosition(CompletableFuture<FollowResult> done) {
        pending.add(done);
        whenConfirmed(done);
    }

    private void whenConfirmed(CompletableFuture<FollowResult> done) {
        unconfirmed.add(done);
        log.syncIfDue();
        onLogAdvanced();
    }

    /** Answers later: what was sent could not be taken, and has to be fetched again once there is room for it. */
    private void completeAfterDelay(CompletableFuture<FollowResult> done, int bytes) {
        partition.schedule(RETRY_DELAY, () -> {
            if (done.isDone()) {
                return;
            }
            if (log.rollingBack() || !hasSpace(bytes)) {
                completeAfterDelay(done, bytes);
            } else {
                whenConfirmed(done);
            }
        });
    }

    private boolean hasSpace(int bytes) {
        boolean room = log.reserveSpace(bytes) == null;
        if (room) {
            log.releaseSpace(bytes);
        }
        return room;
    }

    /**
     * Appends what the leader sent, which is checked already. The caller keeps its reference.
     *
     * @param first what is known of the records; empty news has none
     */
    void append(CompletableFuture<FollowResult> done, ByteBuf records, FetchedBatches first, LeaderOffsets news) {
        pending.add(done);
        LogSnapshot written = log.snapshot();
        long end = written.endOffset();
        boolean empty = written.startOffset() == end;
        if (empty && first.baseOffset() < end && first.lastOffset() >= end) {
            // The leader's log begins within this batch, and so must this one.
            records.retain();
            runTruncation(
                    done,
                    "cannot begin with the batch at offset " + first.baseOffset(),
                    current -> current.truncateFullyAndStartAt(first.baseOffset()),
                    () -> write(done, records, news),
                    records::release);
        } else if (first.baseOffset() < end || (!empty && first.firstEpoch() < written.epochOf(end - 1))) {
            reject(
                    done,
                    "batch at offset " + first.baseOffset() + " of leader epoch " + first.firstEpoch()
                            + " does not fit to the log's end at " + end);
        } else {
            write(done, records, news);
        }
    }

    private void write(CompletableFuture<FollowResult> done, ByteBuf records, LeaderOffsets news) {
        int bytes = records.readableBytes();
        if (log.reserveSpace(bytes) != null || !log.appendAsFollower(records)) {
            completeAfterDelay(done, bytes);
        } else {
            if (rejections != null) {
                rejections.succeeded();
            }
            environment.metrics().recordBytesIn(bytes);
            applyLeaderOffsets(done, news);
        }
    }

    /** What the leader sent is of no use: nothing of it was taken, and it is fetched anew after a pause. */
    void reject(CompletableFuture<FollowResult> done, String why) {
        pending.add(done);
        if (rejections == null) {
            rejections = new OutageLogger(
                    partition.owner().clock(),
                    LOG,
                    "Taking what node " + leader + " sends as the leader of partition " + partition);
        }
        rejections.failed(new IllegalArgumentException(why));
        completeAfterDelay(done, 0);
    }

    /** Follows the leader's news, and answers where to go on. */
    void applyLeaderOffsets(CompletableFuture<FollowResult> done, LeaderOffsets news) {
        pending.add(done);
        partition.setLeaderHighWatermark(news.highWatermark());
        long highWatermark = Math.max(published.get().highWatermark(), Math.min(news.highWatermark(), log.endOffset()));
        publishView(highWatermark, false);
        maybeRaiseLogStart(Math.min(news.logStartOffset(), highWatermark));
        whenConfirmed(done);
    }

    private void maybeRaiseLogStart(long start) {
        LogSnapshot written = log.snapshot();
        if (start > written.startOffset() && start > requestedLogStart) {
            requestedLogStart = start;
            environment.logStarts().raise(partition, written, start).whenComplete((raised, failure) -> {
                if (failure != null) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Partition {0} cannot begin at offset {1} as its leader does, and tries again: {2}",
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

    /** The leader says once where its log begins, and somebody may wait until this one does, too. */
    private void retryRaiseLogStart(long start) {
        if (partition.followerRole() == this && requestedLogStart == start) {
            requestedLogStart = 0;
            maybeRaiseLogStart(start);
        }
    }

    /** Cuts the log where the leader's goes another way. */
    void truncate(CompletableFuture<FollowResult> done, EpochEnd diverging) {
        pending.add(done);
        runTruncation(
                done,
                "cannot truncate the log",
                current -> {
                    LogView view = current.view();
                    long to = divergenceOffset(view, diverging);
                    if (to < published.get().highWatermark()) {
                        logDataLoss(to);
                    }
                    current.truncateTo(to);
                },
                () -> whenConfirmed(done),
                () -> {});
    }

    /** What both have of the epoch, or of the largest one below it that this log has, is common to both. */
    private static long divergenceOffset(LogView view, EpochEnd diverging) {
        EpochEnd own = view.epochEndOffset(diverging.epoch());
        long theirs = Math.max(0, diverging.endOffset());
        return own.endOffset() < 0 ? theirs : Math.min(theirs, own.endOffset());
    }

    /** Throws the log away and goes on where the leader's begins. */
    void truncateFullyAndStartAt(CompletableFuture<FollowResult> done, long logStart) {
        pending.add(done);
        runTruncation(
                done,
                "cannot start over at offset " + logStart,
                current -> {
                    if (logStart < published.get().highWatermark()) {
                        logDataLoss(logStart);
                    }
                    current.truncateFullyAndStartAt(logStart);
                },
                () -> whenConfirmed(done),
                () -> {});
    }

    private void logDataLoss(long to) {
        LOG.log(
                System.Logger.Level.WARNING,
                "Partition {0} is cut to offset {1}, below its high watermark {2}, because node {3} leads it without these"
                        + " records: it was elected without having been in sync.",
                partition,
                Long.toString(to),
                Long.toString(published.get().highWatermark()),
                Integer.toString(leader));
    }

    /**
     * Does to the log what nothing else may be under way beside.
     *
     * @param then runs if that is done and the role goes on
     * @param after runs in any case, last
     */
    private void runTruncation(
            CompletableFuture<FollowResult> done,
            String what,
            ReplicaLog.Change change,
            Runnable then,
            Runnable after) {
        partition.maintenance().runExclusively(() -> {
            try {
                if (!done.isDone() && log.change(what, change)) {
                    long end = log.endOffset();
                    requestedLogStart = 0;
                    publishView(Math.min(published.get().highWatermark(), end), true);
                    then.run();
                }
            } finally {
                after.run();
            }
        });
    }

    @Override
    public void end(ErrorCode error, String why) {
        unconfirmed.clear();
        List<CompletableFuture<FollowResult>> unanswered = List.copyOf(pending);
        pending.clear();
        unanswered.forEach(each -> each.complete(NOT_FOLLOWING));
    }
}
