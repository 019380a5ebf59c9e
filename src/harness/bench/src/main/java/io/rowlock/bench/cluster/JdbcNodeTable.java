package io.rowlock.bench.cluster;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.store.jdbc.SqlTransaction;
import io.rowlock.store.metadata.NodeTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;

/** Writes the same rows as a node's Panache entity, which needs Quarkus. */
record JdbcNodeTable(DataSource source) implements NodeTable {

    private static final String PUT_NODE = """
            INSERT INTO rowlock.node (node_id, broker_epoch, directory_id, rack, state) VALUES (?, ?, ?, ?, ?)
            ON CONFLICT (node_id) DO UPDATE
            SET broker_epoch = excluded.broker_epoch, directory_id = excluded.directory_id, state = excluded.state""";

    private static final String PUT_ENDPOINT = """
            INSERT INTO rowlock.node_endpoint (node_id, listener, host, port, protocol) VALUES (?, ?, ?, ?, ?)
            ON CONFLICT (node_id, listener) DO UPDATE SET port = excluded.port""";

    @Override
    public <T> T inTransaction(SqlTransaction.Work<T> work) throws SQLException {
        return SqlTransaction.run(source, work);
    }

    @Override
    public void save(Connection connection, NodeInfo node) {
        try (PreparedStatement putNode = connection.prepareStatement(PUT_NODE);
                PreparedStatement putEndpoint = connection.prepareStatement(PUT_ENDPOINT)) {
            putNode.setInt(1, node.id());
            putNode.setLong(2, node.brokerEpoch());
            putNode.setObject(3, node.directoryId());
            putNode.setString(4, node.rack());
            putNode.setString(5, node.state().name());
            putNode.executeUpdate();
            for (Map.Entry<String, Endpoint> listener : node.endpoints().entrySet()) {
                putEndpoint.setInt(1, node.id());
                putEndpoint.setString(2, listener.getKey());
                putEndpoint.setString(3, listener.getValue().host());
                putEndpoint.setInt(4, listener.getValue().port());
                putEndpoint.setString(5, listener.getValue().protocol());
                putEndpoint.executeUpdate();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot register node " + node.id(), e);
        }
    }
}
