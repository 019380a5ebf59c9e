package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.store.NodeRegistration;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps the feature levels at the {@linkplain FeatureLevels#FLOOR floor} or above, whatever {@code rowlock.feature-upgrade} says. A
 * registration raises them in its own transaction, so a store that has a node's registration has the floor too. A restore that goes
 * back further also ends that registration, and the next one raises them again.
 *
 * <p>An older node whose lease has expired may only be paused, or cut off from the store. It could renew the lease, and serve with
 * levels that it does not know. The registration therefore fences it, and the levels then reject its next registration.
 */
final class FloorRules {

    private final MetadataTransaction tx;
    private final int nodeId;
    private final boolean raises;

    /** The other nodes that lack the floor, and are neither stopped nor fenced. */
    private final Set<Integer> older;

    FloorRules(MetadataTransaction tx, NodeRegistration node, Nodes nodes) {
        this.tx = tx;
        this.nodeId = node.nodeId();
        this.raises = node.features().supported().includes(FeatureLevels.FLOOR)
                && !tx.entries().get(FeatureLevels.FINALIZED).includes(FeatureLevels.FLOOR);
        this.older = nodes.byId().values().stream()
                .filter(other -> raises && other.id() != node.nodeId() && other.isServing())
                .filter(other ->
                        !NodeFeatures.of(other, tx.entries()).supported().includes(FeatureLevels.FLOOR))
                .map(NodeInfo::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The older nodes that have a lease, which prevent the registration. The others cannot renew theirs during this transaction. */
    SortedSet<Integer> runningOlderNodes() {
        SortedSet<Integer> running = new TreeSet<>(older);
        if (!older.isEmpty()) {
            // A node whose renewal is in progress is alive. A renewal may also commit before the lock, so read again.
            Set<Integer> locked = tx.read().tryLockLeases(older);
            Nodes nodes = tx.read().nodes();
            running.removeIf(id -> locked.contains(id) && !nodes.hasValidLease(id));
        }
        return running;
    }

    /** Requires that no older node {@linkplain #runningOlderNodes runs}. Call it after the registration's changes of partitions. */
    void apply(Nodes nodes) {
        if (!older.isEmpty()) {
            FencingRules.fenceAtRegistration(tx, nodes, older, nodeId);
        }
        if (raises) {
            raise(tx, nodes);
        }
    }

    /** Applies the floor to a store without nodes, as after a rebuild, so that no older node is the first to register. */
    static void applyIfUnused(MetadataTransaction tx) {
        Nodes nodes = tx.read().nodes();
        if (nodes.byId().isEmpty()) {
            raise(tx, nodes);
        }
    }

    /** Only a new cluster has neither nodes nor levels. In any other, the balancer must not start to move replicas unasked. */
    private static void raise(MetadataTransaction tx, Nodes nodes) {
        if (nodes.byId().isEmpty()
                && tx.entries().get(FeatureLevels.FINALIZED).byName().isEmpty()) {
            BalancerState.turnOnByDefault(tx.entries());
        }
        FeatureRules.raise(tx.entries(), FeatureLevels.FLOOR);
    }
}
