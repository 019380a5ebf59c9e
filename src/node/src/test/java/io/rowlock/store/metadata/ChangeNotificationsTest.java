package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.PollHints;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.store.database.Failover;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses a poll interval longer than any test, so the node learns of changes only from notifications. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(180)
@SafetyTier
class ChangeNotificationsTest {

    private static final String LISTENERS =
            " FROM pg_stat_activity WHERE application_name = 'rowlock-announcements' AND datname = current_database()";

    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final SystemScheduler scheduler = new SystemScheduler("test-scheduler", uncaught::add);
    private final AgroalDataSource dataSource;
    private final Failover failover;
    private final MetadataStore other;
    private final PostgresMetadataStore own;
    private final MetadataCache metadata;
    private final ChangeNotifications announcements;

    @Inject
    ChangeNotificationsTest(
            AgroalDataSource dataSource,
            @DataSource("lease") AgroalDataSource leaseSource,
            @DataSource("announcements") AgroalDataSource announcementSource,
            Failover failover,
            PostgresMetadataStore other) {
        this.dataSource = dataSource;
        this.failover = failover;
        this.other = other;
        this.own = new PostgresMetadataStore(dataSource, leaseSource);
        this.metadata = new MetadataCache(own, new SystemClock(), scheduler, Duration.ofDays(365));
        this.announcements = new ChangeNotifications(announcementSource, failover, scheduler, metadata);
    }

    @BeforeEach
    void listen() throws Exception {
        TestDatabase.empty(dataSource);
        other.allocateProducerIds(1).toCompletableFuture().get();
        metadata.start();
        // The first poll is over then, so that whatever is heard next proves a connection that listens.
        Wait.until("the first poll is done", () -> metadata.image() != MetadataImage.EMPTY);
        announcements.start();
        changeAndHear();
    }

    @AfterEach
    void end() throws Exception {
        metadata.close();
        announcements.close();
        own.close();
        scheduler.close();
        assertThat(uncaught).isEmpty();
    }

    @Test
    void everyChangeOfAnotherNodeIsReceived() throws Exception {
        for (int i = 0; i < 20; i++) {
            changeAndHear();
        }
    }

    @Test
    void changesDuringAndAfterALostConnectionAreReceived() throws Exception {
        assertThat(number("SELECT count(pg_terminate_backend(pid, 60000))" + LISTENERS))
                .isPositive();
        for (int i = 0; i < 5; i++) {
            changeAndHear();
        }
    }

    @Test
    void aFailoverReplacesTheListeningConnection() throws Exception {
        String listening = "SELECT coalesce(max(pid), 0)" + LISTENERS + " AND query ~ '^(LISTEN|SHOW)'";
        long before = Wait.await("a connection listens").until(() -> number(listening), pid -> pid != 0);
        failover.serverIsReadOnly();
        Wait.until("it is closed", () -> number("SELECT count(*)" + LISTENERS + " AND pid = " + before) == 0);
        changeAndHear();
    }

    @Test
    void aChangedSlotIsAnnounced() throws Exception {
        PollHints hints = metadata.hints();
        hints.onRenewal(new PollHints.Renewal(1, false, PollHints.NONE));
        Wait.until("earlier changes are consumed", () -> !hints.takeSlotChange());
        TestDatabase.run(dataSource, "UPDATE rowlock.coordinator_slot SET epoch = epoch + 1 WHERE slot = 3");
        Wait.until("the change is announced", hints::takeSlotChange);
    }

    @Test
    void noConnectionIsLeftBehind() throws Exception {
        announcements.close();
        Wait.until("no connection listens", () -> number("SELECT count(*)" + LISTENERS) == 0);
    }

    private void changeAndHear() throws Exception {
        other.allocateProducerIds(1).toCompletableFuture().get();
        long version = number("SELECT metadata_version FROM rowlock.cluster");
        // Not awaitVersion, which would ask by itself.
        Wait.until(
                "version " + version + " is announced", () -> metadata.image().version() >= version);
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(TestDatabase.ask(dataSource, query));
    }
}
