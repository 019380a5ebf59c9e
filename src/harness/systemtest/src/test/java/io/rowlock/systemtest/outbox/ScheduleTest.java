package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests scheduled records in an application's database, relayed by an embedded broker. */
class ScheduleTest {

    private static PostgresServer postgres;
    private static OutboxDatabase shop;
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        postgres = PostgresServer.start(TestServers.freshHome("schedule"));
        shop = OutboxDatabase.create(postgres.access(), "shop");
        broker = EmbeddedBroker.start();
        shop.attachTo(broker, "shop");
    }

    @AfterAll
    static void stop() {
        try (PostgresServer server = postgres) {
            broker.close();
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> delivered(String topic) {
        shop.await("SELECT id FROM rowlock.v_scheduled WHERE due < now() + '1 hour' AND topic = '" + topic + "'");
        shop.awaitEmpty();
        return Clients.readAll(broker::bootstrapServers, Clients.partitions(topic, 1), Map.of());
    }

    private static List<String> values(String topic) {
        return delivered(topic).stream().map(each -> text(each.value())).toList();
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "NULL" : new String(bytes, UTF_8);
    }

    private static ProducerRecord<byte[], byte[]> record(String topic, String value, String... headers) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, value.getBytes(UTF_8));
        for (int i = 0; i < headers.length; i += 2) {
            record.headers().add(headers[i], headers[i + 1].getBytes(UTF_8));
        }
        return record;
    }

    private static void send(List<ProducerRecord<byte[], byte[]>> records) {
        try (Producer<byte[], byte[]> producer = Clients.producer(
                broker::bootstrapServers,
                Map.of("linger.ms", 5_000, "batch.size", 1 << 20, "compression.type", "gzip"))) {
            List<Future<?>> results =
                    records.stream().<Future<?>>map(producer::send).toList();
            producer.flush();
            results.forEach(Clients::done);
        }
    }

    @Test
    void recordsArriveInTheOrderOfTheirDueTimesAndNotEarly() throws SQLException {
        broker.createTopic("timed", 1);
        long due = System.currentTimeMillis() + 1_500;
        shop.run(
                "BEGIN",
                "SELECT rowlock.schedule('timed-0', now(), 'timed', 'k', 'rolled back')",
                "ROLLBACK",
                "BEGIN",
                "SELECT rowlock.schedule('timed-4', to_timestamp(" + due
                        + " / 1000.0), 'timed', 7, jsonb_build_array(1), '{\"h\": \"é\"}', 0)",
                "SELECT rowlock.schedule('timed-3', '2001-01-01Z', 'timed', NULL, NULL)",
                "SELECT rowlock.schedule('timed-2', '2001-01-01Z', 'timed', 'k'::bytea, 'same time')",
                "SELECT rowlock.schedule('timed-1', '2000-01-01Z', 'timed', 'k', 'first')",
                "SELECT rowlock.schedule('timed-5', now() + '1 day', 'timed', 'k', repeat('v', 1048515))",
                "COMMIT");

        List<ConsumerRecord<byte[], byte[]>> records = delivered("timed");

        assertThat(records)
                .map(each -> text(each.key()) + "=" + text(each.value()))
                .containsExactly("k=first", "NULL=NULL", "k=same time", "7=[1]");
        assertThat(records.get(3).timestamp()).isGreaterThanOrEqualTo(due);
        assertThat(text(records.get(3).headers().lastHeader("h").value())).isEqualTo("é");
        assertThat(shop.query("SELECT rowlock.cancel(id) FROM unnest('{timed-1,timed-5,timed-5}'::text[]) AS id"))
                .containsExactly("f", "t", "f");
    }

    @Test
    void anOpenCancelHoldsOnlyItsRecordUntilItsTransactionEnds() throws SQLException {
        broker.createTopic("held", 1);
        OutboxDatabase held = OutboxDatabase.create(postgres.access(), "held");
        held.run(
                "SELECT rowlock.schedule(id, now(), 'held', NULL, id) FROM unnest('{paid,unpaid,other}'::text[]) AS id");
        try (Connection paying = held.application().connect();
                Statement payment = paying.createStatement();
                Connection failing = held.application().connect();
                Statement failure = failing.createStatement()) {
            payment.execute("BEGIN; SELECT rowlock.cancel('paid')");
            failure.execute("BEGIN; SELECT rowlock.cancel('unpaid')");
            held.attachTo(broker, "held");
            held.await("SELECT id FROM rowlock.v_scheduled", "paid", "unpaid");

            payment.execute("COMMIT");
            failure.execute("ROLLBACK");
        }

        held.await("SELECT id FROM rowlock.v_scheduled");
        held.awaitEmpty();
        assertThat(values("held")).containsExactly("other", "unpaid");
    }

    @Test
    @SafetyTier
    void aRecordThatRacesWithItsCancelHasOneFate() throws SQLException {
        broker.createTopic("raced", 1);
        int count = 4_000;
        shop.run("SELECT rowlock.schedule('raced-' || i, now() + i * interval '2 ms', 'raced', NULL, i::text)"
                + " FROM generate_series(1, " + count + ") AS i");
        List<String> fates = new ArrayList<>();
        try (Connection connection = shop.owner().connect();
                Statement statement = connection.createStatement()) {
            for (int i = 2; i <= count; i += 2) {
                statement.execute(
                        "SELECT pg_sleep_until(due + random() * interval '20 ms') FROM rowlock.v_scheduled WHERE id = 'raced-"
                                + i + "'");
                try (ResultSet result = statement.executeQuery("SELECT rowlock.cancel('raced-" + i + "')")) {
                    if (result.next() && result.getBoolean(1)) {
                        fates.add(Integer.toString(i));
                    }
                }
            }
        }
        fates.addAll(values("raced"));

        assertThat(fates.stream().map(Integer::valueOf).sorted())
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, count).boxed().toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancelFindsTheRecordThatAnOpenTransactionSchedulesAgain(boolean wasPending) throws Exception {
        String schedule = "SELECT rowlock.schedule('moved', now() + '1 day', 'moved', 'k', 'v')";
        if (wasPending) {
            shop.run(schedule);
        }
        try (Connection connection = shop.owner().connect();
                Statement first = connection.createStatement()) {
            first.execute("BEGIN; SELECT rowlock.cancel('moved')");
            FutureTask<List<String>> second = new FutureTask<>(() -> shop.query("SELECT rowlock.cancel('moved')"));
            new Thread(second).start();
            shop.await("SELECT count(*) FROM pg_locks WHERE NOT granted", "1");
            first.execute(schedule + "; COMMIT");
            assertThat(second.get()).containsExactly("t");

            first.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            shop.run(schedule);
            assertThatThrownBy(() -> first.execute("SELECT rowlock.cancel('moved')"))
                    .hasMessageContaining("could not serialize");
        }
        assertThat(
                        shop.query(
                                "SELECT rowlock.cancel(id) FROM unnest(ARRAY['moved', 'moved', NULL, repeat('i', 9000)]) AS id"))
                .containsExactly("t", "f", "f", "f");
    }

    @Test
    void anIntakeKeepsThePartitionsOfAnyPartitioner() {
        broker.createTopic("placed", 3);
        broker.createTopic("placed.scheduled", 3);
        shop.run("SELECT rowlock.open_intake('placed')");
        send(IntStream.range(0, 30)
                .mapToObj(i -> new ProducerRecord<>(
                        "placed.scheduled",
                        i % 3,
                        new byte[] {(byte) i},
                        new byte[0],
                        record("any", "", "rowlock-due", "0").headers()))
                .toList());

        Wait.await("the records arrive")
                .untilAsserted(() -> assertThat(
                                Clients.readAll(broker::bootstrapServers, Clients.partitions("placed", 3), Map.of()))
                        .hasSize(30)
                        .allMatch(each -> each.partition() == each.key()[0] % 3));
    }

    private static ProducerRecord<byte[], byte[]> at(
            int partition, long millis, ProducerRecord<byte[], byte[]> record) {
        return new ProducerRecord<>(record.topic(), partition, millis, null, record.value(), record.headers());
    }

    /** The open transaction hides the records of partition 1 until the node has stored their cancellations. */
    @Test
    void aCancellationCountsEvenIfItIsReadBeforeItsRecord() {
        broker.createTopic("mixed", 1);
        String intake = "mixed.scheduled";
        broker.createTopic(intake, 2);
        shop.run("SELECT rowlock.open_intake('mixed')");
        String pending = "SELECT convert_from(value, 'UTF8') FROM rowlock.scheduled WHERE topic = 'mixed' ORDER BY 1";
        String due = "9999-01-01T00:00:00Z";
        long now = System.currentTimeMillis();
        try (Producer<byte[], byte[]> blocker =
                Clients.producer(broker::bootstrapServers, Map.of("transactional.id", "mixed"))) {
            blocker.initTransactions();
            blocker.beginTransaction();
            Clients.done(blocker.send(at(1, now, record(intake, "aborted", "rowlock-due", due))));
            send(List.of(
                    at(1, now, record(intake, "cancelled", "rowlock-due", due, "rowlock-schedule-id", "a")),
                    at(1, now, record(intake, "early", "rowlock-due", due, "rowlock-schedule-id", "b")),
                    at(1, now, record(intake, "kept", "rowlock-due", due, "rowlock-schedule-id", "c")),
                    at(0, now + 1, record(intake, "", "rowlock-cancel", "a")),
                    at(0, now + 1, record(intake, "", "rowlock-cancel", "b")),
                    at(0, now + 2, record(intake, "postponed", "rowlock-due", due, "rowlock-schedule-id", "b"))));
            shop.await(pending, "postponed");
            blocker.abortTransaction();
        }
        shop.await(pending, "kept", "postponed");
        shop.await("SELECT reason FROM rowlock.v_sink_parked WHERE target = 'mixed'");

        // Once the record is settled, a cancellation counts even if its client's clock is behind.
        Wait.await("the record is cancelled").untilAsserted(() -> {
            send(List.of(at(0, now - 1_000, record(intake, "", "rowlock-cancel", "c"))));
            assertThat(shop.query(pending)).containsExactly("postponed");
        });
    }

    @Test
    void aReopenedIntakeSkipsOnlyTheRetainedRecordsThatWereDue() {
        broker.createTopic("lost", 1);
        String intake = "lost.scheduled";
        broker.createTopic(intake, 1);
        long old = System.currentTimeMillis() - 3_600_000;
        send(List.of(
                at(0, old, record(intake, "delivered", "rowlock-due", Long.toString(old + 1))),
                at(0, old, record(intake, "overdue", "rowlock-due", Long.toString(old + 3_000_000))),
                record(intake, "after the loss", "rowlock-due", "0")));

        shop.run(
                "SELECT rowlock.reopen_intake('lost', now() - interval '30 min')",
                "SELECT rowlock.open_intake('lost')");

        Wait.await("the pending records arrive")
                .untilAsserted(() -> assertThat(values("lost")).containsExactly("after the loss", "overdue"));
        send(List.of(at(0, old, record(intake, "new", "rowlock-due", "0"))));
        Wait.await("a new record arrives")
                .untilAsserted(() -> assertThat(values("lost")).contains("new"));
    }

    @Test
    void anIntakeRetriesADuplicateOnceItsIdIsFree() {
        broker.createTopic("twice", 1);
        broker.createTopic("twice.scheduled", 1);
        shop.run("SELECT rowlock.open_intake('twice')");
        send(List.of(
                record("twice.scheduled", "first", "rowlock-due", "9999-01-01T00:00:00Z", "rowlock-schedule-id", "a"),
                record("twice.scheduled", "second", "rowlock-due", "0", "rowlock-schedule-id", "a", "trace", "1")));
        String parked = " FROM rowlock.v_sink_parked WHERE target = 'twice'";
        shop.await("SELECT reason" + parked, "DUPLICATE_ID");

        shop.own("SELECT rowlock.cancel('twice.scheduled/a')", "SELECT rowlock.retry_sink_parked(id)" + parked);

        shop.await("SELECT reason" + parked);
        assertThat(delivered("twice"))
                .map(each -> text(each.value())
                        + text(each.headers().lastHeader("trace").value()))
                .containsExactly("second1");
    }

    @Test
    void anIntakeSchedulesCancelsAndParks() throws SQLException {
        broker.createTopic("mail", 1);
        broker.createTopic("mail.scheduled", 1);
        String intake = "mail.scheduled";
        String later = "9999-01-01T00:00:00.0001+02:00";
        send(List.of(
                record(intake, "now", "trace", "1", "rowlock-due", "0"),
                record(intake, "cancelled", "rowlock-due", later, "rowlock-schedule-id", "a"),
                record(intake, "pending", "rowlock-due", later, "rowlock-schedule-id", "b'; --"),
                record(intake, "duplicate", "rowlock-due", "0", "rowlock-schedule-id", "b'; --"),
                record(intake, "", "rowlock-cancel", "a"),
                record(intake, "", "rowlock-cancel", "unknown"),
                record(intake, "no header"),
                record(intake, "bad time", "rowlock-due", "tomorrow"),
                record(intake, "huge time", "rowlock-due", "999999999999999999"),
                record(intake, "seconds", "rowlock-due", "1900000000"),
                record(intake, "delay", "rowlock-due", "86400000"),
                record(intake, "bad id", "rowlock-due", "0", "rowlock-schedule-id", "a\0")));
        shop.run("SELECT rowlock.open_intake('mail')", "SELECT rowlock.open_intake('mail')");

        shop.await(
                "SELECT convert_from(value, 'UTF8') || ': ' || reason FROM rowlock.v_sink_parked WHERE target = 'mail' ORDER BY record_offset",
                "duplicate: DUPLICATE_ID",
                "no header: INVALID",
                "bad time: INVALID",
                "huge time: INVALID",
                "seconds: INVALID",
                "delay: INVALID",
                "bad id: INVALID");
        assertThat(delivered("mail")).singleElement().satisfies(record -> {
            assertThat(text(record.value())).isEqualTo("now");
            assertThat(record.headers()).map(header -> header.key()).containsExactly("trace");
        });
        assertThat(shop.query(
                        "SELECT id || ' ' || (due AT TIME ZONE 'UTC') FROM rowlock.v_scheduled WHERE topic = 'mail'"))
                .containsExactly("mail.scheduled/b'; -- 9998-12-31 22:00:00.001");

        shop.run("SELECT rowlock.close_intake('mail')");
        send(List.of(record(intake, "while closed", "rowlock-due", "0")));
        shop.run("SELECT rowlock.open_intake('mail')");
        Wait.await("the intake continues")
                .untilAsserted(() -> assertThat(values("mail")).containsExactly("now", "while closed"));
    }

    @Test
    void anIntakeReadsOnlyCommittedRecordsAndSplitsALargeBatch() {
        broker.createTopic("bulk", 1);
        broker.createTopic("bulk.scheduled", 1);
        shop.run("SELECT rowlock.open_intake('bulk')");
        try (Producer<byte[], byte[]> producer =
                Clients.producer(broker::bootstrapServers, Map.of("transactional.id", "bulk"))) {
            producer.initTransactions();
            producer.beginTransaction();
            Clients.done(producer.send(record("bulk.scheduled", "aborted", "rowlock-due", "0")));
            producer.abortTransaction();
            producer.beginTransaction();
            Clients.done(producer.send(record("bulk.scheduled", "0", "rowlock-due", "0")));
            producer.commitTransaction();
        }
        List<String> numbers =
                IntStream.range(0, 6_000).mapToObj(Integer::toString).toList();
        send(numbers.stream()
                .skip(1)
                .map(each -> record("bulk.scheduled", each, "rowlock-due", "0"))
                .toList());

        shop.await(
                "SELECT next_offset FROM rowlock.sink_position JOIN rowlock.sink ON id = sink_id WHERE target_topic = 'bulk'",
                "6003");
        assertThat(values("bulk")).isEqualTo(numbers);
    }

    @Test
    void anIntakeStartsAgainInARecreatedTopic() {
        broker.createTopic("again", 1);
        shop.run("SELECT rowlock.open_intake('again')");
        for (List<String> expected : List.of(List.of("1"), List.of("1", "2"))) {
            shop.await(
                    "SELECT problem FROM rowlock.v_sinks WHERE target = 'again'",
                    "Topic again.scheduled does not exist");
            broker.createTopic("again.scheduled", 1);
            send(List.of(record("again.scheduled", Integer.toString(expected.size()), "rowlock-due", "0")));
            Wait.await("the record arrives")
                    .untilAsserted(() -> assertThat(values("again")).isEqualTo(expected));
            try (Admin admin = Clients.admin(broker::bootstrapServers)) {
                Clients.done(admin.deleteTopics(List.of("again.scheduled")).all());
            }
        }
    }

    @Test
    void aclsApplyToTheIntakeAndAtDelivery() {
        OutboxDatabase bank = OutboxDatabase.create(postgres.access(), "bank");
        try (EmbeddedBroker secured = EmbeddedBroker.builder()
                        .superUser("admin", "admin")
                        .topic("closed", 1)
                        .topic("closed.scheduled", 1)
                        .start();
                Admin admin = Admin.create(secured.clientProperties("admin"));
                Producer<byte[], byte[]> producer =
                        Clients.producer(secured::bootstrapServers, secured.clientProperties("admin"))) {
            Clients.done(producer.send(record("closed.scheduled", "v", "rowlock-due", "0")));
            bank.run("SELECT rowlock.open_intake('closed')");
            bank.attachTo(secured, "bank");
            bank.await(
                    "SELECT problem FROM rowlock.v_sinks",
                    "User:bank_app has no READ permission on topic closed.scheduled");

            Rights.grant(
                    admin,
                    List.of(Rights.allow("bank_app", AclOperation.READ, ResourceType.TOPIC, "closed.scheduled")));

            bank.await(
                    "SELECT message FROM rowlock.v_outbox_parked",
                    "User:bank_app has no WRITE permission on topic closed");
            bank.await("SELECT problem FROM rowlock.v_sinks WHERE problem IS NOT NULL");
        }
    }

    @Test
    void anUpgradeLetsTheRolesThatMayProduceScheduleUntilTheOwnerRevokesThat() {
        OutboxDatabase older = OutboxDatabase.createReleased(Release.SECOND, postgres.access(), "older");
        broker.createTopic("older", 1);
        older.run("SELECT rowlock.produce('older', 'k', 'before')");

        OutboxDatabase.run(older.owner(), InstallScript.text());
        older.run("SELECT rowlock.schedule('a', now(), 'older', 'k', 'after')");
        older.attachTo(broker, "older");

        Wait.await("the record arrives")
                .untilAsserted(() -> assertThat(values("older")).containsExactly("before", "after"));
        OutboxDatabase.run(
                older.owner(), "REVOKE EXECUTE ON FUNCTION rowlock.cancel FROM older_app", InstallScript.text());
        assertThatThrownBy(() -> older.run("SELECT rowlock.cancel('a')")).hasMessageStartingWith("42501");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            rowlock.schedule(NULL, now(), 't', 'k', 'v');                                      22023
            rowlock.schedule('', now(), 't', 'k', 'v');                                        22023
            rowlock.schedule(repeat('i', 501), now(), 't', 'k', 'v');                          22023
            rowlock.schedule('i', NULL, 't', 'k', 'v');                                        22023
            rowlock.schedule('i', 'infinity', 't', 'k', 'v');                                  22023
            rowlock.schedule('i', now(), 'a b', 'k', 'v');                                     22023
            rowlock.schedule('i', now(), 't', 'k', 'v', '1');                                  22023
            rowlock.schedule('i', now(), 't', 'k', 'v', NULL, -1);                             22023
            rowlock.schedule('i', now(), 't', NULL, repeat('v', 1048517));                     54000
            rowlock.schedule('i', now(), 't', 'k', 'v') FROM generate_series(1, 2);            23505
            rowlock.reopen_intake('t', NULL);                                                  22023
            rowlock.reopen_intake('t', 'infinity');                                            22023
            rowlock.open_intake(NULL);                                                         22023
            rowlock.open_intake(repeat('t', 240));                                             22023
            rowlock.open_intake('t' || i) FROM generate_series(0, 100) AS i;                   54000
            count(*) FROM rowlock.v_scheduled;                                                 42501
            rowlock.outbox_poll(1, 1);                                                         42501
            rowlock.sink_report(1, 'p');                                                       42501
            rowlock.retry_sink_parked(1); 42501
            rowlock.outbox_poll_from(NULL, 1, 1); 42501
            rowlock.sink_begin(1, 0, 0, NULL, '{}', '{}', '{}', '{}', '{}', '{}', '{}'); 42501
            rowlock.sink_park(1, '{}', '{}'); 42501
            rowlock.table_begin(1, '{}', '{}', '{}'); 42501
            rowlock.table_end(1, NULL, true); 42501
            rowlock.table_park(1, '{}', '{}', '{}'); 42501
            rowlock.table_marks(1, '{}'); 42501
            rowlock.table_set_marks(1, '{}', '{}', true); 42501
            rowlock.table_confirm('rowlock.outbox', true); 42501
            rowlock.table_continue('rowlock.outbox', '{}', '{}'); 42501
            """)
    void rejectsBadCalls(String call, String sqlState) {
        assertThatThrownBy(() -> shop.run("SELECT " + call)).hasMessageStartingWith(sqlState);
    }

    /** The transaction is rolled back, and the relay never sees its row. */
    @Test
    void aMoveCommitsDurablyEvenIfTheSessionDoesNot() throws SQLException {
        try (Connection connection = shop.owner().connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("SET LOCAL synchronous_commit = off");
            statement.execute("SELECT rowlock.schedule('durable', now(), 'durable', 'k', 'v')");
            statement.execute("SELECT rowlock.outbox_poll(1, 1000)");
            try (ResultSet setting = statement.executeQuery("SHOW synchronous_commit")) {
                setting.next();
                assertThat(setting.getString(1)).isEqualTo("on");
            }
            connection.rollback();
        }
    }

    @Test
    void deniesARoleWithoutTheGrant() {
        OutboxDatabase.run(postgres.access(), "CREATE ROLE guest LOGIN PASSWORD 'guest'");
        OutboxDatabase.run(shop.owner(), "GRANT USAGE ON SCHEMA rowlock TO guest");
        PostgresAccess guest = new PostgresAccess(shop.owner().url(), "guest", "guest");

        assertThat(List.of(
                        "schedule('i', now(), 't', 1, 'v')",
                        "cancel('i')",
                        "open_intake('t')",
                        "reopen_intake('t', now())",
                        "close_intake('t')"))
                .allSatisfy(call -> assertThatThrownBy(() -> OutboxDatabase.run(guest, "SELECT rowlock." + call))
                        .hasMessageStartingWith("42501"));
    }
}
