package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.DisplacedReplica;
import io.rowlock.broker.cluster.PartitionInfo;
import io.rowlock.broker.cluster.Standby;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * What becomes of a partition when nodes come and go. Each answers the partition itself where nothing changes.
 *
 * <p>Where there is a leader, all in-sync replicas are nodes that serve, and none of them is offline. Where there is none, no in-sync
 * replica is that of an active node, unless it is offline, and no replica on {@linkplain Standby standby}: whichever of them can be
 * served next has everything, and leads. A lease that lapsed changes nothing of this by itself, because it may be renewed, without
 * any look at partitions, until somebody deposes its node.
 */
final class PartitionRules {

    private PartitionRules() {}

    /** A new partition: nodes that are known not to take part are not in sync, unless all are, since it is empty. */
    static PartitionInfo created(int index, List<Integer> replicas, IntPredicate absent) {
        List<Integer> present = replicas.stream().filter(id -> !absent.test(id)).toList();
        return present.isEmpty()
                ? new PartitionInfo(index, PartitionInfo.NO_LEADER, 0, 0, replicas, replicas)
                : new PartitionInfo(index, present.get(0), 0, 0, replicas, present);
    }

    /**
     * Nodes leave the cluster with what they have. The in-sync replicas stay as they are where nobody can lead: any of them has
     * everything.
     *
     * @param active of whom the leaving nodes are none any more
     */
    static PartitionInfo left(PartitionInfo p, Set<Integer> leaving, IntPredicate active) {
        boolean leaderLeaves = leaving.contains(p.leader());
        if (p.leader() == PartitionInfo.NO_LEADER
                || (!leaderLeaves && p.inSyncReplicas().stream().noneMatch(leaving::contains))) {
            return p;
        }
        int leader = leaderLeaves ? firstInSync(p, active) : p.leader();
        if (leader == PartitionInfo.NO_LEADER) {
            int standby = firstOnStandby(p, active);
            return p.withLeader(standby, standby == PartitionInfo.NO_LEADER ? p.inSyncReplicas() : List.of(standby));
        }
        List<Integer> staying =
                p.inSyncReplicas().stream().filter(id -> !leaving.contains(id)).toList();
        return leaderLeaves ? p.withLeader(leader, staying) : p.withInSync(staying);
    }

    private static int firstOnStandby(PartitionInfo p, IntPredicate wanted) {
        return p.standby().replicas().stream()
                .filter(id -> wanted.test(id) && !p.offlineReplicas().contains(id))
                .findFirst()
                .orElse(PartitionInfo.NO_LEADER);
    }

    /** A node registered that has its data. */
    static PartitionInfo returned(PartitionInfo p, int nodeId, IntPredicate active) {
        if (p.leader() == nodeId) {
            return p.withLeader(nodeId, p.inSyncReplicas());
        }
        return p.offlineReplicas().contains(nodeId) ? p : ledAgain(p, nodeId, active);
    }

    /**
     * An active node leads if nobody does and it has everything. Those that are not there have that, too, and nobody knows yet whether
     * this one's log can be opened: so they {@linkplain Standby stand by} until the leader says that it is to do without them.
     */
    private static PartitionInfo ledAgain(PartitionInfo p, int nodeId, IntPredicate active) {
        if (p.leader() != PartitionInfo.NO_LEADER) {
            return p;
        }
        if (!p.inSyncReplicas().contains(nodeId)) {
            return p.standby().replicas().contains(nodeId) ? p.withLeader(nodeId, List.of(nodeId)) : p;
        }
        int had = Math.max(p.standby().minInSync(), p.inSyncReplicas().size());
        return p.withStandby(p.standby().promising(had))
                .withLeader(
                        nodeId,
                        p.inSyncReplicas().stream()
                                .filter(id ->
                                        active.test(id) && !p.offlineReplicas().contains(id))
                                .toList());
    }

    /**
     * A replica lost nothing for certain, or may have: what is mended by hand may be shorter than what was acknowledged. So nobody waits
     * for it where another one has everything.
     */
    static PartitionInfo failed(PartitionInfo p, int nodeId, IntPredicate active) {
        PartitionInfo next = offline(p, nodeId, active);
        if (next.leader() != PartitionInfo.NO_LEADER || !next.inSyncReplicas().contains(nodeId)) {
            return next;
        }
        List<Integer> others =
                next.inSyncReplicas().stream().filter(id -> id != nodeId).toList();
        if (others.isEmpty()) {
            others = next.standby().replicas();
        }
        if (others.isEmpty()) {
            return next;
        }
        PartitionInfo without = next.withInSync(others);
        return without.withStandby(without.standby().without(List.of(nodeId)))
                .withOffline(next.offlineReplicas(), p.partitionEpoch() + 1);
    }

