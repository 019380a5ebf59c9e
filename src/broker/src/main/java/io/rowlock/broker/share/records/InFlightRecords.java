package io.rowlock.broker.share.records;

import io.rowlock.broker.group.store.ShareState;
import io.rowlock.broker.group.store.ShareState.Range;
import io.rowlock.broker.group.store.ShareState.RecordState;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The record states of one share-partition. The work of each operation grows with the number of runs of equal state, not with the
 * number of records. A released record is not acquired again, and a rejected one gets no dead letter, until that change is
 * durable. Not thread-safe.
 */
public final class InFlightRecords {
    public static final long NO_OFFSET = -1;

    /** The state to store, and the number to pass to {@link #onWritten} afterwards. */
    public record Snapshot(long number, ShareState state) {}

    private final Runs runs;

    /** The numbers of the write that covers the latest change, of the latest snapshot, and of the latest durable one. */
    private long changed;

    private long snapshots;
    private long written;

    /** Starts a share-partition that has no stored start offset. */
    public InFlightRecords(long startOffset) {
        runs = new Runs(startOffset);
        markChanged();
    }

    /** @param validUntil the state of this offset and later ones is dropped, because their records have left the log */
    public InFlightRecords(ShareState stored, long validUntil, DeliveryRules rules) {
        runs = new Runs(Math.min(stored.startOffset(), validUntil));
        boolean truncated = stored.startOffset() > validUntil;
        for (Range range : stored.ranges()) {
            truncated |= range.lastOffset() >= validUntil;
            if (range.firstOffset() < validUntil) {
                Run run = new Run(
                        range.firstOffset(),
                        Math.min(range.lastOffset(), validUntil - 1),
                        range.state(),
                        range.deliveryCount());
                if (run.deliveryCount > 0) {
                    run.origin = new Run.Origin();
                    run.origin.size = run.size();
                }
                run.rejected = run.state == RecordState.ARCHIVING && run.deliveryCount < rules.deliveryLimit();
                runs.append(run);
            }
        }
        if (truncated) {
            markChanged();
        }
        runs.normalize(written);
    }

    public long startOffset() {
        return runs.start();
    }

    /** Returns the first offset to acquire, or {@link #NO_OFFSET} if the in-flight limit allows none. */
    public long nextOffset(DeliveryRules rules) {
        for (Run run : runs.all()) {
            if (run.isSettled(RecordState.AVAILABLE, written)) {
                return run.first;
            }
        }
        return runs.end() - runs.start() < rules.maxInFlight() ? runs.end() : NO_OFFSET;
    }

    /** Returns the last offset that acquiring {@code maxRecords} needs from a log without gaps. */
    public long lastOffsetFor(int maxRecords, DeliveryRules rules) {
        long missing = maxRecords;
        long last = NO_OFFSET;
        for (Run run : runs.all()) {
            if (run.isSettled(RecordState.AVAILABLE, written)) {
                if (run.size() >= missing) {
                    return run.first + missing - 1;
                }
                missing -= run.size();
                last = run.last;
            }
        }
        long room = rules.maxInFlight() - (runs.end() - runs.start());
        return room > 0 ? runs.end() + Math.min(room, missing) - 1 : last;
    }

    /**
     * Locks available records, and archives the offsets in between that have nothing to deliver.
     *
     * @param from an earlier result of {@link #nextOffset}
     * @param batches all batches that the log has from that offset up to the last of them
     */
    public List<AcquiredRange> acquire(
            AcquireRequest request, long from, List<LogBatch> batches, DeliveryRules rules, long nowNanos) {
        Acquisition acquisition = new Acquisition(runs, request, rules, nowNanos, written);
        List<AcquiredRange> acquired = acquisition.run(from, batches);
        if (acquisition.hasSkipped()) {
            markChanged();
        }
        runs.normalize(written);
        return acquired;
    }

    /** Reverts an acquisition that the member has not received, including its delivery counts. */
    public void cancel(String memberId, List<AcquiredRange> acquired) {
        for (AcquiredRange range : acquired) {
            for (Run run : runs.isolate(range.firstOffset(), range.lastOffset())) {
                if (run.isAcquiredBy(memberId) && run.deliveryCount == range.deliveryCount()) {
                    run.deliveryCount--;
                    run.unlock(RecordState.AVAILABLE, 0);
                }
            }
        }
        runs.normalize(written);
    }

    /**
     * Applies all acknowledgements or none. Ignores offsets before the start offset, as Kafka does.
     *
     * @param acknowledgements in offset order, without overlaps
     */
    public AcknowledgeResult acknowledge(
            String memberId, List<Acknowledgement> acknowledgements, DeliveryRules rules, long nowNanos) {
        AcknowledgeResult result = check(memberId, acknowledgements, rules);
        if (result.error() == ErrorCode.NONE) {
            for (Acknowledgement each : acknowledgements) {
                for (Run run : runs.isolate(each.firstOffset(), each.lastOffset())) {
                    switch (each.type()) {
                        case GAP -> unlock(run, RecordState.ARCHIVED);
                        case ACCEPT -> unlock(run, RecordState.ACKNOWLEDGED);
                        case RELEASE -> release(run, rules);
                        case REJECT -> {
                            run.rejected = true;
                            giveUp(run, rules);
                        }
                        case RENEW -> run.lockDeadlineNanos = nowNanos + rules.lockNanos();
                    }
                }
            }
        }
        runs.normalize(written);
        return result;
    }

