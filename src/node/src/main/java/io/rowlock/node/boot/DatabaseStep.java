package io.rowlock.node.boot;

import io.agroal.api.AgroalDataSource;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.store.database.DatabaseCheck;
import io.rowlock.store.database.DatabaseProblem;
import io.rowlock.store.database.DatabaseUrl;
import io.rowlock.store.database.Pools;
import io.rowlock.store.database.RecordingSocketFactory;
import io.rowlock.store.schema.SchemaMigration;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.Nullable;

/** Connects to PostgreSQL, checks it, and migrates its schema. */
final class DatabaseStep implements Step {

    private static final System.Logger LOG = System.getLogger(DatabaseStep.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** The pause between attempts to alter a locked table, so that the statements queued behind the attempt can run. */
    private static final Duration LOCK_RETRY_PAUSE = Duration.ofSeconds(3);

    private final StartupWait startupWait;
    private final @Nullable EmbeddedPostgresStep embedded;
    private final String url;
    private final Pools pools;
    private final SchemaMigration migration;

    /**
     * @param startupWait limits the wait for an unreachable PostgreSQL, and for tables that other sessions lock
     * @param embedded null for an external PostgreSQL
     */
    DatabaseStep(
            StartupWait startupWait,
            @Nullable EmbeddedPostgresStep embedded,
            String url,
            Pools pools,
            SchemaMigration migration) {
        this.startupWait = startupWait;
        this.embedded = embedded;
        this.url = url;
        this.pools = pools;
        this.migration = migration;
    }

    /** The step for a node's settings. */
    static DatabaseStep of(
            NodeSettings settings,
            @Nullable EmbeddedPostgresStep embedded,
            Clock clock,
            Scheduler scheduler,
            Pools pools,
            SchemaMigration migration) {
        Duration limit = embedded == null ? settings.databaseStartTimeout() : EmbeddedPostgresStep.START_TIMEOUT;
        String url = Objects.requireNonNullElse(
                settings.databaseUrl(), System.getProperty("quarkus.datasource.jdbc.url", ""));
        return new DatabaseStep(new StartupWait(clock, scheduler, limit), embedded, url, pools, migration);
    }

    @Override
    public String name() {
        return "database";
    }

    @Override
    public void start() throws InterruptedException {
        if (connect()) {
            migrate();
        }
    }

    @Override
    public void giveUp() {
        startupWait.giveUp();
        if (embedded != null) {
            embedded.endWait();
        }
    }

    /** Returns false if the wait was cancelled. */
    boolean connect() throws InterruptedException {
        if (embedded != null) {
            embedded.awaitReady();
        }
        return retry(() -> DatabaseCheck.run(pools).forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning)));
    }

    /** The migration opens connections of its own, which can fail like the first one. */
    void migrate() throws InterruptedException {
        retry(this::migrateWhenUnlocked);
    }

    private interface Attempt {
        void run() throws InterruptedException, DatabaseProblem;
    }

    /** Returns false if the wait was cancelled. */
    private boolean retry(Attempt attempt) throws InterruptedException {
        startupWait.begin();
        do {
            try {
                attempt.run();
                return true;
            } catch (DatabaseProblem e) {
                if (!e.isTemporary() || startupWait.isExpired()) {
                    throw unusable(e);
                }
                startupWait.logProgress("Waiting for PostgreSQL: "
                        + RecordingSocketFactory.withLastFailure(String.valueOf(e.getMessage())));
            }
        } while (startupWait.pause(PAUSE));
        return false;
    }

    private void migrateWhenUnlocked() throws InterruptedException, DatabaseProblem {
        boolean waits = false;
        do {
            try {
                migration.run();
                return;
            } catch (SQLException e) {
                throw DatabaseProblem.of(e);
            } catch (FlywayException e) {
                if (!SchemaMigration.isLockTimeout(e)) {
                    throwIfTemporary(e);
                    throw notMigrated(
                            e,
                            "Grant the user the privilege to create it, or start the Rowlock version that created it.");
                }
                if (!waits) {
                    startupWait.begin();
                    waits = true;
                }
                if (startupWait.isExpired()) {
                    throw notMigrated(
                            e,
                            "Another session locks a table that the migration changes: find"
                                    + " it in pg_locks, and start the node again.");
                }
                startupWait.logProgress("The schema migration is waiting for a table that another session locks.");
            }
        } while (startupWait.pause(LOCK_RETRY_PAUSE));
    }

    private static void throwIfTemporary(FlywayException failure) throws DatabaseProblem {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && DatabaseProblem.of(sql).isTemporary()) {
                throw DatabaseProblem.of(sql);
            }
        }
    }

    private StartupException notMigrated(FlywayException e, String advice) {
        return new StartupException(
                ExitCode.DATABASE,
                "The schema 'rowlock' in PostgreSQL at " + DatabaseUrl.withoutSecrets(url) + " cannot be migrated: "
                        + firstLine(e) + " " + advice,
                e);
    }

    StartupException unusable(DatabaseProblem problem) {
        String message = embedded == null
                ? "PostgreSQL at " + DatabaseUrl.withoutSecrets(url) + " cannot be used: " + problem.getMessage() + " "
                        + problem.advice()
                : "The embedded PostgreSQL cannot be used: " + problem.getMessage()
                        + " See its log in postgresql/log in the data directory.";
        return new StartupException(ExitCode.DATABASE, message, problem);
    }

    private static String firstLine(Exception e) {
        Throwable deepest = e;
        while (deepest.getCause() != null && deepest.getCause() instanceof SQLException) {
            deepest = deepest.getCause();
        }
        return DatabaseProblem.firstLine(deepest) + ".";
    }

    /** Closes idle connections, so that an embedded server stops without aborting any. */
    @Override
    public void stop() {
        pools.flush(AgroalDataSource.FlushMode.ALL);
    }
}
