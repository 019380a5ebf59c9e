package io.rowlock.broker.cluster.balance;

import io.rowlock.broker.cluster.image.FieldType;

/** Why the balancer moves a partition, in order of priority. */
public enum MoveReason {
    RETIRING_NODE,
    DEAD_NODE,
    REPLICATION_FACTOR,
    RACK,
    DISK,
    REPLICA_COUNT,
    LEADER_COUNT;

    public boolean mayChangeFactor() {
        return this == RETIRING_NODE || this == REPLICATION_FACTOR;
    }

    /** The name that is stored and shown. */
    public String label() {
        return FieldType.labelOf(this);
    }
}
