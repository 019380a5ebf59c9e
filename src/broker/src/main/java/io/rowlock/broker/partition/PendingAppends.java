package io.rowlock.broker.partition;

import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The appends of one partition from being staged to being acknowledged or refused. Confined to the partition's owner. */
final class PendingAppends {

    private final List<PartitionAppend> staged = new ArrayList<>();
    private final AckQueue acksOne = new AckQueue();
    private final AckQueue acksAll = new AckQueue();
    /** The last one that is measured; null once this replica has confirmed it. */
    private @Nullable PartitionAppend measured;

    void staged(PartitionAppend append) {
        staged.add(append);
    }

    boolean hasStaged() {
        return !staged.isEmpty();
    }

    /** What was staged is written: it waits for its confirmation, or for none. */
    void onWritten(long logStartOffset) {
        for (PartitionAppend append : staged) {
            append.notifyRecordsReleased();
            AppendTimer times = append.timer();
            if (times != null) {
                times.onWritten();
                measured = append;
            }
            if (append.isAcksZero()) {
                append.acknowledge(logStartOffset);
            } else {
                (append.isAcksAll() ? acksAll : acksOne).add(append);
            }
        }
        staged.clear();
    }

    /**
     * Acknowledges what this replica, or all that must, have confirmed.
     *
     * @param enoughReplicas whether as many are in sync as acks=all asks for; if not, who had to know is told, as Kafka does
     */
    void acknowledge(long confirmedHere, long highWatermark, long logStartOffset, boolean enoughReplicas) {
        if (measured != null && measured.lastOffset() < confirmedHere) {
            AppendTimer times = measured.timer();
            if (times != null) {
                times.onLocallyConfirmed();
            }
            measured = null;
        }
        acksOne.completeUpTo(confirmedHere, logStartOffset, ErrorCode.NONE);
        acksAll.completeUpTo(
                highWatermark,
                logStartOffset,
                enoughReplicas ? ErrorCode.NONE : ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    }

    /** Refuses what is written and waits for this replica alone. */
    void rejectAcksOne(ErrorCode error, String message) {
        acksOne.rejectAll(error, message);
    }

    /** Refuses what is written and waits for all replicas. */
    void rejectAcksAll(ErrorCode error, String message) {
        acksAll.rejectAll(error, message);
    }

    /** How many are written and wait for their confirmation. */
    int waiting() {
        return acksOne.size() + acksAll.size();
    }

    /** Whether any wait that {@link #expire} may end. */
    boolean hasAcksAll() {
        return !acksAll.isEmpty();
    }

    /** Ends the waiting of those whose time is up. */
    void expire(long nowNanos) {
        acksAll.expire(nowNanos);
    }

    /** Refuses what is not written; the rest waits on. */
    void rejectStaged(ErrorCode error, @Nullable String message) {
        List<PartitionAppend> unwritten = List.copyOf(staged);
        staged.clear();
        unwritten.forEach(append -> append.reject(error, message));
    }

    /** Refuses all, written or not. */
    void rejectAll(ErrorCode error, @Nullable String message) {
        rejectStaged(error, message);
        acksOne.rejectAll(error, message);
        acksAll.rejectAll(error, message);
    }
}
