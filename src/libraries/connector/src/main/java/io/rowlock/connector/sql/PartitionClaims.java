package io.rowlock.connector.sql;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.commit.PartitionAckTracker;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.sql.RecordClaim.State;
import io.rowlock.positions.EpochFloor;
import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Replay;
import io.rowlock.positions.SqlFailures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The open claims of one partition in offset order, from an assignment or a rewind until the next one. Thread-safe. */
final class PartitionClaims {

    static final long NO_OFFSET = -1;

    final Database database;
    final PositionKey key;
    final TopicPartition id;
    final PartitionAckTracker tracker;
    /** The offset to read again if the group has no position yet, or {@link #NO_OFFSET}. */
    final long rewindOffset;

    private final Deque<RecordClaim> open = new ArrayDeque<>();
    private volatile boolean isActive;

    /** Why the position has not loaded for some time. Confined to the client's event loop. */
    @Nullable
    String stall;

    private volatile Replay replay = Replay.NONE;
    private long start;
    private long expected;
    private @Nullable Blockage blockage;
    private EpochFloor epochs;
    private @Nullable IncomingRecord lastCommitted;

    PartitionClaims(
            Database database,
            String group,
            TopicPartition id,
            PartitionAckTracker tracker,
            long rewindOffset,
            @Nullable Blockage blockage) {
        this.database = database;
        this.key = new PositionTypes(group).key(id);
        this.id = id;
        this.tracker = tracker;
        this.rewindOffset = rewindOffset;
        this.blockage = blockage;
        this.epochs = new EpochFloor(key, 0, -1);
    }

    synchronized void activate(long position, int leaderEpoch, Replay running) {
        replay = running;
        epochs = new EpochFloor(key, position, leaderEpoch);
        // A commit can succeed although its connection is lost.
        if (blockage != null && position > blockage.offset() && !hasChangedTopic()) {
            blockage = null;
        }
        start = position;
        expected = position;
        isActive = true;
    }

    void deactivate() {
        isActive = false;
    }

    /** False until the position is loaded, and after a rewind or a revocation. The records are then not processed. */
    boolean isActive() {
        return isActive;
    }

    /** Whether the record's outgoing records were sent before a rewind. */
    boolean hasSent(IncomingRecord record) {
        return replay.hasSent(record.offset());
    }

    /** The stored position is at least this, unless it was moved back. */
    synchronized long knownPosition() {
        return lastCommitted == null ? start : lastCommitted.offset() + 1;
    }

    synchronized RecordClaim add(IncomingRecord record, RecordClaim.@Nullable Copy source) {
        RecordClaim claim =
                new RecordClaim(this, record, source, expected, epochs.of(record.offset(), record.leaderEpoch()));
        expected = record.offset() + 1;
        open.add(claim);
        return claim;
    }

    /** Returns {@code own} with the failed claims before and between them, which the same transaction must pass. */
    synchronized List<RecordClaim> withFailed(List<RecordClaim> own) {
        Set<RecordClaim> missing = new HashSet<>(own);
        List<RecordClaim> all = new ArrayList<>();
        for (RecordClaim claim : open) {
            if (missing.remove(claim) || (claim.state == State.FAILED && !missing.isEmpty())) {
                all.add(claim);
            }
        }
        // A retried method finds its claims removed if an earlier attempt has committed.
        return missing.isEmpty() ? all : own;
    }

    /** Removes the committed claims at the start, and returns the failed ones that follow them. */
    synchronized List<RecordClaim> leadingFailures() {
        while (!open.isEmpty() && open.element().state == State.COMMITTED) {
            RecordClaim claim = open.remove();
            // If the position is beyond the partition's end, the consumer falls back to an earlier offset and skips
            // every record.
            // Mirroring those records would hide the position from the group's monitoring.
            if (claim.wasNew || claim.record.offset() >= start) {
                lastCommitted = claim.record;
            }
            blockage = null;
        }
        return open.stream().takeWhile(claim -> claim.state == State.FAILED).toList();
    }

    /** Returns the offset of the oldest open claim, or {@link #NO_OFFSET}. */
    synchronized long firstOpenOffset() {
        return open.isEmpty() ? NO_OFFSET : open.element().record.offset();
    }

    /** Null unless an attempt has failed since the last committed record. */
    synchronized @Nullable Blockage blockage() {
        return blockage;
    }

    /** Whether the last attempt has failed because the topic is deleted or has another id. */
    synchronized boolean hasChangedTopic() {
        return blockage != null && SqlFailures.isChangedTopic(blockage.cause());
    }

    /** Counts a failed attempt for the oldest open claim. */
    synchronized Blockage countFailure(Throwable cause) {
        blockage = Blockage.after(
                hasChangedTopic() == SqlFailures.isChangedTopic(cause) ? blockage : null, id, firstOpenOffset(), cause);
        return blockage;
    }

    /** During an outage, the attempts for a failed record end at the load of its position. */
    synchronized void countFailedLoad(Throwable cause) {
        if (blockage != null && !hasChangedTopic()) {
            blockage = Blockage.after(blockage, id, blockage.offset(), cause);
        }
    }

    static List<PartitionClaims> stillAssigned(Collection<PartitionClaims> some) {
        return some.stream().filter(each -> !each.tracker.isRevoked()).toList();
    }

    static Set<TopicPartition> ids(Collection<PartitionClaims> some) {
        return some.stream().map(each -> each.id).collect(Collectors.toSet());
    }

    /** Returns the position to mirror, or null if no record was committed. */
    synchronized @Nullable OffsetAndMetadata position() {
        return lastCommitted == null
                ? null
                : new OffsetAndMetadata(lastCommitted.offset() + 1, lastCommitted.leaderEpoch(), Positions.TAG);
    }
}
