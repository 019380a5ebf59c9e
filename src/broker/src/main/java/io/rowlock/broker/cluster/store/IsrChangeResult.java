package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.PartitionInfo;
import org.jspecify.annotations.Nullable;

/** How an {@link IsrChange} ended. */
public sealed interface IsrChangeResult {

    /** Committed: {@code now} is what it made of the partition. */
    record Altered(PartitionInfo partition) implements IsrChangeResult {}

    /**
     * Nothing was changed.
     *
     * @param partition the partition as it is, to decide anew; null if it does not exist (any more)
     */
    record Rejected(Reason reason, @Nullable PartitionInfo partition) implements IsrChangeResult {}

    /** Why not. */
    enum Reason {
        /** Another node or another epoch leads, or the asking node was deposed, or the partition is gone. */
        NOT_LEADER,
        /** The partition has changed since the decision was made. */
        STALE,
        /** A member to be added is not alive, or has registered anew since it fetched (KIP-903). */
        INELIGIBLE
    }
}
