package io.rowlock.client.internal.consumer;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.admin.ErrorCheck;
import io.rowlock.client.internal.metadata.CoordinatorClient;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Fetches a group's committed offsets from its coordinator. Confined to the client's event loop. */
public final class CommittedOffsetFetcher {

    private final CoordinatorClient coordinator;
    private final ClientConfig config;
    private final ConnectionTag tag;

    CommittedOffsetFetcher(CoordinatorClient coordinator, ClientConfig config, ConnectionTag tag) {
        this.coordinator = coordinator;
        this.config = config;
        this.tag = tag;
    }

    /** Makes one attempt. Partitions without a committed offset are left out of the result. */
    CompletionStage<Map<TopicPartition, OffsetAndMetadata>> fetch(Collection<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = partitions.stream()
                .collect(groupingBy(TopicPartition::topic, mapping(TopicPartition::partition, toList())));
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup()
                .setGroupId(coordinator.key())
                .setTopics(byTopic.entrySet().stream()
                        .map(topic -> new OffsetFetchRequestTopics()
                                .setName(topic.getKey())
                                .setPartitionIndexes(topic.getValue()))
                        .toList());
        // Waits for offsets that are pending in an open transaction.
        return send(new OffsetFetchRequest().setGroups(List.of(group)).setRequireStable(true));
    }

    /** Makes one attempt to fetch the offsets of all topics, without waiting for transactions. */
    CompletionStage<Map<TopicPartition, OffsetAndMetadata>> fetchAll() {
        return send(new OffsetFetchRequest()
                .setGroups(List.of(new OffsetFetchRequestGroup()
                        .setGroupId(coordinator.key())
                        .setTopics(null))));
    }

    private CompletionStage<Map<TopicPartition, OffsetAndMetadata>> send(OffsetFetchRequest request) {
        return coordinator
                .send(ClientApi.OFFSET_FETCH, request, OffsetFetchResponse.class, config.requestTimeout(), tag)
                .thenApply(response -> offsets(response, (subject, error, message) -> check(error)));
    }

    /** Reads a response. Partitions without a committed offset are left out. */
    public static Map<TopicPartition, OffsetAndMetadata> offsets(OffsetFetchResponse response, ErrorCheck errors) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (OffsetFetchResponseGroup group : response.groups()) {
            errors.check("group " + group.groupId(), group.errorCode(), null);
            for (OffsetFetchResponseTopics topic : group.topics()) {
                for (OffsetFetchResponsePartitions partition : topic.partitions()) {
                    errors.check("group " + group.groupId(), partition.errorCode(), null);
                    if (partition.committedOffset() >= 0) {
                        String metadata = partition.metadata();
                        offsets.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                new OffsetAndMetadata(
                                        partition.committedOffset(),
                                        partition.committedLeaderEpoch(),
                                        metadata == null ? "" : metadata));
                    }
                }
            }
        }
        return offsets;
    }

    private void check(ErrorCode error) {
        if (error != ErrorCode.NONE && error != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            throw coordinator.toException(error);
        }
    }
}
