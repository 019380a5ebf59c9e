package io.rowlock.node.metadata;

import io.quarkus.narayana.jta.QuarkusTransactionException;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells a database that is away, whose answer can be asked for again, from a defect. */
final class StoreFailures {

    /** Classes of SQL states: connection, authentication, resources, operator intervention, system error. */
    private static final Set<String> UNAVAILABLE_CLASSES = Set.of("08", "28", "53", "57", "58");

    /** The pool lost its patience while the driver tried to connect, and the driver says no more than that it did not expect this. */
    private static final String INTERRUPTED = "99999";

    /** A primary that became a standby refuses to write, or an operator revoked a privilege. */
    private static final Set<String> UNAVAILABLE_STATES = Set.of("25006", "42501", INTERRUPTED);

    /** Rolled back for certain: the server's limit on a statement's time, or on its wait for a lock, was reached. */
    private static final Set<String> TIMED_OUT = Set.of("57014", "55P03");

    /**
     * Rolled back for certain: because of another transaction (serialization failure, deadlock), or because this process stood
     * still in the middle of it for so long that the server ended the session.
     */
    private static final Set<String> ROLLED_BACK = Set.of("40001", "40P01", "25P03");

    /** A connection that broke since it was last used: closed by the server, by the server's end, or after a failover. */
    private static final Set<String> BROKEN = Set.of("08003", "08006", "57P01", "57P02", "25006");

    /** The table, the schema or the database does not exist. */
    private static final Set<String> NO_SCHEMA = Set.of("42P01", "3F000", "3D000");

    private StoreFailures() {}

    /** Whether the transaction certainly did nothing and can be run again at once. */
    static boolean isRolledBack(Throwable failure) {
        SQLException cause = sqlCause(failure);
        return cause != null && cause.getSQLState() != null && ROLLED_BACK.contains(cause.getSQLState());
    }

    /**
     * Whether a pooled connection was found broken, as all of them are after a restart of the server: another one, or a
     * new one, may serve. Not so after a timeout, which the next one would only wait for again.
     */
    static boolean isBrokenConnection(Throwable failure) {
        SQLException cause = sqlCause(failure);
        return cause != null
                && cause.getSQLState() != null
                && BROKEN.contains(cause.getSQLState())
                && !isSocketTimeout(cause);
    }

    /** Whether the server did not answer in time on a connection that there was. */
    static boolean isSocketTimeout(Throwable failure) {
        SQLException cause = sqlCause(failure);
        return cause != null && cause.getCause() instanceof SocketTimeoutException;
    }

    /** Whether the transaction was rolled back because it waited too long for a lock. */
    static boolean isLockTimeout(Throwable failure) {
        SQLException cause = sqlCause(failure);
        return cause != null && "55P03".equals(cause.getSQLState());
    }

    static RuntimeException translate(Throwable failure) {
        SQLException cause = sqlCause(failure);
        if (cause != null && cause.getSQLState() != null && TIMED_OUT.contains(cause.getSQLState())) {
            return new StatementTimedOutException("PostgreSQL gave up: " + cause.getMessage(), failure);
        }
        if (cause != null && (isUnavailable(cause.getSQLState()) || isRolledBack(failure))) {
            String what = INTERRUPTED.equals(cause.getSQLState()) ? "no connection in time" : cause.getMessage();
            return new MetadataUnavailableException("PostgreSQL is away: " + what, failure);
        }
        if (cause != null && NO_SCHEMA.contains(cause.getSQLState())) {
            return new MetadataUnavailableException(
                    "PostgreSQL has lost Rowlock's tables (SQLSTATE " + cause.getSQLState() + "): "
                            + DatabaseContents.REMEDIES,
                    failure);
        }
        if (cause == null && failure instanceof QuarkusTransactionException) {
            // The transaction manager could not say how the commit ended.
            return new MetadataUnavailableException("PostgreSQL did not confirm: " + failure.getMessage(), failure);
        }
        return failure instanceof RuntimeException runtime ? runtime : new IllegalStateException(failure);
    }

    /** The pool's own failures, such as no connection in time, have no state. */
    private static boolean isUnavailable(@Nullable String state) {
        return state == null
                || UNAVAILABLE_STATES.contains(state)
                || (state.length() == 5 && UNAVAILABLE_CLASSES.contains(state.substring(0, 2)));
    }

    private static @Nullable SQLException sqlCause(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql) {
                return sql;
            }
        }
        return null;
    }
}
