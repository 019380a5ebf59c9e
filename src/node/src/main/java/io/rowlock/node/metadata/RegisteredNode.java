package io.rowlock.node.metadata;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * A node's latest registration and its lease, as a starting node reads them before it registers.
 *
 * @param hasReplicas whether any partition is assigned to the node
 * @param leaseAge the time since {@code renewedAt}, by the database's clock
 * @param leaseTtl how long the lease runs after {@code renewedAt}
 */
public record RegisteredNode(
        int nodeId, UUID directoryId, boolean hasReplicas, Instant renewedAt, Duration leaseAge, Duration leaseTtl) {

    private static final String READ = """
            SELECT n.node_id, n.directory_id,
                EXISTS (SELECT 1 FROM rowlock.topic_partition WHERE n.node_id = ANY (replicas)),
                l.renewed_at, CASE WHEN l.ended THEN l.renewed_at ELSE l.lease_until END, clock_timestamp()
            FROM rowlock.node AS n
            JOIN rowlock.node_lease AS l USING (node_id)
            WHERE n.node_id = ? OR n.directory_id = ?
            ORDER BY n.node_id
            """;

    /** Reads the nodes that have this node id or this data directory. */
    public static List<RegisteredNode> read(DataSource dataSource, int nodeId, UUID directoryId) throws SQLException {
        List<RegisteredNode> nodes = new ArrayList<>();
        try (Connection connection = dataSource.getConnection();
                PreparedStatement select = connection.prepareStatement(READ)) {
            select.setInt(1, nodeId);
            select.setObject(2, directoryId);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    Instant renewedAt = rows.getTimestamp(4).toInstant();
                    nodes.add(new RegisteredNode(
                            rows.getInt(1),
                            rows.getObject(2, UUID.class),
                            rows.getBoolean(3),
                            renewedAt,
                            Duration.between(renewedAt, rows.getTimestamp(6).toInstant()),
                            Duration.between(renewedAt, rows.getTimestamp(5).toInstant())));
                }
            }
        }
        return nodes;
    }

    /** Whether the last renewal is as recent as that of a running node, which renews four times in each lease. */
    public boolean isRenewedOnTime() {
        return !leaseTtl.isZero() && leaseAge.compareTo(leaseTtl.dividedBy(2)) < 0;
    }
}
