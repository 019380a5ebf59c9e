package io.rowlock.connector.sql;

import io.rowlock.connector.support.Results;
import io.rowlock.positions.SqlFailures;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** One call of a method that advances a position, writes its result to an outbox, or both. Confined to the calling thread. */
final class SqlCall {

    /** Calls the method once more, for another record. */
    interface Repeat {
        @Nullable
        Object with(Message<?> joining) throws Exception;
    }

    private final SqlRuntime runtime;
    private final Method method;
    private final @Nullable Message<?> message;
    private final @Nullable RecordGroup group;
    private final List<SqlMethods.OutboxWriter> writers;

    private @Nullable JdbcDatabase database;
    private @Nullable Exception lastFailure;
    private boolean hasWritten;

    SqlCall(SqlRuntime runtime, Method method, @Nullable Message<?> message, List<SqlMethods.OutboxWriter> writers) {
        this.runtime = runtime;
        this.method = method;
        this.message = message;
        this.group =
                message == null ? null : message.getMetadata(RecordGroup.class).orElse(null);
        this.writers = writers;
    }

    boolean hasWritten() {
        return hasWritten;
    }

    /** Runs the work in the current transaction, after the position and before the result. Returns null if the work was skipped. */
    @Nullable
    Object run(Callable<@Nullable Object> body, @Nullable Repeat repeat) throws Exception {
        Callable<@Nullable Object> work = () -> Results.collect(body.call());
        ClaimAttempt claims = ClaimAttempt.begin(message);
        if (claims == null) {
            database = writers.get(0).database().get();
            return write(message, work.call());
        }
        JdbcDatabase own = (JdbcDatabase) claims.database();
        database = own;
        if (!advance(own, claims)) {
            return null;
        }
        try {
            if (group != null) {
                group.begin();
            }
            Object result = write(message, Rollbacks.callOuter(runtime, work));
            if (result == null || writers.isEmpty()) {
                own.inCurrentTransaction(Rollbacks::requireNotAborted);
            }
            if (group != null && repeat != null) {
                group.runAfter(
                        claims.followers(),
                        own,
                        joining -> write(
                                joining, Rollbacks.callOuter(runtime, () -> Results.collect(repeat.with(joining)))));
            }
            return result;
        } catch (Exception | Error e) {
            if (runtime.hasTimedOut()) {
                e.addSuppressed(new SQLTimeoutException("The transaction has timed out"));
            }
            if (lastFailure != null && !lastFailure.equals(e)) {
                // An interceptor may have hidden it, and only it tells whether the database was at fault.
                e.addSuppressed(lastFailure);
            }
            claims.failed(e);
            if (!(e instanceof Exception thrown && mayCommit(own, thrown))) {
                // JTA commits after a checked exception, which would skip the record.
                runtime.setRollbackOnly();
            }
            throw e;
        }
    }

    private boolean mayCommit(JdbcDatabase own, Exception failure) {
        // The position is past a whole batch, whose later records have not run. The channel splits it after the
        // rollback.
        boolean hasOthers = isBatch() || (group != null && group.joined() > 0);
        if (hasOthers || !runtime.commitsAfter(method, failure) || SqlFailures.isTransient(failure, 0) || !isUsable()) {
            return false;
        }
        try {
            return own.inCurrentTransaction(Rollbacks::requireNotAborted);
        } catch (SQLException | IllegalStateException aborted) {
            failure.addSuppressed(aborted);
            return false;
        }
    }

    private boolean isBatch() {
        return message != null && PositionAttempt.claims(message).size() > 1;
    }

    /** Calls the method. The records that a batch emits are written together when it ends. */
    private @Nullable Object callBody(Callable<@Nullable Object> body) throws Exception {
        if (message == null || message.getMetadata(RecordClaim.Batch.class).isEmpty()) {
            return body.call();
        }
        try (OutboxBuffer buffer = OutboxBuffer.open(runtime)) {
            Object result;
            try {
                result = body.call();
            } catch (Exception | Error e) {
                // An interceptor may catch it, and the transaction then commits what the method has done so far.
                try {
                    flush(buffer);
                } catch (SQLException | RuntimeException unwritten) {
                    e.addSuppressed(unwritten);
                }
                throw e;
            }
            flush(buffer);
            return result;
        }
    }

    private void flush(OutboxBuffer buffer) throws SQLException {
        try {
            if (isUsable()) {
                buffer.flush();
            }
        } catch (SQLException | RuntimeException e) {
            // An aborted transaction cannot commit, unless a retry returns to a savepoint before this attempt.
            if (!(e instanceof SQLException rejected
                    && JdbcDatabase.FAILED_TRANSACTION.equals(rejected.getSQLState()))) {
                runtime.setRollbackOnly();
            }
            throw e;
        }
    }

    private boolean isUsable() {
        return runtime.isOpen() && !runtime.isRollbackOnly();
    }

    /** Returns whether the work runs. Otherwise the claims' state tells the channel whether to deliver the records again. */
    private boolean advance(JdbcDatabase own, ClaimAttempt claims) {
        if (!claims.isCurrent()) {
            return false;
        }
        try {
            boolean isNew = own.inCurrentTransaction(claims::advance);
            runtime.afterCompletion(isCommitted -> {
                if (isCommitted) {
                    claims.committed();
                }
            });
            return isNew;
        } catch (SQLException e) {
            claims.failedEarly(e);
            runtime.setRollbackOnly();
            return false;
        }
    }

    private @Nullable Object write(@Nullable Message<?> incoming, @Nullable Object result) {
        if (result != null && !writers.isEmpty()) {
            Message<?> outgoing = SqlMethods.outgoing(incoming == null ? Message.of(result) : incoming, result);
            writers.forEach(writer -> writer.write().accept(outgoing));
            hasWritten = true;
        }
        return result;
    }

    /** Runs an attempt of {@code @Retry} with its position and its result in a transaction of its own. */
    @Nullable
    Object attemptInNewTransaction(Callable<@Nullable Object> body) throws Exception {
        return runtime.inNewTransaction(() -> run(
                () -> {
                    Object result = callBody(body);
                    if (Thread.currentThread().isInterrupted()) {
                        // @Timeout discards this result, so it must not commit.
                        throw new InterruptedException("The attempt was interrupted");
                    }
                    return result;
                },
                null));
    }

    /** Runs an attempt of {@code @Retry} inside {@link #run}. It first undoes the writes of the previous attempt. */
    @Nullable
    Object attemptAfterSavepoint(Callable<@Nullable Object> body) throws Exception {
        JdbcDatabase own = Objects.requireNonNull(database);
        if (lastFailure == null) {
            runtime.persistenceContexts().flush();
            own.inCurrentTransaction(session -> session.query("SAVEPOINT rowlock_attempt"));
        } else if (isUsable()) {
            runtime.persistenceContexts().clear();
            own.inCurrentTransaction(session -> session.query("ROLLBACK TO SAVEPOINT rowlock_attempt"));
        } else {
            // No attempt can commit in this transaction any more.
            throw lastFailure;
        }
        return attempt(body);
    }

    /** Calls the method inside the application's interceptors, and notes its failure. */
    @Nullable
    Object attempt(Callable<@Nullable Object> body) throws Exception {
        lastFailure = null;
        try {
            return callBody(body);
        } catch (Exception e) {
            lastFailure = e;
            throw e;
        }
    }
}
