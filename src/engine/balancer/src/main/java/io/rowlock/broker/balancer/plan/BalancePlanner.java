package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.balance.BalancerChange;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.image.NodeInfo;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans one check of the balancer, in the order of the {@link MoveReason}s. The result depends only on the view. */
public final class BalancePlanner {

    private BalancePlanner() {}

    public static BalancerChange plan(ClusterView view) {
        Plan plan = new Plan(view);
        boolean enabled = BalancerState.isEnabled(view.image(), view.settings());
        StuckMoves.resolve(plan);
        new Evacuation(plan, enabled).plan();
        if (view.settings().raisesFactors()) {
            FactorRepair.plan(plan);
        }
        Set<Integer> evened = plan.state.evenedNodes();
        if (enabled) {
            RackRepair.plan(plan);
            DiskRelief.plan(plan);
            evened = CountBalance.plan(plan);
        }
        return plan.toChange(evened, removal(plan));
    }

    /**
     * An unregistered node stays retiring until it counts as dead. A pod can restart between the end of its drain and its deletion. It
     * would then register as a new node, and get replicas that the deletion strands.
     */
    private static BalancerChange.@Nullable Removal removal(Plan plan) {
        for (int id : plan.nodes.retiring()) {
            NodeInfo node = plan.view.image().node(id);
            if (!plan.nodes.hasReplicas(id) && (node == null ? plan.nodes.isDead(id) : !node.isServing())) {
                return new BalancerChange.Removal(id, node == null);
            }
        }
        return null;
    }
}
