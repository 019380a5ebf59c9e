package io.rowlock.broker.share.records;

import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.share.ShareState.Range;
import io.rowlock.broker.coordinator.store.share.ShareState.RecordState;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The record states of one share-partition. The work of each operation grows with the number of ranges of equal state, not with the
 * number of records. A released record is not acquired again, and a rejected one gets no dead letter, until that change is
 * durable. Not thread-safe.
 */
public final class InFlightRecords {
    public static final long NO_OFFSET = -1;

    /** A record that meets more stops is probably their cause, as when its exception closes the consumer. */
    static final int STOPS_MAX = 10;

    /** The state to store, and the number to pass to {@link #onWritten} afterwards. */
    public record Snapshot(long number, ShareState state) {}

    /** Offsets that no member has accepted, and that get no dead letter. Both ends are inclusive. */
    public record Dropped(long firstOffset, long lastOffset, boolean deleted) {}

    private final OffsetRanges offsetRanges;
    private final List<Dropped> dropped = new ArrayList<>();

    /** The numbers of the write that covers the latest change, of the latest snapshot, and of the latest durable one. */
    private long changed;

    private long snapshots;
    private long written;

    /** Starts a share-partition that has no stored start offset. */
    public InFlightRecords(long startOffset) {
        offsetRanges = new OffsetRanges(startOffset);
        markChanged();
    }

    /** @param validUntil the state of this offset and later ones is dropped, because their records have left the log */
    public InFlightRecords(ShareState stored, long validUntil, DeliveryRules rules) {
        offsetRanges = new OffsetRanges(Math.min(stored.startOffset(), validUntil));
        boolean truncated = stored.startOffset() > validUntil;
        for (Range range : stored.ranges()) {
            truncated |= range.lastOffset() >= validUntil;
            if (range.firstOffset() < validUntil) {
                OffsetRange offsetRange = new OffsetRange(
                        range.firstOffset(),
                        Math.min(range.lastOffset(), validUntil - 1),
                        range.state(),
                        range.deliveryCount());
                if (offsetRange.deliveryCount > 0) {
                    offsetRange.origin = new OffsetRange.Origin();
                    offsetRange.origin.size = offsetRange.size();
                }
                offsetRange.rejected =
                        offsetRange.state == RecordState.ARCHIVING && offsetRange.deliveryCount < rules.deliveryLimit();
                offsetRanges.append(offsetRange);
            }
        }
        if (truncated) {
            markChanged();
        }
        offsetRanges.normalize(written);
    }

    public long startOffset() {
        return offsetRanges.start();
    }

    /** Returns the first offset to acquire, or {@link #NO_OFFSET} if the in-flight limit allows none. */
    public long nextOffset(DeliveryRules rules) {
        if (offsetRanges.freeLocks(rules) <= 0) {
            return NO_OFFSET;
        }
        for (OffsetRange offsetRange : offsetRanges.all()) {
            if (offsetRange.isSettled(RecordState.AVAILABLE, written)) {
                return offsetRange.first;
            }
        }
        return offsetRanges.room(rules) > 0 ? offsetRanges.end() : NO_OFFSET;
    }

    /** Returns the last offset that acquiring {@code maxRecords} needs from a log without gaps. */
    public long lastOffsetFor(int maxRecords, DeliveryRules rules) {
        long missing = maxRecords;
        long last = NO_OFFSET;
        for (OffsetRange offsetRange : offsetRanges.all()) {
            if (offsetRange.isSettled(RecordState.AVAILABLE, written)) {
                if (offsetRange.size() >= missing) {
                    return offsetRange.first + missing - 1;
                }
                missing -= offsetRange.size();
                last = offsetRange.last;
            }
        }
        long room = offsetRanges.room(rules);
        return room > 0 ? offsetRanges.end() + Math.min(room, missing) - 1 : last;
    }

    /**
     * Locks available records, and archives the offsets in between that have nothing to deliver.
     *
     * @param from an earlier result of {@link #nextOffset}
     * @param batches all batches that the log has from that offset up to the last of them
     */
    public List<AcquiredRange> acquire(
            AcquireRequest request, long from, List<LogBatch> batches, DeliveryRules rules, long nowNanos) {
        Acquisition acquisition = new Acquisition(offsetRanges, request, rules, nowNanos, written);
        List<AcquiredRange> acquired = acquisition.run(from, batches);
        if (acquisition.hasSkipped()) {
            markChanged();
        }
        offsetRanges.normalize(written);
        return acquired;
    }

