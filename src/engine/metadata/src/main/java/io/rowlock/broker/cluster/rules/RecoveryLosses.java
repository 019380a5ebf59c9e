package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.loss.Loss;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private static final String REPLACED = " has another data directory";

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

    /**
     * Reports even a node without partitions, because the lost commits may have moved some to it. If only its former directory could
     * have shown which, the loss names every recovering partition.
     */
    static void onDirectoryReplaced(MetadataTransaction tx, int nodeId) {
        RecoveryStatus status = tx.read().recoveryStatus();
        if (status.anyRecovering() && status.unsearchedNodes().contains(nodeId)) {
            report(
                    tx,
                    "node " + nodeId + REPLACED + ". Lost commits may have moved any partition to it",
                    tx.read().recovering(tx.read().allPartitions().keySet()));
        } else if (status.anyRecovering()) {
            report(
                    tx,
                    "node " + nodeId + REPLACED,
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

    /**
     * The lost commits may have moved a partition to a node whose directory is replaced, and its former replicas have then deleted their
     * logs. That node's own loss names only the partitions that the restored metadata has on it.
     *
     * @param partitions those that have just elected a leader, although no replica has ever had a record
     */
    static void onElectedWithoutRecords(MetadataTransaction tx, Set<PartitionId> partitions) {
        if (partitions.isEmpty()) {
            return;
        }
        List<Loss> replaced = tx.entries().get(Loss.STORED).values().stream()
                .filter(loss -> loss.message().contains(REPLACED))
                .toList();
        if (replaced.isEmpty()) {
            return;
        }
        Set<PartitionId> unnamed = new HashSet<>(partitions);
        Set<UUID> topics = partitions.stream().map(PartitionId::topicId).collect(Collectors.toSet());
        for (StoredTopic topic : tx.read().topics(topics, List.of())) {
            replaced.stream()
                    .filter(loss -> loss.topic().equals(topic.name()))
                    .flatMap(loss -> loss.partitions().stream())
                    .forEach(index -> unnamed.remove(new PartitionId(topic.id(), index)));
        }
        if (!unnamed.isEmpty()) {
            report(
                    tx,
                    "all of them are empty. Lost commits may have moved the records to the disk that was replaced",
                    unnamed);
        }
    }

    private static void report(MetadataTransaction tx, String cause, Set<PartitionId> partitions) {
        String why = ": leaders are elected from the remaining logs, and " + cause + ".";
        if (partitions.isEmpty()) {
            Loss.report(
                    tx.entries(), List.of(new Loss("a registration", "", "Acknowledged records may be lost" + why)));
        } else {
            ElectionLosses.report(tx, partitions, topic -> "Acknowledged records may be lost in topic " + topic + why);
        }
    }
}
