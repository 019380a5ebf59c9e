package io.rowlock.connector.sql;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * The positions of some partitions in an application's database, as they were read at one time.
 *
 * @param isMirrored false in the cluster's database, where the positions are the committed offsets and the maps are empty
 */
record StoredPositions(
        String group,
        boolean isMirrored,
        Map<TopicPartition, OffsetAndMetadata> offsets,
        Map<TopicPartition, Long> versions) {

    /** The metadata of a mirrored commit. An offset without it is an operator's reset. */
    static final String TAG = "rowlock-sql";

    /** The order in which every transaction locks positions. */
    static final Comparator<TopicPartition> LOCK_ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private static final String FUNCTIONS = """
            SELECT to_regproc('rowlock.consume') IS NOT NULL, to_regproc('rowlock.stored_position') IS NOT NULL, current_database()
            """;
    private static final String READ =
            "SELECT next_offset, coalesce(leader_epoch, -1), version FROM rowlock.stored_position(?, ?, ?)";
    private static final String RESET = "SELECT rowlock.reset_position(?, ?, ?, ?, ?)";

    static StoredPositions read(Connection connection, String group, Collection<TopicPartition> partitions)
            throws SQLException {
        if (!isApplicationDatabase(connection)) {
            return new StoredPositions(group, false, Map.of(), Map.of());
        }
        StoredPositions stored = new StoredPositions(group, true, new HashMap<>(), new HashMap<>());
        try (PreparedStatement read = connection.prepareStatement(READ)) {
            for (TopicPartition partition : partitions) {
                bindKey(read, group, partition);
                try (ResultSet row = read.executeQuery()) {
                    if (row.next()) {
                        stored.offsets.put(partition, new OffsetAndMetadata(row.getLong(1), row.getInt(2), TAG));
                        stored.versions.put(partition, row.getLong(3));
                    }
                }
            }
        }
        return stored;
    }

    private static boolean isApplicationDatabase(Connection connection) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(FUNCTIONS);
                ResultSet row = select.executeQuery()) {
            row.next();
            if (!row.getBoolean(1)) {
                throw new SQLException(
                        "Database " + row.getString(3) + " has no function rowlock.consume."
                                + " Install it with the node's command install-sql",
                        "42883");
            }
            return row.getBoolean(2);
        }
    }

    /** Binds parameters 1 to 3. */
    static void bindKey(PreparedStatement call, String group, TopicPartition partition) throws SQLException {
        call.setString(1, group);
        call.setString(2, partition.topic());
        call.setInt(3, partition.partition());
    }

    /**
     * Stores an operator's resets, and returns the positions at which consumption starts. Fails if a position has changed since it was
     * read, because its owner may have stored the same reset and consumed from there.
     *
     * @param committed the group's offsets, fetched after the positions were read
     */
    Map<TopicPartition, OffsetAndMetadata> applyResets(
            Connection connection, Map<TopicPartition, OffsetAndMetadata> committed) throws SQLException {
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>(offsets);
        for (TopicPartition partition :
                committed.keySet().stream().sorted(LOCK_ORDER).toList()) {
            OffsetAndMetadata offset = committed.get(partition);
            if (offset != null && !(offset.metadata().equals(TAG) && offsets.containsKey(partition))) {
                reset(connection, partition, offset.offset());
                starts.put(partition, new OffsetAndMetadata(offset.offset(), -1, TAG));
            }
        }
        return starts;
    }

    private void reset(Connection connection, TopicPartition partition, long offset) throws SQLException {
        try (PreparedStatement reset = connection.prepareStatement(RESET)) {
            bindKey(reset, group, partition);
            reset.setLong(4, offset);
            reset.setLong(5, versions.getOrDefault(partition, 0L));
            try (ResultSet row = reset.executeQuery()) {
                if (!row.next() || !row.getBoolean(1)) {
                    throw new SQLException("The position of " + partition + " changed during its reset", "40001");
                }
            }
        }
    }
}
