package io.rowlock.client.internal.consumer;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.StartOffset;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.consumer.FetchedRecords.Chunk;
import io.rowlock.client.internal.metadata.LogPosition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of one assigned partition: its position, and the records that are fetched but not yet delivered. Confined
 * to the client's event loop.
 */
final class AssignedPartition {

    private static final LogPosition NO_POSITION = new LogPosition(-1, LogPosition.NO_EPOCH);

    private final TopicPartition id;
    private final Deque<FetchedRecords> fetched = new ArrayDeque<>();
    /** The records decoded from the head of {@link #fetched}. */
    private final Deque<IncomingRecord> ready = new ArrayDeque<>();

    /** The requested start, until it is resolved to an offset. */
    private @Nullable StartOffset start;

    private boolean lookupInFlight;

    /** Whether the application has committed an offset since the assignment or the last seek. */
    private boolean hasCommit;

    /** Whether {@link #start} comes from an offset reset. */
    private boolean isReset;

    /** The offset whose rejection has caused that reset, or -1. */
    private long rejectedOffset = -1;
    /** The id of the topic that was read since the start was resolved; null before the first response. */
    private @Nullable UUID topicId;
    /** The position after {@link #ready}. */
    private LogPosition next = NO_POSITION;
    /** The position after {@link #fetched}. */
    private LogPosition fetchPosition = NO_POSITION;

    private @Nullable FetchedRecords decoding;
    private long fetchedBytes;
    private boolean paused;
    private boolean held;
    private int failures;
    private long notBeforeNanos;

    AssignedPartition(TopicPartition id, StartOffset start, long nowNanos) {
        this.id = id;
        this.start = start;
        this.notBeforeNanos = nowNanos;
    }

    TopicPartition id() {
        return id;
    }

    /** Discards the position and the fetched records, and starts again at {@code where}. */
    void seek(StartOffset where) {
        discardFetched();
        start = where;
        isReset = false;
        rejectedOffset = -1;
        topicId = null;
        lookupInFlight = false;
        hasCommit = false;
        failures = 0;
        next = NO_POSITION;
        fetchPosition = NO_POSITION;
    }

    /** Like {@link #seek}, for an offset reset. */
    void reset(StartOffset where) {
        seek(where);
        isReset = true;
    }

    /** Looks up the log start offset, which tells on which side the position is out of range. */
    void resetOutOfRange() {
        long rejected = position();
        reset(StartOffset.earliest());
        rejectedOffset = rejected;
    }

    void noteCommit() {
        hasCommit = true;
    }

    boolean hasCommit() {
        return hasCommit;
    }

    long rejectedOffset() {
        return rejectedOffset;
    }

    boolean isReset() {
        return isReset;
    }

    /**
     * Remembers the topic id of the first successful fetch. The metadata may have been stale when the start was
     * resolved, so only a leader's response is trusted.
     */
    void bindTopicId(UUID id) {
        if (topicId == null) {
            topicId = id;
        }
    }

    /**
     * Returns whether the position belongs to the topic with this id. False means that the topic was deleted and
     * re-created.
     */
    boolean matchesTopicId(UUID id) {
        return topicId == null || topicId.equals(id);
    }

    /** Returns the unresolved start if a lookup is due and none is in flight; otherwise null. */
    @Nullable
    StartOffset startToLookUp(long nowNanos) {
        return lookupInFlight || held || nowNanos - notBeforeNanos < 0 ? null : start;
    }

    void markLookupInFlight() {
        lookupInFlight = true;
    }

    /** Returns whether {@code requested} is still the start to resolve. */
    boolean hasPendingStart(StartOffset requested) {
        return start == requested;
    }

    /** Sets the position. Does nothing if a seek has replaced {@code requested} in the meantime. */
    void resolveStart(StartOffset requested, LogPosition where) {
        if (hasPendingStart(requested)) {
            start = null;
            lookupInFlight = false;
            failures = 0;
            next = where;
            fetchPosition = where;
        }
    }

    /** Moves the position back after a log truncation. */
    void moveTo(LogPosition where) {
        discardFetched();
        next = where;
        fetchPosition = where;
    }

    /** Returns the offset of the next record to deliver, or -1 while it is unknown. */
    long position() {
        IncomingRecord first = ready.peek();
        return first == null ? next.offset() : first.offset();
    }

    /** Returns whether the partition has a position and is neither paused nor held. */
    boolean isActive() {
        return start == null && !paused && !held;
    }

    boolean isPaused() {
        return paused;
    }

    void pause(boolean on) {
        paused = on;
    }

    /** Suspends lookups, fetches and delivery while a rebalance callback for this partition runs. */
    void hold(boolean on) {
        held = on;
    }

    boolean isBackoffOver(long nowNanos) {
        return nowNanos - notBeforeNanos >= 0;
    }

    /** Counts a failure, and delays the next attempt by {@code pause}. */
    void backOff(Duration pause, long nowNanos) {
        failures++;
        lookupInFlight = false;
        notBeforeNanos = nowNanos + pause.toNanos();
    }

    void resetFailures() {
        failures = 0;
    }

    /** Returns the number of consecutive failures. */
    int failures() {
        return failures;
    }

    /** Returns the position of the next fetch. */
    LogPosition fetchPosition() {
        return fetchPosition;
    }

    void add(FetchedRecords records) {
        fetched.add(records);
        fetchedBytes += records.bytes();
        fetchPosition = records.end();
    }

    /** Returns the wire size of the fetched records that are not yet decoded. */
    long fetchedBytes() {
        return fetchedBytes;
    }

    /** Discards the undelivered records, so that they are fetched again. */
    void discardFetched() {
        long position = position();
        next = new LogPosition(position, position == next.offset() ? next.lastEpoch() : LogPosition.NO_EPOCH);
        fetchPosition = next;
        ready.clear();
        fetched.clear();
        fetchedBytes = 0;
        decoding = null;
    }

    /**
     * Returns the records to decode next. Returns null if there are none, decoding is in progress, or decoded records
     * remain.
     */
    @Nullable
    FetchedRecords startDecoding() {
        if (decoding != null || !ready.isEmpty()) {
            return null;
        }
        decoding = fetched.peek();
        return decoding;
    }

    /** Returns whether the result of decoding {@code from} is still needed. */
    boolean isDecoding(FetchedRecords from) {
        return decoding == from;
    }

    /** Queues a decoded chunk for delivery. */
    void finishDecoding(FetchedRecords from, Chunk chunk) {
        failures = 0;
        decoding = null;
        ready.addAll(chunk.records());
        next = chunk.next();
        if (from.bytes() == 0) {
            fetched.remove();
        }
        fetchedBytes = fetched.stream().mapToLong(FetchedRecords::bytes).sum();
    }

    /** Returns the next decoded record, or null if there is none. */
    @Nullable
    IncomingRecord poll() {
        return ready.poll();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
