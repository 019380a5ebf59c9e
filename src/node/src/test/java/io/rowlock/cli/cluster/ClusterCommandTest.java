package io.rowlock.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.ClusterInProcess;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.cli.CommandRun;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves replicas between four brokers in this process. Each broker has a rack of its own. */
@SafetyTier
class ClusterCommandTest {

    private static final String OWN_RATE = "leader.replication.throttled.rate";
    private static final String OWN_REPLICAS = "leader.replication.throttled.replicas";
    private static final String PADDING = " ".repeat(2_000);

    private ClusterInProcess cluster;

    @BeforeEach
    void startNodes(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(
                data,
                4,
                Durability.ASYNC,
                Map.of("replica.fetch.wait.max.ms", "50", "replica.fetch.max.bytes", "16384"));
    }

    @AfterEach
    void stopNodes() throws IOException {
        cluster.close();
    }

    private String bootstrap() {
        return cluster.node(1).bootstrap();
    }

    private CommandRun command() {
        return new CommandRun(bootstrap());
    }

    private CommandRun describe() {
        return command().run("cluster describe --json");
    }

    private void kill(int node) throws IOException {
        long epoch = cluster.node(node).brokerEpoch();
        cluster.handOver(node);
        cluster.stop(node);
        Wait.result(cluster.store.releaseLease(node, epoch));
        Wait.await("node " + node + " to be down")
                .until(() -> describe().column("nodes", "state").get(node - 1).equals("down"));
    }

    @Test
    void theReplicationFactorChangesUnderLoadAndResumesAfterAnInterrupt() throws IOException {
        String topic = cluster.create(4, List.of(1), Map.of()).name();
        String raise = "topic alter " + topic + " --replication-factor 3 -c min.insync.replicas=2";
        try (Traffic traffic = new Traffic(bootstrap(), topic)) {
            traffic.awaitMore(400);
            assertThat(command()
                            .start("topic alter " + topic + " -r 5")
                            .expect(1)
                            .err())
                    .contains("only the nodes [1, 2, 3, 4]");
            assertThat(command().run(raise + " --dry-run").out()).hasLineCount(5);
            assertThat(replicasOf(topic)).containsOnly("[1]");

            command().run("cluster config -c balancer.throttled.rate=1");
            CommandRun first = command().start(raise);
            Wait.await("the progress note").until(() -> first.err().contains("4 partitions and"));
            assertThat(first.interrupt().err()).contains("Started moves continue");
            assertThat(describe().json().isNull("throttle")).isTrue();
            traffic.awaitMore(50);
            assertThat(command().run("topic describe --json " + topic).column("partitions", "isr"))
                    .as("the balancer's rate holds the copies back")
                    .anyMatch(isr -> !isr.matches("\\[\\d,\\d,\\d]"));

            command().run("cluster config --delete-config balancer.throttled.rate");
            command().run(raise);
            assertThat(command().run("topic describe --json " + topic).column("partitions", "isr"))
                    .allMatch(isr -> isr.matches("\\[\\d,\\d,\\d]"));
            assertThat(describe().json().isNull("throttle")).isTrue();
            assertThat(describe().column("nodes", "replicas").subList(1, 4)).containsOnly("2", "3");

            String lower = "topic alter " + topic + " -r 1";
            assertThat(command().start(lower + " --yes").expect(1).err()).contains("min.insync.replicas=2");
            assertThat(command()
                            .start(lower + " -c min.insync.replicas=1")
                            .expect(2)
                            .err())
                    .contains("The loss of one disk", "--yes");
            command().run("topic alter " + topic + " -r 2 --yes");
            assertThat(replicasOf(topic)).allMatch(replicas -> replicas.matches("\\[1,\\d]"));
            traffic.awaitMore(50);
            traffic.assertEveryRecordOnce();
        }
    }

    @Test
    void aDeletionEndsAChangeOfTheReplicationFactor() throws IOException {
        String topic = cluster.create(4, List.of(1), Map.of()).name();
        try (Traffic traffic = new Traffic(bootstrap(), topic)) {
            traffic.awaitMore(400);
        }
        command().run("cluster config -c balancer.throttled.rate=1");
        CommandRun raise = command().start("topic alter " + topic + " -r 3");
        Wait.await("the progress note").until(() -> raise.err().contains("4 partitions and"));

        command().run("topic delete " + topic + " --yes");
        command().run("topic create " + topic + " -r 1");

        assertThat(raise.expect(1).err()).contains("The topic " + topic + " was deleted during the change.");
        assertThat(describe().json().isNull("throttle")).isTrue();
        assertThat(replicasOf(topic)).allMatch(replicas -> replicas.matches("\\[\\d]"));
    }

