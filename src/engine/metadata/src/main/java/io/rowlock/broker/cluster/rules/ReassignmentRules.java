package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.cluster.store.ReassignmentOutcome;
import io.rowlock.broker.cluster.store.ReassignmentResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Starts, replaces, cancels and completes partition reassignments.
 *
 * <p>During a reassignment a partition has both its original and its target replicas. Once all target replicas are in the ISR, the
 * others are removed in the same step. So a complete set of replicas exists at every moment, whichever node fails.
 *
 * <p>Removing a replica always starts a new leader epoch, even under the same leader. The removed node deletes its
 * files, and may get the partition back at once. Its earlier fetches must not count for the new, empty log.
 */
final class ReassignmentRules {

    /** @param next null if the partition does not change */
    private record Decision(
            ReassignmentOutcome outcome, @Nullable PartitionInfo next) {}

    private final Nodes nodes;

    private ReassignmentRules(Nodes nodes) {
        this.nodes = nodes;
    }

    /** See {@link LeadershipStore#reassign}. */
    static ReassignmentResult reassign(MetadataTransaction tx, Map<PartitionId, Reassignment> requests) {
        ReassignmentRules rules = new ReassignmentRules(tx.read().nodes());
        FactorChoices choices = new FactorChoices(tx, rules.nodes);
        Map<PartitionId, ReassignmentOutcome> outcomes = new HashMap<>();
        requests.keySet().forEach(id -> outcomes.put(id, ReassignmentOutcome.UNKNOWN_PARTITION));
        tx.update(tx.read().partitions(requests.keySet()), (id, row) -> {
            Reassignment request = Objects.requireNonNull(requests.get(id));
            Decision decision = rules.decide(request, row.info());
            outcomes.put(id, decision.outcome());
            PartitionInfo next = decision.next();
            if (next != null && request.replicas() != null) {
                choices.onReassigned(id.topicId(), row.info(), next.targetReplicas());
            }
            return next == null ? row : row.with(next);
        });
        choices.store();
        Set<PartitionId> accepted = new HashSet<>(outcomes.keySet());
        accepted.removeIf(id -> outcomes.get(id) != ReassignmentOutcome.ACCEPTED);
        tx.entries().get(BalancerState.STORED).overridden(accepted).storeIn(tx.entries());
        return new ReassignmentResult(outcomes, tx.version());
    }

    /** Returns the partition after the request, or null if that is rejected or changes nothing. */
    static @Nullable PartitionInfo after(Reassignment request, PartitionInfo p, Nodes nodes) {
        return new ReassignmentRules(nodes).decide(request, p).next();
    }

    private Decision decide(Reassignment request, PartitionInfo p) {
        List<Integer> target = request.replicas();
        if (target == null) {
            return cancel(p);
        }
        if (!request.allowReplicationFactorChange()
                && target.size() != p.targetReplicas().size()) {
            return new Decision(ReassignmentOutcome.REPLICATION_FACTOR_CHANGED, null);
        }
        return new Decision(ReassignmentOutcome.ACCEPTED, reassignTo(p, target));
    }

    /** Null if {@code target} is already the assignment, or the target of the current reassignment. */
    private @Nullable PartitionInfo reassignTo(PartitionInfo p, List<Integer> target) {
        if (target.equals(p.targetReplicas())) {
            return null;
        }
        PartitionInfo finished = tryComplete(p, target, p.inSyncReplicas(), nodes);
        if (finished != null) {
            return finished;
        }
        List<Integer> original = p.originalReplicas();
        // A replica that an earlier reassignment was adding is removed at once, unless it has joined the ISR.
        // With an empty ISR it stays too, because it may hold records that the others lack.
        List<Integer> leaving = p.replicas().stream()
                .filter(id -> !target.contains(id))
                .filter(id -> original.contains(id)
                        || p.inSyncReplicas().contains(id)
                        || p.inSyncReplicas().isEmpty())
                .toList();
        List<Integer> all = new ArrayList<>(target);
        all.addAll(leaving);
        List<Integer> adding = all.stream().filter(id -> !original.contains(id)).toList();
        return p.withReplicas(p.leader(), all, p.inSyncReplicas(), adding, leaving);
    }

    /**
     * The partition on its target replicas alone, if all of them are in the ISR and one can lead. Otherwise null.
     *
     * @param isr the ISR after this change
     */
    static @Nullable PartitionInfo tryComplete(PartitionInfo p, List<Integer> target, List<Integer> isr, Nodes nodes) {
        boolean anyChange = p.isReassigning() || !target.equals(p.replicas());
        if (!anyChange || p.leader() == PartitionInfo.NO_LEADER || !isr.containsAll(target)) {
            return null;
        }
        return restrictTo(p, target, isr, nodes);
    }

    private Decision cancel(PartitionInfo p) {
        if (!p.isReassigning()) {
            return new Decision(ReassignmentOutcome.NOT_IN_PROGRESS, null);
        }
        PartitionInfo back = restrictTo(p, p.originalReplicas(), p.inSyncReplicas(), nodes);
        return back == null
                ? new Decision(ReassignmentOutcome.CANNOT_CANCEL, null)
                : new Decision(ReassignmentOutcome.ACCEPTED, back);
    }

    /** Null if none of these replicas has all acknowledged records and can lead. */
    private static @Nullable PartitionInfo restrictTo(
            PartitionInfo p, List<Integer> replicas, List<Integer> isr, Nodes nodes) {
        List<Integer> staying = isr.stream().filter(replicas::contains).toList();
        int leader = p.leader();
        if (leader != PartitionInfo.NO_LEADER && !replicas.contains(leader)) {
            leader = replicas.stream()
                    .filter(id -> staying.contains(id)
                            && nodes.isActive(id)
                            && !p.offlineReplicas().contains(id))
                    .findFirst()
                    .orElse(PartitionInfo.NO_LEADER);
            if (leader == PartitionInfo.NO_LEADER) {
                return null;
            }
        }
        // If no ISR member would remain, a removed replica may be the most complete one.
        return staying.isEmpty() ? null : p.withReplicas(leader, replicas, staying, List.of(), List.of());
    }
}
