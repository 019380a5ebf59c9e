package io.rowlock.broker.group.streams;

import static io.rowlock.broker.group.streams.StreamsGroupFixture.GROUP;
import static io.rowlock.broker.group.streams.StreamsRequests.counting;
import static io.rowlock.broker.group.streams.StreamsRequests.owning;
import static io.rowlock.broker.group.streams.StreamsRequests.statuses;
import static io.rowlock.broker.group.streams.StreamsRequests.tasks;
import static io.rowlock.broker.group.streams.TaskRole.ACTIVE;
import static io.rowlock.broker.group.streams.TaskRole.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.streams.StreamsHeartbeat.TopicCreation;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.Endpoint;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.KeyValue;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsGroupTest {

    private static final Task STATELESS = new Task("0", 0);
    private static final Task STATEFUL = new Task("1", 0);

    private final StreamsGroupFixture coordinator = new StreamsGroupFixture();

    @BeforeEach
    void createTopics() {
        coordinator.countingTopics(1);
    }

    private static StreamsGroupHeartbeatRequest join(String member) {
        return StreamsRequests.join(GROUP, member, counting("in", "app"));
    }

    private StreamsGroupHeartbeatRequest beat(String member) {
        return StreamsRequests.beat(GROUP, member, epoch(member));
    }

    private int epoch(String member) {
        return coordinator.group().members().get(member, null).epoch();
    }

    private Set<AssignedPartition> assigned(String member) {
        return coordinator
                .group()
                .members()
                .get(member, null)
                .current()
                .assigned()
                .keySet();
    }

    private StreamsGroupHeartbeatResponse send(StreamsGroupHeartbeatRequest request) {
        return coordinator.call(request).response();
    }

    private void settle(String... members) {
        for (int i = 0; i < 3; i++) {
            for (String member : members) {
                send(owning(beat(member), assigned(member)));
            }
        }
        assertThat(coordinator.group().stateName()).isEqualTo("Stable");
    }

    @Test
    void tasksAreRepeatedOnlyAfterAWrite() {
        send(join("a"));
        settle("a");
        int writes = coordinator.writes;

        send(owning(beat("a"), assigned("a")));
        assertThat(coordinator.writes).isEqualTo(writes);
        assertThat(tasks(send(owning(beat("a"), Set.of())))).hasSize(2);
        assertThat(coordinator.writes).isEqualTo(writes + 1);
    }

    @Test
    void theFirstAssignmentWaitsForMoreMembers() {
        coordinator.set("streams.initial.rebalance.delay.ms", 3_000);
        assertThat(statuses(send(join("a")))).containsOnlyKeys(StreamsStatus.ASSIGNMENT_DELAYED);
        coordinator.elapse(Duration.ofMillis(2_999));
        assertThat(tasks(send(join("b")))).isEmpty();
        coordinator.elapse(Duration.ofMillis(1));
        assertThat(tasks(send(beat("a")))).containsExactly(ACTIVE.of(STATEFUL));
        assertThat(tasks(send(beat("b")))).containsExactly(ACTIVE.of(STATELESS));
    }

    @Test
    void aMissingSourceTopicRevokesAllTasksAndLeavesTheIntervalAlone() {
        send(join("a"));
        coordinator.topic("in", 0);
        StreamsGroupHeartbeatResponse response = send(beat("a"));
        assertThat(statuses(response)).containsOnlyKeys(StreamsStatus.MISSING_SOURCE_TOPICS);
        assertThat(tasks(response)).isEmpty();
        assertThat(response.heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(coordinator.group().stateName()).isEqualTo("NotReady");
    }

    @Test
    void internalTopicsAreRequestedOnceInEachIntervalAndErrorsAreReported() {
        coordinator.topic("app-changelog", 0);
        TopicCreation creation =
                Objects.requireNonNull(coordinator.call(join("a")).creation());
        assertThat(coordinator.call(join("b")).creation()).isNull();
        creation.onDone().accept(List.of("no space"));
        assertThat(statuses(send(beat("b"))).get(StreamsStatus.MISSING_INTERNAL_TOPICS))
                .contains("app-changelog", "no space");
        coordinator.elapse(Duration.ofSeconds(5));
        assertThat(coordinator.call(beat("b")).creation()).isNotNull();
    }

    @Test
    void membersRetainTheirTasksOnANewCoordinatorWithOldMetadataAndCauseNoWrites() {
        coordinator.set("streams.num.standby.replicas", 1);
        send(join("a"));
        send(join("b"));
        settle("a", "b");
        Set<AssignedPartition> before = assigned("b");
        int writes = coordinator.writes;
        for (MetadataImage image : List.of(MetadataImage.EMPTY, coordinator.image)) {
            coordinator.image = image;
            coordinator.failOver();
            coordinator.elapse(Duration.ofSeconds(1));
            StreamsGroupHeartbeatResponse response = send(owning(beat("b"), before));
            assertThat(tasks(response)).isEqualTo(before).hasSize(2);
            assertThat(statuses(response)).isEmpty();
            assertThat(send(beat("b")).activeTasks()).isNull();
        }
        assertThat(coordinator.writes).isEqualTo(writes);
    }

    @Test
    void aMemberChangesTheRoleOfATaskWithoutClosingIt() {
        coordinator.countingTopics(2);
        coordinator.set("streams.num.standby.replicas", 1);
        Task moving = new Task("1", 1);
        send(join("a"));
        assertThat(tasks(send(join("b")))).containsExactly(STANDBY.of(STATEFUL));
        assertThat(tasks(send(beat("a")))).contains(STANDBY.of(moving)).doesNotContain(ACTIVE.of(moving));
        settle("a", "b");

        send(beat("b").setMemberEpoch(-1));
        int epoch = epoch("a");
        Set<AssignedPartition> owned = assigned("a");
        assertThat(tasks(send(beat("a")))).contains(ACTIVE.of(moving)).doesNotContain(STANDBY.of(moving));
        assertThat(tasks(send(owning(beat("a"), owned).setMemberEpoch(epoch))))
                .as("after a lost response")
                .contains(ACTIVE.of(moving));
    }

    @Test
    void aChangedNumberOfStandbyReplicasRebalances() {
        send(join("a"));
        send(join("b"));
        settle("a", "b");
        coordinator.set("streams.num.standby.replicas", 1);
        assertThat(tasks(send(beat("b")))).contains(STANDBY.of(STATEFUL));
    }

    @Test
    void onlyTheSameOrAnOlderTopologyMayJoin() {
        send(join("a").setTopology(counting("in", "app").setEpoch(1)));
        assertThat(statuses(send(join("b").setTopology(counting("old", "app")))))
                .containsOnlyKeys(StreamsStatus.STALE_TOPOLOGY);
        assertThat(send(join("c").setTopology(counting("new", "app").setEpoch(1)))
                        .errorCode())
                .isEqualTo(ErrorCode.INVALID_REQUEST.code());
        assertThat(send(join("c").setTopology(counting("in", "app").setEpoch(2)))
                        .errorCode())
                .isEqualTo(ErrorCode.INVALID_REQUEST.code());
        assertThat(coordinator.group().size()).isEqualTo(2);
    }

    @Test
    void aShutdownRequestSurvivesAFailoverAndEndsWithTheLastMember() {
        send(join("a"));
        send(join("b"));
        send(beat("a").setMemberEpoch(-1).setShutdownApplication(true));
        coordinator.failOver();
        assertThat(statuses(send(beat("b")))).containsOnlyKeys(StreamsStatus.SHUTDOWN_APPLICATION);
        send(beat("b").setMemberEpoch(-1));
        assertThat(statuses(send(join("c")))).isEmpty();
    }

    @Test
    void reportsMissingClientTags() {
        coordinator.set("streams.rack.aware.assignment.tags", "zone");
        assertThat(statuses(send(join("a")))).containsOnlyKeys(StreamsStatus.MISSING_CLIENT_TAGS);
        assertThat(statuses(send(beat("a")
                        .setClientTags(List.of(new KeyValue().setKey("zone").setValue("1"))))))
                .isEmpty();
    }

    @Test
    void aStaticMemberReturnsToItsTasks() {
        Set<AssignedPartition> before = tasks(send(join("a").setInstanceId("i")));
        assertThat(send(join("b").setInstanceId("i")).errorCode()).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID.code());
        send(beat("a").setInstanceId("i").setMemberEpoch(-2));
        int groupEpoch = coordinator.group().groupEpoch();
        assertThat(tasks(send(join("b").setInstanceId("i").setProcessId("a"))))
                .isEqualTo(before)
                .hasSize(2);
        assertThat(coordinator.group().groupEpoch()).isEqualTo(groupEpoch);
    }

    @Test
    void endpointsAreSentWhenTheyChange() {
        StreamsGroupHeartbeatResponse joined =
                send(join("a").setUserEndpoint(new Endpoint().setHost("a").setPort(80)));
        assertThat(queryTopics(joined)).containsExactly("in", "app-repartition");
        int known = joined.endpointInformationEpoch();
        assertThat(send(join("b").setEndpointInformationEpoch(known)).partitionsByUserEndpoint())
                .isNull();
        send(beat("a"));
        StreamsGroupHeartbeatResponse changed = send(beat("b").setEndpointInformationEpoch(known));
        assertThat(queryTopics(changed)).containsExactly("app-repartition");
        coordinator.failOver();
        assertThat(queryTopics(send(beat("b").setEndpointInformationEpoch(changed.endpointInformationEpoch()))))
                .containsExactly("app-repartition");
    }

    private static List<String> queryTopics(StreamsGroupHeartbeatResponse response) {
        return Objects.requireNonNull(response.partitionsByUserEndpoint()).stream()
                .flatMap(entry -> entry.activePartitions().stream())
                .map(topic -> topic.topic())
                .toList();
    }

    @Test
    void anOlderEpochMayCommitOnlyForActiveTasksThatTheMemberHasHeldSince() {
        int old = send(join("a")).memberEpoch();
        send(join("b"));
        settle("a", "b");
        assertCommit("a", old, "app-repartition", ErrorCode.NONE);
        assertCommit("a", old, "in", ErrorCode.STALE_MEMBER_EPOCH);
        assertCommit("b", old, "in", ErrorCode.STALE_MEMBER_EPOCH);
        assertCommit("b", epoch("b"), "in", ErrorCode.NONE);
        assertCommit("b", epoch("b") + 1, "in", ErrorCode.STALE_MEMBER_EPOCH);
        assertCommit("c", old, "in", ErrorCode.UNKNOWN_MEMBER_ID);
    }

    private void assertCommit(String member, int epoch, String topic, ErrorCode expected) {
        OffsetKey key = new OffsetKey(
                GROUP, Objects.requireNonNull(coordinator.image.topic(topic)).id(), 0);
        List<OffsetCommit> offsets = List.of(new OffsetCommit(key, 1, -1, "", null));
        MemberClaim claim = new MemberClaim(member, null, epoch);
        assertThat(coordinator.group().checkCommit(claim, offsets, 0)).isEqualTo(expected);
        assertThat(coordinator.group().checkTransactionalCommit(claim, offsets)).isEqualTo(expected);
    }
}
