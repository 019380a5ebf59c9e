package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.cluster.store.MovedReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Stores what elections may have lost, as one loss for each topic, and an {@link OffsetGap} for each partition. */
final class ElectionLosses {

    private ElectionLosses() {}

    /**
     * The epoch gives a later election of the same partitions another id, so that acknowledging one loss does not hide the next.
     *
     * @param explanation of the topic with the given name
     */
    static void report(MetadataTransaction tx, Set<PartitionId> partitions, UnaryOperator<String> explanation) {
        Map<UUID, List<PartitionInfo>> byTopic = new HashMap<>();
        Map<PartitionId, StoredPartition> rows = tx.read().partitions(partitions);
        boolean leavesGaps = tx.entries().get(FeatureLevels.FINALIZED).isEnabled(Feature.SAFE_DEFAULTS);
        if (leavesGaps) {
            storeGaps(tx, rows);
            MovedReplica.keepDirectoriesOf(tx.entries(), partitions);
        }
        String remedy = leavesGaps
                ? " New records continue above their offsets."
                : " New records take their offsets, so reset the offsets and SQL positions that were beyond the new end.";
        rows.forEach((id, row) ->
                byTopic.computeIfAbsent(id.topicId(), any -> new ArrayList<>()).add(row.info()));
        List<Loss> losses = new ArrayList<>();
        for (StoredTopic topic : tx.read().topics(byTopic.keySet(), List.of())) {
            List<PartitionInfo> affected = Objects.requireNonNull(byTopic.get(topic.id()));
            List<Integer> indexes =
                    affected.stream().map(PartitionInfo::index).sorted().toList();
            int epoch =
                    affected.stream().mapToInt(PartitionInfo::leaderEpoch).max().orElseThrow();
            losses.add(new Loss(
                    Loss.ELECTION,
                    topic.name(),
                    indexes,
                    explanation.apply(topic.name())
                            + remedy + " Highest leader epoch: "
                            + epoch + ". Partitions: " + indexes));
        }
        Loss.report(tx.entries(), losses);
    }

    /** Also drops the gaps of deleted topics. */
    private static void storeGaps(MetadataTransaction tx, Map<PartitionId, StoredPartition> rows) {
        Map<PartitionId, OffsetGap> earlier = tx.entries().get(OffsetGap.STORED);
        Map<PartitionId, Long> reported = tx.read().reportedHighWatermarks(rows.keySet());
        Map<PartitionId, OffsetGap> gaps = new HashMap<>();
        rows.forEach((id, row) -> gaps.put(
                id,
                earlier.getOrDefault(id, OffsetGap.NONE)
                        .next(row.info().leaderEpoch(), reported.getOrDefault(id, 0L))));
        Set<PartitionId> deleted = new HashSet<>(earlier.keySet());
        deleted.removeAll(tx.read().partitions(earlier.keySet()).keySet());
        OffsetGap.store(tx.entries(), gaps, deleted);
    }
}
