package io.rowlock.connector.sql;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.positions.Original;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Positions.RecordId;
import io.rowlock.positions.Rewinds;
import io.rowlock.positions.SqlSession;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A delivered record of an exactly-once channel, until a transaction has advanced the position past it. Thread-safe. */
public final class RecordClaim {

    enum State {
        /** No transaction has started. */
        DELIVERED,
        /** The transaction is running, or has rolled back. */
        UNCOMMITTED,
        /** The failure strategy has handled the record. The next transaction of its partition passes it. */
        FAILED,
        COMMITTED
    }

    /** The metadata of a batch message. */
    public record Batch(List<RecordClaim> claims) {}

    /** What a retry or a redriven record stands for, and the group of its channel. */
    record Copy(String group, Original original) {}

    final PartitionClaims partition;
    final IncomingRecord record;
    /** The position that the consumer expects before this record. */
    final long expected;

    private final int leaderEpoch;

    /** Null unless the record is a retry, or was redriven. */
    private final @Nullable Copy source;

    volatile State state = State.DELIVERED;
    /** Whether the last transaction found the record unprocessed. */
    volatile boolean wasNew;
    /** Whether the record is not for this channel, so that it has not failed. */
    volatile boolean isSkipped;

    /** The copy for a dead-letter or retry topic. */
    volatile @Nullable OutgoingRecord copy;
    /** Why the position could not be advanced. */
    volatile @Nullable Throwable problem;
    /** Why the method has failed. */
    volatile @Nullable Throwable failure;

    RecordClaim(
            PartitionClaims partition, IncomingRecord record, @Nullable Copy source, long expected, int leaderEpoch) {
        this.source = source;
        this.leaderEpoch = leaderEpoch;
        this.partition = partition;
        this.record = record;
        this.expected = expected;
    }

    /**
     * Advances the position past consecutive records of one partition, and writes the copies of the failed ones.
     *
     * @return false if all records were already processed, and a failure if only some were
     */
    static CompletionStage<Boolean> advance(SqlSession session, List<RecordClaim> claims) {
        RecordClaim first = claims.get(0);
        RecordClaim last = claims.get(claims.size() - 1);
        return Positions.advance(session, first.partition.key, first.expected, first.id(), last.id())
                .thenCompose(isNew -> {
                    claims.forEach(claim -> claim.wasNew = isNew);
                    List<RecordClaim> failed = claims.stream()
                            .filter(claim -> isNew && claim.copy != null)
                            .toList();
                    return SqlSession.forEach(
                                    failed, claim -> claim.writeCopy(session, Objects.requireNonNull(claim.copy)))
                            .thenApply(done -> isNew);
                });
    }

    /** Writes the record's retry or dead letter, and notes for a later rewind that the record is not processed. */
    CompletionStage<?> writeCopy(SqlSession session, OutgoingRecord failed) {
        CompletionStage<?> written = Outbox.writeCopy(session, failed);
        return source == null
                ? written.thenCompose(done -> Rewinds.noteFailure(session, partition.key, record.offset()))
                : written;
    }

    boolean hasSent() {
        return partition.hasSent(record);
    }

    /** Returns whether the method runs for this new record, and prepares the transaction for that. It follows the copies of failed records. */
    CompletionStage<Boolean> admit(SqlSession session) {
        if (source != null) {
            return Rewinds.admitsCopy(session, source.group(), source.original());
        }
        return hasSent() ? Rewinds.sendNothing(session) : CompletableFuture.completedFuture(true);
    }

    /** Whether one step of the position can pass both records. */
    boolean follows(RecordClaim previous) {
        return partition == previous.partition
                && hasSent() == previous.hasSent()
                && record.offset() > previous.record.offset()
                && Objects.equals(record.topicId(), previous.record.topicId());
    }

    /** Advances the position past a later record, in the transaction that has found this one unprocessed. */
    CompletionStage<Boolean> advanceThrough(SqlSession session, RecordClaim last) {
        return Positions.advance(session, partition.key, record.offset() + 1, last.id(), last.id())
                .thenApply(isNew -> Positions.allOrNone(List.of(true, isNew)));
    }

    private RecordId id() {
        return new RecordId(record.topicId(), record.offset(), leaderEpoch);
    }
}
