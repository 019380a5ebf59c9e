package io.rowlock.broker;

import io.netty.util.internal.PlatformDependent;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.admin.configs.NodeDescription;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.gateway.GatewayAssembly;
import io.rowlock.broker.security.api.SecurityAssembly;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.broker.wire.ConnectionMetrics;
import io.rowlock.broker.wire.GatewayService;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.Buffers;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.server.TcpServer;
import io.vertx.core.Vertx;
import java.time.Duration;

/** Creates a broker's listeners, which share limits, memory and metrics. */
public final class KafkaListeners {

    private static final int BACKLOG = 1024;
    /** Each peer has 1 connection per API, or 2 until a broken one is detected. Gateways may use half of the limit. */
    public static final int PEER_CONNECTIONS_MAX = 1000;
    /** The memory for requests from peers, separate from that for clients. */
    private static final long PEER_REQUEST_BYTES = 64 << 20;

    /** The journal's buffers, and the unused parts of the buffer pools. */
    private static final long OTHER_DIRECT_BYTES = 96 << 20;

    private final BrokerContext node;
    private final int eventLoops;
    private final Authenticator authenticator;
    private final GatewayService gateway;
    private final NodeDescription description;
    private final ConnectionMetrics metrics;
    private final ConnectionResources connections;
    private final ConnectionResources peerConnections;

    /** @param log the log for client errors */
    public KafkaListeners(
            BrokerContext node,
            int eventLoops,
            SecurityAssembly security,
            GatewayAssembly gateway,
            NodeDescription description,
            ConnectionMetrics metrics,
            BoundedLog log) {
        this.node = node;
        this.eventLoops = eventLoops;
        this.authenticator = security.authenticator();
        this.gateway = gateway.service();
        this.description = description;
        this.metrics = metrics;
        BrokerSettings settings = node.staticSettings();
        this.connections = new ConnectionResources(
                ConnectionLimits.defaults()
                        .withFrameBytesMax(frameBytesMax(settings))
                        .withIdleMax(Duration.ofMillis(Math.max(0, settings.connectionsMaxIdleMs()))),
                new MemoryBudget(requestBytesMax(settings)),
                Buffers.pool(eventLoops),
                log);
        this.peerConnections = new ConnectionResources(
                ConnectionLimits.defaults(), new MemoryBudget(PEER_REQUEST_BYTES), connections.allocator(), log);
    }

    /** One request may overdraw the budget of all requests, and both together must fit into the direct memory. */
    private static int frameBytesMax(BrokerSettings settings) {
        return (int) Math.min(settings.socketRequestMaxBytes(), PlatformDependent.maxDirectMemory() / 3);
    }

    /** In Kafka, -1 means no limit. Here it means half of the direct memory limit, or down to a third if the rest needs the room. */
    private static long requestBytesMax(BrokerSettings settings) {
        long configured = settings.queuedMaxRequestBytes();
        return configured > 0
                ? configured
                : defaultBudget(PlatformDependent.maxDirectMemory(), frameBytesMax(settings));
    }

    static long defaultBudget(long directBytes, long frameBytes) {
        return Math.max(directBytes / 3, Math.min(directBytes / 2, directBytes - frameBytes - OTHER_DIRECT_BYTES));
    }

    /** The memory budget of client requests. */
    public MemoryBudget requestMemory() {
        return connections.budget();
    }

    /** A listener for clients, not started yet. */
    public KafkaListener forClients(Vertx vertx, ListenerAddress address, ApiTable apis) {
        authenticator.enable(address.security().saslMechanisms());
        if (address.security().authenticates()) {
            node.authorizer().alwaysEnforce();
        }
        description.addClientListener(address.name(), address.host(), address.port());
        TcpServer.Settings settings = new TcpServer.Settings(
                address.host(),
                address.port(),
                eventLoops,
                () -> node.settings().get().maxConnections(),
                BACKLOG);
        gateway.open(new GatewayService.Pipeline(
                vertx,
                address.name(),
                apis,
                node.quotas(),
                metrics.requests(),
                node.requestReaders(),
                connections.log()));
        return metrics.register(
                ListenerKind.CLIENT,
                new KafkaListener(
                        vertx,
                        address.name(),
                        ListenerKind.CLIENT,
                        address.security(),
                        authenticator,
                        node.quotas(),
                        settings,
                        connections,
                        apis,
                        metrics.requests(),
                        new AuditLog(node.clock())));
    }

    /** The listener for peers, not started yet. The limits on client connections do not apply to it. */
    public KafkaListener forPeers(Vertx vertx, ListenerAddress address, ApiTable apis) {
        description.addPeerListener(address.name(), address.host(), address.port());
        TcpServer.Settings settings =
                new TcpServer.Settings(address.host(), address.port(), eventLoops, PEER_CONNECTIONS_MAX, BACKLOG);
        return metrics.register(
                ListenerKind.PEER,
                new KafkaListener(
                        vertx,
                        address.name(),
                        ListenerKind.PEER,
                        address.security(),
                        authenticator,
                        null,
                        settings,
                        peerConnections,
                        apis,
                        metrics.requests(),
                        new AuditLog(node.clock())));
    }
}
