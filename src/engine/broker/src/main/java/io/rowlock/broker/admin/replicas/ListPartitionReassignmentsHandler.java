package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * ListPartitionReassignments, version 0 (KIP-455): lists the ongoing reassignments of the requested partitions, or of
 * all. As in Kafka, unknown partitions are omitted.
 */
public final class ListPartitionReassignmentsHandler
        implements ApiHandler<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse> {

    private final Supplier<MetadataImage> image;

    public ListPartitionReassignmentsHandler(Supplier<MetadataImage> image) {
        this.image = image;
    }

    @Override
    public void handle(
            RequestContext context,
            ListPartitionReassignmentsRequest request,
            Consumer<ListPartitionReassignmentsResponse> reply) {
        MetadataImage now = image.get();
        List<OngoingTopicReassignment> found = new ArrayList<>();
        List<ListPartitionReassignmentsTopics> requested = request.topics();
        if (requested == null) {
            now.topics().forEach(topic -> add(found, topic, topic.partitions()));
        } else {
            named(requested).forEach((name, indexes) -> {
                TopicInfo topic = now.topic(name);
                if (topic != null) {
                    List<PartitionInfo> named = topic.partitions().stream()
                            .filter(partition -> indexes.contains(partition.index()))
                            .toList();
                    add(found, topic, named);
                }
            });
        }
        reply.accept(
                new ListPartitionReassignmentsResponse().setErrorMessage(null).setTopics(found));
    }

    private static Map<String, Set<Integer>> named(List<ListPartitionReassignmentsTopics> requested) {
        Map<String, Set<Integer>> names = new LinkedHashMap<>();
        requested.forEach(topic ->
                names.computeIfAbsent(topic.name(), name -> new HashSet<>()).addAll(topic.partitionIndexes()));
        return names;
    }

    private static void add(List<OngoingTopicReassignment> found, TopicInfo topic, List<PartitionInfo> partitions) {
        List<OngoingPartitionReassignment> moving = partitions.stream()
                .filter(PartitionInfo::isReassigning)
                .map(partition -> new OngoingPartitionReassignment()
                        .setPartitionIndex(partition.index())
                        .setReplicas(partition.replicas())
                        .setAddingReplicas(partition.addingReplicas())
                        .setRemovingReplicas(partition.removingReplicas()))
                .toList();
        if (!moving.isEmpty()) {
            found.add(new OngoingTopicReassignment().setName(topic.name()).setPartitions(moving));
        }
    }
}
