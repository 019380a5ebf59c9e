package io.rowlock.store.consumer;

import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.store.jdbc.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;

/** Reads and writes {@code rowlock.consumer_status}. Each method runs one statement. */
final class ConsumerStatusRows {

    private static final int MARK_FIELDS = 6;

    private static final String READ = "SELECT * FROM rowlock.consumer_status WHERE topic_id = ANY (?)";

    private static final String WRITE = """
            WITH removed AS (
                DELETE FROM rowlock.consumer_status
                WHERE (topic_id, name, kind, database) IN (SELECT * FROM unnest(?::uuid[], ?::text[], ?::text[], ?::text[]))
            )
            INSERT INTO rowlock.consumer_status
            SELECT topic_id, name, kind, database, group_id, is_named, dead_letter_topic, is_active, running_until, progress_at, rate, lag,
                inbox_records, lag_since, expires_at, retention_percent, beyond_end, lost_records, marks::bigint[]
            FROM unnest(?::uuid[], ?::text[], ?::text[], ?::text[], ?::text[], ?::boolean[], ?::text[], ?::boolean[], ?::bigint[], ?::bigint[],
                    ?::float8[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[], ?::integer[], ?::integer[], ?::bigint[], ?::text[])
                AS given (topic_id, name, kind, database, group_id, is_named, dead_letter_topic, is_active, running_until, progress_at,
                    rate, lag, inbox_records, lag_since, expires_at, retention_percent, beyond_end, lost_records, marks)
            ORDER BY 1, 2, 3, 4
            ON CONFLICT (topic_id, name, kind, database) DO UPDATE
            SET group_id = excluded.group_id, is_named = excluded.is_named, dead_letter_topic = excluded.dead_letter_topic,
                is_active = excluded.is_active, running_until = excluded.running_until, progress_at = excluded.progress_at,
                records_per_second = excluded.records_per_second, lag = excluded.lag, inbox_records = excluded.inbox_records,
                lag_since = excluded.lag_since, expires_at = excluded.expires_at, retention_percent = excluded.retention_percent,
                partitions_beyond_end = excluded.partitions_beyond_end, lost_records = excluded.lost_records, marks = excluded.marks""";

    private static final String PURGE =
            "DELETE FROM rowlock.consumer_status AS c WHERE NOT EXISTS (SELECT FROM rowlock.topic WHERE topic_id = c.topic_id)";

    private ConsumerStatusRows() {}

    static List<ConsumerStatus> read(Sql sql, Set<UUID> topicIds) {
        return sql.list(READ, ConsumerStatusRows::status, Sql.column("uuid", topicIds));
    }

    private static ConsumerStatus status(ResultSet row) throws SQLException {
        return new ConsumerStatus(
                new ConsumerId(
                        row.getObject("topic_id", UUID.class),
                        StoredText.decodeGroupId(row.getString("name")),
                        ConsumerKind.of(row.getString("kind")),
                        row.getString("database")),
                StoredText.decodeGroupId(row.getString("group_id")),
                row.getBoolean("is_named"),
                StoredText.decode(row.getString("dead_letter_topic")),
                new ConsumerStatus.Activity(
                        row.getBoolean("is_active"),
                        row.getLong("running_until"),
                        row.getLong("progress_at"),
                        row.getDouble("records_per_second")),
                new ConsumerStatus.Lag(
                        row.getLong("lag"),
                        row.getLong("inbox_records"),
                        row.getLong("lag_since"),
                        row.getLong("expires_at"),
                        row.getInt("retention_percent"),
                        row.getInt("partitions_beyond_end")),
                marks((Long[]) row.getArray("marks").getArray()));
    }

    private static Map<Integer, ConsumerStatus.Mark> marks(Long[] fields) {
        Map<Integer, ConsumerStatus.Mark> marks = new TreeMap<>();
        for (int at = 0; at < fields.length; at += MARK_FIELDS) {
            marks.put(
                    fields[at].intValue(),
                    new ConsumerStatus.Mark(
                            fields[at + 1], fields[at + 2], fields[at + 3], fields[at + 4], fields[at + 5] == 1));
        }
        return marks;
    }

    private static String marksText(ConsumerStatus status) {
        StringJoiner text = new StringJoiner(",", "{", "}");
        status.marks()
                .forEach((partition, mark) -> text.add(partition + "," + mark.offset() + "," + mark.nextRecord() + ","
                        + mark.waitedMillis() + "," + mark.deletedEnd() + "," + (mark.lost() ? 1 : 0)));
        return text.toString();
    }

    static int write(Sql sql, List<ConsumerStatus> changed, List<ConsumerId> removed) {
        return sql.update(
                WRITE,
                keys(removed),
                keys(changed.stream().map(ConsumerStatus::id).toList()),
                Sql.storedIds(changed, ConsumerStatus::group),
                Sql.column("boolean", changed, ConsumerStatus::named),
                Sql.storedTexts(changed, ConsumerStatus::deadLetterTopic),
                Sql.column("boolean", changed, each -> each.activity().active()),
                Sql.longs(changed, each -> each.activity().runningUntilMillis()),
                Sql.longs(changed, each -> each.activity().progressMillis()),
                Sql.column("float8", changed, each -> each.activity().recordsPerSecond()),
                Sql.longs(changed, each -> each.lag().records()),
                Sql.longs(changed, each -> each.lag().inboxRecords()),
                Sql.longs(changed, each -> each.lag().sinceMillis()),
                Sql.longs(changed, each -> each.lag().expiresAtMillis()),
                Sql.ints(changed, each -> each.lag().retentionPercent()),
                Sql.ints(changed, each -> each.lag().partitionsBeyondEnd()),
                Sql.longs(changed, ConsumerStatus::lostRecords),
                Sql.storedTexts(changed, ConsumerStatusRows::marksText));
    }

    private static Sql.Parameters keys(List<ConsumerId> ids) {
        return Sql.parameters(
                Sql.column("uuid", ids, ConsumerId::topicId),
                Sql.storedIds(ids, ConsumerId::name),
                Sql.storedTexts(ids, id -> id.kind().label()),
                Sql.storedTexts(ids, ConsumerId::database));
    }

    static int purge(Sql sql) {
        return sql.update(PURGE);
    }
}
