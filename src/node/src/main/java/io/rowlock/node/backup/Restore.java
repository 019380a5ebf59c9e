package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectKeys;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.node.backup.BackupException.Subject;
import io.rowlock.node.rebuild.Rebuild;
import io.rowlock.node.registry.RegistryRestore;
import io.rowlock.ports.Clock;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.store.group.SavedOffsetRows;
import io.rowlock.store.jdbc.DatabaseContents;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.metadata.ClusterRebuild;
import io.rowlock.store.metadata.ClusterRestore;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * One run of the restore command. The first transaction records the chosen backup and a new cluster id. The objects are then copied,
 * and the second transaction writes the cluster. A run that is killed in between can be repeated.
 */
public final class Restore {

    private static final String USE_AN_EMPTY_DATABASE =
            "set quarkus.datasource.jdbc.url to an empty database, or rowlock.data-dir to an empty directory for the embedded PostgreSQL.";

    /** A database before the restore. The components are null if no restore has begun in it. */
    private record State(
            @Nullable String clusterId, @Nullable RestoreOrigin origin) {}

    private final BackupSource source;
    private final ObjectStore target;
    private final RestoreOptions options;
    private final RestoreGuards guards;
    private final Clock clock;
    private final PrintWriter out;

    /** @param source is only read */
    public Restore(
            ObjectStore source,
            ObjectStore target,
            RestoreOptions options,
            RestoreGuards guards,
            Clock clock,
            PrintWriter out) {
        this.source = new BackupSource(source);
        this.target = target;
        this.options = options;
        this.guards = guards;
        this.clock = clock;
        this.out = out;
    }

