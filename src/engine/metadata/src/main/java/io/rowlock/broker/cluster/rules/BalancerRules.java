package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.balance.BalancerChange;
import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.balance.MoveReason;
import io.rowlock.broker.cluster.balance.Refusal;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Commits a {@link BalancerChange}, if everything that it was planned from still holds.
 *
 * <p>Nothing moves while partitions recover from a restore, because the plan would use stale replicas.
 */
final class BalancerRules {

    private static final String RECOVERING =
            "Nothing moves until all partitions have recovered from the restore of PostgreSQL.";

    private BalancerRules() {}

    /** See {@link LeadershipStore#balance}. */
    static boolean apply(MetadataTransaction tx, int nodeId, long brokerEpoch, BalancerChange change) {
        Nodes nodes = tx.read().nodes();
        BalancerState stored = tx.entries().get(BalancerState.STORED);
        if (!nodes.isServing(nodeId, brokerEpoch)
                || !nodes.hasValidLease(nodeId)
                || stored.sequence() != change.sequence()
                || !tx.read().brokerConfigs().equals(change.configs())) {
            return false;
        }
        if (tx.read().recoveryStatus().anyRecovering()) {
            boolean retires =
                    !ReassignmentConfigs.retiring(change.configs().allNodes()).isEmpty();
            Refusal refusal =
                    Refusal.general(retires ? MoveReason.RETIRING_NODE : MoveReason.REPLICA_COUNT, RECOVERING);
            stored.next(stored.evenedNodes(), stored.moves(), List.of(refusal)).storeIn(tx.entries());
            return false;
        }
        Map<PartitionId, StoredPartition> rows =
                tx.read().partitions(change.steps().keySet());
        Map<PartitionId, PartitionInfo> changed = new HashMap<>();
        for (Map.Entry<PartitionId, BalancerChange.Step> step : change.steps().entrySet()) {
            StoredPartition row = rows.get(step.getKey());
            BalancerMove move = change.next().latestMove(step.getKey());
            boolean mayResize = move != null && move.reason().mayChangeFactor();
            PartitionInfo next = row == null ? null : after(step.getValue(), mayResize, row.info(), nodes);
            if (row == null || next == null || hasReturned(move, row.info(), nodes, tx)) {
                return false;
            }
            changed.put(step.getKey(), next);
        }
        tx.update(rows, (id, row) -> row.with(Objects.requireNonNull(changed.get(id))));
        change.next().storeIn(tx.entries());
        BalancerChange.Removal removal = change.removal();
        if (removal != null && tx.read().partitionsOn(Set.of(removal.nodeId())).isEmpty()) {
            remove(tx, removal, nodes);
        }
        return true;
    }

    /** Returns null if the step is outdated. Partition epochs can repeat after a restore, so the leader epoch counts too. */
    private static @Nullable PartitionInfo after(
            BalancerChange.Step step, boolean mayResize, PartitionInfo now, Nodes nodes) {
        List<Integer> target = step.target();
        if (now.partitionEpoch() != step.seen().partitionEpoch()
                || now.leaderEpoch() != step.seen().leaderEpoch()
                || (target != null && !target.stream().allMatch(nodes::isActive))) {
            return null;
        }
        return ReassignmentRules.after(new Reassignment(target, mayResize), now, nodes);
    }

    /** Whether a node that a new move replaces as dead is active again. That changes no partition epoch until it joins the ISR. */
    private static boolean hasReturned(
            @Nullable BalancerMove move, PartitionInfo now, Nodes nodes, MetadataTransaction tx) {
        return move != null
                && move.reason() == MoveReason.DEAD_NODE
                && !now.isReassigning()
                && now.replicas().stream()
                        .anyMatch(id -> !move.to().contains(id)
                                && nodes.isActive(id)
                                && !DemotionRules.demoted(tx).contains(id));
    }

    private static void remove(MetadataTransaction tx, BalancerChange.Removal removal, Nodes nodes) {
        int id = removal.nodeId();
        if (!removal.forget()) {
            RegistrationRules.unregister(tx, id, false);
        } else if (nodes.node(id) == null) {
            tx.add(new MetadataChange.BrokerConfigsChanged(
                    ReassignmentConfigs.uncordon(tx.read().brokerConfigs(), id)));
        }
    }
}
