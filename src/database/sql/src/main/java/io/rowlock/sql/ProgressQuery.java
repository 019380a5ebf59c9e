package io.rowlock.sql;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Reads the progress of a database's positions and sinks. An offset that belongs to an earlier topic of the same name does not count.
 *
 * @param database the name of the outbox source
 */
record ProgressQuery(Connections connections, Connection connection, String database) {

    private static final String TOPICS = "unnest(?::text[], ?::text[]::uuid[]) AS t (topic, wanted_id)";

    private static final String POSITIONS = """
        SELECT wanted_id, group_id, array_agg(partition_index) FILTER (WHERE counts), array_agg(next_offset) FILTER (WHERE counts),
            floor(extract(epoch FROM max(updated_at)) * 1000)::bigint, sum(count(*)) OVER ()
        FROM (
            SELECT wanted_id, p.*, coalesce(p.topic_id, wanted_id) = wanted_id AND next_offset >= 0 AS counts
            FROM %s JOIN rowlock.consumer_position AS p USING (topic)
            WHERE next_offset IS NOT NULL AND octet_length(group_id) <= 2000 LIMIT ? + 1) AS found
        GROUP BY wanted_id, group_id""".formatted(TOPICS);

    /** A closed inbox continues when it is opened again. Other closed sinks only keep their parked records. */
    private static final String SINKS = """
        SELECT wanted_id, left(name, 500), CASE WHEN mode IN ('latest', 'all') THEN 'table' ELSE mode END, p.partitions, p.offsets,
            s.active, left(coalesce(from_group, name), 2000), records, coalesce(oldest, -1), left(coalesce(dead_letter_topic, ''), 250)
        FROM %s JOIN rowlock.sink AS s USING (topic), LATERAL (
            SELECT coalesce(i.name, s.target_topic, s.target_table::text) AS name, i.from_group, i.dead_letter_topic, r.*
            FROM (SELECT count(*) AS records, min(record_millis) FILTER (WHERE record_millis >= 0) AS oldest
                FROM rowlock.inbox_record WHERE sink_id = s.id) AS r
            LEFT JOIN rowlock.inbox AS i ON i.sink_id = s.id) AS target, LATERAL (
            SELECT array_agg(partition) AS partitions, array_agg(next_offset) AS offsets
            FROM (SELECT * FROM rowlock.sink_position WHERE sink_id = s.id AND s.topic_id = wanted_id AND next_offset >= 0 LIMIT 100000) AS limited) AS p
        WHERE name IS NOT NULL AND (s.active AND mode IN ('intake', 'latest', 'all') OR mode = 'inbox')
        ORDER BY s.id LIMIT 1000""".formatted(TOPICS);

    /** @param isAttached the coordinators' store reads the positions of the cluster's database */
    List<ConsumerProgress> read(List<TopicInfo> topics, boolean isAttached) throws SQLException {
        if (!new SqlRevision(connections, connection).mayHaveConsumers()) {
            return List.of();
        }
        String[] names = topics.stream().map(TopicInfo::name).toArray(String[]::new);
        String[] ids = topics.stream().map(topic -> topic.id().toString()).toArray(String[]::new);
        List<ConsumerProgress> found = new ArrayList<>();
        if (isAttached) {
            found.addAll(
                    connections.query(connection, POSITIONS, this::position, names, ids, ConsumerProgress.OFFSETS_MAX));
        }
        found.addAll(connections.query(connection, SINKS, this::sink, names, ids));
        return found;
    }

    private ConsumerProgress position(ResultSet row) throws SQLException {
        ProgressColumns.checkSize(row.getLong(6));
        return ConsumerProgress.of(
                id(row, ConsumerKind.POSITION), ProgressColumns.offsets(row, 3), false, row.getLong(5), 0);
    }

    private ConsumerProgress sink(ResultSet row) throws SQLException {
        return new ConsumerProgress(
                id(row, ConsumerKind.of(row.getString(3))),
                row.getString(7),
                ProgressColumns.offsets(row, 4),
                row.getBoolean(6),
                -1,
                0,
                new ConsumerProgress.Waiting(row.getLong(8), row.getLong(9)),
                row.getString(10));
    }

    private ConsumerId id(ResultSet row, ConsumerKind kind) throws SQLException {
        return new ConsumerId(row.getObject(1, UUID.class), row.getString(2), kind, database);
    }
}
