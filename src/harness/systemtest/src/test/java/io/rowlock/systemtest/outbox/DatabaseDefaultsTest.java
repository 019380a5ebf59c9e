package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** What an application's database protects without any setting: groups, scheduled records, tables, and the original of a copy. */
@SafetyTier
class DatabaseDefaultsTest extends InboxFixture {

    private OutboxDatabase role(String name) {
        return OutboxDatabase.withApplication(postgres.access(), shop.owner(), name);
    }

    private OutboxDatabase login(String name) {
        return new OutboxDatabase(shop.owner(), new PostgresAccess(shop.owner().url(), name, "app"));
    }

    private static void assertDenied(OutboxDatabase role, String call) {
        assertThatThrownBy(() -> role.run("SELECT rowlock." + call)).hasMessageStartingWith("42501");
    }

    @Test
    void aGroupAndAScheduledRecordBelongToTheirApplication() {
        role("billing");
        OutboxDatabase.run(
                postgres.access(),
                "CREATE ROLE blue LOGIN PASSWORD 'app' IN ROLE billing",
                "CREATE ROLE green LOGIN PASSWORD 'app' IN ROLE billing");
        login("blue")
                .run(
                        "SELECT rowlock.consume('bills', 't', 0, 0), rowlock.schedule('bill', '9999-01-01', 't', 'k', 'v')");
        OutboxDatabase other = role("stranger");

        for (String call : List.of(
                "consume('bills', 't', 0, 1)",
                "consume('bills', 't', 1, 0)",
                "reset_position('bills', 't', 0, 9)",
                "open_inbox('mine', 't', from_group => 'bills')",
                "cancel('bill')")) {
            assertDenied(other, call);
        }

        login("green").run("SELECT rowlock.consume_or_raise('bills', 't', 0, 1), rowlock.cancel('bill')");
        shop.own("SELECT rowlock.restrict_groups('stranger', '{bills}')");
        other.run("SELECT rowlock.consume_or_raise('bills', 't', 0, 2)");
    }

    @Test
    void aRenamedRoleKeepsItsRestriction() {
        role("before");
        shop.own("SELECT rowlock.restrict_groups('before', '{own}')");
        OutboxDatabase.run(postgres.access(), "ALTER ROLE before RENAME TO after");

        assertDenied(login("after"), "consume('free', 't', 0, 0)");
        login("after").run("SELECT rowlock.consume('own', 't', 0, 0)");
        shop.own("SELECT rowlock.restrict_groups('after', NULL)");
        login("after").run("SELECT rowlock.consume('free', 't', 0, 0)");
    }

    @Test
    void aRestoreWithoutPrivilegesOpensNoFunction() {
        OutboxDatabase restored = OutboxDatabase.create(postgres.access(), "opened");
        restored.own(
                "REVOKE ALL ON ALL FUNCTIONS IN SCHEMA rowlock FROM opened_app",
                "GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA rowlock TO PUBLIC");
        for (String call : List.of(
                "produce('t', 'k', 'v')",
                "produce_many('t', ARRAY['k'], ARRAY['v'])",
                "consume('g', 't', 0, 0)",
                "stored_position('g', 't', 0)",
                "reset_position('g', 't', 0, 0)",
                "schedule('i', now(), 't', 'k', 'v')",
                "cancel('i')",
                "open_intake('t')",
                "reopen_intake('t', now())",
                "close_intake('t')",
                "open_inbox('i', 't')",
                "table_register('t', 'pg_class', 'all')",
                "table_unregister('pg_class')")) {
            assertThatThrownBy(() -> restored.run("SELECT rowlock." + call)).hasMessageContaining("has no access");
        }
        restored.own("SELECT rowlock.grant_access('opened_app')");
        restored.run("SELECT rowlock.produce('t', 'k', 'v')");
    }

