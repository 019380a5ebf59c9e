package io.rowlock.client.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.client.internal.metadata.OffsetLookup;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.ApiVersionsResponse.ApiVersion;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated broker with one topic, whose partitions have endless records. It counts the requests that it receives.
 */
public final class FakeBroker implements PeerNetwork {

    public static final String TOPIC = "endless";
    public static final int BATCH_RECORDS = 10;
    public static final int BATCH_BYTES = 10_000;
    /** The end offset that it reports, although it serves more records. */
    public static final long LATEST = 1_000;
    /** The time between a request and its response. */
    public static final Duration DELAY = Duration.ofMillis(1);

    private final Scheduler scheduler;
    private final int partitions;
    /** Modifies the response for a partition, by partition index. */
    public final Map<Integer, UnaryOperator<PartitionData>> spoilt = new HashMap<>();

    /** The handlers of all other APIs, and of ListOffsets. */
    public final Map<ApiKey, UnaryOperator<ApiMessage>> others = new EnumMap<>(ApiKey.class);

    /** The APIs that it does not advertise. */
    public final Set<ApiKey> unserved = EnumSet.noneOf(ApiKey.class);

    /** The brokers in its metadata, by id. */
    public final Map<Integer, String> hosts = new HashMap<>(Map.of(1, "broker"));

    /** The leader of all partitions in its metadata. */
    public int leader = 1;

    public int leaderEpoch;

    private final List<CompletableFuture<Void>> connections = new ArrayList<>();

    /** Changing it simulates a re-created topic. */
    public UUID topicId = new UUID(1, 1);

    /** A stale topic id to report in its metadata. */
    public @Nullable UUID describedId;

    /** The topic's error in its metadata. */
    public ErrorCode topicError = ErrorCode.NONE;

    /** Whether a request that allows auto-creation of the missing topic is denied, as for a client without CREATE. */
    public boolean deniesCreation;

    /** The response delays that differ from {@link #DELAY}. */
    public final Map<ApiKey, Duration> delays = new EnumMap<>(ApiKey.class);

    /** The topics in the last Metadata request. */
    public List<String> described = List.of();

    /** The rack in the last Fetch request. */
    public String lastRack = "";

    public int fetches;
    public long fetchedBytes;

    public FakeBroker(Scheduler scheduler, int partitions) {
        this.scheduler = scheduler;
        this.partitions = partitions;
    }

    @Override
    public CompletionStage<PeerConnection> connect(String host, int port, Duration limit) {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        connections.add(closed);
        return CompletableFuture.completedFuture(new PeerConnection() {
            @Override
            public CompletionStage<ApiMessage> send(ApiKey api, short version, ApiMessage request, Duration patience) {
                CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
                scheduler.schedule(delays.getOrDefault(api, DELAY), () -> answer.complete(answer(api, request)));
                return answer;
            }

            @Override
            public CompletionStage<Void> closed() {
                return closed;
            }

            @Override
            public void close() {
                closed.complete(null);
            }
        });
    }

    /** Breaks all connections. */
    public void disconnect() {
        connections.forEach(each -> each.complete(null));
    }

    public long openConnections() {
        return connections.stream().filter(each -> !each.isDone()).count();
    }

    private ApiMessage answer(ApiKey api, ApiMessage request) {
        return switch (api) {
            case API_VERSIONS ->
                new ApiVersionsResponse()
                        .setApiKeys(Arrays.stream(ClientApi.values())
                                .filter(each -> !unserved.contains(each.key()))
                                .map(each -> new ApiVersion()
                                        .setApiKey(each.key().id())
                                        .setMinVersion(each.minVersion())
                                        .setMaxVersion(each.maxVersion()))
                                .toList());
            case METADATA -> metadata((MetadataRequest) request);
            case LIST_OFFSETS ->
                others.getOrDefault(api, each -> beginnings((ListOffsetsRequest) each))
                        .apply(request);
            case FETCH -> records((FetchRequest) request);
            default -> others.getOrDefault(api, FakeBroker::unexpected).apply(request);
        };
    }

