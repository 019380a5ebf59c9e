package io.rowlock.sql;

import io.rowlock.broker.outbox.source.TopicConsumers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds the positions and sinks of topics. */
record ConsumerSearch(Connections connections, Connection connection) {

    private static final String POSITIONS = """
        SELECT topic, partition, max(next_offset) FROM rowlock.v_positions
        WHERE topic = ANY (?::text[]) AND next_offset IS NOT NULL GROUP BY 1, 2 ORDER BY 2 LIMIT 1000000""";
    private static final String SINKS = "SELECT DISTINCT topic FROM rowlock.sink WHERE topic = ANY (?::text[])";

    private record Highest(String topic, int partition, long offset) {}

    TopicConsumers find(Set<String> topics, boolean isAttached) throws SQLException {
        if (!new SqlRevision(connections, connection).mayHaveConsumers()) {
            return new TopicConsumers(Set.of(), Map.of());
        }
        Object names = topics.toArray(String[]::new);
        Map<String, Map<Integer, Long>> positions = new HashMap<>();
        connections
                .query(
                        connection,
                        POSITIONS,
                        row -> new Highest(row.getString(1), row.getInt(2), row.getLong(3)),
                        names)
                .forEach(each -> positions
                        .computeIfAbsent(each.topic(), any -> new HashMap<>())
                        .put(each.partition(), each.offset()));
        Set<String> consumed = new HashSet<>(positions.keySet());
        consumed.addAll(connections.query(connection, SINKS, row -> row.getString(1), names));
        return new TopicConsumers(consumed, isAttached ? positions : Map.of());
    }
}
