package io.rowlock.node.share;

import io.rowlock.broker.group.store.SharePartitionKey;
import io.rowlock.broker.group.store.ShareState;
import io.rowlock.broker.group.store.ShareState.Range;
import io.rowlock.broker.group.store.ShareState.RecordState;
import io.rowlock.broker.group.store.ShareStateStore.Outcome;
import io.rowlock.broker.group.store.ShareStateStore.Stored;
import io.rowlock.broker.group.store.ShareStateStore.Write;
import io.rowlock.broker.group.store.StoredText;
import io.rowlock.node.group.UnnestColumns;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The SQL that reads share-partitions, and with which a leader takes them over and writes them. */
final class ShareStateRows {
    private static final String COLUMNS =
            "s.group_id, s.topic_id, s.partition_index, s.leader_epoch, s.state_epoch, s.start_offset, s.log_epoch, s.ranges";

    private static final String READ_GROUPS =
            "SELECT " + COLUMNS + " FROM rowlock.share_partition AS s WHERE s.group_id = ANY (?::text[])";

    private static final String READ = """
            SELECT %s
            FROM unnest(?::text[], ?::uuid[], ?::integer[]) AS k (group_id, topic_id, partition_index)
            JOIN rowlock.share_partition AS s USING (group_id, topic_id, partition_index)
            """.formatted(COLUMNS);

    /** An update waits for a running write and returns its result, which a read in the same statement would miss. */
    private static final String TAKE_OVER = """
            UPDATE rowlock.share_partition AS s
            SET leader_epoch = greatest(s.leader_epoch, k.leader_epoch),
                state_epoch = CASE WHEN s.leader_epoch > k.leader_epoch THEN s.state_epoch ELSE (random() * 2 ^ 53)::bigint END,
                write_number = CASE WHEN s.leader_epoch > k.leader_epoch THEN s.write_number ELSE 0 END
            FROM unnest(?::text[], ?::uuid[], ?::integer[], ?::integer[]) AS k (group_id, topic_id, partition_index, leader_epoch)
            WHERE (s.group_id, s.topic_id, s.partition_index) = (k.group_id, k.topic_id, k.partition_index)
            RETURNING\s""" + COLUMNS;

    /**
     * Skips locked rows, so that one of them cannot delay the others. Returns the writes that were not applied, and whether
     * their epochs were current when the statement began.
     */
    private static final String WRITE = """
            WITH given AS MATERIALIZED (
                SELECT *
                FROM unnest(
                    ?::text[], ?::uuid[], ?::integer[], ?::integer[], ?::bigint[], ?::bigint[], ?::bigint[], ?::integer[],
                    ?::text[], ?::bigint[])
                WITH ORDINALITY AS w (
                    group_id, topic_id, partition_index, leader_epoch, state_epoch, write_number, start_offset, log_epoch,
                    ranges, completed_count, place)
            ), locked AS MATERIALIZED (
                SELECT w.* FROM given AS w, LATERAL (%1$s FOR NO KEY UPDATE SKIP LOCKED) AS current
            ), written AS (
                UPDATE rowlock.share_partition AS s
                SET write_number = w.write_number, start_offset = w.start_offset, log_epoch = w.log_epoch,
                    ranges = w.ranges::bigint[], completed_count = w.completed_count, updated_at = DEFAULT
                FROM locked AS w
                WHERE (s.group_id, s.topic_id, s.partition_index) = (w.group_id, w.topic_id, w.partition_index)
                RETURNING w.place
            )
            SELECT w.place, EXISTS (%1$s) FROM given AS w WHERE w.place NOT IN (SELECT place FROM written)
            """.formatted("""
            SELECT FROM rowlock.share_partition AS s
            WHERE (s.group_id, s.topic_id, s.partition_index, s.leader_epoch, s.state_epoch)
                = (w.group_id, w.topic_id, w.partition_index, w.leader_epoch, w.state_epoch)
              AND s.write_number <= w.write_number
            """);

