package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.rules.BucketRestoreRules;
import io.rowlock.broker.cluster.store.WritePriority;
import io.rowlock.store.jdbc.DatabaseContents;
import io.rowlock.store.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL with which {@code rowlock restore} turns an unused database into a new cluster. */
public final class ClusterRestore {

    private static final String HAS_ENTRIES = "SELECT 1 WHERE to_regclass('rowlock.entry') IS NOT NULL";

    /** The expression is that of the first migration. */
    private static final String NEW_CLUSTER_ID = """
            UPDATE rowlock.cluster
            SET cluster_id = regexp_replace(translate(rtrim(encode(uuid_send(gen_random_uuid()), 'base64'), '='), '+/', '-_'), '^-', 'A')
            RETURNING cluster_id
            """;

    private ClusterRestore() {}

    /** Null unless a restore has begun in this database. Works on every schema version, and without a schema. */
    public static @Nullable RestoreOrigin origin(Connection connection) throws SQLException {
        List<RestoreOrigin> found = Sql.on(
                connection,
                sql -> sql.listUnprepared(HAS_ENTRIES, row -> true).isEmpty()
                        ? List.of()
                        : sql.listUnprepared(
                                "SELECT value FROM rowlock.entry WHERE kind = '" + RestoreOrigin.STORED.name() + "'",
                                row -> RestoreOrigin.decode(
                                        List.of((String[]) row.getArray(1).getArray()))));
        return found.isEmpty() ? null : found.get(0);
    }

    /** Whether no node has ever registered, and no rebuild has begun. Works on every schema version, and without a schema. */
    public static boolean isUnused(Connection connection) throws SQLException {
        DatabaseContents database = DatabaseContents.read(connection);
        return database.clusterId() == null
                || (database.topics() == 0
                        && !database.rebuilding()
                        && Sql.on(
                                connection,
                                sql -> sql.exists("SELECT 1 FROM rowlock.cluster WHERE last_broker_epoch = 0")));
    }

    /** Gives the cluster a new id, and returns it. To be called {@linkplain ClusterRebuild#underLock under the lock}. */
    public static String begin(Connection connection, RestoreOrigin origin) {
        Sql sql = new Sql(connection);
        ClusterLock.transact(sql, WritePriority.ELECTION, tx -> {
            BucketRestoreRules.begin(tx, origin);
            return true;
        });
        return sql.single(NEW_CLUSTER_ID, row -> row.getString(1));
    }

    /** Declares that a node will authenticate, so that other nodes enforce ACLs before it has started. To be called under the lock. */
    public static void enforceAcls(Connection connection, int nodeId) {
        ClusterLock.transact(new Sql(connection), WritePriority.ELECTION, tx -> {
            BucketRestoreRules.enforceAcls(tx, nodeId);
            return true;
        });
    }

    /** See {@link BucketRestoreRules#finish}. To be called {@linkplain ClusterRebuild#underLock under the lock}. */
    public static void finish(
            Connection connection,
            MetadataImage image,
            long nextProducerId,
            BackupState backup,
            Map<UUID, Divergence> divergences,
            List<Loss> losses) {
        ClusterLock.transact(new Sql(connection), WritePriority.ELECTION, tx -> {
            BucketRestoreRules.finish(tx, image, nextProducerId, backup, divergences, losses);
            return true;
        });
    }
}
