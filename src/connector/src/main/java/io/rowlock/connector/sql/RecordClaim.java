package io.rowlock.connector.sql;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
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

    private static final String CONSUME = "SELECT rowlock.consume(?, ?, ?, ?, ?, ?::uuid, ?)";

    final PartitionClaims partition;
    final IncomingRecord record;
    /** The position that the consumer expects before this record. */
    final long expected;

    volatile State state = State.DELIVERED;
    /** Whether the last transaction found the record unprocessed. */
    volatile boolean wasNew;
    /** The copy for a dead-letter or retry topic. */
    volatile @Nullable OutgoingRecord copy;
    /** Why the position could not be advanced. */
    volatile @Nullable SQLException problem;

    RecordClaim(PartitionClaims partition, IncomingRecord record, long expected) {
        this.partition = partition;
        this.record = record;
        this.expected = expected;
    }

    /**
     * Advances the position past consecutive records of one partition, and writes the copies of the failed ones.
     *
     * @return false if all records were already processed
     * @throws SQLException also if only some of them were
     */
    static boolean advance(Connection connection, List<RecordClaim> claims) throws SQLException {
        RecordClaim first = claims.get(0);
        RecordClaim last = claims.get(claims.size() - 1);
        boolean isNew = first.consume(connection, first.expected);
        if (last != first && last.consume(connection, first.record.offset() + 1) != isNew) {
            throw partlyProcessed();
        }
        for (RecordClaim claim : claims) {
            claim.wasNew = isNew;
            OutgoingRecord copy = claim.copy;
            if (isNew && copy != null) {
                Outbox.writeCopy(connection, copy);
            }
        }
        return isNew;
    }

    static SQLException partlyProcessed() {
        return new SQLException("Another consumer has processed a part of the batch", "40001");
    }

    private boolean consume(Connection connection, long position) throws SQLException {
        try (PreparedStatement consume = connection.prepareStatement(CONSUME)) {
            StoredPositions.bindKey(consume, partition.group, record.topicPartition());
            consume.setLong(4, record.offset());
            // After a truncation the consumer continues below its former position.
            consume.setLong(5, Math.min(position, record.offset()));
            consume.setObject(6, record.topicId());
            consume.setInt(7, record.leaderEpoch());
            try (ResultSet row = consume.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }
}
