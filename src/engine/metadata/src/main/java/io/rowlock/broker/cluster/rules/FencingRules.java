package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.cluster.rules.MetadataChange.FencingRecorded;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeStopping;
import io.rowlock.broker.cluster.rules.MetadataChange.NodesLeft;
import io.rowlock.broker.cluster.rules.MetadataChange.RefusalReported;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntPredicate;

/**
 * Ends registrations, by fencing or by controlled shutdown, and moves the leaderships of those nodes.
 *
 * <p>The transaction checks on the store's clock that the caller's lease is steady. A check that was sent just before a
 * stall of the store runs right after it, while the renewals of healthy nodes still wait.
 *
 * <p>A controlled shutdown that waits for missing replicas checks {@code min.insync.replicas} in the transaction that
 * moves its leaderships. Two stopping nodes could otherwise each count on the other.
 */
final class FencingRules {

    /** The outcome of the reports that a peer refuses connections. */
    enum Verdict {
        NOT_DUE,
        /** Enough live nodes have reported it since it last renewed its lease. */
        DUE,
        FENCED
    }

    private FencingRules() {}

    /** The nodes that the caller may fence; see {@link LeadershipStore#fenceExpiredNodes}. */
    static Set<Integer> expired(Nodes nodes, int caller, long callerEpoch) {
        long now = nodes.nowNanos();
        Lease own = nodes.leases().get(caller);
        if (own == null || !nodes.isServing(caller, callerEpoch) || !own.isSteady(now)) {
            return new TreeSet<>();
        }
        // After the clock went back, the caller is steady again one lease later. Every live node has renewed by then.
        boolean renewedOnThisClock = now - own.renewedAtNanos() >= 0;
        Set<Integer> expired = nodes.serving();
        expired.removeIf(id -> {
            Lease lease = nodes.leases().get(id);
            return lease == null || (lease.isValid(now) && !(renewedOnThisClock && lease.isFromTheFuture(now)));
        });
        return expired;
    }

    /** Checks the leases again under the cluster lock, and fences the nodes that are still expired. Returns their ids. */
    static Set<Integer> fenceExpired(MetadataTransaction tx, int caller, long callerEpoch) {
        // A node whose renewal is in progress is alive. A renewal may also commit before the lock, so read again.
        Set<Integer> locked = tx.read().tryLockLeases(expired(tx.read().nodes(), caller, callerEpoch));
        Nodes nodes = tx.read().nodes();
        Set<Integer> expired = expired(nodes, caller, callerEpoch);
        expired.retainAll(locked);
        if (!expired.isEmpty()) {
            fence(tx, nodes, expired, caller, FencingRecorded.Cause.LEASE);
        }
        return expired;
    }

    /** Fences nodes whose leases are expired and locked, in the transaction that registers {@code caller}. */
    static void fenceAtRegistration(MetadataTransaction tx, Nodes nodes, Set<Integer> expired, int caller) {
        int changedPartitions = leave(tx, expired, NodeState.FENCED, id -> id == caller || nodes.isActive(id));
        tx.add(new FencingRecorded(expired, caller, FencingRecorded.Cause.LEASE, changedPartitions));
    }

    /** Stores the report of a refused connection, if it is valid. */
    static void reportRefusal(MetadataTransaction tx, int reporter, long reporterEpoch, int peer, long peerEpoch) {
        Nodes nodes = tx.read().nodes();
        PeerReport report = new PeerReport(reporter, reporterEpoch, peer, peerEpoch, Set.of(), nodes.nowNanos());
        if (report.isValid(nodes)) {
            tx.add(new RefusalReported(report));
        }
    }

    /** Counts the reports that the peer refuses connections. Changes nothing, so it can run without the lock. */
    static Verdict verdict(MetadataTransaction tx, int reporter, long reporterEpoch, int peer, long peerEpoch) {
        List<PeerReport> reports = tx.read().refusals();
        Nodes nodes = tx.read().nodes();
        NodeInfo node = nodes.node(peer);
        boolean reporterCounts =
                reporter != peer && nodes.isServing(reporter, reporterEpoch) && nodes.hasValidLease(reporter);
        if (!reporterCounts || node == null || node.brokerEpoch() != peerEpoch) {
            return Verdict.NOT_DUE;
        }
        if (node.state() == NodeState.FENCED) {
            return Verdict.FENCED;
        }
        return refusing(reports, nodes).contains(peer) ? Verdict.DUE : Verdict.NOT_DUE;
    }

