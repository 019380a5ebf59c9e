package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the SQL of inboxes, and their sink. */
class InboxTest extends InboxFixture {

    @Test
    void anOpenTransactionDelaysOnlyItsKey() throws SQLException {
        open("ordered", "", "a=1", "a=2", "b=1");
        try (Connection one = worker();
                Connection two = worker();
                Connection three = worker()) {
            assertThat(take(one, "ordered")).isEqualTo("a1");
            assertThat(take(two, "ordered")).isEqualTo("b1");
            send("ordered", 0, 1, "a=3", "b=2", "c=1");
            awaitInbox("ordered", "records", "6");
            awaitTaken("ordered", "c1");
            assertThat(take(three, "ordered")).isEqualTo("none");
            two.commit();
            awaitTaken("ordered", "b2");
            one.rollback();
            assertThat(Wait.await("the record returns")
                            .until(() -> take(three, "ordered"), taken -> !taken.equals("none")))
                    .isEqualTo("a1");
            three.commit();
        }
        awaitTaken("ordered", "a2");
        awaitTaken("ordered", "a3");
    }

    @Test
    void anOldSnapshotCannotStrandTheNextRecord() throws SQLException {
        open("snapshot", "", "a=1");
        try (Connection worker = worker()) {
            worker.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            first(worker, "SELECT 1");
            send("snapshot", 0, 1, "a=2");
            awaitInbox("snapshot", "records", "2");
            assertThatThrownBy(() -> take(worker, "snapshot")).hasMessageContaining("could not serialize");
        }
        awaitTaken("snapshot", "a1");
        awaitTaken("snapshot", "a2");
    }

    @Test
    void recordsWithoutAKeyAreUnorderedAndBytesStayBytes() throws SQLException {
        open("bytes", "");
        shop.run("SELECT rowlock.produce_many('bytes', NULL::bytea[], ARRAY['\\x00ff', NULL]::bytea[])");
        awaitInbox("bytes", "records", "2");
        String take = "SELECT concat(key, '=', value) FROM rowlock.take('bytes')";
        try (Connection one = worker();
                Connection two = worker()) {
            assertThat(List.of(first(one, take), first(two, take))).containsExactlyInAnyOrder("=\\x00ff", "=");
        }
    }

    @Test
    void aFailingKeyWaitsAndIsThenHeldForAnOperator() throws SQLException {
        open("held", ", 3, '2 min'", "a=1", "a=2");
        assertThat(keys(
                        "held",
                        "rowlock.retry(id, '0', 'first'), rowlock.retry(id), rowlock.retry(id, NULL, 'second')"))
                .as("the third call finds a waiting record, and does not count")
                .containsExactly("waiting waiting waiting");
        assertThat(
                        keys(
                                "held",
                                "state, records, due > now() + '3 min', rowlock.retry(id + 1), rowlock.discard_inbox_record(id + 1)"))
                .containsExactly("waiting 2 t gone f");
        awaitProblem(
                "inbox-keys-waiting The inbox held in database shop retries 1 key. .*key \"a\" .*attempt 2.: second");
        assertThat(keys("held", "rowlock.retry(id, '0'), rowlock.retry(id, '0', 'third')"))
                .containsExactly("waiting held");
        awaitProblem("inbox-keys-held The inbox held .*: third");
        assertThat(shop.query("SELECT id FROM rowlock.take('held')")).isEmpty();

        assertThat(keys("held", "rowlock.retry_inbox_record(id)")).containsExactly("t");
        awaitTaken("held", "a1");
        shop.own("UPDATE rowlock.inbox_record SET due = due - interval '1 h' WHERE id = "
                + keys("held", "id").get(0));
        awaitProblem("inbox-stalled The inbox held .*");
    }

    @Test
    void theLastAttemptMakesADeadLetter() throws SQLException {
        open("letters", "");
        open("dead", ", 1, dead_letter_topic => 'letters'", "a=1", "a=2");
        assertThat(keys("dead", "rowlock.retry(id, NULL, 'bad'), rowlock.retry(id)"))
                .containsExactly("dead-letter gone");

        awaitTaken("dead", "a2");
        shop.await(
                "SELECT encode(key || value || header_values[1] || header_values[2] || header_values[array_position(header_keys, 'dead-letter-group')], 'escape')"
                        + " FROM rowlock.take('letters'), rowlock.outbox_headers(headers)",
                "a1\\000baddead");
    }

