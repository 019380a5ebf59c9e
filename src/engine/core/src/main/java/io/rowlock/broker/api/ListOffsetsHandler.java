package io.rowlock.broker.api;

import io.rowlock.broker.api.OffsetSpecKind.Result;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** ListOffsets, versions 1 to 11. */
public final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequest, ListOffsetsResponse> {

    private static final System.Logger LOG = System.getLogger(ListOffsetsHandler.class.getName());
    private static final byte READ_COMMITTED = 1;
    /** Since this version, responses include the leader epoch (KIP-320). */
    private static final int LEADER_EPOCH_VERSION = 4;
    /** Since this version, clients know OFFSET_NOT_AVAILABLE (KIP-207). */
    private static final int OFFSET_NOT_AVAILABLE_VERSION = 5;

    private final ReplicaManager partitions;
    private final Executor readers;

    /** @param readers runs blocking lookups that read records */
    public ListOffsetsHandler(ReplicaManager partitions, Executor readers) {
        this.partitions = partitions;
        this.readers = readers;
    }

    @Override
    public void handle(RequestContext context, ListOffsetsRequest request, Consumer<ListOffsetsResponse> reply) {
        Runnable result = () -> lookUp(context.apiVersion(), request).thenAccept(reply);
        boolean blocks = request.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(requested -> OffsetSpecKind.of(requested.timestamp()).readsRecords());
        if (blocks) {
            readers.execute(result);
        } else {
            result.run();
        }
    }

    /** Serves the same lookups to other nodes. */
    public PeerService<ListOffsetsRequest, ListOffsetsResponse> peerService() {
        return request -> CompletableFuture.supplyAsync(
                        () -> lookUp(ApiKey.LIST_OFFSETS.highestStableVersion(), request), readers)
                .thenCompose(response -> response);
    }

    private CompletionStage<ListOffsetsResponse> lookUp(int version, ListOffsetsRequest request) {
        List<CompletableFuture<?>> lookups = new ArrayList<>();
        boolean readCommitted = request.isolationLevel() == READ_COMMITTED;
        List<ListOffsetsTopicResponse> topics = new ArrayList<>(request.topics().size());
        uniquePartitions(request).forEach((name, partitions) -> {
            List<ListOffsetsPartitionResponse> results = new ArrayList<>(partitions.size());
            partitions.forEach((index, requested) -> {
                ListOffsetsPartitionResponse response = new ListOffsetsPartitionResponse().setPartitionIndex(index);
                results.add(response);
                lookups.add(requested
                        .map(query -> lookUp(version, name, query, readCommitted))
                        .orElseGet(() -> failed(ErrorCode.INVALID_REQUEST))
                        .thenAccept(
                                result -> response.setErrorCode(result.error().code())
                                        .setTimestamp(result.timestamp())
                                        .setOffset(result.offset())
                                        .setLeaderEpoch(version >= LEADER_EPOCH_VERSION ? result.leaderEpoch() : -1))
                        .toCompletableFuture());
            });
            topics.add(new ListOffsetsTopicResponse().setName(name).setPartitions(results));
        });
        return CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new))
                .thenApply(done -> new ListOffsetsResponse().setTopics(topics));
    }

    /** The queries by topic and partition. A repeated partition maps to an empty value, because Kafka rejects it. */
    private static Map<String, Map<Integer, Optional<ListOffsetsPartition>>> uniquePartitions(
            ListOffsetsRequest request) {
        Map<String, Map<Integer, Optional<ListOffsetsPartition>>> once = new LinkedHashMap<>();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition requested : topic.partitions()) {
                once.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>())
                        .merge(requested.partitionIndex(), Optional.of(requested), (first, again) -> Optional.empty());
            }
        }
        return once;
    }

    private CompletionStage<Result> lookUp(
            int version, String topic, ListOffsetsPartition requested, boolean readCommitted) {
        OffsetSpecKind query = OffsetSpecKind.of(requested.timestamp());
        if (!query.isKnown(requested.timestamp(), version)) {
            return failed(ErrorCode.UNSUPPORTED_VERSION);
        }
        PartitionLookup located = partitions.find(topic, requested.partitionIndex());
        Partition partition = located.partition();
        if (partition == null) {
            return failed(located.error());
        }
        PartitionView view = partition.view();
        ErrorCode error = view.checkLeader(requested.currentLeaderEpoch());
        if (error != ErrorCode.NONE) {
            return failed(error);
        }
        return query.lookUp(partition, view, requested.timestamp(), readCommitted)
                .handle((result, failure) -> {
                    if (failure != null) {
                        return Result.failed(errorAfter(failure, partition, requested));
                    }
                    boolean unknownToClient =
                            result.error() == ErrorCode.OFFSET_NOT_AVAILABLE && version < OFFSET_NOT_AVAILABLE_VERSION;
                    return unknownToClient ? Result.failed(ErrorCode.LEADER_NOT_AVAILABLE) : result;
                });
    }

    private static ErrorCode errorAfter(Throwable failure, Partition partition, ListOffsetsPartition requested) {
        ErrorCode now = partition.view().checkLeader(requested.currentLeaderEpoch());
        if (now != ErrorCode.NONE) {
            // The leadership changed or the log was closed during the read.
            return now;
        }
        LOG.log(System.Logger.Level.ERROR, "Cannot look up an offset of " + partition + ": " + Stages.cause(failure));
        return ErrorCode.KAFKA_STORAGE_ERROR;
    }

    private static CompletionStage<Result> failed(ErrorCode error) {
        return CompletableFuture.completedFuture(Result.failed(error));
    }
}
