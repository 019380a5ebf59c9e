package io.rowlock.broker.share.records;

import io.rowlock.broker.coordinator.store.share.ShareState.RecordState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Consecutive offsets in the same state. Both ends are inclusive. */
final class OffsetRange {
    /** Offsets that were first acquired together. Redeliveries near the limit take a fraction of their number. */
    static final class Origin {
        long size;
    }

    long first;
    long last;
    RecordState state;
    int deliveryCount;

    /** The deliveries that a stop has ended. Members see them in the delivery count, but they are no attempts, and are not stored. */
    int stopped;

    /** Null for complete records, and for those that were never delivered. */
    @Nullable
    Origin origin;

    /** Null unless the range is acquired. */
    @Nullable
    String memberId;

    /** The end of the lock, or of the backoff. */
    long deadlineNanos;

    /** Whether an available range waits for its deadline. */
    boolean backsOff;

    /** The write that makes the latest release or rejection durable. The range is not acted on before it. */
    long heldUntilWrite;

    boolean rejected;

    OffsetRange(long first, long last, RecordState state, int deliveryCount) {
        this.first = first;
        this.last = last;
        this.state = state;
        this.deliveryCount = deliveryCount;
    }

    long size() {
        return last - first + 1;
    }

    /** The deliveries that count towards the limit, including the current one. */
    int attempts() {
        return deliveryCount - stopped;
    }

    boolean isAcquiredBy(String member) {
        return member.equals(memberId);
    }

    /** Whether the range has this state, and waits for neither a backoff nor a write after {@code written}. */
    boolean isSettled(RecordState wanted, long written) {
        return state == wanted && heldUntilWrite <= written && !backsOff;
    }

    /** Moves to any state other than ACQUIRED. */
    void unlock(RecordState next, long heldUntil) {
        state = next;
        memberId = null;
        deadlineNanos = 0;
        backsOff = false;
        heldUntilWrite = next.isComplete() ? 0 : heldUntil;
        if (next.isComplete()) {
            deliveryCount = 0;
            stopped = 0;
            rejected = false;
        }
        if (deliveryCount == 0) {
            origin = null;
        }
    }

    /** Delays the next delivery, if there was one before and there is another. */
    void backOff(DeliveryRules rules, long nowNanos) {
        if (state == RecordState.AVAILABLE && rules.backoffNanos(attempts()) > 0) {
            backsOff = true;
            deadlineNanos = nowNanos + rules.backoffNanos(attempts());
        }
    }

    /** Ends this range before {@code offset}, and returns the rest. */
    OffsetRange splitAt(long offset) {
        OffsetRange rest = new OffsetRange(offset, last, state, deliveryCount);
        rest.stopped = stopped;
        rest.origin = origin;
        rest.memberId = memberId;
        rest.deadlineNanos = deadlineNanos;
        rest.heldUntilWrite = heldUntilWrite;
        rest.rejected = rejected;
        rest.backsOff = backsOff;
        last = offset - 1;
        return rest;
    }

    boolean canMerge(OffsetRange next, long written) {
        return state == next.state
                && deliveryCount == next.deliveryCount
                && stopped == next.stopped
                && origin == next.origin
                && Objects.equals(memberId, next.memberId)
                && deadlineNanos == next.deadlineNanos
                && Math.max(heldUntilWrite, written) == Math.max(next.heldUntilWrite, written)
                && rejected == next.rejected
                && backsOff == next.backsOff;
    }
}