    /** Prints the report. Needs no database. */
    public void preview() throws InterruptedException {
        try {
            review(new RestorePlan(source.newest(options, out), options));
            out.println("This was a dry run, and nothing was changed.");
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /**
     * @param dataSource without a limit on the duration of statements
     * @param precondition runs before the first write, unless the restore is already finished
     */
    public void run(DataSource dataSource, Rebuild.Migration migration, Runnable precondition)
            throws SQLException, InterruptedException {
        State state;
        try (Connection connection = dataSource.getConnection()) {
            state = read(connection);
        }
        RestoreOrigin begun = state.origin();
        if (begun != null && begun.finished()) {
            out.println("The database already holds cluster " + state.clusterId() + ", restored from manifest "
                    + begun.manifest().number() + " of cluster " + begun.clusterId()
                    + ". Nothing was changed, and the nodes can start.");
            return;
        }
        precondition.run();
        try {
            RestorePlan plan = new RestorePlan(choose(begun), options);
            review(plan);
            migration.run();
            State claimed = ClusterRebuild.underLock(
                    dataSource,
                    connection -> begin(connection, state, plan.backup().manifest()));
            String clusterId = Objects.requireNonNull(claimed.clusterId());
            RestorePlan copied = copy(plan, clusterId);
            Manifest manifest = writeManifest(copied, clusterId);
            ClusterRebuild.underLock(dataSource, connection -> finish(connection, claimed, copied, manifest));
            out.println("The cluster is restored, with the new id " + clusterId + ".");
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private void review(RestorePlan plan) throws IOException, InterruptedException {
        new RestoreReport(plan, out).print();
        guards.check(
                wasSecured(plan),
                Instant.ofEpochMilli(plan.backup().manifest().recoverableAtMillis()),
                Instant.ofEpochMilli(clock.wallMillis()));
    }

    private static boolean wasSecured(RestorePlan plan) {
        return AuthorizationMode.isEnforced(plan.backup().metadata());
    }

    /** Throws if the database holds anything but this restore, or one that is unfinished. */
    private State read(Connection connection) throws SQLException {
        RestoreOrigin origin = ClusterRestore.origin(connection);
        String clusterId = DatabaseContents.read(connection).clusterId();
        boolean usable =
                (origin != null && origin.finished()) ? options.allows(origin) : ClusterRestore.isUnused(connection);
        if (!usable) {
            throw new BackupException(
                    Subject.DATABASE,
                    "The database holds cluster " + clusterId + ", and a restore never overwrites a cluster: "
                            + USE_AN_EMPTY_DATABASE);
        }
        return new State(origin == null ? null : clusterId, origin);
    }

    private Backup choose(@Nullable RestoreOrigin begun) throws IOException {
        if (begun == null || !options.allows(begun)) {
            return source.newest(options, out);
        }
        Bucket bucket = new Bucket(source.store(), begun.clusterId());
        try {
            Backup backup = Backup.read(bucket, bucket.readManifest(begun.manifest()), options.ignoreDamage());
            out.println("Continuing an interrupted restore.");
            return backup;
        } catch (DamagedObjectException e) {
            throw new BackupException(
                    Subject.BUCKET,
                    "The interrupted restore cannot continue, because " + e.getMessage()
                            + ". Correct --from, or choose another backup with --manifest or --cluster.",
                    e);
        }
    }

    /** Another backup gets another id. The nodes would otherwise adopt a later manifest that the interrupted run has written. */
    private State begin(Connection connection, State before, Manifest manifest) throws SQLException {
        requireUnchanged(connection, before);
        RestoreOrigin origin = new RestoreOrigin(manifest.clusterId(), manifest.id(), false);
        if (origin.equals(before.origin())) {
            return before;
        }
        if (before.clusterId() != null) {
            out.println("Abandoning an interrupted restore of another backup. You can delete its objects below "
                    + new ObjectKeys(before.clusterId()).root() + ".");
        }
        return new State(ClusterRestore.begin(connection, origin), origin);
    }

    private RestorePlan copy(RestorePlan plan, String clusterId) throws IOException, InterruptedException {
        Bucket bucket = new Bucket(target, clusterId);
        out.println("Copying the objects to " + bucket.keys().root() + " in " + target.location() + ".");
        BackupCopy copy = new BackupCopy(plan.backup(), bucket, clock, out);
        List<String> damage = copy.run();
        damage.forEach(out::println);
        if (!damage.isEmpty() && !options.ignoreDamage()) {
            throw new BackupException(
                    Subject.BUCKET,
                    "The restore is incomplete, because objects are damaged or missing: " + damage.size()
                            + ". Put them back and repeat"
                            + " the command, choose an earlier backup with --manifest, or add --ignore-damage.");
        }
        if (!options.ignoreDamage()) {
            return plan;
        }
        out.println("Verifying all records.");
        Backup salvaged = copy.salvage();
        salvaged.losses().stream()
                .skip(plan.backup().losses().size())
                .forEach(loss -> out.println("LOSS " + loss.message()));
        return new RestorePlan(salvaged, options);
    }

    /** Replaces that of an interrupted run, which may have found other damage. No node has read it. */
    private Manifest writeManifest(RestorePlan plan, String clusterId) throws IOException {
        Manifest manifest = plan.manifest(clusterId);
        new Bucket(target, clusterId).write(manifest);
        return manifest;
    }

    private boolean finish(Connection connection, State claimed, RestorePlan plan, Manifest manifest)
            throws SQLException {
        requireUnchanged(connection, claimed);
        ClusterRestore.finish(
                connection,
                plan.image(),
                plan.backup().offsets().nextProducerId(),
                new BackupState(
                        manifest.id(), 0, manifest.recoverableAtMillis(), manifest.bytes(), target.location(), ""),
                plan.divergences(clock.wallMillis()),
                plan.backup().losses());
        if (wasSecured(plan) && guards.authenticates()) {
            ClusterRestore.enforceAcls(connection, options.nodeId());
        }
        Sql sql = new Sql(connection);
        SavedOffsetRows.write(sql, plan.offsets());
        LinkedOffsets.markAsCopies(sql, LinkedOffsets.copiesIn(plan.backup().offsets(), plan.originalTopics()));
        RegistryRestore.write(sql, plan.backup().schemas());
        return true;
    }

    private void requireUnchanged(Connection connection, State expected) throws SQLException {
        if (!read(connection).equals(expected)) {
            throw new BackupException(
                    Subject.DATABASE,
                    "Another restore has changed the database meanwhile: wait for it, and repeat the command.");
        }
    }

    private static BackupException unusable(IOException failure) {
        return new BackupException(
                Subject.BUCKET,
                "The restore failed: " + failure.getMessage() + ". Repeat the command to continue.",
                failure);
    }
}
