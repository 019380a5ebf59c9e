package io.rowlock.store.metadata;

import io.agroal.api.AgroalDataSource;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/** Direct access to the database for tests, bypassing the store. */
public final class TestDatabase {

    private TestDatabase() {}

    public static void empty(DataSource dataSource) throws SQLException {
        run(
                dataSource,
                "TRUNCATE rowlock.node, rowlock.node_lease, rowlock.node_endpoint, rowlock.topic,"
                        + " rowlock.topic_partition, rowlock.config, rowlock.change, rowlock.consumer_group,"
                        + " rowlock.group_member, rowlock.committed_offset, rowlock.partition_progress,"
                        + " rowlock.partition_retention, rowlock.refusal, rowlock.silence, rowlock.deposition,"
                        + " rowlock.recovering_partition, rowlock.replica_report, rowlock.searched_node, rowlock.displaced_replica,"
                        + " rowlock.consumer_position, rowlock.position_reset, rowlock.unclean_election,"
                        + " rowlock.deleted_topic, rowlock.deleted_offset, rowlock.former_reader, rowlock.consumer_status,"
                        + " rowlock.producer_transaction, rowlock.pending_offset, rowlock.abort_request, rowlock.entry,"
                        + " rowlock.share_partition, rowlock.link_report,"
                        + " rowlock.transaction_writer, rowlock.restored_producer, rowlock.restored_transaction",
                "TRUNCATE rowlock.sink, rowlock.inbox_record, rowlock.position_fence CASCADE",
                "DELETE FROM rowlock.coordinator_slot WHERE slot > 63",
                "INSERT INTO rowlock.coordinator_slot (slot) SELECT generate_series(0, 63) ON CONFLICT DO NOTHING",
                "UPDATE rowlock.coordinator_slot SET node_id = NULL, broker_epoch = NULL",
                "UPDATE rowlock.producer_id SET next_id = 0",
                "UPDATE rowlock.cluster SET metadata_version = 0");
    }

    /** Copies all tables, in the order in which they were made, which is that of their references; running it puts them back. */
    public static Runnable backUp(DataSource dataSource) {
        String copy = "copy_" + UUID.randomUUID().toString().replace("-", "");
        try {
            String tables = ask(dataSource, """
                    SELECT string_agg(c.relname, ',' ORDER BY c.oid)
                    FROM pg_class AS c
                    JOIN pg_namespace AS n ON n.oid = c.relnamespace
                    WHERE n.nspname = 'rowlock' AND c.relkind = 'r' AND c.relname NOT LIKE 'flyway_schema_history%'
                    """);
            run(dataSource, "CREATE SCHEMA " + copy);
            List<String> restore = new ArrayList<>();
            for (String table : tables.split(",")) {
                run(dataSource, "CREATE TABLE " + copy + "." + table + " AS TABLE rowlock." + table);
                restore.add("INSERT INTO rowlock." + table + " TABLE " + copy + "." + table);
            }
            String all = "rowlock." + tables.replace(",", ", rowlock.");
            return () -> {
                try {
                    run(dataSource, "BEGIN; TRUNCATE " + all + "; " + String.join("; ", restore) + "; COMMIT");
                } catch (SQLException e) {
                    throw new AssertionError(e);
                }
            };
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** As if that much time had passed since the leases were given, and nodes were said to refuse connections. */
    public static void ageLeases(DataSource dataSource, Duration time) {
        age(
                dataSource,
                time,
                "UPDATE rowlock.node_lease SET lease_until = lease_until - ?, renewed_at = renewed_at - ?,"
                        + " steady_since = steady_since - ?");
        age(dataSource, time, "UPDATE rowlock.refusal SET said_at = said_at - ?");
        age(dataSource, time, "UPDATE rowlock.silence SET said_at = said_at - ?");
    }

    /** As if that much time had passed since groups changed and offsets were committed or accepted. */
    public static void ageGroups(DataSource dataSource, Duration time) {
        age(
                dataSource,
                time,
                "UPDATE rowlock.consumer_group SET phase_since = phase_since - ?, created_at = created_at - ?");
        age(
                dataSource,
                time,
                "UPDATE rowlock.committed_offset SET committed_at = committed_at - ?, expires_at = expires_at - ?,"
                        + " copied_at = copied_at - ?");
        age(dataSource, time, "UPDATE rowlock.pending_offset SET accepted_at = accepted_at - ?");
        age(
                dataSource,
                time,
                "UPDATE rowlock.former_reader SET deleted_at = deleted_at - ?, committed_at = committed_at - ?");
    }

    private static void age(DataSource dataSource, Duration time, String update) {
        String interval = "interval '" + time.toSeconds() + " seconds " + time.toMillisPart() + " milliseconds'";
        try {
            run(dataSource, update.replace("?", interval));
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Closes all connections of a pool, and waits until its own thread has: else that would meet the next test's. */
    public static void disconnect(AgroalDataSource pool) {
        pool.flush(AgroalDataSource.FlushMode.GRACEFUL);
        Wait.until("the pool has no idle connection", () -> pool.getMetrics().availableCount() == 0);
    }

    public static void run(DataSource dataSource, String... statements) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** The first column of the first row. */
    public static String ask(DataSource dataSource, String sql) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            if (!rows.next()) {
                throw new AssertionError("no row: " + sql);
            }
            return String.valueOf(rows.getString(1));
        }
    }
}
