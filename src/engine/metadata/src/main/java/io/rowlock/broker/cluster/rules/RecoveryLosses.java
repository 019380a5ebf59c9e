package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.loss.Loss;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports the elections from logs that may lack acknowledged records.
 *
 * <p>A leader acknowledges records alone, and loses its disk. Its partition would wait for an unclean election. A new timeline has no
 * ISR, however, so the best remaining log leads, and no node can tell whether that log is complete.
 */
final class RecoveryLosses {

    private RecoveryLosses() {}

    /** Call when a timeline starts, with the partitions as they were before. */
    static void onTimelineStarted(MetadataTransaction tx, Map<PartitionId, StoredPartition> stored) {
        Set<PartitionId> waiting = new HashSet<>();
        stored.forEach((id, row) -> {
            if (row.info().inSyncReplicas().isEmpty()
                    && row.info().elr().replicas().isEmpty()) {
                waiting.add(id);
            }
        });
        if (!waiting.isEmpty()) {
            waiting.removeAll(tx.read().recovering(waiting));
        }
        if (!waiting.isEmpty()) {
            report(tx, "some partitions were waiting for an unclean election", waiting);
        }
    }

    /** Reports even a node without partitions, because the lost commits may have moved some to it. */
    static void onDirectoryReplaced(MetadataTransaction tx, int nodeId) {
        if (tx.read().recoveryStatus().anyRecovering()) {
            report(
                    tx,
                    "node " + nodeId + " has another data directory",
                    tx.read().recoveringOn(nodeId).keySet());
        }
    }

    static void onIncompleteLogs(MetadataTransaction tx, int nodeId, List<PartitionId> partitions) {
        Set<PartitionId> recovering =
                partitions.isEmpty() ? Set.of() : tx.read().recovering(partitions);
        if (!recovering.isEmpty()) {
            report(tx, "the logs of node " + nodeId + " may be incomplete", recovering);
        }
    }

    /** @param reports those of the partitions that have just elected a leader */
    static void onElected(MetadataTransaction tx, Stream<StoredReport> reports) {
        reports.filter(each -> each.report() == null)
                .collect(Collectors.groupingBy(
                        StoredReport::nodeId, Collectors.mapping(StoredReport::partition, Collectors.toSet())))
                .forEach((nodeId, partitions) -> report(tx, "go_on_without has excluded node " + nodeId, partitions));
    }

    private static void report(MetadataTransaction tx, String cause, Set<PartitionId> partitions) {
        Map<UUID, Set<Integer>> byId = new HashMap<>();
        partitions.forEach(
                id -> byId.computeIfAbsent(id.topicId(), any -> new TreeSet<>()).add(id.index()));
        Map<String, Set<Integer>> byName = new TreeMap<>();
        tx.read()
                .topics(byId.keySet(), List.of())
                .forEach(topic -> byName.put(topic.name(), byId.getOrDefault(topic.id(), Set.of())));
        String message = "Acknowledged records may be lost: leaders are elected from the remaining logs, and " + cause
                + ". Reset the offsets and SQL positions that were beyond the new ends. Partitions ("
                + partitions.size() + "): " + byName;
        Loss.report(tx.entries(), List.of(new Loss("an election", "", message)));
    }
}
