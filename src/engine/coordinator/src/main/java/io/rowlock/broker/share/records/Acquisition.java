package io.rowlock.broker.share.records;

import io.rowlock.broker.coordinator.store.share.ShareState.RecordState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Locks the available records of consecutive log batches for one member. Records that keep failing are delivered in ever smaller
 * parts, and alone on their last attempt, so that one bad record does not take its neighbours to the delivery limit.
 */
final class Acquisition {
    /** With a high limit, the waits between later attempts are long, and the neighbours should not share them. */
    private static final int WHOLE_ATTEMPTS_MAX = 3;

    private final OffsetRanges ranges;
    private final AcquireRequest request;
    private final DeliveryRules rules;
    private final long lockDeadlineNanos;
    private final long written;

    private final List<AcquiredRange> acquired = new ArrayList<>();
    private final long countMax;
    private long count;

    /** See {@link OffsetRanges#room}. */
    private long room;

    private boolean skipped;

    /** The origin of the next new records. */
    private OffsetRange.Origin fresh = new OffsetRange.Origin();

    private OffsetRange.@Nullable Origin lastOrigin;

    /** If positive, the acquisition takes at most this many records, and only from {@link #lastOrigin}. */
    private long narrowedTo;

    /** @param written the number of the latest durable write */
    Acquisition(OffsetRanges ranges, AcquireRequest request, DeliveryRules rules, long nowNanos, long written) {
        this.ranges = ranges;
        this.request = request;
        this.rules = rules;
        this.lockDeadlineNanos = nowNanos + rules.lockNanos();
        this.written = written;
        this.countMax = Math.min(request.maxRecords(), ranges.freeLocks(rules));
        this.room = ranges.room(rules);
    }

    /** @param batches all batches that the log has from offset {@code from} up to the last of them */
    List<AcquiredRange> run(long from, List<LogBatch> batches) {
        if (countMax <= 0) {
            return acquired;
        }
        long next = from;
        for (LogBatch batch : batches) {
            if (batch.firstOffset() > next) {
                skipped |= ranges.skip(next, batch.firstOffset() - 1);
            }
            long first = Math.max(next, batch.firstOffset());
            if (!batch.deliverable()) {
                skipped |= ranges.skip(first, batch.lastOffset());
            } else if (!take(first, batch.lastOffset()) || count >= countMax) {
                break;
            }
            next = batch.lastOffset() + 1;
        }
        return acquired;
    }

    /** Whether offsets without deliverable records were archived. */
    boolean hasSkipped() {
        return skipped;
    }

    /** Acquires from one log batch. Returns false if a limit ends the acquisition. */
    private boolean take(long first, long last) {
        if (room > 0) {
            long end = ranges.end();
            ranges.extendTo(request.recordLimit() ? Math.min(last, end + room - 1) : last);
            room -= ranges.end() - end;
        }
        if (!request.recordLimit() && request.batchSize() > 0 && fresh.size >= request.batchSize()) {
            fresh = new OffsetRange.Origin();
        }
        for (OffsetRange range : ranges.isolate(first, last)) {
            if (range.isSettled(RecordState.AVAILABLE, written)) {
                long allowed = allowance(range);
                if (allowed < range.size()) {
                    // The split invalidates the list, so the loop must end here.
                    ranges.isolate(range.first, range.first + allowed - 1).forEach(this::lock);
                    return false;
                }
                lock(range);
            }
        }
        return last < ranges.end();
    }

    private long allowance(OffsetRange range) {
        long allowed = request.recordLimit() ? Math.min(range.size(), countMax - count) : range.size();
        if (narrowedTo > 0) {
            return range.origin != lastOrigin || isLastAttempt(range) ? 0 : Math.min(allowed, narrowedTo - count);
        }
        int excess = range.attempts() - Math.max(2, Math.min(WHOLE_ATTEMPTS_MAX, (rules.deliveryLimit() + 1) / 2));
        if (excess < 0) {
            return allowed;
        }
        if (count > 0) {
            return 0;
        }
        long original = Objects.requireNonNull(range.origin).size;
        narrowedTo = isLastAttempt(range) ? 1 : Math.max(1, original >> (excess + 1));
        return Math.min(allowed, narrowedTo);
    }

    private boolean isLastAttempt(OffsetRange range) {
        return range.attempts() >= rules.deliveryLimit() - 1;
    }

    private void lock(OffsetRange range) {
        if (range.origin == null) {
            range.origin = fresh;
            fresh.size += range.size();
        }
        range.state = RecordState.ACQUIRED;
        range.deliveryCount++;
        range.memberId = request.memberId();
        range.deadlineNanos = lockDeadlineNanos;
        count += range.size();

        long first = range.first;
        if (range.origin == lastOrigin) {
            AcquiredRange previous = acquired.get(acquired.size() - 1);
            if (previous.lastOffset() == first - 1 && previous.deliveryCount() == range.deliveryCount) {
                first = acquired.remove(acquired.size() - 1).firstOffset();
            }
        }
        acquired.add(new AcquiredRange(first, range.last, range.deliveryCount));
        lastOrigin = range.origin;
    }
}
