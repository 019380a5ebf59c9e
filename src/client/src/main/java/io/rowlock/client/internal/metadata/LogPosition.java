package io.rowlock.client.internal.metadata;

/**
 * A place in a partition's log.
 *
 * @param offset of the next record
 * @param lastEpoch the leader epoch of the record before it, by which a broker knows whether it has the same (KIP-320); {@link
 *     #NO_EPOCH} if it is not known
 */
public record LogPosition(long offset, int lastEpoch) {

    public static final int NO_EPOCH = -1;
}
