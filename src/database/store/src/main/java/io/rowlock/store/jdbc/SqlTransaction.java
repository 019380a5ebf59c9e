package io.rowlock.store.jdbc;

import io.rowlock.sql.CommitWarnings;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs JDBC statements in one transaction. */
public final class SqlTransaction {

    /** The statements of a transaction. */
    public interface Work<T> {

        /** @param connection not in auto-commit mode. Do not close it or roll back. Only the last statement may commit */
        T on(Connection connection) throws SQLException;
    }

    private SqlTransaction() {}

    /**
     * Runs {@code work} and commits, or rolls back if it throws anything. Blocks.
     *
     * @param pool resets a returned connection to auto-commit mode, which would commit an open transaction
     */
    public static <T> T run(DataSource pool, Work<T> work) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            try {
                T result = work.on(connection);
                connection.clearWarnings();
                connection.commit();
                CommitWarnings.requireConfirmed(connection.getWarnings());
                return result;
            } catch (Sql.Failure e) {
                rollBack(connection, e.checked());
                throw e.checked();
            } catch (Throwable e) {
                rollBack(connection, e);
                throw e;
            }
        }
    }

    private static void rollBack(Connection connection, Throwable cause) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            // The connection is broken, so the server rolls back. The caller receives the original failure.
            cause.addSuppressed(e);
        }
    }
}
