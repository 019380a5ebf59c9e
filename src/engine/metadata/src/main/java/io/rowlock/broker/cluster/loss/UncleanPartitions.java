package io.rowlock.broker.cluster.loss;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The partitions whose ISR has not been complete since an unclean election, or one from logs. A replica outside it may still have the
 * former history.
 */
public final class UncleanPartitions {
    /** {@code [topic id, partition] -> []}. */
    public static final EntryKind<Set<PartitionId>> STORED = new EntryKind<>(
            "unclean-partition",
            rows -> rows.keySet().stream()
                    .map(key -> new PartitionId(UUID.fromString(key.get(0)), Integer.parseInt(key.get(1))))
                    .collect(Collectors.toUnmodifiableSet()));

    private UncleanPartitions() {}

    public static void add(EntryEditor entries, Set<PartitionId> ids) {
        if (entries.get(FeatureLevels.FINALIZED).isEnabled(Feature.RECOVERY)) {
            entries.update(
                    STORED, ids.stream().collect(Collectors.toMap(UncleanPartitions::key, id -> List.of())), Set.of());
        }
    }

    /** Reads nothing if there are none. */
    public static void remove(EntryEditor entries, List<PartitionId> ids) {
        if (!ids.isEmpty()) {
            entries.update(
                    STORED, Map.of(), ids.stream().map(UncleanPartitions::key).collect(Collectors.toSet()));
        }
    }

    private static List<String> key(PartitionId id) {
        return List.of(id.topicId().toString(), Integer.toString(id.index()));
    }
}
