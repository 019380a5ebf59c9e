package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.DemotionOutcome;
import io.rowlock.broker.cluster.store.IsrChange;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Demotes sick nodes, and takes from them the partitions that can do without them. */
final class DemotionRules {
    private DemotionRules() {}

    /** See {@link LeadershipStore#demote}. */
    static DemotionOutcome demote(MetadataTransaction tx, int nodeId, long brokerEpoch, Demotion.Cause cause) {
        Nodes nodes = tx.read().nodes();
        NodeInfo node = nodes.node(nodeId);
        if (node == null || node.brokerEpoch() != brokerEpoch) {
            return DemotionOutcome.STALE;
        }
        // A hung or full node serves no producer, so keeping it as a leader would protect nothing.
        if (cause != Demotion.Cause.HUNG_DISK
                && cause != Demotion.Cause.FULL_DISK
                && !demoted(tx).contains(nodeId)
                && demoted(tx).stream().anyMatch(other -> servesInOtherRack(nodes.node(other), node))) {
            return DemotionOutcome.OTHER_RACK;
        }
        Demotion before = tx.entries().get(Demotion.STORED).getOrDefault(nodeId, new Demotion(cause, 0, false));
        if (!before.active() || cause.compareTo(before.cause()) > 0) {
            new Demotion(cause, before.count() + (before.active() ? 0 : 1), true).store(tx.entries(), nodeId);
        }
        IntPredicate healthy = healthy(tx, nodes);
        Map<PartitionId, StoredPartition> rows = tx.read().partitionsOn(Set.of(nodeId));
        boolean needed = rows.values().stream()
                .anyMatch(row -> Demotion.relieve(row.info(), nodeId, healthy)
                        .inSyncReplicas()
                        .contains(nodeId));
        if (cause == Demotion.Cause.HUNG_DISK && node.isActive() && !needed) {
            // The node cannot record new metadata, so its other duties have to move too.
            tx.add(new MetadataChange.NodesLeft(Set.of(nodeId), NodeState.FENCED));
        }
        tx.update(rows, (id, row) -> row.with(Demotion.relieve(row.info(), nodeId, healthy)));
        return DemotionOutcome.DEMOTED;
    }

    /** A node without a rack counts as a rack of its own. */
    private static boolean servesInOtherRack(@Nullable NodeInfo other, NodeInfo node) {
        return other != null
                && other.isServing()
                && (node.rack() == null || !node.rack().equals(other.rack()));
    }

    /** See {@link LeadershipStore#relieveDemoted}. */
    static int relieve(MetadataTransaction tx, int nodeId) {
        if (!demoted(tx).contains(nodeId)) {
            return 0;
        }
        IntPredicate healthy = healthy(tx, tx.read().nodes());
        return tx.update(
                tx.read().partitionsOn(Set.of(nodeId)),
                (id, row) -> row.with(Demotion.relieve(row.info(), nodeId, healthy)));
    }

    /** Whether the node may join the partition's ISR, as far as demotions are concerned. */
    static boolean admits(MetadataTransaction tx, int nodeId, PartitionInfo p, IsrChange change) {
        long staying = change.members().stream()
                .filter(member -> p.inSyncReplicas().contains(member.nodeId()))
                .count();
        return p.inSyncReplicas().contains(nodeId)
                || staying < Demotion.isrFloor(change.minIsr())
                || Demotion.completesReassignment(
                        p, nodeId, id -> change.members().stream().anyMatch(member -> member.nodeId() == id))
                || !demoted(tx).contains(nodeId);
    }

    static Set<Integer> demoted(MetadataTransaction tx) {
        return Demotion.causes(tx.entries().get(Demotion.STORED)).keySet();
    }

    private static IntPredicate healthy(MetadataTransaction tx, Nodes nodes) {
        Set<Integer> demoted = demoted(tx);
        return id -> nodes.isLive(id) && !demoted.contains(id);
    }
}