    @Test
    void aRecordThatIsTooLargeHoldsItsKey() throws SQLException {
        broker.createTopic("large", 1, Map.of("retention.ms", "-1", "max.message.bytes", "10000000"));
        send("large", 0, 1, "a=1");
        try (Producer<byte[], byte[]> producer =
                Clients.producer(broker::bootstrapServers, Map.of("max.request.size", 10_000_000))) {
            for (String key : List.of("a", "b")) {
                Clients.done(producer.send(new ProducerRecord<>("large", key.getBytes(UTF_8), new byte[9_000_000])));
            }
        }
        send("large", 0, 1, "a=3", "b=2");
        shop.run("SELECT rowlock.open_inbox('large', 'large')");
        awaitInbox("large", "records", "5");

        awaitTaken("large", "a1");
        assertThat(keys("large", "state, record_offset, rowlock.retry_inbox_record(id)"))
                .containsExactly("held 1 f", "held 2 f");
        assertThat(shop.query("SELECT id FROM rowlock.take('large')")).isEmpty();
        awaitProblem("inbox-keys-held The inbox large .*9000001 bytes.*");

        assertThat(keys("large", "rowlock.discard_inbox_record(id)")).containsOnly("t");
        awaitTaken("large", "a3");
        awaitTaken("large", "b2");
    }

    @Test
    void onlyOneWorkerTakesAReservedRecord() throws SQLException {
        open("reserved", "", "a=1");
        String reserve = "SELECT last_error IS NULL FROM rowlock.inbox_reserve('reserved')";
        assertThat(shop.query(reserve)).containsExactly("t");
        shop.own("UPDATE rowlock.inbox_record SET due = now() WHERE is_reserved");
        shop.await(reserve, "f");

        assertThat(keys(
                        "reserved",
                        "%1$s 7, 1), %1$s 0, 2), %1$s 0, 0), %1$s 0, 1)"
                                .formatted("rowlock.inbox_take_reserved(id, 0,")))
                .containsExactly("f f t f");
    }

    @Test
    void aFullInboxIsAProblemAndKeepsItsLag() throws SQLException {
        open("full", "");
        shop.run(
                "SELECT rowlock.produce_many('full', array_agg('a'::text), array_agg(n::text)) FROM generate_series(1, 10001) AS n");
        awaitProblem("inbox-full The inbox full .*10000 records.*");
        send("full", 0, 1, "b=1");
        awaitInbox("full", "records, lag", "10000 2");

        awaitTaken("full", "a1");
        awaitInbox("full", "records, lag", "10000 1");

        recreate("full");
        awaitTaken("full", "a2");
        awaitSkipped("full", "{10001}");
        shop.run("SELECT rowlock.drop_inbox('full')");
    }

    @Test
    void aClosedInboxContinuesAtItsPosition() throws SQLException {
        open("closed", "", "a=1");
        shop.run("SELECT rowlock.close_inbox('closed')");
        awaitTaken("closed", "a1");
        send("closed", 0, 1, "a=2");
        awaitInbox("closed", "is_open, next_offsets", "f {\"0\": 1}");
        shop.own(InstallScript.text());
        shop.run("SELECT rowlock.open_inbox('closed', 'closed', start_offsets => '{0}')");
        awaitTaken("closed", "a2");
    }

    @Test
    void aClosedInboxReportsWhereItHasLeftADeletedTopic() {
        createTopic("left", 2);
        shop.run("SELECT rowlock.open_inbox('left', 'left')");
        send("left", 1, 1, "a=1");
        awaitTaken("left", "a1");
        shop.run("SELECT rowlock.close_inbox('left')");
        send("left", 1, 1, "a=2");
        recreate("left");
        shop.run("SELECT rowlock.open_inbox('left', 'left')");

        awaitTaken("left", "c1");
        awaitSkipped("left", "{0,1}");
    }

