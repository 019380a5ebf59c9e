package io.rowlock.connector.sql;

import io.rowlock.connector.sql.RecordClaim.State;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * The records of a partition that join the transaction of the one before them, with {@code records-per-transaction}. It is metadata of
 * that first record's message. Unless the transaction commits, the channel delivers them all again. Thread-safe.
 */
public final class RecordGroup {

    /** No record joins a transaction that is older, because its locks and its row versions would pile up. */
    private static final Duration TIME_MAX = Duration.ofMillis(50);

    private static final Duration STALL = Duration.ofSeconds(1);

    /**
     * The earlier records' locks can cause waits that single records never have. Another instance may want the same rows in the opposite
     * order. The method may also wait for its own second connection, which PostgreSQL cannot recognize as a deadlock.
     */
    private static final String LIMIT_WAITS = "SELECT set_config('lock_timeout', '" + TIME_MAX.toMillis() + "', true),"
            + " set_config('idle_in_transaction_session_timeout', '" + STALL.toMillis() + "', true)";

    /** Calls the method, and writes its result. */
    interface Work {
        void run(Message<?> message) throws Exception;
    }

    private final GroupLimit limit;
    private final Supplier<@Nullable Message<?>> following;
    private final List<RecordClaim> joined = new CopyOnWriteArrayList<>();
    private volatile boolean hasRunAll;
    private volatile boolean isCommitted;
    private volatile long stepBeginNanos;

    /** @param following returns the message of the partition's next record, or null if none may join. It never waits */
    public RecordGroup(GroupLimit limit, Supplier<@Nullable Message<?>> following) {
        this.limit = limit;
        this.following = following;
    }

    /** The number of records that have joined the first one. */
    public int joined() {
        return joined.size();
    }

    public boolean isCommitted() {
        return isCommitted;
    }

    /** Returns how many records the next attempt may have. They end before the record that has failed, which then runs first. */
    public int onFailure(Throwable failure) {
        limit.onFailure(joined.size() + 1, failure, limit.nanos() - stepBeginNanos >= STALL.toNanos());
        if (!hasRunAll) {
            return joined.size();
        }
        limit.onFailedCommit(joined.size() + 1);
        return (joined.size() + 1) / 2;
    }

    /** Call it before the first record's work. */
    void begin() {
        stepBeginNanos = limit.nanos();
    }

    /** Runs the records that follow {@code first} in the current transaction, and advances the position past them. */
    void runAfter(RecordClaim first, JdbcDatabase database, Work work) throws Exception {
        long beginNanos = stepBeginNanos;
        Message<?> message = next(first, beginNanos);
        if (message == null) {
            return;
        }
        SqlRuntime runtime = database.runtime();
        detachEntities(runtime);
        database.inCurrentTransaction(session -> session.query(LIMIT_WAITS));
        RecordClaim last = first;
        try (OutboxBuffer buffer = OutboxBuffer.open(runtime)) {
            for (; message != null; message = next(last, beginNanos)) {
                last = claimOf(message);
                joined.add(last);
                stepBeginNanos = limit.nanos();
                work.run(message);
                detachEntities(runtime);
            }
            hasRunAll = true;
            buffer.flush();
        }
        RecordClaim end = last;
        database.inCurrentTransaction(session -> first.advanceThrough(session, end));
        runtime.afterCompletion(this::onCompletion);
    }

    /** Offsets go back after a truncation, and the position must then move by itself. */
    private @Nullable Message<?> next(RecordClaim last, long beginNanos) {
        if (limit.nanos() - beginNanos >= TIME_MAX.toNanos() || !last.partition.isActive()) {
            return null;
        }
        Message<?> message = following.get();
        return message != null && claimOf(message).follows(last) ? message : null;
    }

    private static RecordClaim claimOf(Message<?> message) {
        return message.getMetadata(RecordClaim.class).orElseThrow();
    }

    /** The next record would otherwise read an entity that this one's bulk update has changed, or overtake its deletion. */
    private static void detachEntities(SqlRuntime runtime) {
        runtime.persistenceContexts().flush();
        runtime.persistenceContexts().clear();
    }

    private void onCompletion(boolean hasCommitted) {
        if (hasCommitted) {
            for (RecordClaim claim : joined) {
                claim.wasNew = true;
                claim.state = State.COMMITTED;
            }
            isCommitted = true;
        }
    }
}
