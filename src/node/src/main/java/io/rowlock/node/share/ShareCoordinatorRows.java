package io.rowlock.node.share;

import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupWriteValidator;
import io.rowlock.broker.group.store.SharePartitionKey;
import io.rowlock.node.group.SlotRows;
import io.rowlock.node.group.UnnestColumns;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL with which a coordinator creates, resets and deletes share-partitions. Each method returns the lost slots. */
final class ShareCoordinatorRows {
    /** The lock on the topic turns a concurrent deletion into a skipped row, instead of a foreign key violation. */
    private static final String INSERT = SlotRows.OWNED + """
            , inserted AS (
                INSERT INTO rowlock.share_partition (group_id, topic_id, partition_index, start_offset)
                SELECT group_id, topic_id, partition_index, start_offset
                FROM unnest(?::smallint[], ?::text[], ?::uuid[], ?::integer[], ?::bigint[])
                    AS k (slot, group_id, topic_id, partition_index, start_offset)
                JOIN owned USING (slot)
                JOIN rowlock.topic AS t USING (topic_id)
                ORDER BY group_id, topic_id, partition_index
                FOR KEY SHARE OF t
                ON CONFLICT (group_id, topic_id, partition_index) %s
            )
            SELECT slot FROM owned
            """;

    private static final String INITIALIZE = INSERT.formatted("DO NOTHING");

    private static final String RESET = INSERT.formatted("""
            DO UPDATE SET start_offset = excluded.start_offset, state_epoch = DEFAULT, write_number = DEFAULT,
                log_epoch = DEFAULT, ranges = DEFAULT, completed_count = DEFAULT, updated_at = DEFAULT
            """);

    private static final String DELETE = SlotRows.OWNED + """
            , deleted AS (
                DELETE FROM rowlock.share_partition AS s
                USING unnest(?::smallint[], ?::text[]) AS k (slot, group_id)
                JOIN owned USING (slot)
                WHERE s.group_id = k.group_id AND (? OR s.topic_id = ANY (?::uuid[]))
            )
            SELECT slot FROM owned
            """;

    private ShareCoordinatorRows() {}

    static Set<Integer> initialize(Connection connection, Map<Integer, Long> held, Map<SharePartitionKey, Long> offsets)
            throws SQLException {
        return insert(connection, INITIALIZE, held, offsets);
    }

    static Set<Integer> reset(Connection connection, Map<Integer, Long> held, Map<SharePartitionKey, Long> offsets)
            throws SQLException {
        return insert(connection, RESET, held, offsets);
    }

    private static Set<Integer> insert(
            Connection connection, String sql, Map<Integer, Long> held, Map<SharePartitionKey, Long> offsets)
            throws SQLException {
        Set<SharePartitionKey> keys = offsets.keySet();
        keys.forEach(key -> GroupWriteValidator.checkGroup(held, key.groupId()));
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            SlotRows.bindAll(
                    insert, held, UnnestColumns.shorts(keys, key -> GroupSlots.of(key.groupId(), held.keySet())));
            ShareStateRows.bindKeys(insert, 4, keys);
            insert.setObject(7, UnnestColumns.longs(offsets.entrySet(), Map.Entry::getValue));
            return SlotRows.executeAndGetLost(insert, held);
        }
    }

    /** @param topicIds null for all topics */
    static Set<Integer> delete(
            Connection connection, Map<Integer, Long> held, Set<String> groupIds, @Nullable Set<UUID> topicIds)
            throws SQLException {
        groupIds.forEach(id -> GroupWriteValidator.checkGroup(held, id));
        try (PreparedStatement delete = connection.prepareStatement(DELETE)) {
            SlotRows.bindAll(
                    delete,
                    held,
                    UnnestColumns.shorts(groupIds, id -> GroupSlots.of(id, held.keySet())),
                    UnnestColumns.groupIds(groupIds, id -> id),
                    topicIds == null,
                    topicIds == null ? new UUID[0] : topicIds.toArray(UUID[]::new));
            return SlotRows.executeAndGetLost(delete, held);
        }
    }
}
