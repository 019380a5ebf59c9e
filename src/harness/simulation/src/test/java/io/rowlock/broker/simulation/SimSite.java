package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.rowlock.broker.admin.configs.ResourceTypes;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.net.peer.ReceivedRecords;
import io.rowlock.ports.Clock;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkRequest.LinkSetting;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.DescribeProblemsRequest;
import io.rowlock.protocol.message.DescribeProblemsResponse;
import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One of several simulated clusters, with one node, a bucket and no random faults. Its calls advance the time until they complete. */
public final class SimSite {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final int STEPS_MAX = 3_000;

    final SimWorld world;
    public final SimBucket bucket;
    public final SimNode node;
    final Runnable emptyTheStore;
    private final SimClient client;

    public SimSite(long seed, Map<String, String> own, @Nullable SimSite neighbor) {
        Map<String, String> settings = new HashMap<>(BackupScenarios.settings());
        settings.putAll(own);
        world = new SimWorld(seed, Durability.FSYNC, settings, neighbor == null ? null : neighbor.world);
        bucket = world.addBucket();
        node = new SimNode(world, 1);
        client = new SimClient(world, "client", 1, new TopicShape(world.random.uuid(), "", 0));
        emptyTheStore = world.groupStore.backUp();
    }

    public InMemoryMetadataStore store() {
        return world.store;
    }

    public InMemoryCoordinatorStore groups() {
        return world.groupStore;
    }

    public ObjectStore objects() {
        return bucket.objects;
    }

    public BrokerSettings settings() {
        return BrokerSettings.of(world.settings);
    }

    public Clock clock() {
        return world.clock;
    }

    public MetadataImage image() {
        return MetadataImage.EMPTY.apply(Wait.result(world.store.changesSince(0)));
    }

    TopicInfo topic(String name) {
        return Objects.requireNonNull(image().topic(name), name);
    }

    public void restart() {
        node.kill();
        node.start();
        advance(3);
    }

    public void advance(int seconds) {
        world.scheduler.advance(Duration.ofSeconds(seconds));
        world.requireNoFailure();
    }

    void await(Supplier<?> state, BooleanSupplier condition) {
        for (int step = 0; !condition.getAsBoolean(); step++) {
            if (step > STEPS_MAX) {
                throw new AssertionError("stuck at " + state.get());
            }
            world.scheduler.advance(STEP);
            world.requireNoFailure();
        }
    }

    /** Waits until the backup claims to have everything so far. */
    public void awaitBackup() {
        long now = world.clock.wallMillis();
        await(
                () -> BackupState.in(image()),
                () -> BackupState.in(image()).recoverableAtMillis() > now
                        && BackupState.in(image()).problem().isEmpty());
    }

    /** Repeats the request until its response passes the test. */
    public <R extends ApiMessage> R call(int version, ApiMessage request, Class<R> type, Predicate<R> isFinal) {
        AtomicReference<@Nullable ApiMessage> last = new AtomicReference<>();
        await(() -> request + ": " + last.get(), () -> {
            CompletableFuture<ApiMessage> response = new CompletableFuture<>();
            client.ask(1, Objects.requireNonNull(ApiKey.forId(request.apiKey())), version, request, response::complete);
            await(() -> request, response::isDone);
            last.set(response.join());
            return last.get() != null && isFinal.test(type.cast(last.get()));
        });
        return type.cast(Objects.requireNonNull(last.get()));
    }

    AlterLinkResponse link(LinkOperation operation, AlterLinkRequest request) {
        return call(
                0,
                request.setName("link").setOperation(operation.code()),
                AlterLinkResponse.class,
                response -> response.errorCode() == 0 && response.waitingFor().isEmpty());
    }

    /** Starts the node, and creates a link for the topics that match. */
    void linkFrom(SimSite source, String topics) {
        node.start();
        link(
                LinkOperation.CREATE,
                new AlterLinkRequest()
                        .setSettings(List.of(
                                new LinkSetting()
                                        .setName(LinkSettingNames.SOURCE)
                                        .setValue(source.node.machine() + ":" + SimWorld.CLIENT_PORT),
                                new LinkSetting()
                                        .setName(LinkSettingNames.TOPICS)
                                        .setValue(topics))));
    }

    public List<DescribedProblem> problems() {
        return call(
                        0,
                        new DescribeProblemsRequest(),
                        DescribeProblemsResponse.class,
                        response -> response.errorCode() == 0)
                .problems();
    }

    public void create(String topic, Map<String, String> configs) {
        Wait.result(world.store.createTopics(
                List.of(new NewTopic(world.random.uuid(), topic, false, List.of(List.of(1)), configs))));
    }

    /** Writes to the last partition, so that the partitions in order have the records in order. */
    public void produce(String topic, @Nullable String transactionalId, RecordBatchBuilder batch) {
        produce(topic, transactionalId, batch, ErrorCode.NONE);
    }

