package io.rowlock.broker.security.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.security.ClusterSecrets.Stage;
import io.rowlock.broker.cluster.security.ClusterSecrets.Version;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.RotateClusterSecretRequest;
import io.rowlock.protocol.message.RotateClusterSecretResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves RotateClusterSecret. Each request takes at most one step of {@link ClusterSecrets}, and only after every running node has
 * confirmed the previous one. All progress is in the metadata, so any node can continue a rotation.
 *
 * <p>A node that is down needs no confirmation. It reads the metadata of its next registration before it connects to a peer.
 */
public final class RotateClusterSecretHandler
        implements ApiHandler<RotateClusterSecretRequest, RotateClusterSecretResponse> {

    private static final System.Logger LOG = System.getLogger(RotateClusterSecretHandler.class.getName());
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

    private final Supplier<MetadataImage> image;
    private final Supplier<CompletionStage<Void>> catchUp;
    private final MetadataStore store;
    private final MetadataUpdates updates;
    private final PeerRequests peers;
    private final Clock clock;

    /** @param catchUp completes when {@code image} has every committed change */
    public RotateClusterSecretHandler(
            Supplier<MetadataImage> image,
            Supplier<CompletionStage<Void>> catchUp,
            MetadataStore store,
            MetadataUpdates updates,
            PeerRequests peers,
            Clock clock) {
        this.image = image;
        this.catchUp = catchUp;
        this.store = store;
        this.updates = updates;
        this.peers = peers;
        this.clock = clock;
    }

    @Override
    public void handle(
            RequestContext context, RotateClusterSecretRequest request, Consumer<RotateClusterSecretResponse> reply) {
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        catchUp.get().thenCompose(current -> advance(image.get(), request.afterMs())),
                        response -> response,
                        RotateClusterSecretHandler::error)
                .thenAccept(reply);
    }

    private CompletionStage<Committed<RotateClusterSecretResponse>> advance(MetadataImage now, long afterMs) {
        RotateClusterSecretResponse state = describe(now);
        if (state.errorCode() != 0 || afterMs < 0) {
            return unchanged(state, now);
        }
        if (afterMs > state.rotatedAtMs()) {
            String message = "The cluster knows no rotation of " + afterMs + " ms. Start the rotation again.";
            return unchanged(error(ErrorCode.INVALID_REQUEST, message), now);
        }
        ClusterSecrets secrets = now.entries().get(ClusterSecrets.STORED).orElseThrow();
        boolean isLastStage = secrets.version().stage() == Stage.COMPLETE && state.rotatedAtMs() > afterMs;
        return nodesBehind(now, secrets.version()).thenCompose(behind -> {
            if (isLastStage || !behind.isEmpty()) {
                return unchanged(state.setWaitingFor(behind).setDone(behind.isEmpty()), now);
            }
            ClusterSecrets next = secrets.next(ClusterSecret::generate, clock.wallMillis());
            return store.updateEntries(
                    entries -> next.replace(entries, secrets) ? describe(next).setChanged(true) : state);
        });
    }

    private static CompletionStage<Committed<RotateClusterSecretResponse>> unchanged(
            RotateClusterSecretResponse response, MetadataImage now) {
        return CompletableFuture.completedFuture(new Committed<>(response, now.version()));
    }

    private CompletionStage<List<Integer>> nodesBehind(MetadataImage now, Version version) {
        List<Integer> running = now.nodes().stream()
                .filter(NodeInfo::isServing)
                .map(NodeInfo::id)
                .toList();
        return Stages.forEach(
                        running,
                        id -> hasReached(id, version)
                                .thenApply(reached -> reached ? Optional.<Integer>empty() : Optional.of(id)))
                .thenApply(
                        ids -> ids.stream().flatMap(Optional::stream).sorted().toList());
    }

    private CompletionStage<Boolean> hasReached(int nodeId, Version version) {
        return peers.send(
                        nodeId,
                        ApiKey.ROTATE_CLUSTER_SECRET,
                        new RotateClusterSecretRequest(),
                        RotateClusterSecretResponse.class,
                        PEER_TIMEOUT)
                .thenApply(response -> response.errorCode() == 0
                        && !new Version(response.rotatedAtMs(), Stage.valueOf(response.stage())).isBefore(version))
                .exceptionally(failure -> {
                    LOG.log(System.Logger.Level.DEBUG, "Node " + nodeId + " did not confirm the secret", failure);
                    return false;
                });
    }

    /** Returns the state in a node's image, which is also its response to a peer. */
    public static RotateClusterSecretResponse describe(MetadataImage image) {
        return image.entries()
                .get(ClusterSecrets.STORED)
                .map(RotateClusterSecretHandler::describe)
                .orElseGet(() -> error(ErrorCode.INVALID_REQUEST, "This broker has no peers, and no cluster secret."));
    }

    private static RotateClusterSecretResponse describe(ClusterSecrets secrets) {
        return new RotateClusterSecretResponse()
                .setRotatedAtMs(secrets.version().rotatedAtMillis())
                .setStage(secrets.version().stage().name());
    }

    public static RotateClusterSecretResponse error(ErrorCode error, @Nullable String message) {
        return new RotateClusterSecretResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
