package io.rowlock.systemtest.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.SmallDisk;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three nodes whose disks are really full. Only the sizes differ from the defaults. */
@LongTier
@SuppressWarnings("NullAway.Init")
class FullClusterTest {

    private static final Map<String, String> TWO_COPIES = Map.of("min.insync.replicas", "2");

    private final List<SmallDisk> disks = new ArrayList<>();
    private Cluster cluster;

    @Test
    @Timeout(900)
    void writesContinueWithOneFullDiskAndResumeAfterRetentionOrATrim() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        Path home = TestServers.freshHome("full-cluster-disks");
        for (int id = 1; id <= Cluster.NODES; id++) {
            disks.add(SmallDisk.mount(SmallDisk.Kind.TMPFS, home.resolve("disk-" + id), 400));
        }
        cluster = Cluster.direct(
                "full-cluster",
                id -> Map.of(
                        "rowlock.data-dir",
                        disks.get(id - 1).root().resolve("data").toString(),
                        "rowlock.log.disk-reserve",
                        "64M"));
        try {
            cluster.start(ProjectLayout::nodeJar);
            try (Admin admin = Clients.admin(cluster)) {
                Clients.done(admin.createTopics(Stream.of("orders", "bulk")
                                .map(name -> new NewTopic(name, 3, (short) 3).configs(TWO_COPIES))
                                .toList())
                        .all());
            }
            writeOrders();
            disks.get(0).fill();
            writeOrders();
            assertThat(rowlock("doctor").out())
                    .contains("Node 1 is demoted, because its disk was full", "ran out of disk space");
            theOtherNodesTakeNewReplicas();
            disks.get(0).empty();
            cluster.awaitInSync("orders");
            cluster.awaitInSync("automatic");

            for (String remedy : List.of(
                    "topic trim bulk --before latest --yes", "topic alter bulk --config retention.ms=1000 --yes")) {
                fillAllDisks();
                if (remedy.contains("retention")) {
                    cluster.node(2).kill();
                    cluster.node(2).start();
                }
                rowlock(remedy).expectSuccess();
                writeOrders();
                Wait.await("all problems have ended")
                        .atMost(Duration.ofMinutes(5))
                        .pollInterval(Duration.ofSeconds(5))
                        .untilAsserted(() -> assertThat(rowlock("doctor").out()).contains("No problems."));
            }
            assertThat(Clients.readAll(
                            cluster,
                            IntStream.range(0, 3)
                                    .mapToObj(index -> new TopicPartition("orders", index))
                                    .toList(),
                            Map.of()))
                    .hasSize(4 * 30);
        } finally {
            cluster.stop();
        }
    }

    @AfterEach
    void unmount() {
        disks.forEach(SmallDisk::close);
    }

    /** Every request goes to the full node first. */
    private void theOtherNodesTakeNewReplicas() {
        for (String words : List.of(
                "topic create automatic --partitions 3",
                "topic create single --partitions 4 --replication-factor 1",
                "topic alter single --replication-factor 2 --yes")) {
            TestServers.commandLine("full-cluster-command")
                    .run((words + " --bootstrap-server " + cluster.node(1).bootstrap()).split(" "))
                    .expectSuccess();
        }
        assertThat(cluster.query("SELECT DISTINCT unnest(replicas) FROM rowlock.v_partitions WHERE topic = 'single'"))
                .containsExactlyInAnyOrder(2, 3);
        assertThat(rowlock("topic alter single --replication-factor 3 --yes").err())
                .contains("only the nodes [2, 3]");
        Clients.fill(cluster, Clients.partitions("automatic", 3), 10);
    }

    private void writeOrders() {
        long start = System.nanoTime();
        try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of())) {
            for (int n = 0; n < 30; n++) {
                Clients.done(producer.send(new ProducerRecord<>("orders", n % 3, null, new byte[10_000])));
            }
        }
        System.out.println("The orders took " + Duration.ofNanos(System.nanoTime() - start));
    }

    private void fillAllDisks() {
        try (Producer<byte[], byte[]> producer =
                Clients.producer(cluster, Map.of("delivery.timeout.ms", 12_000, "request.timeout.ms", 10_000))) {
            assertThatThrownBy(() -> {
                        for (int n = 0; n < 1_000; n++) {
                            producer.send(new ProducerRecord<>("bulk", n % 3, null, new byte[900_000]))
                                    .get();
                        }
                    })
                    .hasCauseInstanceOf(RetriableException.class);
        }
        assertThat(rowlock("doctor").out())
                .contains("disk-full on node 1", "disk-full on node 2", "disk-full on node 3", "Topic bulk takes");
    }

    private CommandResult rowlock(String words) {
        return TestServers.commandLine("full-cluster-command")
                .run((words + " --bootstrap-server " + cluster.bootstrap()).split(" "));
    }
}
