package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's producer, consumer and admin client use transactions on brokers in this process. */
@Timeout(120)
@SuppressWarnings({"NullAway.Init", "FutureReturnValueIgnored"
}) // Each test calls start(). A failed send fails the commit.
@SafetyTier
class TransactionalClientsTest {

    private final List<AutoCloseable> clients = new ArrayList<>();
    private ClusterInProcess cluster;
    private String topic = "";

    private void start(Path data, int nodes) throws IOException {
        cluster = new ClusterInProcess(data, nodes, Durability.FSYNC, Map.of());
        topic = cluster.create(2, IntStream.rangeClosed(1, nodes).boxed().toList(), Map.of())
                .name();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        cluster.close();
    }

    private KafkaProducer<String, String> producer(String id, int timeoutMs) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.node(1).bootstrap(),
                        "transactional.id",
                        id,
                        "transaction.timeout.ms",
                        timeoutMs,
                        "retry.backoff.ms",
                        10),
                new StringSerializer(),
                new StringSerializer());
        clients.add(() -> producer.close(Duration.ZERO));
        producer.initTransactions();
        return producer;
    }

    private Admin admin() {
        Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.node(1).bootstrap()));
        clients.add(admin);
        return admin;
    }

    /** Begins a transaction with one record in each partition, and with an offset for group g. */
    private void send(KafkaProducer<String, String> producer, String value, long offset) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, 0, null, value));
        producer.send(new ProducerRecord<>(topic, 1, null, value));
        producer.sendOffsetsToTransaction(
                Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)),
                consumer().groupMetadata());
        producer.flush();
    }

    private KafkaConsumer<String, String> consumer() {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.node(1).bootstrap(),
                        "group.id",
                        "g",
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed",
                        "fetch.max.wait.ms",
                        10),
                new StringDeserializer(),
                new StringDeserializer());
        clients.add(consumer);
        return consumer;
    }

    /** Checks the committed offset, and both partitions up to the last expected value. */
    private void assertCommitted(long offset, String... values) {
        KafkaConsumer<String, String> consumer = consumer();
        TopicPartition first = new TopicPartition(topic, 0);
        assertThat(consumer.committed(Set.of(first))).containsEntry(first, new OffsetAndMetadata(offset));
        for (TopicPartition partition : List.of(first, new TopicPartition(topic, 1))) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            List<String> read = new ArrayList<>();
            Wait.until("the last value is read", () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> read.add(record.value()));
                return read.contains(values[values.length - 1]);
            });
            assertThat(read).containsExactly(values);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void commitsAbortsAndFences(int nodes, @TempDir Path data) throws Exception {
        start(data, nodes);
        KafkaProducer<String, String> zombie = producer("g", 60_000);
        send(zombie, "committed", 1);
        zombie.commitTransaction();
        send(zombie, "aborted", 2);
        zombie.abortTransaction();
        send(zombie, "fenced", 3);
        producer("g", 60_000);
        assertThatThrownBy(zombie::commitTransaction).isInstanceOf(ProducerFencedException.class);
        assertCommitted(1, "committed");
        // These ids have different coordinators.
        for (String id : List.of("a", "b", "c", "z")) {
            KafkaProducer<String, String> producer = producer(id, 60_000);
            send(producer, id, 4);
            producer.commitTransaction();
        }
        assertCommitted(4, "committed", "a", "b", "c", "z");
    }

    @Test
    void aTransactionSurvivesARestartAndTheAdminClientCannotTearIt(@TempDir Path data) throws Exception {
        start(data, 1);
        KafkaProducer<String, String> producer = producer("open-1", 60_000);
        producer("idle", 60_000);
        send(producer, "kept", 1);
        cluster.stop(1);
        cluster.start(1);
        Admin admin = admin();
        TransactionDescription open = admin.describeTransactions(List.of("open-1"))
                .description("open-1")
                .get();
        assertThat(open.state()).isEqualTo(TransactionState.ONGOING);
        assertThat(open.topicPartitions()).hasSize(2);
        assertThat(admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern("open-\\d{1,3}"))
                        .all()
                        .get())
                .extracting(TransactionListing::transactionalId)
                .containsExactly("open-1");
        assertThatThrownBy(admin.abortTransaction(new AbortTransactionSpec(
                                new TopicPartition(topic, 0), open.producerId(), (short) open.producerEpoch(), 0))
                        .all()::get)
                .hasCauseInstanceOf(InvalidTxnStateException.class);
        // A new process commits with the saved id and epoch, as Flink does.
        try (BrokerClient resumed = new BrokerClient(cluster.node(1))) {
            EndTxnRequest commit = new EndTxnRequest()
                    .setTransactionalId("open-1")
                    .setProducerId(open.producerId())
                    .setProducerEpoch((short) open.producerEpoch())
                    .setCommitted(true);
            for (int version : List.of(5, 5, 3)) {
                assertThat(((EndTxnResponse) resumed.ask(ApiKey.END_TXN, version, commit)).errorCode())
                        .isZero();
            }
        }
        assertCommitted(1, "kept");
    }

    @Test
    void aTimeoutAbortsAndAnUnknownMemberIsFenced(@TempDir Path data) throws Exception {
        start(data, 1);
        KafkaProducer<String, String> abandoned = producer("abandoned", 1_000);
        abandoned.beginTransaction();
        abandoned.send(new ProducerRecord<>(topic, 0, null, "timed out"));
        abandoned.flush();
        KafkaProducer<String, String> producer = producer("live", 60_000);
        send(producer, "stale member", 1);
        @SuppressWarnings("removal")
        ConsumerGroupMetadata stranger = new ConsumerGroupMetadata("g", 7, "gone", Optional.empty());
        assertThatThrownBy(() -> producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(9)), stranger))
                .isInstanceOf(CommitFailedException.class);
        producer.abortTransaction();
        send(producer, "visible", 2);
        producer.commitTransaction();
        assertCommitted(2, "visible");
    }
}
