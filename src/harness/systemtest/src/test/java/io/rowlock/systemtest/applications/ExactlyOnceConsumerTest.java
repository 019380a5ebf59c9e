package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.DebianGo;
import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.NpmClient;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.clients.KafkaJsTest;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the services of {@code docs/develop/exactly-once-sql.md}, and kills them inside a transaction. */
@ExtendWith(SharedBroker.class)
@Proves(client = "Sarama", version = "1.22.1", what = "a group's consumer of committed records")
@SuppressWarnings("NullAway.Init")
public class ExactlyOnceConsumerTest {

    private static final List<String> NAMES = List.of("ada", "bob", "eve", "joe");

    /** The balance of each account after each of its payments. */
    private final Map<String, List<Integer>> receipts = new HashMap<>();

    private RowlockProcess node;
    private OutboxDatabase database;

    /** Returns the text below a heading of the page. */
    public static String section(String heading) throws IOException {
        return GuideSection.read("develop/exactly-once-sql.md", heading);
    }

    @BeforeEach
    void findNode(ServerProcess server) {
        assumeTrue(server instanceof RowlockProcess, "Kafka has no database");
        node = (RowlockProcess) server;
        database = new OutboxDatabase(
                node.postgres(), new PostgresAccess(node.postgres().url(), "billing", "secret"));
        PageRun.requirePsql();
    }

    @Test
    void theNodeJsServiceBooksEachPaymentOnce() throws Exception {
        Path installed = NpmClient.install("billing", KafkaJsTest.CLIENT, KafkaJsTest.VERSION)
                .installed();
        try (PageRun run = new PageRun(node, node.postgres())) {
            run.shell("ln -s '" + installed.resolve("node_modules") + "' .");
            run.run(section("In Node.js"));
            check(run, "node billing.mjs");
        }
    }

    @Test
    void theGoServiceBooksEachPaymentOnce() throws Exception {
        DebianGo.require();
        try (PageRun run = new PageRun(node, node.postgres())) {
            run.run(section("In Go"));
            check(run, "./billing");
        }
    }

    private void check(PageRun run, String program) throws Exception {
        // PageRun sets the addresses, so only the login is taken from the last block.
        String[] setUp = section("Set up for Node.js and Go").split("(?s)```sh\nexport BROKERS.*\nexport ", -1);
        String command = "env " + setUp[1].lines().findFirst().orElseThrow() + " " + program;
        run.run(setUp[0]);
        try (Admin admin = Clients.admin(node);
                Producer<byte[], byte[]> producer = Clients.producer(node, Map.of())) {
            RunningCommand service = run.start(command);
            try {
                run.run(section("Try it"));
                receipts.put("ada", new ArrayList<>(List.of(100, 70)));
                sendProcessedPayment(producer);
                sendAbortedPayment();
                sendPayments(producer);
                awaitBalances(service);

                database.killInsideProduce(service, () -> sendPayments(producer));
                removeMembers(admin);
                service = run.start(command);
                awaitBalances(service);

                checkExitAtAnInvalidPayment(service, admin, producer);
                database.awaitEmpty();
                assertThat(Clients.readAll(node, Clients.partitions("receipts", 3), Map.of()).stream()
                                .collect(groupingBy(
                                        receipt -> new String(receipt.key(), UTF_8),
                                        mapping(
                                                receipt -> Integer.valueOf(new String(receipt.value(), UTF_8)),
                                                toList()))))
                        .isEqualTo(receipts);
            } finally {
                service.kill();
                cleanUp(admin);
            }
        }
    }

    /** The service receives a record that another consumer has processed, as it can after a rebalance. */
    private void sendProcessedPayment(Producer<byte[], byte[]> producer) {
        OutboxDatabase.run(
                database.owner(),
                "SELECT rowlock.consume_or_raise(group_id, topic, partition, next_offset) FROM rowlock.v_positions"
                        + " WHERE group_id = 'billing' AND topic = 'payments'");
        Clients.done(send(producer, "ada", "1000000"));
    }

