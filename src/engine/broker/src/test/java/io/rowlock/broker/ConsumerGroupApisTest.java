package io.rowlock.broker;

import static io.rowlock.broker.SecuredBroker.allow;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.ConsumerGroupDescribeRequest;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatRequest;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.DescribeGroupsRequest;
import io.rowlock.protocol.message.DescribeGroupsResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetDeleteRequest;
import io.rowlock.protocol.message.OffsetDeleteResponse;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ConsumerGroupHeartbeat and ConsumerGroupDescribe on the wire, and the other group APIs on a consumer group. */
@SafetyTier
class ConsumerGroupApisTest extends GroupApisFixture {

    static final Set<ApiKey> SERVED = Set.of(ApiKey.CONSUMER_GROUP_HEARTBEAT, ApiKey.CONSUMER_GROUP_DESCRIBE);

    @Override
    short describeErrorCode() throws IOException {
        return describe().errorCode();
    }

    private ConsumerGroupHeartbeatRequest beat(String member, int epoch) {
        return new ConsumerGroupHeartbeatRequest()
                .setGroupId(group)
                .setMemberId(member)
                .setMemberEpoch(epoch);
    }

    private ConsumerGroupHeartbeatRequest join(String member) {
        return beat(member, 0)
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
    }

    private ConsumerGroupHeartbeatResponse send(ConsumerGroupHeartbeatRequest request) throws IOException {
        return (ConsumerGroupHeartbeatResponse) client.ask(ApiKey.CONSUMER_GROUP_HEARTBEAT, version, request);
    }

    private ErrorCode error(ConsumerGroupHeartbeatRequest request) throws IOException {
        return ErrorCode.forCode(send(request).errorCode());
    }

