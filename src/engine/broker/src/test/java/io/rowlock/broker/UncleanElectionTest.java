package io.rowlock.broker;

import static io.rowlock.broker.BrokerClient.batch;
import static io.rowlock.broker.BrokerClient.toProduce;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigChange.Decision;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The last in-sync replica of a partition is gone, and the other one lacks the end of the log. */
@Timeout(180)
class UncleanElectionTest {

    private static final Map<String, String> ENABLED = Map.of("unclean.leader.election.enable", "true");
    private static final int ALL = -1;

    private ClusterInProcess cluster;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(data, 2, Durability.ASYNC, Map.of());
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    /** Two records that both have, and three that only node 1 has, which is gone. */
    private TopicInfo lose(Map<String, String> configs) throws IOException {
        TopicInfo topic = cluster.create(1, List.of(1, 2), configs);
        produce(1, topic, 2);
        cluster.handOver(2);
        cluster.stop(2);
        produce(1, topic, 3);
        long epoch = cluster.node(1).brokerEpoch();
        cluster.stop(1);
        Wait.result(cluster.store.releaseLease(1, epoch));
        assertThat(leader(topic)).isEqualTo(PartitionInfo.NO_LEADER);
        return topic;
    }

    /** Returns the offset of the last one. */
    private long produce(int node, TopicInfo topic, int records) throws IOException {
        try (BrokerClient client = new BrokerClient(cluster.node(node))) {
            long last = -1;
            for (int i = 0; i < records; i++) {
                PartitionProduceResponse answer = client.produce(toProduce(topic.id(), 0, ALL, batch(100 + i)));
                assertThat(answer.errorCode()).isZero();
                last = answer.baseOffset();
            }
            return last;
        }
    }

    private int leader(TopicInfo topic) {
        return cluster.partition(topic.id(), 0).leader();
    }

    private void awaitLeader(TopicInfo topic) {
        Wait.until("node 2 leads", () -> leader(topic) == 2);
        cluster.node(2).awaitServed(Wait.result(cluster.store.changesSince(0)).version());
    }

    private byte[] log(int node, TopicInfo topic) throws IOException {
        return Files.readAllBytes(
                cluster.directory(node).resolve(topic.name() + "-0").resolve("00000000000000000000.log"));
    }

    @Test
    void theRegisteringReplicaLeadsAndTheOtherTruncates() throws IOException {
        TopicInfo topic = lose(ENABLED);
        cluster.start(2);
        awaitLeader(topic);
        assertThat(cluster.partition(topic.id(), 0).inSyncReplicas()).containsExactly(2);
        assertThat(produce(2, topic, 1)).isGreaterThanOrEqualTo(OffsetGap.MARGIN);
        cluster.start(1);
        Wait.until("the logs are equal", () -> Arrays.equals(log(1, topic), log(2, topic)));
        assertThat(leader(topic)).isEqualTo(2);
    }

    @Test
    void thereIsNoLeaderUntilUncleanElectionIsEnabled() throws IOException {
        TopicInfo topic = lose(Map.of());
        TopicInfo other = cluster.create(1, List.of(2), Map.of());
        cluster.start(2);
        awaitLeader(other);
        assertThat(leader(topic)).isEqualTo(PartitionInfo.NO_LEADER);
        Wait.result(cluster.store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.Topic(topic.name()), (current, overrides) -> new Decision.Replace(ENABLED)))));
        awaitLeader(topic);
    }
}
