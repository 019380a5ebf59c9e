package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.internal.FakeBroker;
import io.rowlock.client.internal.consumer.classic.ConsumerProtocol;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.HeartbeatRequest;
import io.rowlock.protocol.message.HeartbeatResponse;
import io.rowlock.protocol.message.JoinGroupRequest;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import io.rowlock.protocol.message.LeaveGroupRequest;
import io.rowlock.protocol.message.LeaveGroupResponse;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.rowlock.protocol.message.SyncGroupRequest;
import io.rowlock.protocol.message.SyncGroupResponse;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which requests a group member sends to its coordinator, and when. */
class ConsumerMembershipTest extends SimulatedGroup {

    private static final GroupConfig GROUP = GroupConfig.of("group");

    private final List<Long> heartbeats = new ArrayList<>();
    private int generation;
    private ErrorCode rebalancing = ErrorCode.NONE;

    /** Simulates a group whose only member is the consumer. */
    private void coordinate() {
        broker.others.put(ApiKey.JOIN_GROUP, request -> {
            JoinGroupRequest.JoinGroupRequestProtocol protocol =
                    ((JoinGroupRequest) request).protocols().get(0);
            return new JoinGroupResponse()
                    .setGenerationId(++generation)
                    .setProtocolName(protocol.name())
                    .setLeader("member")
                    .setMemberId("member")
                    .setMembers(List.of(
                            new JoinGroupResponseMember().setMemberId("member").setMetadata(protocol.metadata())));
        });
        broker.others.put(
                ApiKey.SYNC_GROUP,
                request -> new SyncGroupResponse()
                        .setAssignment(((SyncGroupRequest) request)
                                .assignments()
                                .get(0)
                                .assignment()));
        broker.others.put(ApiKey.OFFSET_FETCH, request -> new OffsetFetchResponse());
        broker.others.put(ApiKey.HEARTBEAT, request -> {
            assertThat(((HeartbeatRequest) request).generationId()).isEqualTo(generation);
            heartbeats.add(clock.monotonicNanos());
            return new HeartbeatResponse().setErrorCode(rebalancing.code());
        });
    }

    /** They continue during an assignment callback that never ends, and while a record takes 10 minutes. */
    @Test
    void heartbeatsContinueWhileTheApplicationIsBusy() {
        coordinate();
        Consumer consumer = consumer(new RebalanceListener() {
            @Override
            public Uni<Void> assigned(Consumer self, Set<TopicPartition> partitions) {
                return Uni.createFrom().nothing();
            }
        });
        List<IncomingRecord> records = takeOne(consumer);
        long begin = clock.monotonicNanos();
        scheduler.advance(Duration.ofMinutes(20));
        assertThat(broker.fetches).isPositive();
        assertThat(records).isEmpty();
        assertThat(consumer.assignment()).hasSize(3);

        long before = begin;
        for (long heartbeat : heartbeats) {
            assertThat(heartbeat - before)
                    .isLessThan(2 * GROUP.heartbeatInterval().toNanos());
            before = heartbeat;
        }
        assertThat(clock.monotonicNanos() - before)
                .isLessThan(2 * GROUP.heartbeatInterval().toNanos());
    }

    /** Takes one record, and never finishes processing it. */
    private static List<IncomingRecord> takeOne(Consumer consumer) {
        List<IncomingRecord> done = new ArrayList<>();
        consumer.records()
                .onItem()
                .call(record -> Uni.createFrom().nothing())
                .subscribe()
                .with(done::add);
        return done;
    }

    private Consumer consumer(RebalanceListener listener) {
        return new Consumer(
                ConsumerConfig.defaults()
                        .withGroup(GROUP)
                        .withAutoOffsetReset(OffsetReset.EARLIEST)
                        .withCommitsResets(false),
                Subscription.topics(List.of(FakeBroker.TOPIC)),
                listener,
                GroupProtocol.classic(),
                client,
                cluster,
                loop);
    }

