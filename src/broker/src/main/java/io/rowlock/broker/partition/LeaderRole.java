package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.InSyncChange;
import io.rowlock.broker.cluster.InSyncResult;
import io.rowlock.broker.cluster.PartitionInfo;
import io.rowlock.broker.partition.PartitionOwner.FollowerFetch;
import io.rowlock.broker.partition.PartitionView.Status;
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
    private static final Duration REST = Duration.ofSeconds(1);

    private static final String NO_LEASE = "the node's lease has run out, so that another may lead by now";

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final PendingAppends appends;
    private final int epoch;
    private final long registration;
    private final long epochStart;
    private final InSyncSet inSync;
    private final FollowerStates followers;
    private final AwaitedStarts awaitedStarts = new AwaitedStarts();
    private PartitionInfo assignment;
    /** As the topic's settings have it now. */
    private int minInSync;
    /** What the metadata has as this leader's promise, by which the store decides who may lead next. */
    private int promisedMinInSync;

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
        this.registration = registration;
        this.epochStart = epochStart;
        this.inSync = new InSyncSet(info.partitionEpoch(), info.inSyncReplicas());
        this.followers = new FollowerStates(partition.owner().nowNanos());
        this.assignment = info;
        this.minInSync = minInSync(info, minInSyncReplicas);
        this.promisedMinInSync = info.standby().minInSync();
    }

    /** More in-sync replicas than a partition has cannot be asked for, be it before it moves to other nodes or after. */
    static int minInSync(PartitionInfo info, int wanted) {
        int fewest =
                Math.min(info.originalReplicas().size(), info.targetReplicas().size());
        return Math.min(wanted, fewest);
    }

    int epoch() {
        return epoch;
    }

    /** Says that the replica leads. */
    void begin() {
        showInSyncFollowers();
        published.publish(partition, view(log.snapshot(), published.get().highWatermark()));
        propose(joining(), List.of());
        moved();
        log.syncIfDue(false);
    }

    /** Follows what the cluster agreed on under the same leader epoch. */
    void follow(PartitionInfo info, int minInSyncReplicas) {
        assignment = info;
        minInSync = minInSync(info, minInSyncReplicas);
        learnedOfThisLeadership(info);
        propose(joining(), List.of());
        moved();
        confirmStarts();
        log.syncIfDue(false);
    }

    /** Checks one batch and gives it its offsets; it is written by the next {@link #write}. Returns whether it waits for that. */
    boolean stage(PartitionAppend append) {
        ErrorCode refusal = refusal(append);
        if (refusal != ErrorCode.NONE) {
            append.refuse(refusal, refusal == ErrorCode.NOT_LEADER_OR_FOLLOWER ? NO_LEASE : null);
            return false;
        }
        int bytes = append.records().readableBytes();
        String noRoom = log.takeRoom(bytes);
        StageResult result =
                noRoom == null ? log.stage(append.records(), epoch) : withoutRoom(append.records(), noRoom);
        if (noRoom == null && !(result instanceof StageResult.Staged)) {
            log.giveBackRoom(bytes);
        }
        if (result instanceof StageResult.Rejected refused && isOfSequence(refused.error()) && !mayConfirmAlone()) {
            append.refuse(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
            return false;
        }
        if (!append.accept(result)) {
            return false;
        }
        if (result instanceof StageResult.Staged given) {
            partition.traffic().received(given.lastOffset() - given.baseOffset() + 1, bytes);
        }
        appends.staged(append);
        return true;
    }

    private StageResult withoutRoom(ByteBuf batch, String why) {
        // What is there already needs none: only its answer was lost.
        StageResult known = log.find(batch);
        return known == null ? new StageResult.Rejected(ErrorCode.KAFKA_STORAGE_ERROR, why) : known;
    }

    /** What only a leader may say that has all which was acknowledged: a producer gives up upon it. */
    private static boolean isOfSequence(ErrorCode error) {
        return error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER || error == ErrorCode.UNKNOWN_PRODUCER_ID;
    }

    private ErrorCode refusal(PartitionAppend append) {
        boolean othersConfirm = append.needsAllReplicas() && !isAlone();
        if (!othersConfirm && !mayConfirmAlone()) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return append.needsAllReplicas() && !hasEnoughReplicas() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
    }

    /** Whether no other replica has to confirm anything. */
    private boolean isAlone() {
        return inSync.mayBeMembers().size() == 1;
    }

    /**
     * Whether what this replica alone confirms counts. Not once the lease has run out, because another may have been elected that
     * never had it; nor under the lease of a later registration, which ended this leadership, heard of or not. But the only
     * replica has no other.
     */
    private boolean mayConfirmAlone() {
        return isOnlyReplica() || environment.leaseHeld().test(registration);
    }

    boolean isOnlyReplica() {
        return assignment.replicas().size() == 1;
    }

    /** Whether every replica has all that is confirmed. */
    boolean isAllInSync() {
        return inSync.confirmed().containsAll(assignment.replicas());
    }

    private boolean hasEnoughReplicas() {
        return inSync.confirmed().size() >= Math.max(minInSync, promisedMinInSync);
    }

    /** Writes everything staged, and acknowledges what is confirmed by that alone. */
    void write() {
        if (!appends.anyStaged()) {
            return;
        }
        long before = published.get().leaderLog().endOffset();
        if (!log.write()) {
            return;
        }
        followers.leaderMoved(before);
        appends.written(log.snapshot().startOffset());
        moved();
        if (appends.anyMayExpire()) {
            partition.owner().watch(partition);
        }
    }

    /** Publishes what is written and confirmed, and acknowledges what that covers. */
    @Override
    public void moved() {
        PartitionView before = published.get();
        LogSnapshot written = log.snapshot();
        long confirmedHere = log.confirmedEnd();
        boolean aloneCounts = mayConfirmAlone();
        long highWatermark = highWatermark(before.highWatermark(), confirmedHere, aloneCounts);
        PartitionView next = view(written, highWatermark);
        if (highWatermark == before.highWatermark()) {
            published.replace(partition, next);
        } else {
            published.publish(partition, next);
        }
        if (!aloneCounts) {
            appends.refuseThoseForThisReplica(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
        }
        appends.confirm(confirmedHere, highWatermark, written.startOffset(), hasEnoughReplicas());
        if (!aloneCounts && isAlone()) {
            appends.refuseThoseForAllReplicas(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
        }
    }

    /**
     * What all have confirmed that may be in sync. It never goes back, and stands still with too few in-sync replicas (KIP-966).
     */
    private long highWatermark(long current, long confirmedHere, boolean aloneCounts) {
        if (!hasEnoughReplicas() || (isAlone() && !aloneCounts)) {
            return current;
        }
        long least = confirmedHere;
        for (int member : inSync.mayBeMembers()) {
            if (member != environment.nodeId()) {
                least = Math.min(least, followers.acked(member));
            }
        }
        return Math.max(current, least);
    }

    private PartitionView view(LogSnapshot written, long highWatermark) {
        return new PartitionView(
                Status.LEADING, environment.nodeId(), epoch, epochStart, written, highWatermark, highWatermark);
    }

    /** See {@link Partition#followerFetched}. */
    void followerFetched(FollowerSession session, FollowerFetch fetch, long nowNanos) {
        int replicaId = session.nodeId();
        long offset = fetch.offset();
        long end = log.end();
        // Also of one that the metadata here does not name a replica yet: it may have heard of that first, and says it
        // once.
        if (replicaId == environment.nodeId() || fetch.leaderEpoch() != epoch || offset > end) {
            return;
        }
        long before = followers.acked(replicaId);
        if (!followers.fetched(session, offset, end, nowNanos)) {
            return;
        }
        if (followers.beginsAt(replicaId, fetch.logStart())) {
            showInSyncFollowers();
            confirmStarts();
        }
        if (!inSync.confirmed().contains(replicaId)) {
            propose(joining(), List.of());
        }
        if (offset != before) {
            moved();
        }
    }

    /** See {@link Partition#followerLeft}. */
    void followerLeft(FollowerSession session) {
        followers.left(session, log.end());
    }

    /** Removes from the in-sync replicas who fell behind for too long, and looks again at what had to wait for its time. */
    void checkFollowers(long lagNanosMax) {
        if (assignment.replicas().size() == 1 && isAlone()) {
            return;
        }
        long now = partition.owner().nowNanos();
        propose(joining(), followers.lagging(inSync.confirmed(), environment.nodeId(), log.end(), now, lagNanosMax));
        if (assignment.isMoving() && inSync.confirmed().containsAll(assignment.targetReplicas())) {
            // Done as it seems, but not when the last of them joined: the store looks again.
            submit(inSync.repeat());
        }
        // What the lease held back goes on with it.
        moved();
        confirmStarts();
    }

    /**
     * Answers once no replica that may lead next has anything before {@code offset} any more.
     *
     * @param outcome whoever completes it himself waits no more
     */
    void awaitStart(long offset, CompletableFuture<StartOutcome> outcome) {
        if (log.snapshot().startOffset() < offset) {
            // It was chosen for a log that was cut since, so under another leadership.
            outcome.complete(StartOutcome.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER));
            return;
        }
        awaitedStarts.add(offset, outcome);
        confirmStarts();
    }

    /** The start of a log counts under the same conditions as its high watermark: else a failover takes it back. */
    private void confirmStarts() {
        if (!awaitedStarts.isEmpty() && hasEnoughReplicas() && (!isAlone() || mayConfirmAlone())) {
            long own = log.snapshot().startOffset();
            awaitedStarts.reached(followers.lowestStart(inSync.mayBeMembers(), environment.nodeId(), own));
        }
    }

    private List<Integer> joining() {
        long enough = Math.max(published.get().highWatermark(), epochStart);
        List<Integer> joining = followers.thatHave(
                enough,
                assignment.replicas(),
                environment.nodeId(),
                log.end(),
                partition.owner().nowNanos());
        joining.removeAll(assignment.offlineReplicas());
        return joining;
    }

    private void propose(List<Integer> join, List<Integer> leave) {
        join.removeAll(leave);
        InSyncSet.Proposal proposal = inSync.propose(join, leave);
        submit(proposal == null && promisedMinInSync != minInSync ? inSync.repeat() : proposal);
    }

    private void submit(InSyncSet.@Nullable Proposal proposal) {
        if (proposal != null) {
            List<InSyncChange.Member> members = proposal.members().stream()
                    .map(node -> new InSyncChange.Member(
                            node,
                            inSync.confirmed().contains(node)
                                    ? InSyncChange.Member.UNCHECKED
                                    : followers.brokerEpoch(node)))
                    .toList();
            environment
                    .inSyncChanges()
                    .propose(
                            partition,
                            new InSyncChange(
                                    partition.key().id(), epoch, proposal.partitionEpoch(), members, minInSync));
        }
    }

    /** See {@link Partition#inSyncAnswered}. */
    void answered(InSyncChange change, InSyncResult result, boolean lostAnswers) {
        if (change.leaderEpoch() != epoch) {
            return;
        }
        PartitionInfo now = result instanceof InSyncResult.Altered altered ? altered.now() : null;
        if (result instanceof InSyncResult.Refused refused) {
            now = refused.now();
            if (refused.reason() == InSyncResult.Reason.INELIGIBLE) {
                restThoseAdded(change);
                inSync.refused(change.partitionEpoch(), lostAnswers);
            }
        }
        learned(now);
        propose(joining(), List.of());
        moved();
        confirmStarts();
    }

    private void learned(@Nullable PartitionInfo now) {
        // Of another leadership the metadata tells.
        if (now != null && now.leader() == environment.nodeId() && now.leaderEpoch() == epoch) {
            learnedOfThisLeadership(now);
        }
    }

    private void learnedOfThisLeadership(PartitionInfo now) {
        int before = inSync.confirmed().size();
        if (inSync.learned(now.partitionEpoch(), now.inSyncReplicas())) {
            environment.figures().inSync(before, inSync.confirmed().size());
            promisedMinInSync = now.standby().minInSync();
            showInSyncFollowers();
        }
    }

    private void showInSyncFollowers() {
        published.showInSyncFollowers(followers.logStarts(inSync.confirmed()));
    }

    private void restThoseAdded(InSyncChange change) {
        long until = partition.owner().nowNanos() + REST.toNanos();
        change.members().stream()
                .filter(member -> member.brokerEpoch() != InSyncChange.Member.UNCHECKED)
                .forEach(member -> followers.rest(member.nodeId(), until));
        // A follower that has everything tells nothing new by itself.
        partition.later(REST, () -> {
            if (!ended) {
                propose(joining(), List.of());
            }
        });
    }

    /** Another epoch of this node's follows, for which appends wait on. */
    void handOver() {
        ended = true;
        awaitedStarts.end(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public void end(ErrorCode error, String why) {
        ended = true;
        published.showInSyncFollowers(Map.of());
        appends.refuseAll(error, why);
        awaitedStarts.end(error);
    }
}
