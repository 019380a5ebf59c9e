package io.rowlock.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.partition.SimulatedPartitions;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.security.acl.Access;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowerAcksTest {

    private static final UUID TOPIC = new UUID(1, 1);
    private static final int LEADER_EPOCH = 2;

    private final SimulatedPartitions sim = new SimulatedPartitions();

    @BeforeEach
    void start() throws IOException {
        sim.start();
    }

    private void ledBy(int node, int leaderEpoch) {
        sim.assign(SimulatedPartitions.topic(
                "t", 1, new PartitionInfo(0, node, leaderEpoch, leaderEpoch, List.of(1, 2), List.of(1, 2))));
    }

    private FetchPartition heard() {
        FetchPartition asked = new FetchPartition()
                .setPartition(0)
                .setCurrentLeaderEpoch(LEADER_EPOCH)
                .setLastFetchedEpoch(-1)
                .setPartitionMaxBytes(1_000);
        FetchRequest request = new FetchRequest()
                .setTopics(List.of(new FetchTopic().setTopicId(TOPIC).setPartitions(List.of(asked))));
        new FollowerAcks(sim.partitions()).process(new FollowerSession(2, 7, 0), request, 0, Runnable::run);
        return asked;
    }

    private ErrorCode answer(FetchPartition asked) {
        FetchPartitionSet interest = new FetchPartitionSet(new FetchSessionQuota(1, 1 << 20), FetcherKind.REPLICAS);
        CachedPartition target = interest.add(TOPIC, "", 0);
        target.update(asked);
        target.resolve(sim.partitions(), Access.UNRESTRICTED);
        FetchLimits limits = new FetchLimits(0, 1_000, FetchVisibility.REPLICA, any -> false, null);
        return FetchPlan.of(List.of(target), limits).results().get(0).error();
    }

    @Test
    void aFetchOnTheLeaderAcknowledges() {
        ledBy(1, LEADER_EPOCH);
        assertThat(answer(heard())).isEqualTo(ErrorCode.NONE);
    }

    /** Its high watermark would wait for an offset that the follower has told already and does not tell again. */
    @Test
    void aFetchFromBeforeTheLeadershipMustBeRepeated() {
        FetchPartition beforeItHadTheReplica = heard();
        ledBy(2, 1);
        FetchPartition asAFollower = heard();
        assertThat(answer(asAFollower)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        ledBy(1, LEADER_EPOCH);
        assertThat(answer(asAFollower)).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
        assertThat(answer(beforeItHadTheReplica)).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
    }
}
