package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.rules.ChangeSummary;
import io.rowlock.broker.cluster.rules.MetadataReader;
import io.rowlock.broker.cluster.rules.MetadataTransaction;
import io.rowlock.broker.cluster.store.WritePriority;
import io.rowlock.store.jdbc.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs metadata transactions under a lock on the cluster's row, so that they commit one at a time and in version order.
 *
 * <p>PostgreSQL does not hand an updated row to its waiters in order, so a busy writer could starve the others. Writers therefore
 * queue for advisory locks first, which are granted in arrival order. A bulk writer passes a second queue before that one, so at
 * most one bulk transaction in the whole cluster is ahead of an election. The queues only schedule: the row lock alone provides
 * mutual exclusion.
 *
 * <p>A bulk transaction that meets another session's row lock rolls back after 100 ms, and queues again.
 */
final class ClusterLock {

    /** A node that is more versions behind reads everything. */
    static final int VERSIONS_RETAINED = 1_000;

    /**
     * A version lists at most this many topics. Beyond that, nodes read everything, or scan for the partitions of that version.
     * Deletions are always listed, because nodes delete only the logs of listed topics.
     */
    static final int TOPICS_LISTED = 1_000;

    /** First key of Rowlock's advisory locks: "rowl" in ASCII. */
    private static final int ADVISORY_CLASS = 0x726f776c;

    private static final String JOIN_WRITER_QUEUE = "SELECT pg_advisory_xact_lock(" + ADVISORY_CLASS + ", 1)";
    private static final String JOIN_BULK_QUEUE = "SELECT pg_advisory_xact_lock(" + ADVISORY_CLASS + ", 2)";

    /** Catches the timeout on the server, which would otherwise log each one as an error. */
    private static final String JOIN_BULK_QUEUE_BRIEFLY = """
            DO $$
            DECLARE
                configured text := current_setting('lock_timeout');
            BEGIN
                PERFORM set_config('lock_timeout', '%sms', true);
                PERFORM pg_advisory_xact_lock(%s, 2);
                PERFORM set_config('lock_timeout', configured, true);
            EXCEPTION WHEN lock_not_available THEN
                NULL;
            END $$""";

    private static final String HAS_BULK_TURN = "SELECT pg_try_advisory_xact_lock(" + ADVISORY_CLASS + ", 2)";

    /** A bulk transaction that meets another session's lock must not keep elections waiting behind it. */
    private static final String LIMIT_LOCK_WAITS = "SET LOCAL lock_timeout = '100ms'";

    private static final String READ = "SELECT cluster_id, metadata_version, last_broker_epoch FROM rowlock.cluster";

    private static final String RAISE_VERSION = """
            UPDATE rowlock.cluster SET metadata_version = ?, last_broker_epoch = ?
            """;

    private static final String RECORD_CHANGE = """
            INSERT INTO rowlock.change (
                version, nodes, topics, deleted_topics, partition_topics, many_partitions, everything, broker_configs,
                entry_kinds, entry_keys, packed_partitions)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """;

    private static final String FORGET_CHANGES = "DELETE FROM rowlock.change WHERE version <= ?";

    /** Another node's bulk transaction has the turn. */
    static final class BulkQueueBusy extends RuntimeException {
        private static final long serialVersionUID = 1;

        BulkQueueBusy() {
            super(null, null, false, false);
        }
    }

    private ClusterLock() {}

    /**
     * Waits in the bulk queue for at most {@code millis}. After a success, {@link #acquire} does not wait there.
     *
     * @throws BulkQueueBusy if the time runs out
     */
    static void joinBulkQueueBriefly(Sql sql, int millis) {
        sql.update(JOIN_BULK_QUEUE_BRIEFLY.formatted(millis, ADVISORY_CLASS));
        if (!sql.single(HAS_BULK_TURN, row -> row.getBoolean(1))) {
            throw new BulkQueueBusy();
        }
    }

    /** Locks the row. Every transaction that changes metadata does this before it reads or writes. */
    static MetadataReader.Cluster acquire(Sql sql, WritePriority priority) {
        if (priority == WritePriority.BULK) {
            sql.update(JOIN_BULK_QUEUE);
        }
        sql.update(JOIN_WRITER_QUEUE);
        MetadataReader.Cluster cluster = sql.single(READ + " FOR UPDATE", ClusterLock::cluster);
        if (priority == WritePriority.BULK) {
            sql.update(LIMIT_LOCK_WAITS);
        }
        return cluster;
    }

    /** Reads the row without locking it. */
    static MetadataReader.Cluster read(Sql sql) {
        return sql.single(READ, ClusterLock::cluster);
    }

    private static MetadataReader.Cluster cluster(ResultSet row) throws SQLException {
        return new MetadataReader.Cluster(row.getString(1), row.getLong(2), row.getLong(3));
    }

    /** Runs {@code rule} under the lock and writes its changes. The caller commits. */
    static <T> T transact(Sql sql, WritePriority priority, Function<MetadataTransaction, T> rule) {
        return transact(sql, priority, new PanacheNodeTable(), rule);
    }

    static <T> T transact(Sql sql, WritePriority priority, NodeTable nodes, Function<MetadataTransaction, T> rule) {
        MetadataTransaction tx = new MetadataTransaction(new PostgresReader(sql, acquire(sql, priority)));
        T result = rule.apply(tx);
        tx.writeTo(new PostgresWriter(sql, tx, nodes));
        if (!tx.summary().isEmpty()) {
            raiseVersion(sql, tx);
        }
        return result;
    }

    private static void raiseVersion(Sql sql, MetadataTransaction tx) {
        ChangeSummary changed = tx.summary();
        boolean everything = changed.everything() || changed.topics().size() > TOPICS_LISTED;
        boolean manyPartitions = changed.partitions().size() > TOPICS_LISTED;
        sql.update(RAISE_VERSION, tx.version(), tx.lastBrokerEpoch());
        sql.update(
                RECORD_CHANGE,
                tx.version(),
                Sql.ints(changed.nodes()),
                Sql.column("uuid", everything ? Set.of() : changed.topics()),
                Sql.column("uuid", changed.deletedTopics()),
                Sql.column(
                        "uuid", manyPartitions ? Set.of() : changed.partitions().keySet()),
                manyPartitions,
                everything,
                changed.brokerConfigs(),
                Sql.column("text", changed.entryKeys().keySet()),
                Sql.column("text", EntryRows.listKeys(changed.entryKeys())),
                PackedPartitions.pack(everything ? Map.of() : tx.changedPartitions()));
        sql.update(FORGET_CHANGES, tx.version() - VERSIONS_RETAINED);
    }
}
