package io.rowlock.broker.records.fetch;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.fetch.ReplayPacer;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetch for clients, versions 4 to 18, with incremental sessions (KIP-227) and long polls. A follower serves only
 * consumers that name their rack, because a leader redirects only those (KIP-392). Any other consumer on a follower has
 * stale metadata. Runs on the event loop.
 */
public final class FetchHandler implements ApiHandler<FetchRequest, FetchResponse> {

    private static final byte READ_COMMITTED = 1;

    /** The first version in which a leader can redirect a consumer. */
    private static final int RACK_VERSION = 11;

    private final FetchSessionManager sessions;
    private final Supplier<MetadataImage> image;
    private final int nodeId;
    private final boolean nearestRead;

    /**
     * @param readers runs blocking disk reads
     * @param maxBytes {@code fetch.max.bytes}: the limit for one response, even if the client allows more
     * @param image supplies the latest metadata
     * @param nodeId this node
     * @param nearestRead whether to redirect consumers to a replica in their rack. Consumers that another leader
     *     redirected here are always served, because nodes change this setting one at a time
     */
    public FetchHandler(
            ReplicaManager partitions,
            Executor readers,
            ReplayPacer replays,
            RandomSource random,
            FetchSessionQuota slots,
            int maxBytes,
            Supplier<MetadataImage> image,
            int nodeId,
            boolean nearestRead) {
        this.sessions =
                new FetchSessionManager(partitions, readers, replays, random, slots, maxBytes, FetcherKind.CONSUMERS);
        this.image = image;
        this.nodeId = nodeId;
        this.nearestRead = nearestRead;
    }

    @Override
    public void handle(RequestContext context, FetchRequest request, Consumer<FetchResponse> reply) {
        if (request.replicaId() >= 0 || request.replicaState().replicaId() >= 0) {
            // Replica fetches are allowed only on the peer listener.
            reply.accept(FetchSessionManager.failed(ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
            return;
        }
        FetchVisibility reader = request.isolationLevel() == READ_COMMITTED
                ? FetchVisibility.COMMITTED_CONSUMER
                : FetchVisibility.CONSUMER;
        sessions.handle(
                context, request, reader, any -> false, replicaSelector(context, request), sessions.of(context), reply);
    }

    private @Nullable ReadReplicaSelector replicaSelector(RequestContext context, FetchRequest request) {
        return context.apiVersion() < RACK_VERSION || request.rackId().isEmpty()
                ? null
                : new ReadReplicaSelector(image, nodeId, context.listener(), request.rackId(), nearestRead);
    }
}
