package io.rowlock.node.metadata;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Several statements that are committed together, or not at all. */
public final class Transaction {

    /** What is done in a transaction. */
    public interface Work<T> {

        /** @param connection not in auto-commit mode; to be left open, and neither committed nor rolled back */
        T on(Connection connection) throws SQLException;
    }

    private Transaction() {}

    /**
     * Does {@code work} and commits it; whatever it throws, nothing of it stays. Blocks.
     *
     * @param pool puts a connection that comes back into auto-commit mode again: which commits what is still under way on it
     */
    public static <T> T run(DataSource pool, Work<T> work) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            try {
                T result = work.on(connection);
                connection.commit();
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
            // A broken connection: the server rolls back by itself, and what broke it is what the caller hears.
            cause.addSuppressed(e);
        }
    }
}
