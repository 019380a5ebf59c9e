package io.rowlock.connector.sql;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.ports.SystemClock;
import io.rowlock.positions.GroupLimit;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The state that the consumers of one exactly-once channel share with its failure strategy. Thread-safe. */
public final class ExactlyOnce {

    /** The failure strategy that delivers a failed record again. */
    public static final String RETRY = "retry";

    final String name;
    final Database database;
    final boolean isBatch;
    final boolean repeatsFailures;
    /** The claims of the records that are neither acknowledged nor failed. Records are compared by identity. */
    final Map<IncomingRecord, RecordClaim> claims = new ConcurrentHashMap<>();

    private final String failureStrategy;
    private final @Nullable GroupLimit groupLimit;

    ExactlyOnce(String name, Database database, boolean isBatch, String failureStrategy, int recordsPerTransaction) {
        this.groupLimit = recordsPerTransaction == 1
                ? null
                : new GroupLimit("Channel " + name, recordsPerTransaction, new SystemClock()::monotonicNanos);
        this.name = name;
        this.database = database;
        this.isBatch = isBatch;
        this.failureStrategy = failureStrategy;
        this.repeatsFailures = failureStrategy.equals(RETRY);
    }

    /** Returns the state for the consumer of a redrive topic, in which each record has its own transaction. */
    public ExactlyOnce forRedrives() {
        return new ExactlyOnce(name, database, isBatch, "dead-letter-queue", 1);
    }

    public Database database() {
        return database;
    }

    /** Null if each record has its own transaction. */
    public @Nullable GroupLimit groupLimit() {
        return groupLimit;
    }

    public String failureStrategy() {
        return failureStrategy;
    }

    /** Holds the dead letter or retry of a failed record for the transaction that advances the position past it. */
    public Uni<Void> writeWithPosition(IncomingRecord failed, OutgoingRecord copy) {
        RecordClaim claim = claims.get(failed);
        if (claim != null
                && claim.state == RecordClaim.State.COMMITTED
                && claim.wasNew
                && failureStrategy.equals("dead-letter-queue")) {
            // The transaction has committed despite the failure, as with dontRollbackOn, so no later one passes this
            // record.
            return database.inOwnTransaction(
                            session -> claim.writeCopy(session, copy).thenApply(done -> true))
                    .replaceWithVoid();
        }
        if (claim != null) {
            claim.copy = copy;
        }
        return Uni.createFrom().voidItem();
    }
}
