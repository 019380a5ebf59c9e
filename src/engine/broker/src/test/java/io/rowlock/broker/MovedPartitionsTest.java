package io.rowlock.broker;

import static io.rowlock.broker.BrokerClient.batch;
import static io.rowlock.broker.BrokerClient.toProduce;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partitions move between brokers with real disks and sockets. */
@Timeout(300)
@SafetyTier
class MovedPartitionsTest {

    private static final int ALL = -1;

    @TempDir
    Path data;

    private static boolean produced(ClusterInProcess cluster, int node, TopicInfo topic, int records) {
        try (BrokerClient client = new BrokerClient(cluster.node(node))) {
            for (int i = 0; i < records; i++) {
                if (client.produce(toProduce(topic.id(), 0, ALL, batch(100 + i)))
                                .errorCode()
                        != 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void move(ClusterInProcess cluster, TopicInfo topic, Integer... replicas) {
        Wait.result(cluster.store.reassign(
                Map.of(new PartitionId(topic.id(), 0), new Reassignment(List.of(replicas), true))));
    }

    private static Path log(ClusterInProcess cluster, int node, TopicInfo topic) {
        return cluster.directory(node).resolve(topic.name() + "-0").resolve("00000000000000000000.log");
    }

    private static byte[] records(ClusterInProcess cluster, int node, TopicInfo topic) {
        try {
            return Files.readAllBytes(log(cluster, node, topic));
        } catch (IOException e) {
            return new byte[0];
        }
    }

    private static void awaitMoved(ClusterInProcess cluster, TopicInfo topic, Integer... replicas) {
        Wait.until("it has moved", () -> {
            PartitionInfo now = cluster.partition(topic.id(), 0);
            return !now.isReassigning() && now.replicas().equals(List.of(replicas));
        });
    }

    @Test
    void aPartitionIsReassignedWithItsRecordsAndBack() throws IOException {
        try (ClusterInProcess cluster = new ClusterInProcess(data, 3, Durability.ASYNC, Map.of())) {
            TopicInfo topic = cluster.create(1, List.of(1), Map.of("min.insync.replicas", "2"));
            assertThat(produced(cluster, 1, topic, 20)).isTrue();
            byte[] before = records(cluster, 1, topic);
            move(cluster, topic, 2, 3);
            awaitMoved(cluster, topic, 2, 3);
            assertThat(records(cluster, 2, topic)).startsWith(before);
            assertThat(records(cluster, 3, topic)).startsWith(before);
            Wait.until("the new leader takes records", () -> produced(cluster, 2, topic, 1));
            Wait.until("the former one has no files", () -> !Files.exists(log(cluster, 1, topic)));
            move(cluster, topic, 1);
            awaitMoved(cluster, topic, 1);
            assertThat(records(cluster, 1, topic)).startsWith(before);
            Wait.until("it takes records again", () -> produced(cluster, 1, topic, 1));
        }
    }

    /** The balancer begins only when its node has held the lease for a whole period. */
    @Test
    void theBalancerMovesTheRecordsOffARetiringNode() throws IOException {
        try (ClusterInProcess cluster = new ClusterInProcess(data, 3, Durability.ASYNC, Map.of())) {
            TopicInfo topic = cluster.create(1, List.of(1, 3), Map.of());
            assertThat(produced(cluster, 1, topic, 5)).isTrue();

            Wait.result(cluster.store.alterConfigs(List.of(new ConfigChange(
                    new ConfigResource.AllNodes(),
                    (current, overrides) -> new ConfigChange.Decision.Replace(Map.of("retiring.node.ids", "3"))))));

            Wait.await("node 2 has replaced node 3")
                    .untilAsserted(
                            () -> assertThat(cluster.partition(topic.id(), 0).replicas())
                                    .containsExactlyInAnyOrder(1, 2));
            assertThat(records(cluster, 2, topic)).isNotEmpty().isEqualTo(records(cluster, 1, topic));
        }
    }

    /** A rate of nothing holds a new replica for ever, whichever end has it, and hinders no other. */
    @ParameterizedTest
    @CsvSource({"leader,0:1", "follower,0:3"})
    void aThrottleLimitsOnlyNewReplicas(String end, String replicas) throws IOException {
        Map<String, String> settings = Map.of(end + ".replication.throttled.rate", "0");
        try (ClusterInProcess cluster = new ClusterInProcess(data, 3, Durability.ASYNC, settings)) {
            Map<String, String> throttled =
                    Map.of(end + ".replication.throttled.replicas", replicas, "min.insync.replicas", "2");
            TopicInfo topic = cluster.create(1, List.of(1, 2), throttled);
            TopicInfo free = cluster.create(1, List.of(1, 2), Map.of());
            assertThat(produced(cluster, 1, topic, 5)).isTrue();
            move(cluster, topic, 3, 2);
            assertThat(produced(cluster, 1, free, 5)).isTrue();
            move(cluster, free, 3, 2);
            awaitMoved(cluster, free, 3, 2);
            assertThat(produced(cluster, 1, topic, 5)).isTrue();
            assertThat(records(cluster, 3, topic)).isEmpty();
            assertThat(cluster.partition(topic.id(), 0).isReassigning()).isTrue();
        }
    }
}
