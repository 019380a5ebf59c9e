package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.partition.fetch.FetchedBatches;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.remote.EvictedProducers;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.epoch.EpochEnd;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The replica fetcher's access to a follower's log.
 *
 * <p>Each call names a leader epoch. It completes with {@link FollowResult.NotFollowing} unless the replica still
 * follows in that epoch.
 */
public final class FollowerLog {
    private final Partition partition;
    private final PartitionOwner owner;

    FollowerLog(Partition partition, PartitionOwner owner) {
        this.partition = partition;
        this.owner = owner;
    }

    /**
     * Finds the next fetch position. Any thread; completes on the owner, once this replica has confirmed its whole log.
     */
    public CompletionStage<FollowResult> position(int leaderEpoch) {
        return asFollower(leaderEpoch, FollowerRole::completeWithPosition);
    }

    /**
     * Appends fetched records. Any thread; validates on the calling thread, and completes on the owner once this
     * replica has confirmed the records.
     *
     * <p>If a checksum or an offset is invalid, all records are dropped with a warning. In that case, and while the
     * disk is full, the call completes after a delay with the unchanged position.
     *
     * @param records whole batches, or empty to pass only the offsets; this method takes over the reference
     * @param leaderOffsets from the same response
     * @param host the event loop that received the records, which writes them if the owner is idle
     */
    public CompletionStage<FollowResult> appendFromLeader(
            int leaderEpoch, ByteBuf records, LeaderOffsets leaderOffsets, Executor host) {
        CompletableFuture<FollowResult> result = new CompletableFuture<>();
        owner.execute(
                partition, ifFollowing(leaderEpoch, appendTask(records, leaderEpoch, leaderOffsets), result), host);
        owner.execute(partition, records::release, host);
        return result;
    }

    private static BiConsumer<FollowerRole, CompletableFuture<FollowResult>> appendTask(
            ByteBuf records, int leaderEpoch, LeaderOffsets leaderOffsets) {
        if (!records.isReadable()) {
            return (follower, result) -> follower.applyLeaderOffsets(result, leaderOffsets);
        }
        try {
            FetchedBatches batches = FetchedBatches.validate(records, leaderEpoch);
            return (follower, result) -> follower.append(result, records, batches, leaderOffsets);
        } catch (IllegalArgumentException e) {
            String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
            return (follower, result) -> follower.reject(result, reason);
        }
    }

    /**
     * Truncates the log where it diverges from the leader's (KIP-595). Any thread; completes on the owner when that is
     * durable.
     *
     * @param diverging the leader's largest epoch that is not above the follower's last epoch, and its end offset
     */
    public CompletionStage<FollowResult> truncate(int leaderEpoch, EpochEnd diverging) {
        return asFollower(leaderEpoch, (follower, result) -> follower.truncate(result, diverging));
    }

    /**
     * Discards the log and restarts it at the leader's log start offset. Any thread; completes on the owner when that
     * is durable.
     */
    public CompletionStage<FollowResult> truncateFullyAndStartAt(int leaderEpoch, long leaderLogStart) {
        return truncateFullyAndStartAt(leaderEpoch, leaderLogStart, null);
    }

    /** @param producerSnapshot the leader's {@link EvictedProducers}, if it has sent them */
    public CompletionStage<FollowResult> truncateFullyAndStartAt(
            int leaderEpoch, long leaderLogStart, byte @Nullable [] producerSnapshot) {
        return asFollower(
                leaderEpoch,
                (follower, result) -> follower.truncateFullyAndStartAt(result, leaderLogStart, producerSnapshot));
    }

    private CompletionStage<FollowResult> asFollower(
            int leaderEpoch, BiConsumer<FollowerRole, CompletableFuture<FollowResult>> task) {
        CompletableFuture<FollowResult> result = new CompletableFuture<>();
        owner.execute(partition, ifFollowing(leaderEpoch, task, result));
        return result;
    }

    private Runnable ifFollowing(
            int leaderEpoch,
            BiConsumer<FollowerRole, CompletableFuture<FollowResult>> task,
            CompletableFuture<FollowResult> result) {
        return () -> {
            FollowerRole follower = partition.followerRole();
            if (follower != null && follower.follows(leaderEpoch)) {
                task.accept(follower, result);
            } else {
                result.complete(new FollowResult.NotFollowing());
            }
        };
    }

    /**
     * Describes the log of a leaderless partition, which cannot change during this epoch. Completes with null if the
     * partition has a leader or another epoch. Any thread; completes on the owner, once this replica has confirmed its
     * whole log.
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
            return result instanceof FollowResult.Continue && written != null ? describe(written, leaderEpoch) : null;
        });
    }

    private ReplicaReport describe(LogSnapshot log, int leaderEpoch) {
        long highWatermark = Math.max(log.startOffset(), partition.view().highWatermark());
        Map<Integer, Long> epochEnds = new HashMap<>();
        long offset = highWatermark;
        while (offset < log.endOffset()) {
            int epoch = log.epochOf(offset);
            // A linked topic may have billions of unused offsets before its first epoch.
            offset = log.nextEpochStartOffset(offset);
            epochEnds.put(epoch, offset);
        }
        return new ReplicaReport(
                partition.key().id(),
                leaderEpoch,
                log.lastRecordEpoch(),
                log.endOffset(),
                -1,
                highWatermark,
                epochEnds);
    }
}
