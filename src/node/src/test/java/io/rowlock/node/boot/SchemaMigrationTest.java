package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.store.database.Pools;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.store.schema.SchemaMigration;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

@Timeout(600)
@SafetyTier
class SchemaMigrationTest {

    @TempDir
    static Path directory;

    private static EmbeddedPostgres postgres;
    private static AgroalDataSource limited;
    /** For what the test itself asks: a slow disk takes longer than those limits. */
    private static PGSimpleDataSource unlimited;

    private static SystemScheduler scheduler;

    @TempDir
    Path migrations;

    @BeforeAll
    static void startPostgres() throws InterruptedException, SQLException {
        scheduler = new SystemScheduler("test-scheduler", thrown -> {
            throw new AssertionError(thrown);
        });
        postgres = EmbeddedPostgres.launch(directory);
        postgres.awaitReady(Duration.ofMinutes(5));
        unlimited = new PGSimpleDataSource();
        unlimited.setUrl(postgres.jdbcUrl());
        unlimited.setUser(postgres.username());
        unlimited.setPassword(postgres.password());
        // The limits are a tenth of those of a node.
        limited = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(pool -> pool.maxSize(4)
                        .connectionFactoryConfiguration(factory -> factory.jdbcUrl(postgres.jdbcUrl())
                                .principal(new NamePrincipal(postgres.username()))
                                .credential(new SimplePassword(postgres.password()))
                                .jdbcProperty("socketTimeout", "1")
                                .jdbcProperty(
                                        "options",
                                        "-c statement_timeout=1s -c idle_in_transaction_session_timeout=500ms"))));
    }

    @BeforeEach
    void writeTheLastMigrationOfTheFirstRelease() throws IOException {
        write("V16__released.sql", "CREATE TABLE released (id int)");
    }

    @AfterAll
    static void stopPostgres() {
        scheduler.close();
        limited.close();
        postgres.close();
    }

    private SchemaMigration migration(String schema, String sql) throws IOException {
        write("V1__one.sql", sql);
        return migration(schema);
    }

    private void write(String file, String sql) throws IOException {
        Files.writeString(migrations.resolve(file), sql);
    }

    private SchemaMigration migration(String schema) {
        return new SchemaMigration(limited, flyway(schema), connection -> {});
    }

    /** As Quarkus configures it: a migration in the history that is not among the files is an error. */
    private Flyway flyway(String schema) {
        return Flyway.configure()
                .dataSource(unlimited)
                .schemas(schema)
                .locations("filesystem:" + migrations)
                .ignoreMigrationPatterns(new String[0])
                .load();
    }

    private static String versions(String table) throws SQLException {
        return TestDatabase.ask(
                unlimited,
                "SELECT string_agg(version, ' ' ORDER BY installed_rank) FROM " + table + " WHERE type = 'SQL'");
    }

    @Test
    void theFirstReleaseStartsAfterALaterMigration() throws Exception {
        write("V17__later.sql", "ALTER TABLE released ADD COLUMN later int");
        migration("mixed", "SELECT 1").run();
        assertThat(versions("mixed.flyway_schema_history")).isEqualTo("1 16");
        assertThat(versions("mixed.flyway_schema_history_2")).isEqualTo("17");

        Files.delete(migrations.resolve("V17__later.sql"));
        // The first release migrates with Flyway's default table, and no further options.
        assertThat(flyway("mixed").migrate().migrationsExecuted).isZero();
    }

    @Test
    void aNodeIgnoresMigrationsNewerThanItsOwn() throws Exception {
        write("V17__own.sql", "CREATE TABLE own (id int)");
        write("V18__newer.sql", "CREATE TABLE newer (id int)");
        migration("newer").run();
        for (String unknown : List.of("V18__newer.sql", "V17__own.sql")) {
            Files.delete(migrations.resolve(unknown));
            migration("newer").run();
        }
        assertThat(versions("newer.flyway_schema_history_2")).isEqualTo("17 18");
    }

    @Test
    void anEditedMigrationIsRejected() throws Exception {
        write("V17__later.sql", "CREATE TABLE later (id int)");
        migration("edited").run();
        write("V17__later.sql", "CREATE TABLE later (id bigint)");
        assertThatThrownBy(migration("edited")::run).hasMessageContaining("checksum mismatch");
    }

    @Test
    void nodesThatStartTogetherApplyEachMigrationOnce() throws Exception {
        flyway("together").migrate();
        write("V17__later.sql", "CREATE TABLE later (id int)");
        Callable<Boolean> start = () -> {
            migration("together").run();
            return true;
        };
        ExecutorService nodes = Executors.newCachedThreadPool();
        try {
            for (Future<Boolean> started : nodes.invokeAll(Collections.nCopies(4, start))) {
                started.get();
            }
        } finally {
            nodes.shutdown();
        }
        assertThat(versions("together.flyway_schema_history_2")).isEqualTo("17");
    }

    @Test
    void mayTakeLongerThanAnyOtherStatement() throws Exception {
        migration("slow", "SELECT pg_sleep(2); CREATE TABLE made (id int)").run();
        assertThat(TestDatabase.ask(unlimited, "SELECT count(*) FROM slow.made"))
                .isEqualTo("0");
    }

    @Test
    void doesNotBlockOtherSessionsWhileATableIsLocked() throws Exception {
        TestDatabase.run(unlimited, "CREATE TABLE public.used (id int)");
        SchemaMigration migration = migration("late", "ALTER TABLE public.used ADD COLUMN more int");
        try (Connection user = postgresConnection();
                Statement statement = user.createStatement()) {
            user.setAutoCommit(false);
            statement.execute("SELECT * FROM public.used");
            assertThatThrownBy(migration::run)
                    .asInstanceOf(type(FlywayException.class))
                    .matches(SchemaMigration::isLockTimeout);
            user.rollback();
        }
        migration.run();
        assertThat(TestDatabase.ask(unlimited, "SELECT count(more) FROM public.used"))
                .isEqualTo("0");
    }

    @Test
    void theStartTriesAgainWhenATableIsInUse() throws Exception {
        TestDatabase.run(unlimited, "CREATE TABLE public.busy (id int)");
        DatabaseStep step = new DatabaseStep(
                new StartupWait(new SystemClock(), scheduler, Duration.ofMinutes(8)),
                null,
                postgres.jdbcUrl(),
                new Pools(limited, limited, limited, limited),
                migration("again", "ALTER TABLE public.busy ADD COLUMN more int"));
        CompletableFuture<Void> start;
        try (Connection user = postgresConnection();
                Statement statement = user.createStatement()) {
            user.setAutoCommit(false);
            statement.execute("SELECT * FROM public.busy");
            start = CompletableFuture.runAsync(() -> {
                try {
                    step.start();
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            });
            Set<String> waiting = new HashSet<>();
            Wait.await("a second attempt waits for the table")
                    .failFast(start::isDone)
                    .until(() -> {
                        waiting.add(TestDatabase.ask(
                                unlimited,
                                "SELECT coalesce(max(virtualtransaction), '') FROM pg_locks WHERE NOT granted"));
                        waiting.remove("");
                        return waiting.size() >= 2;
                    });
            user.rollback();
        }
        start.get();
        assertThat(TestDatabase.ask(unlimited, "SELECT count(more) FROM public.busy"))
                .isEqualTo("0");
    }

    @Test
    void theStartTriesAgainWhenAConnectionFails() throws Exception {
        TestDatabase.run(unlimited, "CREATE SEQUENCE public.attempt");
        write("V1__one.sql", "SELECT pg_terminate_backend(pg_backend_pid()) WHERE nextval('public.attempt') = 1");
        AtomicBoolean interrupted = new AtomicBoolean();
        SchemaMigration migration = new SchemaMigration(limited, flyway("cut"), connection -> {
            if (!interrupted.getAndSet(true)) {
                // The driver's error after the pool has interrupted a slow attempt to connect.
                throw new SQLException("Something unusual has occurred to cause the driver to fail.", "99999");
            }
        });
        StartupWait patience = new StartupWait(new SystemClock(), scheduler, Duration.ofMinutes(8));
        new DatabaseStep(patience, null, postgres.jdbcUrl(), new Pools(limited, limited, limited, limited), migration)
                .start();
        assertThat(versions("cut.flyway_schema_history")).isEqualTo("1 16");
        assertThat(TestDatabase.ask(unlimited, "SELECT last_value FROM public.attempt"))
                .isEqualTo("2");
    }

    private static Connection postgresConnection() throws SQLException {
        return DriverManager.getConnection(postgres.jdbcUrl(), postgres.username(), postgres.password());
    }

    @Test
    void aWrongStatementIsNoLock() throws Exception {
        assertThatThrownBy(migration("wrong", "SELECT nothing")::run)
                .asInstanceOf(type(FlywayException.class))
                .matches(failure -> !SchemaMigration.isLockTimeout(failure));
    }
}
