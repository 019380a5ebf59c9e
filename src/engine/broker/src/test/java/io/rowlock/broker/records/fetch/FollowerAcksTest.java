package io.rowlock.broker.records.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.cluster.image.EligibleLeaderReplicas;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.UncleanPartitions;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.SimulatedPartitions;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FollowerAcksTest {

    private static final UUID TOPIC = new UUID(1, 1);
    private static final int LEADER_EPOCH = 2;

    private final SimulatedPartitions sim = new SimulatedPartitions();
    private int leaderEpoch = LEADER_EPOCH;

    @BeforeEach
    void start() throws IOException {
        sim.start();
    }

    private void ledBy(int node, int epoch) {
        sim.assign(SimulatedPartitions.topic(
                "t", 1, new PartitionInfo(0, node, epoch, epoch, List.of(1, 2), List.of(1, 2))));
    }

    private FetchPartition heard() {
        return heard(0, 0, -1);
    }

    private FetchPartition heard(long logStart, long offset, int lastEpoch) {
        FetchPartition asked = new FetchPartition()
                .setPartition(0)
                .setCurrentLeaderEpoch(leaderEpoch)
                .setLogStartOffset(logStart)
                .setFetchOffset(offset)
                .setLastFetchedEpoch(lastEpoch)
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
        FetchLimits limits = new FetchLimits(0, 1_000, FetchVisibility.REPLICA, any -> false, null, false);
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

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            ends at the log start in an older epoch;    0; 2;  1; OFFSET_OUT_OF_RANGE
            ends at the log start in the same epoch;    0; 2;  2; NONE
            is empty at the log start;                  2; 2; -1; NONE
            is empty above the log start;               3; 3; -1; OFFSET_OUT_OF_RANGE
            ends above the log start in the same epoch; 0; 3;  2; NONE
            """)
    void aFollowerOutsideTheIsrRestartsIfItsLogCannotBeCompared(
            String follower, long logStart, long offset, int lastEpoch, ErrorCode expected) {
        leadFromOffsetTwo();

        assertThat(answer(heard(logStart, offset, lastEpoch))).isEqualTo(expected);
    }

    @Test
    void anEmptyFollowerKeepsTheLogStartOfAnEarlierLeaderUnlessAnElectionWasUnclean() {
        leadFromOffsetTwo();
        sim.assign(SimulatedPartitions.topic(
                "t", 1, new PartitionInfo(0, 1, LEADER_EPOCH + 1, 1, List.of(1, 2), List.of(1))));
        leaderEpoch++;

        assertThat(answer(heard(3, 3, -1))).isEqualTo(ErrorCode.NONE);

        UUID topicId = Objects.requireNonNull(sim.partitions().find("t", 0).partition())
                .key()
                .topicId();
        sim.setEntries(MetadataEntries.of(
                Map.of(UncleanPartitions.STORED.name(), Map.of(List.of(topicId.toString(), "0"), List.of()))));
        assertThat(answer(heard(3, 3, -1))).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
    }

    /** A crash in the middle of the restart would leave it electable, but without committed offsets. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anElectableFollowerKeepsItsLog(boolean inIsr) {
        leadFromOffsetTwo();
        assign(1, inIsr ? List.of(1, 2) : List.of(1), inIsr ? List.of() : List.of(2));

        assertThat(answer(heard(0, 2, 1))).isEqualTo(ErrorCode.NONE);
        assertThat(answer(heard(3, 3, -1))).isEqualTo(ErrorCode.NONE);
    }

    /** Node 1 is alone in the ISR. It has written three records, and deleted the first two. */
    private void leadFromOffsetTwo() {
        sim.policy = SimulatedPartitions.ASYNC;
        Partition leader = assign(0, List.of(1), List.of());
        for (int i = 0; i < 3; i++) {
            sim.handOver(
                    leader,
                    1,
                    new RecordBatchBuilder(CompressionType.NONE)
                            .add(0, null, null)
                            .build());
        }
        sim.owner.runAll();
        sim.logStarts().raise(leader, leader.view().leaderLog(), 2);
        sim.owner.runAll();
        assertThat(leader.view().leaderLog().startOffset()).isEqualTo(2);
    }

    private Partition assign(int partitionEpoch, List<Integer> isr, List<Integer> elr) {
        return sim.assign(SimulatedPartitions.topic(
                "t",
                1,
                new PartitionInfo(
                        0,
                        1,
                        LEADER_EPOCH,
                        partitionEpoch,
                        List.of(1, 2),
                        isr,
                        List.of(),
                        List.of(),
                        List.of(),
                        new EligibleLeaderReplicas(1 + elr.size(), elr))));
    }
}
