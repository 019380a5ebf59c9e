package io.rowlock.connector.commit;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which records of one partition are acknowledged, from assignment to revocation. Acknowledged records are
 * dropped from tracking in any order, so one stuck record does not grow memory. Confined to the client's event loop,
 * except where a method says otherwise.
 */
public final class PartitionAckTracker {

    private static final int SWEEP_EVERY = 1_000;

    private record DelayedCommit(OffsetAndMetadata commit, long sinceNanos) {}

    private final TopicPartition id;
    private final int maxUnacked;
    private final Executor loop;
    /** Hands new records from the delivering thread to the event loop. */
    private final Queue<DeliveredRecord> delivered = new ConcurrentLinkedQueue<>();

    private final AtomicInteger sinceSweep = new AtomicInteger();
    /** In offset order. */
    private final List<DeliveredRecord> unacked = new ArrayList<>();

    /** Records from before a rewind. They are never committed, but may still be in process. */
    private final List<DeliveredRecord> outdated = new ArrayList<>();

    private final CompletableFuture<Void> idle = new CompletableFuture<>();
    private long end = -1;
    private long highestDone = -1;
    /** The last committed offset. Null after a rewind, when the group's offset may be too high. */
    private @Nullable OffsetAndMetadata committed = OffsetAndMetadata.of(0);

    private volatile boolean isRevoked;
    private volatile AckedOffsetRanges previouslyAcked = AckedOffsetRanges.NONE;
    /** Covers all delivered records. Written by the delivering thread. */
    private volatile RecordOrigin origin = RecordOrigin.NONE;

    /** The commits that a trailing channel has not made yet, oldest first. */
    private final Deque<DelayedCommit> delayed = new ArrayDeque<>();

    /** The offset of the previous record. Used by the delivering thread. */
    private long previous = -1;

    /**
     * @param maxUnacked the maximum number of unacknowledged records to track. Older ones are dropped and not waited
     *     for
     */
    PartitionAckTracker(TopicPartition id, int maxUnacked, Executor loop) {
        this.id = id;
        this.maxUnacked = maxUnacked;
        this.loop = loop;
    }

    TopicPartition id() {
        return id;
    }

    /** Skips the records that the partition's previous owner acknowledged. */
    void resume(AckedOffsetRanges before) {
        previouslyAcked = before;
    }

    /** Starts tracking a record. Any thread, one record at a time. */
    DeliveredRecord deliver(long offset, long nowNanos) {
        DeliveredRecord delivery = new DeliveredRecord(this, offset, nowNanos);
        delivered.add(delivery);
        if (sinceSweep.incrementAndGet() == SWEEP_EVERY) {
            loop.execute(this::sweep);
        }
        return delivery;
    }

    /** Whether the previous owner acknowledged this offset. Call it before {@link #deliver}, one record at a time. */
    public boolean wasAckedByPreviousOwner(IncomingRecord record) {
        return wasAckedByPreviousOwner(record.offset(), RecordOrigin.of(record));
    }

    boolean wasAckedByPreviousOwner(long offset, RecordOrigin record) {
        if (!origin.covers(record)) {
            origin = origin.with(record);
        }
        if (offset <= previous || offset < previouslyAcked.from()) {
            // The log was truncated or re-created, or the application sought back. The old acks no longer apply.
            previouslyAcked = AckedOffsetRanges.NONE;
        }
        previous = offset;
        return previouslyAcked.contains(offset, record);
    }

    /** Whether the partition was revoked, so that queued records must be dropped. Any thread. */
    public boolean isRevoked() {
        return isRevoked;
    }

    /** Stops further deliveries. */
    void revoke() {
        isRevoked = true;
    }

    /** Called when a record is no longer in process. Any thread. */
    void onSettled() {
        if (isRevoked) {
            loop.execute(this::completeIfIdle);
        }
    }

    /** Completes when no record is in process. Only for revoked partitions. */
    CompletionStage<Void> idle() {
        completeIfIdle();
        return idle;
    }

