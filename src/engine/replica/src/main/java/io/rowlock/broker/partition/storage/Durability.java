package io.rowlock.broker.partition.storage;

/** The guarantee behind an acknowledgement, unless a topic sets its own flush policy. */
public enum Durability {
    /** Acknowledged means synced to disk. */
    FSYNC,
    /** Acknowledged means in the page cache of every in-sync replica. */
    REPLICATED,
    /** As {@link #REPLICATED}, but {@code acks=1} waits only for the leader's page cache. */
    ASYNC
}
