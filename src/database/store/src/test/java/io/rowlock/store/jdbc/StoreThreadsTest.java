package io.rowlock.store.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Retries and callbacks for transactions that fail for external reasons. */
@Timeout(180)
@SafetyTier
class StoreThreadsTest {

    @TempDir
    private static Path directory;

    /** Of its own: that of the Quarkus tests runs until the last test of all has ended. */
    private static EmbeddedPostgres postgres;

    @BeforeAll
    static void start() throws InterruptedException {
        postgres = EmbeddedPostgres.launch(directory);
        postgres.awaitReady(Duration.ofMinutes(2));
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    private static Connection connect() throws SQLException {
        return DriverManager.getConnection(postgres.jdbcUrl(), postgres.username(), postgres.password());
    }

    private static int number(Statement statement, String sql) throws SQLException {
        try (ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getInt(1);
        }
    }

    /** As a process that is paused, or a virtual machine that moves: the server ends the session meanwhile. */
    private static void standStill(Statement statement) throws SQLException {
        int session = number(statement, "SELECT pg_backend_pid()");
        statement.execute("SET idle_in_transaction_session_timeout = '10ms'");
        try (Connection other = connect();
                Statement watch = other.createStatement()) {
            Wait.until(
                    "the server ends the session",
                    () -> number(watch, "SELECT count(*) FROM pg_stat_activity WHERE pid = " + session) == 0);
        }
    }

    @Test
    void aTransactionIsRetriedAfterTheIdleTimeout() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        try (StoreThreads threads = new StoreThreads("stood-still", 1, 1, 2, () -> {})) {
            int answer = threads.callOnce(() -> {
                        try (Connection connection = connect();
                                Statement statement = connection.createStatement()) {
                            connection.setAutoCommit(false);
                            if (attempts.incrementAndGet() == 1) {
                                standStill(statement);
                            }
                            return number(statement, "SELECT 42");
                        }
                    })
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
            assertThat(answer).isEqualTo(42);
        }
        assertThat(attempts).hasValue(2);
    }

    /** As when the server's machine is gone: nothing says so but the time that passes, on each connection that the pool keeps. */
    @Test
    void aSocketTimeoutTriggersTheCallback() throws Exception {
        AtomicInteger silences = new AtomicInteger();
        try (StoreThreads threads = new StoreThreads("silence", 1, 1, 5, silences::incrementAndGet)) {
            CompletionStage<Boolean> answer = threads.call(() -> {
                try (Connection connection = connect();
                        Statement statement = connection.createStatement()) {
                    connection.setNetworkTimeout(Runnable::run, 50);
                    return statement.execute("SELECT pg_sleep(30)");
                }
            });
            assertThat(answer.toCompletableFuture())
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withCauseInstanceOf(MetadataUnavailableException.class);
        }
        assertThat(silences).hasValue(1);
    }
}
