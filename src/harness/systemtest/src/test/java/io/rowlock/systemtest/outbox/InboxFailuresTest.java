package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bad record delays only its key, and a valid one uses up no attempts. */
@SafetyTier
class InboxFailuresTest extends InboxFixture {

    private void fill(String name, String settings, int keys) {
        open(name, settings);
        shop.run("SELECT rowlock.produce('" + name + "', n::text, '') FROM generate_series(1, " + keys + ") AS n");
        awaitInbox(name, "records", Integer.toString(keys));
    }

    /** Saves the wait for reservations and delays. */
    private void makeDue(String name) {
        shop.own(
                "UPDATE rowlock.inbox_record SET due = now() FROM rowlock.inbox AS i WHERE i.sink_id = inbox_record.sink_id AND due < 'infinity' AND name = '"
                        + name + "'");
    }

    /** Reserves up to 20 records in one transaction, and returns their keys. */
    private List<String> reserve(String name) throws SQLException {
        return shop.query("SELECT encode(key, 'escape') FROM unnest(array_fill('" + name
                + "'::text, '{20}')) AS name, rowlock.inbox_reserve(name)");
    }

    @Test
    void aWorkerThatOnlyTakesGetsPastARecordThatKillsIt() throws SQLException {
        fill("fatal", "", 101);
        for (int start = 0; start < 15; start++) {
            try (Connection worker = worker()) {
                while (!List.of("1", "none").contains(take(worker, "fatal"))) {
                    worker.commit();
                }
                worker.rollback();
            }
        }
        assertThat(keys("fatal", "encode(key, 'escape')")).containsExactly("1");

        shop.own("UPDATE rowlock.inbox_record SET due = due - interval '1 min' WHERE id = "
                + keys("fatal", "id").get(0));
        shop.run("BEGIN; SELECT rowlock.take('fatal'); ROLLBACK");
        awaitProblem("inbox-keys-waiting The inbox fatal .*key \"1\".*crashed.*");
    }

    @Test
    void crashesAreCountedAndTheirRecordsReturnOneAtATime() throws SQLException {
        fill("crash", ", 1, '1 h'", 16);
        assertThat(reserve("crash")).hasSize(16);
        makeDue("crash");
        shop.run("SELECT rowlock.inbox_reserve('crash')");
        assertThat(keys("crash", "state, attempts")).hasSize(16).containsOnly("waiting 1");

        shop.own("UPDATE rowlock.inbox_record SET is_reserved = false WHERE crashes = 1");
        makeDue("crash");
        List<String> suspects = reserve("crash");
        assertThat(suspects).hasSize(1);

        String fatal = "key = '" + suspects.get(0) + "'";
        Wait.until("only a held record is left", () -> {
            makeDue("crash");
            shop.run(
                    "SELECT rowlock.inbox_take_reserved(id, partition, record_offset, attempts) FROM rowlock.inbox_reserve('crash') WHERE NOT "
                            + fatal);
            return Set.copyOf(keys("crash", "state")).equals(Set.of("held"));
        });
        assertThat(keys("crash", fatal + ", attempts")).containsExactly("t 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        slow      | retry(id, '1 h')                                                   | held 1
        outage    | inbox_release(id)                                                  | ready 0
        conflict  | retry(id, NULL, 'could not serialize access due to a concurrent update') | waiting 0
        migration | retry(id, NULL, 'canceling statement due to lock timeout')         | waiting 0
        quotation | retry(id, NULL, 'The value is deadlock detected')                  | held 1
        late      | inbox_take_reserved(id, 0, 0, 0)                                   | ""
        """)
    void aWorkerMayReportAfterItsReservation(String name, String call, String result) throws SQLException {
        fill(name, ", 1", 1);
        reserve(name);
        makeDue(name);
        shop.run("SELECT rowlock.inbox_reserve('" + name + "')");

        keys(name, "rowlock." + call);

        assertThat(String.join("", keys(name, "state, attempts"))).isEqualTo(result);
    }

    @Test
    void aRestartOfTheDatabaseCountsNoAttempt() throws SQLException {
        fill("restart", "", 1);
        reserve("restart");
        postgres.stop();
        postgres.startAgain();
        makeDue("restart");
        shop.await("SELECT attempts FROM rowlock.inbox_reserve('restart')", "0");
    }

    @Test
    void concurrentWorkersKeepTheBackoff() throws Exception {
        fill("backoff", ", 3, '10 min', 'nowhere'", 200);
        Callable<Boolean> failing = () -> {
            try (Connection worker = worker()) {
                String take = "SELECT id FROM rowlock.take('backoff')";
                for (String id = first(worker, take); !id.equals("none"); id = first(worker, take)) {
                    worker.rollback();
                    first(worker, "SELECT rowlock.retry(" + id + ")");
                    worker.commit();
                }
                return true;
            }
        };
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(16, failing))) {
                each.get();
            }
        } finally {
            threads.shutdown();
        }
        failing.call();
        assertThat(keys("backoff", "state, attempts")).hasSize(200).containsOnly("waiting 1");
    }

    @Test
    void theRecordsBehindAFailingKeyLeaveRoomForOthers() throws SQLException {
        open("stuck", ", 1", "a=0");
        keys("stuck", "rowlock.retry(id)");
        shop.run(
                "SELECT rowlock.produce_many('stuck', array_agg('a'::text), array_agg(n::text)) FROM generate_series(1, 11000) AS n",
                "SELECT rowlock.produce('stuck', 'b', '1')");
        awaitTaken("stuck", "b1");

        assertThat(keys("stuck", "records, rowlock.discard_inbox_record(id)")).containsExactly("11001 t");
        awaitTaken("stuck", "a1");
        awaitTaken("stuck", "a2");
        shop.run("SELECT rowlock.drop_inbox('stuck')");
    }
}
