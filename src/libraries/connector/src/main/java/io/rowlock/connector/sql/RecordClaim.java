package io.rowlock.connector.sql;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Positions.RecordId;
import io.rowlock.positions.SqlSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

    final PartitionClaims partition;
    final IncomingRecord record;
    /** The position that the consumer expects before this record. */
    final long expected;

    private final int leaderEpoch;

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

    RecordClaim(PartitionClaims partition, IncomingRecord record, long expected, int leaderEpoch) {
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
                    List<OutgoingRecord> copies = new ArrayList<>();
                    for (RecordClaim claim : claims) {
                        claim.wasNew = isNew;
                        OutgoingRecord copy = claim.copy;
                        if (isNew && copy != null) {
                            copies.add(copy);
                        }
                    }
                    return SqlSession.forEach(copies, copy -> Outbox.writeCopy(session, copy))
                            .thenApply(done -> isNew);
                });
    }

    /** Whether one step of the position can pass both records. */
    boolean follows(RecordClaim previous) {
        return partition == previous.partition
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
