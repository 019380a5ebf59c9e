package io.rowlock.node.metadata;

import io.rowlock.broker.api.topics.TopicNames;
import io.rowlock.broker.cluster.AddPartitionsResult;
import io.rowlock.broker.cluster.CreateTopicResult;
import io.rowlock.broker.cluster.DeleteTopicResult;
import io.rowlock.broker.cluster.NewPartitions;
import io.rowlock.broker.cluster.NewTopic;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Creates, grows and deletes a batch of topics under the cluster lock. The number of statements does not depend on its size. */
final class TopicRows {

    private static final String FIND = """
            SELECT topic_id, name FROM rowlock.topic WHERE topic_id = ANY (?) OR replace(name, '.', '_') = ANY (?)
            """;

    private static final String INSERT = """
            INSERT INTO rowlock.topic (topic_id, name, internal)
            SELECT * FROM unnest(?::uuid[], ?::text[], ?::boolean[])
            """;

    private static final String DELETE = """
            WITH deleted AS (
                DELETE FROM rowlock.topic WHERE topic_id = ANY (?) RETURNING topic_id, name
            ), configs AS (
                DELETE FROM rowlock.config WHERE kind = 'topic' AND name = ANY (ARRAY(SELECT name FROM deleted))
            )
            SELECT topic_id FROM deleted
            """;

    private static final String COUNT_DEPENDENT_ROWS = """
            SELECT topic_id, count(*)
            FROM (
                SELECT topic_id FROM rowlock.topic_partition
                UNION ALL
                SELECT topic_id FROM rowlock.committed_offset
            ) AS dependent
            WHERE topic_id = ANY (?)
            GROUP BY topic_id
            """;

    private TopicRows() {}

    static List<CreateTopicResult> create(Connection connection, ClusterLock cluster, List<NewTopic> topics)
            throws SQLException {
        Map<UUID, String> existing = find(connection, topics);
        Map<String, String> takenNames = new HashMap<>();
        existing.values().forEach(name -> takenNames.put(TopicNames.collisionKey(name), name));
        Map<UUID, NewTopic> created = new LinkedHashMap<>();
        List<CreateTopicResult> results = new ArrayList<>(topics.size());
        for (NewTopic topic : topics) {
            if (existing.containsKey(topic.id())) {
                results.add(new CreateTopicResult.Created(topic.id(), cluster.version()));
                continue;
            }
            String taken = created.containsKey(topic.id())
                    ? null
                    : takenNames.putIfAbsent(TopicNames.collisionKey(topic.name()), topic.name());
            if (taken == null) {
                created.putIfAbsent(topic.id(), topic);
                results.add(new CreateTopicResult.Created(topic.id(), cluster.nextVersion()));
            } else {
                results.add(new CreateTopicResult.NameTaken(taken));
            }
        }
        if (!created.isEmpty()) {
            insert(connection, cluster, List.copyOf(created.values()));
            cluster.commit(connection, new ChangedRows().topics(created.keySet()));
        }
        return results;
    }

    /** Returns the names, by id, of the topics that have one of these ids or a colliding name. */
    private static Map<UUID, String> find(Connection connection, List<NewTopic> topics) throws SQLException {
        Map<UUID, String> found = new HashMap<>();
        try (PreparedStatement select = connection.prepareStatement(FIND)) {
            select.setArray(1, ClusterLock.array(connection, "uuid", topics, NewTopic::id));
            select.setArray(
                    2, ClusterLock.array(connection, "text", topics, topic -> TopicNames.collisionKey(topic.name())));
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    found.put(rows.getObject(1, UUID.class), rows.getString(2));
                }
            }
        }
        return found;
    }

    private static void insert(Connection connection, ClusterLock cluster, List<NewTopic> topics) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setArray(1, ClusterLock.array(connection, "uuid", topics, NewTopic::id));
            insert.setArray(2, ClusterLock.array(connection, "text", topics, NewTopic::name));
            insert.setArray(3, ClusterLock.array(connection, "boolean", topics, NewTopic::internal));
            insert.executeUpdate();
        }
        ConfigRows.insert(connection, topics);
        PartitionRows.insert(
                connection,
                cluster,
                topics.stream()
                        .map(topic -> new NewPartitions(topic.id(), 0, topic.replicas()))
                        .toList());
    }

    static List<AddPartitionsResult> addPartitions(
            Connection connection, ClusterLock cluster, List<NewPartitions> additions) throws SQLException {
        Map<UUID, Integer> counts = PartitionRows.counts(
                connection, additions.stream().map(NewPartitions::topicId).toList());
        Set<UUID> changed = new HashSet<>();
        List<NewPartitions> accepted = new ArrayList<>();
        List<AddPartitionsResult> results = new ArrayList<>(additions.size());
        for (NewPartitions added : additions) {
            Integer count = counts.get(added.topicId());
            if (count == null) {
                results.add(new AddPartitionsResult.Unknown());
            } else if (count != added.countBefore()) {
                long visible = changed.contains(added.topicId()) ? cluster.nextVersion() : cluster.version();
                results.add(new AddPartitionsResult.CountDiffers(count, visible));
            } else {
                accepted.add(added);
                counts.put(added.topicId(), added.countAfter());
                changed.add(added.topicId());
                results.add(new AddPartitionsResult.Added(cluster.nextVersion()));
            }
        }
        if (!changed.isEmpty()) {
            PartitionRows.insert(connection, cluster, accepted);
            cluster.commit(connection, new ChangedRows().topics(changed));
        }
        return results;
    }

    /** Counts the partitions and committed offsets that a deletion of each topic removes. Needs no lock. */
    static Map<UUID, Integer> countDependentRows(Connection connection, List<UUID> topicIds) throws SQLException {
        return PartitionRows.countByTopic(connection, COUNT_DEPENDENT_ROWS, topicIds);
    }

    static List<DeleteTopicResult> delete(Connection connection, ClusterLock cluster, List<UUID> topicIds)
            throws SQLException {
        Set<UUID> deleted = new HashSet<>();
        try (PreparedStatement delete = connection.prepareStatement(DELETE)) {
            delete.setArray(1, ClusterLock.array(connection, "uuid", topicIds));
            try (ResultSet rows = delete.executeQuery()) {
                while (rows.next()) {
                    deleted.add(rows.getObject(1, UUID.class));
                }
            }
        }
        if (!deleted.isEmpty()) {
            cluster.commit(connection, new ChangedRows().deletedTopics(deleted));
        }
        List<DeleteTopicResult> results = new ArrayList<>(topicIds.size());
        for (UUID id : topicIds) {
            // An id that is listed twice is unknown the second time.
            results.add(
                    deleted.remove(id)
                            ? new DeleteTopicResult.Deleted(cluster.nextVersion())
                            : new DeleteTopicResult.Unknown());
        }
        return results;
    }
}