    @Test
    void aDeclarationChangesTheReplicationFactor() {
        String yaml = """
                apiVersion: kafka.strimzi.io/v1beta2
                kind: KafkaTopic
                metadata: {name: orders}
                spec: {partitions: 2, replicas: %d}
                """;
        command().input(yaml.formatted(1)).run("apply -f - --yes");
        command().input("kept").run("produce orders");

        command().input(yaml.formatted(3)).run("apply -f - --yes");
        assertThat(replicasOf("orders")).allMatch(replicas -> replicas.split(",", -1).length == 3);

        assertThat(command()
                        .input(yaml.formatted(5))
                        .start("apply -f - --check")
                        .expect(5)
                        .err())
                .contains("only the nodes");
        assertThat(command()
                        .input(yaml.formatted(2))
                        .start("apply -f - --yes")
                        .expect(1)
                        .err())
                .contains("--allow-data-loss");
        command().input(yaml.formatted(2)).run("apply -f - --yes --allow-data-loss");
        assertThat(replicasOf("orders")).allMatch(replicas -> replicas.split(",", -1).length == 2);
        assertThat(command().run("consume orders -e").out()).isEqualTo("kept\n");
    }

    private List<String> replicasOf(String topic) {
        return command().run("topic describe --json " + topic).column("partitions", "replicas");
    }

