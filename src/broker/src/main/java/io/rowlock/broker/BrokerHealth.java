package io.rowlock.broker;

import io.rowlock.broker.cluster.membership.IsrReadiness;
import io.rowlock.broker.replication.PeerReachability;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.ApiVersionsRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What a running broker knows to be wrong with itself: one sentence for people, or null where nothing is. Thread-safe, never blocks. */
public final class BrokerHealth {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::", "[::]");

    private final ThreadWatchdog threads;
    private final PeerReachability reachability;
    private final IsrReadiness catchingUp;
    private final BooleanSupplier fenced;
    private final PeerNetwork network;
    private final List<RunningBroker.Address> listeners;

    /**
     * @param takenForDead whether others serve what this node had, which it cannot get back yet
     * @param network to connect to this node itself
     * @param listeners where clients connect
     */
    BrokerHealth(
            ThreadWatchdog threads,
            PeerReachability reachability,
            IsrReadiness catchingUp,
            BooleanSupplier takenForDead,
            PeerNetwork network,
            List<RunningBroker.Address> listeners) {
        this.threads = threads;
        this.reachability = reachability;
        this.catchingUp = catchingUp;
        this.fenced = takenForDead;
        this.network = network;
        this.listeners = List.copyOf(listeners);
    }

    /** A thread that others wait for has hung for longer than {@code limit}, which only a restart ends. */
    public @Nullable String stuckThread(Duration limit) {
        return threads.stuckThread(limit);
    }

    /** Other nodes have not connected yet, or this node's replicas have not caught up since it registered. */
    public @Nullable String laggingReplicas() {
        String unreachable = reachability.notReadyReason();
        return unreachable != null ? unreachable : catchingUp.notReadyReason();
    }

    /** PostgreSQL is away for this node alone. That it is away for all is nothing wrong here, nor that no other node answers. */
    public @Nullable String isolation() {
        return fenced.getAsBoolean()
                ? "this node does not reach PostgreSQL, and the others have taken it for dead"
                : null;
    }

    /**
     * Clients that connect get no answer. Completes within seconds, unless the event loop hangs on which this node connects to
     * itself; never fails.
     */
    public CompletionStage<@Nullable String> unresponsiveListener() {
        CompletableFuture<@Nullable String> result = CompletableFuture.completedFuture(null);
        for (RunningBroker.Address listener : listeners) {
            result = result.thenCombine(probe(listener), (first, second) -> first == null ? second : first);
        }
        return result;
    }

    private CompletableFuture<@Nullable String> probe(RunningBroker.Address listener) {
        String host = WILDCARD_HOSTS.contains(listener.host()) ? "localhost" : listener.host();
        return network.connect(host, listener.port(), PROBE_TIMEOUT)
                .thenCompose(BrokerHealth::probe)
                .handle((answer, failure) -> failure == null
                        ? null
                        : "the listener " + listener.name() + " does not answer: "
                                + reason(failure).getMessage())
                .toCompletableFuture();
    }

    private static CompletionStage<ApiMessage> probe(PeerConnection connection) {
        return connection
                .send(ApiKey.API_VERSIONS, ApiKey.API_VERSIONS.lowestVersion(), new ApiVersionsRequest(), PROBE_TIMEOUT)
                .whenComplete((answer, failure) -> connection.close());
    }

    private static Throwable reason(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