    private void sendAbortedPayment() {
        try (Producer<byte[], byte[]> aborting =
                Clients.producer(node, Map.of("transactional.id", Clients.uniqueName("payments")))) {
            aborting.initTransactions();
            aborting.beginTransaction();
            Clients.done(send(aborting, "ada", "2000000"));
            aborting.abortTransaction();
        }
    }

    private void sendPayments(Producer<byte[], byte[]> producer) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (String name : NAMES) {
            List<Integer> balances = receipts.computeIfAbsent(name, any -> new ArrayList<>());
            IntStream.rangeClosed(1, 25).forEach(amount -> {
                balances.add(amount + (balances.isEmpty() ? 0 : balances.get(balances.size() - 1)));
                sent.add(send(producer, name, Integer.toString(amount)));
            });
        }
        sent.forEach(Clients::done);
    }

    private void checkExitAtAnInvalidPayment(RunningCommand service, Admin admin, Producer<byte[], byte[]> producer)
            throws SQLException {
        RecordMetadata invalid = Clients.get(send(producer, "ada", "ten"));
        Clients.done(send(producer, "ada", "10"));

        Wait.until("the service exits", () -> !service.isAlive());
        assertThat(service.stop().exitCode()).as("%s", service).isOne();
        assertThat(service.errLines()).anyMatch(line -> line.contains("invalid input syntax for type bigint"));
        assertThat(Clients.committed(admin, "billing"))
                .containsEntry(new TopicPartition("payments", invalid.partition()), invalid.offset());
        assertThat(balances()).isEqualTo(expectedBalances());
    }

    private static Future<RecordMetadata> send(Producer<byte[], byte[]> producer, String name, String amount) {
        return producer.send(new ProducerRecord<>("payments", name.getBytes(UTF_8), amount.getBytes(UTF_8)));
    }

    private void awaitBalances(RunningCommand service) {
        Wait.await("the payments are booked")
                .failFast(() -> assertThat(service.isAlive()).as("%s", service).isTrue())
                .untilAsserted(() -> assertThat(balances()).as("%s", service).isEqualTo(expectedBalances()));
    }

    private List<String> balances() throws SQLException {
        return database.query("SELECT name || ' ' || balance FROM public.account ORDER BY name");
    }

    private List<String> expectedBalances() {
        return receipts.entrySet().stream()
                .map(each -> each.getKey() + " "
                        + each.getValue().get(each.getValue().size() - 1))
                .sorted()
                .toList();
    }

    /** Saves the wait for the session timeout of a killed service. */
    private static void removeMembers(Admin admin) {
        // The request fails if the session has expired in the meantime, so it is repeated until the group is empty.
        Wait.await("the group is empty")
                .ignoreException(ExecutionException.class)
                .until(() -> {
                    if (!isEmpty(admin)) {
                        admin.removeMembersFromConsumerGroup("billing", new RemoveMembersFromConsumerGroupOptions())
                                .all()
                                .get();
                    }
                    return isEmpty(admin);
                });
    }

    private static boolean isEmpty(Admin admin) {
        return Clients.get(admin.describeConsumerGroups(List.of("billing")).all()).values().stream()
                .allMatch(group -> group.members().isEmpty());
    }

    /** Both services use the page's names. */
    private void cleanUp(Admin admin) {
        Clients.done(admin.deleteTopics(List.of("payments", "receipts")).all());
        OutboxDatabase.run(database.owner(), "DROP TABLE public.account", "DROP OWNED BY billing", "DROP ROLE billing");
        if (Clients.get(admin.listGroups().all()).stream()
                .anyMatch(group -> group.groupId().equals("billing"))) {
            removeMembers(admin);
            Clients.done(admin.deleteConsumerGroups(List.of("billing")).all());
        }
    }
}
