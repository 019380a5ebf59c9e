package io.rowlock.broker.group.store;

/**
 * An offset of an undecided transaction, as the in-memory store holds it.
 *
 * @param superseded whether an offset that was accepted later has been committed
 */
public record PendingOffset(long producerId, OffsetCommit commit, boolean superseded) {

    PendingOffset supersede() {
        return new PendingOffset(producerId, commit, true);
    }
}
