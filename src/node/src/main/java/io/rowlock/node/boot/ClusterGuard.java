package io.rowlock.node.boot;

import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.log.check.LogFormats;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.ports.Disk;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.store.jdbc.DatabaseContents;
import io.rowlock.store.metadata.ClusterRestore;
import io.rowlock.store.metadata.OlderNodes;
import io.rowlock.store.schema.SchemaMigration;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Stops the start of a node whose database does not hold the cluster of its data directory, or in which nodes run that are too
 * old, before anything is written to that database. Only a new data directory may initialize an empty one.
 *
 * @param clusterId null if the directory names no cluster
 * @param used whether the directory belongs to a cluster: it names one, or it holds partitions
 */
record ClusterGuard(Path directory, int nodeId, @Nullable String clusterId, boolean used)
        implements SchemaMigration.Precondition {

    /** @param seen the newest metadata version that the directory has recorded */
    static ClusterGuard of(Disk disk, Path directory, int nodeId, @Nullable TimelinePosition seen) throws IOException {
        DirectoryOwner owner = DirectoryOwner.read(disk, directory);
        String clusterId = seen != null ? seen.clusterId() : owner != null ? owner.clusterId() : null;
        return new ClusterGuard(directory, nodeId, clusterId, clusterId != null || holdsPartitions(disk, directory));
    }

    private static boolean holdsPartitions(Disk disk, Path directory) throws IOException {
        for (String name : disk.list(directory)) {
            if (LogFormats.partitionOf(name) != null
                    && disk.exists(directory.resolve(name).resolve(LogFormats.METADATA))) {
                return true;
            }
        }
        return false;
    }

    /** To be called before the embedded PostgreSQL is launched, which would create a database. */
    void checkEmbedded() {
        if (used && !EmbeddedPostgres.existsIn(directory)) {
            throw rejected(
                    "no database is configured and the directory has no embedded PostgreSQL",
                    DatabaseContents.REMEDIES);
        }
    }

    @Override
    public void check(Connection connection) throws SQLException {
        DatabaseContents database = DatabaseContents.read(connection);
        RestoreOrigin origin = database.topics() == 0 ? ClusterRestore.origin(connection) : null;
        if (origin != null && !origin.finished()) {
            throw new StartupException(
                    ExitCode.DATABASE,
                    "A restore into the database is incomplete: repeat the command 'restore', and then start the nodes.");
        }
        check(database);
        SortedSet<Integer> older = OlderNodes.running(connection, nodeId);
        if (!older.isEmpty()) {
            throw new StartupException(ExitCode.DATABASE, new RegistrationResult.OlderNodesRunning(older).advice());
        }
        // The node would report empty logs, and a replica that lacks acknowledged records could be elected.
        if (!used && database.topics() > 0 && DatabaseContents.awaitsDirectoryOf(connection, nodeId)) {
            throw new StartupException(
                    ExitCode.DATA_DIRECTORY,
                    "The data directory " + directory + " is new, but the recovery after a rebuild or restore waits for"
                            + " the records of node " + nodeId
                            + ": mount that node's volume, or give up its records with"
                            + " SELECT rowlock.go_on_without(" + nodeId + ").");
        }
    }

    void check(DatabaseContents database) {
        // With topics, a backup was restored over an incomplete rebuild.
        if (database.rebuilding() && database.topics() == 0) {
            throw new StartupException(
                    ExitCode.DATABASE,
                    "A rebuild of the database is incomplete: run the command 'rebuild' on each remaining node, and"
                            + " then start the nodes.");
        }
        String found = database.clusterId();
        if (!used || (found != null && found.equals(clusterId))) {
            return;
        }
        if (found == null) {
            throw rejected("the database is empty", DatabaseContents.REMEDIES);
        }
        if (database.topics() == 0) {
            throw rejected("the database holds cluster " + found + ", which has no topics", DatabaseContents.REMEDIES);
        }
        if (clusterId != null) {
            throw rejected(
                    "the database holds another cluster, " + found,
                    "correct quarkus.datasource.jdbc.url, or set a new rowlock.data-dir to join that cluster.");
        }
    }

    private StartupException rejected(String problem, String cures) {
        String owner = clusterId == null ? "holds partitions" : "belongs to cluster " + clusterId;
        return new StartupException(
                ExitCode.DATABASE, "The data directory " + directory + " " + owner + ", but " + problem + ": " + cures);
    }
}
