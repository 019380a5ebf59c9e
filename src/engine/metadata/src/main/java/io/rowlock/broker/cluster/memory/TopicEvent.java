package io.rowlock.broker.cluster.memory;

import io.rowlock.broker.cluster.image.PartitionId;
import java.util.Map;
import java.util.UUID;

/** A change of a topic that the groups' offsets follow. PostgreSQL writes both in one transaction. */
public sealed interface TopicEvent {

    record PartitionAdded(PartitionId partition, long firstOffset) implements TopicEvent {}

    /** @param isContinued whether the next topic of that name continues the offsets */
    record Deleted(UUID topicId, String name, boolean isContinued) implements TopicEvent {}

    /** @param firstOffsets of the partitions that the former readers of that name inherit */
    record Created(String name, Map<PartitionId, Long> firstOffsets) implements TopicEvent {}
}
