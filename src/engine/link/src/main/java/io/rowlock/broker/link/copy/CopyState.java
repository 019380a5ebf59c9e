package io.rowlock.broker.link.copy;

import io.rowlock.broker.link.source.SourceOffsets;

/**
 * What a {@link PartitionCopy} needs next. Besides these transitions, each state but {@link Closed} can become {@link Preparing},
 * {@link Stopped} or {@link Closed}, and each verified one can become {@link Waiting}.
 *
 * <pre>
 * Preparing     -> CheckingEpoch, CheckingBatch, or Fetching if the local log has no records
 * CheckingBatch -> CheckingEpoch, CheckingStart, Fetching
 * CheckingEpoch -> Fetching
 * Fetching      -> Fetching, FindingStart, Announcing
 * FindingStart  -> Fetching
 * Announcing    -> Fetching
 * </pre>
 */
sealed interface CopyState {

    /** The local log is known to be a prefix of the source leader's. */
    sealed interface Verified extends CopyState {}

    /** The copy needs a response of the source. */
    sealed interface Request extends CopyState {
        /** The offset or the epoch that the request names. */
        long argument();
    }

    /** Entering the state drops the results of all earlier calls. */
    sealed interface Interruption extends CopyState {}

    /** Waits for the local log, for a leader in the source, or for a retry. */
    record Preparing() implements Interruption {}

    /** Needs the end of its last batch's epoch in the source. */
    record CheckingEpoch(int sourceEpoch) implements Request {
        @Override
        public long argument() {
            return sourceEpoch;
        }
    }

    /** Needs the source's batch at its last offset, because it does not know that epoch, or the source has no topic ids. */
    record CheckingBatch(long lastOffset) implements Request {
        @Override
        public long argument() {
            return lastOffset;
        }
    }

    /** Needs the source's log start, because the batch to check is out of range. */
    record CheckingStart() implements Request {
        @Override
        public long argument() {
            return SourceOffsets.LOG_START;
        }
    }

    /** @param offset above the local log end if the source has deleted the records between them */
    record Fetching(long offset) implements Verified, Request {
        @Override
        public long argument() {
            return offset;
        }
    }

    /** Needs the source's log start, because the offset to fetch is out of range. */
    record FindingStart() implements Verified, Request {
        @Override
        public long argument() {
            return SourceOffsets.LOG_START;
        }
    }

    /** Holds fetched batches until PostgreSQL has stored their source epoch. Earlier appends continue. */
    record Announcing() implements Verified {}

    /** Waits for the local log, for PostgreSQL, or for a retry. It then prepares again. */
    record Waiting() implements Verified, Interruption {}

    /** Waits for an operator, or for another leader in the source. */
    record Stopped() implements Interruption {}

    /** The node no longer copies the partition in this leader epoch. */
    record Closed() implements Interruption {}

    default boolean mayBecome(CopyState next) {
        if (next instanceof Waiting) {
            return this instanceof Verified;
        }
        if (next instanceof Interruption) {
            return !(this instanceof Closed);
        }
        if (this instanceof Preparing) {
            return next instanceof CheckingEpoch || next instanceof CheckingBatch || next instanceof Fetching;
        }
        if (this instanceof CheckingBatch) {
            return next instanceof CheckingEpoch || next instanceof CheckingStart || next instanceof Fetching;
        }
        if (this instanceof Fetching) {
            return next instanceof Verified;
        }
        return next instanceof Fetching
                && (this instanceof CheckingEpoch || this instanceof FindingStart || this instanceof Announcing);
    }
}
