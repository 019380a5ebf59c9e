package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.NodeIds;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectoriesReported;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsRecovered;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasReported;
import io.rowlock.broker.cluster.store.RecoveryAssignment;
import io.rowlock.broker.cluster.store.RecoveryStore;
import io.rowlock.broker.cluster.store.ReplicaReport;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Elects leaders for partitions that recover after a {@linkplain RestoreRules restore}; see {@link RecoveryStore}.
 *
 * <p>{@link LogRanking} chooses the log. It has every acknowledged record only if no replica is missing.
 *
 * <p>If the winner has died since it reported, the partition waits for it.
 */
final class RecoveryRules {

    private RecoveryRules() {}

    static RecoveryAssignment assignment(MetadataTransaction tx, int nodeId, long brokerEpoch) {
        RecoveryStatus status = tx.read().recoveryStatus();
        if (!status.anyRecovering()) {
            return RecoveryAssignment.NONE;
        }
        Map<PartitionId, Integer> epochs = new HashMap<>();
        tx.read()
                .recoveringOn(nodeId)
                .forEach((id, row) -> epochs.put(id, row.info().leaderEpoch()));
        Set<PartitionId> reported = new HashSet<>();
        for (StoredReport stored : tx.read().replicaReportsOf(nodeId)) {
            ReplicaReport report = stored.report();
            if (report != null
                    && stored.brokerEpoch() == brokerEpoch
                    && Objects.equals(epochs.get(stored.partition()), report.leaderEpoch())) {
                reported.add(stored.partition());
            }
        }
        return new RecoveryAssignment(true, status.unsearchedNodes().contains(nodeId), epochs, reported);
    }

    static void reportDirectories(MetadataTransaction tx, int nodeId, long brokerEpoch, Set<PartitionId> partitions) {
        if (tx.read().nodes().isServing(nodeId, brokerEpoch)) {
            tx.update(
                    tx.read().partitions(tx.read().recovering(partitions)),
                    (id, row) -> row.with(withDiscoveredReplica(row.info(), nodeId)));
            tx.add(new DirectoriesReported(nodeId));
        }
    }

    /** Makes a node with an unknown log a replica, which is removed like in a reassignment once the others have caught up. */
    private static PartitionInfo withDiscoveredReplica(PartitionInfo p, int nodeId) {
        return p.replicas().contains(nodeId)
                ? p
                : p.withReplicas(
                        PartitionInfo.NO_LEADER,
                        NodeIds.plus(p.replicas(), nodeId),
                        p.inSyncReplicas(),
                        p.addingReplicas(),
                        NodeIds.plus(p.removingReplicas(), nodeId));
    }

    static void reportReplicas(MetadataTransaction tx, int nodeId, long brokerEpoch, List<ReplicaReport> reports) {
        if (tx.read().nodes().isServing(nodeId, brokerEpoch)) {
            Set<PartitionId> recovering = tx.read()
                    .recovering(reports.stream().map(ReplicaReport::partition).toList());
            tx.add(new ReplicasReported(
                    nodeId,
                    brokerEpoch,
                    reports.stream()
                            .filter(report -> recovering.contains(report.partition()))
                            .toList()));
        }
    }

    /** Gives a leader to each partition whose replicas are all known; returns their number. */
    static int electLeaders(MetadataTransaction tx) {
        if (!tx.read().recoveryStatus().unsearchedNodes().isEmpty()) {
            return 0;
        }
        Map<PartitionId, List<StoredReport>> reports =
                tx.read().completeReplicaReports().stream().collect(Collectors.groupingBy(StoredReport::partition));
        Nodes nodes = tx.read().nodes();
        Set<PartitionId> recovered = new HashSet<>();
        Set<PartitionId> withOtherLogs = new HashSet<>();
        tx.update(tx.read().partitions(reports.keySet()), (id, row) -> {
            PartitionInfo next = elect(row.info(), reports.getOrDefault(id, List.of()), nodes);
            if (next == null) {
                return row;
            }
            recovered.add(id);
            if (!next.inSyncReplicas().containsAll(next.replicas())) {
                withOtherLogs.add(id);
            }
            return row.with(next);
        });
        if (!recovered.isEmpty()) {
            tx.add(new PartitionsRecovered(recovered));
            RecoveryLosses.onElected(
                    tx, recovered.stream().flatMap(id -> reports.getOrDefault(id, List.of()).stream()));
            RecoveryLosses.onElectedWithoutRecords(
                    tx,
                    recovered.stream()
                            .filter(id -> reports.getOrDefault(id, List.of()).stream()
                                    .allMatch(each -> each.report() != null
                                            && each.report().lastEpoch() < 0))
                            .collect(Collectors.toSet()));
        }
        if (!withOtherLogs.isEmpty()) {
            // This election may drop records, and so may one whose mark was among the lost commits.
            LeadershipRules.markUnclean(tx, withOtherLogs);
        }
        return recovered.size();
    }

    /** Null if the partition has to wait for a replica. */
    private static @Nullable PartitionInfo elect(PartitionInfo p, List<StoredReport> reports, Nodes nodes) {
        Set<Integer> awaited = new HashSet<>(p.replicas());
        Map<Integer, ReplicaReport> logs = new HashMap<>();
        for (StoredReport stored : reports) {
            ReplicaReport report = stored.report();
            if (report == null) {
                awaited.remove(stored.nodeId());
            } else if (stored.isCurrent(p, nodes) && awaited.remove(stored.nodeId())) {
                logs.put(stored.nodeId(), report);
            }
        }
        if (!awaited.isEmpty() || logs.isEmpty()) {
            return null;
        }
        ReplicaReport best = LogRanking.best(logs.values());
        int newestEpoch = logs.values().stream()
                .mapToInt(ReplicaReport::newestEpoch)
                .max()
                .orElseThrow();
        logs.values().removeIf(log -> LogRanking.BY_RECORDS.compare(log, best) != 0);
        List<Integer> complete = p.replicas().stream()
                .filter(id -> logs.containsKey(id)
                        && nodes.isLive(id)
                        && !p.offlineReplicas().contains(id))
                .toList();
        return complete.isEmpty()
                ? null
                : p.withEpochsSkipped(Math.max(0, newestEpoch - p.leaderEpoch()))
                        .withLeader(complete.get(0), complete);
    }
}
