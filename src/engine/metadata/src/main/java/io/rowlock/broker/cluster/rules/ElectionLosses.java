package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.Loss;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Stores what elections may have lost, as one loss for each topic. */
final class ElectionLosses {

    static final String GROUPS_MAY_SKIP = " Groups that have read lost records may skip the records at those offsets.";

    private ElectionLosses() {}

    /**
     * The epoch gives a later election of the same partitions another id, so that acknowledging one loss does not hide the next.
     *
     * @param explanation of the topic with the given name
     */
    static void report(MetadataTransaction tx, Set<PartitionId> partitions, UnaryOperator<String> explanation) {
        Map<UUID, List<PartitionInfo>> byTopic = new HashMap<>();
        tx.read()
                .partitions(partitions)
                .forEach((id, row) -> byTopic.computeIfAbsent(id.topicId(), any -> new ArrayList<>())
                        .add(row.info()));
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
                            + " Reset the offsets and SQL positions that were beyond the new end. Highest leader epoch: "
                            + epoch + ". Partitions: " + indexes));
        }
        Loss.report(tx.entries(), losses);
    }
}
