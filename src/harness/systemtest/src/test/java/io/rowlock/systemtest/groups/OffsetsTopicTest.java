package io.rowlock.systemtest.groups;

import static io.rowlock.systemtest.groups.OffsetsMonitor.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the copy of the committed offsets in {@code __consumer_offsets}, on three nodes. */
@SafetyTier
class OffsetsTopicTest {
    private static final String PARTITION =
            " FROM rowlock.topic_partition JOIN rowlock.topic USING (topic_id) WHERE name = '" + TOPIC + "'";

    @RegisterExtension
    static final Cluster cluster =
            Cluster.direct("offsets-topic", Map.of("rowlock.broker.consumer.offsets.topic.interval.ms", "100"));

    private final String group = Clients.uniqueName("watched");
    private Admin admin;
    private OffsetsMonitor monitor;
    private TopicPartition partition;

    @BeforeAll
    static void theTopicExistsOnlyOnceItIsEnabled() {
        try (Admin admin = Clients.admin(cluster)) {
            TopicPartition early = new TopicPartition(Clients.topic(cluster, "early", 1, Map.of()), 0);
            Wait.await("the coordinator knows the topic")
                    .untilAsserted(() -> Clients.done(
                            admin.alterConsumerGroupOffsets("early", Map.of(early, new OffsetAndMetadata(3)))
                                    .all()));
            assertThat(cluster.query("SELECT leader" + PARTITION)).isEmpty();
            enable(admin, true);
            awaitTopic();
            try (OffsetsMonitor first = new OffsetsMonitor(cluster)) {
                first.await("early", Map.of(early, 3L));
            }
        }
    }

    private static void enable(Admin admin, boolean enabled) {
        ConfigEntry entry = new ConfigEntry("consumer.offsets.topic.enable", Boolean.toString(enabled));
        Clients.done(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                .all());
    }

    private static void awaitTopic() {
        Wait.await("the topic has three replicas in its ISR")
                .pollInterval(Duration.ofMillis(100))
                .until(() -> cluster.query("SELECT cardinality(in_sync_replicas)" + PARTITION)
                        .equals(List.of(Cluster.NODES)));
    }

    @BeforeEach
    void connect() {
        admin = Clients.admin(cluster);
        monitor = new OffsetsMonitor(cluster);
        partition = new TopicPartition(Clients.topic(cluster, "input", List.of(List.of(1, 2, 3)), Map.of()), 0);
    }

    @AfterEach
    void disconnect() {
        monitor.close();
        admin.close();
    }

    private void commit(String of, long offset) {
        try (Consumer<byte[], byte[]> consumer = Clients.consumer(cluster, Map.of("group.id", of))) {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
        }
    }

    /** Returns after a whole update that began after the call. */
    private void awaitUpdate() {
        String marker = Clients.uniqueName("marker");
        for (long offset = 1; offset <= 3; offset++) {
            commit(marker, offset);
            monitor.await(marker, Map.of(partition, offset));
        }
    }

    @Test
    void kafkasFormatterReadsCommitsAndTombstones() {
        long before = System.currentTimeMillis();
        Clients.done(admin.alterConsumerGroupOffsets(
                        group, Map.of(partition, new OffsetAndMetadata(42, Optional.of(7), "note")))
                .all());
        monitor.await(group, Map.of(partition, 42L));
        Clients.done(admin.deleteConsumerGroups(List.of(group)).all());
        monitor.await(group, Map.of());
        assertThat(monitor.deletedGroups()).contains(group);

        TopicPartition only = new TopicPartition(TOPIC, 0);
        long end = Clients.get(
                        admin.listOffsets(Map.of(only, OffsetSpec.latest())).partitionResult(only))
                .offset();
        long start = Clients.get(
                        admin.listOffsets(Map.of(only, OffsetSpec.earliest())).partitionResult(only))
                .offset();
        String printed = KafkaTool.run(
                        "org.apache.kafka.tools.consumer.ConsoleConsumer",
                        "--bootstrap-server=" + cluster.bootstrap(),
                        "--topic=" + TOPIC,
                        "--partition=0",
                        "--offset=earliest",
                        "--max-messages=" + (end - start),
                        "--formatter=org.apache.kafka.tools.consumer.OffsetsMessageFormatter")
                .expectSuccess()
                .out();

        String key = """
                {"key":{"type":1,"data":{"group":"%s","topic":"%s","partition":0}},"value":""".formatted(group, partition.topic());
        String value = """
                {"version":3,"data":{"offset":42,"leaderEpoch":7,"metadata":"note","commitTimestamp":""";
        int at = printed.indexOf(key + value);
        assertThat(at).as("the commit's position in the output").isNotNegative();
        assertThat(printed.indexOf(key + "null}"))
                .as("the tombstone's position")
                .isGreaterThan(at);
        int time = at + (key + value).length();
        assertThat(Long.parseLong(printed.substring(time, printed.indexOf('}', time))))
                .isBetween(before - 1, System.currentTimeMillis());
    }