    /** Reverts an acquisition that the member has not received, including its delivery counts. */
    public void cancel(String memberId, List<AcquiredRange> acquired) {
        for (AcquiredRange range : acquired) {
            for (OffsetRange offsetRange : offsetRanges.isolate(range.firstOffset(), range.lastOffset())) {
                if (offsetRange.isAcquiredBy(memberId) && offsetRange.deliveryCount == range.deliveryCount()) {
                    offsetRange.deliveryCount--;
                    offsetRange.unlock(RecordState.AVAILABLE, 0);
                }
            }
        }
        offsetRanges.normalize(written);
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
                for (OffsetRange offsetRange : offsetRanges.isolate(each.firstOffset(), each.lastOffset())) {
                    switch (each.type()) {
                        case GAP -> unlock(offsetRange, RecordState.ARCHIVED);
                        case ACCEPT -> unlock(offsetRange, RecordState.ACKNOWLEDGED);
                        case RELEASE -> {
                            release(offsetRange, rules);
                            offsetRange.backOff(rules, nowNanos);
                        }
                        case REJECT -> {
                            offsetRange.rejected = true;
                            giveUp(offsetRange, rules);
                        }
                        case RENEW -> offsetRange.deadlineNanos = nowNanos + rules.lockNanos();
                    }
                }
            }
        }
        offsetRanges.normalize(written);
        return result;
    }

    private AcknowledgeResult check(String memberId, List<Acknowledgement> acknowledgements, DeliveryRules rules) {
        for (Acknowledgement each : acknowledgements) {
            if (each.lastOffset() >= offsetRanges.end()) {
                return new AcknowledgeResult(
                        offsetRanges.all().isEmpty() ? ErrorCode.INVALID_RECORD_STATE : ErrorCode.INVALID_REQUEST,
                        "Offset " + each.lastOffset() + " is past the acquired records.");
            }
            for (OffsetRange offsetRange : offsetRanges.isolate(each.firstOffset(), each.lastOffset())) {
                if (!offsetRange.isAcquiredBy(memberId)) {
                    return new AcknowledgeResult(
                            ErrorCode.INVALID_RECORD_STATE,
                            "The member has no lock on offset " + offsetRange.first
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

    /** Releases all records of a member that is gone. One of them may have crashed it, so their deliveries count as attempts. */
    public void releaseAll(String memberId, DeliveryRules rules, long nowNanos) {
        releaseIf(offsetRange -> offsetRange.isAcquiredBy(memberId), rules, nowNanos);
    }

    /** Makes a member's records available after a stop, which is no attempt. The stored state already describes them. */
    public void returnAll(String memberId, DeliveryRules rules, long nowNanos) {
        for (OffsetRange offsetRange : offsetRanges.all()) {
            if (offsetRange.isAcquiredBy(memberId) && offsetRange.stopped < STOPS_MAX) {
                offsetRange.stopped++;
                offsetRange.unlock(RecordState.AVAILABLE, 0);
            }
        }
        releaseAll(memberId, rules, nowNanos);
    }

    /** Whether a record awaits another delivery. Loading the state again would restart its backoff, and forget its stops. */
    public boolean hasRedeliveries() {
        return offsetRanges.all().stream().anyMatch(offsetRange -> offsetRange.deliveryCount > 0);
    }

    /** Releases the records whose lock has expired, and returns their number. */
    public long expireLocks(DeliveryRules rules, long nowNanos) {
        return releaseIf(
                offsetRange -> offsetRange.state == RecordState.ACQUIRED && nowNanos - offsetRange.deadlineNanos >= 0,
                rules,
                nowNanos);
    }

    /** Deadlines are not stored, so a new leader lets each record that was delivered before wait again. */
    public void restartBackoffs(DeliveryRules rules, long nowNanos) {
        offsetRanges.all().forEach(offsetRange -> offsetRange.backOff(rules, nowNanos));
    }

    /** Makes the records available whose backoff has ended. */
    public void expireBackoffs(long nowNanos) {
        for (OffsetRange offsetRange : offsetRanges.all()) {
            if (offsetRange.backsOff && nowNanos - offsetRange.deadlineNanos >= 0) {
                offsetRange.unlock(RecordState.AVAILABLE, offsetRange.heldUntilWrite);
            }
        }
        offsetRanges.normalize(written);
    }

    private long releaseIf(Predicate<OffsetRange> which, DeliveryRules rules, long nowNanos) {
        long released = 0;
        for (OffsetRange offsetRange : offsetRanges.all()) {
            if (which.test(offsetRange)) {
                release(offsetRange, rules);
                if (rules.backoff().isDefault()) {
                    offsetRange.backOff(rules, nowNanos);
                }
                released += offsetRange.size();
            }
        }
        offsetRanges.normalize(written);
        return released;
    }

    /** Returns the time until the first lock or backoff expires, or {@link Long#MAX_VALUE} without any. */
    public long nanosUntilExpiry(long nowNanos) {
        long nanos = Long.MAX_VALUE;
        for (OffsetRange offsetRange : offsetRanges.all()) {
            if (offsetRange.state == RecordState.ACQUIRED || offsetRange.backsOff) {
                nanos = Math.min(nanos, offsetRange.deadlineNanos - nowNanos);
            }
        }
        return nanos;
    }

    private void release(OffsetRange offsetRange, DeliveryRules rules) {
        if (offsetRange.attempts() >= rules.deliveryLimit()) {
            giveUp(offsetRange, rules);
        } else {
            unlock(offsetRange, RecordState.AVAILABLE);
        }
    }

    private void giveUp(OffsetRange offsetRange, DeliveryRules rules) {
        if (!rules.deadLetters()) {
            dropped.add(new Dropped(offsetRange.first, offsetRange.last, false));
        }
        unlock(offsetRange, rules.deadLetters() ? RecordState.ARCHIVING : RecordState.ARCHIVED);
    }

    private void unlock(OffsetRange offsetRange, RecordState next) {
        markChanged();
        offsetRange.unlock(next, changed);
    }

    /** Archives the available records before the log start offset. Acquired ones can still be acknowledged. */
    public void skipTo(long logStartOffset) {
        if (offsetRanges.start() < logStartOffset) {
            long first = offsetRanges.start();
            if (offsetRanges.skip(first, logStartOffset - 1)) {
                dropped.add(new Dropped(first, logStartOffset - 1, true));
                markChanged();
            }
            offsetRanges.normalize(written);
        }
    }

    /** Returns what has been dropped since the last call. */
    public List<Dropped> takeDropped() {
        List<Dropped> taken = List.copyOf(dropped);
        dropped.clear();
        return taken;
    }

    /** Returns the first records that wait for a dead letter, in offset order. */
    public List<DeadLetter> deadLetters(int max) {
        List<DeadLetter> letters = new ArrayList<>();
        for (OffsetRange offsetRange : offsetRanges.all()) {
            if (offsetRange.isSettled(RecordState.ARCHIVING, written)) {
                for (long offset = offsetRange.first; offset <= offsetRange.last && letters.size() < max; offset++) {
                    letters.add(new DeadLetter(offset, offsetRange.deliveryCount, offsetRange.rejected));
                }
            }
        }
        return letters;
    }

    /** Archives records from {@link #deadLetters}. */
    public void archive(List<DeadLetter> letters) {
        for (DeadLetter letter : letters) {
            offsetRanges
                    .isolate(letter.offset(), letter.offset())
                    .forEach(offsetRange -> unlock(offsetRange, RecordState.ARCHIVED));
        }
        offsetRanges.normalize(written);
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
        for (OffsetRange offsetRange : offsetRanges.all()) {
            boolean acquired = offsetRange.state == RecordState.ACQUIRED;
            RecordState state = acquired ? RecordState.AVAILABLE : offsetRange.state;
            int count = acquired ? offsetRange.attempts() - 1 : offsetRange.attempts();
            if (state == RecordState.AVAILABLE && count == 0) {
                continue;
            }
            Range previous = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
            boolean continues = previous != null
                    && previous.lastOffset() == offsetRange.first - 1
                    && previous.state() == state
                    && previous.deliveryCount() == count;
            long first = continues ? ranges.remove(ranges.size() - 1).firstOffset() : offsetRange.first;
            ranges.add(new Range(first, offsetRange.last, state, count));
        }
        return new Snapshot(++snapshots, new ShareState(offsetRanges.start(), logEpoch, ranges));
    }

    public void onWritten(long number) {
        written = number;
        offsetRanges.normalize(written);
    }
}
