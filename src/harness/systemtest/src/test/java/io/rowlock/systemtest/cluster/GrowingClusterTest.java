package io.rowlock.systemtest.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One node grows to three at the defaults, while a producer writes with {@code acks=1} to a topic that it has auto-created. */
@SafetyTier
@SuppressWarnings("NullAway.Init")
class GrowingClusterTest {

    private static final String TOPIC = "orders";
    private static final Map<String, Object> ACKS_ONE =
            Map.of("acks", "1", "enable.idempotence", false, "delivery.timeout.ms", 600_000, "max.block.ms", 120_000);

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final Thread writer = new Thread(this::write, "writer");
    private volatile boolean stopping;
    private RowlockCluster cluster;

    @BeforeEach
    void growUnderLoad() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        cluster = RowlockCluster.direct(TestServers.freshHome("growing"), 3, TestServers.nodeOptions(), id -> Map.of());
        for (int id = 0; id < 3; id++) {
            node(id).set("rowlock.node-id", Integer.toString(id));
        }
        node(0).start();
        writer.start();
        awaitProgress();
        assertThat(minIsr(TOPIC)).isEqualTo("1");
        node(1).launch();
        node(2).launch();
        node(1).awaitServing();
        node(2).awaitServing();
        awaitReplicas(TOPIC, 3);
    }

    @AfterEach
    void stop() throws InterruptedException {
        stopping = true;
        writer.join();
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void losesNothingAtARestartOrWithADiskAndShrinksAgain() {
        assertThat(minIsr(TOPIC)).isEqualTo("2");
        restartTheLeader();

        node(0).kill();
        ServerProcess.deleteTree(node(0).dataDirectory());
        awaitProgress();
        try (Admin admin = Clients.admin(node(1))) {
            Clients.done(admin.createTopics(List.of(new NewTopic("meanwhile", Optional.of(1), Optional.empty())))
                    .all());
        }
        assertAllAcknowledgedAreStored();

        node(2).stop();
        Wait.await("a single replica acknowledges nothing").untilAsserted(() -> {
            try (Producer<byte[], byte[]> once =
                    Clients.producer(node(1), Map.of("acks", "1", "enable.idempotence", false, "retries", 0))) {
                assertThat(Clients.failure(once.send(new ProducerRecord<>(TOPIC, new byte[1]))))
                        .isInstanceOf(NotEnoughReplicasException.class);
            }
        });
        node(0).launch();
        node(2).start();
        node(0).awaitServing();
        awaitReplicas("meanwhile", 3);
        awaitReplicas(TOPIC, 3);

        rowlock("cluster drain 2");
        awaitReplicas(TOPIC, 2);
        rowlock("cluster scale 1");
        awaitReplicas(TOPIC, 1);
        assertAllAcknowledgedAreStored();
    }

    @Test
    @LongTier
    @Timeout(3_600)
    void losesNothingInFiftyRollingRestarts() {
        for (int restart = 0; restart < 50; restart++) {
            restart(restart % 3);
        }
        assertAllAcknowledgedAreStored();
    }

    private RowlockProcess node(int id) {
        return cluster.node(id + 1);
    }

    private void write() {
        try (Producer<byte[], byte[]> producer = Clients.producer(cluster, ACKS_ONE)) {
            for (long n = 0; !stopping; n++) {
                String value = Long.toString(n);
                var unused = producer.send(new ProducerRecord<>(TOPIC, value.getBytes(UTF_8)), (stored, failure) -> {
                    if (failure == null) {
                        acknowledged.add(value);
                    } else {
                        failures.add(failure);
                    }
                });
                LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
            }
            producer.close(Duration.ZERO);
        }
    }

    private void awaitProgress() {
        int before = acknowledged.size();
        Wait.until("more records are acknowledged", () -> acknowledged.size() > before + 200);
    }

    private void restartTheLeader() {
        restart(Integer.parseInt(
                Cluster.queryText(cluster, "SELECT leader FROM rowlock.v_partitions WHERE topic = 'orders'")
                        .get(0)));
    }

    private void restart(int id) {
        node(id).stop();
        node(id).start();
        awaitReplicas(TOPIC, 3);
        awaitProgress();
    }

    /** Waits until the topic's partition has so many replicas, all of them in the ISR. */
    private void awaitReplicas(String topic, int count) {
        String sql = "SELECT cardinality(replicas) || ' ' || cardinality(in_sync_replicas) FROM rowlock.topic_partition"
                + " JOIN rowlock.topic USING (topic_id) WHERE name = '" + topic + "'";
        Wait.await(count + " replicas of " + topic)
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(Cluster.queryText(cluster, sql)).containsExactly(count + " " + count));
    }

    private String minIsr(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Clients.admin(node(0))) {
            return Clients.get(admin.describeConfigs(List.of(resource)).values().get(resource))
                    .get("min.insync.replicas")
                    .value();
        }
    }

    private void assertAllAcknowledgedAreStored() {
        List<String> missing = new ArrayList<>(acknowledged);
        Set<String> stored = Clients.readAll(cluster, Clients.partitions(TOPIC, 1), Map.of()).stream()
                .map(record -> new String(record.value(), UTF_8))
                .collect(Collectors.toSet());
        System.out.println(missing.size() + " records were acknowledged");
        missing.removeIf(stored::contains);
        assertThat(missing).isEmpty();
        assertThat(failures).isEmpty();
    }

    private void rowlock(String words) {
        TestServers.commandLine("growing-command")
                .run((words + " -b " + node(0).bootstrap()).split(" "))
                .expectSuccess();
    }
}
