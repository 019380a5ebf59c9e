package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.partition.PartitionOwner.FollowerFetch;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.partition.isr.FollowerStates;
import io.rowlock.broker.partition.isr.IsrChangeSender;
import io.rowlock.broker.partition.isr.IsrState;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.StageResult;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A replica that leads under one leader epoch: it takes appends, follows its followers, and decides what is confirmed and who
 * is in sync. Confined to the partition's owner.
 */
final class LeaderRole implements Role {

    /** Whom the store would not have in sync is proposed again after so long. */
    private static final Duration INELIGIBLE_BACKOFF = Duration.ofSeconds(1);

    private static final String NO_LEASE = "the node's lease has run out, so that another may lead by now";

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final PendingAppends appends;
    private final int epoch;
    private final long brokerEpoch;
    private final long epochStartOffset;
    private final IsrState isr;
    private final FollowerStates followers;
    private final PendingDeleteRecords pendingDeletes = new PendingDeleteRecords();
    private PartitionInfo assignment;
    /** As the topic's settings have it now. */
    private int minIsr;
    /** What the metadata has as this leader's promise, by which the store decides who may lead next. */
    private int committedMinIsr;

    private boolean ended;

    /**
     * @param appends may hold what waits since an earlier epoch of this node
     * @param registration broker epoch of this node in the image that gave it this leadership
     * @param epochStart end of the log when this leadership began
     */
    LeaderRole(
            Partition partition,
            ReplicaEnvironment environment,
            ReplicaLog log,
            PublishedView published,
            PendingAppends appends,
            PartitionInfo info,
            long registration,
            int minInSyncReplicas,
            long epochStart) {
        this.partition = partition;
        this.environment = environment;
        this.log = log;
        this.published = published;
        this.appends = appends;
        this.epoch = info.leaderEpoch();
        this.brokerEpoch = registration;
        this.epochStartOffset = epochStart;
        this.isr = new IsrState(info.partitionEpoch(), info.inSyncReplicas());
        this.followers = new FollowerStates(partition.owner().nowNanos());
        this.assignment = info;
        this.minIsr = minIsr(info, minInSyncReplicas);
        this.committedMinIsr = info.elr().minIsr();
    }

    /** More in-sync replicas than a partition has cannot be asked for, be it before it moves to other nodes or after. */
    static int minIsr(PartitionInfo info, int wanted) {
        int fewest =
                Math.min(info.originalReplicas().size(), info.targetReplicas().size());
        return Math.min(wanted, fewest);
    }

    int epoch() {
        return epoch;
    }

    /** Says that the replica leads. */
    void begin() {
        publishInSyncFollowers();
        published.publish(partition, view(log.snapshot(), published.get().highWatermark()));
        proposeIsr(caughtUpFollowers(), List.of());
        onLogAdvanced();
        log.syncIfDue();
    }

    /** Follows what the cluster agreed on under the same leader epoch. */
    void updateAssignment(PartitionInfo info, int minInSyncReplicas) {
        assignment = info;
        minIsr = minIsr(info, minInSyncReplicas);
        updateIsr(info);
        proposeIsr(caughtUpFollowers(), List.of());
        onLogAdvanced();
        completeDeleteRecords();
        log.syncIfDue();
    }

