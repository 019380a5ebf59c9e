package io.rowlock.store.schema;

import io.agroal.api.AgroalDataSource;
import io.rowlock.sql.InstallScript;
import io.rowlock.store.database.DirectConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/**
 * Migrates the schema over dedicated connections without timeouts. A migration's duration depends on the data, and
 * Flyway holds a lock in an idle transaction meanwhile. The timeouts of the node's other connections would abort both.
 *
 * <p>Migrations are recorded in two history tables, so that older nodes can restart during a rolling upgrade. The first release
 * refuses to start if Flyway's default table lists a migration that it does not know. That table therefore ends with the first
 * release's last migration. Later ones go into a second table, in which a node ignores migrations newer than its own.
 */
public final class SchemaMigration {

    /** Inspects the database before the migration writes to it, and throws {@code StartupException} if it is the wrong one. */
    public interface Precondition {
        void check(Connection connection) throws SQLException;
    }

    private static final System.Logger LOG = System.getLogger(SchemaMigration.class.getName());

    /** A statement that waits to alter a table blocks all later users of it, including lease renewals. */
    private static final String LOCK_TIMEOUT = "1s";

    private static final String LAST_OF_FIRST_HISTORY = "16";

    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private final AgroalDataSource limited;
    private final Flyway flyway;
    private final Precondition precondition;
    private final Callback announcement = new Announcement();

    /**
     * @param limited provides the connection settings
     * @param flyway provides the migrations
     */
    public SchemaMigration(AgroalDataSource limited, Flyway flyway, Precondition precondition) {
        this.limited = limited;
        this.flyway = flyway;
        this.precondition = precondition;
    }

    /**
     * Waits for concurrent migrations of other nodes, then applies the remaining ones.
     *
     * @throws FlywayException if a migration failed and was rolled back. {@link #isLockTimeout} tells whether to retry
     */
    public void run() throws SQLException {
        try (Connection connection = limited.getConnection()) {
            precondition.check(connection);
            if (MigrationHistory.isCurrent(connection, flyway.getConfiguration())
                    && !ClusterFunctions.areOutdated(connection)) {
                return;
            }
        }
        try (AgroalDataSource unlimited = DirectConnections.withoutTimeouts(limited, LOCK_TIMEOUT)) {
            configure(unlimited).target(LAST_OF_FIRST_HISTORY).load().migrate();
            configure(unlimited)
                    .table(MigrationHistory.SECOND_TABLE)
                    .baselineOnMigrate(true)
                    .baselineVersion(LAST_OF_FIRST_HISTORY)
                    .ignoreMigrationPatterns("*:future")
                    .load()
                    .migrate();
            if ("rowlock".equals(flyway.getConfiguration().getDefaultSchema())) {
                try (Connection connection = unlimited.getConnection()) {
                    ClusterFunctions.install(connection);
                }
            }
        }
    }

    private FluentConfiguration configure(DataSource dataSource) {
        return Flyway.configure(flyway.getConfiguration().getClassLoader())
                .configuration(flyway.getConfiguration())
                .dataSource(dataSource)
                .placeholders(parts())
                .lockRetryCount(-1)
                .callbacks(announcement);
    }

    /**
     * What the migrations insert. A migration's checksum does not cover these files, but their tables and views must never change. They
     * define only the functions that a view, a trigger or a grant needs, because {@link ClusterFunctions} installs all afterwards.
     */
    private static Map<String, String> parts() {
        Map<String, String> parts = new HashMap<>(Map.of(
                "tables-3", InstallScript.part("tables/tables-3"), "tables-5", InstallScript.part("tables/tables-5")));
        Stream.of(
                        "outbox-1",
                        "outbox-2",
                        "outbox-4",
                        "schedule-1",
                        "sink-1",
                        "table-1",
                        "columns-1",
                        "outbox-5",
                        "table-2",
                        "position-3",
                        "inbox-1",
                        "table-4")
                .forEach(name -> parts.put(name, InstallScript.part("/db/part/" + name)));
        Stream.of("inbox-2", "outbox-3", "position-rules-1", "position-rules-2", "schedule-2", "sink-2", "table-3")
                .forEach(name -> parts.put(name, "-- This part has only functions."));
        return parts;
    }

    /** Whether the migration failed only because of a lock timeout. */
    public static boolean isLockTimeout(FlywayException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && LOCK_NOT_AVAILABLE.equals(sql.getSQLState())) {
                return true;
            }
        }
        return false;
    }

    /** Logs the start of a migration once, so that a long one is not mistaken for a hang. */
    private static final class Announcement implements Callback {

        private boolean made;

        @Override
        public boolean supports(Event event, Context context) {
            return event == Event.BEFORE_EACH_MIGRATE && !made;
        }

        @Override
        public boolean canHandleInTransaction(Event event, Context context) {
            return true;
        }

        @Override
        public void handle(Event event, Context context) {
            made = true;
            LOG.log(
                    System.Logger.Level.INFO,
                    "Migrating the PostgreSQL schema, starting with version {0}: this may take a while",
                    context.getMigrationInfo().getVersion());
        }

        @Override
        public String getCallbackName() {
            return "announcement";
        }
    }
}
