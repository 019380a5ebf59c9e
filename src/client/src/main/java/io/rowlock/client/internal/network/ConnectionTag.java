package io.rowlock.client.internal.network;

/**
 * Connections to brokers that are used for one thing alone: a broker answers in order, so that a request which waits there for
 * long would hold up all behind it.
 */
public final class ConnectionTag {

    /** For all that is answered soon. */
    public static final ConnectionTag SHARED = new ConnectionTag();
}
