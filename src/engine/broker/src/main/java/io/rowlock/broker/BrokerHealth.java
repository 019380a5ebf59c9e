package io.rowlock.broker;

import io.rowlock.broker.cluster.membership.IsrReadiness;
import io.rowlock.broker.replication.PeerReachability;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.tls.TlsProbe;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The health checks of a running broker. Each returns a sentence that describes the problem, or null if there is none.
 * Thread-safe and non-blocking.
 */
public final class BrokerHealth {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::", "[::]");

    private final ThreadWatchdog threads;
    private final PeerReachability reachability;
    private final IsrReadiness catchingUp;
    private final BooleanSupplier fenced;
    private final Vertx vertx;
    private final PeerNetwork network;
    private final List<ListenerAddress> listeners;

    /**
     * @param fenced whether this node is fenced and cannot register again yet
     * @param network connects to this node's own listeners
     * @param listeners the client listeners
     */
    BrokerHealth(
            ThreadWatchdog threads,
            PeerReachability reachability,
            IsrReadiness catchingUp,
            BooleanSupplier fenced,
            Vertx vertx,
            PeerNetwork network,
            List<ListenerAddress> listeners) {
        this.threads = threads;
        this.reachability = reachability;
        this.catchingUp = catchingUp;
        this.fenced = fenced;
        this.vertx = vertx;
        this.network = network;
        this.listeners = List.copyOf(listeners);
    }

    /** Reports a critical thread that has hung for longer than {@code limit}. Only a restart helps then. */
    public @Nullable String stuckThread(Duration limit) {
        return threads.stuckThread(limit);
    }

    /** Other nodes have not connected yet, or this node's replicas have not caught up since it registered. */
    public @Nullable String laggingReplicas() {
        String unreachable = reachability.notReadyReason();
        return unreachable != null ? unreachable : catchingUp.notReadyReason();
    }

    /**
     * Reports that this node was fenced because it alone cannot reach PostgreSQL. An outage for all nodes does not
     * count, nor do unreachable peers.
     */
    public @Nullable String isolation() {
        return fenced.getAsBoolean() ? "this node cannot reach PostgreSQL, and the other nodes have fenced it" : null;
    }

    /**
     * Reports a client listener that does not respond. Never fails. Completes within seconds, unless the event loop of
     * the probe's own connection hangs.
     */
    public CompletionStage<@Nullable String> unresponsiveListener() {
        CompletableFuture<@Nullable String> result = CompletableFuture.completedFuture(null);
        for (ListenerAddress listener : listeners) {
            result = result.thenCombine(probe(listener), (first, second) -> first == null ? second : first);
        }
        return result;
    }

    private CompletableFuture<@Nullable String> probe(ListenerAddress listener) {
        String host = WILDCARD_HOSTS.contains(listener.host()) ? "localhost" : listener.host();
        CompletionStage<?> probe = listener.security().protocol().usesTls()
                ? TlsProbe.run(vertx, host, listener.port(), PROBE_TIMEOUT)
                : network.connect(host, listener.port(), PROBE_TIMEOUT).thenCompose(BrokerHealth::probe);
        return probe.handle((response, failure) -> failure == null
                        ? null
                        : "the listener " + listener.name() + " does not respond: "
                                + Stages.cause(failure).getMessage())
                .toCompletableFuture();
    }

    private static CompletionStage<ApiMessage> probe(PeerConnection connection) {
        return connection
                .send(ApiKey.API_VERSIONS, ApiKey.API_VERSIONS.lowestVersion(), new ApiVersionsRequest(), PROBE_TIMEOUT)
                .whenComplete((response, failure) -> connection.close());
    }
}