    private static ApiMessage unexpected(ApiMessage request) {
        throw new IllegalArgumentException("nobody should ask for " + request);
    }

    private MetadataResponse metadata(MetadataRequest request) {
        described = request.topics() == null
                ? List.of()
                : request.topics().stream()
                        .map(topic -> String.valueOf(topic.name()))
                        .toList();
        boolean denied = deniesCreation
                && request.allowAutoTopicCreation()
                && topicError == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        MetadataResponseTopic topic = new MetadataResponseTopic()
                .setName(TOPIC)
                .setTopicId(describedId == null ? topicId : describedId)
                .setErrorCode((denied ? ErrorCode.TOPIC_AUTHORIZATION_FAILED : topicError).code())
                .setPartitions(IntStream.range(0, topicError == ErrorCode.NONE ? partitions : 0)
                        .mapToObj(index -> new MetadataResponsePartition()
                                .setPartitionIndex(index)
                                .setLeaderId(leader)
                                .setLeaderEpoch(leaderEpoch))
                        .toList());
        return new MetadataResponse()
                .setBrokers(hosts.entrySet().stream()
                        .map(host -> new MetadataResponseBroker()
                                .setNodeId(host.getKey())
                                .setHost(host.getValue())
                                .setPort(9092))
                        .toList())
                .setTopics(new ArrayList<>(
                        request.topics() == null || request.topics().isEmpty() ? List.of() : List.of(topic)));
    }

    private static ListOffsetsResponse beginnings(ListOffsetsRequest request) {
        return offsets(request, timestamp -> timestamp == OffsetLookup.LATEST ? LATEST : 0);
    }

    /** Builds a response with the offset for each timestamp. */
    public static ListOffsetsResponse offsets(ListOffsetsRequest request, LongUnaryOperator offsetAt) {
        return new ListOffsetsResponse()
                .setTopics(request.topics().stream()
                        .map(topic -> new ListOffsetsTopicResponse()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .map(partition -> new ListOffsetsPartitionResponse()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setOffset(offsetAt.applyAsLong(partition.timestamp())))
                                        .toList()))
                        .toList());
    }

    /** Creates no fetch session, so that each request lists all partitions. */
    private FetchResponse records(FetchRequest request) {
        fetches++;
        lastRack = request.rackId();
        List<FetchableTopicResponse> topics = new ArrayList<>();
        int left = request.maxBytes();
        for (FetchTopic topic : request.topics()) {
            List<PartitionData> answers = new ArrayList<>();
            topics.add(new FetchableTopicResponse().setTopicId(topic.topicId()).setPartitions(answers));
            for (FetchPartition partition : topic.partitions()) {
                if (!topic.topicId().equals(topicId)) {
                    answers.add(new PartitionData()
                            .setPartitionIndex(partition.partition())
                            .setErrorCode(ErrorCode.UNKNOWN_TOPIC_ID.code()));
                    continue;
                }
                ByteBuf records = Unpooled.buffer();
                long offset = partition.fetchOffset() / BATCH_RECORDS * BATCH_RECORDS;
                while (left > 0 && records.readableBytes() + BATCH_BYTES <= partition.partitionMaxBytes()) {
                    ByteBuf batch = batch(offset);
                    records.writeBytes(batch);
                    offset += BATCH_RECORDS;
                    left -= BATCH_BYTES;
                }
                fetchedBytes += records.readableBytes();
                answers.add(spoilt.getOrDefault(partition.partition(), UnaryOperator.identity())
                        .apply(new PartitionData()
                                .setPartitionIndex(partition.partition())
                                .setRecords(new BufferRecords(records))));
            }
        }
        return new FetchResponse().setResponses(topics);
    }

    /** A little less than {@link #BATCH_BYTES}. */
    static ByteBuf batch(long offset) {
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE).baseOffset(offset);
        for (int i = 0; i < BATCH_RECORDS; i++) {
            batch.add(0, null, new byte[BATCH_BYTES / BATCH_RECORDS - 20]);
        }
        return batch.build();
    }
}
