package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.store.NewPartitions;

/** The decision for one topic of a CreatePartitions request: partitions to add, or a rejection. */
sealed interface PartitionsDecision permits PartitionsDecision.Add, TopicDecision.Reject {

    /** The partitions to add. */
    record Add(NewPartitions partitions) implements PartitionsDecision {}
}
