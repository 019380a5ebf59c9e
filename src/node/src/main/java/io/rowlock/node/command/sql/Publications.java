package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.Row;
import io.rowlock.sql.SqlFunction;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls the SQL functions of published tables. Each call is one transaction and one round trip, so a paused command holds no lock. */
record Publications(Connection connection, Consumer<String> notices) {

    private static final List<String> BEGIN = List.of(
            "BEGIN ISOLATION LEVEL READ COMMITTED",
            "SET LOCAL lock_timeout = '5s'",
            "SET LOCAL statement_timeout = 0",
            "SET LOCAL client_min_messages = notice");

    private static final String TABLE = "(rowlock.publication_table(?, pg_catalog.current_schemas(false))).target";
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    /**
     * The state of a table's copy.
     *
     * @param estimatedRows PostgreSQL's estimate, or 0
     * @param waitingRecords the records of the copy that are still in the outbox
     * @param parked why the relay cannot write a record of the table
     * @param isPaused whether the copy waits because too many of its records are in the outbox
     */
    record Progress(
            long copiedRows,
            long estimatedRows,
            long waitingRecords,
            @Nullable String parked,
            boolean isPaused,
            boolean isRelayed) {}

    boolean areInstalled() throws SQLException {
        return ask("SELECT pg_catalog.to_regproc('rowlock.publish') IS NOT NULL");
    }

    /** Whether the table exists, and the login has the rights of its owner. */
    boolean owns(String table) throws SQLException {
        return ask(
                "SELECT EXISTS (SELECT FROM rowlock.table_resolve(?, pg_catalog.current_schemas(false)), pg_catalog.pg_class"
                        + " WHERE oid = found_table::oid AND pg_catalog.pg_has_role(relowner, 'MEMBER'))",
                table);
    }

    List<Row> list() throws SQLException {
        return query("TABLE rowlock.v_publications", row -> {
            Array columns = row.getArray("columns");
            return new Row()
                    .with("table", row.getString("table_name"))
                    .with("topic", row.getString("topic"))
                    .with("columns", columns == null ? null : List.of((String[]) columns.getArray()))
                    .with("role", row.getString("role_name"))
                    .with("state", row.getString("state"))
                    .with("copiedRows", row.getLong("copied_rows"))
                    .with("problem", row.getString("problem"));
        });
    }

    /** Fails unless the table can be published to the topic. */
    void check(String table, String topic, List<String> columns) throws SQLException {
        execute("SELECT rowlock.publication_check(" + TABLE + ", ?, ?::text[])", table, topic, array(columns));
    }

    boolean hasTrigger(String table) throws SQLException {
        return ask(
                "SELECT EXISTS (SELECT FROM rowlock.publication_triggers() WHERE source::oid = " + TABLE + "::oid)",
                table);
    }

    /** The id of the cluster that relays the database's outbox, or null if none has done so yet. */
    @Nullable
    String clusterId() throws SQLException {
        List<String> ids = query(
                "SELECT cluster_id FROM rowlock.publication_backlog(NULL) WHERE is_relayed", row -> row.getString(1));
        return ids.isEmpty() ? null : ids.get(0);
    }

    /** Installs the trigger, unless the table has it. The copy begins again on request, or if the topic has a new id. */
    void publish(String table, String topic, List<String> columns, UUID topicId, boolean copiesAgain)
            throws SQLException {
        whenUnlocked(
                "SELECT true, rowlock.publication_bind(" + TABLE
                        + ", ?, ?) FROM rowlock.publish(?, ?, ?::text[], copy_later => true)",
                table,
                topicId.toString(),
                copiesAgain,
                table,
                topic,
                array(columns));
    }

    /** Returns whether more rows remain. */
    boolean copyRows(String table) throws SQLException {
        return ask("SELECT rowlock.publish_rows(?)", table);
    }

    /** Whether rows may have left the table without a tombstone. */
    boolean hasStaleKeys(String table) throws SQLException {
        return ask(
                "SELECT EXISTS (SELECT FROM rowlock.own_publication WHERE has_stale_keys AND source::oid = " + TABLE
                        + "::oid)",
                table);
    }

    /** A complete copy then ends now, so that {@link #progress} also counts the tombstones in the outbox. */
    void setStaleKeys(String table, boolean hasAny) throws SQLException {
        execute(
                "UPDATE rowlock.own_publication SET has_stale_keys = ?, copied_at = CASE WHEN copied_at IS NOT NULL"
                        + " THEN pg_catalog.clock_timestamp() END WHERE source::oid = " + TABLE
                        + "::oid RETURNING true",
                hasAny,
                table);
    }

    /** Writes a tombstone for each of these keys that no row has. */
    void prune(String table, List<String> keys) throws SQLException {
        whenUnlocked("SELECT true FROM rowlock.publication_prune(" + TABLE + ", ?::text[])", table, array(keys));
    }

    Progress progress(String table) throws SQLException {
        List<Progress> found = query(
                "SELECT copied_rows, (SELECT pg_catalog.sum(greatest(reltuples, 0))::bigint FROM pg_catalog.pg_class WHERE relkind = 'r'"
                        + " AND (oid = source::oid OR pg_catalog.pg_partition_root(oid)::oid = source::oid)), records, parked, is_full, is_relayed"
                        + " FROM rowlock.own_publication, rowlock.publication_backlog(source) WHERE source::oid = "
                        + TABLE + "::oid",
                row -> new Progress(
                        row.getLong(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getString(4),
                        row.getBoolean(5),
                        row.getBoolean(6)),
                table);
        if (found.isEmpty()) {
            throw CommandException.failed("The table " + table + " is no longer published.");
        }
        return found.get(0);
    }

    /** Returns false if the table was not published. */
    boolean unpublish(String table) throws SQLException {
        return whenUnlocked("SELECT rowlock.unpublish(?)", table);
    }

    private boolean whenUnlocked(String sql, @Nullable Object... parameters) throws SQLException {
        while (true) {
            try {
                return ask(sql, parameters);
            } catch (SQLException e) {
                if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                    throw e;
                }
                notices.accept(PublishCommand.describe(e) + " Waiting for them to end.");
                try (PreparedStatement rollback = connection.prepareStatement("ROLLBACK")) {
                    rollback.execute();
                }
            }
        }
    }

    /** Null for an empty list. */
    private @Nullable Array array(List<String> values) throws SQLException {
        return values.isEmpty() ? null : connection.createArrayOf("text", values.toArray());
    }

    private void execute(String sql, @Nullable Object... parameters) throws SQLException {
        query(sql, row -> true, parameters);
    }

    private boolean ask(String sql, @Nullable Object... parameters) throws SQLException {
        return query(sql, row -> row.getBoolean(1), parameters).get(0);
    }

    private <T> List<T> query(String sql, SqlFunction<ResultSet, T> mapper, @Nullable Object... parameters)
            throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(String.join("; ", BEGIN) + "; " + sql + "; COMMIT")) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
            for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                notices.accept(warning.getMessage() + ".");
            }
            for (int i = 0; i < BEGIN.size(); i++) {
                statement.getMoreResults();
            }
            List<T> results = new ArrayList<>();
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    results.add(mapper.apply(rows));
                }
            }
            return results;
        }
    }
}
