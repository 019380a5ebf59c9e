package io.rowlock.broker.records.fetch;

import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.epoch.EpochEnd;

/** Compares a fetcher's log with the leader's, by its fetch offset and last fetched epoch (KIP-595). */
sealed interface EpochDivergence {

    /** The logs match below the fetch offset, as far as both have those records. */
    record Matches() implements EpochDivergence {}

    /** The logs diverge at or before {@code end}. */
    record Diverges(EpochEnd end) implements EpochDivergence {}

    /** The offset or the epoch is outside the leader's log. */
    record OutOfRange() implements EpochDivergence {}

    /** @param lastFetchedEpoch -1 if the fetcher has no records, or did not send it */
    static EpochDivergence of(LogSnapshot leader, long fetchOffset, int lastFetchedEpoch) {
        if (fetchOffset < leader.startOffset()) {
            return new OutOfRange();
        }
        if (lastFetchedEpoch >= 0) {
            EpochEnd end = leader.epochEnd(lastFetchedEpoch);
            if (end.epoch() < 0) {
                return new OutOfRange();
            }
            if (end.epoch() < lastFetchedEpoch || end.endOffset() < fetchOffset) {
                return new Diverges(end);
            }
        }
        return fetchOffset > leader.endOffset() ? new OutOfRange() : new Matches();
    }
}
