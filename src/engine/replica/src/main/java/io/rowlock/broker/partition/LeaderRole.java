package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.partition.PartitionOwner.FollowerFetch;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.partition.isr.FollowerStates;
import io.rowlock.broker.partition.isr.IsrState;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.transaction.OpenTransaction;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.StageResult;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.RecordBatch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The leader side of a replica for one leader epoch. Accepts appends, tracks the followers, advances the high
 * watermark, and applies the ISR changes that its {@link IsrProposer} proposes.
 * Confined to the partition's owner.
 */
final class LeaderRole implements Role {

    private static final String NO_LEASE = "the node's lease has expired, so another node may be the leader";

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final PendingAppends appends;
    private final int epoch;
    private final long brokerEpoch;
    private final IsrState isr;
    private final FollowerStates followers;
    private final IsrProposer proposer;
    private final PendingDeleteRecords pendingDeletes = new PendingDeleteRecords();
    private final long sinceNanos;

    /** Null until the first transactional batch or marker. */
    private @Nullable LeaderTransactions transactions;

    private long epochStartOffset;

    /**
     * @param appends may still hold appends from this node's previous leader epoch
     * @param brokerEpoch this node's broker epoch in the metadata image that made it the leader
     * @param epochStartOffset the log end offset when this leader epoch began
     */
    LeaderRole(
            Partition partition,
            ReplicaEnvironment environment,
            ReplicaLog log,
            PublishedView published,
            PendingAppends appends,
            PartitionInfo info,
            long brokerEpoch,
            int minInSyncReplicas,
            long epochStartOffset) {
        this.partition = partition;
        this.environment = environment;
        this.log = log;
        this.published = published;
        this.appends = appends;
        this.epoch = info.leaderEpoch();
        this.brokerEpoch = brokerEpoch;
        this.epochStartOffset = epochStartOffset;
        this.isr = new IsrState(info.partitionEpoch(), info.inSyncReplicas());
        this.sinceNanos = partition.owner().nowNanos();
        this.followers = new FollowerStates(sinceNanos);
        this.proposer = new IsrProposer(
                partition,
                environment,
                log,
                published,
                isr,
                followers,
                () -> this.epochStartOffset,
                info,
                minIsr(info, minInSyncReplicas));
    }

    /**
     * Limits {@code min.insync.replicas} to the replication factor. During a reassignment the smaller of both factors
     * applies.
     */
    static int minIsr(PartitionInfo info, int minInSyncReplicas) {
        return Redundancy.minIsr(minInSyncReplicas, info.replicationFactor());
    }

    int epoch() {
        return epoch;
    }

    /** Publishes that the replica is the leader. */
    void begin() {
        publishInSyncFollowers();
        proposer.publishElectable();
        published.publish(partition, view(log.snapshot(), published.get().highWatermark()));
        proposer.proposeAdditions();
        onLogAdvanced();
        log.syncIfDue();
    }

    /** Applies new metadata of the same leader epoch. */
    void updateAssignment(PartitionInfo info, int minInSyncReplicas) {
        proposer.updateAssignment(info, minIsr(info, minInSyncReplicas));
        updateIsr(info);
        proposer.proposeAdditions();
        onLogAdvanced();
        completeDeleteRecords();
        log.syncIfDue();
    }

