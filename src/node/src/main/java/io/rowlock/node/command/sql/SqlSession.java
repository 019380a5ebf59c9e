package io.rowlock.node.command.sql;

import io.rowlock.cli.terminal.Escapes;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** Runs statements on one connection, and prints their results. */
final class SqlSession implements AutoCloseable {

    static final int ROWS_MAX = 100_000;

    private static final Set<String> NUMBERS =
            Set.of("int2", "int4", "int8", "serial", "bigserial", "numeric", "float4", "float8");

    private final Connection connection;
    private final Terminal terminal;
    private final Output output;
    private final Thread cancelAtExit = new Thread(this::cancel, "rowlock-sql-cancel");
    private volatile @Nullable Statement running;

    SqlSession(Connection connection, Terminal terminal, boolean json) {
        this.connection = connection;
        this.terminal = terminal;
        this.output = new Output(terminal, json);
        Runtime.getRuntime().addShutdownHook(cancelAtExit);
    }

    void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            running = statement;
            boolean hasRows = statement.execute(sql);
            for (SQLWarning notice = statement.getWarnings(); notice != null; notice = notice.getNextWarning()) {
                terminal.note(String.valueOf(notice.getMessage()));
            }
            if (hasRows) {
                print(statement.getResultSet());
            } else if (sql.stripLeading()
                    .toLowerCase(Locale.ROOT)
                    .matches("(?s)(insert|update|delete|merge|with)\\b.*")) {
                terminal.note("Changed " + Output.count(statement.getLargeUpdateCount(), "row") + ".");
            }
        } finally {
            running = null;
        }
    }

    private void print(ResultSet result) throws SQLException {
        ResultSetMetaData columns = result.getMetaData();
        List<String> names = new ArrayList<>();
        List<String> types = new ArrayList<>();
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            String name =
                    output.isJson() ? columns.getColumnLabel(column) : Escapes.visible(columns.getColumnLabel(column));
            while (names.contains(name)) {
                name += "_" + column;
            }
            names.add(name);
            types.add(columns.getColumnTypeName(column));
        }
        if (types.stream().allMatch("void"::equals)) {
            return;
        }
        List<Row> rows = new ArrayList<>();
        while (result.next()) {
            if (rows.size() == ROWS_MAX) {
                throw new SQLException(
                        "The statement has run, but its result has more than " + ROWS_MAX + " rows: add a LIMIT.");
            }
            Row row = new Row();
            for (int column = 0; column < names.size(); column++) {
                row.with(names.get(column), value(types.get(column), result.getString(column + 1)));
            }
            rows.add(row);
        }
        output.table(rows, "No rows.");
    }

    private @Nullable Object value(String type, @Nullable String text) {
        if (text == null) {
            return null;
        }
        if (type.equals("bool")) {
            return text.equals("t");
        }
        // NaN and Infinity are not numbers in JSON.
        return output.isJson() && NUMBERS.contains(type) && Character.isDigit(text.charAt(text.length() - 1))
                ? new BigDecimal(text)
                : text;
    }

    boolean isInTransaction() throws SQLException {
        return connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE;
    }

    boolean isClosed() throws SQLException {
        return connection.isClosed();
    }

    /** After Ctrl-C, PostgreSQL would otherwise finish the statement, and commit it. */
    private void cancel() {
        Statement statement = running;
        try {
            if (statement != null) {
                statement.cancel();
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