    private AcknowledgeResult check(String memberId, List<Acknowledgement> acknowledgements, DeliveryRules rules) {
        for (Acknowledgement each : acknowledgements) {
            if (each.lastOffset() >= runs.end()) {
                return new AcknowledgeResult(
                        runs.all().isEmpty() ? ErrorCode.INVALID_RECORD_STATE : ErrorCode.INVALID_REQUEST,
                        "Offset " + each.lastOffset() + " is past the acquired records.");
            }
            for (Run run : runs.isolate(each.firstOffset(), each.lastOffset())) {
                if (!run.isAcquiredBy(memberId)) {
                    return new AcknowledgeResult(
                            ErrorCode.INVALID_RECORD_STATE,
                            "The member has no lock on offset " + run.first
                                    + ". The lock has expired, or the record is already acknowledged.");
                }
                if (each.type() == Acknowledgement.Type.RENEW && !rules.renewEnabled()) {
                    return new AcknowledgeResult(
                            ErrorCode.INVALID_RECORD_STATE,
                            "The group does not allow renewals: share.renew.acknowledge.enable is false.");
                }
            }
        }
        return AcknowledgeResult.OK;
    }

    /** Releases all records of a member. */
    public void releaseAll(String memberId, DeliveryRules rules) {
        releaseIf(run -> run.isAcquiredBy(memberId), rules);
    }

    /** Releases the records whose lock has expired, and returns their number. */
    public long expireLocks(DeliveryRules rules, long nowNanos) {
        return releaseIf(run -> run.state == RecordState.ACQUIRED && nowNanos - run.lockDeadlineNanos >= 0, rules);
    }

    private long releaseIf(Predicate<Run> which, DeliveryRules rules) {
        long released = 0;
        for (Run run : runs.all()) {
            if (which.test(run)) {
                release(run, rules);
                released += run.size();
            }
        }
        runs.normalize(written);
        return released;
    }

    /** Returns the time until the first lock expires, or {@link Long#MAX_VALUE} without locks. */
    public long nanosUntilExpiry(long nowNanos) {
        long nanos = Long.MAX_VALUE;
        for (Run run : runs.all()) {
            if (run.state == RecordState.ACQUIRED) {
                nanos = Math.min(nanos, run.lockDeadlineNanos - nowNanos);
            }
        }
        return nanos;
    }

    private void release(Run run, DeliveryRules rules) {
        if (run.deliveryCount >= rules.deliveryLimit()) {
            giveUp(run, rules);
        } else {
            unlock(run, RecordState.AVAILABLE);
        }
    }

    private void giveUp(Run run, DeliveryRules rules) {
        unlock(run, rules.deadLetters() ? RecordState.ARCHIVING : RecordState.ARCHIVED);
    }

    private void unlock(Run run, RecordState next) {
        markChanged();
        run.unlock(next, changed);
    }

    /** Archives the available records before the log start offset. Acquired ones can still be acknowledged. */
    public void skipTo(long logStartOffset) {
        if (runs.start() < logStartOffset) {
            if (runs.skip(runs.start(), logStartOffset - 1)) {
                markChanged();
            }
            runs.normalize(written);
        }
    }

    /** Returns the first records that wait for a dead letter, in offset order. */
    public List<DeadLetter> deadLetters(int max) {
        List<DeadLetter> letters = new ArrayList<>();
        for (Run run : runs.all()) {
            if (run.isSettled(RecordState.ARCHIVING, written)) {
                for (long offset = run.first; offset <= run.last && letters.size() < max; offset++) {
                    letters.add(new DeadLetter(offset, run.deliveryCount, run.rejected));
                }
            }
        }
        return letters;
    }

    /** Archives records from {@link #deadLetters}. */
    public void archive(List<DeadLetter> letters) {
        for (DeadLetter letter : letters) {
            runs.isolate(letter.offset(), letter.offset()).forEach(run -> unlock(run, RecordState.ARCHIVED));
        }
        runs.normalize(written);
    }

    private void markChanged() {
        changed = snapshots + 1;
    }

    /** Whether a change is not known to be durable. */
    public boolean isDirty() {
        return changed > written;
    }

    /** Returns the whole durable state. An acquired record appears as it was before its acquisition. */
    public Snapshot snapshot(int logEpoch) {
        List<Range> ranges = new ArrayList<>();
        for (Run run : runs.all()) {
            boolean acquired = run.state == RecordState.ACQUIRED;
            RecordState state = acquired ? RecordState.AVAILABLE : run.state;
            int count = acquired ? run.deliveryCount - 1 : run.deliveryCount;
            if (state == RecordState.AVAILABLE && count == 0) {
                continue;
            }
            Range previous = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
            boolean continues = previous != null
                    && previous.lastOffset() == run.first - 1
                    && previous.state() == state
                    && previous.deliveryCount() == count;
            long first = continues ? ranges.remove(ranges.size() - 1).firstOffset() : run.first;
            ranges.add(new Range(first, run.last, state, count));
        }
        return new Snapshot(++snapshots, new ShareState(runs.start(), logEpoch, ranges));
    }

    public void onWritten(long number) {
        written = number;
        runs.normalize(written);
    }
}
