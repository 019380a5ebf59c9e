package io.rowlock.store.jdbc;

import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.sql.CommitWarnings;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Runs statements on one connection. A failure is a {@link Failure} whose cause is the {@link SQLException}. */
public record Sql(Connection connection) {

    /** An unchecked {@link SQLException}, so that rules can read rows without knowing of SQL. */
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final SQLException checked;

        Failure(SQLException cause) {
            super(cause.getMessage(), cause);
            this.checked = cause;
        }

        public SQLException checked() {
            return checked;
        }
    }

    @FunctionalInterface
    public interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    @FunctionalInterface
    public interface RowConsumer {
        void accept(ResultSet row) throws SQLException;
    }

    /** An array parameter. */
    public record Column(String type, Collection<?> values) {}

    /** Consecutive parameters that several statements share. */
    public record Parameters(List<Object> values) {}

    /** Runs {@code work} on a connection of the pool in auto-commit mode, so that each statement is a transaction. */
    public static <T> T inAutoCommit(DataSource pool, Function<Sql, T> work) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return on(connection, work);
        }
    }

    /** Runs {@code work} in one {@link SqlTransaction}. */
    public static <T> T inTransaction(DataSource pool, Function<Sql, T> work) throws SQLException {
        return SqlTransaction.run(pool, connection -> on(connection, work));
    }

    /** Runs {@code work}, and throws the cause of a {@link Failure}. */
    public static <T> T on(Connection connection, Function<Sql, T> work) throws SQLException {
        try {
            return work.apply(new Sql(connection));
        } catch (Failure e) {
            throw e.checked();
        }
    }

    public static Parameters parameters(Object... values) {
        return new Parameters(List.of(values));
    }

    /** For a type that has no method of its own below. Those return arrays that the driver sends in binary form. */
    public static Column column(String type, Collection<?> values) {
        return new Column(type, values);
    }

    /** One field of each row, for {@code unnest}. */
    public static <T> Column column(String type, Collection<T> rows, Function<T, Object> field) {
        return new Column(type, rows.stream().map(field).toList());
    }

    public static <T> short[] shorts(Collection<T> rows, ToIntFunction<T> field) {
        short[] column = new short[rows.size()];
        int i = 0;
        for (T row : rows) {
            column[i++] = (short) field.applyAsInt(row);
        }
        return column;
    }

    public static int[] ints(Collection<Integer> values) {
        return ints(values, Integer::intValue);
    }

    public static <T> int[] ints(Collection<T> rows, ToIntFunction<T> field) {
        return rows.stream().mapToInt(field).toArray();
    }

    public static <T> long[] longs(Collection<T> rows, ToLongFunction<T> field) {
        return rows.stream().mapToLong(field).toArray();
    }

    /** Returns the {@linkplain StoredText stored forms} of strings that clients choose. Ids need {@link #storedIds}. */
    public static <T> String[] storedTexts(Collection<T> rows, Function<T, @Nullable String> field) {
        return rows.stream()
                .map(row -> StoredText.encodeNullable(field.apply(row)))
                .toArray(String[]::new);
    }

    /** Returns the stored forms of group ids or transactional ids. */
    public static <T> String[] storedIds(Collection<T> rows, Function<T, String> field) {
        return rows.stream().map(field).map(StoredText::encodeGroupId).toArray(String[]::new);
    }

    /** Returns the number of changed rows, or -1 for a query. */
    public int update(String sql, Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, 0, Arrays.asList(parameters));
            statement.execute();
            CommitWarnings.requireConfirmed(statement.getWarnings());
            return statement.getUpdateCount();
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    /** Statements without results may follow the query, and share its round trip. */
    public void forEach(String sql, RowConsumer consumer, Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, 0, Arrays.asList(parameters));
            statement.execute();
            try (ResultSet rows = statement.getResultSet()) {
                CommitWarnings.requireConfirmed(statement.getWarnings());
                while (rows.next()) {
                    consumer.accept(rows);
                }
            }
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    public <T> List<T> list(String sql, RowMapper<T> mapper, Object... parameters) {
        List<T> values = new ArrayList<>();
        forEach(sql, row -> values.add(mapper.map(row)), parameters);
        return values;
    }

    /** For a table that always has exactly one row. */
    public <T> T single(String sql, RowMapper<T> mapper, Object... parameters) {
        List<T> values = list(sql, mapper, parameters);
        if (values.isEmpty()) {
            throw new Failure(new SQLException("A row that must exist is missing: " + sql));
        }
        return values.get(0);
    }

    public boolean exists(String sql, Object... parameters) {
        return !list(sql, row -> true, parameters).isEmpty();
    }

    /** Runs statements without results. The server never keeps them as prepared statements. */
    public void executeUnprepared(String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            CommitWarnings.requireConfirmed(statement.getWarnings());
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    /** Like {@link #list}, but the server never keeps the query as a prepared statement. */
    public <T> List<T> listUnprepared(String sql, RowMapper<T> mapper) {
        List<T> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(mapper.map(rows));
            }
        } catch (SQLException e) {
            throw new Failure(e);
        }
        return values;
    }

    /** Returns the index of the last parameter that is bound. */
    private int bind(PreparedStatement statement, int alreadyBound, List<Object> parameters) throws SQLException {
        int index = alreadyBound;
        for (Object parameter : parameters) {
            if (parameter instanceof Parameters shared) {
                index = bind(statement, index, shared.values());
            } else if (parameter instanceof Column column) {
                statement.setArray(
                        ++index,
                        connection.createArrayOf(column.type(), column.values().toArray()));
            } else {
                statement.setObject(++index, parameter);
            }
        }
        return index;
    }
}