    @Test
    void theStartDoesNotOverwriteACommitThatWasMadeDuringItsLookup() {
        coordinate();
        List<Long> committed = new ArrayList<>();
        broker.others.put(ApiKey.OFFSET_COMMIT, request -> {
            ((OffsetCommitRequest) request)
                    .topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .filter(partition -> partition.partitionIndex() == 0)
                            .forEach(partition -> committed.add(partition.committedOffset()));
            return new OffsetCommitResponse();
        });
        RebalanceListener committing = new RebalanceListener() {
            @Override
            public Uni<Void> assigned(Consumer consumer, Set<TopicPartition> partitions) {
                return consumer.commit(Map.of(new TopicPartition(FakeBroker.TOPIC, 0), OffsetAndMetadata.of(7)));
            }
        };
        Consumer consumer = new Consumer(
                ConsumerConfig.defaults().withGroup(GROUP),
                Subscription.topics(List.of(FakeBroker.TOPIC)),
                committing,
                GroupProtocol.classic(),
                client,
                cluster,
                loop);
        List<IncomingRecord> records = new ArrayList<>();
        consumer.records().select().first().subscribe().with(records::add);
        scheduler.advance(Duration.ofSeconds(1));
        assertThat(records).hasSize(1);
        assertThat(committed).containsExactly(7L);
    }

    /** Another consumer then continues from that offset, whatever happens to this one. */
    @Test
    void aResetOffsetIsCommittedBeforeTheFirstRecord() {
        coordinate();
        List<Integer> fetchesBefore = new ArrayList<>();
        broker.others.put(ApiKey.OFFSET_COMMIT, request -> {
            fetchesBefore.add(broker.fetches);
            return new OffsetCommitResponse();
        });
        Consumer consumer = new Consumer(
                ConsumerConfig.defaults().withGroup(GROUP).withCommitsResets(true),
                Subscription.topics(List.of(FakeBroker.TOPIC)),
                RebalanceListener.NONE,
                GroupProtocol.classic(),
                client,
                cluster,
                loop);
        List<IncomingRecord> records = new ArrayList<>();
        consumer.records().select().first().subscribe().with(records::add);
        scheduler.advance(Duration.ofSeconds(1));
        assertThat(records).hasSize(1);
        assertThat(fetchesBefore).isNotEmpty().containsOnly(0);
    }

    /** The assignment was computed before the topic had partitions. */
    @Test
    void readsATopicCreatedDuringTheJoin() {
        coordinate();
        broker.topicError = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        broker.delays.put(ApiKey.SYNC_GROUP, Duration.ofSeconds(5));
        takeOne(consumer(RebalanceListener.NONE));
        scheduler.advance(Duration.ofSeconds(2));
        assertThat(generation).isEqualTo(1);
        broker.topicError = ErrorCode.NONE;
        scheduler.advance(Duration.ofSeconds(20));
        assertThat(broker.fetches).isPositive();
    }

