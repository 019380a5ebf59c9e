package io.rowlock.broker.cluster.loss;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The partitions whose ISR has not been complete since an unclean election, or one from logs. A replica outside it may still have the
 * former history.
 */
public final class UncleanPartitions {
    /** The entries have only keys. */
    public static final EntryKind<Set<PartitionId>> STORED = new EntryKind<>(
            "unclean-partition",
            rows -> rows.keySet().stream().map(PartitionId.FIELDS::decode).collect(Collectors.toUnmodifiableSet()));

    private UncleanPartitions() {}

    public static void add(EntryEditor entries, Set<PartitionId> ids) {
        entries.update(
                STORED, ids.stream().collect(Collectors.toMap(PartitionId.FIELDS::encode, id -> List.of())), Set.of());
    }

    /** Reads nothing if there are none. */
    public static void remove(EntryEditor entries, List<PartitionId> ids) {
        if (!ids.isEmpty()) {
            entries.update(
                    STORED,
                    Map.of(),
                    ids.stream().map(PartitionId.FIELDS::encode).collect(Collectors.toSet()));
        }
    }
}
