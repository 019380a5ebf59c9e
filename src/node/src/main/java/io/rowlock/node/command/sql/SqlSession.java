package io.rowlock.node.command.sql;

import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;
import org.postgresql.core.QueryExecutor;
import org.postgresql.core.TransactionState;

/** Runs statements on one connection, and prints their results. */
final class SqlSession implements AutoCloseable {

    private static final int FETCH_ROWS = 1_000;
    private static final Pattern CHANGE = Pattern.compile("(?i)(insert|update|delete|merge|with)\\b");

    /** The statements that can return many rows. Unlike VACUUM or CALL, they have the same effect in a transaction of their own. */
    private static final Pattern QUERY = Pattern.compile(
            "(?is)\\(|(select|with|values|table|execute|fetch|(insert|update|delete|merge)\\b.*\\breturning)\\b");

    private final Connection connection;
    private final Terminal terminal;
    private final Output output;
    private final Thread cancelAtExit = new Thread(this::cancel, "rowlock-sql-cancel");
    private volatile boolean running;

    SqlSession(Connection connection, Terminal terminal, boolean json) {
        this.connection = connection;
        this.terminal = terminal;
        this.output = new Output(terminal, json);
        Runtime.getRuntime().addShutdownHook(cancelAtExit);
    }

    void applyTimeSettings() throws SQLException {
        TimeSettings.apply(connection, terminal);
    }

    /** Reads a query through a cursor, which needs a transaction. The driver would otherwise hold an array for every value. */
    void run(String sql) throws SQLException {
        boolean isQuery = QUERY.matcher(sql).lookingAt();
        boolean commits = isQuery && !isInTransaction();
        running = true;
        try (Statement statement = connection.createStatement()) {
            connection.setAutoCommit(!commits);
            SqlResult result = execute(statement, sql, isQuery);
            if (commits) {
                connection.clearWarnings();
                connection.commit();
                printNotices(connection.getWarnings());
            }
            if (result != null) {
                result.print();
            } else if (CHANGE.matcher(sql).lookingAt()) {
                terminal.note("Changed " + Output.count(statement.getLargeUpdateCount(), "row") + ".");
            }
        } finally {
            running = false;
            if (commits && !connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    private @Nullable SqlResult execute(Statement statement, String sql, boolean usesCursor) throws SQLException {
        statement.setEscapeProcessing(false);
        statement.setFetchSize(FETCH_ROWS);
        // Without the flag, the driver uses no cursor after a script's own BEGIN.
        boolean hasRows = statement
                .unwrap(BaseStatement.class)
                .executeWithFlags(sql, usesCursor ? QueryExecutor.QUERY_FORWARD_CURSOR : 0);
        printNotices(statement.getWarnings());
        if (!hasRows) {
            return null;
        }
        try (ResultSet rows = statement.getResultSet()) {
            SqlResult result = new SqlResult(rows.getMetaData(), output);
            if (!result.read(rows)) {
                // The statement has run only in part, so its transaction must not commit.
                connection.close();
                throw new SQLException(SqlResult.TOO_LARGE);
            }
            printNotices(rows.getWarnings());
            return result;
        }
    }

    private void printNotices(@Nullable SQLWarning first) {
        for (SQLWarning notice = first; notice != null; notice = notice.getNextWarning()) {
            terminal.note(String.valueOf(notice.getMessage()));
        }
    }

    boolean isInTransaction() throws SQLException {
        return connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE;
    }

    boolean isClosed() throws SQLException {
        return connection.isClosed();
    }

    /** After Ctrl-C, PostgreSQL would otherwise finish the statement, and commit it. */
    private void cancel() {
        try {
            if (running) {
                connection.unwrap(BaseConnection.class).cancelQuery();
            }
        } catch (SQLException e) {
            terminal.note("Cannot cancel the statement: " + e.getMessage());
        }
    }

    /** Rolls back an open transaction. */
    @Override
    public void close() throws SQLException {
        try (Connection closing = connection) {
            Runtime.getRuntime().removeShutdownHook(cancelAtExit);
        } catch (IllegalStateException exitHasBegun) {
            // The hook has cancelled the statement.
        }
    }
}
