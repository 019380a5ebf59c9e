package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.store.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the running nodes that lack the {@linkplain FeatureLevels#FLOOR floor}, in the schema of any release. A registration checks
 * that too, under the cluster's lock. By then, however, the migration has removed functions that such nodes call.
 */
public final class OlderNodes {

    private static final String LEASES =
            "SELECT node_id, broker_epoch FROM rowlock.node_lease WHERE lease_until > clock_timestamp() AND node_id <> ?";

    private OlderNodes() {}

    /** @param self the starting node, whose previous process is gone */
    public static SortedSet<Integer> running(Connection connection, int self) throws SQLException {
        return Sql.on(connection, sql -> {
            Map<Integer, Long> epochs = new HashMap<>();
            if (hasTable(sql, "rowlock.node_lease")) {
                sql.forEach(LEASES, row -> epochs.put(row.getInt(1), row.getLong(2)), self);
            }
            // Read after the leases, or a node that registers in between would seem to have declared nothing.
            MetadataEntries entries = !epochs.isEmpty() && hasTable(sql, "rowlock.entry")
                    ? EntryRows.read(sql, Set.of(FeatureLevels.FINALIZED.name(), NodeFeatures.DECLARED.name()))
                    : MetadataEntries.NONE;
            boolean belowFloor = !entries.get(FeatureLevels.FINALIZED).includes(FeatureLevels.FLOOR);
            SortedSet<Integer> older = new TreeSet<>();
            epochs.forEach((id, epoch) -> {
                if (belowFloor
                        && !NodeFeatures.of(id, epoch, entries).supported().includes(FeatureLevels.FLOOR)) {
                    older.add(id);
                }
            });
            return older;
        });
    }

    private static boolean hasTable(Sql sql, String name) {
        return sql.single("SELECT to_regclass(?) IS NOT NULL", row -> row.getBoolean(1), name);
    }
}
