package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.internal.FakeBroker;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatRequest;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse.Assignment;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse.TopicPartitions;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the heartbeats of the consumer protocol against a scripted coordinator. */
class ConsumerProtocolTest extends SimulatedGroup implements RebalanceListener {

    private static final Duration SETTLE = Duration.ofSeconds(10);

    private final List<ConsumerGroupHeartbeatRequest> heartbeats = new ArrayList<>();
    private final Deque<ErrorCode> errors = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final AssertSubscriber<IncomingRecord> subscriber = AssertSubscriber.create();
    private CompletableFuture<Void> revocation = CompletableFuture.completedFuture(null);
    private List<Integer> target = List.of(0, 1, 2);
    private int epoch = 1;

    private Consumer start(GroupProtocol protocol) {
        broker.others.put(ApiKey.CONSUMER_GROUP_HEARTBEAT, this::heartbeat);
        broker.others.put(ApiKey.OFFSET_FETCH, request -> new OffsetFetchResponse());
        Consumer consumer = new Consumer(
                ConsumerConfig.inGroup("group").withCommitsResets(false),
                Subscription.topics(List.of(FakeBroker.TOPIC)),
                this,
                protocol,
                client,
                cluster,
                loop);
        consumer.records().subscribe().withSubscriber(subscriber);
        scheduler.advance(SETTLE);
        return consumer;
    }

    private ApiMessage heartbeat(ApiMessage request) {
        heartbeats.add((ConsumerGroupHeartbeatRequest) request);
        return new ConsumerGroupHeartbeatResponse()
                .setErrorCode((errors.isEmpty() ? ErrorCode.NONE : errors.remove()).code())
                .setMemberEpoch(epoch)
                .setHeartbeatIntervalMs(5_000)
                .setAssignment(new Assignment()
                        .setTopicPartitions(List.of(
                                new TopicPartitions().setTopicId(broker.topicId).setPartitions(target))));
    }

    private static List<Integer> owned(ConsumerGroupHeartbeatRequest heartbeat) {
        return Objects.requireNonNull(heartbeat.topicPartitions()).stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    private ConsumerGroupHeartbeatRequest last() {
        return heartbeats.get(heartbeats.size() - 1);
    }

    private Uni<Void> event(String what, Set<TopicPartition> partitions) {
        events.add(what + " " + partitions.size());
        return Uni.createFrom().voidItem();
    }

    @Override
    public Uni<Void> assigned(Consumer consumer, Set<TopicPartition> partitions) {
        return event("assigned", partitions);
    }

    @Override
    public Uni<Void> revoked(Consumer consumer, Set<TopicPartition> partitions) {
        return event("revoked", partitions).chain(() -> Uni.createFrom().completionStage(revocation));
    }

    @Override
    public Uni<Void> lost(Consumer consumer, Set<TopicPartition> partitions) {
        return event("lost", partitions);
    }

    @Test
    void aPartitionIsOwnedUntilItsRevocationFinishes() {
        start(GroupProtocol.consumer());
        revocation = new CompletableFuture<>();
        target = List.of(0);
        heartbeats.clear();
        scheduler.advance(Duration.ofMinutes(1));
        assertThat(heartbeats)
                .hasSizeGreaterThan(10)
                .allSatisfy(each -> assertThat(owned(each)).hasSize(3));

        revocation.complete(null);
        scheduler.advance(Duration.ofMillis(10));

        assertThat(owned(last())).containsExactly(0);
        assertThat(events).containsExactly("assigned 3", "revoked 2");
    }

    @ParameterizedTest
    @EnumSource(names = {"FENCED_MEMBER_EPOCH", "UNKNOWN_MEMBER_ID", "GROUP_ID_NOT_FOUND"})
    void aFencedMemberLosesItsPartitionsAndRejoins(ErrorCode error) {
        start(GroupProtocol.consumer().withFallback(true));
        errors.add(error);
        heartbeats.clear();
        scheduler.advance(SETTLE);
        ConsumerGroupHeartbeatRequest rejoin = heartbeats.get(1);
        assertThat(rejoin.memberEpoch()).isZero();
        assertThat(rejoin.memberId()).isEqualTo(heartbeats.get(0).memberId());
        assertThat(rejoin.subscribedTopicNames()).containsExactly(FakeBroker.TOPIC);
        assertThat(owned(rejoin)).isEmpty();
        assertThat(events).containsExactly("assigned 3", "lost 3", "assigned 3");
    }

    @Test
    void aMemberRetainsItsPartitionsWhenTheCoordinatorMoves() {
        start(GroupProtocol.consumer());
        errors.addAll(List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
        heartbeats.clear();
        scheduler.advance(SETTLE);
        assertThat(heartbeats.get(0).subscribedTopicNames()).isNull();
        assertThat(heartbeats.get(2).subscribedTopicNames()).containsExactly(FakeBroker.TOPIC);
        assertThat(heartbeats).allSatisfy(each -> assertThat(each.memberEpoch()).isEqualTo(1));
        assertThat(events).containsExactly("assigned 3");
    }

    @Test
    void aCommitWithAStaleEpochIsRetried() {
        Consumer consumer = start(GroupProtocol.consumer());
        List<Integer> epochs = new ArrayList<>();
        broker.others.put(ApiKey.OFFSET_COMMIT, request -> {
            int sent = ((OffsetCommitRequest) request).generationIdOrMemberEpoch();
            epochs.add(sent);
            epoch = 2;
            ErrorCode error = sent == epoch ? ErrorCode.NONE : ErrorCode.STALE_MEMBER_EPOCH;
            return new OffsetCommitResponse()
                    .setTopics(List.of(new OffsetCommitResponseTopic()
                            .setName(FakeBroker.TOPIC)
                            .setPartitions(List.of(new OffsetCommitResponsePartition().setErrorCode(error.code())))));
        });
        CompletableFuture<Void> commit = consumer.commit(
                        Map.of(new TopicPartition(FakeBroker.TOPIC, 0), OffsetAndMetadata.of(5)))
                .subscribeAsCompletionStage();
        scheduler.advance(SETTLE);
        assertThat(commit).isCompleted();
        assertThat(epochs).containsExactly(1, 2);
        assertThat(consumer.groupMetadata().generation()).isEqualTo(2);
    }

    @Test
    void aRecreatedTopicIsRevokedAndAssignedAgain() {
        start(GroupProtocol.consumer());
        broker.topicId = new UUID(2, 2);
        scheduler.advance(SETTLE);
        assertThat(events).containsExactly("assigned 3", "revoked 3", "assigned 3");
    }

    @ParameterizedTest
    @EnumSource(names = {"UNSUPPORTED_VERSION", "GROUP_ID_NOT_FOUND"})
    void fallsBackToTheClassicProtocol(ErrorCode error) {
        errors.add(error);
        broker.others.put(ApiKey.JOIN_GROUP, request -> {
            events.add("JoinGroup");
            return new JoinGroupResponse().setErrorCode(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code());
        });
        start(GroupProtocol.consumer().withFallback(true));
        assertThat(heartbeats).hasSize(1);
        assertThat(events).containsOnly("JoinGroup");
        subscriber.assertNotTerminated();
    }

    @Test
    void withoutFallbackAnOldBrokerFailsTheStream() {
        broker.unserved.add(ApiKey.CONSUMER_GROUP_HEARTBEAT);
        start(GroupProtocol.consumer());
        assertThat(heartbeats).isEmpty();
        assertThat(subscriber.getFailure())
                .hasMessageContainingAll("UNSUPPORTED_VERSION", "does not serve ConsumerGroupHeartbeat");
    }
}
