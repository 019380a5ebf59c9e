package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.UncleanPartitions;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChange.Member;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.IsrChangeResult.Altered;
import io.rowlock.broker.cluster.store.IsrChangeResult.Reason;
import io.rowlock.broker.cluster.store.IsrChangeResult.Rejected;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** ISR changes, requested elections and offline replicas. Each partition of a call succeeds or fails by itself. */
final class LeadershipRules {

    private LeadershipRules() {}

    /** See {@link LeadershipStore#alterIsr}. */
    static List<IsrChangeResult> alterIsr(
            MetadataTransaction tx, int nodeId, long brokerEpoch, List<IsrChange> changes) {
        changes.forEach(change -> change.validate(nodeId));
        Nodes nodes = tx.read().nodes();
        Map<PartitionId, StoredPartition> rows =
                tx.read().partitions(changes.stream().map(IsrChange::partition).toList());
        Map<PartitionId, PartitionInfo> altered = new HashMap<>();
        List<IsrChangeResult> results = new ArrayList<>(changes.size());
        for (IsrChange change : changes) {
            StoredPartition row = rows.get(change.partition());
            IsrChangeResult result = alterIsr(tx, nodes, nodeId, brokerEpoch, change, row == null ? null : row.info());
            if (result instanceof Altered done) {
                altered.put(change.partition(), done.partition());
            }
            results.add(result);
        }
        tx.update(rows, (id, row) -> row.with(altered.getOrDefault(id, row.info())));
        UncleanPartitions.remove(
                tx.entries(),
                altered.entrySet().stream()
                        .filter(each -> each.getValue()
                                .inSyncReplicas()
                                .containsAll(each.getValue().replicas()))
                        .map(Map.Entry::getKey)
                        .toList());
        return results;
    }

    /** The change completes a reassignment if it brings the last target replica into the ISR. */
    private static IsrChangeResult alterIsr(
            MetadataTransaction tx,
            Nodes nodes,
            int nodeId,
            long brokerEpoch,
            IsrChange change,
            @Nullable PartitionInfo p) {
        if (p == null
                || !nodes.isServing(nodeId, brokerEpoch)
                || p.leader() != nodeId
                || p.leaderEpoch() != change.leaderEpoch()) {
            return new Rejected(Reason.NOT_LEADER, p);
        }
        if (p.partitionEpoch() != change.partitionEpoch()) {
            return new Rejected(Reason.STALE, p);
        }
        if (!change.members().stream().allMatch(member -> isEligible(nodes, member, p))) {
            return new Rejected(Reason.INELIGIBLE, p);
        }
        if (!change.members().stream().allMatch(member -> DemotionRules.admits(tx, member.nodeId(), p, change))) {
            return new Rejected(Reason.INELIGIBLE, p);
        }
        List<Integer> members = change.members().stream().map(Member::nodeId).toList();
        PartitionInfo withMinIsr = p.withElr(p.elr().withMinIsr(change.minIsr()));
        PartitionInfo reassigned = ReassignmentRules.tryComplete(withMinIsr, p.targetReplicas(), members, nodes);
        return new Altered(reassigned != null ? reassigned : withMinIsr.withIsr(members));
    }

    private static boolean isEligible(Nodes nodes, Member member, PartitionInfo p) {
        int id = member.nodeId();
        return p.inSyncReplicas().contains(id)
                || (p.replicas().contains(id) && nodes.isCurrent(id, member.brokerEpoch()) && canLead(nodes, id, p));
    }

