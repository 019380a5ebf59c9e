package io.rowlock.broker.cluster.image;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.INT;

import java.util.UUID;

/** Identifies a partition by topic id and index. */
public record PartitionId(UUID topicId, int index) {
    public static final Layout<PartitionId> FIELDS = Layout.of(f -> new PartitionId(
            f.field("topicId", ID, PartitionId::topicId), f.field("partition", INT, PartitionId::index)));
}
