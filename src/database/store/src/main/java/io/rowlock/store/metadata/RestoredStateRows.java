package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.rollcall.RollCallCheck;
import io.rowlock.broker.cluster.rules.MetadataReader;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.store.jdbc.Sql;
import java.time.OffsetDateTime;
import java.util.List;

/**
 * Reads how old a restored database is, and which groups it has rolled back. The queries read a limited number of rows,
 * because a timeout would prevent the recovery.
 */
final class RestoredStateRows {

    /** Renewals and offset commits continue on the restored server, so only those from before its start count. */
    private static final String LAST_WRITE = """
            SELECT greatest(
                (SELECT max(changed_at) FROM rowlock.change),
                (SELECT max(renewed_at) FROM rowlock.node_lease WHERE renewed_at < pg_postmaster_start_time()),
                (SELECT max(committed_at) FROM (SELECT committed_at FROM rowlock.committed_offset LIMIT 500000) AS offsets
                 WHERE committed_at < pg_postmaster_start_time()))
            """;

    private static final String GROUPS = """
            SELECT group_id
            FROM (
                (SELECT group_id, committed_at FROM rowlock.committed_offset LIMIT 500000)
                UNION ALL
                (SELECT group_id, updated_at FROM rowlock.share_partition LIMIT 500000)
            ) AS progress
            GROUP BY group_id ORDER BY max(committed_at) DESC, group_id
            """;

    private RestoredStateRows() {}

    static MetadataReader.LostPeriod lostPeriod(Sql sql) {
        RollCallCheck call = StoreCheck.read(sql, null, List.of()).rollCall();
        if (!call.blocksChanges()) {
            // Without a roll call, the latest change may date from after the restore.
            return new MetadataReader.LostPeriod(null, call.now());
        }
        boolean justPromoted = call.isNew()
                && call.wasStandby()
                && call.stored().incarnation().origin().equals(call.current().origin());
        return sql.single(justPromoted ? "SELECT pg_last_xact_replay_timestamp()" : LAST_WRITE, row -> {
            OffsetDateTime from = row.getObject(1, OffsetDateTime.class);
            return new MetadataReader.LostPeriod(from == null ? null : from.toInstant(), call.now());
        });
    }

    static List<String> groupsWithOffsets(Sql sql) {
        return sql.list(GROUPS, row -> StoredText.decodeGroupId(row.getString(1)));
    }
}
