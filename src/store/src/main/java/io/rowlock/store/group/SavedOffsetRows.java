package io.rowlock.store.group;

import io.rowlock.store.jdbc.Sql;
import java.util.List;
import java.util.UUID;

/** The SQL that reads the offsets of all groups for a backup. */
public final class SavedOffsetRows {

    /** One statement has one snapshot, and takes no row lock. */
    private static final String READ = """
            SELECT * FROM (
                SELECT CASE WHEN p.group_id IS NULL THEN 'COMMITTED' ELSE 'POSITION' END AS kind,
                    group_id, topic_id, partition_index, o.committed_offset, o.leader_epoch, o.metadata
                FROM rowlock.group_offset AS o
                LEFT JOIN rowlock.current_position AS p USING (group_id, topic_id, partition_index)
                UNION ALL
                SELECT 'SHARE', group_id, topic_id, partition_index, start_offset, -1, '' FROM rowlock.share_partition
            ) AS saved
            ORDER BY group_id COLLATE "C", topic_id, partition_index, kind
            """;

    private SavedOffsetRows() {}

    /** The same rows always come in the same order. */
    public static List<SavedOffset> read(Sql sql) {
        return sql.list(
                READ,
                row -> new SavedOffset(
                        SavedOffset.Kind.valueOf(row.getString(1)),
                        row.getString(2),
                        row.getObject(3, UUID.class),
                        row.getInt(4),
                        row.getLong(5),
                        row.getInt(6),
                        row.getString(7)));
    }
}