    /** Checks one batch and gives it its offsets; it is written by the next {@link #write}. Returns whether it waits for that. */
    boolean stage(PartitionAppend append) {
        ErrorCode refusal = checkAppendAllowed(append);
        if (refusal != ErrorCode.NONE) {
            append.reject(refusal, refusal == ErrorCode.NOT_LEADER_OR_FOLLOWER ? NO_LEASE : null);
            return false;
        }
        int bytes = append.records().readableBytes();
        String noRoom = log.reserveSpace(bytes);
        StageResult result =
                noRoom == null ? log.stage(append.records(), epoch) : findDuplicateOrReject(append.records(), noRoom);
        if (noRoom == null && !(result instanceof StageResult.Staged)) {
            log.releaseSpace(bytes);
        }
        if (result instanceof StageResult.Rejected refused && isSequenceError(refused.error()) && !mayConfirmAlone()) {
            append.reject(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
            return false;
        }
        if (!append.accept(result)) {
            return false;
        }
        if (result instanceof StageResult.Staged given) {
            partition.traffic().recordIn(given.lastOffset() - given.baseOffset() + 1, bytes);
        }
        appends.staged(append);
        return true;
    }

    private StageResult findDuplicateOrReject(ByteBuf batch, String why) {
        // What is there already needs none: only its answer was lost.
        StageResult known = log.findDuplicate(batch);
        return known == null ? new StageResult.Rejected(ErrorCode.KAFKA_STORAGE_ERROR, why) : known;
    }

    /** What only a leader may say that has all which was acknowledged: a producer gives up upon it. */
    private static boolean isSequenceError(ErrorCode error) {
        return error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER || error == ErrorCode.UNKNOWN_PRODUCER_ID;
    }

    private ErrorCode checkAppendAllowed(PartitionAppend append) {
        boolean othersConfirm = append.isAcksAll() && !isOnlyIsrMember();
        if (!othersConfirm && !mayConfirmAlone()) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return append.isAcksAll() && !hasMinIsr() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
    }

    /** Whether no other replica has to confirm anything. */
    private boolean isOnlyIsrMember() {
        return isr.maximalIsr().size() == 1;
    }

    /**
     * Whether what this replica alone confirms counts. Not once the lease has run out, because another may have been elected that
     * never had it; nor under the lease of a later registration, which ended this leadership, heard of or not. But the only
     * replica has no other.
     */
    private boolean mayConfirmAlone() {
        return isOnlyReplica() || environment.leaseHeld().test(brokerEpoch);
    }

    boolean isOnlyReplica() {
        return assignment.replicas().size() == 1;
    }

    /** Whether every replica has all that is confirmed. */
    boolean isFullyReplicated() {
        return isr.committedIsr().containsAll(assignment.replicas());
    }

    private boolean hasMinIsr() {
        return isr.committedIsr().size() >= Math.max(minIsr, committedMinIsr);
    }

    /** Writes everything staged, and acknowledges what is confirmed by that alone. */
    void write() {
        if (!appends.hasStaged()) {
            return;
        }
        long before = published.get().leaderLog().endOffset();
        if (!log.write()) {
            return;
        }
        followers.onLeaderAppend(before);
        appends.onWritten(log.snapshot().startOffset());
        onLogAdvanced();
        if (appends.hasAcksAll()) {
            partition.owner().watchForExpiry(partition);
        }
    }

    /** Publishes what is written and confirmed, and acknowledges what that covers. */
    @Override
    public void onLogAdvanced() {
        PartitionView before = published.get();
        LogSnapshot written = log.snapshot();
        long confirmedHere = log.confirmedEndOffset();
        boolean aloneCounts = mayConfirmAlone();
        long highWatermark = nextHighWatermark(before.highWatermark(), confirmedHere, aloneCounts);
        PartitionView next = view(written, highWatermark);
        if (highWatermark == before.highWatermark()) {
            published.publishToFollowers(partition, next);
        } else {
            published.publish(partition, next);
        }
        if (!aloneCounts) {
            appends.rejectAcksOne(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
        }
        appends.acknowledge(confirmedHere, highWatermark, written.startOffset(), hasMinIsr());
        if (!aloneCounts && isOnlyIsrMember()) {
            appends.rejectAcksAll(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
        }
    }

    /**
     * What all have confirmed that may be in sync. It never goes back, and stands still with too few in-sync replicas (KIP-966).
     */
    private long nextHighWatermark(long current, long confirmedHere, boolean aloneCounts) {
        if (!hasMinIsr() || (isOnlyIsrMember() && !aloneCounts)) {
            return current;
        }
        long least = confirmedHere;
        for (int member : isr.maximalIsr()) {
            if (member != environment.nodeId()) {
                least = Math.min(least, followers.fetchOffset(member));
            }
        }
        return Math.max(current, least);
    }

    private PartitionView view(LogSnapshot written, long highWatermark) {
        return new PartitionView(
                Status.LEADING, environment.nodeId(), epoch, epochStartOffset, written, highWatermark, highWatermark);
    }

    /** See {@link Partition#onFollowerFetch}. */
    void onFollowerFetch(FollowerSession session, FollowerFetch fetch, long nowNanos) {
        int replicaId = session.nodeId();
        long offset = fetch.offset();
        long end = log.endOffset();
        // Also of one that the metadata here does not name a replica yet: it may have heard of that first, and says it
        // once.
        if (replicaId == environment.nodeId() || fetch.leaderEpoch() != epoch || offset > end) {
            return;
        }
        long before = followers.fetchOffset(replicaId);
        if (!followers.onFetch(session, offset, end, nowNanos)) {
            return;
        }
        if (followers.updateLogStart(replicaId, fetch.logStart())) {
            publishInSyncFollowers();
            completeDeleteRecords();
        }
        if (!isr.committedIsr().contains(replicaId)) {
            proposeIsr(caughtUpFollowers(), List.of());
        }
        if (offset != before) {
            onLogAdvanced();
        }
    }

    /** See {@link Partition#onFollowerLeft}. */
    void onFollowerLeft(FollowerSession session) {
        followers.onSessionLeft(session, log.endOffset());
    }

    /** Removes from the in-sync replicas who fell behind for too long, and looks again at what had to wait for its time. */
    void checkIsr(long lagNanosMax) {
        if (assignment.replicas().size() == 1 && isOnlyIsrMember()) {
            return;
        }
        long now = partition.owner().nowNanos();
        proposeIsr(
                caughtUpFollowers(),
                followers.lagging(isr.committedIsr(), environment.nodeId(), log.endOffset(), now, lagNanosMax));
        if (assignment.isReassigning() && isr.committedIsr().containsAll(assignment.targetReplicas())) {
            // Done as it seems, but not when the last of them joined: the store looks again.
            submit(isr.proposeUnchanged());
        }
        // What the lease held back goes on with it.
        onLogAdvanced();
        completeDeleteRecords();
    }

    /**
     * Answers once no replica that may lead next has anything before {@code offset} any more.
     *
     * @param outcome whoever completes it himself waits no more
     */
    void awaitLowWatermark(long offset, CompletableFuture<DeleteRecordsOutcome> outcome) {
        if (log.snapshot().startOffset() < offset) {
            // It was chosen for a log that was cut since, so under another leadership.
            outcome.complete(DeleteRecordsOutcome.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER));
            return;
        }
        pendingDeletes.add(offset, outcome);
        completeDeleteRecords();
    }

    /** The start of a log counts under the same conditions as its high watermark: else a failover takes it back. */
    private void completeDeleteRecords() {
        if (!pendingDeletes.isEmpty() && hasMinIsr() && (!isOnlyIsrMember() || mayConfirmAlone())) {
            long own = log.snapshot().startOffset();
            pendingDeletes.completeUpTo(followers.lowWatermark(isr.maximalIsr(), environment.nodeId(), own));
        }
    }

    private List<Integer> caughtUpFollowers() {
        long enough = Math.max(published.get().highWatermark(), epochStartOffset);
        List<Integer> joining = followers.caughtUpTo(
                enough,
                assignment.replicas(),
                environment.nodeId(),
                log.endOffset(),
                partition.owner().nowNanos());
        joining.removeAll(assignment.offlineReplicas());
        return joining;
    }

    private void proposeIsr(List<Integer> join, List<Integer> leave) {
        join.removeAll(leave);
        IsrState.Proposal proposal = isr.propose(join, leave);
        submit(proposal == null && committedMinIsr != minIsr ? isr.proposeUnchanged() : proposal);
    }

    private void submit(IsrState.@Nullable Proposal proposal) {
        if (proposal != null) {
            List<IsrChange.Member> members = proposal.members().stream()
                    .map(node -> new IsrChange.Member(
                            node,
                            isr.committedIsr().contains(node)
                                    ? IsrChange.Member.UNCHECKED
                                    : followers.brokerEpoch(node)))
                    .toList();
            IsrChange change = new IsrChange(partition.key().id(), epoch, proposal.partitionEpoch(), members, minIsr);
            // The result goes through the partition, because this role may have ended by then.
            IsrChangeSender.Callback onResult = (result, responseLost) -> partition
                    .owner()
                    .execute(partition, () -> partition.onIsrChangeResult(change, result, responseLost));
            environment.isrChanges().submit(change, onResult);
        }
    }

    /** See {@link Partition#onIsrChangeResult}. */
    void onIsrChangeResult(IsrChange change, IsrChangeResult result, boolean lostAnswers) {
        if (change.leaderEpoch() != epoch) {
            return;
        }
        PartitionInfo now = result instanceof IsrChangeResult.Altered altered ? altered.partition() : null;
        if (result instanceof IsrChangeResult.Rejected refused) {
            now = refused.partition();
            if (refused.reason() == IsrChangeResult.Reason.INELIGIBLE) {
                backOffAddedReplicas(change);
                isr.onRejected(change.partitionEpoch(), lostAnswers);
            }
        }
        updateIsrIfCurrent(now);
        proposeIsr(caughtUpFollowers(), List.of());
        onLogAdvanced();
        completeDeleteRecords();
    }

    private void updateIsrIfCurrent(@Nullable PartitionInfo now) {
        // Of another leadership the metadata tells.
        if (now != null && now.leader() == environment.nodeId() && now.leaderEpoch() == epoch) {
            updateIsr(now);
        }
    }

    private void updateIsr(PartitionInfo now) {
        int before = isr.committedIsr().size();
        if (isr.update(now.partitionEpoch(), now.inSyncReplicas())) {
            environment.metrics().recordIsrChange(before, isr.committedIsr().size());
            committedMinIsr = now.elr().minIsr();
            publishInSyncFollowers();
        }
    }

    private void publishInSyncFollowers() {
        published.setInSyncFollowers(followers.logStarts(isr.committedIsr()));
    }

    private void backOffAddedReplicas(IsrChange change) {
        long until = partition.owner().nowNanos() + INELIGIBLE_BACKOFF.toNanos();
        change.members().stream()
                .filter(member -> member.brokerEpoch() != IsrChange.Member.UNCHECKED)
                .forEach(member -> followers.backOff(member.nodeId(), until));
        // A follower that has everything tells nothing new by itself.
        partition.schedule(INELIGIBLE_BACKOFF, () -> {
            if (!ended) {
                proposeIsr(caughtUpFollowers(), List.of());
            }
        });
    }

    /** Another epoch of this node's follows, for which appends wait on. */
    void endForNextEpoch() {
        ended = true;
        pendingDeletes.failAll(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public void end(ErrorCode error, String why) {
        ended = true;
        published.setInSyncFollowers(Map.of());
        appends.rejectAll(error, why);
        pendingDeletes.failAll(error);
    }
}
