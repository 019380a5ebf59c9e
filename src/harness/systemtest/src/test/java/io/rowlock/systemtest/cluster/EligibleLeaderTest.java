package io.rowlock.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests eligible leader replicas (KIP-966). All replicas of a partition die in turn, and one that did not die last
 * comes back.
 */
@SafetyTier
class EligibleLeaderTest {
    private static final int RECORDS = 100;

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("eligible-leader");

    private static TopicPartitionInfo partition(Admin admin, String topic) {
        return Clients.get(
                        admin.describeTopics(List.of(topic)).topicNameValues().get(topic))
                .partitions()
                .get(0);
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    @Test
    void anEligibleLeaderReplicaLeadsWithAllAcknowledgedRecords() {
        String topic =
                Clients.topic(cluster, "eligible", List.of(List.of(1, 2, 3)), Map.of("min.insync.replicas", "2"));
        TopicPartition only = new TopicPartition(topic, 0);
        Clients.fill(cluster, List.of(only), RECORDS);
        cluster.node(3).kill();
        cluster.awaitDeposed(3);
        cluster.node(2).kill();
        cluster.awaitDeposed(2);
        try (Admin admin = Clients.admin(cluster)) {
            // PostgreSQL has it before node 1 does.
            Wait.await("node 1 alone is in sync, and node 2 eligible")
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> {
                        TopicPartitionInfo alone = partition(admin, topic);
                        return ids(alone.isr()).equals(List.of(1))
                                && ids(alone.elr()).equals(List.of(2));
                    });
            cluster.node(1).kill();
            cluster.node(2).start();
            Wait.await("node 2 leads").pollInterval(Duration.ofMillis(100)).until(() -> {
                Node leader = partition(admin, topic).leader();
                return leader != null && leader.id() == 2;
            });
            assertThat(ids(partition(admin, topic).elr())).containsExactly(1);
        }
        // Consumers see no new records until the ISR has 2 replicas again.
        cluster.node(3).start();
        assertThat(Clients.readAll(cluster, List.of(only), Map.of())).hasSize(RECORDS);
    }
}
