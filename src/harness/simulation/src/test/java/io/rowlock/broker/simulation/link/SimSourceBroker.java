package io.rowlock.broker.simulation.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.link.SimSourceLog.View;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.Headers;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.ApiVersionsResponse.ApiVersion;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.ListGroupsResponse.ListedGroup;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import io.rowlock.testkit.SimFrames;
import io.rowlock.testkit.SimProcess;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimServer;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Serves a {@link SimSource} over Kafka's protocol, as one of its brokers. */
final class SimSourceBroker {

    private static final Duration FETCH_WAIT = Duration.ofMillis(100);
    private static final int FETCH_BYTES_MAX = 2_000;
    private static final int FETCH_BYTES_MIN = 100;

    final int id;
    private final SimSource source;
    private final SimRandom random;

    /** What it last saw, while it is cut off from its cluster. */
    private @Nullable Map<String, List<View>> frozen;

    SimSourceBroker(SimWorld world, SimSource source, int id) {
        this.id = id;
        this.source = source;
        this.random = world.chanceOf(machine());
        SimProcess process = new SimProcess(world.scheduler);
        world.network.listen(machine(), SimWorld.CLIENT_PORT, process, peer -> new SimServer.Session() {
            @Override
            public void received(byte[] frame) {
                ByteBuf bytes = Unpooled.wrappedBuffer(frame);
                ApiKey api = Objects.requireNonNull(ApiKey.forId(Headers.apiKeyId(bytes)));
                short version = Headers.apiVersion(bytes);
                int correlationId = Headers.readRequestHeader(bytes, api).correlationId();
                ApiMessage request = api.readRequest(bytes, version);
                Runnable respond = () -> world.watched(() -> {
                    MessageWriter out = new MessageWriter(UnpooledByteBufAllocator.DEFAULT);
                    out.writeInt(0);
                    Headers.writeResponseHeader(out, api, version, correlationId);
                    respond(request, version).write(out, version);
                    peer.send(SimFrames.payload(out));
                });
                if (api == ApiKey.FETCH) {
                    process.schedule(FETCH_WAIT, respond);
                } else {
                    respond.run();
                }
            }

            @Override
            public void closed() {}
        });
    }

    String machine() {
        return "source-" + id;
    }

    boolean isCutOff() {
        return frozen != null;
    }

    void setCutOff(boolean cutOff) {
        frozen = cutOff ? source.views() : null;
    }

    private Map<String, List<View>> views() {
        return frozen != null ? frozen : source.views();
    }

    private ApiMessage respond(ApiMessage request, short version) {
        if (request instanceof FetchRequest fetch) {
            return fetch(fetch);
        } else if (request instanceof ListOffsetsRequest offsets) {
            return listOffsets(offsets);
        } else if (request instanceof OffsetForLeaderEpochRequest epochs) {
            return epochEnds(epochs);
        } else if (request instanceof DescribeConfigsRequest configs) {
            return configs(configs);
        } else if (request instanceof MetadataRequest query) {
            return metadata(query.includeClusterAuthorizedOperations());
        } else if (request instanceof ListGroupsRequest) {
            return isCutOff()
                    ? new ListGroupsResponse()
                    : new ListGroupsResponse()
                            .setGroups(
                                    id == source.coordinator()
                                            ? List.of(new ListedGroup().setGroupId(SimSource.GROUP))
                                            : List.of());
        } else if (request instanceof FindCoordinatorRequest) {
            return new FindCoordinatorResponse().setNodeId(source.coordinator());
        }
        return request instanceof OffsetFetchRequest ? offsets(version) : versions();
    }

    /** An old source is Kafka 2.4, which has neither topic ids nor batched OffsetFetch. */
    private ApiVersionsResponse versions() {
        Map<ApiKey, Integer> highest = new TreeMap<>(Map.of(
                ApiKey.FETCH, source.isOld ? 11 : 16,
                ApiKey.METADATA, source.isOld ? 9 : source.metadataVersionMax,
                ApiKey.OFFSET_FETCH, source.isOld ? 6 : 9,
                ApiKey.LIST_OFFSETS, 5,
                ApiKey.OFFSET_FOR_LEADER_EPOCH, 3,
                ApiKey.DESCRIBE_CONFIGS, 2,
                ApiKey.LIST_GROUPS, 3,
                ApiKey.FIND_COORDINATOR, 3));
        return new ApiVersionsResponse()
                .setApiKeys(highest.entrySet().stream()
                        .map(each -> new ApiVersion()
                                .setApiKey(each.getKey().id())
                                .setMaxVersion(each.getValue().shortValue()))
                        .toList());
    }

    private MetadataResponse metadata(boolean reportsRights) {
        List<MetadataResponseTopic> topics = new ArrayList<>();
        views().forEach((name, logs) -> topics.add(new MetadataResponseTopic()
                .setName(name)
                .setTopicId(source.idOf(name))
                .setPartitions(IntStream.range(0, logs.size())
                        .mapToObj(index -> new MetadataResponsePartition()
                                .setPartitionIndex(index)
                                .setLeaderId(logs.get(index).leader())
                                .setLeaderEpoch(logs.get(index).epoch())
                                .setReplicaNodes(List.of(1, 2)))
                        .toList())));
        return new MetadataResponse()
                .setClusterId(SimSource.CLUSTER_ID)
                .setClusterAuthorizedOperations(source.deniesDescribe && reportsRights ? 0 : Integer.MIN_VALUE)
                .setTopics(topics)
                .setBrokers(source.brokers.stream()
                        .filter(broker -> isCutOff() || !broker.isCutOff())
                        .map(broker -> new MetadataResponseBroker()
                                .setNodeId(broker.id)
                                .setHost(broker.machine())
                                .setPort(SimWorld.CLIENT_PORT))
                        .toList());
    }

