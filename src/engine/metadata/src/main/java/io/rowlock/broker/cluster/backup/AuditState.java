package io.rowlock.broker.cluster.backup;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.PartitionId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far the search for missing objects has come. It is stored, so that a new coordinator neither starts again nor forgets damage.
 *
 * @param cursor the key after which it continues
 * @param damaged the partitions that lack an object, until their leaders have found or replaced it
 */
public record AuditState(String cursor, Set<PartitionId> damaged) {

    public static final AuditState NONE = new AuditState("", Set.of());

    private static final FieldType<PartitionId> PARTITION = FieldType.joined(':', PartitionId.FIELDS);

    public AuditState {
        damaged = Set.copyOf(damaged);
    }

    /** Each partition as its topic id, a colon and its index. */
    public List<String> damagedNames() {
        return damaged.stream().map(PARTITION::format).sorted().toList();
    }

    /** Reverses {@link #damagedNames}. */
    public static Set<PartitionId> parse(List<String> names) {
        return names.stream().map(PARTITION::parse).collect(Collectors.toSet());
    }
}
