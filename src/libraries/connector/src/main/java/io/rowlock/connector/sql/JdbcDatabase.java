package io.rowlock.connector.sql;

import io.rowlock.positions.InboxWakeUps;
import io.rowlock.positions.JdbcSession;
import io.rowlock.positions.SqlWork;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import javax.sql.DataSource;

/** The JDBC datasource of one channel. Thread-safe. */
public final class JdbcDatabase implements Database {

    private static final String NO_TRANSACTION = "25P01";
    static final String FAILED_TRANSACTION = "25P02";

    private final DataSource source;
    private final SqlRuntime runtime;
    private final Vertx vertx;

    JdbcDatabase(DataSource source, SqlRuntime runtime, Vertx vertx) {
        this.source = source;
        this.runtime = runtime;
        this.vertx = vertx;
    }

    public SqlRuntime runtime() {
        return runtime;
    }

    /** Returns new wake-ups for the inboxes of this datasource. */
    public InboxWakeUps newInboxWakeUps() {
        return new InboxWakeUps(source, task -> vertx.executeBlocking(Executors.callable(task), false));
    }

    /** Runs {@code work} in the calling thread's JTA transaction. Blocks. */
    public <T> T inCurrentTransaction(SqlWork<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            if (connection.getAutoCommit() && !isInTransaction(connection)) {
                throw new SQLException("The datasource is not in a JTA transaction. Use the channel in a @Transactional"
                        + " method, and do not disable the datasource's transactions");
            }
            return JdbcSession.run(connection, work);
        }
    }

    /** Asks PostgreSQL, because Open Liberty's connections report auto-commit also inside a JTA transaction. */
    private static boolean isInTransaction(Connection connection) throws SQLException {
        try (Statement probe = connection.createStatement()) {
            probe.execute("SAVEPOINT rowlock; RELEASE rowlock");
            return true;
        } catch (SQLException e) {
            if (NO_TRANSACTION.equals(e.getSQLState())) {
                return false;
            } else if (FAILED_TRANSACTION.equals(e.getSQLState())) {
                return true;
            }
            throw e;
        }
    }

    @Override
    public <T> Uni<T> inOwnTransaction(SqlWork<T> work) {
        return Uni.createFrom().completionStage(() -> commitAsync(work));
    }

    /** Like {@link #inOwnTransaction}, for a caller whose own transaction is ending. A {@code Uni} would propagate that one. */
    public <T> CompletionStage<T> commitAsync(SqlWork<T> work) {
        return vertx.executeBlocking(() -> commit(work), false).toCompletionStage();
    }

    private <T> T commit(SqlWork<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            try {
                T result = JdbcSession.run(connection, work);
                connection.commit();
                return result;
            } catch (SQLException | RuntimeException e) {
                try {
                    connection.rollback();
                } catch (SQLException broken) {
                    e.addSuppressed(broken);
                }
                throw e;
            }
        }
    }
}
