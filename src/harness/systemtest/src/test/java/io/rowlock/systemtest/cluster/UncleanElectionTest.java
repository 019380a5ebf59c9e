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
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests unclean leader election. If a topic allows it, a partition continues without its last ISR member, and so does
 * an idempotent producer. A consumer that has read the lost records skips none of the new ones.
 */
@SafetyTier
class UncleanElectionTest {
    private static final int RECORDS = 20;
    private static final String IN_SYNC = "SELECT cardinality(in_sync_replicas) FROM rowlock.topic_partition";

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("unclean-election");

    private static void send(Producer<byte[], byte[]> producer, TopicPartition to) {
        for (int i = 0; i < RECORDS; i++) {
            Clients.get(producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, new byte[20])));
        }
    }

    private static void await(String what, Admin admin, String topic, int leader, int inSync) {
        Wait.await(what).pollInterval(Duration.ofMillis(100)).until(() -> {
            TopicPartitionInfo now = Clients.get(admin.describeTopics(List.of(topic))
                            .topicNameValues()
                            .get(topic))
                    .partitions()
                    .get(0);
            return now.leader() != null
                    && now.leader().id() == leader
                    && now.isr().size() == inSync;
        });
    }

    @Test
    void aProducerContinuesThoughTheLeaderLacksAcknowledgedRecords() {
        String topic = Clients.topic(
                cluster, "unclean", List.of(List.of(1, 2)), Map.of("unclean.leader.election.enable", "true"));
        TopicPartition only = new TopicPartition(topic, 0);
        try (Admin admin = Clients.admin(cluster);
                Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of())) {
            send(producer, only);
            // A replica that stalled for a while was removed from the ISR, and would lack the records.
            Wait.until("both have them", () -> cluster.query(IN_SYNC).equals(List.of(2)));
            cluster.node(2).kill();
            cluster.awaitDeposed(2);
            send(producer, only);
            Clients.done(admin.alterConsumerGroupOffsets("ahead", Map.of(only, new OffsetAndMetadata(2 * RECORDS)))
                    .all());
            cluster.node(1).kill();
            cluster.node(2).start();
            await("node 2 leads", admin, topic, 2, 1);
            send(producer, only);
            cluster.node(1).start();
            await("node 1 has cut what only it had", admin, topic, 2, 2);
        }
        assertThat(Clients.readAll(cluster, List.of(only), Map.of())).hasSize(2 * RECORDS);

        // The group has read the lost records, and its commit has no leader epoch that would reveal their loss.
        try (Consumer<byte[], byte[]> ahead =
                Clients.consumer(cluster, Map.of("group.id", "ahead", "auto.offset.reset", "none"))) {
            ahead.assign(List.of(only));
            assertThat(Clients.pollCount(ahead, RECORDS)).hasSize(RECORDS);
        }
    }
}
