package io.rowlock.node.rebuild;

import io.rowlock.node.rebuild.RebuildException.Subject;
import io.rowlock.store.jdbc.DatabaseContents;
import io.rowlock.store.metadata.ClusterRebuild;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * One run of the rebuild command. It adds its directories to those of earlier runs, and writes the cluster once no node is missing.
 * Both happen in one transaction, so a run can be repeated after a crash, and several can run at once.
 */
public final class Rebuild {

    /** Creates the schema, or brings it up to date. */
    public interface Migration {
        void run() throws InterruptedException;
    }

    private final Directories local;
    private final RebuildOptions options;
    private final PrintWriter out;

    /** @throws RebuildException if the directories do not fit together */
    public Rebuild(List<Inventory> inventories, RebuildOptions options, PrintWriter out) {
        this.local = new Directories(inventories, options);
        this.options = options;
        this.out = out;
        if (local.positions().isEmpty() && options.nodes().isEmpty()) {
            throw new RebuildException(
                    Subject.ARGUMENTS,
                    "The file metadata-seen, which lists the cluster's nodes, is missing: name all of them, as in"
                            + " --nodes=1,2,3.");
        }
    }

    /** Rejects the embedded PostgreSQL for a cluster of several nodes, where the operator has forgotten the database's URL. */
    public void requireSingleNode() {
        if (local.all().size() > 1 || !local.awaitedNodes().isEmpty()) {
            throw new RebuildException(
                    Subject.ARGUMENTS,
                    "The cluster has the nodes " + RebuildReport.join(local.nodes())
                            + ", but no database is configured: set quarkus.datasource.jdbc.url as for the nodes.");
        }
    }

    /** A dry run for a database that does not exist yet. */
    public void preview() {
        preview(local);
    }

    /**
     * Runs against a database.
     *
     * @param dataSource without a limit on the duration of statements
     * @throws RebuildException if the database holds a cluster that is in use; nothing was written then
     */
    public void run(DataSource dataSource, Migration migration) throws SQLException, InterruptedException {
        boolean needed;
        try (Connection connection = dataSource.getConnection()) {
            needed = needsRebuild(connection);
            if (needed && options.dryRun()) {
                preview(allDirectories(connection));
                return;
            }
        }
        Optional<RebuildPlan> plan = Optional.empty();
        if (needed) {
            migration.run();
            // Another run may have changed the database before this one gets the lock.
            plan = ClusterRebuild.underLock(
                    dataSource,
                    connection -> needsRebuild(connection) ? Optional.of(write(connection)) : Optional.empty());
        }
        if (plan.isPresent()) {
            conclude(plan.get(), "The directories were added.", "The database is rebuilt. Start all nodes.");
        } else {
            out.println("The database already holds cluster " + local.clusterId()
                    + ". Nothing was changed, and the nodes can start.");
        }
    }

    /** Returns false if the database holds this cluster, and throws if it holds another one that is in use. */
    private boolean needsRebuild(Connection connection) throws SQLException {
        DatabaseContents database = DatabaseContents.read(connection);
        String found = database.clusterId();
        if (found != null
                && found.equals(local.clusterId())
                && (database.topics() > 0 || ClusterRebuild.hasEnded(connection, local.positions()))) {
            return false;
        }
        if (database.topics() > 0) {
            throw new RebuildException(
                    Subject.DATABASE,
                    "The database holds cluster " + found + " with " + database.topics()
                            + " topics, and a rebuild never"
                            + " overwrites topics: set quarkus.datasource.jdbc.url to an empty database.");
        }
        if (!database.runningNodes().isEmpty()) {
            throw new RebuildException(
                    Subject.DATABASE,
                    "The database holds cluster " + found + ", in which these nodes are running: "
                            + RebuildReport.join(database.runningNodes()) + ". Stop them and wait until their leases"
                            + " expire, or set quarkus.datasource.jdbc.url to an empty database.");
        }
        return true;
    }

    /** The directories of this run and of earlier ones. */
    private Directories allDirectories(Connection connection) throws SQLException {
        return DatabaseContents.read(connection).rebuilding()
                ? local.withEarlier(InventoryTable.read(connection))
                : local;
    }

    private RebuildPlan write(Connection connection) throws SQLException {
        Directories directories = allDirectories(connection);
        RebuildPlan plan = RebuildPlan.of(directories, options.skippedTopics());
        if (!directories.awaitedNodes().isEmpty() || !plan.conflicts().isEmpty()) {
            InventoryTable.write(connection, directories.all());
            return plan;
        }
        String clusterId = directories.clusterId();
        if (clusterId == null) {
            clusterId = Objects.requireNonNull(DatabaseContents.read(connection).clusterId());
        }
        new ClusterRebuild(plan.image(clusterId), directories.positions(), directories.nodes())
                .write(connection, directories.lostNodes());
        InventoryTable.drop(connection);
        return plan;
    }

    private void preview(Directories directories) {
        String unchanged = "This was a dry run, and nothing was changed.";
        conclude(RebuildPlan.of(directories, options.skippedTopics()), unchanged, unchanged);
    }

    private void conclude(RebuildPlan plan, String incomplete, String complete) {
        new RebuildReport(plan, out).print();
        Set<Integer> awaited = plan.directories().awaitedNodes();
        if (!awaited.isEmpty()) {
            out.println(incomplete + " The rebuild needs the directories of these nodes: " + RebuildReport.join(awaited)
                    + ". Run the command there, or name a node whose data is lost with --without-node.");
        } else if (!plan.conflicts().isEmpty()) {
            String conflicts = plan.conflicts().stream()
                    .map(group -> group.stream().map(RebuildReport::identify).collect(Collectors.joining(" and ")))
                    .collect(Collectors.joining("; "));
            throw new RebuildException(
                    Subject.DIRECTORY,
                    "The database is not rebuilt, because these topics share a name or an id: " + conflicts
                            + ". Repeat the command with --skip-topic for each outdated one. Its directories stay on disk.");
        } else {
            out.println(complete);
        }
    }
}
