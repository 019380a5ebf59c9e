package io.rowlock.broker.records.fetch;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.replication.ReplicationThrottle;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.Records;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.ReplicaState;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Fetch for followers, in the versions that carry the broker epoch (KIP-903). A fetch offset acknowledges all earlier
 * records, as soon as the request arrives. A newer request on the connection completes the delayed one, so
 * acknowledgements never wait for a long poll. After a follower has received records or an error for a partition, that
 * partition is skipped until it is requested again. A request without partitions and without a session asks whether the
 * sender is fenced. Runs on the event loop.
 */
public final class ReplicaFetchHandler implements ApiHandler<FetchRequest, FetchResponse> {

    /** The first version that carries the broker epoch. */
    public static final int LOWEST_VERSION = 15;

    private final FetchSessionManager sessions;
    private final FollowerAcks acks;
    private final Supplier<MetadataImage> image;
    private final Clock clock;
    private final int nodeId;
    private final ReplicationThrottle throttle;

    /**
     * @param readers runs blocking disk reads
     * @param slots a separate quota for followers, which clients cannot exhaust
     * @param image supplies the latest metadata
     * @param nodeId this node
     * @param throttle limits the rate of followers outside the ISR
     * @param servingReplicas whether followers serve consumers, and so need each new high watermark immediately
     */
    public ReplicaFetchHandler(
            ReplicaManager partitions,
            Executor readers,
            Clock clock,
            RandomSource random,
            FetchSessionQuota slots,
            Supplier<MetadataImage> image,
            int nodeId,
            ReplicationThrottle throttle,
            boolean servingReplicas) {
        // The follower chooses the response size, because its own settings limit its memory.
        this.sessions = new FetchSessionManager(
                partitions,
                readers,
                null,
                random,
                slots,
                Integer.MAX_VALUE,
                servingReplicas ? FetcherKind.SERVING_REPLICAS : FetcherKind.REPLICAS);
        this.acks = new FollowerAcks(partitions);
        this.image = image;
        this.clock = clock;
        this.nodeId = nodeId;
        this.throttle = throttle;
    }

    @Override
    public void handle(RequestContext context, FetchRequest request, Consumer<FetchResponse> reply) {
        ErrorCode rejection = check(request);
        if (rejection == ErrorCode.NONE && isFencingProbe(request)) {
            // Responses leave in request order, so queue this one. That also completes the delayed fetch before it.
            ConnectionFetches connection = sessions.of(context);
            connection.enqueue(() -> {
                reply.accept(FetchSessionManager.failed(fencingStatus(request.replicaState())));
                connection.startNext();
            });
            return;
        }
        if (rejection != ErrorCode.NONE) {
            reply.accept(FetchSessionManager.failed(rejection));
            return;
        }
        long now = clock.monotonicNanos();
        ConnectionFetches fetches = sessions.of(context);
        acks.process(fetches.follower(request, now), request, now, context);
        int follower = request.replicaState().replicaId();
        Predicate<Partition> throttled =
                partition -> !throttle.pause(partition.key().id(), follower).isZero();
        fetches.enqueue(
                () -> sessions.handle(context, request, FetchVisibility.REPLICA, throttled, null, fetches, response -> {
                    count(response, follower);
                    reply.accept(response);
                    fetches.startNext();
                }));
    }

    private void count(FetchResponse response, int follower) {
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData partition : topic.partitions()) {
                Records records = partition.records();
                if (records != null && records.sizeInBytes() > 0) {
                    PartitionId id = new PartitionId(topic.topicId(), partition.partitionIndex());
                    throttle.record(id, follower, records.sizeInBytes());
                }
            }
        }
    }

    private static boolean isFencingProbe(FetchRequest request) {
        return request.sessionEpoch() == FetchSessionManager.EPOCH_WITHOUT_SESSION
                && request.topics().isEmpty();
    }

    /** Tells a node that cannot reach the store whether it has been fenced. */
    private ErrorCode fencingStatus(ReplicaState replica) {
        NodeInfo node = image.get().node(replica.replicaId());
        boolean fenced =
                node != null && node.brokerEpoch() == replica.replicaEpoch() && node.state() == NodeState.FENCED;
        return fenced ? ErrorCode.STALE_BROKER_EPOCH : ErrorCode.NONE;
    }

    private ErrorCode check(FetchRequest request) {
        ReplicaState replica = request.replicaState();
        MetadataImage known = image.get();
        if (replica.replicaId() < 0) {
            // Consumers must use a client listener.
            return ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        }
        if (request.clusterId() != null && !request.clusterId().equals(known.clusterId())) {
            return ErrorCode.INCONSISTENT_CLUSTER_ID;
        }
        NodeInfo node = known.node(replica.replicaId());
        if (node == null || node.id() == nodeId) {
            return ErrorCode.BROKER_ID_NOT_REGISTERED;
        }
        // A newer epoch comes from a registration that has not reached this node's metadata yet.
        return replica.replicaEpoch() < node.brokerEpoch() ? ErrorCode.STALE_BROKER_EPOCH : ErrorCode.NONE;
    }
}
