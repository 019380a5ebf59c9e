package io.rowlock.positions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A session on a JDBC connection. Each statement blocks. */
public final class JdbcSession implements SqlSession {

    private final Connection connection;

    private JdbcSession(Connection connection) {
        this.connection = connection;
    }

    /** Runs {@code work} in the connection's current transaction. */
    public static <T> T run(Connection connection, SqlWork<T> work) throws SQLException {
        try {
            return work.on(new JdbcSession(connection)).toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof SQLException rejected) {
                throw rejected;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : e;
        }
    }

    @Override
    public CompletionStage<List<Object[]>> query(String sql, @Nullable Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return CompletableFuture.completedFuture(statement.execute() ? rows(statement) : List.of());
        } catch (SQLException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletionStage<Boolean> requireNotAborted() {
        try {
            PgDriver driver = PgDriver.of(connection);
            return driver != null && driver.isInValidTransaction(connection)
                    ? CompletableFuture.completedFuture(true)
                    : SqlSession.super.requireNotAborted();
        } catch (SQLException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static List<Object[]> rows(PreparedStatement statement) throws SQLException {
        try (ResultSet result = statement.getResultSet()) {
            List<Object[]> rows = new ArrayList<>();
            while (result.next()) {
                Object[] row = new Object[result.getMetaData().getColumnCount()];
                for (int i = 0; i < row.length; i++) {
                    row[i] = result.getObject(i + 1);
                }
                rows.add(row);
            }
            return rows;
        }
    }
}
