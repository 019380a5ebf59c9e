package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.ports.Backoff;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The relay's state of one partition: its unconfirmed batch, its log position, and whether rows are held for it.
 *
 * <p>A stored batch is cancelled only if its single request certainly wrote nothing. The token then proves that no
 * other relay has seen the batch. If a batch may have been written and cannot be sent again, its rows are parked as
 * {@code OUTCOME_UNKNOWN}.
 */
final class RelayPartition {
    /** A leader waits this long for replication before it responds. A partition that needs longer is served in the background. */
    static final Duration APPEND_WAIT = Duration.ofMillis(100);

    /** Why a batch is given up. Its rows still hold back their keys, because the topic may be restored without them. */
    static final String TOPIC_DELETED = "its topic was deleted";

    /** An older position is still correct, but makes the leader search more of other producers' data. */
    private static final Duration POSITION_AGE_MAX = Duration.ofSeconds(1);

    private static final Backoff RETRY = new Backoff(Duration.ofMillis(5), Duration.ofMillis(500));

    /** The progress of the stored batch. */
    private enum State {
        /** No request has ended yet. */
        NEW,
        /** A request may have written it. */
        SENT,
        /** Its only request wrote nothing. */
        REJECTED,
        CONFIRMED,
        OUTCOME_UNKNOWN
    }

    final PartitionId id;

    private @Nullable StoredBatch batch;
    private byte[] bytes = {};
    private State state = State.NEW;
    private String problem = "";
    private boolean batchHeld;
    private long batchStartNanos;

    private @Nullable LogPosition position;
    private long positionNanos;
    private long rowBytes;
    private boolean hasHeldRows;
    private boolean requestOpen;
    private long requestDeadlineNanos;
    private boolean overdue;
    private boolean slow;
    private int failures;
    private long retryNanos;
    private long throttledUntilNanos;
    private long reachedNanos;

    RelayPartition(PartitionId id, long now) {
        this.id = id;
        this.retryNanos = now;
        this.throttledUntilNanos = now;
        this.reachedNanos = now;
    }

    @Nullable
    StoredBatch batch() {
        return batch;
    }

    /** The encoded batch; empty without one. */
    byte[] bytes() {
        return bytes;
    }

    /** The heap that the unconfirmed batch needs. Its rows can be far larger than its compressed bytes. */
    long memoryBytes() {
        return batch == null ? 0 : bytes.length + rowBytes;
    }

    boolean hasHeldRows() {
        return hasHeldRows;
    }

    void setHasHeldRows(boolean held) {
        hasHeldRows = held;
    }

    /**
     * Whether the leader failed to confirm the last batch within {@link #APPEND_WAIT}. The time until the relay applies a result
     * does not count, because a long round would then make every partition slow.
     */
    boolean isSlow() {
        return slow;
    }

    /** The position for a new batch, or null if the partition cannot take one now. */
    @Nullable
    LogPosition openPosition(long now) {
        return batch == null && !requestOpen && now - throttledUntilNanos >= 0 ? position : null;
    }

    private boolean hasRecentPosition(long now) {
        return position != null && now - positionNanos < POSITION_AGE_MAX.toNanos();
    }

    boolean isBlocked() {
        return hasHeldRows || batch != null;
    }

    /** Whether the leader should receive the batch again, or a query for the position. */
    boolean needsRequest(long now) {
        return !requestOpen && now - retryNanos >= 0 && (batch == null ? !hasRecentPosition(now) : state == State.SENT);
    }

    /** Whether the relay can forget this partition. */
    boolean isIdle(long now) {
        return !isBlocked() && !requestOpen && !hasRecentPosition(now) && now - throttledUntilNanos >= 0;
    }

    /** How long requests have failed to reach the leader. */
    Duration unreachableFor() {
        return failures == 0 ? Duration.ZERO : Duration.ofNanos(positionNanos - reachedNanos);
    }

    void throttle(Duration time, long now) {
        throttledUntilNanos = now + time.toNanos();
    }

    void begin(StoredBatch stored, byte[] encoded, long now) {
        batch = stored;
        bytes = encoded;
        rowBytes = OutboxRow.memoryBytes(stored.rows());
        state = State.NEW;
        batchHeld = false;
        overdue = false;
        batchStartNanos = now;
    }

    /** Continues the batch of an earlier relay. */
    void resume(StoredBatch stored, byte[] encoded, long now) {
        begin(stored, encoded, now);
        state = State.SENT;
    }

    /** Gives up a batch that may have been written. */
    void giveUp(String reason) {
        state = State.OUTCOME_UNKNOWN;
        problem = reason;
    }

    /** @param wait how long the leader may wait before it responds */
    void onRequest(Duration wait, long now) {
        requestOpen = true;
        requestDeadlineNanos = now + wait.toNanos();
    }

    /**
     * Applies the result of a request. A request without a response counts as REQUEST_TIMED_OUT.
     *
     * @param reported null if the node is not the leader
     */
    void onResult(ErrorCode error, @Nullable LogPosition reported, boolean reached, long now) {
        requestOpen = false;
        position = error == ErrorCode.NONE ? reported : null;
        positionNanos = now;
        reachedNanos = reached ? now : reachedNanos;
        failures = error == ErrorCode.NONE ? 0 : failures + 1;
        retryNanos = failures == 0 ? now : now + RETRY.pause(failures).toNanos();
        if (batch == null) {
            return;
        }
        overdue |= error != ErrorCode.NONE && requestDeadlineNanos - batchStartNanos >= APPEND_WAIT.toNanos();
        if (error == ErrorCode.NONE) {
            state = State.CONFIRMED;
            slow = overdue;
        } else if (state == State.NEW) {
            state = error == ErrorCode.REQUEST_TIMED_OUT ? State.SENT : State.REJECTED;
        } else if (error == ErrorCode.OFFSET_OUT_OF_RANGE || error == ErrorCode.INVALID_PRODUCER_EPOCH) {
            giveUp("records that could show it were removed from partition " + id.index());
        } else if (error == ErrorCode.RECORD_LIST_TOO_LARGE) {
            giveUp("its batch now exceeds segment.bytes");
        }
    }

    /**
     * Adds the changes that end the batch, or that move its rows out of the main queue while it is open.
     *
     * @param exists whether the partition still exists
     * @return the number of confirmed rows
     */
    int settle(OutboxChanges changes, boolean exists) {
        StoredBatch stored = batch;
        if (stored == null) {
            return 0;
        }
        if (!exists && (state == State.NEW || state == State.SENT)) {
            giveUp(TOPIC_DELETED);
        }
        if (state == State.OUTCOME_UNKNOWN) {
            String message = "The record may have been written, but " + problem;
            stored.rows()
                    .forEach(row -> changes.parked()
                            .add(new OutboxChanges.Parked(row.id(), id, ParkReason.OUTCOME_UNKNOWN, message)));
        }
        if (state == State.CONFIRMED || state == State.OUTCOME_UNKNOWN) {
            changes.finished().add(id);
            endBatch();
            return state == State.CONFIRMED ? stored.rows().size() : 0;
        }
        if (!batchHeld) {
            batchHeld = true;
            hasHeldRows = true;
            if (exists) {
                stored.rows().forEach(row -> changes.held().add(new OutboxChanges.Held(row.id(), id)));
            }
        }
        if (state == State.REJECTED) {
            changes.cancelled().add(id);
            endBatch();
        }
        return 0;
    }

    private void endBatch() {
        batch = null;
        bytes = new byte[0];
    }
}
