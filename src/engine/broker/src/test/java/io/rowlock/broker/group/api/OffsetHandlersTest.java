package io.rowlock.broker.group.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.api.TestContext;
import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.group.CoordinatorSettings;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.SingleNodeCluster;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetDeleteRequest;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.SyncGroupRequest;
import io.rowlock.testkit.SimOwner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests where each version reports a group-level error, and the options of an offset commit. */
class OffsetHandlersTest {

    private static final short LOADING = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code();
    private static final UUID TOPIC = new UUID(5, 5);

    private final ManualTime time = new ManualTime();
    private final FixedRandom random = new FixedRandom();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(time, random);
    private final InMemoryCoordinatorStore groups = new InMemoryCoordinatorStore(store, time);
    private final MetadataCache metadata = new MetadataCache(store, time, time, Duration.ofMillis(100));
    private final SimOwner owner = new SimOwner();
    private final GroupCoordinator coordinator = new GroupCoordinator(
            1,
            CoordinatorSettings.of(() -> BrokerSettings.DEFAULTS),
            groups,
            List.of(owner),
            new GroupCoordinator.Ports(time, time, random, metadata::image, Runnable::run));
    private final long brokerEpoch;
    private final MetadataImage withoutTopics;

    OffsetHandlersTest() {
        metadata.start();
        withoutTopics = metadata.image();
        NodeRegistration node = new NodeRegistration(
                1,
                new UUID(1, 1),
                null,
                Map.of("client", new Endpoint("host", 9092, "PLAINTEXT")),
                Duration.ofMinutes(1));
        brokerEpoch = ((Registered) join(store.register(node))).brokerEpoch();
        join(store.createTopics(List.of(new NewTopic(TOPIC, "orders", false, List.of(List.of(1)), Map.of()))));
        join(metadata.awaitVersion(join(store.changesSince(0)).version()));
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private TestContext connection(int version) {
        return new TestContext((short) version, "client", time);
    }

    /** Returns the response, after all tasks that the request caused have run. */
    private OffsetCommitResponse commit(int version, long retentionMs) {
        return commit(version, retentionMs, metadata.image());
    }

    private OffsetCommitResponse commit(int version, long retentionMs, MetadataImage image) {
        return commit("g", version, retentionMs, image);
    }

    private OffsetCommitResponse commit(String groupId, int version, long retentionMs, MetadataImage image) {
        OffsetCommitRequest request = new OffsetCommitRequest()
                .setGroupId(groupId)
                .setRetentionTimeMs(retentionMs)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setTopicId(version < 10 ? new UUID(0, 0) : TOPIC)
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(0)
                                .setCommittedOffset(3)
                                .setCommittedMetadata("")))));
        List<OffsetCommitResponse> answers =
                connection(version).start(new OffsetCommitHandler(coordinator, () -> image, 100), request);
        owner.runAll();
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    private OffsetFetchResponse fetch(int version) {
        return fetch(version, metadata.image());
    }

    private OffsetFetchResponse fetch(int version, MetadataImage image) {
        OffsetFetchRequest request = version < 8
                ? new OffsetFetchRequest()
                        .setGroupId("g")
                        .setTopics(List.of(
                                new OffsetFetchRequestTopic().setName("orders").setPartitionIndexes(List.of(0))))
                : new OffsetFetchRequest()
                        .setGroups(List.of(
                                new OffsetFetchRequestGroup().setGroupId("g").setTopics(null)));
        List<OffsetFetchResponse> answers =
                connection(version).start(new OffsetFetchHandler(coordinator, () -> image), request);
        owner.runAll();
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 9, 10})
    void aRejectedCommitFailsEachPartition(int version) {
        assertThat(commit(version, -1).topics().get(0).partitions().get(0).errorCode())
                .isEqualTo(LOADING);
    }

    @Test
    void aFetchErrorIsPlacedAccordingToTheVersion() {
        OffsetFetchResponse first = fetch(1);
        assertThat(first.topics().get(0).partitions().get(0).errorCode()).isEqualTo(LOADING);
        assertThat(first.topics().get(0).partitions().get(0).committedOffset()).isEqualTo(-1);
        OffsetFetchResponse second = fetch(2);
        assertThat(second.errorCode()).isEqualTo(LOADING);
        assertThat(second.topics()).isEmpty();
        OffsetFetchResponse batched = fetch(8);
        assertThat(batched.groups().get(0).errorCode()).isEqualTo(LOADING);
        assertThat(batched.groups().get(0).topics()).isEmpty();
    }

    /** Java clients retry no other errors here. */
    @Test
    void coordinatorErrorsAreMappedToErrorsThatClientsRetry() {
        var synced = connection(0)
                .start(
                        new SyncGroupHandler(coordinator),
                        new SyncGroupRequest().setGroupId("g").setMemberId("m"));
        owner.runAll();
        assertThat(synced.get(0).errorCode()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS.code());
        coordinator.stop();
        owner.runAll();
        assertThat(fetch(2).errorCode()).isEqualTo(ErrorCode.NOT_COORDINATOR.code());
        assertThat(fetch(8).groups().get(0).errorCode()).isEqualTo(ErrorCode.NOT_COORDINATOR.code());
    }

    @Test
    void aRejectedDeletionHasATopLevelError() {
        OffsetDeleteRequest request = new OffsetDeleteRequest().setGroupId("g");
        var answers = connection(0).start(new OffsetDeleteHandler(coordinator, metadata::image), request);
        owner.runAll();
        assertThat(answers.get(0).errorCode()).isEqualTo(LOADING);
    }

    private void startCommit(String group, Consumer<OffsetCommitResponse> reply) {
        OffsetCommitRequest request = new OffsetCommitRequest()
                .setGroupId(group)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()))));
        new OffsetCommitHandler(coordinator, metadata::image, 100).handle(connection(9), request, reply);
    }

    private static List<String> groupIds(int count) {
        return IntStream.range(0, count).mapToObj(i -> "g" + i).toList();
    }

    @Test
    void aCommitWaitsForOneBatchOfALargeGroupDeletion() {
        var unused = coordinator.start(new SingleNodeCluster(1, brokerEpoch));
        owner.runAll();
        List<String> ids = groupIds(2 * DeleteGroupsHandler.BATCH_SIZE + 1);
        ids.forEach(id -> startCommit(id, response -> {}));
        owner.runAll();

        List<DeleteGroupsResponse> deleted = connection(2)
                .start(new DeleteGroupsHandler(coordinator), new DeleteGroupsRequest().setGroupsNames(ids));
        List<Integer> deletionsBeforeCommit = new ArrayList<>();
        startCommit("other", response -> deletionsBeforeCommit.add(deleted.size()));
        owner.runAll();

        assertThat(deletionsBeforeCommit).containsExactly(0);
        assertThat(deleted.get(0).results())
                .allMatch(result -> result.errorCode() == 0)
                .extracting(DeleteGroupsResponse.DeletableGroupResult::groupId)
                .isEqualTo(ids);
    }

    @Test
    void aLargeGroupDeletionEndsAfterABatchWithoutProgress() {
        List<String> ids = groupIds(2 * DeleteGroupsHandler.BATCH_SIZE + 1);
        List<DeleteGroupsResponse> deleted = connection(2)
                .start(new DeleteGroupsHandler(coordinator), new DeleteGroupsRequest().setGroupsNames(ids));
        assertThat(owner.runAll()).isEqualTo(DeleteGroupsHandler.BATCH_SIZE);
        assertThat(deleted.get(0).results()).hasSameSizeAs(ids).allMatch(result -> result.errorCode() == LOADING);
    }

    @Test
    void aCoordinatorIsFoundOnlyThroughAListenerThatItHas() {
        FindCoordinatorHandler handler = new FindCoordinatorHandler(coordinator, metadata::image);
        FindCoordinatorRequest request = new FindCoordinatorRequest().setCoordinatorKeys(List.of("g"));
        FindCoordinatorResponse found = connection(4).answer(handler, request);
        assertThat(found.coordinators().get(0).nodeId()).isEqualTo(1);
        assertThat(found.coordinators().get(0).host()).isEqualTo("host");
        FindCoordinatorResponse elsewhere = new TestContext((short) 4, "other", time).answer(handler, request);
        assertThat(elsewhere.coordinators().get(0).errorCode()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
        assertThat(elsewhere.coordinators().get(0).nodeId()).isEqualTo(-1);
    }

    @Test
    void aRepeatedKeyHasAnEntryForEachOccurrenceAsInKafka() {
        FindCoordinatorRequest request = new FindCoordinatorRequest().setCoordinatorKeys(List.of("g", "h", "g"));
        FindCoordinatorResponse found =
                connection(4).answer(new FindCoordinatorHandler(coordinator, metadata::image), request);
        assertThat(found.coordinators())
                .extracting(FindCoordinatorResponse.Coordinator::key)
                .containsExactly("g", "h", "g");
    }

    @Test
    void aCoordinatorIsNotFoundWhereItHasLostTheSlot() {
        CompletionStage<Void> started = coordinator.start(new SingleNodeCluster(1, brokerEpoch + 1));
        owner.runAll();
        assertThat(started).isCompleted();
        FindCoordinatorResponse answer = connection(1)
                .answer(
                        new FindCoordinatorHandler(coordinator, metadata::image),
                        new FindCoordinatorRequest().setKey("g"));
        assertThat(answer.errorCode()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
        assertThat(answer.port()).isEqualTo(-1);
    }

    /** Another coordinator knew the topic and committed an offset. */
    @Test
    void aFetchWaitsForTheNameOfATopicThatIsNew() {
        CompletionStage<Void> started = coordinator.start(new SingleNodeCluster(1, brokerEpoch));
        owner.runAll();
        assertThat(started).isCompleted();
        assertThat(fetch(2, withoutTopics).errorCode())
                .as("where nothing is committed")
                .isZero();
        commit(2, -1);
        assertThat(fetch(2, withoutTopics).errorCode()).as("named").isEqualTo(LOADING);
        assertThat(fetch(8, withoutTopics).groups().get(0).errorCode())
                .as("all topics")
                .isEqualTo(LOADING);
        assertThat(fetch(10, withoutTopics).groups().get(0).topics().get(0).topicId())
                .as("by id")
                .isEqualTo(TOPIC);
        assertThat(fetch(2).topics().get(0).partitions().get(0).committedOffset())
                .isEqualTo(3);
    }

    /** Another node deleted it, and this node's metadata does not show that yet. */
    @ParameterizedTest
    @CsvSource({"2, UNKNOWN_TOPIC_OR_PARTITION", "9, UNKNOWN_TOPIC_OR_PARTITION", "10, UNKNOWN_TOPIC_ID"})
    void aCommitToAConcurrentlyDeletedTopicIsRejected(int version, ErrorCode error) {
        CompletionStage<Void> started = coordinator.start(new SingleNodeCluster(1, brokerEpoch));
        owner.runAll();
        assertThat(started).isCompleted();
        MetadataImage before = metadata.image();
        join(store.deleteTopics(List.of(TOPIC)));
        assertThat(commit(version, -1, before)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode())
                .isEqualTo(error.code());
    }

    @ParameterizedTest
    @CsvSource({"2, 1000, 0", "4, 1000, 0", "4, 2000, 1", "4, -1, 1", "4, 9223372036854775807, 1", "5, 1000, 1"})
    void oldVersionsCanSetTheRetention(int version, long retentionMs, int left) {
        CompletionStage<Void> started = coordinator.start(new SingleNodeCluster(1, brokerEpoch));
        owner.runAll();
        assertThat(started).isCompleted();
        assertThat(commit(version, retentionMs)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode())
                .isZero();
        time.advance(Duration.ofMillis(1_500));
        Map<Integer, Long> held = SlotGrant.epochs(join(groups.acquireSlots(1, brokerEpoch)));
        join(groups.expireOffsets(held, OffsetRetention.of(Duration.ofDays(7))));
        assertThat(join(groups.fetchOffsets(List.of(new CommittedOffsetQuery("g", null))))
                        .get(0))
                .hasSize(left);
    }

    @Test
    void theProgressOfARedriveDoesNotExpire() {
        CompletionStage<Void> started = coordinator.start(new SingleNodeCluster(1, brokerEpoch));
        owner.runAll();
        assertThat(started).isCompleted();
        commit("rowlock-redrive.orders", 9, -1, metadata.image());
        commit("g", 9, -1, metadata.image());
        Map<Integer, Long> held = SlotGrant.epochs(join(groups.acquireSlots(1, brokerEpoch)));

        assertThat(join(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                .containsExactly("g");
        assertThat(join(groups.fetchOffsets(List.of(new CommittedOffsetQuery("rowlock-redrive.orders", null))))
                        .get(0))
                .hasSize(1);
    }
}
