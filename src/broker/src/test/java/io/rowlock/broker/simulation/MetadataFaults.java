package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.cluster.store.ReassignmentOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Operator actions on partitions during a simulation. */
final class MetadataFaults {
    private static final int CANCELLED_PER_MILLE = 200;

    private MetadataFaults() {}

    /** Moves a partition to other nodes, more or fewer of them, whether it is moving already or not; or cancels that. */
    static void reassign(FaultWindow trouble, SimNode any) {
        SimCluster cluster = trouble.cluster;
        if (cluster.isStoreRolledBack()) {
            // A node that is asked for it would notice first.
            return;
        }
        PartitionId id = new PartitionId(cluster.topic.id(), trouble.random.nextInt(cluster.topic.partitions()));
        List<Integer> replicas = trouble.random.chance(CANCELLED_PER_MILLE) ? null : some(trouble);
        if (reassign(cluster, id, replicas) == ReassignmentOutcome.ACCEPTED) {
            trouble.world.tally.count(replicas == null ? "reassignments cancelled" : "reassignments");
        }
    }

    private static List<Integer> some(FaultWindow trouble) {
        List<Integer> left = new ArrayList<>(
                trouble.cluster.nodes.stream().map(node -> node.id).toList());
        List<Integer> chosen = new ArrayList<>();
        for (int count = 1 + trouble.random.nextInt(left.size()); count > 0; count--) {
            chosen.add(left.remove(trouble.random.nextInt(left.size())));
        }
        return chosen;
    }

    private static @Nullable ReassignmentOutcome reassign(
            SimCluster cluster, PartitionId id, @Nullable List<Integer> replicas) {
        return cluster.world
                .store
                .reassign(Map.of(id, new Reassignment(replicas, true)))
                .toCompletableFuture()
                .join()
                .outcomes()
                .get(id);
    }
}
