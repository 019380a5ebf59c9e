package io.rowlock.broker.share.api.group;

import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.rowlock.protocol.message.ListOffsetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Fetches the high watermarks of partitions from their leaders, with one request per leader. Thread-safe. */
final class EndOffsets {

    private static final System.Logger LOG = System.getLogger(EndOffsets.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long LATEST = -1;

    /** @param offset valid without an error */
    record EndOffset(ErrorCode error, long offset) {
        static final EndOffset UNAVAILABLE = new EndOffset(ErrorCode.LEADER_NOT_AVAILABLE, -1);
    }

    private final PeerRequests peers;

    EndOffsets(PeerRequests peers) {
        this.peers = peers;
    }

    /**
     * @param partitions distinct, and all in {@code image}
     * @param then runs on any thread. A partition is missing if it has no leader, or if the leader is unreachable
     */
    void fetch(MetadataImage image, Collection<PartitionId> partitions, Consumer<Map<PartitionId, EndOffset>> then) {
        Map<Integer, Map<String, List<ListOffsetsPartition>>> byLeader = new TreeMap<>();
        for (PartitionId id : partitions) {
            TopicInfo topic = Objects.requireNonNull(image.topic(id.topicId()));
            PartitionInfo partition = topic.partitions().get(id.index());
            if (partition.leader() >= 0) {
                byLeader.computeIfAbsent(partition.leader(), any -> new TreeMap<>())
                        .computeIfAbsent(topic.name(), any -> new ArrayList<>())
                        .add(new ListOffsetsPartition()
                                .setPartitionIndex(id.index())
                                .setTimestamp(LATEST));
            }
        }
        FanOut.<Map.Entry<Integer, Map<String, List<ListOffsetsPartition>>>, ListOffsetsResponse>collect(
                byLeader.entrySet(),
                (leader, callback) -> send(leader.getKey(), leader.getValue(), callback),
                responses -> then.accept(merge(image, responses)));
    }

    private void send(
            int leader, Map<String, List<ListOffsetsPartition>> byTopic, Consumer<ListOffsetsResponse> callback) {
        List<ListOffsetsTopic> topics = new ArrayList<>();
        byTopic.forEach((name, partitions) ->
                topics.add(new ListOffsetsTopic().setName(name).setPartitions(partitions)));
        ListOffsetsRequest request = new ListOffsetsRequest().setReplicaId(-1).setTopics(topics);
        peers.send(leader, ApiKey.LIST_OFFSETS, request, ListOffsetsResponse.class, TIMEOUT)
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        LOG.log(System.Logger.Level.DEBUG, "Cannot read end offsets from node " + leader, failure);
                    }
                    callback.accept(failure == null ? response : new ListOffsetsResponse());
                });
    }

    private static Map<PartitionId, EndOffset> merge(MetadataImage image, List<ListOffsetsResponse> responses) {
        Map<PartitionId, EndOffset> offsets = new HashMap<>();
        for (ListOffsetsResponse response : responses) {
            for (var topic : response.topics()) {
                TopicInfo known = Objects.requireNonNull(image.topic(topic.name()));
                topic.partitions()
                        .forEach(partition -> offsets.put(
                                new PartitionId(known.id(), partition.partitionIndex()),
                                new EndOffset(ErrorCode.forCode(partition.errorCode()), partition.offset())));
            }
        }
        return offsets;
    }
}
