package io.rowlock.broker.api.fetch;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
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
 * Fetch for the followers of this node's partitions, in the versions that carry a replica's broker epoch (KIP-903). Each
 * offset asked for acknowledges what lies before it, which is taken note of as soon as the request arrives. A request of
 * the same connection that comes meanwhile ends the wait of the one before: so a follower that has something to
 * acknowledge says it at once. A partition of which a follower was sent records, or told that something is wrong, is left
 * alone until it is named anew. A request that names nothing, and is of no session, asks whether its sender still counts as a
 * member. Runs on the event loop.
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
     * @param readers runs what reads from disk and so may block
     * @param slots for sessions of replicas alone, so that no client takes them
     * @param image the newest
     * @param nodeId this node
     * @param throttle bounds what followers copy that are not in sync
     * @param servingReplicas whether followers serve consumers, and so are told at once how much they may show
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
        // How much an answer may hold is the follower's to say: its own settings bound what it has in memory.
        this.sessions = new FetchSessionManager(
                partitions,
                readers,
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
        ErrorCode refusal = check(request);
        if (refusal == ErrorCode.NONE && isFencingProbe(request)) {
            // In its turn, which ends the wait of the fetch before: answers leave in the order of requests.
            ConnectionFetches turns = sessions.of(context);
            turns.enqueue(() -> {
                reply.accept(FetchSessionManager.failed(fencingStatus(request.replicaState())));
                turns.startNext();
            });
            return;
        }
        if (refusal != ErrorCode.NONE) {
            reply.accept(FetchSessionManager.failed(refusal));
            return;
        }
        long now = clock.monotonicNanos();
        ConnectionFetches fetches = sessions.of(context);
        acks.process(fetches.follower(request, now), request, now, context);
        int follower = request.replicaState().replicaId();
        Predicate<Partition> held =
                partition -> !throttle.pause(partition.key().id(), follower).isZero();
        fetches.enqueue(
                () -> sessions.handle(context, request, FetchVisibility.REPLICA, held, null, fetches, answer -> {
                    count(answer, follower);
                    reply.accept(answer);
                    fetches.startNext();
                }));
    }

    private void count(FetchResponse answer, int follower) {
        for (FetchableTopicResponse topic : answer.responses()) {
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

    /** What a node hears that cannot ask the store whether others have deposed it. */
    private ErrorCode fencingStatus(ReplicaState replica) {
        NodeInfo node = image.get().node(replica.replicaId());
        boolean deposed =
                node != null && node.brokerEpoch() == replica.replicaEpoch() && node.state() == NodeState.FENCED;
        return deposed ? ErrorCode.STALE_BROKER_EPOCH : ErrorCode.NONE;
    }

    private ErrorCode check(FetchRequest request) {
        ReplicaState replica = request.replicaState();
        MetadataImage known = image.get();
        if (replica.replicaId() < 0) {
            // Consumers have listeners of their own.
            return ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        }
        if (request.clusterId() != null && !request.clusterId().equals(known.clusterId())) {
            return ErrorCode.INCONSISTENT_CLUSTER_ID;
        }
        NodeInfo node = known.node(replica.replicaId());
        if (node == null || node.id() == nodeId) {
            return ErrorCode.BROKER_ID_NOT_REGISTERED;
        }
        // One that is newer than what is known here comes from a registration that this node will hear of.
        return replica.replicaEpoch() < node.brokerEpoch() ? ErrorCode.STALE_BROKER_EPOCH : ErrorCode.NONE;
    }
}
