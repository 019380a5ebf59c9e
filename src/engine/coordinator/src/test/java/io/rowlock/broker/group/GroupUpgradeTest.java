package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.classic.JoinCommand;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.classic.SyncCommand;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.consumer.HeartbeatResult;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The upgrade of a classic group whose cooperative member has newer metadata than the coordinator. */
class GroupUpgradeTest {

    private static final String GROUP = "g";
    private static final String TOPIC = "orders";

    private final CoordinatorFixture node = new CoordinatorFixture();
    private MemberClaim classic = CoordinatorFixture.STRANGER;
    private List<TopicPartition> classicOwned = List.of();
    private int epoch;
    private Set<AssignedPartition> owned = Set.of();

    GroupUpgradeTest() {
        node.image = MetadataImage.EMPTY;
        node.start();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"added partitions, 1, false", "a new topic, 0, false", "a recreated topic, 4, true"})
    void aPartitionMovesOnlyAfterTheClassicMemberHasRevokedIt(String change, int known, boolean recreated) {
        if (known > 0) {
            setPartitions(known);
        }
        rejoinClassic(partitions(4));
        beat();
        if (recreated) {
            setPartitions(0);
        }
        setPartitions(4);
        beat();
        assertThat(owned).as("after %s", change).isEmpty();

        node.start();
        beat();
        assertThat(owned).as("after a restart of the coordinator").isEmpty();

        rejoinClassic(List.of());
        rejoinClassic(List.of());
        beat();
        assertThat(owned.stream().map(SimulatedConsumer::named)).hasSize(2).doesNotContainAnyElementsOf(classicOwned);
        assertThat(classicOwned).hasSize(2);
    }

    @Test
    void partitionsThatNeverAppearAreRevoked() {
        setPartitions(2);
        List<TopicPartition> assigned = partitions(20_000);
        assigned.addAll(
                List.of(new TopicPartition(TOPIC, -1), new TopicPartition("deleted", 0), new TopicPartition("\0", 0)));
        rejoinClassic(assigned);
        beat();
        rejoinClassic(List.of());
        rejoinClassic(List.of());
        beat();
        assertThat(classicOwned).hasSize(1).isSubsetOf(partitions(2));
        assertThat(Objects.requireNonNull(node.stored(GROUP)).isStable()).isTrue();
    }

    @Test
    void tooManyUnknownPartitionsPreventTheUpgrade() {
        rejoinClassic(partitions(20_001));
        HeartbeatResult result = heartbeat();
        assertThat(result.error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(result.toString()).contains("more than 20000 unknown partitions");
    }

    private static List<TopicPartition> partitions(int count) {
        return new ArrayList<>(IntStream.range(0, count)
                .mapToObj(index -> new TopicPartition(TOPIC, index))
                .toList());
    }

    private void setPartitions(int count) {
        node.image = TestTopics.with(node.image, TOPIC, count);
        node.coordinator().onTopicsChanged();
        node.elapse(Duration.ofSeconds(1));
    }

    private HeartbeatResult heartbeat() {
        Reply<HeartbeatResult> reply = new Reply<>();
        node.heartbeat(GROUP, SimulatedConsumer.command("new", null, epoch, 60_000, Set.of(TOPIC), owned), reply);
        node.elapse(Duration.ofSeconds(1));
        return reply.get();
    }

    private void beat() {
        HeartbeatResult result = heartbeat();
        assertThat(result.error()).isEqualTo(ErrorCode.NONE);
        epoch = result.epoch();
        owned = Objects.requireNonNull(result.assignment());
    }

    /** @param asLeader what the member assigns to itself while the group is classic */
    private void rejoinClassic(List<TopicPartition> asLeader) {
        Bytes subscription = SimulatedConsumer.bytes(
                ConsumerProtocol.serializeSubscription(new Subscription(List.of(TOPIC), null, classicOwned)));
        JoinCommand join = new JoinCommand(
                classic.memberId(),
                null,
                "client",
                "/127.0.0.1",
                45_000,
                60_000,
                "consumer",
                List.of(new JoinProtocol("sticky", subscription)),
                null,
                false,
                true);
        Reply<JoinResult> joined = new Reply<>();
        node.coordinator()
                .onGroup(
                        GROUP,
                        true,
                        Runnable::run,
                        (group, now) -> group.join(join, now, joined),
                        error -> joined.accept(JoinResult.failure(error, "")));
        node.elapse(Duration.ofMillis(1));
        classic = CoordinatorFixture.claim(joined.get());

        Bytes assignment = SimulatedConsumer.bytes(ConsumerProtocol.serializeAssignment(new Assignment(asLeader)));
        SyncCommand sync = new SyncCommand(classic, null, null, Map.of(classic.memberId(), assignment));
        Reply<SyncResult> synced = new Reply<>();
        node.coordinator()
                .onGroup(
                        GROUP,
                        false,
                        Runnable::run,
                        (group, now) -> group.sync(sync, now, synced),
                        error -> synced.accept(SyncResult.failure(error)));
        node.run();
        assertThat(synced.get().error()).isEqualTo(ErrorCode.NONE);
        classicOwned = ConsumerProtocol.deserializeAssignment(
                        ByteBuffer.wrap(synced.get().assignment().array()))
                .partitions();
    }
}
