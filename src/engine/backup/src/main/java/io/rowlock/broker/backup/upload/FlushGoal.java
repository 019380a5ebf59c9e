package io.rowlock.broker.backup.upload;

import io.rowlock.broker.partition.PartitionView;
import java.time.Duration;

/**
 * How far a leader must upload for the latest flush, or for the deletion of its topic. Guarded by the lock of its
 * {@link PartitionUpload}.
 */
final class FlushGoal {

    private long id;
    private long requestedAtNanos;
    private long target = -1;
    private long goal = -1;
    private boolean trimDue;
    private boolean finishing;

    long id() {
        return id;
    }

    /** The offset that the index must reach for this flush, or -1 while the leader does not know it. */
    long target() {
        return target;
    }

    /** The offset up to which even a small chunk is uploaded, or -1 while the flush waits for open transactions. */
    long goal() {
        return goal;
    }

    boolean isTrimDue() {
        return trimDue;
    }

    void begin(long flushId, long nowNanos) {
        id = flushId;
        requestedAtNanos = nowNanos;
        target = -1;
        goal = -1;
        trimDue = true;
    }

    /** @param transactionWait how long after its beginning the flush waits for open transactions */
    void update(PartitionView view, boolean copyDisabled, long nowNanos, Duration transactionWait) {
        // A new leader's high watermark may trail what the last one had committed.
        if (target < 0 && view.highWatermark() >= view.epochStartOffset()) {
            target = copyDisabled ? 0 : view.highWatermark();
        }
        boolean waited = nowNanos - requestedAtNanos > transactionWait.toNanos();
        if (view.lastStableOffset() >= target || (goal < 0 && waited)) {
            goal = Math.min(target, view.lastStableOffset());
        }
    }

    /** The topic is being deleted. Only the first call requires a trim. */
    void finishAt(long offset) {
        trimDue |= !finishing;
        finishing = true;
        goal = offset;
    }

    /** A trim that began during an earlier flush does not count. */
    void onTrimmed(long flushId) {
        trimDue &= flushId != id;
    }
}