    public void produce(String topic, @Nullable String transactionalId, RecordBatchBuilder batch, ErrorCode expected) {
        var partition = new PartitionProduceData()
                .setIndex(topic(topic).partitions().size() - 1)
                .setRecords(new BufferRecords(Unpooled.unreleasableBuffer(batch.build())));
        var request = new ProduceRequest()
                .setTransactionalId(transactionalId)
                .setAcks((short) -1)
                .setTimeoutMs(2_000)
                .setTopicData(List.of(new TopicProduceData().setName(topic).setPartitionData(List.of(partition))));
        call(
                12,
                request,
                ProduceResponse.class,
                response ->
                        response.responses().get(0).partitionResponses().get(0).errorCode() == expected.code());
    }

    /** The committed records from an offset on, as {@code key=value} by offset. */
    public NavigableMap<Long, String> read(String topic, int index, long from) {
        NavigableMap<Long, String> records = new TreeMap<>();
        var partition = new FetchRequest.FetchPartition()
                .setPartition(index)
                .setFetchOffset(from)
                .setPartitionMaxBytes(1 << 20);
        var request = new FetchRequest()
                .setIsolationLevel((byte) 1)
                .setTopics(List.of(new FetchRequest.FetchTopic().setTopic(topic).setPartitions(List.of(partition))));
        call(12, request, FetchResponse.class, response -> {
            FetchResponse.PartitionData data =
                    response.responses().get(0).partitions().get(0);
            if (data.records() instanceof BufferRecords batches) {
                Records.forEachBatch(batches.buffer(), batch -> {
                    if (!batch.isControl()
                            && Objects.requireNonNull(data.abortedTransactions()).stream()
                                    .noneMatch(aborted -> aborted.firstOffset() == batch.baseOffset())) {
                        List<String> texts = BackupScenarios.keys(List.of(batch));
                        IntStream.range(0, texts.size())
                                .forEach(i -> records.put(batch.baseOffset() + i, texts.get(i)));
                    }
                    partition.setFetchOffset(batch.nextOffset());
                });
            }
            ReceivedRecords.release(response);
            assertThat(ErrorCode.forCode(data.errorCode())).as(topic).isNotEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
            return data.errorCode() == 0 && partition.fetchOffset() >= data.highWatermark();
        });
        return records;
    }

    public List<String> read(String topic) {
        return topic(topic).partitions().stream()
                .flatMap(each -> read(topic, each.index(), logStart(topic, each.index())).values().stream())
                .toList();
    }

    /** A re-created topic begins above 0. */
    private long logStart(String topic, int index) {
        var request = new ListOffsetsRequest()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsRequest.ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new ListOffsetsRequest.ListOffsetsPartition()
                                .setPartitionIndex(index)
                                .setTimestamp(-2)))));
        return call(
                        5,
                        request,
                        ListOffsetsResponse.class,
                        response -> response.topics().get(0).partitions().get(0).errorCode() == 0)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .offset();
    }

    /** Sets one setting of a topic, or of all nodes if the topic is empty. */
    public ErrorCode alter(String topic, String name, String value) {
        return ErrorCode.forCode(
                call(1, alterRequest(topic, name, value), IncrementalAlterConfigsResponse.class, any -> true)
                        .responses()
                        .get(0)
                        .errorCode());
    }

    /** Deletes records of the first partition. */
    ErrorCode trim(String topic, long before) {
        return ErrorCode.forCode(call(2, trimRequest(topic, before), DeleteRecordsResponse.class, any -> true)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .errorCode());
    }

    static IncrementalAlterConfigsRequest alterRequest(String topic, String name, String value) {
        var resource = new IncrementalAlterConfigsRequest.AlterConfigsResource()
                .setResourceType(topic.isEmpty() ? ResourceTypes.BROKER : ResourceTypes.TOPIC)
                .setResourceName(topic)
                .setConfigs(List.of(new IncrementalAlterConfigsRequest.AlterableConfig()
                        .setName(name)
                        .setValue(value)));
        return new IncrementalAlterConfigsRequest().setResources(List.of(resource));
    }

    /** A commit in the first partition, by a consumer that is no member. */
    static OffsetCommitRequest commitRequest(String group, String topic, long offset) {
        return new OffsetCommitRequest()
                .setGroupId(group)
                .setGenerationIdOrMemberEpoch(-1)
                .setMemberId("")
                .setTopics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition()
                                .setCommittedOffset(offset)
                                .setCommittedMetadata("")))));
    }

    public static DeleteRecordsRequest trimRequest(String topic, long before) {
        return new DeleteRecordsRequest()
                .setTimeoutMs(2_000)
                .setTopics(List.of(new DeleteRecordsRequest.DeleteRecordsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().setOffset(before)))));
    }

    /** The log start offset of the first partition. */
    long start(String topic) {
        Partition replica = Objects.requireNonNull(
                Objects.requireNonNull(node.run()).replica(topic(topic).id(), 0));
        return replica.startOffset(replica.view().openLog());
    }

    /** Writes one batch, in which each value is also the key, and lets a second pass. */
    void write(String topic, String... values) {
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE);
        Stream.of(values)
                .map(each -> each.getBytes(StandardCharsets.UTF_8))
                .forEach(each -> batch.add(clock().wallMillis(), each, each));
        produce(topic, null, batch);
        advance(1);
    }
}
