package io.rowlock.broker.replication;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerUnreachableException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The one connection to a leader: opened when it is wanted, and again after it broke, with growing pauses while that fails. */
final class LeaderConnection {

    private static final System.Logger LOG = System.getLogger(LeaderConnection.class.getName());
    /** The listener on which nodes serve each other. */
    private static final String PEER = "peer";

    private final int leader;
    private final FetcherContext context;
    private final Executor tasks;
    private final Runnable connected;
    private final Runnable lost;
    private @Nullable PeerConnection open;
    private boolean connecting;
    private boolean closed;
    /** In a row, since the leader last answered. */
    private int failures;

    private boolean worked;

    /**
     * @param tasks runs everything here, one after the other
     * @param connected told when there is a connection
     * @param lost told when there is none any more
     */
    LeaderConnection(int leader, FetcherContext world, Executor tasks, Runnable connected, Runnable lost) {
        this.leader = leader;
        this.context = world;
        this.tasks = tasks;
        this.connected = connected;
        this.lost = lost;
    }

    @Nullable
    PeerConnection get() {
        return open;
    }

    /** Sees to it that there is a connection, sooner or later: at once unless the last one was of no use. */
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

    /** The leader has answered on it. */
    void worked() {
        if (!worked && failures > 0) {
            LOG.log(INFO, "Fetching from node {0} again", leader);
        }
        worked = true;
        failures = 0;
    }

    private void connect() {
        NodeInfo node = context.image().get().node(leader);
        Endpoint endpoint = node == null ? null : node.endpoints().get(PEER);
        if (endpoint == null) {
            failed("it is not registered with an endpoint named " + PEER);
            return;
        }
        context.network()
                .connect(endpoint.host(), endpoint.port(), context.limits().requestTimeout())
                .whenComplete((connection, failure) -> tasks.execute(() -> {
                    if (connection != null) {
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
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof PeerUnreachableException unreachable && unreachable.refused()) {
            context.peers().onConnectionRefused(leader);
        }
        failed(String.valueOf(cause.getMessage()));
    }

    private void failed(String why) {
        if (++failures == 1) {
            LOG.log(WARNING, "Cannot fetch from node {0}, and tries on: {1}", leader, why);
        }
        connectLater();
    }

    private void connectLater() {
        context.scheduler()
                .schedule(
                        context.backoff(failures),
                        () -> tasks.execute(() -> {
                            if (closed) {
                                connecting = false;
                            } else {
                                connect();
                            }
                        }));
    }

    /** Gives the connection up, if there is one. */
    void disconnect() {
        PeerConnection gone = open;
        if (gone != null) {
            open = null;
            if (!worked) {
                failures++;
            }
            gone.close();
            lost.run();
        }
    }

    /** For good. */
    void close() {
        closed = true;
        disconnect();
    }
}
