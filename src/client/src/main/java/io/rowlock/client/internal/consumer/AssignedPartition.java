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

/** How far a consumer is in one of its partitions, and what was fetched of it and is not delivered yet. Confined. */
final class AssignedPartition {

    private static final LogPosition NO_POSITION = new LogPosition(-1, LogPosition.NO_EPOCH);

    private final TopicPartition id;
    private final Deque<FetchedRecords> fetched = new ArrayDeque<>();
    /** The records that were read out of the first of them. */
    private final Deque<IncomingRecord> ready = new ArrayDeque<>();

    /** Where to begin, until it is known which offset that is. */
    private @Nullable StartOffset start;

    private boolean lookupInFlight;
    /** Whether {@link #start} is where the configuration says, for lack of an offset. */
    private boolean isReset;
    /** The topic that was read since the start was found; null before. */
    private @Nullable UUID topicId;
    /** What follows {@link #ready}. */
    private LogPosition next = NO_POSITION;
    /** What follows {@link #fetched}. */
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

    /** Begins anew elsewhere. */
    void seek(StartOffset where) {
        discardFetched();
        start = where;
        isReset = false;
        topicId = null;
        lookupInFlight = false;
        failures = 0;
        next = NO_POSITION;
        fetchPosition = NO_POSITION;
    }

    /** Begins anew where the configuration says, for lack of an offset. */
    void reset(StartOffset where) {
        seek(where);
        isReset = true;
    }

    boolean isReset() {
        return isReset;
    }

    /**
     * A leader had this topic to read from where this is. What the cluster said before may have been out of date when the start was
     * found.
     */
    void bindTopicId(UUID id) {
        if (topicId == null) {
            topicId = id;
        }
    }

    /**
     * Whether the topic is still the one whose offsets these are, and none that was made anew under its name.
     *
     * @param id what the cluster says now
     */
    boolean matchesTopicId(UUID id) {
        return topicId == null || topicId.equals(id);
    }

    /** Where to begin, if it is not known yet which offset that is and nobody looks for it; null otherwise. */
    @Nullable
    StartOffset startToLookUp(long nowNanos) {
        return lookupInFlight || held || nowNanos - notBeforeNanos < 0 ? null : start;
    }

    /** Somebody looks for the start. */
    void markLookupInFlight() {
        lookupInFlight = true;
    }

    /** Whether {@code asked} is still the start that is looked for. */
    boolean hasPendingStart(StartOffset asked) {
        return start == asked;
    }

    /** The start is found; does nothing if it is another one by now. */
    void resolveStart(StartOffset asked, LogPosition where) {
        if (hasPendingStart(asked)) {
            start = null;
            lookupInFlight = false;
            failures = 0;
            next = where;
            fetchPosition = where;
        }
    }

    /** Goes on from there: the log does not have what was to come next. */
    void moveTo(LogPosition where) {
        discardFetched();
        next = where;
        fetchPosition = where;
    }

    /** Offset of the next record to be delivered; -1 while it is not known. */
    long position() {
        IncomingRecord first = ready.peek();
        return first == null ? next.offset() : first.offset();
    }

    /** Whether records are wanted at all, and it is known which. */
    boolean isActive() {
        return start == null && !paused && !held;
    }

    boolean isPaused() {
        return paused;
    }

    void pause(boolean on) {
        paused = on;
    }

    /** Nothing is done for the partition while the application is told that it has it. */
    void hold(boolean on) {
        held = on;
    }

    /** Whether the last failure is long enough ago. */
    boolean isBackoffOver(long nowNanos) {
        return nowNanos - notBeforeNanos >= 0;
    }

    /** Something has to be tried again after {@code pause}. */
    void backOff(Duration pause, long nowNanos) {
        failures++;
        lookupInFlight = false;
        notBeforeNanos = nowNanos + pause.toNanos();
    }

    /** Nothing is wrong any more. */
    void resetFailures() {
        failures = 0;
    }

    /** In a row. */
    int failures() {
        return failures;
    }

    /** What to fetch next. */
    LogPosition fetchPosition() {
        return fetchPosition;
    }

    void add(FetchedRecords records) {
        fetched.add(records);
        fetchedBytes += records.bytes();
        fetchPosition = records.end();
    }

    /** Of records that are not delivered yet, as they came. */
    long fetchedBytes() {
        return fetchedBytes;
    }

    /** Lets go of what is not delivered; it is fetched again. */
    void discardFetched() {
        long position = position();
        next = new LogPosition(position, position == next.offset() ? next.lastEpoch() : LogPosition.NO_EPOCH);
        fetchPosition = next;
        ready.clear();
        fetched.clear();
        fetchedBytes = 0;
        decoding = null;
    }

    /** What to read records out of now; null if there is nothing, or that happens already. */
    @Nullable
    FetchedRecords startDecoding() {
        if (decoding != null || !ready.isEmpty()) {
            return null;
        }
        decoding = fetched.peek();
        return decoding;
    }

    /** Whether somebody waits for what is read out of {@code from}. */
    boolean isDecoding(FetchedRecords from) {
        return decoding == from;
    }

    /** Takes what was read out of the records that are being read. */
    void finishDecoding(FetchedRecords from, Chunk piece) {
        failures = 0;
        decoding = null;
        ready.addAll(piece.records());
        next = piece.next();
        if (from.bytes() == 0) {
            fetched.remove();
        }
        fetchedBytes = fetched.stream().mapToLong(FetchedRecords::bytes).sum();
    }

    /** The next record that is ready; null if there is none. */
    @Nullable
    IncomingRecord poll() {
        return ready.poll();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