    /** See {@link LeadershipStore#elect}. */
    static Map<PartitionId, ElectionOutcome> elect(
            MetadataTransaction tx, ElectionType type, List<PartitionId> partitions) {
        Nodes nodes = tx.read().nodes();
        boolean preferred = type == ElectionType.PREFERRED;
        Map<Integer, LeaderIsolation> isolations =
                preferred ? IsolationRules.current(tx.read().silences(), nodes) : Map.of();
        Set<PartitionId> recovering = preferred ? Set.of() : tx.read().recovering(partitions);
        ElectionOutcome noCandidate =
                preferred ? ElectionOutcome.PREFERRED_NOT_AVAILABLE : ElectionOutcome.NONE_ELIGIBLE;
        Map<PartitionId, ElectionOutcome> outcomes = new HashMap<>();
        Set<PartitionId> unclean = new HashSet<>();
        Set<PartitionId> withFollowers = new HashSet<>();
        partitions.forEach(id -> outcomes.put(id, ElectionOutcome.UNKNOWN_PARTITION));
        tx.update(tx.read().partitions(partitions), (id, row) -> {
            PartitionInfo p = row.info();
            if (preferred ? p.leader() == p.replicas().get(0) : p.leader() != PartitionInfo.NO_LEADER) {
                outcomes.put(id, ElectionOutcome.NOT_NEEDED);
                return row;
            }
            // A recovering partition waits for its replicas' reports, so that no shorter log wins.
            PartitionInfo next = recovering.contains(id)
                    ? null
                    : preferred
                            ? electPreferred(nodes, isolations, DemotionRules.demoted(tx), p)
                            : electUnclean(nodes, row);
            outcomes.put(id, next == null ? noCandidate : ElectionOutcome.ELECTED);
            if (next != null && !preferred) {
                unclean.add(id);
                if (p.replicas().size() > 1) {
                    withFollowers.add(id);
                }
            }
            return next == null ? row : row.with(next);
        });
        if (!unclean.isEmpty()) {
            ElectionLosses.report(
                    tx, unclean, topic -> "An unclean election may have lost the last records of topic " + topic + ".");
            markUnclean(tx, withFollowers);
        }
        return outcomes;
    }

    /** Also drops the marks of deleted topics. */
    static void markUnclean(MetadataTransaction tx, Set<PartitionId> partitions) {
        Set<PartitionId> marked = tx.entries().get(UncleanPartitions.STORED);
        Set<PartitionId> existing = tx.read().partitions(marked).keySet();
        UncleanPartitions.remove(
                tx.entries(),
                marked.stream().filter(id -> !existing.contains(id)).toList());
        UncleanPartitions.add(tx.entries(), partitions);
    }

    private static @Nullable PartitionInfo electPreferred(
            Nodes nodes, Map<Integer, LeaderIsolation> isolations, Set<Integer> demoted, PartitionInfo p) {
        int preferred = p.replicas().get(0);
        if (!p.inSyncReplicas().contains(preferred) || !canLead(nodes, preferred, p) || demoted.contains(preferred)) {
            return null;
        }
        PartitionInfo next = p.withLeader(preferred, p.inSyncReplicas());
        // A node that its followers cannot reach would lose the partition again at once.
        LeaderIsolation isolation = isolations.get(preferred);
        return isolation == null || isolation.moveLeadership(next).equals(next) ? next : null;
    }

    /** Prefers the last ISR member. A replica that a reassignment is adding comes last, because it may be almost empty. */
    private static @Nullable PartitionInfo electUnclean(Nodes nodes, StoredPartition row) {
        PartitionInfo p = row.info();
        List<Integer> lastIsrMember =
                p.inSyncReplicas().isEmpty() && p.replicas().contains(row.lastIsrMember())
                        ? List.of(row.lastIsrMember())
                        : List.of();
        return Stream.of(lastIsrMember, p.originalReplicas(), p.addingReplicas())
                .flatMap(List::stream)
                .filter(id -> canLead(nodes, id, p))
                .findFirst()
                .map(leader -> p.withLeader(leader, List.of(leader)))
                // The ELR is void, because its members truncate to the new leader's log.
                .map(next -> next.withElr(next.elr().without(next.elr().replicas())))
                .orElse(null);
    }

    private static boolean canLead(Nodes nodes, int nodeId, PartitionInfo p) {
        return nodes.isLive(nodeId) && !p.offlineReplicas().contains(nodeId);
    }

    /** See {@link LeadershipStore#reportReplicas}. */
    static boolean reportReplicas(
            MetadataTransaction tx, int nodeId, long brokerEpoch, Map<PartitionId, ReplicaCondition> conditions) {
        Nodes nodes = tx.read().nodes();
        if (!nodes.isServing(nodeId, brokerEpoch)) {
            return false;
        }
        tx.update(
                tx.read().partitions(conditions.keySet()),
                (id, row) -> row.with(
                        switch (Objects.requireNonNull(conditions.get(id))) {
                            case ONLINE -> PartitionRules.onReplicaOnline(row.info(), nodeId, nodes::isActive);
                            case DAMAGED -> PartitionRules.onLogDamaged(row.info(), nodeId, nodes::isLive);
                            case DISK_FULL -> PartitionRules.onReplicaOffline(row.info(), nodeId, nodes::isActive);
                            case FAILED -> PartitionRules.onLogFailed(row.info(), nodeId, nodes::isActive);
                        }));
        return true;
    }
}