    @Test
    void theOffsetsOfATransactionAppearOnlyIfItCommits() {
        try (Consumer<byte[], byte[]> consumer = Clients.consumer(cluster, Map.of("group.id", group));
                Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of("transactional.id", group))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(9)), consumer.groupMetadata());
            awaitUpdate();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(5)), consumer.groupMetadata());
            producer.commitTransaction();
        }
        monitor.await(group, Map.of(partition, 5L));
        assertThat(monitor.history(group)).containsExactly(5L);
    }

    @Test
    void aPositionInSqlAppearsAndGoesWithItsTopic() {
        Clients.fill(cluster, List.of(partition), 3);
        cluster.query("SELECT rowlock.consume('%s', '%s', 0, 1)::integer".formatted(group, partition.topic()));
        monitor.await(group, Map.of(partition, 2L));
        Clients.done(admin.deleteTopics(List.of(partition.topic())).all());
        monitor.await(group, Map.of());
    }

    @Test
    void aNewLeaderContinuesWithoutRewindsOrRepeats() {
        String idle = Clients.uniqueName("idle");
        String deleted = Clients.uniqueName("deleted");
        commit(idle, 1);
        commit(deleted, 1);
        monitor.await(idle, Map.of(partition, 1L));
        monitor.await(deleted, Map.of(partition, 1L));
        for (long offset = 1; offset <= 20; offset++) {
            commit(group, offset);
        }
        cluster.kill(cluster.query("SELECT leader" + PARTITION).get(0), () -> {
            commit(group, 21);
            Clients.done(admin.deleteConsumerGroups(List.of(deleted)).all());
            monitor.await(group, Map.of(partition, 21L));
            monitor.await(deleted, Map.of());
        });
        awaitTopic();
        awaitUpdate();
        assertThat(monitor.history(group)).isSorted();
        assertThat(monitor.history(idle)).containsExactly(1L);
    }

    @Test
    void severalPagesOfOffsetsReturnAfterTheTopicIsDeleted() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
        for (TopicPartition each : Clients.partitions(Clients.topic(cluster, "wide", 20, Map.of()), 20)) {
            offsets.put(each, 8L);
            commits.put(each, new OffsetAndMetadata(8, "m".repeat(2_000)));
        }
        List<String> groups =
                IntStream.range(0, 30).mapToObj(i -> group + "-" + i).toList();
        groups.stream()
                .map(each -> admin.alterConsumerGroupOffsets(each, commits).all())
                .toList()
                .forEach(Clients::done);
        groups.forEach(each -> monitor.await(each, offsets));

        Clients.done(admin.deleteTopics(List.of(TOPIC)).all());
        awaitTopic();
        cluster.awaitInSync(TOPIC);
        try (OffsetsMonitor restarted = new OffsetsMonitor(cluster)) {
            groups.forEach(each -> restarted.await(each, offsets));
        }
    }

    @Test
    void commitsFromWhileItWasDisabledFollowWhenItIsEnabledAgain() {
        enable(admin, false);
        commit(group, 4);
        enable(admin, true);
        monitor.await(group, Map.of(partition, 4L));
    }

    @Test
    void producersAreRejectedEvenWithTheIdThatKafkaAdmits() {
        awaitUpdate();
        for (String id : List.of("any", "__admin_client")) {
            try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of("client.id", id))) {
                assertThat(Clients.failure(producer.send(new ProducerRecord<>(TOPIC, 0, new byte[1], new byte[1]))))
                        .isInstanceOf(InvalidTopicException.class);
            }
        }
    }
}
