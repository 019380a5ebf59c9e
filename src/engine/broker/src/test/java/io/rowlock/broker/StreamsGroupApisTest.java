package io.rowlock.broker;

import static io.rowlock.broker.SecuredBroker.allow;
import static io.rowlock.broker.group.streams.StreamsRequests.counting;
import static io.rowlock.broker.group.streams.StreamsRequests.stateless;
import static io.rowlock.broker.group.streams.StreamsRequests.statuses;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.group.streams.StreamsRequests;
import io.rowlock.broker.group.streams.StreamsStatus;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.JoinGroupRequest;
import io.rowlock.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.StreamsGroupDescribeRequest;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.Endpoint;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.TaskOffset;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** StreamsGroupHeartbeat and StreamsGroupDescribe on the wire, and the other group APIs on a streams group. */
class StreamsGroupApisTest extends GroupApisFixture {

    static final Set<ApiKey> SERVED = Set.of(ApiKey.STREAMS_GROUP_HEARTBEAT, ApiKey.STREAMS_GROUP_DESCRIBE);

    @Override
    short describeErrorCode() throws IOException {
        return describe().errorCode();
    }

    private StreamsGroupHeartbeatRequest join(Topology topology) {
        return StreamsRequests.join(group, "a", topology);
    }

    private StreamsGroupHeartbeatRequest join() {
        return join(stateless(TOPIC));
    }

    private StreamsGroupHeartbeatRequest beat(int epoch) {
        return StreamsRequests.beat(group, "a", epoch);
    }

    private StreamsGroupHeartbeatResponse send(StreamsGroupHeartbeatRequest request) throws IOException {
        return (StreamsGroupHeartbeatResponse) client.ask(ApiKey.STREAMS_GROUP_HEARTBEAT, version, request);
    }

    private ErrorCode error(StreamsGroupHeartbeatRequest request) throws IOException {
        return ErrorCode.forCode(send(request).errorCode());
    }

    private MetadataImage image() {
        return MetadataImage.EMPTY.apply(Wait.result(secured.store.changesSince(MetadataImage.EMPTY.version())));
    }

