package io.rowlock.bench.floor;

import static java.util.Objects.requireNonNull;

import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.systemtest.process.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A minimal broker that shows the floor of any broker's cost. It serves just enough for Kafka's clients to produce and
 * fetch. It has no sequence checks, segments, limits or recovery. Thread-safe.
 */
public final class BareBroker {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    /** The highest version served of each API. All of these use topic names instead of ids. */
    private static final Map<ApiKey, Integer> VERSIONS = Map.of(
            ApiKey.API_VERSIONS,
            3,
            ApiKey.METADATA,
            9,
            ApiKey.CREATE_TOPICS,
            4,
            ApiKey.DELETE_TOPICS,
            5,
            ApiKey.INIT_PRODUCER_ID,
            4,
            ApiKey.LIST_OFFSETS,
            5,
            ApiKey.FETCH,
            11,
            ApiKey.FIND_COORDINATOR,
            2,
            ApiKey.OFFSET_COMMIT,
            7,
            ApiKey.PRODUCE,
            11);

    private final List<InetSocketAddress> nodes;
    private final Path directory;
    private final Map<String, List<BareLog>> topics = new ConcurrentHashMap<>();
    /** Guarded by this. */
    private @Nullable BareCommits commits;

    private BareBroker(List<InetSocketAddress> nodes, Path directory) {
        this.nodes = nodes;
        this.directory = directory;
    }

    /**
     * Serves until the process is ended.
     *
     * @param arguments directory for the files, whether to sync before acknowledging, its index among the nodes, the port of each node
     */
    public static void main(String... arguments) throws IOException {
        List<InetSocketAddress> nodes = Stream.of(arguments)
                .skip(3)
                .map(port -> new InetSocketAddress(HOST, Integer.parseInt(port)))
                .toList();
        BareBroker broker = new BareBroker(nodes, Path.of(arguments[0]));
        boolean syncs = Boolean.parseBoolean(arguments[1]);
        List<InetSocketAddress> others = new ArrayList<>(nodes);
        InetSocketAddress own = others.remove(Integer.parseInt(arguments[2]));
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(own)) {
            while (server.isOpen()) {
                new Thread(new BareConnection(broker, server.accept(), others, syncs)).start();
            }
        }
    }

    BareLog log(String topic, int partition) {
        return requireNonNull(topics.get(topic), topic).get(partition);
    }

    /**
     * Serves every API except Produce, for one topic a request. Fetch reads only partition 0, and OffsetCommit takes
     * one partition.
     */
    ApiMessage respond(ApiKey api, ApiMessage request) throws IOException, InterruptedException {
        return switch (api) {
            case API_VERSIONS -> versions();
            case METADATA -> metadata();
            case INIT_PRODUCER_ID -> new InitProducerIdResponse().setProducerId(1);
            case CREATE_TOPICS ->
                create(((CreateTopicsRequest) request).topics().get(0));
            case DELETE_TOPICS ->
                delete(((DeleteTopicsRequest) request).topicNames().get(0));
            case LIST_OFFSETS ->
                earliestOffset(((ListOffsetsRequest) request).topics().get(0).name());
            case FETCH -> fetch((FetchRequest) request);
            case FIND_COORDINATOR ->
                new FindCoordinatorResponse()
                        .setNodeId(0)
                        .setHost(HOST.getHostAddress())
                        .setPort(nodes.get(0).getPort());
            case OFFSET_COMMIT ->
                commit(((OffsetCommitRequest) request).topics().get(0));
            default -> throw new IOException(api + " is not supported");
        };
    }

    private static ApiMessage versions() {
        return new ApiVersionsResponse()
                .setApiKeys(VERSIONS.entrySet().stream()
                        .map(each -> new ApiVersionsResponse.ApiVersion()
                                .setApiKey(each.getKey().id())
                                .setMaxVersion(each.getValue().shortValue()))
                        .toList());
    }

    private ApiMessage metadata() {
        List<MetadataResponseTopic> described = new ArrayList<>();
        topics.forEach((name, logs) -> described.add(new MetadataResponseTopic()
                .setName(name)
                .setPartitions(IntStream.range(0, logs.size())
                        .mapToObj(index -> new MetadataResponsePartition()
                                .setPartitionIndex(index)
                                .setLeaderId(index % nodes.size()))
                        .toList())));
        return new MetadataResponse()
                .setControllerId(0)
                .setBrokers(IntStream.range(0, nodes.size())
                        .mapToObj(id -> new MetadataResponseBroker()
                                .setNodeId(id)
                                .setHost(HOST.getHostAddress())
                                .setPort(nodes.get(id).getPort()))
                        .toList())
                .setTopics(described);
    }

    private static ApiMessage earliestOffset(String topic) {
        return new ListOffsetsResponse()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName(topic)
                        .setPartitions(List.of(new ListOffsetsPartitionResponse().setOffset(0)))));
    }

    private ApiMessage fetch(FetchRequest request) throws InterruptedException {
        FetchRequest.FetchTopic topic = request.topics().get(0);
        FetchRequest.FetchPartition asked = topic.partitions().get(0);
        BareLog log = log(topic.topic(), 0);
        FetchResponse.PartitionData read = new FetchResponse.PartitionData()
                .setRecords(log.read(asked.fetchOffset(), asked.partitionMaxBytes(), request.maxWaitMs()))
                .setHighWatermark(log.endOffset());
        return new FetchResponse()
                .setResponses(List.of(new FetchResponse.FetchableTopicResponse()
                        .setTopic(topic.topic())
                        .setPartitions(List.of(read))));
    }

    private synchronized ApiMessage commit(OffsetCommitRequest.OffsetCommitRequestTopic topic) {
        if (commits == null) {
            commits = BareCommits.fromSystemProperties();
        }
        var partition = topic.partitions().get(0);
        commits.commit(partition.committedOffset());
        return new OffsetCommitResponse()
                .setTopics(List.of(new OffsetCommitResponse.OffsetCommitResponseTopic()
                        .setName(topic.name())
                        .setPartitions(List.of(new OffsetCommitResponse.OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())))));
    }

    private ApiMessage create(CreateTopicsRequest.CreatableTopic topic) throws IOException {
        Path home = Files.createDirectories(directory.resolve(topic.name()));
        List<BareLog> logs = new ArrayList<>();
        for (int i = 0; i < topic.numPartitions(); i++) {
            logs.add(new BareLog(home.resolve(i + ".log")));
        }
        topics.put(topic.name(), logs);
        return new CreateTopicsResponse()
                .setTopics(List.of(new CreateTopicsResponse.CreatableTopicResult().setName(topic.name())));
    }

    private ApiMessage delete(String topic) throws IOException {
        for (BareLog log : requireNonNull(topics.remove(topic), topic)) {
            log.close();
        }
        ServerProcess.deleteTree(directory.resolve(topic));
        return new DeleteTopicsResponse()
                .setResponses(List.of(new DeleteTopicsResponse.DeletableTopicResult().setName(topic)));
    }
}
