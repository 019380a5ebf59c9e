package io.rowlock.broker.cluster.store;

/** What a node says of one of its replicas. */
public enum ReplicaCondition {
    /** It can be served. */
    ONLINE,
    /** It cannot until its disk has room for its log to be opened, which has everything all the same. */
    DISK_FULL,
    /** Its disk or its log failed. Whoever mends that by hand may give up the end of what was acknowledged. */
    FAILED
}
