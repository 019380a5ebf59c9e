package io.rowlock.broker.replication;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerUnreachableException;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The connection to one leader. Connects on demand, and reconnects with exponential backoff. */
final class LeaderConnection {

    private static final System.Logger LOG = System.getLogger(LeaderConnection.class.getName());
    /** The listener for traffic between nodes. */
    private static final String PEER = NodeInfo.PEER_LISTENER;

    /** Short, so that an address that drops packets is soon resolved again. It allows for one lost SYN. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    /** Shorter outages are not logged, because a node refuses connections for a moment at each start and stop. */
    private static final Duration WARNING_DELAY = Duration.ofSeconds(5);

    private final int leader;
    private final FetcherContext context;
    private final Executor tasks;
    private final Runnable connected;
    private final Runnable lost;
    private @Nullable PeerConnection open;
    private boolean connecting;
    private boolean closed;
    /** The number of consecutive failures since the leader last responded. */
    private int failures;

    private boolean worked;
    /** The leader's broker epoch at the latest connection attempt. */
    private long dialedEpoch = -1;
    /** Incremented to abandon the pending connection attempt or backoff. */
    private int generation;
    /** The time of the first failed attempt since the last connection. */
    private @Nullable Long unreachableSinceNanos;

    private boolean warned;

    /**
     * @param tasks runs all work of this object serially
     * @param connected called when a connection is established
     * @param lost called when the connection has closed
     */
    LeaderConnection(int leader, FetcherContext context, Executor tasks, Runnable connected, Runnable lost) {
        this.leader = leader;
        this.context = context;
        this.tasks = tasks;
        this.connected = connected;
        this.lost = lost;
    }

    @Nullable
    PeerConnection get() {
        return open;
    }

    /** Starts connecting unless that is already done. Backs off first if the last connection got no response. */
    void ensureConnected() {
        if (open == null && !connecting && !closed) {
            connecting = true;
            if (failures == 0) {
                connect();
            } else {
                connectLater();
            }
        }
    }

    /** Records that the leader responded on this connection. */
    void worked() {
        worked = true;
        failures = 0;
    }

    /** Abandons the connection, attempt or backoff that belongs to an earlier registration of the leader. */
    void onRegistered(long brokerEpoch) {
        if (brokerEpoch == dialedEpoch) {
            return;
        }
        boolean wasConnecting = connecting;
        generation++;
        connecting = false;
        failures = 0;
        worked = true;
        unreachableSinceNanos = null;
        disconnect();
        if (wasConnecting) {
            ensureConnected();
        }
    }

    private void connect() {
        NodeInfo node = context.image().get().node(leader);
        Endpoint endpoint = node == null ? null : node.endpoints().get(PEER);
        if (node == null || endpoint == null) {
            failed("it is not registered with an endpoint named " + PEER);
            return;
        }
        dialedEpoch = node.brokerEpoch();
        int startedIn = generation;
        context.network()
                .connect(endpoint.host(), endpoint.port(), CONNECT_TIMEOUT)
                .whenComplete((connection, failure) -> tasks.execute(() -> {
                    if (startedIn != generation) {
                        if (connection != null) {
                            connection.close();
                        }
                    } else if (connection != null) {
                        onConnected(connection);
                    } else {
                        onConnectFailure(failure);
                    }
                }));
    }

    private void onConnected(PeerConnection connection) {
        connecting = false;
        if (closed) {
            connection.close();
            return;
        }
        if (warned) {
            LOG.log(INFO, "Connected to node {0} again", leader);
        }
        warned = false;
        unreachableSinceNanos = null;
        worked = false;
        open = connection;
        context.peers().onConnected(leader);
        connection
                .closed()
                .whenComplete((nothing, failure) -> tasks.execute(() -> {
                    if (open == connection) {
                        disconnect();
                    }
                }));
        connected.run();
    }

    private void onConnectFailure(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof PeerUnreachableException unreachable && unreachable.refused()) {
            context.peers().onConnectionRefused(leader);
        }
        failed(String.valueOf(cause.getMessage()));
    }

    private void failed(String reason) {
        failures++;
        long now = context.clock().monotonicNanos();
        if (unreachableSinceNanos == null) {
            unreachableSinceNanos = now;
        }
        NodeInfo node = context.image().get().node(leader);
        boolean isShuttingDown = node != null && node.state() == NodeState.STOPPING;
        if (!warned && !closed && !isShuttingDown && now - unreachableSinceNanos >= WARNING_DELAY.toNanos()) {
            warned = true;
            LOG.log(WARNING, "Cannot fetch from node {0}: {1}. Retrying.", leader, reason);
        }
        connectLater();
    }

    private void connectLater() {
        int startedIn = generation;
        context.scheduler()
                .schedule(
                        context.backoff(failures),
                        () -> tasks.execute(() -> {
                            if (startedIn == generation && !closed) {
                                connect();
                            }
                        }));
    }

    /** Closes the current connection, if there is one. */
    void disconnect() {
        PeerConnection current = open;
        if (current != null) {
            open = null;
            if (!worked) {
                failures++;
            }
            current.close();
            lost.run();
        }
    }

    /** Closes the connection permanently. */
    void close() {
        closed = true;
        disconnect();
    }
}