    @Test
    void anIgnoredStartIsAWarningAndAReplayRepeatsRecords() throws SQLException {
        open("again", "", "a=1");
        send("again", 0, 5_000, "a=2", "a=3");
        awaitInbox("again", "records", "3");
        assertThatThrownBy(() -> shop.run("SELECT rowlock.replay_inbox('again', '{1}')"))
                .hasMessageContaining("has records");
        List.of("a1", "a2", "a3").forEach(each -> awaitTaken("again", each));
        try (Connection connection = shop.application().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT rowlock.open_inbox('again', 'again', start_offsets => '{2}')");
            assertThat(statement.getWarnings().getMessage()).contains("continues at 3, and not at 2");
        }
        for (String start : List.of("'{4}'", "'{0,0}'", "'{}'", "'{-1}'", "NULL", "'{0}', now()", "NULL, 'tomorrow'")) {
            assertThatThrownBy(() -> shop.run("SELECT rowlock.replay_inbox('again', " + start + ")"))
                    .hasMessageStartingWith("22023");
        }

        shop.run("SELECT rowlock.replay_inbox('again', start_time => now()), rowlock.replay_inbox('again', '{2}')");
        awaitTaken("again", "a3");

        shop.run("SELECT rowlock.close_inbox('again')");
        send("again", 0, 1, "a=old but unread");
        shop.run("SELECT rowlock.replay_inbox('again', start_time => to_timestamp(5))");
        List.of("a2", "a3", "aold but unread").forEach(each -> awaitTaken("again", each));
        assertThat(
                        shop.query(
                                "SELECT reason FROM rowlock.v_sink_parked WHERE topic = 'again' UNION SELECT 'replay' FROM rowlock.inbox_replay"))
                .isEmpty();
    }

    private void recreate(String topic) {
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            Clients.done(admin.deleteTopics(List.of(topic)).all());
        }
        createTopic(topic, 1);
        send(topic, 0, 1, "c=1");
    }

    private void awaitSkipped(String topic, String offsets) {
        shop.await(
                "SELECT substring(message FROM '[{].*') FROM rowlock.v_sink_parked WHERE topic = '" + topic + "'",
                offsets);
    }

    @Test
    void aStartBeyondTheEndIsANotice() {
        open("beyond", ", start_offsets => '{9}'");
        shop.await(
                "SELECT message FROM rowlock.v_sink_parked WHERE topic = 'beyond'",
                "The inbox was opened at offset 9, which the partition does not have. It starts at offset 0");
        shop.run("SELECT rowlock.drop_inbox('beyond')");
    }

    @Test
    void aRoleTakesOnlyFromGrantedInboxes() throws SQLException {
        open("private", "", "a=1");
        OutboxDatabase other = OutboxDatabase.withApplication(postgres.access(), shop.owner(), "other");
        String id = keys("private", "id").get(0);
        List<String> work = List.of(
                "open_inbox('private', 'private')",
                "inbox_reserve('private')",
                "inbox_take_reserved(" + id + ", 0, 1, 0)",
                "inbox_release(" + id + ")",
                "retry(" + id + ", '0')",
                "take('private')");
        assertDenied(other, work);

        shop.run("SELECT rowlock.grant_inbox('private', 'other')");
        assertDenied(
                other,
                List.of(
                        "open_inbox('private', 'private', 1)",
                        "close_inbox('private')",
                        "replay_inbox('private', '{0}')",
                        "drop_inbox('private')",
                        "grant_inbox('private', 'shop')",
                        "revoke_inbox('private', 'other')",
                        "retry_inbox_record(" + id + ")",
                        "discard_inbox_record(" + id + ")",
                        "inbox_remove(" + id + ")"));
        work.forEach(call -> other.run("SELECT rowlock." + call));
        other.run("SELECT rowlock.close_intake('inbox private')");
        awaitInbox("private", "is_open, records", "t 0");

        shop.run("SELECT rowlock.revoke_inbox('private', 'other')");
        assertDenied(other, List.of("take('private')"));
    }

    private static void assertDenied(OutboxDatabase role, List<String> calls) {
        calls.forEach(call -> assertThatThrownBy(() -> role.run("SELECT rowlock." + call), "%s", call)
                .hasMessageStartingWith("42501"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            open_inbox('', 't')                                | 1 to 500 bytes
            open_inbox('i', 'a b')                             | Topic name 'a b' is invalid
            open_inbox('i', 't', 0)                            | max_attempts is '0'
            open_inbox('i', 't', backoff => NULL)              | backoff is NULL
            open_inbox('i', 't', dead_letter_topic => 't')     | must differ
            open_inbox('i', 't', start_offsets => '{-1}')      | an offset from 0
            open_inbox('i', 't'), rowlock.open_inbox('i', 'u') | already exists
            open_inbox('i', 't', from_group => 'misspelt')     | has no position
            take('i')                                          | does not exist
            retry(1, '-1 s')                                   | pass 0 to 30 days
            """)
    void anInvalidCallSaysWhy(String call, String message) {
        assertThatThrownBy(() -> shop.run("SELECT rowlock." + call)).hasMessageContaining(message);
    }
}