    /**
     * Validates a batch against the log and assigns its offsets. Returns true if the append now waits for
     * {@link #write}, and false if it was rejected.
     */
    boolean stage(PartitionAppend append) {
        ErrorCode error = checkAppendAllowed(append);
        if (error != ErrorCode.NONE) {
            append.reject(error, error == ErrorCode.NOT_LEADER_OR_FOLLOWER ? NO_LEASE : null);
            return false;
        }
        int bytes = append.records().readableBytes();
        String noSpaceMessage = log.reserveSpace(bytes);
        StageResult result = noSpaceMessage == null
                ? log.stage(append.records(), epoch, append.origin())
                : findDuplicateOrReject(append, noSpaceMessage);
        if (noSpaceMessage == null && !(result instanceof StageResult.Staged)) {
            log.releaseSpace(bytes);
        }
        if (result instanceof StageResult.Rejected rejected
                && isSequenceError(rejected.error())
                && !mayConfirmAlone()) {
            append.reject(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
            return false;
        }
        boolean isGap = append.origin() == AppendOrigin.LINK && GapBatches.isGap(new RecordBatch(append.records()));
        if (!append.accept(result)) {
            return false;
        }
        if (result instanceof StageResult.Staged staged && !isGap) {
            long records = staged.lastOffset() - staged.baseOffset() + 1;
            partition.traffic().recordIn(records, bytes);
            environment.metrics().recordAppend(bytes);
            if (append.origin() != AppendOrigin.COORDINATOR) {
                partition.traffic().writers().record(append.writer(), records);
            }
        }
        appends.addStaged(append);
        return true;
    }

    LeaderTransactions transactions() {
        if (transactions == null) {
            transactions = new LeaderTransactions(partition, log);
        }
        return transactions;
    }

    /** See {@link PendingVerifications#hold}. */
    boolean holdForVerification(PartitionAppend append) {
        return (transactions != null || append.transaction() != null)
                && transactions().verifications().hold(append);
    }

    /** Omits those of a link's source, which only the source or a failover may end. */
    List<OpenTransaction> openTransactions() {
        if (partition.linkedLog().isReadOnly()) {
            return List.of();
        }
        return log.openTransactions().stream()
                .map(producer -> new OpenTransaction(
                        producer.producerId(),
                        producer.epoch(),
                        producer.txnFirstOffset(),
                        producer.lastSequence(),
                        transactions().openSinceNanos(producer, sinceNanos)))
                .toList();
    }

    private StageResult findDuplicateOrReject(PartitionAppend append, String reason) {
        // A retry of a batch that is already in the log needs no space. A link copies repeated sequences too.
        StageResult duplicate = append.origin() == AppendOrigin.LINK ? null : log.findDuplicate(append.records());
        return duplicate == null ? new StageResult.Rejected(ErrorCode.KAFKA_STORAGE_ERROR, reason) : duplicate;
    }

    /**
     * Sequence errors are fatal for a producer, so only a leader that has every acknowledged record may return them.
     */
    private static boolean isSequenceError(ErrorCode error) {
        return error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER || error == ErrorCode.UNKNOWN_PRODUCER_ID;
    }

    private ErrorCode checkAppendAllowed(PartitionAppend append) {
        boolean othersConfirm = append.isAcksAll() && !isOnlyIsrMember();
        if (!othersConfirm && !mayConfirmAlone()) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return append.isAcksAll() && !proposer.hasMinIsr() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
    }

    private boolean isOnlyIsrMember() {
        return isr.maximalIsr().size() == 1;
    }

    /**
     * Whether a record may be acknowledged without a follower's confirmation.
     *
     * <p>This needs the lease, because otherwise a replica without the record may already have been elected. The lease
     * of a later broker epoch does not count: registering again ended this leadership, even if the metadata does not
     * show it yet. A partition with 1 replica needs no lease.
     */
    private boolean mayConfirmAlone() {
        return isOnlyReplica() || environment.leaseHeld().test(brokerEpoch);
    }

    boolean isOnlyReplica() {
        return proposer.replicas().size() == 1;
    }

    /** Whether every replica is in the committed ISR. */
    boolean isFullyReplicated() {
        return isr.committedIsr().containsAll(proposer.replicas());
    }

    /** Writes the staged batches, and acknowledges the appends that need neither a sync nor a follower. */
    void write() {
        if (!appends.hasStaged()) {
            return;
        }
        long before = published.get().leaderLog().endOffset();
        if (!log.write()) {
            return;
        }
        followers.onLeaderAppend(before);
        if (transactions != null) {
            transactions.onWritten();
        }
        appends.onWritten(log.snapshot().startOffset());
        onLogAdvanced();
        if (appends.hasAcksAll()) {
            partition.owner().watchForExpiry(partition);
        }
    }

    /**
     * Advances the high watermark if possible, publishes the view, and acknowledges the appends that are now confirmed.
     * Runs after every write, sync, follower fetch and ISR change.
     */
    @Override
    public void onLogAdvanced() {
        PartitionView before = published.get();
        LogSnapshot written = log.snapshot();
        long localEnd = log.confirmedEndOffset();
        boolean mayConfirmAlone = mayConfirmAlone();
        long highWatermark = nextHighWatermark(before.highWatermark(), localEnd, mayConfirmAlone);
        PartitionView next = view(written, highWatermark);
        if (next.hasSameVisibleOffsets(before)) {
            published.publishToFollowers(partition, next);
        } else {
            published.publish(partition, next);
        }
        if (!mayConfirmAlone) {
            appends.rejectAcksOne(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
        }
        appends.acknowledge(localEnd, highWatermark, written.startOffset(), proposer.hasMinIsr());
        if (!mayConfirmAlone && isOnlyIsrMember()) {
            appends.rejectAcksAll(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LEASE);
        }
    }

    /**
     * The lowest offset that the members of the maximal ISR have confirmed. Never decreases, and does not advance while
     * the ISR is below its minimum size (KIP-966).
     */
    private long nextHighWatermark(long current, long localEnd, boolean mayConfirmAlone) {
        if (!proposer.hasMinIsr() || (isOnlyIsrMember() && !mayConfirmAlone)) {
            return current;
        }
        long lowest = localEnd;
        for (int member : isr.maximalIsr()) {
            if (member != environment.nodeId()) {
                lowest = Math.min(lowest, followers.fetchOffset(member));
            }
        }
        return Math.max(current, lowest);
    }

    private PartitionView view(LogSnapshot written, long highWatermark) {
        return new PartitionView(
                Status.LEADING,
                environment.nodeId(),
                epoch,
                epochStartOffset,
                written,
                highWatermark,
                log.lastStableOffset(highWatermark));
    }

    /** See {@link LinkedLog#restartAtBatch}. Call it inside {@link LogMaintenance#runExclusively}. */
    void restartAtBatch(long baseOffset) {
        log.change("cannot restart the log at offset " + baseOffset, empty -> {
            partition.restartAtBatch(empty, baseOffset);
            empty.assignEpochStart(epoch, baseOffset);
        });
        if (log.isUsable()) {
            long end = log.endOffset();
            epochStartOffset = Math.min(epochStartOffset, end);
            published.publish(
                    partition, view(log.snapshot(), Math.min(published.get().highWatermark(), end)));
        }
    }

    /** Records a follower's fetch offset, which may advance the high watermark or add the follower to the ISR. */
    void onFollowerFetch(FollowerSession session, FollowerFetch fetch, long nowNanos) {
        int replicaId = session.nodeId();
        long offset = fetch.offset();
        long end = log.endOffset();
        // A node that is not a replica in this node's metadata is recorded too. It may have newer metadata, and sends
        // its offset only once.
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
            proposer.proposeAdditions();
        }
        if (offset != before) {
            onLogAdvanced();
        }
    }

    /** See {@link PartitionOwner#onFollowerLeft}. */
    void onFollowerLeft(FollowerSession session) {
        followers.onSessionLeft(session, log.endOffset());
    }

    /**
     * Proposes to remove lagging followers from the ISR and to add those that caught up. Also resumes work that waited
     * for the lease.
     */
    void checkIsr(long lagNanosMax) {
        if (isOnlyReplica() && isOnlyIsrMember()) {
            return;
        }
        proposer.proposeAdditionsAndRemovals(lagNanosMax);
        // The lease may have been renewed since the last attempt.
        onLogAdvanced();
        completeDeleteRecords();
    }

    /**
     * Completes {@code outcome} when no member of the maximal ISR has records before {@code offset}.
     *
     * @param outcome the caller may complete it to stop waiting
     */
    void awaitLowWatermark(long offset, CompletableFuture<DeleteRecordsOutcome> outcome) {
        if (log.snapshot().startOffset() < offset) {
            // The log was truncated after the offset was chosen, so the request belongs to an earlier leadership.
            outcome.complete(DeleteRecordsOutcome.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER));
            return;
        }
        pendingDeletes.add(offset, outcome);
        completeDeleteRecords();
    }