    /** A node cannot serve its replica any more: it leaves what somebody else can have. */
    static PartitionInfo offline(PartitionInfo p, int nodeId, IntPredicate active) {
        if (!p.replicas().contains(nodeId) || p.offlineReplicas().contains(nodeId)) {
            return p;
        }
        List<Integer> offline = new ArrayList<>(p.offlineReplicas());
        offline.add(nodeId);
        PartitionInfo next = left(p, Set.of(nodeId), id -> id != nodeId && active.test(id));
        // What is mended by hand may be shorter than what was acknowledged.
        return next.withStandby(next.standby().without(List.of(nodeId))).withOffline(offline, p.partitionEpoch() + 1);
    }

    /** A node can serve its replica again. */
    static PartitionInfo recovered(PartitionInfo p, int nodeId, IntPredicate active) {
        if (!p.offlineReplicas().contains(nodeId)) {
            return p;
        }
        List<Integer> offline =
                p.offlineReplicas().stream().filter(id -> id != nodeId).toList();
        int nextEpoch = p.partitionEpoch() + 1;
        PartitionInfo online = p.withOffline(offline, nextEpoch);
        return active.test(nodeId) ? ledAgain(online, nodeId, active).withOffline(offline, nextEpoch) : online;
    }

    /** A node registered that lacks what it had, or may lack some of it. */
    static PartitionInfo dataLost(PartitionInfo p, int nodeId, IntPredicate active) {
        List<Integer> lost = List.of(nodeId);
        if (!p.inSyncReplicas().contains(nodeId)) {
            return p.standby().replicas().contains(nodeId)
                    ? p.withInSync(p.inSyncReplicas()).withStandby(p.standby().without(lost))
                    : p;
        }
        List<Integer> others =
                p.inSyncReplicas().stream().filter(id -> id != nodeId).toList();
        PartitionInfo next = p.withInSync(others);
        if (p.leader() == nodeId) {
            int inSync = firstInSync(next, active);
            int standby = inSync == PartitionInfo.NO_LEADER ? firstOnStandby(p, active) : PartitionInfo.NO_LEADER;
            next = standby == PartitionInfo.NO_LEADER
                    ? p.withLeader(inSync, others)
                    : p.withLeader(standby, List.of(standby));
        }
        return next.withStandby(next.standby().without(lost));
    }

    /** A {@link DisplacedReplica} is back with all acknowledged records, and the partition has no leader. */
    static PartitionInfo restored(PartitionInfo p, int nodeId) {
        List<Integer> inSync = new ArrayList<>(p.inSyncReplicas());
        inSync.add(nodeId);
        // The rest of the ISR is down or offline. It stays eligible, as when a node returns.
        return p.offlineReplicas().contains(nodeId)
                ? p.withInSync(inSync)
                : p.withStandby(p.standby().promising(Math.max(p.standby().minInSync(), inSync.size())))
                        .withLeader(nodeId, List.of(nodeId));
    }

    /** A node is about to stop: it leaves what somebody else can have. */
    static PartitionInfo handedOver(PartitionInfo p, int nodeId, IntPredicate live) {
        if (p.leader() == PartitionInfo.NO_LEADER || !p.inSyncReplicas().contains(nodeId)) {
            return p;
        }
        List<Integer> others =
                p.inSyncReplicas().stream().filter(id -> id != nodeId).toList();
        if (others.stream().noneMatch(live::test)) {
            return p;
        }
        return p.leader() == nodeId
                ? p.withLeader(firstInSync(p.withInSync(others), live), others)
                : p.withInSync(others);
    }

    /** The first in-sync replica that is wanted, in the order of preference. */
    static int firstInSync(PartitionInfo p, IntPredicate wanted) {
        return p.replicas().stream()
                .filter(id -> p.inSyncReplicas().contains(id) && wanted.test(id))
                .findFirst()
                .orElse(PartitionInfo.NO_LEADER);
    }
}