    private DescribedGroup describe() throws IOException {
        var request = new StreamsGroupDescribeRequest()
                .setGroupIds(List.of(group))
                .setIncludeTopologyDescription(version > 0);
        return ((StreamsGroupDescribeResponse) client.ask(ApiKey.STREAMS_GROUP_DESCRIBE, version, request))
                .groups()
                .get(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMemberGetsItsInternalTopicsAndTasksAndIsDescribed(int tested) throws IOException {
        version = tested;
        StreamsGroupHeartbeatResponse joined = send(join(counting(TOPIC, group))
                .setUserEndpoint(new Endpoint().setHost("host").setPort(65_535))
                .setTaskOffsets(List.of(new TaskOffset().setSubtopologyId("1").setOffset(7))));
        assertThat(statuses(joined)).containsOnlyKeys(StreamsStatus.MISSING_INTERNAL_TOPICS);
        assertThat(version == 0 ? joined.acceptableRecoveryLagLegacy() : joined.acceptableRecoveryLag())
                .isEqualTo(10_000);
        Wait.until("the assignment", () -> describe().groupState().equals("Reconciling"));
        assertThat(StreamsRequests.tasks(send(beat(joined.memberEpoch())))).hasSize(4);

        var changelog = Objects.requireNonNull(image().topic(group + "-changelog"));
        assertThat(changelog.partitions()).hasSize(2);
        assertThat(HiddenConfig.settingsOf(changelog.configs())).isEqualTo(Map.of("cleanup.policy", "compact"));
        DescribedGroup described = describe();
        assertThat(described.groupState()).isEqualTo("Stable");
        assertThat(described.assignorName()).isEqualTo(version == 0 ? null : "sticky");
        assertThat(described.topologyDescriptionStatus()).isEqualTo((byte) version);
        var subtopologies = Objects.requireNonNull(
                Objects.requireNonNull(described.topology()).subtopologies());
        assertThat(subtopologies.get(1).stateChangelogTopics().get(0).partitions())
                .isEqualTo(2);
        assertThat(described.members()).singleElement().satisfies(member -> {
            assertThat(Objects.requireNonNull(member.userEndpoint()).port()).isEqualTo(65_535);
            assertThat(member.taskOffsets().get(0).offset()).isEqualTo(7);
            assertThat(member.assignment()).isEqualTo(member.targetAssignment());
        });
        assertThat(send(beat(-1)).memberEpoch()).isEqualTo(-1);
        assertThat(describe().groupState()).isEqualTo("Empty");
    }

    @Test
    void internalTopicsNeedTheMembersRightToCreateThem() throws IOException {
        secured.enforce(
                allow(AclOperation.READ, ResourceType.GROUP, group),
                allow(AclOperation.DESCRIBE, ResourceType.TOPIC, "*"),
                allow(AclOperation.CREATE, ResourceType.TOPIC, group + "-repartition"));
        Wait.until(
                "the denial",
                () -> statuses(send(join(counting(TOPIC, group))))
                        .getOrDefault(StreamsStatus.MISSING_INTERNAL_TOPICS, "")
                        .endsWith("Creation failed: " + group + "-changelog (Authorization failed.)"));
        assertThat(image().topic(group + "-repartition")).isNotNull();
        assertThat(image().topic(group + "-changelog")).isNull();
        assertThat(describe().groupState()).isEqualTo("NotReady");

        secured.enforce(
                allow(AclOperation.READ, ResourceType.GROUP, group),
                allow(AclOperation.DESCRIBE, ResourceType.TOPIC, TOPIC));
        assertThat(describe().errorCode()).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(error(join(counting(TOPIC, group)))).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void badRequestsCreateNoGroup() throws IOException {
        Topology pattern = stateless(TOPIC);
        pattern.subtopologies().get(0).setSourceTopicRegex(List.of("a.*"));
        for (StreamsGroupHeartbeatRequest request : List.of(
                join().setMemberId(""),
                join().setGroupId(""),
                join().setInstanceId(""),
                join().setRackId(" "),
                join().setRebalanceTimeoutMs(-1),
                join().setTopology(null),
                join().setStandbyTasks(null),
                join().setActiveTasks(List.of(new TaskIds())),
                join().setMemberEpoch(1),
                join(pattern),
                beat(-2),
                beat(-3))) {
            assertThat(error(request)).as("%s", request).isEqualTo(ErrorCode.INVALID_REQUEST);
        }
        assertThat(error(join(stateless("not valid")))).isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY);
        assertThat(error(join(stateless("__consumer_offsets")))).isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY);
        assertThat(error(beat(1))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(error(beat(-1))).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(describe().errorCode()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND.code());
    }

    @Test
    void rejectsUnknownMembersEpochsAndTasks() throws IOException {
        int epoch = send(join()).memberEpoch();
        assertThat(error(beat(epoch).setMemberId("b"))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(error(beat(epoch + 1))).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        List<TaskIds> third = List.of(new TaskIds().setSubtopologyId("0").setPartitions(List.of(2)));
        assertThat(error(beat(epoch)
                        .setActiveTasks(third)
                        .setStandbyTasks(List.of())
                        .setWarmupTasks(List.of())))
                .isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void anEmptyGroupChangesItsProtocolAndRetainsItsOffsets() throws IOException {
        GuardedRequests requests = new GuardedRequests(TOPIC, topicId, group);
        client.ask(ApiKey.OFFSET_COMMIT, 9, requests.commit(9, 42));
        assertThat(error(beat(1))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(error(join())).isEqualTo(ErrorCode.NONE);
        assertThat(joinClassic()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        send(beat(-1));
        assertThat(joinClassic()).isEqualTo(ErrorCode.NONE);
        assertThat(error(join())).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(describe().errorMessage()).contains("is not a streams group");
        var fetched = (OffsetFetchResponse) client.ask(
                ApiKey.OFFSET_FETCH, 7, requests.of(ApiKey.OFFSET_FETCH, 7).request());
        assertThat(fetched.topics().get(0).partitions().get(0).committedOffset())
                .isEqualTo(42);
    }

    @Test
    void aMemberRetainsItsTasksThroughARestartOfTheNode(@TempDir Path data) throws IOException {
        InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
        InMemoryCoordinatorStore stored = new InMemoryCoordinatorStore(store, new SystemClock());
        Map<String, String> settings = Map.of("group.streams.initial.rebalance.delay.ms", "0");
        StreamsGroupHeartbeatResponse joined;
        try (BrokerInProcess node = new BrokerInProcess(data, store, stored, Durability.ASYNC, settings);
                BrokerClient member = new BrokerClient(node)) {
            member.create(TOPIC, 2, Map.of());
            joined = sendWhenLoaded(member, join());
        }
        try (BrokerInProcess node = new BrokerInProcess(data, store, stored, Durability.ASYNC, settings);
                BrokerClient member = new BrokerClient(node)) {
            StreamsGroupHeartbeatResponse response = sendWhenLoaded(member, beat(joined.memberEpoch()));
            assertThat(response.memberEpoch()).isEqualTo(joined.memberEpoch());
            assertThat(StreamsRequests.tasks(response)).hasSize(2).isEqualTo(StreamsRequests.tasks(joined));
        }
    }

    private static StreamsGroupHeartbeatResponse sendWhenLoaded(
            BrokerClient member, StreamsGroupHeartbeatRequest request) {
        return Wait.await("an accepted heartbeat")
                .until(
                        () -> (StreamsGroupHeartbeatResponse) member.ask(ApiKey.STREAMS_GROUP_HEARTBEAT, 1, request),
                        response -> response.errorCode() == ErrorCode.NONE.code());
    }

    private ErrorCode joinClassic() throws IOException {
        JoinGroupRequest request = new JoinGroupRequest()
                .setGroupId(group)
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(60_000)
                .setProtocolType("consumer")
                .setProtocols(List.of(new JoinGroupRequestProtocol().setName("stream")));
        return ErrorCode.forCode(((JoinGroupResponse) client.ask(ApiKey.JOIN_GROUP, 3, request)).errorCode());
    }
}
