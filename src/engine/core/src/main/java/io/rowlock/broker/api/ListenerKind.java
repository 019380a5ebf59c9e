package io.rowlock.broker.api;

/** The kind of caller that a listener serves. */
public enum ListenerKind {
    /** Producers, consumers and tools. */
    CLIENT,
    /** The other nodes of the cluster. */
    PEER
}
