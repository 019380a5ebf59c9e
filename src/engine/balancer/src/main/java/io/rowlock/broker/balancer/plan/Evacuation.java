package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.balance.MoveReason;
import io.rowlock.broker.cluster.placement.Redundancy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Replaces the replicas of retiring and dead nodes. */
final class Evacuation {

    private final Plan plan;
    private final NodeRoles nodes;

    /** The dead nodes whose replicas are replaced. */
    private final Set<Integer> lost = new HashSet<>();

    /** @param replacesDead false empties only the retiring nodes */
    Evacuation(Plan plan, boolean replacesDead) {
        this.plan = plan;
        this.nodes = plan.nodes;
        for (int node : replacesDead ? nodes.missing() : List.<Integer>of()) {
            String whyKept = nodes.whyKept(node);
            if (whyKept == null) {
                lost.add(node);
            } else {
                plan.refuse(MoveReason.DEAD_NODE, whyKept);
            }
        }
    }

    void plan() {
        for (MoveReason reason : List.of(MoveReason.RETIRING_NODE, MoveReason.DEAD_NODE)) {
            for (PlannedPartition partition : plan.partitions) {
                List<Integer> leaving = leaving(partition);
                boolean retires = leaving.stream().anyMatch(nodes::isRetiring);
                if (!leaving.isEmpty() && retires == (reason == MoveReason.RETIRING_NODE)) {
                    evacuate(partition, leaving, reason);
                }
            }
        }
    }

    /** Nodes that are down come first, because a move can complete only if it replaces all of them. */
    private List<Integer> leaving(PlannedPartition partition) {
        boolean stuck = partition.info.isReassigning() && !partition.busy;
        return partition.target.stream()
                .filter(node ->
                        nodes.isRetiring(node) || lost.contains(node) || (stuck && isStuckTarget(partition, node)))
                .sorted(Comparator.comparing(nodes::isRunning))
                .toList();
    }

    private boolean isStuckTarget(PlannedPartition partition, int node) {
        return partition.info.addingReplicas().contains(node)
                && !partition.info.inSyncReplicas().contains(node)
                && StuckMoves.obstacle(plan, partition, node) != null;
    }

    private void evacuate(PlannedPartition partition, List<Integer> leaving, MoveReason reason) {
        if (!partition.hasLeader()) {
            plan.refuse(
                    partition, reason, "The partition has no leader to copy from. Start a node that has its records.");
        } else if (!partition.busy && plan.hasFreeSlot()) {
            replace(partition, leaving, reason);
        } else if (partition.info.isReassigning() && !plan.isOwn(partition)) {
            plan.refuse(
                    partition,
                    reason,
                    "An operator's reassignment of the partition is running. Wait for it, or cancel it.");
        }
    }

    private void replace(PlannedPartition partition, List<Integer> leaving, MoveReason reason) {
        List<Integer> target = partition.target;
        List<String> causes = new ArrayList<>();
        for (int node : leaving) {
            if (isSurplus(partition, target, node)) {
                target = target.stream().filter(other -> other != node).toList();
                causes.add(cause(node) + " No other node is left for its replica.");
                continue;
            }
            Integer replacement = replacement(partition, target, node, leaving, reason);
            if (replacement == null) {
                break;
            }
            target = PlannedPartition.replace(target, node, replacement);
            causes.add(cause(node));
        }
        if (causes.isEmpty()) {
            return;
        }
        Optional<Integer> blocking = target.stream()
                .filter(node -> !nodes.isRunning(node)
                        || partition.info.offlineReplicas().contains(node))
                .findFirst();
        if (blocking.isPresent()) {
            plan.refuse(
                    partition,
                    reason,
                    "A move cannot complete while the replica on node " + blocking.get() + " is down too.");
        } else {
            plan.start(partition, target, reason, String.join(" ", causes));
        }
    }

    /** An automatic replication factor falls with the number of nodes, but only when an operator retires some. */
    private boolean isSurplus(PlannedPartition partition, List<Integer> target, int node) {
        return partition.automatic
                && nodes.isRetiring(node)
                && target.size() > Math.max(partition.lowestFactor, Redundancy.automaticFactor(plan.view.image()))
                && !nodes.targets().isEmpty()
                && target.containsAll(nodes.expectedTargets());
    }

    private String cause(int node) {
        if (nodes.isRetiring(node)) {
            return "Node " + node + " is retiring.";
        }
        return nodes.isDead(node)
                ? "Node " + node + (nodes.isDemoted(node) ? " has been down or restarting for " : " has been down for ")
                        + nodes.deadTime() + "."
                : "Node " + node + " cannot take the replica.";
    }

    /** Returns the best node for a replica, or refuses the move and returns null. */
    private @Nullable Integer replacement(
            PlannedPartition partition, List<Integer> target, int node, List<Integer> leaving, MoveReason reason) {
        ToLongFunction<Integer> inSameRack = other -> target.stream()
                .filter(staying ->
                        !leaving.contains(staying) && nodes.rack(staying).equals(nodes.rack(other)))
                .count();
        long size = plan.disks.size(partition);
        List<Integer> free = nodes.expectedTargets().stream()
                .filter(other -> !target.contains(other))
                .toList();
        List<Integer> ready = free.stream().filter(plan::isReady).toList();
        Integer best = ready.stream()
                .filter(other -> plan.disks.fits(other, size, reason))
                .min(Comparator.comparingLong(inSameRack)
                        .thenComparing(other -> !plan.disks.fits(other, size, MoveReason.REPLICA_COUNT))
                        .thenComparing(plan.emptiestFirst(partition)))
                .orElse(null);
        String unavailable = free.stream().anyMatch(nodes::isDemoted) ? "demoted, down" : "down";
        String problem = null;
        if (free.isEmpty()) {
            problem = "every other node has a replica of the partition, or is cordoned or dead. Add a node.";
        } else if (ready.isEmpty()) {
            problem =
                    "the nodes that could take it are " + unavailable + ", do not respond, or have just failed a move.";
        } else if (best == null) {
            problem = "it would fill each node that could take it to " + plan.disks.limitPercent(reason)
                    + " % or more. Add disk space.";
        } else if (nodes.isUp(node)
                && free.stream().anyMatch(other -> inSameRack.applyAsLong(other) < inSameRack.applyAsLong(best))) {
            problem = "the nodes in the right rack are " + unavailable + " or full.";
        }
        if (problem != null) {
            plan.refuse(partition, reason, "The replica on node " + node + " stays, because " + problem);
        }
        return problem == null ? best : null;
    }
}