    @Test
    void aCopySendsTheRowsOfItsOriginalOnlyOnceItIsAdopted() throws SQLException {
        OutboxDatabase original = OutboxDatabase.create(postgres.access(), "production");
        original.own("SELECT rowlock.outbox_claim('production', 1, 1, 0)");
        OutboxDatabase idle = copyOf(original, "idle");
        original.run("SELECT rowlock.produce('copied', 'k', 'waiting')");
        OutboxDatabase copy = copyOf(original, "copy");

        idle.own("SELECT rowlock.produce('idle', 'k', 'its own')");
        idle.attachTo(broker, "idle");
        idle.awaitEmpty();
        copy.attachTo(broker, "copy");
        awaitProblem("outbox-failing .*is a copy.*adopt_copy.*clear_copy.*");
        assertThat(copy.query("SELECT records FROM rowlock.v_outbox_backlog")).containsExactly("1");

        copy.own("SELECT rowlock.adopt_copy()");
        copy.awaitEmpty();
    }

    /** The row is older than the server, as in a copy of the server's files. */
    @Test
    void onlyASuccessorRelaysTheRowsOfAnotherClustersServer() {
        OutboxDatabase clone = OutboxDatabase.create(postgres.access(), "clone");
        clone.own(
                "SELECT rowlock.outbox_claim('production', 1, 1, 0), rowlock.produce('t', 'k', 'v')",
                "UPDATE rowlock.outbox SET created_at = '2000-01-01'");
        PostgresAccess owner = clone.owner();
        OutboxSource source =
                JdbcOutboxSource.of(new SourceSettings("clone", owner.url(), owner.user(), owner.password(), null));
        try {
            assertThatThrownBy(() -> Wait.result(source.claim("staging", 1, 2, Duration.ZERO, false)))
                    .hasStackTraceContaining("is a copy");
            assertThat(Wait.result(source.claim("production", 1, 3, Duration.ZERO, false)))
                    .isTrue();
            assertThat(Wait.result(source.claim("standby", 1, 4, Duration.ZERO, true)))
                    .isTrue();
        } finally {
            source.close();
        }
    }

    private OutboxDatabase copyOf(OutboxDatabase original, String name) {
        PostgresAccess owner = original.owner();
        OutboxDatabase.run(postgres.access(), "CREATE DATABASE " + name + " TEMPLATE production OWNER production");
        PostgresAccess copied =
                new PostgresAccess(owner.url().replaceFirst("[^/]*$", name), owner.user(), owner.password());
        return new OutboxDatabase(copied, copied);
    }

    @Test
    void aCancellationFromAnOutageWinsAgainstARecordThatHasBecomeDue() {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "outage");
        createTopic("alarms", 1);
        createTopic("alarms.scheduled", 1);
        database.run("SELECT rowlock.open_intake('alarms')");
        // A node had read these before the outage.
        database.own("""
                INSERT INTO rowlock.scheduled (id, due, size, role_name, topic, value)
                SELECT 'alarms.scheduled/' || id, now() - interval '1 min', 4, 'outage_app', 'alarms', id::bytea
                FROM unnest('{cancelled,kept}'::text[]) AS id""");
        try (Producer<byte[], byte[]> producer = Clients.producer(broker::bootstrapServers, Map.of())) {
            ProducerRecord<byte[], byte[]> cancel = new ProducerRecord<>("alarms.scheduled", new byte[0]);
            cancel.headers().add("rowlock-cancel", "cancelled".getBytes(StandardCharsets.UTF_8));
            Clients.done(producer.send(cancel));
        }

        database.attachTo(broker, "outage");

