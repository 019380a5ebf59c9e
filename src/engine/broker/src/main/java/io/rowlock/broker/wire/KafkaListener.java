package io.rowlock.broker.wire;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.quota.QuotaManager;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.server.TcpServer;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** An address at which this node serves the Kafka protocol. Thread-safe. */
public final class KafkaListener {
    private final TcpServer server;
    private final PendingLogins pendingLogins;
    private final PeerLogins peerLogins = new PeerLogins();

    /**
     * @param name as in the configuration, such as {@code client}
     * @param authenticator required if the listener uses SASL, or is for peers
     * @param quotas null if none apply
     * @param apis the served APIs, of which this listener uses those for {@code kind}
     * @param metrics shared by all listeners of the node
     */
    public KafkaListener(
            Vertx vertx,
            String name,
            ListenerKind kind,
            ListenerSecurity security,
            @Nullable Authenticator authenticator,
            @Nullable QuotaManager quotas,
            TcpServer.Settings settings,
            ConnectionResources shared,
            ApiTable apis,
            RequestMetrics metrics,
            AuditLog audit) {
        PendingLogins pending =
                new PendingLogins(kind == ListenerKind.PEER ? PendingLogins.MAX_PEERS : PendingLogins.MAX_CLIENTS);
        this.pendingLogins = pending;
        this.server = new TcpServer(vertx, settings, shared, security.tls(), connection -> {
            ClientConnection client = new ClientConnection(
                    connection,
                    name,
                    kind,
                    security,
                    authenticator,
                    quotas,
                    pending,
                    peerLogins,
                    apis,
                    metrics,
                    shared.log());
            return security.tls() == null ? client : new TlsAuthentication(connection, client, kind, audit);
        });
    }

    /**
     * Starts to listen; to be called once. Completes with the port, or exceptionally with an {@link
     * io.rowlock.net.server.ListenException} that says in one sentence why not.
     */
    public CompletionStage<Integer> start() {
        return server.start();
    }

    /** How many connections are open. */
    public int connections() {
        return server.connections();
    }

    /** The number of nodes connected to a peer listener. A node that needs no login has only 1 connection. */
    public int connectedNodes() {
        return Math.max(0, connections() - pendingLogins.size() - peerLogins.repeated());
    }

    /** See {@link TcpServer#closeConnections}. */
    public void closeConnections() {
        server.closeConnections();
    }

    /** See {@link TcpServer#setRejecting}. */
    public void setRejecting(boolean reject) {
        server.setRejecting(reject);
    }

    /**
     * Stops accepting connections and requests, and waits up to {@code limit} for the responses in flight. Completes
     * when all connections are closed and the port is free.
     */
    public CompletionStage<Void> stop(Duration limit) {
        return server.stop(limit);
    }
}
