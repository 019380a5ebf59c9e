package io.rowlock.broker.share.records;

import io.rowlock.broker.group.store.ShareState.RecordState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Locks the available records of consecutive log batches for one member. Records that keep failing are delivered in ever smaller
 * parts, and alone on their last attempt, so that one bad record does not take its neighbours to the delivery limit.
 */
final class Acquisition {
    private final Runs runs;
    private final AcquireRequest request;
    private final DeliveryRules rules;
    private final long lockDeadlineNanos;
    private final long written;

    private final List<AcquiredRange> acquired = new ArrayList<>();
    private long count;
    private boolean skipped;

    /** The origin of the next new records. */
    private Run.Origin fresh = new Run.Origin();

    private Run.@Nullable Origin lastOrigin;

    /** If positive, the acquisition takes at most this many records, and only from {@link #lastOrigin}. */
    private long narrowedTo;

    /** @param written the number of the latest durable write */
    Acquisition(Runs runs, AcquireRequest request, DeliveryRules rules, long nowNanos, long written) {
        this.runs = runs;
        this.request = request;
        this.rules = rules;
        this.lockDeadlineNanos = nowNanos + rules.lockNanos();
        this.written = written;
    }

    /** @param batches all batches that the log has from offset {@code from} up to the last of them */
    List<AcquiredRange> run(long from, List<LogBatch> batches) {
        long next = from;
        for (LogBatch batch : batches) {
            if (batch.firstOffset() > next) {
                skipped |= runs.skip(next, batch.firstOffset() - 1);
            }
            long first = Math.max(next, batch.firstOffset());
            if (!batch.deliverable()) {
                skipped |= runs.skip(first, batch.lastOffset());
            } else if (!take(first, batch.lastOffset()) || count >= request.maxRecords()) {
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
        long room = rules.maxInFlight() - (runs.end() - runs.start());
        if (room > 0) {
            runs.extendTo(request.recordLimit() ? Math.min(last, runs.end() + room - 1) : last);
        }
        if (!request.recordLimit() && request.batchSize() > 0 && fresh.size >= request.batchSize()) {
            fresh = new Run.Origin();
        }
        for (Run run : runs.isolate(first, last)) {
            if (run.isSettled(RecordState.AVAILABLE, written)) {
                long allowed = allowance(run);
                if (allowed < run.size()) {
                    // The split invalidates the list, so the loop must end here.
                    runs.isolate(run.first, run.first + allowed - 1).forEach(this::lock);
                    return false;
                }
                lock(run);
            }
        }
        return last < runs.end();
    }

    private long allowance(Run run) {
        long allowed = request.recordLimit() ? Math.min(run.size(), request.maxRecords() - count) : run.size();
        if (narrowedTo > 0) {
            return run.origin != lastOrigin || isLastAttempt(run) ? 0 : Math.min(allowed, narrowedTo - count);
        }
        int excess = run.deliveryCount - Math.max(2, (rules.deliveryLimit() + 1) / 2);
        if (excess < 0) {
            return allowed;
        }
        if (count > 0) {
            return 0;
        }
        long original = Objects.requireNonNull(run.origin).size;
        narrowedTo = isLastAttempt(run) ? 1 : Math.max(1, original >> (excess + 1));
        return Math.min(allowed, narrowedTo);
    }

    private boolean isLastAttempt(Run run) {
        return run.deliveryCount >= rules.deliveryLimit() - 1;
    }

    private void lock(Run run) {
        if (run.origin == null) {
            run.origin = fresh;
            fresh.size += run.size();
        }
        run.state = RecordState.ACQUIRED;
        run.deliveryCount++;
        run.memberId = request.memberId();
        run.lockDeadlineNanos = lockDeadlineNanos;
        count += run.size();

        long first = run.first;
        if (run.origin == lastOrigin) {
            AcquiredRange previous = acquired.get(acquired.size() - 1);
            if (previous.lastOffset() == first - 1 && previous.deliveryCount() == run.deliveryCount) {
                first = acquired.remove(acquired.size() - 1).firstOffset();
            }
        }
        acquired.add(new AcquiredRange(first, run.last, run.deliveryCount));
        lastOrigin = run.origin;
    }
}
