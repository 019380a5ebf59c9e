package io.rowlock.broker.wire;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Bounds the connections of one listener that have not authenticated yet. At the limit it closes the oldest, so silent connections
 * cannot lock out a client that logs in promptly. Thread-safe.
 */
final class PendingLogins {

    static final int MAX_CLIENTS = 1_000;

    /** Half of the peer listener's connections. */
    static final int MAX_PEERS = 500;

    private final int limit;
    private final Set<Runnable> closers = new LinkedHashSet<>();

    PendingLogins(int limit) {
        this.limit = limit;
    }

    /** @param close closes the connection without blocking, and identifies it */
    void add(Runnable close) {
        Runnable oldest = null;
        synchronized (this) {
            if (closers.size() == limit) {
                oldest = closers.iterator().next();
                closers.remove(oldest);
            }
            closers.add(close);
        }
        if (oldest != null) {
            oldest.run();
        }
    }

    /** The connection has authenticated or is closed. */
    synchronized void remove(Runnable close) {
        closers.remove(close);
    }

    synchronized int size() {
        return closers.size();
    }
}