    @Test
    @LongTier
    void aRebalanceResumesAfterAnInterruptAndARestartAndLosesNoRecord() throws Exception {
        TopicInfo topic = cluster.create(8, List.of(1, 2), Map.of(OWN_REPLICAS, "0:1"));
        ConfigResource node1 = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
                Traffic traffic = new Traffic(bootstrap(), topic.name())) {
            admin.incrementalAlterConfigs(Map.of(
                            node1,
                            List.of(new AlterConfigOp(
                                    new ConfigEntry(OWN_RATE, "70000000"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            traffic.awaitMore(400);

            CommandRun first = command().start("cluster rebalance --throttle 1 --max-moves 2");
            Wait.await("2 running moves")
                    .until(() -> admin.listPartitionReassignments()
                                    .reassignments()
                                    .get()
                                    .size()
                            == 2);
            assertThat(first.interrupt().err())
                    .containsPattern("\\d partitions and [\\d.]+ [KM]iB left")
                    .contains("again to resume");
            assertThat(describe().json().getInt("throttle")).isEqualTo(1);
            assertThat(describe().column("moves", "partition")).hasSize(2);

            kill(2);
            assertThat(command().start("cluster rebalance").expect(3).err())
                    .contains("Node 2 has replicas and is down");
            cluster.start(2);
            Wait.await("node 2 to be up")
                    .until(() -> !describe().column("nodes", "state").contains("down"));

            // This run outlives the node that it is connected to.
            CommandRun second =
                    new CommandRun(cluster.node(3).bootstrap()).start("cluster rebalance --throttle 2 --max-moves 2");
            Wait.await("the new throttle").until(() -> describe().json().getInt("throttle") == 2);
            kill(3);
            Wait.await("the note about node 3").until(() -> second.err().contains("Waiting for the nodes [3]"));
            cluster.start(3);
            Wait.await("node 3 to be up")
                    .until(() -> !describe().column("nodes", "state").contains("down"));
            second.interrupt();

            assertThat(command().run("cluster rebalance --max-moves 2").err()).contains("The cluster is balanced.");
            traffic.awaitMore(50);
            traffic.assertEveryRecordOnce();
            assertThat(admin.describeConfigs(List.of(node1)).all().get().values())
                    .extracting(config -> config.get(OWN_RATE).value())
                    .containsExactly("70000000");
        }
        Wait.await("even leaders")
                .untilAsserted(
                        () -> assertThat(describe().column("nodes", "leaders")).containsOnly("2"));
        CommandRun after = describe();
        assertThat(after.column("nodes", "replicas")).containsOnly("4");
        assertThat(after.json().isNull("throttle")).isTrue();
        assertThat(cluster.topic(topic.id()).configs()).containsOnly(Map.entry(OWN_REPLICAS, "0:1"));
    }

    @Test
    void aDrainedNodeStaysEmptyUntilItIsUncordoned() throws Exception {
        cluster.create(4, List.of(4, 1), Map.of());
        assertThat(command().run("cluster drain 4 --dry-run --json").column("nodes", "replicasAfter"))
                .containsExactly("4", "2", "2", "0");
        assertThat(describe().column("nodes", "cordoned")).containsOnly("false");
        assertThat(describe().column("nodes", "replicas")).containsExactly("4", "0", "0", "4");

        command().run("cluster drain 4");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("later", 8, (short) 2)))
                    .all()
                    .get();
            assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("wide", 1, (short) 4)))
                            .all()
                            .get())
                    .hasMessageContaining("Only 3 of 4 broker(s) are not cordoned");
        }
        assertThat(command().run("cluster rebalance").err()).contains("The nodes [4] are cordoned");
        assertThat(describe().column("nodes", "replicas")).containsExactly("8", "8", "8", "0");

        command().run("cluster uncordon 4");
        command().run("cluster rebalance");
        assertThat(describe().column("nodes", "replicas")).containsOnly("6");
    }

    @Test
    void drainsADeadNodeExceptForItsOnlyCopies() throws Exception {
        cluster.create(3, List.of(4, 1), Map.of());
        TopicInfo single = cluster.create(1, List.of(4), Map.of());
        kill(4);

        assertThat(command().start("cluster drain 4").expect(1).err())
                .contains("1 partition without a leader, such as [" + single.name() + "-0]");
        assertThat(describe().column("nodes", "replicas")).endsWith("1");
        assertThat(command().start("cluster unregister 4 --yes").expect(1).err())
                .contains("Node 4 has 1 replica");

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()))) {
            admin.deleteTopics(List.of(single.name())).all().get();
        }
        command().run("cluster drain 4");
        command().run("cluster unregister 4 --yes");
        cluster.start(4);
        Wait.await("a new node 4 that is not cordoned")
                .untilAsserted(() -> assertThat(describe().column("nodes", "cordoned"))
                        .hasSize(4)
                        .containsOnly("false"));
    }

    @Test
    void rejectsWhatIsImpossibleBeforeItChangesAnything() {
        cluster.create(1, List.of(1, 2, 3), Map.of());

        assertThat(command().start("cluster drain 3 4").expect(1).err())
                .contains("has a replication factor of 3, but only the nodes [1, 2]");
        assertThat(command().start("cluster drain 9").expect(1).err()).contains("There is no node 9");
        assertThat(command().start("cluster drain 3 --throttle fast").expect(2).err())
                .contains("such as 50MB");
        assertThat(command().start("cluster rebalance --max-moves 0").expect(2).err())
                .contains("1 or more");
        assertThat(describe().column("nodes", "cordoned")).containsOnly("false");
    }

    @Test
    void cancelMovesRestoresTheReplicasAndRemovesTheThrottle() throws Exception {
        TopicInfo topic = cluster.create(1, List.of(2), Map.of());
        try (Traffic traffic = new Traffic(bootstrap(), topic.name())) {
            traffic.awaitMore(100);
        }
        CommandRun drain = command().start("cluster drain 2 --throttle 1");
        Wait.await("a running move")
                .until(() -> describe().column("moves", "topic").size() == 1);
        drain.interrupt();

        assertThat(command().run("cluster cancel-moves --yes").out()).isEqualTo("Cancelled 1 move.\n");

        assertThat(cluster.topic(topic.id()).partitions().get(0).replicas()).containsExactly(2);
        assertThat(describe().json().isNull("throttle")).isTrue();
    }

    /** Kafka's producer, which writes numbered records until it is closed. */
    private static final class Traffic implements AutoCloseable {
        private final Map<String, Object> config;
        private final String topic;
        private final KafkaProducer<String, String> producer;
        private final AtomicInteger acknowledged = new AtomicInteger();
        private final CompletableFuture<Void> done;
        private volatile boolean stopped;

        Traffic(String bootstrap, String topic) {
            this.config = Map.of("bootstrap.servers", bootstrap);
            this.topic = topic;
            this.producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            this.done = CompletableFuture.runAsync(this::produce, task -> new Thread(task).start());
        }

        private void produce() {
            while (!stopped) {
                List<Future<RecordMetadata>> sent = IntStream.range(acknowledged.get(), acknowledged.get() + 8)
                        .mapToObj(
                                number -> producer.send(new ProducerRecord<>(topic, Integer.toString(number), PADDING)))
                        .toList();
                for (Future<RecordMetadata> each : sent) {
                    assertThat(each).succeedsWithin(Duration.ofMinutes(2));
                }
                acknowledged.addAndGet(sent.size());
            }
        }

        void awaitMore(int records) {
            int wanted = acknowledged.get() + records;
            Wait.await(wanted + " records").until(() -> acknowledged.get() >= wanted || done.isDone());
        }

        void assertEveryRecordOnce() {
            close();
            try (KafkaConsumer<String, String> consumer =
                    new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                        .map(each -> new TopicPartition(topic, each.partition()))
                        .toList();
                consumer.assign(partitions);
                consumer.seekToBeginning(partitions);
                Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
                List<Integer> numbers = new ArrayList<>();
                while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.getOrDefault(each, 0L))) {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> numbers.add(Integer.valueOf(record.key())));
                }
                Collections.sort(numbers);
                assertThat(numbers)
                        .isEqualTo(
                                IntStream.range(0, acknowledged.get()).boxed().toList());
            }
        }

        @Override
        public void close() {
            stopped = true;
            Wait.result(done);
            producer.close();
        }
    }
}
