package io.rowlock.client.internal.metadata;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.IsolationLevel;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetriableClientException;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Looks up offsets by timestamp with ListOffsets requests. Confined to the client's event loop. */
public final class OffsetLookup {

    /** The timestamp that selects the end of the log. */
    public static final long LATEST = -1;

    /** The timestamp that selects the start of the log. */
    public static final long EARLIEST = -2;

    /** The offset that a broker returns for a timestamp after the last record. */
    private static final long NONE = -1;

    private final ClientConfig config;
    private final ClientMetadata cluster;
    private final IsolationLevel isolation;

    /** @param isolation decides whether the end of the log is the last stable offset or the high watermark */
    public OffsetLookup(ClientConfig config, ClientMetadata cluster, IsolationLevel isolation) {
        this.config = config;
        this.cluster = cluster;
        this.isolation = isolation;
    }

    /**
     * Sends one request to each leader. Partitions with a retriable error are left out of the result. Any other error
     * fails it with a {@link ClientException}. The offset is {@link #NONE} if all records are older than the timestamp.
     *
     * @param timestamps milliseconds, {@link #LATEST} or {@link #EARLIEST}
     */
    CompletionStage<Map<TopicPartition, LogPosition>> listOffsets(Map<TopicPartition, Long> timestamps) {
        for (TopicPartition partition : timestamps.keySet()) {
            ClientException denied = cluster.accessFailure(partition.topic());
            if (denied != null) {
                // A later lookup may succeed, for example after a permission is granted.
                cluster.refresh();
                return CompletableFuture.failedFuture(denied);
            }
        }
        Map<Integer, Map<String, ListOffsetsTopic>> byLeader = new HashMap<>();
        timestamps.forEach((partition, timestamp) -> {
            Leader leader = cluster.leader(partition);
            if (cluster.node(leader.nodeId()) == null) {
                cluster.refresh();
            } else {
                byLeader.computeIfAbsent(leader.nodeId(), id -> new HashMap<>())
                        .computeIfAbsent(
                                partition.topic(),
                                name -> new ListOffsetsTopic().setName(name).setPartitions(new ArrayList<>()))
                        .partitions()
                        .add(new ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setCurrentLeaderEpoch(leader.epoch())
                                .setTimestamp(timestamp));
            }
        });
        CompletionStage<Map<TopicPartition, LogPosition>> all = CompletableFuture.completedFuture(new HashMap<>());
        for (Map.Entry<Integer, Map<String, ListOffsetsTopic>> each : byLeader.entrySet()) {
            all = all.thenCombine(
                    listOffsets(each.getKey(), List.copyOf(each.getValue().values())), (found, more) -> {
                        found.putAll(more);
                        return found;
                    });
        }
        return all;
    }

    /**
     * Like {@link #listOffsets}, but returns the end of the log if all records are older than the timestamp.
     *
     * <p>The end comes from a second request, so the timestamp is checked again afterwards. Otherwise a record written
     * between the two requests would be skipped.
     */
    public CompletionStage<Map<TopicPartition, LogPosition>> find(Map<TopicPartition, Long> timestamps) {
        return listOffsets(timestamps).thenCompose(found -> {
            Map<TopicPartition, Long> without = new HashMap<>(timestamps);
            without.keySet().removeIf(id -> !isNone(found.get(id)));
            if (without.isEmpty()) {
                return CompletableFuture.completedFuture(found);
            }
            Map<TopicPartition, Long> latest = new HashMap<>(without);
            latest.replaceAll((id, timestamp) -> LATEST);
            return listOffsets(latest)
                    .thenCompose(ends -> listOffsets(without).thenApply(now -> {
                        Map<TopicPartition, LogPosition> all = new HashMap<>(found);
                        all.keySet().removeAll(without.keySet());
                        now.forEach((id, position) -> {
                            LogPosition start = isNone(position) ? ends.get(id) : position;
                            if (start != null) {
                                all.put(id, start);
                            }
                        });
                        return all;
                    }));
        });
    }

    /** Returns the id of the node that a lookup would be sent to. */
    public int leaderOf(TopicPartition partition) {
        return cluster.leader(partition).nodeId();
    }

    /** Returns the code of an isolation level in ListOffsets and Fetch requests. */
    public static byte isolationCode(IsolationLevel level) {
        return switch (level) {
            case READ_UNCOMMITTED -> 0;
            case READ_COMMITTED -> 1;
        };
    }

    private static boolean isNone(@Nullable LogPosition position) {
        return position != null && position.offset() == NONE;
    }

    private CompletionStage<Map<TopicPartition, LogPosition>> listOffsets(int node, List<ListOffsetsTopic> topics) {
        BrokerConnection broker = cluster.node(node);
        if (broker == null) {
            return CompletableFuture.completedFuture(Map.of());
        }
        ListOffsetsRequest request = new ListOffsetsRequest()
                .setIsolationLevel(isolationCode(isolation))
                .setTopics(topics)
                .setTimeoutMs((int) config.requestTimeout().toMillis());
        CompletableFuture<Map<TopicPartition, LogPosition>> found = new CompletableFuture<>();
        ClientLoop.whenDone(
                broker.send(ClientApi.LIST_OFFSETS, request, ListOffsetsResponse.class, config.requestTimeout()),
                (response, failure) -> {
                    if (response != null) {
                        complete(found, response);
                    } else if (failure == null || RetriableClientException.isRetriable(failure)) {
                        cluster.refresh();
                        found.complete(Map.of());
                    } else {
                        found.completeExceptionally(failure);
                    }
                });
        return found;
    }

    private void complete(CompletableFuture<Map<TopicPartition, LogPosition>> found, ListOffsetsResponse response) {
        Map<TopicPartition, LogPosition> positions = new HashMap<>();
        for (ListOffsetsTopicResponse topic : response.topics()) {
            for (ListOffsetsPartitionResponse partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partitionIndex());
                ErrorCode error = ErrorCode.forCode(partition.errorCode());
                if (error == ErrorCode.NONE) {
                    positions.put(id, new LogPosition(partition.offset(), LogPosition.NO_EPOCH));
                } else if (error.isRetriable() || error == ErrorCode.UNKNOWN_SERVER_ERROR) {
                    cluster.refresh();
                } else {
                    found.completeExceptionally(ApiAccess.get()
                            .refused(
                                    error,
                                    "cannot look up an offset of " + id + ": " + error + ", "
                                            + error.defaultMessage()));
                    return;
                }
            }
        }
        found.complete(positions);
    }

    /** Like {@link #find}, but fails with a retriable error unless every partition has a result. */
    public CompletionStage<Map<TopicPartition, Long>> findAll(Map<TopicPartition, Long> timestamps) {
        return find(timestamps).thenApply(found -> {
            if (found.size() < timestamps.size()) {
                throw new RetriableClientException(
                        "no leader responded for " + (timestamps.size() - found.size()) + " partitions", null);
            }
            return found.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, each -> each.getValue().offset()));
        });
    }
}
