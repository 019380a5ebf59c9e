package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.AlterConfigsResult;
import io.rowlock.broker.cluster.ConfigChange;
import io.rowlock.broker.cluster.ConfigChange.Decision;
import io.rowlock.broker.cluster.ConfigResource;
import io.rowlock.broker.cluster.NewTopic;
import io.rowlock.broker.config.BrokerOverrides;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Changes settings within one transaction, which holds the cluster's lock: nobody else changes any meanwhile. */
final class ConfigRows {

    static final String TOPIC = "topic";

    private static final String BROKER = "broker";
    /** The name of the rows that hold for all nodes. */
    private static final String ALL_NODES = "";

    private static final String BROKER_CONFIGS = "SELECT name, key, value FROM rowlock.config WHERE kind = 'broker'";

    private static final String TOPIC_CONFIGS = """
            SELECT t.name, t.topic_id, c.key, c.value
            FROM rowlock.topic AS t
            LEFT JOIN rowlock.config AS c ON c.kind = 'topic' AND c.name = t.name
            WHERE t.name = ANY (?)
            """;

    private static final String DELETE = """
            DELETE FROM rowlock.config
            WHERE (kind, name, key) IN (SELECT * FROM unnest(?::text[], ?::text[], ?::text[]))
            """;

    private static final String PUT = """
            INSERT INTO rowlock.config (kind, name, key, value)
            SELECT * FROM unnest(?::text[], ?::text[], ?::text[], ?::text[])
            ON CONFLICT (kind, name, key) DO UPDATE SET value = excluded.value, changed_at = clock_timestamp()
            """;

    private record Key(String kind, String name, String key) {}

    private record TopicState(UUID id, Map<String, String> configs) {}

    private final Connection connection;
    private final ClusterLock cluster;
    private final Set<UUID> topics = new HashSet<>();
    private final Set<ConfigResource> brokers = new HashSet<>();
    private final Map<String, TopicState> topicsByName = new HashMap<>();
    /** Rows to write when all changes are decided. A key is in at most one of the two. */
    private final Map<Key, String> toPut = new HashMap<>();

    private final Set<Key> toDelete = new HashSet<>();
    private BrokerOverrides overrides;

    ConfigRows(Connection connection, ClusterLock cluster) throws SQLException {
        this.connection = connection;
        this.cluster = cluster;
        this.overrides = brokerOverrides(connection);
    }