    private void completeIfIdle() {
        if (inProcess().findAny().isEmpty()) {
            idle.complete(null);
        }
    }

    private void sweep() {
        sinceSweep.set(0);
        for (DeliveredRecord next = delivered.poll(); next != null; next = delivered.poll()) {
            if (end < 0) {
                committed = OffsetAndMetadata.of(next.offset());
            } else if (next.offset() < end) {
                rewindTo(next.offset());
            }
            end = next.offset() + 1;
            unacked.add(next);
        }
        outdated.removeIf(delivery -> !delivery.isInProcess());
        unacked.removeIf(delivery -> {
            if (delivery.isDone()) {
                highestDone = Math.max(highestDone, delivery.offset());
                return true;
            }
            return false;
        });
        unacked.subList(0, Math.max(0, unacked.size() - maxUnacked)).clear();
    }

    /**
     * Restarts tracking at a lower offset, after the log was truncated or re-created, or the application sought back.
     * Earlier acks no longer apply, and the committed offset is too high.
     */
    private void rewindTo(long offset) {
        outdated.addAll(unacked);
        unacked.clear();
        highestDone = offset - 1;
        committed = null;
        delayed.clear();
    }

    /**
     * Returns the first unacknowledged offset, with the acknowledged offsets beyond it as metadata. Null if unchanged.
     */
    @Nullable
    OffsetAndMetadata nextThrottledCommit() {
        sweep();
        if (unacked.isEmpty()) {
            return commitIfChanged(end, "");
        }
        long first = unacked.get(0).offset();
        return commitIfChanged(
                first,
                highestDone < first
                        ? ""
                        : AckedOffsetRanges.encode(
                                unacked.stream().map(DeliveredRecord::offset).toList(), end, origin));
    }

    /** Like {@link #nextThrottledCommit}, but returns what was due at {@code horizonNanos}. It knows only the times of its own calls. */
    @Nullable
    OffsetAndMetadata nextTrailingCommit(long nowNanos, long horizonNanos) {
        OffsetAndMetadata current = nextThrottledCommit();
        if (current != null && (delayed.isEmpty() || !delayed.getLast().commit().equals(current))) {
            delayed.add(new DelayedCommit(current, nowNanos));
        }
        DelayedCommit due = null;
        while (!delayed.isEmpty() && horizonNanos - delayed.element().sinceNanos() >= 0) {
            due = delayed.remove();
        }
        if (due == null) {
            return null;
        }
        // It stays, because the commit may fail.
        delayed.addFirst(due);
        return commitIfChanged(due.commit().offset(), due.commit().metadata());
    }

    /** Returns the offset after the highest acknowledged record, regardless of gaps. Null if unchanged. */
    @Nullable
    OffsetAndMetadata nextLatestCommit() {
        sweep();
        return commitIfChanged(highestDone + 1, "");
    }

    private @Nullable OffsetAndMetadata commitIfChanged(long offset, String text) {
        boolean isChanged = committed == null
                || offset > committed.offset()
                || (offset == committed.offset() && !text.equals(committed.metadata()));
        return end >= 0 && isChanged ? new OffsetAndMetadata(offset, -1, text) : null;
    }

    /** Returns the first unacknowledged offset, but at most {@code limit}. */
    long firstUnacked(long limit) {
        sweep();
        return unacked.isEmpty() ? limit : Math.min(limit, unacked.get(0).offset());
    }

    void committed(OffsetAndMetadata what) {
        committed = what;
    }

    Stream<DeliveredRecord> inProcess() {
        sweep();
        return Stream.concat(outdated.stream(), unacked.stream()).filter(DeliveredRecord::isInProcess);
    }

    /** Returns the record that has been in process longest, or null. */
    @Nullable
    DeliveredRecord oldest() {
        return inProcess()
                .reduce((oldest, next) -> next.startNanos() - oldest.startNanos() < 0 ? next : oldest)
                .orElse(null);
    }
}
