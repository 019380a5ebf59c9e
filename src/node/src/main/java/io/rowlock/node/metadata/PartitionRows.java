package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.NewPartitions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** New partitions: one statement for a batch of topics. */
final class PartitionRows {

    /** Nodes that are known not to take part are not in sync, unless all are, since a new partition is empty. */
    private static final String INSERT = """
            INSERT INTO rowlock.topic_partition (
                topic_id, partition_index, leader, replicas, in_sync_replicas, version)
            SELECT
                listed.topic_id,
                listed.partition_index,
                present.ids[1],
                given.ids,
                CASE WHEN present.ids = '{}' THEN given.ids ELSE present.ids END,
                ?
            FROM unnest(?::uuid[], ?::integer[], ?::text[]) AS listed (topic_id, partition_index, replicas)
            CROSS JOIN LATERAL (SELECT listed.replicas::integer[] AS ids) AS given
            CROSS JOIN LATERAL (
                SELECT ARRAY(
                    SELECT id
                    FROM unnest(given.ids) WITH ORDINALITY AS replica (id, preference)
                    WHERE NOT EXISTS (
                        SELECT 1 FROM rowlock.node WHERE node_id = id AND state <> 'ACTIVE'
                    )
                    ORDER BY preference
                ) AS ids
            ) AS present
            """;

    private static final String COUNT = """
            SELECT topic_id, count(*) FROM rowlock.topic_partition WHERE topic_id = ANY (?) GROUP BY topic_id
            """;

    private record Row(UUID topicId, int index, List<Integer> replicas) {}

    private PartitionRows() {}

    /** Adds partitions. The first active replica leads each one, and all active replicas are in the ISR. */
    static void insert(Connection connection, ClusterLock cluster, List<NewPartitions> additions) throws SQLException {
        List<Row> rows = new ArrayList<>();
        for (NewPartitions added : additions) {
            int index = added.countBefore();
            for (List<Integer> replicas : added.replicas()) {
                rows.add(new Row(added.topicId(), index++, replicas));
            }
        }
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setLong(1, cluster.nextVersion());
            insert.setArray(2, ClusterLock.array(connection, "uuid", rows, Row::topicId));
            insert.setArray(3, ClusterLock.array(connection, "int4", rows, Row::index));
            insert.setArray(4, ClusterLock.array(connection, "text", rows, row -> literal(row.replicas())));
            insert.executeUpdate();
        }
    }

    /** An array of node ids within an array, which SQL knows only with equal lengths. */
    static String literal(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
    }

    /** Returns the partition count of each topic that exists. */
    static Map<UUID, Integer> counts(Connection connection, List<UUID> topicIds) throws SQLException {
        return countByTopic(connection, COUNT, topicIds);
    }

    /** Runs a query that takes an array of topic ids and returns a topic id and a count in each row. */
    static Map<UUID, Integer> countByTopic(Connection connection, String sql, List<UUID> topicIds) throws SQLException {
        Map<UUID, Integer> counts = new HashMap<>();
        try (PreparedStatement count = connection.prepareStatement(sql)) {
            count.setArray(1, ClusterLock.array(connection, "uuid", topicIds));
            try (ResultSet rows = count.executeQuery()) {
                while (rows.next()) {
                    counts.put(rows.getObject(1, UUID.class), rows.getInt(2));
                }
            }
        }
        return counts;
    }
}
