package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.rowlock.positions.Inbox;
import io.rowlock.positions.InboxRecord;
import io.rowlock.positions.InboxReservations;
import io.rowlock.positions.InboxWakeUps;
import io.rowlock.positions.JdbcSession;
import io.rowlock.positions.SqlSession;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** What makes the libraries' workers fast: reservations of several records, and wake-ups. */
@SafetyTier
class InboxWorkersTest extends InboxFixture {

    private void fill(String name, String keys) {
        open(name, "");
        shop.run("SELECT rowlock.produce('%s', key, '') FROM unnest('%s'::text[]) AS key".formatted(name, keys));
        awaitInbox(name, "records", Integer.toString(keys.split(",", -1).length));
    }

    private List<String> reserve(String name) throws SQLException {
        return shop.query("SELECT encode(key, 'escape') FROM rowlock.inbox_reserve_many('" + name + "', 10)");
    }

    private static String takeMany(String name, String rows) {
        return "SELECT rowlock.inbox_take_many('%s', array_agg(id), array_agg(partition), array_agg(record_offset)) FROM %s"
                .formatted(name, rows);
    }

    @Test
    void onlyTheFirstRecordsOfTheirKeysAreReservedAndTakenTogether() throws SQLException {
        fill("many", "{a,a,b,b,c}");
        String reserved = "rowlock.inbox_reserve_many('many', 10)";

        assertThat(shop.query(takeMany("many", reserved))).containsExactly("t");
        awaitInbox("many", "records", "2");
        assertThat(reserve("many")).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void aRecordThatIsNotReservedOrInAnotherInboxIsNotTaken() throws SQLException {
        fill("own", "{a}");
        fill("foreign", "{z}");
        assertThat(shop.query(takeMany("own", "rowlock.inbox_record WHERE key = 'a'")))
                .containsExactly("f");
        assertThat(shop.query(takeMany("own", "rowlock.inbox_reserve('foreign')")))
                .containsExactly("f");

        awaitInbox("own", "records", "1");
        awaitInbox("foreign", "records", "1");
    }

    @Test
    void aRoleWithoutTheInboxsRightIsRejected() {
        fill("closed", "{a}");
        PostgresAccess stranger = OutboxDatabase.withApplication(postgres.access(), shop.owner(), "inbox_stranger")
                .application();

        for (String call :
                List.of("inbox_reserve_many('closed', 2)", "inbox_take_many('closed', '{1}', '{0}', '{0}')")) {
            assertThatThrownBy(() -> OutboxDatabase.run(stranger, "SELECT rowlock." + call))
                    .hasMessageContaining("may not take from");
        }
    }

    @Test
    void aCrashCountsOnlyForTheFirstRecordAndTheOthersThenComeFirst() throws SQLException {
        fill("crashed", "{a,b,c}");
        assertThat(reserve("crashed")).hasSize(3);
        shop.own(
                "UPDATE rowlock.inbox_record SET due = now() FROM rowlock.inbox AS i WHERE i.sink_id = inbox_record.sink_id AND name = 'crashed'");

        assertThat(Wait.await("a record has returned").until(() -> reserve("crashed"), keys -> !keys.isEmpty()))
                .hasSize(1);
        Wait.await("only one attempt has counted").untilAsserted(() -> {
            assertThat(reserve("crashed")).hasSizeLessThan(2);
            assertThat(keys("crashed", "attempts")).containsExactly("1", "0", "0");
        });
    }

    @Test
    void aWorkerThatMeetsASlowRecordReleasesItsOthers() throws SQLException {
        createTopic("slow", 1);
        shop.run(
                "SELECT rowlock.open_inbox('workers/slow', 'slow')",
                "SELECT rowlock.produce('slow', n::text, '') FROM generate_series(1, 9) AS n");
        awaitInbox("workers/slow", "records", "9");
        List<Runnable> timers = new ArrayList<>();
        try (Connection connection = shop.application().connect()) {
            InboxReservations reservations = new InboxReservations(
                    Inbox.of("workers", "slow", name -> null, null),
                    1,
                    timers::add,
                    work -> work.on(sessionOf(connection)));
            List<InboxRecord> reserved = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                reserved.addAll(JdbcSession.run(connection, reservations::reserve));
            }
            assertThat(reservations.add(reserved)).isSameAs(reserved.get(0));

            timers.forEach(Runnable::run);

            assertThat(reservations.next()).isNull();
        }
        assertThat(
                        shop.query(
                                "SELECT count(*) FROM rowlock.inbox_record JOIN rowlock.inbox USING (sink_id) WHERE name = 'workers/slow' AND is_reserved"))
                .containsExactly("1");
    }

    private static SqlSession sessionOf(Connection connection) {
        return assertDoesNotThrow(() -> JdbcSession.run(connection, CompletableFuture::completedFuture));
    }

    @Test
    void aFillWakesAWorkerWhoseConnectionThenReturnsToThePool() {
        createTopic("woken", 1);
        Inbox inbox = Inbox.of("workers", "woken", name -> null, null);
        shop.run("SELECT rowlock.open_inbox('workers/woken', 'woken')");
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(shop.application().url());
        source.setUser(shop.application().user());
        source.setPassword(shop.application().password());
        source.setApplicationName("waiting");

        CompletableFuture<Void> woken = new InboxWakeUps(source, task -> new Thread(task).start()).next(inbox);

        Wait.await("the worker is woken").pollInterval(Duration.ofMillis(300)).until(() -> {
            shop.run("SELECT rowlock.produce('woken', 'k', '')");
            return woken.isDone();
        });
        shop.await("SELECT pid FROM pg_stat_activity WHERE application_name = 'waiting'");
    }
}
