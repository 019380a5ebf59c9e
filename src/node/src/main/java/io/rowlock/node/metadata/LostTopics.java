package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.MetadataImage;
import io.rowlock.broker.cluster.NewPartitions;
import io.rowlock.broker.cluster.PartitionInfo;
import io.rowlock.broker.cluster.TopicInfo;
import io.rowlock.broker.config.BrokerOverrides;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * Gives PostgreSQL back what a node knows of topics and settings, after it was put back to an older state. Deletes nothing but
 * settings. For one transaction, which holds the cluster's lock.
 */
final class LostTopics {

    private static final String TOPIC = """
            INSERT INTO rowlock.topic (topic_id, name, internal)
            SELECT given.id, given.name, given.internal
            FROM (SELECT ?::uuid AS id, ?::text AS name, ?::boolean AS internal) AS given
            WHERE NOT EXISTS (
                SELECT 1 FROM rowlock.topic AS t
                WHERE t.topic_id = given.id OR replace(t.name, '.', '_') = replace(given.name, '.', '_')
            )
            """;

    private static final String REPLICAS = """
            UPDATE rowlock.topic_partition AS p
            SET replicas = given.replicas::integer[], in_sync_replicas = '{}', standby_replicas = NULL,
                adding_replicas = nullif(given.adding::integer[], '{}'),
                removing_replicas = nullif(given.removing::integer[], '{}')
            FROM unnest(?::text[], ?::text[], ?::text[]) WITH ORDINALITY AS given (replicas, adding, removing, ordinality)
            WHERE p.topic_id = ? AND p.partition_index = ordinality - 1
            """;

    private static final String FORGET_SETTINGS =
            "DELETE FROM rowlock.config WHERE kind = ? AND (name = ? OR kind = 'broker')";

    private static final String SETTING = "INSERT INTO rowlock.config (kind, name, key, value) VALUES (?, ?, ?, ?)";

    private static final String KNOWN = "SELECT 1 FROM rowlock.topic WHERE topic_id = ?";

    private final Connection connection;
    private final ClusterLock cluster;
    private final boolean counts;

    /** @param counts whether what the node knows holds also where PostgreSQL has something else */
    LostTopics(Connection connection, ClusterLock cluster, boolean counts) {
        this.connection = connection;
        this.cluster = cluster;
        this.counts = counts;
    }

    /** Returns the names of topics that cannot be given back, because others have their names by now. */
    List<String> giveBack(MetadataImage image) throws SQLException {
        List<String> refused = new ArrayList<>();
        for (TopicInfo topic : image.topics()) {
            boolean created = create(topic);
            if (created || isKnown(topic.id())) {
                givePartitionsBack(topic);
                if (created || counts) {
                    correct(topic);
                }
            } else {
                refused.add(topic.name());
            }
        }
        if (counts) {
            correct(image.brokerOverrides());
        }
        return refused;
    }

    private void correct(BrokerOverrides overrides) throws SQLException {
        settings("broker", "", overrides.allNodes());
        for (Map.Entry<Integer, Map<String, String>> node : overrides.byNode().entrySet()) {
            put("broker", Integer.toString(node.getKey()), node.getValue());
        }
    }

    private boolean create(TopicInfo topic) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(TOPIC)) {
            insert.setObject(1, topic.id());
            insert.setString(2, topic.name());
            insert.setBoolean(3, topic.internal());
            return insert.executeUpdate() == 1;
        }
    }

    private boolean isKnown(UUID topicId) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(KNOWN)) {
            select.setObject(1, topicId);
            try (var row = select.executeQuery()) {
                return row.next();
            }
        }
    }

    private void givePartitionsBack(TopicInfo topic) throws SQLException {
        List<List<Integer>> replicas =
                topic.partitions().stream().map(PartitionInfo::replicas).toList();
        int known = PartitionRows.counts(connection, List.of(topic.id())).getOrDefault(topic.id(), 0);
        if (known < replicas.size()) {
            PartitionRows.insert(
                    connection,
                    cluster,
                    List.of(new NewPartitions(topic.id(), known, replicas.subList(known, replicas.size()))));
        }
    }

    private void correct(TopicInfo topic) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(REPLICAS)) {
            update.setArray(1, lists(topic, PartitionInfo::replicas));
            update.setArray(2, lists(topic, PartitionInfo::addingReplicas));
            update.setArray(3, lists(topic, PartitionInfo::removingReplicas));
            update.setObject(4, topic.id());
            update.executeUpdate();
        }
        settings(ConfigRows.TOPIC, topic.name(), topic.configs());
    }

    private Array lists(TopicInfo topic, Function<PartitionInfo, List<Integer>> list) throws SQLException {
        return ClusterLock.array(
                connection,
                "text",
                topic.partitions().stream()
                        .map(list)
                        .map(PartitionRows::literal)
                        .toList());
    }

    private void settings(String kind, String name, Map<String, String> values) throws SQLException {
        try (PreparedStatement delete = connection.prepareStatement(FORGET_SETTINGS)) {
            delete.setString(1, kind);
            delete.setString(2, name);
            delete.executeUpdate();
        }
        put(kind, name, values);
    }

    private void put(String kind, String name, Map<String, String> values) throws SQLException {
        if (values.isEmpty()) {
            return;
        }
        try (PreparedStatement insert = connection.prepareStatement(SETTING)) {
            for (Map.Entry<String, String> value : values.entrySet()) {
                insert.setString(1, kind);
                insert.setString(2, name);
                insert.setString(3, value.getKey());
                insert.setString(4, value.getValue());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }
}