    /** The only sensible reaction is a retry. */
    @Test
    void retriesAnUnknownServerError() {
        coordinate();
        UnaryOperator<ApiMessage> sync = Objects.requireNonNull(broker.others.get(ApiKey.SYNC_GROUP));
        UnaryOperator<ApiMessage> offsets = Objects.requireNonNull(broker.others.get(ApiKey.OFFSET_FETCH));
        broker.others.put(ApiKey.SYNC_GROUP, request -> {
            broker.others.put(ApiKey.SYNC_GROUP, sync);
            return new SyncGroupResponse().setErrorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code());
        });
        broker.others.put(ApiKey.OFFSET_FETCH, request -> {
            broker.others.put(ApiKey.OFFSET_FETCH, offsets);
            return new OffsetFetchResponse()
                    .setGroups(List.of(
                            new OffsetFetchResponseGroup().setErrorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code())));
        });
        takeOne(consumer(RebalanceListener.NONE));
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(broker.fetches).isPositive();
    }

    /** This happens when all members stop together: the first one to leave starts a rebalance. */
    @Test
    void commitsWhenClosedDuringARebalance() {
        coordinate();
        List<Integer> committed = new ArrayList<>();
        broker.others.put(ApiKey.OFFSET_COMMIT, request -> {
            OffsetCommitRequest commit = (OffsetCommitRequest) request;
            ErrorCode error =
                    commit.generationIdOrMemberEpoch() == generation ? ErrorCode.NONE : ErrorCode.ILLEGAL_GENERATION;
            committed.add((int) error.code());
            return new OffsetCommitResponse()
                    .setTopics(List.of(new OffsetCommitResponseTopic()
                            .setName(FakeBroker.TOPIC)
                            .setPartitions(List.of(new OffsetCommitResponsePartition().setErrorCode(error.code())))));
        });
        broker.others.put(ApiKey.LEAVE_GROUP, request -> new LeaveGroupResponse());
        TopicPartition partition = new TopicPartition(FakeBroker.TOPIC, 0);
        AtomicReference<@Nullable Throwable> outcome =
                new AtomicReference<>(new AssertionError("nothing was committed"));
        Consumer consumer = consumer(new RebalanceListener() {
            @Override
            public Uni<Void> revoked(Consumer self, Set<TopicPartition> partitions) {
                return self.commit(Map.of(partition, OffsetAndMetadata.of(7)))
                        .onItemOrFailure()
                        .invoke((nothing, failure) -> outcome.set(failure));
            }
        });
        takeOne(consumer);
        scheduler.advance(Duration.ofSeconds(1));
        CompletableFuture<Void> closed = new CompletableFuture<>();
        UnaryOperator<ApiMessage> heartbeat = Objects.requireNonNull(broker.others.get(ApiKey.HEARTBEAT));
        broker.others.put(ApiKey.HEARTBEAT, request -> {
            // Between the JoinGroup request and its response.
            scheduler.schedule(
                    FakeBroker.DELAY.dividedBy(2),
                    () -> consumer.close(Duration.ofMinutes(1)).subscribe().with(closed::complete));
            return heartbeat.apply(request);
        });
        rebalancing = ErrorCode.REBALANCE_IN_PROGRESS;
        scheduler.advance(Duration.ofSeconds(30));
        assertThat(closed).isCompleted();
        assertThat(outcome.get()).isNull();
        assertThat(committed).containsExactly((int) ErrorCode.ILLEGAL_GENERATION.code(), (int) ErrorCode.NONE.code());
    }

    private static CompletableFuture<Void> close(Consumer consumer, Duration limit) {
        return consumer.close(limit).subscribeAsCompletionStage();
    }

    /** The group's next rebalance would wait for every member that got an id. */
    @Test
    void leavesTheGroupWhenClosedBeforeItHasAMemberId() {
        coordinate();
        broker.delays.put(ApiKey.JOIN_GROUP, Duration.ofSeconds(5));
        broker.others.put(
                ApiKey.JOIN_GROUP,
                request -> new JoinGroupResponse()
                        .setErrorCode(ErrorCode.MEMBER_ID_REQUIRED.code())
                        .setMemberId("late"));
        List<String> left = new ArrayList<>();
        broker.others.put(ApiKey.LEAVE_GROUP, request -> {
            ((LeaveGroupRequest) request).members().forEach(member -> left.add(member.memberId()));
            return new LeaveGroupResponse();
        });
        Consumer consumer = consumer(RebalanceListener.NONE);
        takeOne(consumer);
        scheduler.advance(Duration.ofSeconds(1));
        CompletableFuture<Void> closed = close(consumer, Duration.ofMinutes(1));
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(left).containsExactly("late");
        assertThat(closed).isCompleted();
    }

    /** For example, its host is down, so the connection does not break. */
    @Test
    void closeDoesNotWaitForAnUnresponsiveCoordinator() {
        coordinate();
        broker.delays.put(ApiKey.JOIN_GROUP, Duration.ofHours(1));
        Consumer consumer = consumer(RebalanceListener.NONE);
        takeOne(consumer);
        scheduler.advance(Duration.ofSeconds(1));
        CompletableFuture<Void> closed = close(consumer, Duration.ofMinutes(1));
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(closed).isCompleted();
    }

    /** It remains a member until the revocation callback finishes, which takes longer than the close timeout. */
    @Test
    void aCloseThatTimesOutLeaksNoConnection() {
        coordinate();
        List<Long> left = new ArrayList<>();
        broker.others.put(ApiKey.LEAVE_GROUP, request -> {
            left.add(clock.monotonicNanos());
            return new LeaveGroupResponse();
        });
        Consumer consumer = consumer(new RebalanceListener() {
            @Override
            public Uni<Void> revoked(Consumer self, Set<TopicPartition> partitions) {
                return Uni.createFrom()
                        .emitter(done -> loop.schedule(Duration.ofSeconds(10), () -> done.complete(null)));
            }
        });
        takeOne(consumer);
        scheduler.advance(Duration.ofSeconds(1));
        CompletableFuture<Void> closed = close(consumer, Duration.ofSeconds(5));
        scheduler.advance(Duration.ofSeconds(6));
        assertThat(closed).isCompleted();
        assertThat(left).isEmpty();
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(left).hasSize(1);
        // The metadata connection, which all consumers of a client share.
        assertThat(broker.openConnections()).isEqualTo(1);
    }

    /** The group returns its old assignment: another topic's partitions, or an outdated set of partitions. */
    @ParameterizedTest
    @ValueSource(strings = {"another", FakeBroker.TOPIC})
    void aReturningStaticMemberGetsItsCurrentSubscription(String before) {
        coordinate();
        UnaryOperator<ApiMessage> join = Objects.requireNonNull(broker.others.get(ApiKey.JOIN_GROUP));
        UnaryOperator<ApiMessage> sync = Objects.requireNonNull(broker.others.get(ApiKey.SYNC_GROUP));
        boolean leads = before.equals(FakeBroker.TOPIC);
        broker.others.put(ApiKey.JOIN_GROUP, request -> {
            JoinGroupResponse answer = (JoinGroupResponse) join.apply(request);
            boolean first = ((JoinGroupRequest) request).memberId().isEmpty();
            return first ? answer.setLeader(leads ? "member" : "other").setSkipAssignment(leads) : answer;
        });
        broker.others.put(
                ApiKey.SYNC_GROUP,
                request -> ((SyncGroupRequest) request).assignments().isEmpty()
                        ? new SyncGroupResponse()
                                .setAssignment(ConsumerProtocol.assignment(List.of(new TopicPartition(before, 0))))
                        : sync.apply(request));
        Consumer consumer = new Consumer(
                ConsumerConfig.defaults()
                        .withGroup(GROUP.withInstanceId("instance"))
                        .withCommitsResets(false)
                        .withAutoOffsetReset(OffsetReset.EARLIEST),
                Subscription.topics(List.of(FakeBroker.TOPIC)),
                RebalanceListener.NONE,
                GroupProtocol.classic(),
                client,
                cluster,
                loop);
        takeOne(consumer);
        scheduler.advance(Duration.ofMinutes(1));
        assertThat(consumer.assignment())
                .hasSize(3)
                .extracting(TopicPartition::topic)
                .containsOnly(FakeBroker.TOPIC);
        assertThat(generation).isEqualTo(2);
    }

    @Test
    void aRetriedCommitDoesNotOverwriteALaterOne() {
        coordinate();
        TopicPartition first = new TopicPartition(FakeBroker.TOPIC, 0);
        TopicPartition second = new TopicPartition(FakeBroker.TOPIC, 1);
        List<Long> offsetsOfFirst = new ArrayList<>();
        long failsUntil = clock.monotonicNanos() + Duration.ofSeconds(3).toNanos();
        broker.others.put(ApiKey.OFFSET_COMMIT, request -> {
            ((OffsetCommitRequest) request)
                    .topics().get(0).partitions().stream()
                            .filter(partition -> partition.partitionIndex() == 0)
                            .forEach(partition -> offsetsOfFirst.add(partition.committedOffset()));
            ErrorCode error =
                    clock.monotonicNanos() < failsUntil ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS : ErrorCode.NONE;
            return new OffsetCommitResponse()
                    .setTopics(List.of(new OffsetCommitResponse.OffsetCommitResponseTopic()
                            .setName(FakeBroker.TOPIC)
                            .setPartitions(List.of(new OffsetCommitResponse.OffsetCommitResponsePartition()
                                    .setPartitionIndex(1)
                                    .setErrorCode(error.code())))));
        });
        Consumer consumer = consumer(RebalanceListener.NONE);
        takeOne(consumer);
        scheduler.advance(Duration.ofSeconds(1));

        var earlier = consumer.commit(Map.of(first, OffsetAndMetadata.of(1), second, OffsetAndMetadata.of(1)))
                .subscribeAsCompletionStage();
        var later = consumer.commit(Map.of(first, OffsetAndMetadata.of(2))).subscribeAsCompletionStage();
        scheduler.advance(Duration.ofSeconds(10));

        assertThat(List.of(earlier, later))
                .allSatisfy(commit -> assertThat(commit).isCompleted());
        assertThat(offsetsOfFirst).containsExactly(1L, 2L);
    }
}
