package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.StageResult;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Holds the {@link Role} of one replica, and replaces it when the leader or the leader epoch changes. Confined to the partition's owner. */
final class RoleManager {

    private static final Duration DISK_FULL_PAUSE = Duration.ofSeconds(1);

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final PendingAppends appends;

    /** Null unless the log is open and the assignment is known. */
    private @Nullable Role role;

    private @Nullable PartitionInfo assignment;
    /** This node's broker epoch in the metadata image that {@link #assignment} came from. */
    private long brokerEpoch;

    /** Whether a leader has added this replica to the ISR while this process ran, and it has stayed there. */
    private boolean admitted;

    private OffsetGap gap = OffsetGap.NONE;

    /** Whether the first write as the leader has hit a full disk. Its rollback would otherwise repeat it at once, without end. */
    private boolean awaitsSpace;

    private boolean closing;

    RoleManager(
            Partition partition,
            ReplicaEnvironment environment,
            ReplicaLog log,
            PublishedView published,
            PendingAppends appends) {
        this.partition = partition;
        this.environment = environment;
        this.log = log;
        this.published = published;
        this.appends = appends;
    }

    /** Null unless this replica is the leader. */
    @Nullable
    LeaderRole leader() {
        partition.owner().assertOwned();
        return role instanceof LeaderRole leader ? leader : null;
    }

    /** Null unless this replica is the leader and is not closing. */
    @Nullable
    LeaderRole activeLeader() {
        return closing ? null : leader();
    }

    /** Null unless this replica is a follower and is not closing. */
    @Nullable
    FollowerRole activeFollower() {
        partition.owner().assertOwned();
        return role instanceof FollowerRole follower && !closing ? follower : null;
    }

    /** Stores the partition's metadata for the next {@link #update}. */
    void assign(PartitionInfo newAssignment, long newBrokerEpoch, OffsetGap newGap) {
        PartitionInfo before = assignment;
        admitted = newAssignment.inSyncReplicas().contains(environment.nodeId())
                && (admitted || (before != null && isAdmission(before, newAssignment)));
        assignment = newAssignment;
        brokerEpoch = newBrokerEpoch;
        gap = newGap;
    }

    /** An unclean election also adds a replica to the ISR, but leaves it alone there, and completes no reassignment. */
    private boolean isAdmission(PartitionInfo before, PartitionInfo now) {
        int self = environment.nodeId();
        return before.leader() != PartitionInfo.NO_LEADER
                && !before.inSyncReplicas().contains(self)
                && (now.inSyncReplicas().size() > 1
                        || (before.addingReplicas().contains(self) && !now.isReassigning()));
    }

    /** Takes the assigned role. Does nothing if there is no assignment yet, the log is not usable, or the replica is closing. */
    void update(PartitionSettings settings) {
        PartitionInfo info = assignment;
        PartitionLog current = log.log();
        if (info == null || current == null || !log.isUsable() || closing) {
            return;
        }
        current.updateConfig(settings.log());
        if (info.leader() == environment.nodeId() && !isHeldBack(info)) {
            makeLeader(info, settings.minInSyncReplicas());
        } else {
            makeFollower(info);
        }
    }

    private boolean isHeldBack(PartitionInfo info) {
        return !(role instanceof LeaderRole leader && leader.epoch() == info.leaderEpoch())
                && environment
                        .remote()
                        .holdsBack(
                                partition,
                                info.leaderEpoch(),
                                log.snapshot(),
                                !log.openTransactions().isEmpty(),
                                admitted);
    }

    private void makeLeader(PartitionInfo info, int minInSyncReplicas) {
        if (role instanceof LeaderRole leader && leader.epoch() == info.leaderEpoch()) {
            leader.updateAssignment(info, minInSyncReplicas);
            return;
        }
        if (awaitsSpace) {
            return;
        }
        long start = log.endOffset();
        if (!log.change(
                        "cannot record the start of leader epoch " + info.leaderEpoch(),
                        current -> current.assignEpochStart(info.leaderEpoch(), start))
                || !leaveGap(info.leaderEpoch(), start)) {
            if (log.rollingBack()) {
                retryLater();
            }
            return;
        }
        if (role instanceof FollowerRole follower) {
            follower.end(ErrorCode.NONE, "this replica became the leader");
        } else if (role instanceof LeaderRole leader) {
            leader.endForNextEpoch();
        }
        LeaderRole next = new LeaderRole(
                partition, environment, log, published, appends, info, brokerEpoch, minInSyncReplicas, start);
        role = next;
        next.begin();
    }

    private void retryLater() {
        awaitsSpace = true;
        partition.schedule(DISK_FULL_PAUSE, () -> {
            awaitsSpace = false;
            partition.updateRole();
        });
    }

    /** Returns false if the write has failed. A log that a link copies keeps the offsets of its source. */
    private boolean leaveGap(int leaderEpoch, long end) {
        if (gap.isDeferred() || partition.linkedLog().isReadOnly()) {
            return true;
        }
        long until = gap.nextOffset(end, log.epochOfLastBatch());
        if (until == end) {
            return true;
        }
        ByteBuf batches = GapBatches.between(
                end, until, leaderEpoch, partition.owner().clock().wallMillis());
        return log.stage(batches, leaderEpoch, AppendOrigin.LINK) instanceof StageResult.Staged && log.write();
    }

    /** The batches that must precede a producer's record, or null. */
    @Nullable
    ByteBuf deferredGap(int leaderEpoch) {
        long end = log.stagedEndOffset();
        return gap.isDeferred() && end < gap.floor()
                ? GapBatches.between(
                        end,
                        gap.nextOffset(end, -1),
                        leaderEpoch,
                        partition.owner().clock().wallMillis())
                : null;
    }

    private void makeFollower(PartitionInfo info) {
        if (role instanceof FollowerRole follower && follower.follows(info.leader(), info.leaderEpoch())) {
            return;
        }
        if (role != null) {
            role.end(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the leader changed before the records were acknowledged");
        }
        FollowerRole next = new FollowerRole(partition, environment, log, published, info.leader(), info.leaderEpoch());
        role = next;
        next.begin();
    }

    void onLogAdvanced() {
        if (role != null && log.log() != null) {
            role.onLogAdvanced();
        }
    }

    /**
     * Whether every replica is in the ISR, so that compaction may drop expired tombstones and transaction markers.
     *
     * <p>Such a record was committed when it got its delete horizon, {@code delete.retention.ms} ago. If the metadata is newer than
     * that, every ISR member has the record. A follower can rely on its metadata only while the node holds its lease: without the
     * store it keeps fetching, but does not see ISR changes.
     */
    boolean isFullyReplicated() {
        LeaderRole leader = leader();
        if (leader != null) {
            return leader.isFullyReplicated();
        }
        PartitionInfo info = assignment;
        return info != null
                && info.inSyncReplicas().containsAll(info.replicas())
                && environment.leaseHeld().test(brokerEpoch);
    }

    /** Whether the metadata lists this replica as offline. */
    boolean isListedOffline() {
        return assignment != null && assignment.offlineReplicas().contains(environment.nodeId());
    }

    /** Stops accepting requests and role changes. The current role can still acknowledge the pending appends. */
    void beginClose() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    /** Ends the role and rejects the pending appends. */
    void end(ErrorCode error, String reason) {
        Role ended = role;
        role = null;
        if (ended == null) {
            appends.rejectAll(error, reason);
        } else {
            ended.end(error, reason);
        }
    }

    boolean isInSync() {
        return assignment != null && assignment.inSyncReplicas().contains(environment.nodeId());
    }
}
