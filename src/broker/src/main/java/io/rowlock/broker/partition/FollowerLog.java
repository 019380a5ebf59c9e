package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.partition.fetch.FetchedBatches;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.epoch.EpochEnd;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The log of a replica that follows, for whoever fetches from its leader: each call names the leader epoch that it goes by, and
 * answers {@link FollowResult.NotFollowing} once the replica follows under another one or not at all.
 */
public final class FollowerLog {
    private final Partition partition;
    private final PartitionOwner owner;

    FollowerLog(Partition partition, PartitionOwner owner) {
        this.partition = partition;
        this.owner = owner;
    }

    /**
     * Where the replica goes on fetching under that epoch. Any thread; completes on the owner, once what the replica has is
     * confirmed by it.
     */
    public CompletionStage<FollowResult> position(int leaderEpoch) {
        return asFollower(leaderEpoch, FollowerRole::completeWithPosition);
    }

    /**
     * Appends what a leader sent. Completes on the owner once it is confirmed by this replica. What does not fit, for a broken
     * checksum or an offset that was there before, is left out as a whole, with a warning; then, and as long as there is no room
     * on the disk, it takes a while until this completes with the position as it was. Any thread, which checks the records.
     *
     * @param records whole batches, whose reference passes over; empty for news without records
     * @param leaderHighWatermark as the leader said with them
     * @param leaderLogStart where the leader's log begins
     * @param host the event loop that received them, which writes them if the owner is idle
     */
    public CompletionStage<FollowResult> appendFromLeader(
            int leaderEpoch, ByteBuf records, long leaderHighWatermark, long leaderLogStart, Executor host) {
        LeaderOffsets news = new LeaderOffsets(leaderHighWatermark, leaderLogStart);
        CompletableFuture<FollowResult> answer = new CompletableFuture<>();
        owner.execute(partition, ifFollowing(leaderEpoch, appendTask(records, leaderEpoch, news), answer), host);
        owner.execute(partition, records::release, host);
        return answer;
    }

    private static BiConsumer<FollowerRole, CompletableFuture<FollowResult>> appendTask(
            ByteBuf records, int leaderEpoch, LeaderOffsets news) {
        if (!records.isReadable()) {
            return (follower, answer) -> follower.applyLeaderOffsets(answer, news);
        }
        try {
            FetchedBatches first = FetchedBatches.validate(records, leaderEpoch);
            return (follower, answer) -> follower.append(answer, records, first, news);
        } catch (IllegalArgumentException e) {
            String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
            return (follower, answer) -> follower.reject(answer, why);
        }
    }

    /**
     * Cuts the log where it parts from the leader's (KIP-595). Any thread; completes on the owner when that is durable.
     *
     * @param diverging the largest epoch of the leader that is not above that of the follower's last record, and where it ends
     */
    public CompletionStage<FollowResult> truncate(int leaderEpoch, EpochEnd diverging) {
        return asFollower(leaderEpoch, (follower, answer) -> follower.truncate(answer, diverging));
    }

    /** Throws the log away and goes on where the leader's begins. Any thread; completes on the owner when that is durable. */
    public CompletionStage<FollowResult> truncateFullyAndStartAt(int leaderEpoch, long leaderLogStart) {
        return asFollower(leaderEpoch, (follower, answer) -> follower.truncateFullyAndStartAt(answer, leaderLogStart));
    }

    private CompletionStage<FollowResult> asFollower(
            int leaderEpoch, BiConsumer<FollowerRole, CompletableFuture<FollowResult>> task) {
        CompletableFuture<FollowResult> answer = new CompletableFuture<>();
        owner.execute(partition, ifFollowing(leaderEpoch, task, answer));
        return answer;
    }

    private Runnable ifFollowing(
            int leaderEpoch,
            BiConsumer<FollowerRole, CompletableFuture<FollowResult>> task,
            CompletableFuture<FollowResult> answer) {
        return () -> {
            FollowerRole follower = partition.followerRole();
            if (follower != null && follower.follows(leaderEpoch)) {
                task.accept(follower, answer);
            } else {
                answer.complete(new FollowResult.NotFollowing());
            }
        };
    }

    /**
     * What the replica has while nobody leads it under that epoch, which therefore stays as it is; null if that is not so. Any
     * thread; completes on the owner, once all that is written is confirmed.
     */
    public CompletionStage<@Nullable ReplicaReport> recoveryReport(int leaderEpoch) {
        CompletableFuture<FollowResult> confirmed = new CompletableFuture<>();
        owner.execute(partition, () -> {
            FollowerRole follower = partition.followerRole();
            if (follower != null && follower.isLeaderless(leaderEpoch)) {
                follower.completeWithPosition(confirmed);
            } else {
                confirmed.complete(new FollowResult.NotFollowing());
            }
        });
        return confirmed.thenApply(result -> {
            LogSnapshot written = partition.view().snapshot();
            return result instanceof FollowResult.Continue && written != null
                    ? new ReplicaReport(
                            partition.key().id(), leaderEpoch, written.lastRecordEpoch(), written.endOffset())
                    : null;
        });
    }
}