    /** What is set for brokers. A row whose name is no node id is nobody's. */
    static BrokerOverrides brokerOverrides(Connection connection) throws SQLException {
        Map<String, Map<String, String>> byName = new HashMap<>();
        try (PreparedStatement select = connection.prepareStatement(BROKER_CONFIGS);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                byName.computeIfAbsent(rows.getString(1), name -> new HashMap<>())
                        .put(rows.getString(2), rows.getString(3));
            }
        }
        Map<Integer, Map<String, String>> byNode = new HashMap<>();
        byName.forEach((name, values) -> {
            if (isNodeId(name)) {
                byNode.put(Integer.parseInt(name), values);
            }
        });
        return new BrokerOverrides(byName.getOrDefault(ALL_NODES, Map.of()), byNode);
    }

    /** Whether it is one as {@link #alterBroker} writes it: {@code 07} would take the place of {@code 7}. */
    private static boolean isNodeId(String name) {
        return name.matches("0|[1-9][0-9]{0,9}") && Long.parseLong(name) <= Integer.MAX_VALUE;
    }

    /** Writes the configs of new topics. */
    static void insert(Connection connection, List<NewTopic> topics) throws SQLException {
        Map<Key, String> rows = new HashMap<>();
        for (NewTopic topic : topics) {
            topic.configs().forEach((key, value) -> rows.put(new Key(TOPIC, topic.name(), key), value));
        }
        put(connection, rows);
    }

    List<AlterConfigsResult> alter(List<ConfigChange> changes) throws SQLException {
        readTopics(changes);
        List<AlterConfigsResult> results = new ArrayList<>(changes.size());
        for (ConfigChange change : changes) {
            results.add(
                    change.resource() instanceof ConfigResource.Topic topic
                            ? alterTopic(topic.name(), change.edit())
                            : alterBroker(change));
        }
        if (!topics.isEmpty() || !brokers.isEmpty()) {
            delete(connection, toDelete);
            put(connection, toPut);
            cluster.commit(connection, new ChangedRows().topics(topics).brokerConfigs(!brokers.isEmpty()));
        }
        return results;
    }

    private AlterConfigsResult alterTopic(String name, ConfigChange.Edit edit) {
        TopicState topic = topicsByName.get(name);
        if (topic == null) {
            return new AlterConfigsResult.UnknownTopic();
        }
        Decision decision = edit.decide(topic.configs(), overrides);
        if (decision instanceof Decision.Refuse refusal) {
            return new AlterConfigsResult.Refused(refusal);
        }
        Map<String, String> next = ((Decision.Become) decision).configs();
        if (stage(TOPIC, name, topic.configs(), next)) {
            topicsByName.put(name, new TopicState(topic.id(), next));
            topics.add(topic.id());
        }
        return altered(topics.contains(topic.id()));
    }

    private AlterConfigsResult alterBroker(ConfigChange change) {
        ConfigResource resource = change.resource();
        Map<String, String> current = ConfigResource.brokerConfigs(resource, overrides);
        Decision decision = change.edit().decide(current, overrides);
        if (decision instanceof Decision.Refuse refusal) {
            return new AlterConfigsResult.Refused(refusal);
        }
        Map<String, String> next = ((Decision.Become) decision).configs();
        String name = resource instanceof ConfigResource.Node node ? Integer.toString(node.id()) : ALL_NODES;
        if (stage(BROKER, name, current, next)) {
            overrides = ConfigResource.withBrokerConfigs(resource, overrides, next);
            brokers.add(resource);
        }
        return altered(brokers.contains(resource));
    }

    private AlterConfigsResult altered(boolean now) {
        return new AlterConfigsResult.Altered(now ? cluster.nextVersion() : cluster.version());
    }

    private void readTopics(List<ConfigChange> changes) throws SQLException {
        List<String> names = new ArrayList<>();
        for (ConfigChange change : changes) {
            if (change.resource() instanceof ConfigResource.Topic topic) {
                names.add(topic.name());
            }
        }
        try (PreparedStatement select = connection.prepareStatement(TOPIC_CONFIGS)) {
            select.setArray(1, ClusterLock.array(connection, "text", names));
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    UUID id = rows.getObject(2, UUID.class);
                    TopicState topic = topicsByName.computeIfAbsent(
                            rows.getString(1), name -> new TopicState(id, new HashMap<>()));
                    String key = rows.getString(3);
                    if (key != null) {
                        topic.configs().put(key, rows.getString(4));
                    }
                }
            }
        }
    }

    /** Records the rows that differ; returns whether there are any. */
    private boolean stage(String kind, String name, Map<String, String> current, Map<String, String> next) {
        for (String key : current.keySet()) {
            if (!next.containsKey(key)) {
                Key row = new Key(kind, name, key);
                toPut.remove(row);
                toDelete.add(row);
            }
        }
        next.forEach((key, value) -> {
            if (!value.equals(current.get(key))) {
                Key row = new Key(kind, name, key);
                toDelete.remove(row);
                toPut.put(row, value);
            }
        });
        return !next.equals(current);
    }

    private static void delete(Connection connection, Set<Key> rows) throws SQLException {
        if (!rows.isEmpty()) {
            try (PreparedStatement delete = connection.prepareStatement(DELETE)) {
                bindKeys(connection, delete, rows);
                delete.executeUpdate();
            }
        }
    }

    private static void put(Connection connection, Map<Key, String> rows) throws SQLException {
        if (!rows.isEmpty()) {
            try (PreparedStatement put = connection.prepareStatement(PUT)) {
                bindKeys(connection, put, rows.keySet());
                put.setArray(4, ClusterLock.array(connection, "text", rows.values()));
                put.executeUpdate();
            }
        }
    }

    private static void bindKeys(Connection connection, PreparedStatement statement, Set<Key> rows)
            throws SQLException {
        statement.setArray(1, ClusterLock.array(connection, "text", rows, Key::kind));
        statement.setArray(2, ClusterLock.array(connection, "text", rows, Key::name));
        statement.setArray(3, ClusterLock.array(connection, "text", rows, Key::key));
    }
}
