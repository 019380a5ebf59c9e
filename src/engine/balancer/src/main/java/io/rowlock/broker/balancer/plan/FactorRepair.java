package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.balance.MoveReason;
import io.rowlock.broker.cluster.placement.Redundancy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Adds replicas to the topics with an {@linkplain Redundancy automatic} replication factor, once the cluster has the nodes. */
final class FactorRepair {

    private static final MoveReason REASON = MoveReason.REPLICATION_FACTOR;

    private FactorRepair() {}

    /** Partitions with a single copy come first. */
    static void plan(Plan plan) {
        int factor = Redundancy.automaticFactor(plan.view.image());
        plan.partitions.stream()
                .filter(each -> each.automatic && each.target.size() < factor && !each.busy && !plan.isExcluded(each))
                .sorted(Comparator.comparingInt(each -> each.target.size()))
                .forEach(each -> raise(plan, each, factor));
    }

    private static void raise(Plan plan, PlannedPartition partition, int factor) {
        if (!partition.hasLeader()
                || !partition.info.offlineReplicas().isEmpty()
                || !partition.target.stream().allMatch(plan.nodes::isRunning)) {
            plan.refuse(partition, REASON, "The partition gets more replicas once its present ones are up.");
            return;
        }
        if (!plan.hasFreeSlot()) {
            return;
        }
        List<Integer> target = new ArrayList<>(partition.target);
        Optional<Integer> next = bestNode(plan, partition, target);
        while (next.isPresent() && target.size() < factor) {
            target.add(next.get());
            next = bestNode(plan, partition, target);
        }
        if (target.size() > partition.target.size()) {
            plan.start(
                    partition, List.copyOf(target), REASON, "The cluster now has nodes for " + factor + " replicas.");
        } else {
            plan.refuse(
                    partition,
                    REASON,
                    "The partition has fewer than " + factor + " replicas. The other nodes are not ready, or would be "
                            + plan.disks.limitPercent(REASON) + " % full or more.");
        }
    }

    private static Optional<Integer> bestNode(Plan plan, PlannedPartition partition, List<Integer> replicas) {
        long size = plan.disks.size(partition);
        return plan.nodes.targets().stream()
                .filter(node -> !replicas.contains(node) && plan.isReady(node) && plan.disks.fits(node, size, REASON))
                .min(Comparator.<Integer>comparingLong(node -> replicas.stream()
                                .filter(other -> plan.nodes.rack(other).equals(plan.nodes.rack(node)))
                                .count())
                        .thenComparing(plan.emptiestFirst(partition)));
    }
}
