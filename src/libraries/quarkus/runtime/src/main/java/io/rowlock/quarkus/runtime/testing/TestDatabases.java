package io.rowlock.quarkus.runtime.testing;

import io.rowlock.client.TopicPartition;
import io.rowlock.connector.cdi.RowlockConnector;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.positions.RelayWakeUps;
import io.rowlock.quarkus.runtime.sql.DevDatabase;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads and changes Rowlock's tables in the datasources of an application under test. The methods block. Thread-safe. */
@Singleton
public class TestDatabases {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String COPIED = """
            SELECT s.topic, p.partition, p.next_offset
            FROM rowlock.sink AS s LEFT JOIN rowlock.sink_position AS p ON p.sink_id = s.id
            WHERE s.active AND s.mode IN ('inbox', 'intake')""";

    private static final String DISCARD = """
            WITH scheduled AS (DELETE FROM rowlock.scheduled), parked AS (DELETE FROM rowlock.outbox_parked),
                received AS (DELETE FROM rowlock.inbox_record), replays AS (DELETE FROM rowlock.position_replay),
                failures AS (DELETE FROM rowlock.position_failure), results AS (DELETE FROM rowlock.cancel_result)
            SELECT topic FROM rowlock.v_outbox_backlog""";

    private static final String ADVANCE = """
            WITH moved AS (UPDATE rowlock.scheduled SET due = due - ?::text::interval RETURNING due)
            SELECT count(*) FROM moved WHERE due <= clock_timestamp()""";

    private final RowlockConnector connector;

    TestDatabases(@Any RowlockConnector connector) {
        this.connector = connector;
    }

    /** Returns the topics with records that the broker has not yet copied to an inbox, or scheduled. */
    public List<String> uncopiedTopics(Function<String, Map<TopicPartition, Long>> endOffsets) {
        List<Object[]> positions = query(COPIED);
        return positions.stream()
                .map(row -> (String) row[0])
                .distinct()
                .filter(topic -> endOffsets.apply(topic).entrySet().stream()
                        .anyMatch(end -> end.getValue() > 0
                                && positions.stream().noneMatch(row -> hasReached(row, end.getKey(), end.getValue()))))
                .toList();
    }

    private static boolean hasReached(Object[] position, TopicPartition partition, long offset) {
        return partition.topic().equals(position[0])
                && position[1] instanceof Number index
                && index.intValue() == partition.partition()
                && ((Number) position[2]).longValue() >= offset;
    }

    /** Deletes the scheduled records, the parked ones and those of inboxes. Returns the topics of the rows that are still to be relayed. */
    public List<String> discardWaitingRecords() {
        List<String> unrelayed =
                query(DISCARD).stream().map(row -> (String) row[0]).toList();
        query(RelayWakeUps.NOTIFY);
        return unrelayed;
    }

    /** Moves each due time forward, and returns the number of records that are then due. */
    public int advanceScheduled(Duration time) {
        int due = query(ADVANCE, time.toString()).stream()
                .mapToInt(row -> ((Number) row[0]).intValue())
                .sum();
        query(RelayWakeUps.NOTIFY);
        return due;
    }

    /** Returns the number of records in a group's inbox, or -1 if the group has none for the topic. */
    public long inboxSize(String group, String topic) {
        return query("SELECT records FROM rowlock.v_inboxes WHERE name = ?", group + "/" + topic).stream()
                .mapToLong(row -> ((Number) row[0]).longValue())
                .findFirst()
                .orElse(-1);
    }

    /** Returns the records that channels retry, and that their partitions wait for. */
    public List<Blockage> blockages() {
        return connector.blockages();
    }

    /** Runs a statement in each database, and returns the rows of all. */
    private List<Object[]> query(String sql, Object... parameters) {
        return DevDatabase.prepared().stream()
                .flatMap(datasource -> connector
                        .database(datasource)
                        .inOwnTransaction(session -> session.query(sql, parameters))
                        .await()
                        .atMost(TIMEOUT)
                        .stream())
                .toList();
    }
}
