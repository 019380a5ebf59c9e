package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.balance.BalancerMove;
import java.time.Duration;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * Ends the balancer's own moves that cannot complete. It never touches those of an operator.
 *
 * <p>A move is cancelled if a target is dead, cordoned, offline or full, because a drain would otherwise wait forever.
 * A reassignment is the balancer's own only while a running move names its target. An operator's request for that
 * partition ends the ownership in the same transaction.
 */
final class StuckMoves {

    private static final Duration SLOW = Duration.ofHours(1);

    private StuckMoves() {}

    static void resolve(Plan plan) {
        plan.moves().stream()
                .filter(move -> move.state() == BalancerMove.State.RUNNING
                        && plan.view.nowMillis() - move.startedAtMillis() > SLOW.toMillis())
                .forEach(move -> plan.refuse(
                        move.reason(),
                        "Further moves wait for some that have run for over an hour. If producers write faster than these"
                                + " copy, raise balancer.throttled.rate, or lower balancer.max.moves."));
        for (PlannedPartition partition : plan.partitions) {
            String obstacle = partition.hasLeader() && plan.isOwn(partition) ? obstacle(plan, partition) : null;
            if (obstacle == null) {
                continue;
            }
            if (Collections.disjoint(partition.info.addingReplicas(), partition.info.inSyncReplicas())) {
                plan.cancel(partition, "Cancelled, because " + obstacle + ".");
            } else {
                // Cancelling would remove an in-sync replica. The evacuation replaces the move instead.
                partition.busy = false;
            }
        }
    }

    private static @Nullable String obstacle(Plan plan, PlannedPartition partition) {
        for (int node : partition.target) {
            String obstacle = partition.info.inSyncReplicas().contains(node) ? null : obstacle(plan, partition, node);
            if (obstacle != null) {
                return obstacle;
            }
        }
        return null;
    }

    /** Returns why the move should not wait for this target replica, which is outside the ISR. */
    static @Nullable String obstacle(Plan plan, PlannedPartition partition, int node) {
        if (plan.nodes.isDead(node) || (plan.nodes.isRetiring(node) && !plan.nodes.isUp(node))) {
            return "node " + node + (plan.nodes.isRunning(node) ? " is demoted" : " is down");
        }
        if (partition.info.offlineReplicas().contains(node)) {
            return "the replica on node " + node + " is offline";
        }
        if (!partition.info.addingReplicas().contains(node)) {
            return null;
        }
        if (plan.nodes.isDemoted(node)) {
            return "node " + node + " is demoted";
        }
        if (plan.nodes.isCordoned(node)) {
            return "node " + node + " takes no more replicas";
        }
        return plan.disks.isOverfull(node) ? "the disk of node " + node + " is full" : null;
    }
}
