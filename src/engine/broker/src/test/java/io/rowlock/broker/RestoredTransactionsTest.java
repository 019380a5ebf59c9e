package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.ports.RealDisk;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A failover of the store that loses only transaction writes, on 2 brokers in this process. */
@Timeout(120)
@SafetyTier
class RestoredTransactionsTest {

    private final List<AutoCloseable> clients = new ArrayList<>();
    private final List<String> topics = new ArrayList<>();
    private ClusterInProcess cluster;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(data, 0, Durability.FSYNC, Map.of());
        for (int id = 1; id <= 2; id++) {
            cluster.start(
                    id,
                    cluster.store.seenBy(LastSeenMetadataFile.open(
                            new RealDisk(), Files.createDirectory(data.resolve("seen-" + id)))));
            topics.add(cluster.create(1, List.of(id), Map.of()).name());
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        cluster.close();
    }

    /** Begins a transaction with one record on each node. */
    private KafkaProducer<String, String> send(String id, String value) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.node(1).bootstrap(),
                        "transactional.id",
                        id,
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer());
        clients.add(() -> producer.close(Duration.ZERO));
        producer.initTransactions();
        producer.beginTransaction();
        topics.forEach(topic -> Wait.until(
                "the record is written", producer.send(new ProducerRecord<>(topic, 0, null, value))::isDone));
        return producer;
    }

    private List<String> readUntil(String topic, String last) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.node(1).bootstrap(),
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        10),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            List<String> read = new ArrayList<>();
            Wait.until("the last value is read", () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> read.add(record.value()));
                return read.contains(last);
            });
            return read;
        }
    }

    @Test
    void aCommitThatReachedOneNodeIsCompletedAndTheRestIsAborted() {
        KafkaProducer<String, String> committer = send("a", "committed");
        send("b", "undecided");
        Runnable restore = cluster.groups.backUp();
        cluster.node(1).cut();
        cluster.node(2).cut();
        committer.commitTransaction();

        restore.run();
        Wait.until("a node detects the restore", () -> cluster.store.producerIdFloor() > 0);
        cluster.node(1).heal();
        cluster.node(2).heal();
        send("a", "later").commitTransaction();

        topics.forEach(topic -> assertThat(readUntil(topic, "later")).containsExactly("committed", "later"));
        assertThat(Wait.result(cluster.groups.transactions().load(Set.of(CoordinatorSlots.of("a")))))
                .singleElement()
                .matches(row -> row.producer().producerId() >= cluster.store.producerIdFloor());
    }
}