    private <R> R withLog(String topic, int index, int epoch, Function<View, R> serve, Function<Short, R> reject) {
        List<View> logs = views().getOrDefault(topic, List.of());
        if (index >= logs.size()) {
            return reject.apply(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
        View log = logs.get(index);
        if (epoch != log.epoch()) {
            return reject.apply(
                    (epoch < log.epoch() ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH).code());
        }
        return log.leader() == id ? serve.apply(log) : reject.apply(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    }

    private FetchResponse fetch(FetchRequest request) {
        return new FetchResponse()
                .setResponses(request.topics().stream()
                        .map(topic -> new FetchableTopicResponse()
                                .setTopic(topic.topic())
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions().stream()
                                        .map(each -> withLog(
                                                        source.isOld ? topic.topic() : source.nameOf(topic.topicId()),
                                                        each.partition(),
                                                        each.currentLeaderEpoch(),
                                                        log -> read(log, each),
                                                        error -> new PartitionData().setErrorCode(error))
                                                .setPartitionIndex(each.partition()))
                                        .toList()))
                        .toList());
    }

    /** Like Kafka, it may end a response in the middle of a batch. */
    private PartitionData read(View log, FetchPartition wanted) {
        if (wanted.fetchOffset() < log.start() || wanted.fetchOffset() > log.end()) {
            return new PartitionData().setErrorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int limit = FETCH_BYTES_MIN + random.nextInt(FETCH_BYTES_MAX);
        for (SimSourceLog.Batch batch : log.batches()) {
            if (!batch.compacted && batch.header().lastOffset() >= wanted.fetchOffset() && bytes.size() < limit) {
                int room = bytes.size() == 0 ? batch.bytes.length : limit - bytes.size();
                bytes.write(batch.bytes, 0, Math.min(batch.bytes.length, room));
            }
        }
        return new PartitionData()
                .setHighWatermark(log.end())
                .setLogStartOffset(log.start())
                .setRecords(new BufferRecords(Unpooled.wrappedBuffer(bytes.toByteArray())));
    }

    private ListOffsetsResponse listOffsets(ListOffsetsRequest request) {
        return new ListOffsetsResponse()
                .setTopics(request.topics().stream()
                        .map(topic -> new ListOffsetsTopicResponse()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .map(each -> withLog(
                                                        topic.name(),
                                                        each.partitionIndex(),
                                                        each.currentLeaderEpoch(),
                                                        log -> new ListOffsetsPartitionResponse()
                                                                .setOffset(
                                                                        each.timestamp() == -1
                                                                                ? log.end()
                                                                                : log.start()),
                                                        error -> new ListOffsetsPartitionResponse().setErrorCode(error))
                                                .setPartitionIndex(each.partitionIndex()))
                                        .toList()))
                        .toList());
    }

    private OffsetForLeaderEpochResponse epochEnds(OffsetForLeaderEpochRequest request) {
        return new OffsetForLeaderEpochResponse()
                .setTopics(request.topics().stream()
                        .map(topic -> new OffsetForLeaderTopicResult()
                                .setTopic(topic.topic())
                                .setPartitions(topic.partitions().stream()
                                        .map(each -> withLog(
                                                        topic.topic(),
                                                        each.partition(),
                                                        each.currentLeaderEpoch(),
                                                        log -> epochEnd(log.endOf(each.leaderEpoch())),
                                                        error -> new EpochEndOffset().setErrorCode(error))
                                                .setPartition(each.partition()))
                                        .toList()))
                        .toList());
    }

    private static EpochEndOffset epochEnd(EpochEnd end) {
        return new EpochEndOffset().setLeaderEpoch(end.epoch()).setEndOffset(end.endOffset());
    }

    private DescribeConfigsResponse configs(DescribeConfigsRequest request) {
        List<DescribeConfigsResourceResult> own = source.settings.entrySet().stream()
                .map(each -> new DescribeConfigsResourceResult()
                        .setName(each.getKey())
                        .setValue(each.getValue())
                        .setConfigSource((byte) 1))
                .toList();
        return new DescribeConfigsResponse()
                .setResults(request.resources().stream()
                        .map(each -> new DescribeConfigsResult()
                                .setResourceName(each.resourceName())
                                .setConfigs(own))
                        .toList());
    }

    private OffsetFetchResponse offsets(short version) {
        short error = (id == source.coordinator() && !isCutOff() ? ErrorCode.NONE : ErrorCode.NOT_COORDINATOR).code();
        long offset = error == 0 ? source.lastCommit().offset() : -1;
        String metadata = Integer.toString(source.commits.size() - 1);
        if (version < 8) {
            return new OffsetFetchResponse()
                    .setErrorCode(error)
                    .setTopics(List.of(new OffsetFetchResponseTopic()
                            .setName(source.topic)
                            .setPartitions(List.of(new OffsetFetchResponsePartition()
                                    .setCommittedOffset(offset)
                                    .setMetadata(metadata)))));
        }
        return new OffsetFetchResponse()
                .setGroups(List.of(new OffsetFetchResponseGroup()
                        .setGroupId(SimSource.GROUP)
                        .setErrorCode(error)
                        .setTopics(List.of(new OffsetFetchResponseTopics()
                                .setName(source.topic)
                                .setPartitions(List.of(new OffsetFetchResponsePartitions()
                                        .setCommittedOffset(offset)
                                        .setMetadata(metadata)))))));
    }
}