    /**
     * The low watermark advances under the same conditions as the high watermark. Otherwise a failover could restore
     * deleted records.
     */
    private void completeDeleteRecords() {
        if (!pendingDeletes.isEmpty() && proposer.hasMinIsr() && (!isOnlyIsrMember() || mayConfirmAlone())) {
            long own = log.snapshot().startOffset();
            pendingDeletes.completeUpTo(followers.lowWatermark(isr.maximalIsr(), environment.nodeId(), own));
        }
    }

    /**
     * Applies the store's response to an ISR change.
     *
     * @param responseLost whether an earlier attempt got no response, so that it may still be committed
     */
    void onIsrChangeResult(IsrChange change, IsrChangeResult result, boolean responseLost) {
        if (change.leaderEpoch() != epoch) {
            return;
        }
        PartitionInfo now = result instanceof IsrChangeResult.Altered altered ? altered.partition() : null;
        if (result instanceof IsrChangeResult.Rejected rejected) {
            now = rejected.partition();
            if (rejected.reason() == IsrChangeResult.Reason.INELIGIBLE) {
                proposer.onIneligible(change, responseLost);
            }
        }
        updateIsrIfCurrent(now);
        proposer.proposeAdditions();
        onLogAdvanced();
        completeDeleteRecords();
    }

    private void updateIsrIfCurrent(@Nullable PartitionInfo now) {
        // Another leader epoch takes effect only through the metadata image.
        if (now != null && now.leader() == environment.nodeId() && now.leaderEpoch() == epoch) {
            updateIsr(now);
        }
    }

    private void updateIsr(PartitionInfo now) {
        int before = isr.committedIsr().size();
        if (isr.update(now.partitionEpoch(), now.inSyncReplicas())) {
            environment.metrics().recordIsrChange(before, isr.committedIsr().size());
            publishInSyncFollowers();
            proposer.onCommitted(now);
        }
    }

    private void publishInSyncFollowers() {
        published.setInSyncFollowers(followers.logStarts(isr.committedIsr()));
    }

    /** Ends this role because this node also leads the next epoch. Written appends keep waiting. */
    void endForNextEpoch() {
        proposer.end();
        rejectUnverified(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the leader epoch changed during the verification");
        pendingDeletes.failAll(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public void end(ErrorCode error, String reason) {
        proposer.end();
        published.setInSyncFollowers(Map.of());
        appends.rejectAll(error, reason);
        rejectUnverified(error, reason);
        pendingDeletes.failAll(error);
    }

    private void rejectUnverified(ErrorCode error, String reason) {
        if (transactions != null) {
            transactions.verifications().rejectAll(error, reason);
        }
    }
}