    /** The nodes that enough live nodes have reported since their last renewal. */
    private static Set<Integer> refusing(List<PeerReport> reports, Nodes nodes) {
        Map<Integer, Integer> counts = new TreeMap<>();
        for (PeerReport report : reports) {
            Lease lease = nodes.leases().get(report.peer());
            if (lease != null && report.isActionable(nodes) && report.atNanos() - lease.renewedAtNanos() >= 0) {
                counts.merge(report.peer(), 1, Integer::sum);
            }
        }
        counts.values().removeIf(count -> count < LeadershipStore.REFUSALS_TO_FENCE);
        return new TreeSet<>(counts.keySet());
    }

    /**
     * Fences all nodes that are {@linkplain Verdict#DUE due}, and returns whether the peer is fenced now. After the loss of a rack, many
     * reporters queue for the lock. The first of them fences the nodes of all others, even if its own peer is already fenced.
     */
    static boolean fenceRefusing(MetadataTransaction tx, int reporter, long reporterEpoch, int peer, long peerEpoch) {
        List<PeerReport> reports = tx.read().refusals();
        Nodes nodes = tx.read().nodes();
        if (!nodes.isServing(reporter, reporterEpoch) || !nodes.hasValidLease(reporter)) {
            return false;
        }
        Set<Integer> due = refusing(reports, nodes);
        if (!due.isEmpty()) {
            // A node whose renewal is in progress is alive. A renewal may also commit before the lock, so read again.
            Set<Integer> locked = tx.read().tryLockLeases(due);
            nodes = tx.read().nodes();
            due = refusing(reports, nodes);
            due.retainAll(locked);
        }
        if (!due.isEmpty()) {
            fence(tx, nodes, due, reporter, FencingRecorded.Cause.REFUSED);
        }
        NodeInfo node = nodes.node(peer);
        return node != null
                && node.brokerEpoch() == peerEpoch
                && (node.state() == NodeState.FENCED || due.contains(peer));
    }

    /** See {@link LeadershipStore#beginControlledShutdown}. */
    static long beginShutdown(MetadataTransaction tx, int nodeId, long brokerEpoch) {
        Nodes nodes = tx.read().nodes();
        if (nodes.isServing(nodeId, brokerEpoch)) {
            if (nodes.isActive(nodeId)) {
                tx.add(new NodeStopping(nodeId));
            }
            tx.update(
                    tx.read().partitionsOn(Set.of(nodeId)),
                    (id, row) -> row.with(PartitionRules.onControlledShutdown(row.info(), nodeId, nodes::isLive)));
        }
        return tx.version();
    }

    /** See {@link LeadershipStore#tryControlledShutdown}. */
    static List<PartitionId> tryShutdown(
            MetadataTransaction tx, int nodeId, long brokerEpoch, Map<UUID, Integer> minIsr) {
        List<PartitionId> needing = partitionsNeeding(tx, nodeId, brokerEpoch, minIsr);
        if (needing.isEmpty()) {
            beginShutdown(tx, nodeId, brokerEpoch);
        }
        return needing;
    }

    /** The partitions that would be below their minimum ISR without the node. */
    static List<PartitionId> partitionsNeeding(
            MetadataTransaction tx, int nodeId, long brokerEpoch, Map<UUID, Integer> minIsr) {
        Nodes nodes = tx.read().nodes();
        if (!nodes.isServing(nodeId, brokerEpoch) || !nodes.isActive(nodeId)) {
            return List.of();
        }
        return tx.read().partitionsOn(Set.of(nodeId)).entrySet().stream()
                .filter(row -> PartitionRules.needsForMinIsr(
                        row.getValue().info(),
                        nodeId,
                        Redundancy.minIsr(
                                minIsr.getOrDefault(row.getKey().topicId(), 1),
                                row.getValue().info().replicationFactor()),
                        nodes::isLive))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** See {@link MetadataStore#releaseLease}. */
    static void completeShutdown(MetadataTransaction tx, int nodeId, long brokerEpoch) {
        Nodes nodes = tx.read().nodes();
        if (nodes.isServing(nodeId, brokerEpoch)) {
            leave(tx, Set.of(nodeId), NodeState.STOPPED, nodes::isActive);
        }
    }

    private static void fence(
            MetadataTransaction tx, Nodes nodes, Set<Integer> fenced, int fencedBy, FencingRecorded.Cause cause) {
        int changedPartitions = leave(tx, fenced, NodeState.FENCED, nodes::isActive);
        tx.add(new FencingRecorded(fenced, fencedBy, cause, changedPartitions));
    }

    /** Ends the registrations, and elects new leaders for their partitions. Returns the number of changed partitions. */
    private static int leave(MetadataTransaction tx, Set<Integer> leaving, NodeState state, IntPredicate active) {
        tx.add(new NodesLeft(leaving, state));
        IntPredicate staying = id -> active.test(id) && !leaving.contains(id);
        return tx.update(
                tx.withChanges(tx.read().partitionsOn(leaving)),
                (id, row) -> row.with(PartitionRules.onNodesLeft(row.info(), leaving, staying)));
    }
}