    private ShareStateRows() {}

    static List<Stored> readGroups(Connection connection, Set<String> groupIds) throws SQLException {
        try (PreparedStatement read = connection.prepareStatement(READ_GROUPS)) {
            read.setObject(1, UnnestColumns.groupIds(groupIds, id -> id));
            return stored(read);
        }
    }

    static List<Stored> read(Connection connection, Set<SharePartitionKey> keys) throws SQLException {
        try (PreparedStatement read = connection.prepareStatement(READ)) {
            bindKeys(read, 1, keys);
            return stored(read);
        }
    }

    static List<Stored> takeOver(Connection connection, Map<SharePartitionKey, Integer> leaderEpochs)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(TAKE_OVER)) {
            bindKeys(update, 1, leaderEpochs.keySet());
            update.setObject(4, UnnestColumns.ints(leaderEpochs.entrySet(), Map.Entry::getValue));
            return stored(update);
        }
    }

    static List<Outcome> write(Connection connection, List<Write> writes) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(WRITE)) {
            bindKeys(update, 1, writes.stream().map(Write::key).toList());
            update.setObject(4, UnnestColumns.ints(writes, Write::leaderEpoch));
            update.setObject(5, UnnestColumns.longs(writes, Write::stateEpoch));
            update.setObject(6, UnnestColumns.longs(writes, Write::number));
            update.setObject(
                    7, UnnestColumns.longs(writes, write -> write.state().startOffset()));
            update.setObject(
                    8, UnnestColumns.ints(writes, write -> write.state().logEpoch()));
            update.setObject(
                    9,
                    UnnestColumns.texts(
                            writes, write -> arrayLiteral(write.state().ranges())));
            update.setObject(
                    10, UnnestColumns.longs(writes, write -> write.state().completedCount()));
            List<Outcome> outcomes = new ArrayList<>(Collections.nCopies(writes.size(), Outcome.WRITTEN));
            try (ResultSet rows = update.executeQuery()) {
                while (rows.next()) {
                    outcomes.set(rows.getInt(1) - 1, rows.getBoolean(2) ? Outcome.LOCKED : Outcome.FENCED);
                }
            }
            return outcomes;
        }
    }

    /** Binds 3 parameters, starting at {@code first}. */
    static void bindKeys(PreparedStatement statement, int first, Collection<SharePartitionKey> keys)
            throws SQLException {
        statement.setObject(first, UnnestColumns.groupIds(keys, SharePartitionKey::groupId));
        statement.setObject(
                first + 1, keys.stream().map(SharePartitionKey::topicId).toArray(UUID[]::new));
        statement.setObject(first + 2, UnnestColumns.ints(keys, SharePartitionKey::partition));
    }

    /** {@code unnest} flattens nested arrays, so each row's ranges are passed as text. */
    private static String arrayLiteral(List<Range> ranges) {
        return ranges.stream()
                .map(range -> "{" + range.firstOffset() + "," + range.lastOffset() + ","
                        + range.state().id() + "," + range.deliveryCount() + "}")
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static List<Stored> stored(PreparedStatement query) throws SQLException {
        List<Stored> found = new ArrayList<>();
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                SharePartitionKey key = new SharePartitionKey(
                        StoredText.decodeGroupId(rows.getString(1)), rows.getObject(2, UUID.class), rows.getInt(3));
                List<Range> ranges = Arrays.stream((Object[]) rows.getArray(8).getArray())
                        .map(range -> range((Long[]) range))
                        .toList();
                found.add(new Stored(
                        key, rows.getInt(4), rows.getLong(5), new ShareState(rows.getLong(6), rows.getInt(7), ranges)));
            }
        }
        return found;
    }

    private static Range range(Long[] fields) {
        return new Range(fields[0], fields[1], RecordState.of(fields[2].intValue()), fields[3].intValue());
    }
}
