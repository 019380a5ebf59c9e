package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.Transactions;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ShortLivedJvm;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.DefaultTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Takes a packaged node from its first start through kill -9, with Kafka's clients, the outbox and the example's warehouse. The node
 * requires a login, and has its defaults otherwise.
 */
@DefaultTier
class PackagedNodeTest {

    private static final String ADMIN = "admin";
    private static final String GUEST = "guest";
    private static final String PASSWORD = "a-password-for-tests";
    private static final String ORDERS = "orders";
    private static final String FULFILMENT = "fulfilment";
    private static final String GROUP = "audit";
    private static final int BURST = 100;

    private final RowlockProcess node = RowlockProcess.in(
            TestServers.freshHome("packaged"),
            List.of("-XX:TieredStopAtLevel=1"),
            Map.of(
                    "rowlock.listeners.client.protocol", "SASL_PLAINTEXT",
                    "rowlock.security.admin.username", ADMIN,
                    "rowlock.security.admin.password", PASSWORD));

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node);

    private record Sent(String order, Future<RecordMetadata> result) {}

    private final List<Sent> sent = new ArrayList<>();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void everyAcknowledgedOrderSurvivesAKillAndIsAnswered() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        node.start();
        createTopicsAndRights();
        OutboxDatabase database = new OutboxDatabase(node.postgres(), node.postgres());
        // By default, a producer forgets its metadata when no node responds, and then blocks instead of queueing
        // records.
        Map<String, Object> queueing = login(ADMIN, Map.of("metadata.recovery.strategy", "none"));
        try (RunningCommand warehouse = startWarehouse();
                Producer<byte[], byte[]> producer = Clients.producer(node, queueing)) {
            long committed = commitFirstBurst(producer);
            abortAndCommitATransaction();
            awaitAnswered(warehouse, sent.stream().map(Sent::order).toList());

            sendBurst(producer);
            node.kill();
            sendBurst(producer);
            database.run("SELECT rowlock.produce('%s', 'ada', '%s')".formatted(ORDERS, order("from SQL")));
            node.start();
            producer.flush();
            database.awaitEmpty();

            List<String> orders = Stream.concat(sent.stream().map(Sent::order), Stream.of(order("from SQL")))
                    .toList();
            assertGuestIsDenied();
            assertStoredOnce(orders);
            try (Consumer<byte[], byte[]> member = member()) {
                assertThat(Clients.pollCount(member, 1).get(0).offset()).isEqualTo(committed);
            }
            awaitAnswered(warehouse, orders);
        }
    }

    private static Map<String, Object> login(String user, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "SCRAM-SHA-512");
        settings.put(
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\";"
                        .formatted(ScramLoginModule.class.getName(), user, PASSWORD));
        return settings;
    }

    private void createTopicsAndRights() {
        try (Admin admin = Admin.create(login(ADMIN, Map.of("bootstrap.servers", node.bootstrap())))) {
            Clients.done(admin.createTopics(
                            List.of(new NewTopic(ORDERS, 1, (short) 1), new NewTopic(FULFILMENT, 1, (short) 1)))
                    .all());
            Rights.createUser(admin, GUEST, PASSWORD);
            Rights.grant(
                    admin,
                    List.of(
                            Rights.allow(node.postgres().user(), AclOperation.ALL, ResourceType.TOPIC, "*"),
                            Rights.allow(node.postgres().user(), AclOperation.READ, ResourceType.GROUP, "warehouse"),
                            // An idempotent producer gets no producer id unless it may write to some topic.
                            Rights.allow(GUEST, AclOperation.WRITE, ResourceType.TOPIC, "guestbook")));
        }
    }

    private RunningCommand startWarehouse() {
        List<String> command = new ArrayList<>(ShortLivedJvm.command());
        login(ADMIN, Map.of("bootstrap.servers", node.bootstrap()))
                .forEach((name, value) -> command.add("-Dmp.messaging.connector.rowlock." + name + "=" + value));
        command.addAll(ExampleTest.datasource(node.postgres()));
        command.addAll(List.of("-jar", ProjectLayout.exampleJar("warehouse").toString()));
        return RunningCommand.start(command);
    }

    private static String order(String id) {
        return "{\"type\":\"OrderPlaced\",\"order\":\"" + id + "\",\"item\":\"unicorn\",\"count\":2}";
    }

    private static Sent send(Producer<byte[], byte[]> producer, String id) {
        String order = order(id);
        return new Sent(order, producer.send(new ProducerRecord<>(ORDERS, order.getBytes(UTF_8))));
    }

    private void sendBurst(Producer<byte[], byte[]> producer) {
        for (int i = 0; i < BURST; i++) {
            sent.add(send(producer, "number " + sent.size()));
        }
    }

    /** Has the default of Kafka's consumer, so it would skip records if the node lost its offset. */
    private Consumer<byte[], byte[]> member() {
        Consumer<byte[], byte[]> member =
                Clients.consumer(node, login(ADMIN, Map.of("group.id", GROUP, "auto.offset.reset", "latest")));
        member.subscribe(List.of(ORDERS));
        return member;
    }

    /** Returns the group's committed offset. */
    private long commitFirstBurst(Producer<byte[], byte[]> producer) {
        TopicPartition partition = new TopicPartition(ORDERS, 0);
        try (Consumer<byte[], byte[]> member = member()) {
            Wait.until("the member has its partition", () -> {
                member.poll(Duration.ofMillis(100));
                return member.assignment().contains(partition);
            });
            assertThat(member.position(partition)).isZero();
            sendBurst(producer);
            assertThat(Clients.pollCount(member, BURST)).hasSize(BURST);
            member.commitSync();
            return member.position(partition);
        }
    }

    private void abortAndCommitATransaction() {
        try (Producer<byte[], byte[]> producer =
                Clients.producer(node, login(ADMIN, Map.of("transactional.id", "checkout")))) {
            producer.initTransactions();
            producer.beginTransaction();
            Clients.done(send(producer, "aborted").result());
            producer.abortTransaction();
            producer.beginTransaction();
            sent.add(send(producer, "committed"));
            producer.commitTransaction();
        }
    }

    private void assertGuestIsDenied() {
        try (Producer<byte[], byte[]> guest = Clients.producer(node, login(GUEST, Map.of()))) {
            assertThat(Clients.failure(send(guest, "denied").result())).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    private void assertStoredOnce(List<String> orders) {
        Map<Long, String> stored = new HashMap<>();
        read(ORDERS).forEach(record -> stored.put(record.offset(), new String(record.value(), UTF_8)));
        assertThat(stored.values()).containsExactlyInAnyOrderElementsOf(orders);
        for (Sent each : sent) {
            assertThat(stored).containsEntry(Clients.get(each.result()).offset(), each.order());
        }
    }

    private void awaitAnswered(RunningCommand warehouse, List<String> orders) {
        List<String> rejections = orders.stream()
                .map(order -> order.replace("OrderPlaced", "Rejected").replaceFirst(",\"item\".*", "}"))
                .toList();
        Wait.await("every order has one answer")
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> assertThat(read(FULFILMENT))
                        .map(record -> new String(record.value(), UTF_8))
                        .as(warehouse::toString)
                        .containsExactlyInAnyOrderElementsOf(rejections));
    }

    private List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        return Clients.readAll(node, Clients.partitions(topic, 1), login(ADMIN, Transactions.READ_COMMITTED));
    }
}
