package io.rowlock.broker;

import static io.rowlock.broker.BrokerClient.batch;
import static io.rowlock.broker.BrokerClient.bytes;
import static io.rowlock.broker.BrokerClient.error;
import static io.rowlock.broker.BrokerClient.fetchAt;
import static io.rowlock.broker.BrokerClient.inTopic;
import static io.rowlock.broker.BrokerClient.only;
import static io.rowlock.broker.BrokerClient.toFetch;
import static io.rowlock.broker.BrokerClient.toProduce;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Consumers that name their rack read from the replica there (KIP-392). Node 1 leads, and each node has a rack of its own. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class NearestReplicaTest {

    private static final int ALL = -1;
    /** Long enough to be noticed if anybody waits for its end. */
    private static final int FOR_EVER_MS = 600_000;

    private static final String FOR_EVER = Integer.toString(FOR_EVER_MS);
    private static final Map<String, String> SETTINGS = Map.of(
            "replica.selector.class",
            "org.apache.kafka.common.replica.RackAwareReplicaSelector",
            "replica.fetch.wait.max.ms",
            FOR_EVER,
            "replica.socket.timeout.ms",
            FOR_EVER,
            "replica.lag.time.max.ms",
            FOR_EVER);

    private ClusterInProcess cluster;
    private TopicInfo topic;
    private BrokerClient leader;
    private BrokerClient follower;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(data, 3, Durability.ASYNC, SETTINGS);
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void connect() throws IOException {
        topic = cluster.create(1, List.of(1, 2, 3), Map.of());
        leader = new BrokerClient(cluster.node(1));
        follower = new BrokerClient(cluster.node(2));
    }

    @AfterEach
    void disconnect() throws IOException {
        leader.close();
        follower.close();
    }

    private FetchRequest from(String rack, long offset) {
        return toFetch(inTopic(topic.id(), fetchAt(0, offset))).setRackId(rack);
    }

    private void append(int acks) throws IOException {
        assertThat(leader.produce(toProduce(topic.id(), 0, acks, batch(10))).errorCode())
                .isZero();
    }

    @Test
    void aLeaderSendsConsumersToTheReplicaInTheirRack() throws IOException {
        append(ALL);
        PartitionData sentAway = only(leader.fetch(from("rack-2", 0)));
        assertThat(sentAway.preferredReadReplica()).isEqualTo(2);
        assertThat(bytes(sentAway)).isZero();
        assertThat(sentAway.highWatermark()).isEqualTo(1);
        for (String rack : List.of("rack-1", "rack-9", "")) {
            PartitionData served = only(leader.fetch(from(rack, 0)));
            assertThat(served.preferredReadReplica()).as(rack).isEqualTo(-1);
            assertThat(bytes(served)).as(rack).isPositive();
        }
        assertThat(error(only(leader.fetch(from("rack-2", 2))))).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void withoutTheSettingALeaderKeepsConsumersAndAFollowerServesThoseThatOthersSent(@TempDir Path data)
            throws IOException {
        try (ClusterInProcess plain = new ClusterInProcess(data, 2, Durability.ASYNC, Map.of());
                BrokerClient leading = new BrokerClient(plain.node(1));
                BrokerClient following = new BrokerClient(plain.node(2))) {
            TopicInfo unsent = plain.create(1, List.of(1, 2), Map.of());
            assertThat(leading.produce(toProduce(unsent.id(), 0, ALL, batch(10)))
                            .errorCode())
                    .isZero();
            FetchRequest near = toFetch(inTopic(unsent.id(), fetchAt(0, 0))).setRackId("rack-2");
            PartitionData served = only(leading.fetch(near));
            assertThat(served.preferredReadReplica()).isEqualTo(-1);
            assertThat(bytes(served)).isPositive();
            assertThat(error(only(following.fetch(near)))).isEqualTo(ErrorCode.NONE);
        }
    }

    @Test
    void aFollowerServesRecordsAsSoonAsTheyAreCommitted() throws IOException {
        for (int offset = 0; offset < 3; offset++) {
            int waiting = follower.send(
                    ApiKey.FETCH,
                    BrokerClient.FETCH_VERSION,
                    from("rack-2", offset).setMaxWaitMs(FOR_EVER_MS).setMinBytes(1));
            append(ALL);
            PartitionData found =
                    only((FetchResponse) follower.raw.receive(ApiKey.FETCH, BrokerClient.FETCH_VERSION, waiting));
            assertThat(bytes(found)).isPositive();
            assertThat(found.highWatermark()).isEqualTo(offset + 1);
        }
    }

    @Test
    void aFollowerServesNothingAboveTheHighWatermark() throws IOException {
        append(ALL);
        cluster.node(3).cut();
        try {
            append(1);
            // Until the follower has it, there is no such offset there.
            Wait.until(
                    "the follower has the record",
                    () -> error(only(follower.fetch(from("rack-2", 2)))) != ErrorCode.OFFSET_OUT_OF_RANGE);
            PartitionData held = only(follower.fetch(from("rack-2", 1)));
            assertThat(error(held)).isEqualTo(ErrorCode.NONE);
            assertThat(held.highWatermark()).isEqualTo(1);
            assertThat(bytes(held)).isZero();
        } finally {
            cluster.node(3).heal();
        }
    }

    @Test
    void aFollowerRejectsConsumersThatWereNotRedirected() throws IOException {
        append(ALL);
        assertThat(error(only(follower.fetch(from("", 0))))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        int epoch = cluster.partition(topic.id(), 0).leaderEpoch();
        assertThat(errorUnder(epoch)).isEqualTo(ErrorCode.NONE);
        assertThat(errorUnder(epoch + 1)).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
    }

    private ErrorCode errorUnder(int leaderEpoch) throws IOException {
        return error(only(follower.fetch(
                toFetch(inTopic(topic.id(), fetchAt(0, 0).setCurrentLeaderEpoch(leaderEpoch)))
                        .setRackId("rack-2"))));
    }
}
