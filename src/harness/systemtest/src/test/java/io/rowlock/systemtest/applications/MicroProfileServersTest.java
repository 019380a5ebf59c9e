package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The connector in WildFly, Open Liberty and Helidon, against a real node. */
@Timeout(1500)
class MicroProfileServersTest {

    private static final String DEAD_ORDERS = "dead-letter-topic-orders";
    private static final String DEAD_PAYMENTS = "dead-letter-topic-payments";
    private static final String DEAD_JOBS = "dead-letter-topic-jobs";
    static final String SQL_CHANNELS = """
        mp.messaging.connector.rowlock.datasource=jdbc/shop
        mp.messaging.incoming.payments.connector=rowlock
        mp.messaging.incoming.payments.group.id=payments
        mp.messaging.incoming.payments.exactly-once=true
        mp.messaging.incoming.payments.failure-strategy=dead-letter-queue
        mp.messaging.incoming.payments.records-per-transaction=64
        mp.messaging.incoming.jobs.records-per-transaction=64
        mp.messaging.incoming.jobs.connector=rowlock
        mp.messaging.incoming.jobs.group.id=jobs
        mp.messaging.incoming.jobs.inbox=true
        mp.messaging.incoming.jobs.inbox.max-attempts=2
        mp.messaging.incoming.jobs.failure-strategy=dead-letter-queue
        mp.messaging.outgoing.bookings.connector=rowlock
        mp.messaging.outgoing.bookings.outbox=true
        mp.messaging.outgoing.audits.connector=rowlock
        mp.messaging.outgoing.audits.outbox=true
            mp.messaging.incoming.names.connector=rowlock
            mp.messaging.incoming.names.group.id=names
            mp.messaging.incoming.names.exactly-once=true
            mp.messaging.outgoing.customers.connector=rowlock
            mp.messaging.outgoing.customers.outbox=true
            mp.messaging.outgoing.late.connector=rowlock
            mp.messaging.outgoing.late.outbox=true
            mp.messaging.outgoing.receipts.outbox=false
            mp.messaging.outgoing.echoes.outbox=false
        """;
    private static final List<String> BAD_ORDERS = List.of("not JSON", order("-1"));

    private final Path home = TestServers.freshHome("microprofile");
    private final int httpPort = FreePorts.take();
    private final PostgresServer postgres = PostgresServer.start(home.resolve("shop"));
    private final OutboxDatabase shop = OutboxDatabase.create(postgres.access(), "shop");
    private final RowlockProcess node = TestServers.node(
            "microprofile-node",
            Map.of(
                    "rowlock.outbox.sources.shop.url",
                    shop.owner().url(),
                    "rowlock.outbox.sources.shop.username",
                    shop.owner().user(),
                    "rowlock.outbox.sources.shop.password",
                    shop.owner().password()));
    private final Deque<RunningCommand> runs = new ArrayDeque<>();

    @AfterEach
    void stop() {
        try (postgres;
                node) {
            while (!runs.isEmpty()) {
                kill();
            }
        }
    }

    @Test
    void wildFly() throws Exception {
        run(servers(SQL_CHANNELS).wildFly(), true);
    }

    @Test
    @LongTier
    void openLiberty() throws Exception {
        run(servers(SQL_CHANNELS).liberty(), true);
    }

    @Test
    @LongTier
    void helidon() throws Exception {
        run(servers("").helidon(), false);
    }

