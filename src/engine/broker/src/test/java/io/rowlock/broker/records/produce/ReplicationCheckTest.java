package io.rowlock.broker.records.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.api.TestCluster;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicationCheckTest {

    private static final UUID BY_NAME = new UUID(0, 0);

    private final TestCluster cluster = new TestCluster();
    private final ReplicationCheck followers = new ReplicationCheck(cluster::image);

    @BeforeEach
    void join() {
        cluster.join(2, "client", "peer");
        cluster.create("orders", List.of(1), List.of(1, 2));
    }

    private boolean areAwaited(int acks, UUID id, String name, int... partitions) {
        List<PartitionProduceData> data = Arrays.stream(partitions)
                .mapToObj(index -> new PartitionProduceData().setIndex(index))
                .toList();
        return followers.waitsForFollowers(new ProduceRequest()
                .setAcks((short) acks)
                .setTopicData(List.of(
                        new TopicProduceData().setTopicId(id).setName(name).setPartitionData(data))));
    }

    @Test
    void waitsOnlyForAnAcknowledgementWithFollowersInTheIsr() {
        UUID id = cluster.topic("orders").id();
        assertThat(areAwaited(-1, BY_NAME, "orders", 0)).isFalse();
        assertThat(areAwaited(-1, BY_NAME, "orders", 0, 1)).isTrue();
        assertThat(areAwaited(-1, id, "", 1)).isTrue();
        assertThat(areAwaited(1, id, "", 1)).isTrue();
        assertThat(areAwaited(0, id, "", 1)).isFalse();
    }

    @Test
    void doesNotWaitForUnknownPartitions() {
        assertThat(areAwaited(-1, BY_NAME, "orders", -1, 2)).isFalse();
        assertThat(areAwaited(-1, BY_NAME, "invoices", 1)).isFalse();
        assertThat(areAwaited(-1, new UUID(7, 7), "", 1)).isFalse();
    }
}
