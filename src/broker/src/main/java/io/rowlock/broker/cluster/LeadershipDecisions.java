package io.rowlock.broker.cluster;

import io.rowlock.broker.cluster.InSyncChange.Member;
import io.rowlock.broker.cluster.InSyncResult.Altered;
import io.rowlock.broker.cluster.InSyncResult.Reason;
import io.rowlock.broker.cluster.InSyncResult.Refused;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of single partitions when leaders and operators ask: the same for every {@link LeadershipStore}, which asks while
 * nobody else changes metadata. Immutable.
 */
public final class LeadershipDecisions {

    /** The nodes as they are at the moment of the decision. */
    public interface Nodes {

        /** Null if there is none of that id. */
        @Nullable
        NodeInfo node(int id);

        /** Whether the node is active, and its lease runs. */
        boolean isLive(int id);

        /** What is said at the moment of a node that is not heard; null if nobody says so. */
        @Nullable
        Silence silenceOf(int id);

        /** Whether the node may get new leaderships, though its lease may have lapsed. */
        default boolean isActive(int id) {
            NodeInfo node = node(id);
            return node != null && node.isActive();
        }

        /** Whether this is the node's latest registration, and it holds. */
        default boolean isServing(int id, long brokerEpoch) {
            NodeInfo node = node(id);
            return node != null && node.brokerEpoch() == brokerEpoch && node.isServing();
        }
    }

    /** @param next what becomes of the partition; null where nothing does */
    public record Election(
            ElectionOutcome outcome, @Nullable PartitionInfo next) {}

    private final Nodes nodes;

    public LeadershipDecisions(Nodes nodes) {
        this.nodes = nodes;
    }

    /**
     * A change of in-sync replicas, which may be what a reassignment waits for.
     *
     * @param p the partition as it is; null if it does not exist
     * @throws IllegalArgumentException if the leader would leave, or a member stands there twice
     */
    public InSyncResult alter(int nodeId, long brokerEpoch, InSyncChange change, @Nullable PartitionInfo p) {
        change.check(nodeId);
        if (p == null
                || !nodes.isServing(nodeId, brokerEpoch)
                || p.leader() != nodeId
                || p.leaderEpoch() != change.leaderEpoch()) {
            return new Refused(Reason.NOT_LEADER, p);
        }
        if (p.partitionEpoch() != change.partitionEpoch()) {
            return new Refused(Reason.STALE, p);
        }
        if (!change.members().stream().allMatch(member -> isEligible(member, p))) {
            return new Refused(Reason.INELIGIBLE, p);
        }
        List<Integer> members = change.members().stream().map(Member::nodeId).toList();
        PartitionInfo promised = p.withStandby(p.standby().promising(change.minInSync()));
        PartitionInfo moved = ReassignmentDecisions.finished(promised, p.targetReplicas(), members, nodes);
        return new Altered(moved != null ? moved : promised.withInSync(members));
    }

    private boolean isEligible(Member member, PartitionInfo p) {
        if (p.inSyncReplicas().contains(member.nodeId())) {
            return true;
        }
        NodeInfo node = nodes.node(member.nodeId());
        return p.replicas().contains(member.nodeId())
                && !p.offlineReplicas().contains(member.nodeId())
                && node != null
                && node.brokerEpoch() == member.brokerEpoch()
                && nodes.isLive(member.nodeId());
    }

    /**
     * An election that somebody asks for.
     *
     * @param p the partition as it is; null if it does not exist
     * @param lastInSync where no replica is in sync the one that was last, and may have most of what was acknowledged; else, or
     *     where that is not known, {@link PartitionInfo#NO_LEADER}
     */
    public Election elect(ElectionType type, @Nullable PartitionInfo p, int lastInSync) {
        if (p == null) {
            return new Election(ElectionOutcome.UNKNOWN_PARTITION, null);
        }
        return type == ElectionType.PREFERRED ? preferred(p) : unclean(p, lastInSync);
    }

    private Election preferred(PartitionInfo p) {
        int preferred = p.replicas().get(0);
        if (p.leader() == preferred) {
            return new Election(ElectionOutcome.NOT_NEEDED, null);
        }
        if (!p.inSyncReplicas().contains(preferred) || !canLead(preferred, p)) {
            return new Election(ElectionOutcome.PREFERRED_NOT_AVAILABLE, null);
        }
        PartitionInfo next = p.withLeader(preferred, p.inSyncReplicas());
        // It would lose the partition again at once.
        return relieved(next).equals(next)
                ? new Election(ElectionOutcome.ELECTED, next)
                : new Election(ElectionOutcome.PREFERRED_NOT_AVAILABLE, null);
    }

    private Election unclean(PartitionInfo p, int lastInSync) {
        if (p.leader() != PartitionInfo.NO_LEADER) {
            return new Election(ElectionOutcome.NOT_NEEDED, null);
        }
        int leader = p.inSyncReplicas().isEmpty() && p.replicas().contains(lastInSync) && canLead(lastInSync, p)
                ? lastInSync
                // One that is being added may have next to nothing.
                : Stream.concat(p.originalReplicas().stream(), p.addingReplicas().stream())
                        .filter(id -> canLead(id, p))
                        .findFirst()
                        .orElse(PartitionInfo.NO_LEADER);
        return leader == PartitionInfo.NO_LEADER
                ? new Election(ElectionOutcome.NONE_ELIGIBLE, null)
                : new Election(ElectionOutcome.ELECTED, withoutStandby(p.withLeader(leader, List.of(leader))));
    }

    /** What the others have that the leader lacks, they will cut. */
    private static PartitionInfo withoutStandby(PartitionInfo p) {
        return p.withStandby(p.standby().without(p.standby().replicas()));
    }

    private boolean canLead(int nodeId, PartitionInfo p) {
        return nodes.isLive(nodeId) && !p.offlineReplicas().contains(nodeId);
    }

    /** What becomes of a partition whose leader its followers may not hear. Answers the partition itself where nothing changes. */
    public PartitionInfo relieved(PartitionInfo p) {
        Silence silence = nodes.silenceOf(p.leader());
        return silence == null ? p : silence.relieve(p);
    }

    /** Removes a node that registers without the partition's log from the ISR and the ELR. Returns {@code p} if it is in neither. */
    public PartitionInfo logMissing(int nodeId, PartitionInfo p) {
        return PartitionRules.dataLost(p, nodeId, nodes::isActive);
    }

    /**
     * What a node says of a replica of its own. Answers the partition itself where nothing changes.
     */
    public PartitionInfo reported(int nodeId, ReplicaCondition condition, PartitionInfo p) {
        return switch (condition) {
            case SERVED -> PartitionRules.recovered(p, nodeId, nodes::isActive);
            case WITHOUT_ROOM -> PartitionRules.offline(p, nodeId, nodes::isActive);
            case FAILED -> PartitionRules.failed(p, nodeId, nodes::isActive);
        };
    }
}