    private MicroProfileServers servers(String channels) {
        assumeTrue(Target.current() == Target.ROWLOCK);
        node.start();
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.createTopics(Stream.of(
                                    "orders",
                                    "receipts",
                                    "notes",
                                    "echoes",
                                    "payments",
                                    "bookings",
                                    "audits",
                                    "names",
                                    "customers",
                                    "jobs",
                                    DEAD_JOBS,
                                    DEAD_ORDERS,
                                    DEAD_PAYMENTS)
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all());
        }
        shop.own(
                "CREATE TABLE payment (id text)",
                "CREATE TABLE job (id text)",
                "CREATE TABLE customer AS SELECT 1 AS id, 1 AS version, 0 AS updates, text '' AS name",
                "GRANT ALL ON payment, job, customer TO shop_app");
        return new MicroProfileServers(
                home.resolve("server"),
                httpPort,
                0,
                shop.application(),
                null,
                List.of(new War(
                        War.SHOP,
                        channels + "mp.messaging.connector.rowlock.bootstrap.servers=" + node.bootstrap() + "\n")));
    }

    private void run(List<String> command, boolean hasJta) throws Exception {
        send("orders", ids(0, 100).stream().map(MicroProfileServersTest::order).toList());
        send("orders", BAD_ORDERS);
        send("notes", List.of("first", "second"));
        send("payments", ids(0, 50));
        send("payments", List.of("bad"));
        send("payments", ids(50, 100));
        send("jobs", List.of("bad"));
        send("jobs", ids(0, 20));
        // The first run cannot write receipts, so it must not commit their orders.
        String unreachable = "MP_MESSAGING_OUTGOING_RECEIPTS_BOOTSTRAP_SERVERS=127.0.0.1:" + FreePorts.take();
        runs.push(RunningCommand.start(
                Stream.concat(Stream.of("env", unreachable), command.stream()).toList()));
        consumesProducesAndNacks();
        if (hasJta) {
            killInsideATransaction();
        } else {
            kill();
        }
        assertThat(records("receipts")).isEmpty();

        runs.push(RunningCommand.start(command));
        await("receipts", ids(0, 100).stream().map(id -> id + " 2026-01-31").toList());
        assertThat(records("receipts").get(7).key()).asString(UTF_8).isEqualTo("key-7");
        awaitHealth("ready", 200, "receipts");
        if (hasJta) {
            booksEachPaymentOnce();
            publishesAnEntityAsItsRowAndRejectsALateSend();
            reportsAndSurvivesAnOutageOfTheDatabase();
        }
        reportsAFailedChannel();
    }

    private void consumesProducesAndNacks() {
        await(DEAD_ORDERS, BAD_ORDERS);
        assertThat(records(DEAD_ORDERS)
                        .get(1)
                        .headers()
                        .lastHeader("dead-letter-reason")
                        .value())
                .asString(UTF_8)
                .contains("negative id");
        await("echoes", List.of("first at 0", "second at 1"));
        awaitHealth("ready", 503, "not connected");
        awaitHealth("live", 200, "orders");
        // This commit is later than one that would wrongly pass the orders.
        send("notes", List.of("third"));
        try (Admin admin = Clients.admin(node)) {
            Wait.until(
                    "the notes are committed",
                    () -> Clients.committed(admin, "notes").containsValue(3L));
            assertThat(Clients.committed(admin, "orders").values()).allMatch(offset -> offset == 0);
        }
    }

    private void killInsideATransaction() throws SQLException {
        await("bookings", ids(0, 100));
        await(DEAD_JOBS, List.of("bad"));
        shop.await("SELECT count(*) FROM job", "20");
        try (Connection blocker = shop.owner().connect();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("LOCK rowlock.outbox IN SHARE MODE");
            send("payments", ids(100, 200));
            shop.await(
                    "SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE NOT granted AND usename = 'shop_app'",
                    "1");
            kill();
        }
    }

    private void booksEachPaymentOnce() throws SQLException {
        await("bookings", ids(0, 200));
        await("audits", ids(0, 200));
        await(DEAD_PAYMENTS, List.of("bad"));
        send("jobs", ids(20, 40));
        shop.await("SELECT count(DISTINCT id) FROM job", "40");
        assertThat(shop.query("SELECT id FROM job")).containsExactlyInAnyOrderElementsOf(ids(0, 40));
        assertThat(shop.query("SELECT id FROM payment")).containsExactlyInAnyOrderElementsOf(ids(0, 200));
        assertThat(shop.query("SELECT DISTINCT xmin::text FROM payment"))
                .as("transactions")
                .hasSizeLessThan(200);
        assertThat(shop.query("SELECT next_offset FROM rowlock.stored_position('payments', 'payments', 0)"))
                .containsExactly("201");
    }

    private void publishesAnEntityAsItsRowAndRejectsALateSend() throws SQLException {
        send("names", List.of("Ada"));
        await("customers", List.of("{\"state\":\"Ada signed, version 2, updates 1\"}"));
        assertThat(shop.query("SELECT concat_ws(' ', name, version, updates) FROM customer"))
                .containsExactly("Ada signed 2 1");
        Wait.until(
                "the send after the commit is rejected",
                () -> runs.element().toString().contains("The late send is rejected: Channel late"));
    }

    private void reportsAndSurvivesAnOutageOfTheDatabase() {
        postgres.stop();
        send("payments", ids(200, 201));
        awaitHealth("ready", 503, "cannot load its positions");
        postgres.startAgain();
        await("bookings", ids(0, 201));
        awaitHealth("ready", 200, "payments");
    }

    private void reportsAFailedChannel() {
        send("notes", List.of("fail", "never"));
        awaitHealth("live", 503, "a fatal note");
        assertThat(values("echoes")).hasSize(3);
    }

    private void kill() {
        MicroProfileServers.kill(runs.pop());
    }

    private void awaitHealth(String check, int status, String text) {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/health/" + check))
                .build();
        Wait.await("health")
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                    assertThat(response.body()).contains(text);
                    assertThat(response.statusCode()).isEqualTo(status);
                });
    }

    private void await(String topic, List<String> expected) {
        Wait.await(topic)
                .atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(1))
                .failFast("the application has failed to start", () -> MicroProfileServers.hasFailed(runs.element()))
                .until(() -> records(topic).size() >= expected.size());
        assertThat(values(topic)).isEqualTo(expected);
    }

    private List<String> values(String topic) {
        return records(topic).stream()
                .map(record -> new String(record.value(), UTF_8))
                .toList();
    }

    private List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        return Clients.readAll(node, Clients.partitions(topic, 1), Map.of("fetch.max.wait.ms", 10));
    }

    private void send(String topic, List<String> values) {
        try (Producer<byte[], byte[]> producer = Clients.producer(node, Map.of())) {
            IntStream.range(0, values.size())
                    .mapToObj(i -> producer.send(new ProducerRecord<>(
                            topic, ("key-" + i).getBytes(UTF_8), values.get(i).getBytes(UTF_8))))
                    .toList()
                    .forEach(Clients::done);
        }
    }

    private static List<String> ids(int from, int until) {
        return IntStream.range(from, until).mapToObj(Integer::toString).toList();
    }

    private static String order(String id) {
        return "{\"id\":" + id + ",\"day\":\"2026-01-31\",\"newer\":true}";
    }
}
