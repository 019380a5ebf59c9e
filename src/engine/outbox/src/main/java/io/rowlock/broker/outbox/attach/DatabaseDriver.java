package io.rowlock.broker.outbox.attach;

import java.util.List;

/** Connects a node to applications' databases. Thread-safe. */
public interface DatabaseDriver {

    /** The databases that the node's settings attach. */
    List<AttachedDatabase> configured();

    /**
     * Does not connect yet.
     *
     * @throws DatabaseException if the name, the URL or the principal is invalid, or if the URL has a parameter that is not allowed
     */
    AttachedDatabase of(DatabaseLogin login);
}