    private DescribedGroup describe() throws IOException {
        ConsumerGroupDescribeRequest request = new ConsumerGroupDescribeRequest().setGroupIds(List.of(group));
        return ((ConsumerGroupDescribeResponse) client.ask(ApiKey.CONSUMER_GROUP_DESCRIBE, version, request))
                .groups()
                .get(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMemberJoinsIsDescribedAndLeaves(int tested) throws IOException {
        version = tested;
        ConsumerGroupHeartbeatResponse joined =
                send(join(version == 0 ? "" : "a").setRackId("rack").setServerAssignor("range"));
        String id = Objects.requireNonNull(joined.memberId());
        assertThat(id).isNotEmpty();
        assertThat(joined.memberEpoch()).isEqualTo(2);
        assertThat(joined.heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(Objects.requireNonNull(joined.assignment()).topicPartitions())
                .singleElement()
                .satisfies(topic -> {
                    assertThat(topic.topicId()).isEqualTo(topicId);
                    assertThat(topic.partitions()).containsExactly(0, 1);
                });
        var owned = new ConsumerGroupHeartbeatRequest.TopicPartitions()
                .setTopicId(topicId)
                .setPartitions(List.of(0, 1));
        assertThat(send(beat(id, 2).setTopicPartitions(List.of(owned))).assignment())
                .isNull();
        assertThat(send(beat(id, 2)).assignment()).isNull();

        DescribedGroup described = describe();
        assertThat(described.groupState()).isEqualTo("Stable");
        assertThat(described.assignorName()).isEqualTo("range");
        assertThat(described.members()).singleElement().satisfies(member -> {
            assertThat(member.rackId()).isEqualTo("rack");
            assertThat(member.memberType()).isEqualTo((byte) (version == 0 ? -1 : 1));
            assertThat(member.targetAssignment().topicPartitions().get(0).topicName())
                    .isEqualTo(TOPIC);
        });
        assertThat(deleteGroup()).isEqualTo(ErrorCode.NON_EMPTY_GROUP.code());
        assertThat(send(beat(id, -1)).memberEpoch()).isEqualTo(-1);
        assertThat(describe().groupState()).isEqualTo("Empty");
        assertThat(deleteGroup()).isZero();
        assertThat(describe().errorCode()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND.code());
    }

    @Test
    void aMemberIsRemovedBeforeItsSessionEndsIfItsConnectionCloses() throws IOException {
        long begin = System.nanoTime();
        try (BrokerClient killed = new BrokerClient(secured.broker)) {
            killed.ask(ApiKey.CONSUMER_GROUP_HEARTBEAT, version, join("killed"));
        }
        assertThat(describe().members()).hasSize(1);

        Wait.until("the member is removed", () -> describe().members().isEmpty());

        assertThat(Duration.ofNanos(System.nanoTime() - begin))
                .as("its session timeout")
                .isLessThan(Duration.ofSeconds(45));
    }

    private short deleteGroup() throws IOException {
        DeleteGroupsRequest request = new DeleteGroupsRequest().setGroupsNames(List.of(group));
        return ((DeleteGroupsResponse) client.ask(ApiKey.DELETE_GROUPS, 2, request))
                .results()
                .get(0)
                .errorCode();
    }

    @Test
    void badRequestsGetKafkasErrorsAndCreateNoGroup() throws IOException {
        for (ConsumerGroupHeartbeatRequest invalid : List.of(
                join(""),
                join("a").setGroupId(""),
                join("a").setGroupId("g".repeat(3_000)),
                join("a".repeat(3_000)),
                join("a").setInstanceId(""),
                join("a").setRackId(""),
                join("a").setRebalanceTimeoutMs(-1),
                join("a").setTopicPartitions(null),
                join("a").setSubscribedTopicNames(null),
                join("a")
                        .setSubscribedTopicNames(IntStream.range(0, 6_000)
                                .mapToObj(i -> "t".repeat(200) + i)
                                .toList()),
                beat("a", -2),
                beat("a", -3))) {
            assertThat(error(invalid)).isEqualTo(ErrorCode.INVALID_REQUEST);
        }
        assertThat(error(join("a").setServerAssignor("sticky"))).isEqualTo(ErrorCode.UNSUPPORTED_ASSIGNOR);
        for (String regex : List.of("[", "(?i)[\\x{80}-\\x{ffff}]", "(a?b?c?d?e?f?g?h?i?j?k?l?m?n?o?p?){1000}")) {
            assertThat(error(join("a").setSubscribedTopicRegex(regex))).isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION);
        }
        assertThat(error(beat("a", 3))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(error(beat("a", -1))).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(describe().errorCode()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND.code());
    }

    @Test
    void staleMembersAreRejected() throws IOException {
        int epoch = send(join("a").setInstanceId("i")).memberEpoch();
        assertThat(error(beat("b", epoch))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(error(beat("a", epoch + 1))).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(error(beat("a", epoch - 1))).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(error(join("b").setInstanceId("i"))).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID);

        assertThat(send(beat("a", -2).setInstanceId("i")).memberEpoch()).isEqualTo(-2);
        ConsumerGroupHeartbeatResponse successor = send(join("b").setInstanceId("i"));
        assertThat(successor.memberEpoch()).as("no rebalance").isEqualTo(epoch);
        assertThat(Objects.requireNonNull(successor.assignment())
                        .topicPartitions()
                        .get(0)
                        .partitions())
                .hasSize(2);
        assertThat(error(beat("a", epoch).setInstanceId("i"))).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void offsetRequestsAreFencedByMemberEpoch() throws IOException {
        int epoch = send(join("a")).memberEpoch();
        assertThat(commit(9, "a", epoch)).isEqualTo(ErrorCode.NONE);
        assertThat(commit(10, "a", epoch)).isEqualTo(ErrorCode.NONE);
        assertThat(commit(8, "a", epoch)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(commit(9, "a", epoch - 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit(9, "a", epoch + 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit(9, "", -1)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);

        assertThat(fetch("a", epoch)).isEqualTo(ErrorCode.NONE);
        assertThat(fetch(null, -1)).isEqualTo(ErrorCode.NONE);
        assertThat(fetch("a", epoch + 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(fetch("b", epoch)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);

        assertThat(deleteOffset()).isEqualTo(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC.code());
        send(beat("a", -1));
        assertThat(commit(9, "", -1)).isEqualTo(ErrorCode.NONE);
        assertThat(deleteOffset()).isZero();
    }

    private ErrorCode commit(int commitVersion, String member, int epoch) throws IOException {
        OffsetCommitRequest.OffsetCommitRequestTopic topic = new OffsetCommitRequest.OffsetCommitRequestTopic()
                .setPartitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition().setCommittedOffset(7)));
        OffsetCommitRequest request = new OffsetCommitRequest()
                .setGroupId(group)
                .setMemberId(member)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(commitVersion < 10 ? topic.setName(TOPIC) : topic.setTopicId(topicId)));
        OffsetCommitResponse response = (OffsetCommitResponse) client.ask(ApiKey.OFFSET_COMMIT, commitVersion, request);
        return ErrorCode.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode fetch(@Nullable String member, int epoch) throws IOException {
        OffsetFetchRequest request = new OffsetFetchRequest()
                .setGroups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                        .setGroupId(group)
                        .setMemberId(member)
                        .setMemberEpoch(epoch)));
        return ErrorCode.forCode(((OffsetFetchResponse) client.ask(ApiKey.OFFSET_FETCH, 9, request))
                .groups()
                .get(0)
                .errorCode());
    }

    private short deleteOffset() throws IOException {
        OffsetDeleteRequest request = new OffsetDeleteRequest()
                .setGroupId(group)
                .setTopics(List.of(new OffsetDeleteRequest.OffsetDeleteRequestTopic()
                        .setName(TOPIC)
                        .setPartitions(List.of(new OffsetDeleteRequest.OffsetDeleteRequestPartition()))));
        return ((OffsetDeleteResponse) client.ask(ApiKey.OFFSET_DELETE, 0, request))
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .errorCode();
    }

    @Test
    void listingAndDescribingTellTheTypesApart() throws IOException {
        assertThat(commit(9, "", -1)).isEqualTo(ErrorCode.NONE);
        assertThat(describe().errorMessage()).endsWith("is not a consumer group.");
        assertThat(listed("Classic", "empty")).isTrue();

        send(join("a"));
        assertThat(listed("Consumer", "stable")).isTrue();
        assertThat(listed("Consumer", "Reconciling")).isFalse();
        assertThat(listed("Classic", "Stable")).isFalse();
        DescribeGroupsRequest classic = new DescribeGroupsRequest().setGroups(List.of(group));
        assertThat(((DescribeGroupsResponse) client.ask(ApiKey.DESCRIBE_GROUPS, 6, classic))
                        .groups()
                        .get(0)
                        .errorMessage())
                .endsWith("is not a classic group.");
    }

    private boolean listed(String type, String state) throws IOException {
        ListGroupsRequest request =
                new ListGroupsRequest().setTypesFilter(List.of(type)).setStatesFilter(List.of(state));
        return ((ListGroupsResponse) client.ask(ApiKey.LIST_GROUPS, 5, request))
                .groups().stream().anyMatch(each -> each.groupId().equals(group));
    }

    @Test
    void aPatternFollowsNewTopicsAndTheMembersRights() throws IOException {
        client.create("logs-a", 1, Map.of());
        client.create("logs-secret", 1, Map.of());
        Acl ofGroup = allow(AclOperation.ALL, ResourceType.GROUP, group);
        Acl first = allow(AclOperation.DESCRIBE, ResourceType.TOPIC, "logs-a");
        Acl second = allow(AclOperation.ALL, ResourceType.TOPIC, "logs-b");
        secured.enforce(ofGroup, first, second);
        ConsumerGroupHeartbeatRequest next = beat("a", 0).setTopicPartitions(List.of());
        follow(next, send(join("a").setSubscribedTopicNames(null).setSubscribedTopicRegex("logs-.*")));
        awaitTopics(next, "logs-a");
        client.create("logs-b", 1, Map.of());
        awaitTopics(next, "logs-a", "logs-b");

        secured.enforce(ofGroup, second);
        assertThat(describe().errorCode()).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        awaitTopics(next, "logs-b");
    }

    /** Makes the next heartbeat confirm the response. The coordinator would otherwise wait a session timeout for that. */
    private static void follow(ConsumerGroupHeartbeatRequest next, ConsumerGroupHeartbeatResponse response) {
        next.setMemberEpoch(response.memberEpoch());
        if (response.assignment() != null) {
            next.setTopicPartitions(response.assignment().topicPartitions().stream()
                    .map(topic -> new ConsumerGroupHeartbeatRequest.TopicPartitions()
                            .setTopicId(topic.topicId())
                            .setPartitions(topic.partitions()))
                    .toList());
        }
    }

    private void awaitTopics(ConsumerGroupHeartbeatRequest next, String... topics) {
        Wait.until("the member has " + List.of(topics), () -> {
            follow(next, send(next));
            return describe().members().stream()
                    .flatMap(member -> member.assignment().topicPartitions().stream())
                    .map(ConsumerGroupDescribeResponse.TopicPartitions::topicName)
                    .toList()
                    .equals(List.of(topics));
        });
    }
}
