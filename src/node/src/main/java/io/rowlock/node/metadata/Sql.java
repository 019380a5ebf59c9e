package io.rowlock.node.metadata;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Runs statements on one connection. A failure is a {@link Failure} whose cause is the {@link SQLException}. */
record Sql(Connection connection) {

    /** An unchecked {@link SQLException}, so that rules can read rows without knowing of SQL. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final SQLException checked;

        Failure(SQLException cause) {
            super(cause.getMessage(), cause);
            this.checked = cause;
        }

        SQLException checked() {
            return checked;
        }
    }

    @FunctionalInterface
    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    @FunctionalInterface
    interface RowConsumer {
        void accept(ResultSet row) throws SQLException;
    }

    /** An array parameter. */
    record Column(String type, Collection<?> values) {}

    static Column column(String type, Collection<?> values) {
        return new Column(type, values);
    }

    /** One field of each row, for {@code unnest}. */
    static <T> Column column(String type, Collection<T> rows, Function<T, Object> field) {
        return new Column(type, rows.stream().map(field).toList());
    }

    /** Returns the number of changed rows, or -1 for a query. */
    int update(String sql, Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.execute();
            return statement.getUpdateCount();
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    void forEach(String sql, RowConsumer consumer, Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    consumer.accept(rows);
                }
            }
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    <T> List<T> list(String sql, RowMapper<T> mapper, Object... parameters) {
        List<T> values = new ArrayList<>();
        forEach(sql, row -> values.add(mapper.map(row)), parameters);
        return values;
    }

    /** For a table that always has exactly one row. */
    <T> T single(String sql, RowMapper<T> mapper, Object... parameters) {
        List<T> values = list(sql, mapper, parameters);
        if (values.isEmpty()) {
            throw new Failure(new SQLException("A row that must exist is missing: " + sql));
        }
        return values.get(0);
    }

    private void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i] instanceof Column column) {
                statement.setArray(
                        i + 1,
                        connection.createArrayOf(column.type(), column.values().toArray()));
            } else {
                statement.setObject(i + 1, parameters[i]);
            }
        }
    }
}
