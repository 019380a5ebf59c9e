package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.ReplicaCondition;

/** Where replicas tell the cluster whether this node can serve them. */
@FunctionalInterface
public interface ReplicaConditionListener {

    /** Has the cluster hear of it, however long that takes; takes the place of what was said of the replica before. Any thread. */
    void report(PartitionId partition, ReplicaCondition condition);
}
