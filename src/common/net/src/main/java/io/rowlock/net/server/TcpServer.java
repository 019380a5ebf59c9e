package io.rowlock.net.server;

import static java.lang.System.Logger.Level.WARNING;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.VertxInternals;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.net.tls.TlsAcceptor;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServerOptions;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Listens on one address and spreads the connections over several event loops. Thread-safe.
 *
 * <p>Uses Netty directly, on the event loops of Vert.x. A Vert.x server gives up its event loops before it closes its socket, and
 * logs a stack trace for each connection that arrives in between.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel's close future reports the close
public final class TcpServer {
    /** The interval at which unused memory is reclaimed while connections wait for the budget. */
    private static final long RECLAIM_INTERVAL_MS = 500;

    private final Vertx vertx;
    private final Settings settings;
    private final ConnectionResources shared;
    private final @Nullable TlsAcceptor tls;
    private final Function<ServerConnection, RequestHandler> handlers;
    private final Set<ServerConnection> connections = ConcurrentHashMap.newKeySet();
    private final AcceptedSockets accepted = new AcceptedSockets();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();

    private volatile @Nullable Channel listening;
    private volatile boolean stopping;
    private final AtomicBoolean memoryTimerSet = new AtomicBoolean();
    private final Runnable memoryWatcher = this::scheduleReclaim;

    /**
     * The settings of a listener.
     *
     * @param host a name or address of this machine
     * @param port 0 for any free port
     * @param eventLoops the number of event loops that serve connections
     * @param connectionsMax Kafka's {@code max.connections}, shared by all servers with the same resources. It is read
     *     for each new connection, and connections above it are closed
     * @param backlog the length of the operating system's accept queue
     */
    public record Settings(String host, int port, int eventLoops, IntSupplier connectionsMax, int backlog) {

        /** Uses a fixed connection limit. */
        public Settings(String host, int port, int eventLoops, int connectionsMax, int backlog) {
            this(host, port, eventLoops, () -> connectionsMax, backlog);
        }
    }

    /** @param handlers creates the handler of each new connection, on that connection's event loop */
    public TcpServer(
            Vertx vertx,
            Settings settings,
            ConnectionResources shared,
            Function<ServerConnection, RequestHandler> handlers) {
        this(vertx, settings, shared, null, handlers);
    }

    /** @param tls null for plaintext */
    public TcpServer(
            Vertx vertx,
            Settings settings,
            ConnectionResources shared,
            @Nullable ServerTls tls,
            Function<ServerConnection, RequestHandler> handlers) {
        this.tls = tls == null ? null : new TlsAcceptor(tls, settings.eventLoops());
        this.vertx = vertx;
        this.settings = settings;
        this.shared = shared;
        this.handlers = handlers;
    }

    /** Starts listening. Call it once. Completes with the port, or fails with a {@link ListenException}. */
    public CompletionStage<Integer> start() {
        CompletableFuture<Integer> started = new CompletableFuture<>();
        Future<Channel> binding = VertxInternals.bind(vertx, bootstrap(), settings.host(), settings.port());
        shared.budget().watch(memoryWatcher);
        binding.addListener(done -> {
            if (binding.isSuccess()) {
                Channel channel = binding.getNow();
                listening = channel;
                started.complete(((InetSocketAddress) channel.localAddress()).getPort());
            } else {
                shared.budget().unwatch(memoryWatcher);
                started.completeExceptionally(new ListenException(settings.host(), settings.port(), binding.cause()));
            }
        });
        return started;
    }

    private ServerBootstrap bootstrap() {
        NetServerOptions options = new NetServerOptions()
                .setAcceptBacklog(settings.backlog())
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setReuseAddress(true);
        return VertxInternals.serverBootstrap(vertx, settings.eventLoops(), options)
                .handler(accepted)
                .childOption(ChannelOption.ALLOCATOR, shared.allocator())
                .childHandler(initializer());
    }

    private ChannelInitializer<Channel> initializer() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                connected(channel);
            }
        };
    }

    private void connected(Channel channel) {
        if (stopping) {
            channel.close();
            return;
        }
        int connectionsMax = settings.connectionsMax().getAsInt();
        if (shared.open().incrementAndGet() > connectionsMax) {
            shared.open().decrementAndGet();
            shared.log().log(
                    WARNING,
                    () -> "closing the connection of " + channel.remoteAddress() + ": " + connectionsMax
                            + " are open, which is the limit");
            channel.close();
            return;
        }
        ServerConnection connection = new ServerConnection(channel, shared, handlers);
        connections.add(connection);
        channel.closeFuture().addListener(any -> onClosed(connection));
        if (tls != null) {
            tls.install(channel);
        }
        channel.pipeline().addLast("kafka", connection);
        if (stopping) {
            connection.drain();
        }
    }

    private void onClosed(ServerConnection connection) {
        connections.remove(connection);
        shared.open().decrementAndGet();
        if (stopping && connections.isEmpty()) {
            drained.complete(null);
        }
    }

    private void scheduleReclaim() {
        if (memoryTimerSet.compareAndSet(false, true)) {
            vertx.setTimer(RECLAIM_INTERVAL_MS, any -> reclaimUnusedMemory());
        }
    }

    private void reclaimUnusedMemory() {
        memoryTimerSet.set(false);
        if (!stopping && shared.budget().waiting() > 0) {
            scheduleReclaim();
            connections.forEach(connection -> connection.loop().execute(connection::reclaimUnusedMemory));
        }
    }

    /** Returns the number of open connections. */
    public int connections() {
        return connections.size();
    }

    /** Closes all open connections, even with requests in flight, and keeps listening. */
    public void closeConnections() {
        connections.forEach(ServerConnection::close);
    }

    /** While this is true, the server ends every connection at once, even if its event loop hangs. */
    public void setRejecting(boolean reject) {
        accepted.setRejecting(reject);
    }

    /**
     * Stops accepting connections and requests, and gives the requests in flight until {@code limit} to complete.
     * Completes when all connections are closed and the port is free.
     */
    public CompletionStage<Void> stop(Duration limit) {
        stopping = true;
        for (ServerConnection connection : connections) {
            connection.loop().execute(connection::drain);
        }
        if (connections.isEmpty()) {
            drained.complete(null);
        }
        return drained.copy()
                .completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS)
                .thenCompose(any -> {
                    closeConnections();
                    return tls == null
                            ? closeSocket()
                            : closeSocket().thenRunAsync(tls::close, VertxInternals.internalWorkers(vertx));
                });
    }

    private CompletionStage<Void> closeSocket() {
        shared.budget().unwatch(memoryWatcher);
        Channel channel = listening;
        if (channel == null || !channel.isOpen()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> closed = new CompletableFuture<>();
        channel.close().addListener(result -> {
            @Nullable Throwable cause = result.cause();
            if (cause == null) {
                whenPortIsFree(() -> closed.complete(null));
            } else {
                closed.completeExceptionally(cause);
            }
        });
        return closed;
    }

    /** A closed socket that is registered with a selector is released only at the next select. */
    private void whenPortIsFree(Runnable task) {
        EventLoop acceptor = VertxInternals.acceptorLoop(vertx);
        acceptor.execute(() -> acceptor.schedule(task, 1, TimeUnit.MILLISECONDS));
    }
}
