package io.rowlock.broker.gateway;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.wire.GatewayService;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.PeerUnreachableException;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.GatewayRequest;
import io.rowlock.protocol.message.GatewayResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends gateway requests to the peer listeners of other nodes, on connections that replication does not use. Thread-safe. */
public final class RequestForwarder {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RESPONSE_TIMEOUT = GatewayService.TIMEOUT.plusSeconds(5);

    /** All gateways together may use half of the connections of a peer listener. */
    private static final int CONNECTIONS_OF_ALL_NODES = 500;

    private static final int POOL_SIZE_MAX = 64;

    /** If a pool is busy, a Fetch waits up to this long on this node instead of holding a connection. */
    private static final int POLL_DELAY_MS = 250;

    /** @param brokerEpoch the registration that the pool connects to */
    private record Target(long brokerEpoch, ConnectionPool pool) {}

    private final Supplier<MetadataImage> image;
    private final Scheduler scheduler;

    // Guarded by this object's lock.
    private final Map<Integer, Target> targets = new TreeMap<>();
    private @Nullable PeerNetwork network;

    public RequestForwarder(Supplier<MetadataImage> image, Scheduler scheduler) {
        this.image = image;
        this.scheduler = scheduler;
    }

    /** Enables requests to other nodes. A broker without peers never calls it. */
    public synchronized void start(PeerNetwork peers) {
        network = peers;
    }

    CompletionStage<GatewayResponse> send(int nodeId, GatewayRequest request) {
        ConnectionPool pool;
        try {
            pool = pool(nodeId);
        } catch (PeerUnreachableException e) {
            return CompletableFuture.failedFuture(e);
        }
        if (request.fetchMaxWaitMs() == 0 || !pool.isBusy()) {
            return send(pool, request);
        }
        CompletableFuture<Void> waited = new CompletableFuture<>();
        scheduler.schedule(
                Duration.ofMillis(Math.min(POLL_DELAY_MS, request.fetchMaxWaitMs())), () -> waited.complete(null));
        return waited.thenCompose(any -> send(pool, request.setFetchMaxWaitMs(0)));
    }

    private static CompletionStage<GatewayResponse> send(ConnectionPool pool, GatewayRequest request) {
        ApiKey api = ApiKey.GATEWAY;
        return pool.use(connection -> connection.send(api, api.highestStableVersion(), request, RESPONSE_TIMEOUT))
                .thenApply(GatewayResponse.class::cast);
    }

    private synchronized ConnectionPool pool(int nodeId) {
        MetadataImage now = image.get();
        NodeInfo node = now.node(nodeId);
        if (node == null || !node.isServing()) {
            throw unreachable(node == null ? "it is not registered" : "it is down");
        }
        PeerNetwork peers = network;
        Endpoint endpoint = node.endpoints().get("peer");
        if (peers == null || endpoint == null) {
            throw unreachable(peers == null ? "this node has no peer connections" : "it has no peer listener");
        }
        Target known = targets.get(nodeId);
        if (known != null && known.brokerEpoch() == node.brokerEpoch()) {
            return known.pool();
        }
        if (known != null) {
            known.pool().close("it has restarted");
        }
        int size = Math.max(
                2,
                Math.min(POOL_SIZE_MAX, CONNECTIONS_OF_ALL_NODES / now.nodes().size()));
        ConnectionPool pool =
                new ConnectionPool(() -> peers.connect(endpoint.host(), endpoint.port(), CONNECT_TIMEOUT), size);
        targets.put(nodeId, new Target(node.brokerEpoch(), pool));
        return pool;
    }

    private static PeerUnreachableException unreachable(String reason) {
        return new PeerUnreachableException(reason, false, null);
    }

    /** Fails the requests to nodes that are fenced, without waiting for their timeout. Call it when the metadata changes. */
    public synchronized void closeStalePools() {
        MetadataImage now = image.get();
        for (int nodeId : List.copyOf(targets.keySet())) {
            NodeInfo node = now.node(nodeId);
            if (node == null || !node.isServing()) {
                Objects.requireNonNull(targets.remove(nodeId)).pool().close("it is down");
            }
        }
    }

    /** Closes all connections, and fails later requests. */
    public synchronized void close() {
        network = null;
        List.copyOf(targets.values()).forEach(target -> target.pool().close("this node is stopping"));
        targets.clear();
    }
}
