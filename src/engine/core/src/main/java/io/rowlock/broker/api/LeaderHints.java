package io.rowlock.broker.api;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the current leader and its endpoint to responses for partitions that this node does not lead (KIP-951). The
 * client then needs no Metadata request. Thread-safe.
 */
public final class LeaderHints {

    private static final int PRODUCE_VERSION = 10;
    private static final int FETCH_VERSION = 16;

    private final Supplier<MetadataImage> image;

    public LeaderHints(Supplier<MetadataImage> image) {
        this.image = image;
    }

    /** Wraps a handler, to add hints to its responses. */
    public ApiHandler<ProduceRequest, ProduceResponse> wrapProduce(
            ApiHandler<ProduceRequest, ProduceResponse> handler) {
        return new ApiHandler<>() {
            @Override
            public void handle(RequestContext context, ProduceRequest request, Consumer<ProduceResponse> reply) {
                handler.handle(
                        context,
                        request,
                        context.apiVersion() < PRODUCE_VERSION
                                ? reply
                                : response -> reply.accept(hint(context.listener(), response)));
            }

            @Override
            public boolean expectsResponse(ProduceRequest request) {
                return handler.expectsResponse(request);
            }
        };
    }

    /** Wraps a handler, to add hints to its responses. */
    public ApiHandler<FetchRequest, FetchResponse> wrapFetch(ApiHandler<FetchRequest, FetchResponse> handler) {
        return (context, request, reply) -> handler.handle(
                context,
                request,
                context.apiVersion() < FETCH_VERSION
                        ? reply
                        : response -> reply.accept(hint(context.listener(), response)));
    }

    private ProduceResponse hint(String listener, ProduceResponse response) {
        Leaders leaders = null;
        for (TopicProduceResponse topic : response.responses()) {
            for (PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() != ErrorCode.NOT_LEADER_OR_FOLLOWER.code()) {
                    continue;
                }
                leaders = leaders == null ? new Leaders(image.get(), listener) : leaders;
                PartitionInfo known = leaders.find(topic.topicId(), topic.name(), partition.index());
                if (known != null) {
                    partition.setCurrentLeader(new ProduceResponse.LeaderIdAndEpoch()
                            .setLeaderId(known.leader())
                            .setLeaderEpoch(known.leaderEpoch()));
                }
            }
        }
        if (leaders != null) {
            response.setNodeEndpoints(leaders.endpoints((node, endpoint) -> new ProduceResponse.NodeEndpoint()
                    .setNodeId(node)
                    .setHost(endpoint.host())
                    .setPort(endpoint.port())
                    .setRack(endpoint.rack())));
        }
        return response;
    }

    private FetchResponse hint(String listener, FetchResponse response) {
        Leaders leaders = null;
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData partition : topic.partitions()) {
                if (partition.errorCode() != ErrorCode.NOT_LEADER_OR_FOLLOWER.code()
                        && partition.errorCode() != ErrorCode.FENCED_LEADER_EPOCH.code()) {
                    continue;
                }
                leaders = leaders == null ? new Leaders(image.get(), listener) : leaders;
                PartitionInfo known = leaders.find(topic.topicId(), topic.topic(), partition.partitionIndex());
                if (known != null) {
                    partition.setCurrentLeader(new FetchResponse.LeaderIdAndEpoch()
                            .setLeaderId(known.leader())
                            .setLeaderEpoch(known.leaderEpoch()));
                }
            }
        }
        if (leaders != null) {
            response.setNodeEndpoints(leaders.endpoints((node, endpoint) -> new FetchResponse.NodeEndpoint()
                    .setNodeId(node)
                    .setHost(endpoint.host())
                    .setPort(endpoint.port())
                    .setRack(endpoint.rack())));
        }
        return response;
    }

    /** The leaders named in one response. */
    public static final class Leaders {

        /** A leader's endpoint on the client's listener. */
        public record Address(
                String host, int port, @Nullable String rack) {}

        private final MetadataImage image;
        private final String listener;
        private final SortedMap<Integer, Address> found = new TreeMap<>();

        public Leaders(MetadataImage image, String listener) {
            this.image = image;
            this.listener = listener;
        }

        /** Returns the partition if {@code error} calls for a hint and clients can reach its leader, otherwise null. */
        public @Nullable PartitionInfo hintFor(PartitionId id, ErrorCode error) {
            return error == ErrorCode.NOT_LEADER_OR_FOLLOWER ? find(id.topicId(), "", id.index()) : null;
        }

        /** Describes each leader that was found, in the order of node ids. */
        public <T> List<T> endpoints(BiFunction<Integer, Address, T> describe) {
            List<T> endpoints = new ArrayList<>();
            found.forEach((node, address) -> endpoints.add(describe.apply(node, address)));
            return endpoints;
        }

        /** Returns the partition if clients of this listener can reach its leader, otherwise null. */
        @Nullable
        PartitionInfo find(UUID topicId, String name, int index) {
            TopicInfo topic = image.topic(topicId, name);
            PartitionInfo partition = topic == null ? null : topic.partition(index);
            if (partition == null) {
                return null;
            }
            NodeInfo leader = image.node(partition.leader());
            Endpoint endpoint = leader == null || !leader.isServing()
                    ? null
                    : leader.endpoints().get(listener);
            if (leader == null || endpoint == null) {
                return null;
            }
            found.put(leader.id(), new Address(endpoint.host(), endpoint.port(), leader.rack()));
            return partition;
        }
    }
}
