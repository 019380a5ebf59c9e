package io.rowlock.connector.sql;

import io.rowlock.connector.observability.ProcessingSpan;
import io.rowlock.positions.GroupLimit;
import io.rowlock.positions.SqlSession;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * The records that join the transaction of the one before them, with {@code records-per-transaction}. It is metadata of
 * that first record's message. Unless the transaction commits, the channel delivers them all again. Thread-safe.
 */
public final class RecordGroup {

    /** Consumes the records that join a transaction, after their work. Confined to that transaction's thread. */
    public interface Claims {
        /** Returns false if the record needs another transaction. */
        boolean add(Message<?> joining);

        /** Fails if a record was already processed. */
        CompletionStage<Boolean> advance(SqlSession session);

        default void committed() {}
    }

    /** Calls the method, and writes its result. */
    interface Work {
        void run(Message<?> message) throws Exception;
    }

    private final GroupLimit limit;
    private final Supplier<@Nullable Message<?>> following;
    private final AtomicInteger joined = new AtomicInteger();
    private volatile boolean hasRunAll;
    private volatile boolean isCommitted;
    private volatile long stepBeginNanos;

    /** @param following returns the message of the next record, or null if none may join. It never waits */
    public RecordGroup(GroupLimit limit, Supplier<@Nullable Message<?>> following) {
        this.limit = limit;
        this.following = following;
    }

    /** The number of records that have joined the first one. */
    public int joined() {
        return joined.get();
    }

    public boolean isCommitted() {
        return isCommitted;
    }

    /** Returns how many records the next attempt may have. They end before the record that has failed, which then runs first. */
    public int onFailure(Throwable failure) {
        limit.onFailure(joined() + 1, failure, limit.nanos() - stepBeginNanos >= GroupLimit.STALL.toNanos());
        if (!hasRunAll) {
            return joined();
        }
        limit.onFailedCommit(joined() + 1);
        return (joined() + 1) / 2;
    }

    /** Call it before the first record's work. */
    void begin() {
        stepBeginNanos = limit.nanos();
    }

    /** Runs the following records in the current transaction, and consumes them. */
    void runAfter(Claims claims, JdbcDatabase database, Work work) throws Exception {
        long beginNanos = stepBeginNanos;
        Message<?> message = next(claims, beginNanos);
        if (message == null) {
            return;
        }
        SqlRuntime runtime = database.runtime();
        detachEntities(runtime);
        database.inCurrentTransaction(session -> session.query(GroupLimit.LIMIT_WAITS));
        try (OutboxBuffer buffer = OutboxBuffer.open(runtime)) {
            for (; message != null; message = next(claims, beginNanos)) {
                joined.incrementAndGet();
                stepBeginNanos = limit.nanos();
                runTraced(message, work, runtime);
            }
            hasRunAll = true;
            buffer.flush();
        }
        database.inCurrentTransaction(claims::advance);
        runtime.afterCompletion(hasCommitted -> {
            if (hasCommitted) {
                claims.committed();
                isCommitted = true;
            }
        });
    }

    /** The channel settles a record that has joined without the ack or nack of its message, which would end its span. */
    private static void runTraced(Message<?> message, Work work, SqlRuntime runtime) throws Exception {
        try {
            work.run(message);
            detachEntities(runtime);
        } catch (Exception | Error e) {
            ProcessingSpan.end(message, e);
            throw e;
        }
        ProcessingSpan.end(message, null);
    }

    private @Nullable Message<?> next(Claims claims, long beginNanos) {
        Message<?> message = limit.nanos() - beginNanos < GroupLimit.TIME_MAX.toNanos() ? following.get() : null;
        return message != null && claims.add(message) ? message : null;
    }

    /** The next record would otherwise read an entity that this one's bulk update has changed, or overtake its deletion. */
    private static void detachEntities(SqlRuntime runtime) {
        runtime.persistenceContexts().flush();
        runtime.persistenceContexts().clear();
    }
}
