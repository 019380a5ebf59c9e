package io.rowlock.log;

import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.recovery.LogRecovery;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.log.segment.Segment;

/**
 * The current segments, offsets, leader epochs and arrival times of an open log. Confined to the owner thread, except for
 * {@link #view()}, which returns the last published state.
 */
final class LogContents {

    private final SyncState sync;
    private ActiveSegment active;
    private LeaderEpochs epochs;
    private ArrivalTimes arrivals;
    private long logStartOffset;
    private long nextOffset;
    private volatile LogView view;

    LogContents(LogRecovery.Recovered recovered, ArrivalTimes stored, SyncState sync) {
        this.sync = sync;
        active = recovered.active();
        epochs = recovered.epochs();
        logStartOffset = recovered.logStartOffset();
        nextOffset = recovered.logEndOffset();
        arrivals = stored.truncateFromEnd(nextOffset).truncateFromStart(logStartOffset);
        view = new LogView(
                logStartOffset, nextOffset, epochs, arrivals, recovered.closed().toArray(Segment[]::new), active);
    }

    LogView view() {
        return view;
    }

    ActiveSegment active() {
        return active;
    }

    LeaderEpochs epochs() {
        return epochs;
    }

    ArrivalTimes arrivals() {
        return arrivals;
    }

    void setArrivals(ArrivalTimes changed) {
        arrivals = changed;
    }

    long logStartOffset() {
        return logStartOffset;
    }

    /** The offset of the next batch, counting staged batches. */
    long nextOffset() {
        return nextOffset;
    }

    /** Directs further appends to {@code segment}. */
    void setActiveSegment(ActiveSegment segment) {
        active = segment;
    }

    /** Moves the log end to the end of a batch or of an offset gap. */
    void setNextOffset(long offset) {
        nextOffset = offset;
    }

    void setLogStartOffset(long offset) {
        logStartOffset = offset;
        arrivals = arrivals.truncateFromStart(offset);
    }

    void setEpochs(LeaderEpochs changed) {
        if (!changed.equals(epochs)) {
            epochs = changed;
            sync.epochsChanged();
        }
    }

    /** Records that leader epoch {@code epoch} begins at {@code startOffset}. */
    void assignEpochStart(int epoch, long startOffset) {
        LeaderEpochs assigned = epochs.assign(epoch, startOffset);
        if (!assigned.equals(epochs)) {
            epochs = assigned;
            sync.epochAssigned();
        }
        publish(view.closedSegments());
    }

    /** Adopts the result of a truncation. The caller publishes it again after updating the epochs. */
    void applyTruncation(SegmentTruncator.Result result) {
        active = result.active();
        nextOffset = result.endOffset();
        arrivals = result.closed().length == 0 && active.size() == 0
                ? ArrivalTimes.NONE
                : arrivals.truncateFromEnd(nextOffset);
        view = new LogView(logStartOffset, nextOffset, epochs, arrivals, result.closed(), active);
        sync.onTruncation(nextOffset, active.baseOffset());
    }

    /** Makes the current state visible to readers, with {@code closed} as the closed segments. */
    void publish(Segment[] closed) {
        view = new LogView(logStartOffset, nextOffset, epochs, arrivals, closed, active);
    }
}
