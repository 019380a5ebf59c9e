package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.WritePriority;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A change of metadata in plain SQL: one transaction, which holds the cluster's lock from its first statement on. */
final class MetadataTransaction {

    /** What the transaction does. */
    interface Change<T> {
        T apply(Connection connection, ClusterLock cluster) throws SQLException;
    }

    private MetadataTransaction() {}

    /** Runs {@code change} with the priority of an election. */
    static <T> T run(DataSource dataSource, Change<T> change) throws SQLException {
        return run(dataSource, WritePriority.ELECTION, change);
    }

    static <T> T run(DataSource dataSource, WritePriority priority, Change<T> change) throws SQLException {
        return Transaction.run(
                dataSource, connection -> change.apply(connection, ClusterLock.take(connection, priority)));
    }
}