        database.await("SELECT topic FROM rowlock.scheduled UNION ALL SELECT topic FROM rowlock.outbox");
        assertThat(Clients.readAll(broker::bootstrapServers, Clients.partitions("alarms", 1), Map.of()))
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .containsExactly("kept");
    }

    /** One statement is one transaction of a consumer without the libraries. It returns the results of its cancellations. */
    private List<String> process(String group, boolean isReplay, String records, String ids) throws SQLException {
        return shop.query("""
                WITH consumed AS MATERIALIZED (
                    SELECT bool_and(rowlock.consume('%s', 'paid', p, o)), set_config('rowlock.replaying', '%s', true) FROM (VALUES %s) AS r (p, o))
                SELECT rowlock.cancel('%1$s-' || id) FROM consumed, unnest('{%s}'::text[]) AS id""".formatted(group, isReplay ? "on" : "", records, ids));
    }

    @Test
    void aReplayGetsTheFirstResultsOfItsCancellations() throws SQLException {
        String schedule =
                "SELECT rowlock.schedule('replayed-' || id, '9999-01-01', 't', 'k', 'v') FROM unnest('{%s}'::text[]) AS id";
        shop.run(schedule.formatted("a,b,c"));
        assertThat(process("replayed", false, "(0, 0)", "a,unknown,a")).containsExactly("t", "f", "f");
        assertThat(process("replayed", false, "(0, 1)", "b")).containsExactly("t");
        assertThat(process("replayed", false, "(1, 0)", "b")).containsExactly("f");
        assertThat(process("replayed", false, "(0, 2), (1, 1)", "c")).containsExactly("t");
        assertThat(process("replayed", false, "(0, 3), (1, 2)", "c")).containsExactly("f");
        shop.run(schedule.formatted("a"));

        for (int replay = 0; replay < 2; replay++) {
            shop.run("SELECT rowlock.rewind('replayed', 'paid')");
            // The partitions have another order, and the batches other bounds.
            assertThat(process("replayed", true, "(1, 0)", "b")).containsExactly("f");
            assertThat(process("replayed", true, "(0, 0)", "a,unknown,a")).containsExactly("t", "f", "f");
            assertThat(process("replayed", true, "(0, 1), (0, 2)", "b")).containsExactly("t");
            assertThat(process("replayed", true, "(0, 3), (1, 1), (1, 2)", "c,c"))
                    .containsExactly("t", "f");
        }
        assertThat(shop.query("SELECT rowlock.cancel('replayed-a')")).containsExactly("t");
    }

    @Test
    void aReplayGuessesNoResultOfACancellation() throws SQLException {
        shop.run("SELECT rowlock.consume('upgraded', 'paid', 0, 0)", "SELECT rowlock.rewind('upgraded', 'paid')");
        assertThatThrownBy(() -> process("upgraded", true, "(0, 0)", "a"))
                .hasMessageContaining("cancel_result => true or false");

        shop.run("SELECT rowlock.rewind('upgraded', 'paid', cancel_result => true)");
        assertThat(process("upgraded", true, "(0, 0)", "a")).containsExactly("t");
    }

    @Test
    void theReplayOfAnInboxGetsTheFirstResultsToo() throws SQLException {
        open("timeouts", "", "a=1", "b=1");
        shop.run("SELECT rowlock.schedule('timeout-a', '9999-01-01', 't', 'k', 'v')");
        String work = "SELECT rowlock.cancel('timeout-' || encode(key, 'escape')) FROM rowlock.take('timeouts')";
        for (int round = 0; round < 2; round++) {
            awaitInbox("timeouts", "records", "2");
            assertThat(shop.query(work)).containsExactly("t");
            assertThat(shop.query(work)).containsExactly("f");
            shop.run("SELECT rowlock.rewind('timeouts', 'timeouts')");
        }
    }

    /** Both checks run every 10 s, so they share the wait. */
    @Test
    void theNodesReportDeletedRecordsToARewindAndAnUnopenedSchedulingTopicToTheDoctor() throws SQLException {
        for (String topic : List.of("forgotten", "opened")) {
            createTopic(topic + ".scheduled", 1);
            shop.run("SELECT rowlock.produce('" + topic
                    + ".scheduled', 'k', 'v', '{\"rowlock-due\": \"9999-01-01T00:00:00Z\"}')");
        }
        shop.run("SELECT rowlock.open_intake('opened')");
        createTopic("flights.scheduled", 1);
        send("flights.scheduled", 0, 1, "a=1");
        open("trimmed", "", "a=1", "b=1");
        shop.run(
                "SELECT rowlock.cancel('trimmed') FROM rowlock.take('trimmed')",
                "SELECT rowlock.cancel('trimmed') FROM rowlock.take('trimmed')",
                "SELECT rowlock.consume('stopped', 'trimmed', 0, 1)");
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            Clients.done(admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(1)))
                    .all());
        }

        shop.await("SELECT record_offset FROM rowlock.cancel_result WHERE topic = 'trimmed'", "1");
        for (String group : List.of("trimmed", "stopped")) {
            assertThatThrownBy(() -> shop.run("SELECT rowlock.rewind('" + group + "', 'trimmed')"))
                    .hasMessageContaining("the records of trimmed-0 before offset 1 are deleted");
        }
        assertThat(awaitProblem("sink-problem .*forgotten.scheduled.*open_intake\\('forgotten'\\).*"))
                .noneMatch(line -> line.contains("opened.scheduled") || line.contains("flights.scheduled"));
    }

    @Test
    void onlyTheNodesWriteRowlocksColumnsOfATable() {
        createTopic("guarded", 1);
        shop.own("CREATE SCHEMA app", "GRANT ALL ON SCHEMA app TO shop_app");
        shop.run("SELECT rowlock.materialize('guarded', 'app.guarded')", "ALTER TABLE app.guarded ADD note text");
        send("guarded", 0, 1, "a=1");
        awaitRows("app.guarded", "a=1");

        for (String change : List.of(
                "UPDATE app.guarded SET value = '2'",
                "INSERT INTO app.guarded VALUES ('b', '2')",
                "DELETE FROM app.guarded")) {
            assertThatThrownBy(() -> shop.run(change)).hasMessageContaining("holds topic \"guarded\"");
        }
        shop.run("UPDATE app.guarded SET note = 'mine', value = value");
        send("guarded", 0, 2, "a=3");
        awaitRows("app.guarded", "a=3");
        send("guarded", 0, 3, "b=1", "c=1");
        awaitRows("app.guarded", "a=3", "b=1", "c=1");
        shop.run("BEGIN; SET LOCAL rowlock.writes_table = on; DELETE FROM app.guarded WHERE key = 'b'; COMMIT");
        send("guarded", 0, 4, "c");
        awaitRows("app.guarded", "a=3");
        shop.run(
                "SELECT rowlock.dematerialize('app.guarded')",
                "UPDATE app.guarded SET value = '4'",
                "DELETE FROM app.guarded");
        awaitRows("app.guarded");
    }

    @Test
    void aCascadeDeletesNoRowOfATable() {
        createTopic("parent", 1);
        createTopic("child", 1);
        shop.own(
                "SELECT rowlock.materialize('parent', 'parent'), rowlock.materialize('child', 'child', 'all')",
                "ALTER TABLE child ADD FOREIGN KEY (key) REFERENCES parent ON DELETE CASCADE");
        send("parent", 0, 1, "a=1");
        awaitRows("parent", "a=1");
        send("child", 0, 1, "a=2");
        awaitRows("child", "a=2");

        send("parent", 0, 2, "a");

        shop.await("SELECT message LIKE '%cascading DELETE%' FROM rowlock.v_sink_parked WHERE topic = 'parent'", "t");
        awaitRows("child", "a=2");
        shop.own("DELETE FROM child");
        awaitRows("parent");
    }

    @Test
    void aDroppedPartitionIsListed() {
        createTopic("split", 1);
        shop.own(
                "CREATE TABLE split (key text, value jsonb) PARTITION BY LIST (key)",
                "CREATE TABLE split_a PARTITION OF split FOR VALUES IN ('a')",
                "SELECT rowlock.materialize('split', 'split')");
        send("split", 0, 1, "a=1");
        awaitRows("split", "a=1");
        assertThatThrownBy(() -> shop.own("UPDATE split_a SET value = '2'")).hasMessageContaining("holds topic");

        shop.own("DROP TABLE split_a");

        awaitParked("split", "TABLE_EMPTIED");
    }

    @Test
    void aSecondReplayReplacesTheFirst() throws SQLException {
        createTopic("twice", 1);
        shop.run("SELECT rowlock.open_inbox('twice', 'twice')");
        send("twice", 0, 1_000, "a=1");
        send("twice", 0, 9_000, "b=2");
        awaitTaken("twice", "a1");
        awaitTaken("twice", "b2");
        for (String first : List.of("start_time => 'epoch'", "'{0}'")) {
            shop.run("SELECT rowlock.replay_inbox('twice', " + first
                    + "), rowlock.replay_inbox('twice', start_time => to_timestamp(5))");

            awaitTaken("twice", "b2");
            assertThat(keys("twice", "id")).isEmpty();
        }
    }
}
