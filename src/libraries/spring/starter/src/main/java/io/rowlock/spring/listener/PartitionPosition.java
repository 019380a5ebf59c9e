package io.rowlock.spring.listener;

import io.rowlock.positions.EpochFloor;
import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Positions.RecordId;
import io.rowlock.positions.Replay;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/** What a consumer knows about the position of one assigned partition. Confined to the consumer's thread. */
final class PartitionPosition {

    private static final long NONE = -1;

    /** The stored position is at least this. Null until it is loaded, and after a rewind. */
    private @Nullable OffsetAndMetadata position;

    /** The topic's id at the last load. A rewind keeps it. */
    private @Nullable UUID topicId;

    private @Nullable OffsetAndMetadata mirrored;
    private long lastFetched = NONE;
    private long isolated = NONE;
    private long firstSuspect = NONE;
    private long lastSuspect = NONE;
    private long failed = NONE;
    private Replay replay = Replay.NONE;
    private int failures;
    private @Nullable EpochFloor epochs;
    private boolean belongsToOtherTopic;
    private long loadAtNanos = System.nanoTime();

    boolean isLoaded() {
        return position != null;
    }

    long offset() {
        return position == null ? NONE : position.offset();
    }

    long nanosUntilLoad() {
        return Math.max(0, loadAtNanos - System.nanoTime());
    }

    /** Identifies a record that was fetched since the load. */
    RecordId recordId(long offset, int leaderEpoch) {
        return new RecordId(topicId, offset, Objects.requireNonNull(epochs).of(offset, leaderEpoch));
    }

    /** The number of rewinds since the last committed record. */
    int failures() {
        return failures;
    }

    /** Whether the last rewind has found that the stored position has another topic id. */
    boolean belongsToOtherTopic() {
        return belongsToOtherTopic;
    }

    boolean wasLoadedForAnotherTopic(UUID currentTopicId) {
        return topicId != null && !topicId.equals(currentTopicId);
    }

    void loaded(PositionKey key, OffsetAndMetadata start, UUID currentTopicId, Replay running) {
        replay = running;
        epochs = new EpochFloor(key, start.offset(), start.leaderEpoch().orElse(-1));
        topicId = currentTopicId;
        position = start;
        mirrored = start;
    }

    /** Whether a fetch that starts at {@code first} leaves behind fetched records that were neither processed nor recovered. */
    boolean wouldSkip(long first) {
        return offset() <= lastFetched && lastFetched < first;
    }

    void fetched(long offset) {
        lastFetched = offset;
    }

    /** False for a record that the container still holds from before the last load. Records before it may be missing. */
    boolean wasFetched(long offset) {
        return offset <= lastFetched;
    }

    /** Notes a committed transaction. Returns false if it skipped a record below the known position. */
    boolean passed(long offset, int leaderEpoch, boolean wasNew) {
        failures = 0;
        if (!wasNew && offset < offset()) {
            return false;
        }
        position = PositionStore.position(offset + 1, leaderEpoch);
        return true;
    }

    /** Whether the record's outgoing records were sent before a rewind. */
    boolean hasSent(long offset) {
        return replay.hasSent(offset);
    }

    /** Notes that the error handler receives this record. */
    void failed(long offset) {
        failed = offset;
    }

    /** Returns the record that the error handler has recovered, if the position passes one on its way to {@code last}. */
    OptionalLong recoveredUpTo(long last) {
        return offset() <= failed && failed <= last ? OptionalLong.of(failed) : OptionalLong.empty();
    }

    void suspect(long first, long last) {
        firstSuspect = first;
        lastSuspect = last;
    }

    boolean isSuspect(long offset) {
        return firstSuspect <= offset && offset <= lastSuspect;
    }

    void isolate(long offset) {
        isolated = offset;
    }

    boolean isIsolated(long offset) {
        return offset == isolated;
    }

    /** Discards the fetched records. The position is loaded again before the next poll. */
    void unload() {
        position = null;
        lastFetched = NONE;
    }

    /** Discards the fetched records. The position is loaded again after a backoff. */
    void rewind(boolean forOtherTopic) {
        belongsToOtherTopic = forOtherTopic;
        unload();
        long delay = Positions.backoffMillis(++failures);
        loadAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delay);
    }

    /** Returns the position if the group's offset does not show it yet. */
    @Nullable
    OffsetAndMetadata takeUnmirrored() {
        if (position == null || position.equals(mirrored)) {
            return null;
        }
        mirrored = position;
        return position;
    }

    void mirrorFailed() {
        mirrored = null;
    }
}
