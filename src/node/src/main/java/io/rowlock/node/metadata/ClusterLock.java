package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.WritePriority;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;
import java.util.function.Function;

/**
 * The cluster's row, locked until the end of the transaction: whoever holds it is the only one that changes metadata.
 *
 * <p>PostgreSQL does not hand an updated row to its waiters in order, so a busy writer could starve the others. Writers therefore
 * queue for advisory locks first, which are granted in arrival order. A bulk writer passes a second queue before that one, so at
 * most one bulk transaction in the whole cluster is ahead of an election. The queues only schedule: the row lock alone provides
 * mutual exclusion, also with nodes of release d81aebf, which do not queue.
 *
 * @param version of the last committed change
 */
record ClusterLock(String clusterId, long version, long lastBrokerEpoch) {

    /** How many versions followers can be behind and still be told the difference. */
    static final int VERSIONS_KEPT = 1_000;

    /**
     * More topics than this are not listed. Where they came or changed as a whole, reading everything costs followers less; where
     * only partitions changed, they look for those of this version. Deletions always are listed, because only what is listed as
     * deleted is removed from disk.
     */
    static final int TOPICS_LISTED = 1_000;

    /** First key of Rowlock's advisory locks: "rowl" in ASCII. */
    private static final int ADVISORY_CLASS = 0x726f776c;

    private static final String JOIN_WRITER_QUEUE = "SELECT pg_advisory_xact_lock(" + ADVISORY_CLASS + ", 1)";
    private static final String JOIN_BULK_QUEUE = "SELECT pg_advisory_xact_lock(" + ADVISORY_CLASS + ", 2)";

    /** A bulk transaction that meets another session's lock must not keep elections waiting behind it. */
    private static final String LIMIT_LOCK_WAITS = "SET LOCAL lock_timeout = '100ms'";

    private static final String LOCK = """
            SELECT cluster_id, metadata_version, last_broker_epoch
            FROM rowlock.cluster
            FOR UPDATE
            """;

    private static final String RAISE_VERSION = """
            UPDATE rowlock.cluster SET metadata_version = ?, last_broker_epoch = ?
            """;

    private static final String RECORD_CHANGE = """
            INSERT INTO rowlock.change (
                version, nodes, topics, deleted_topics, partition_topics, many_partitions, everything, broker_configs)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)
            """;

    private static final String FORGET_CHANGES = "DELETE FROM rowlock.change WHERE version <= ?";

    /** Locks the row; the first thing that a transaction does which changes metadata. */
    static ClusterLock take(Connection connection) throws SQLException {
        execute(connection, JOIN_WRITER_QUEUE);
        try (PreparedStatement lock = connection.prepareStatement(LOCK);
                ResultSet row = lock.executeQuery()) {
            if (!row.next()) {
                throw new SQLException("rowlock.cluster has lost its row");
            }
            return new ClusterLock(row.getString(1), row.getLong(2), row.getLong(3));
        }
    }

    /** Locks the row with the given priority; {@link #take(Connection)} has that of an election. */
    static ClusterLock take(Connection connection, WritePriority priority) throws SQLException {
        if (priority == WritePriority.ELECTION) {
            return take(connection);
        }
        execute(connection, JOIN_BULK_QUEUE);
        ClusterLock cluster = take(connection);
        execute(connection, LIMIT_LOCK_WAITS);
        return cluster;
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    /** The version of the change that this transaction makes. */
    long nextVersion() {
        return version + 1;
    }

    /** The broker epoch of the registration that this transaction makes. */
    long nextBrokerEpoch() {
        return lastBrokerEpoch + 1;
    }

    /** Records a change of topics or settings, or of nodes without a registration. */
    void commit(Connection connection, ChangedRows changed) throws SQLException {
        commit(connection, lastBrokerEpoch, changed);
    }

    /** Records the registration that this transaction makes. */
    void commitRegistration(Connection connection, ChangedRows changed) throws SQLException {
        commit(connection, nextBrokerEpoch(), changed);
    }

    private void commit(Connection connection, long brokerEpoch, ChangedRows changed) throws SQLException {
        try (PreparedStatement raise = connection.prepareStatement(RAISE_VERSION)) {
            raise.setLong(1, nextVersion());
            raise.setLong(2, brokerEpoch);
            raise.executeUpdate();
        }
        boolean everything = changed.topics.size() > TOPICS_LISTED;
        boolean manyPartitions = changed.partitionTopics.size() > TOPICS_LISTED;
        try (PreparedStatement change = connection.prepareStatement(RECORD_CHANGE)) {
            change.setLong(1, nextVersion());
            change.setArray(2, array(connection, "int4", changed.nodes));
            change.setArray(3, array(connection, "uuid", everything ? Set.of() : changed.topics));
            change.setArray(4, array(connection, "uuid", changed.deletedTopics));
            change.setArray(5, array(connection, "uuid", manyPartitions ? Set.of() : changed.partitionTopics));
            change.setBoolean(6, manyPartitions);
            change.setBoolean(7, everything);
            change.setBoolean(8, changed.brokerConfigs);
            change.executeUpdate();
        }
        try (PreparedStatement forget = connection.prepareStatement(FORGET_CHANGES)) {
            forget.setLong(1, nextVersion() - VERSIONS_KEPT);
            forget.executeUpdate();
        }
    }

    static Array array(Connection connection, String type, Collection<?> elements) throws SQLException {
        return connection.createArrayOf(type, elements.toArray());
    }

    /** One column of {@code rows}, as an array parameter. */
    static <T> Array array(Connection connection, String type, Collection<T> rows, Function<T, Object> column)
            throws SQLException {
        return connection.createArrayOf(type, rows.stream().map(column).toArray());
    }
}
