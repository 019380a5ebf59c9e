package io.rowlock.net.server;

import static java.lang.System.Logger.Level.WARNING;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.InProcessChannel;
import io.rowlock.net.InProcessListeners;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.AsyncResolveConnectHelper;
import io.vertx.core.net.impl.VertxEventLoopGroup;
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
@SuppressWarnings("FutureReturnValueIgnored") // closing a channel is heard of by its close future
public final class TcpServer {
    /** The interval at which unused memory is reclaimed while connections wait for the budget. */
    private static final long RECLAIM_INTERVAL_MS = 500;

    private final VertxInternal vertx;
    private final Settings settings;
    private final ConnectionResources shared;
    private final Function<ServerConnection, RequestHandler> handlers;
    private final Set<ServerConnection> connections = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    /** 0 until there is one. */
    private volatile int port;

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
        this.vertx = (VertxInternal) vertx;
        this.settings = settings;
        this.shared = shared;
        this.handlers = handlers;
    }

    /** Starts listening. Call it once. Completes with the port, or fails with a {@link ListenException}. */
    public CompletionStage<Integer> start() {
        CompletableFuture<Integer> started = new CompletableFuture<>();
        Future<Channel> binding = AsyncResolveConnectHelper.doBind(
                vertx, SocketAddress.inetSocketAddress(settings.port(), settings.host()), bootstrap());
        shared.budget().watch(memoryWatcher);
        binding.addListener(done -> {
            if (binding.isSuccess()) {
                Channel channel = binding.getNow();
                listening = channel;
                port = ((InetSocketAddress) channel.localAddress()).getPort();
                InProcessListeners.add(settings.host(), port, this);
                started.complete(port);
            } else {
                shared.budget().unwatch(memoryWatcher);
                started.completeExceptionally(new ListenException(settings.host(), settings.port(), binding.cause()));
            }
        });
        return started;
    }

    private ServerBootstrap bootstrap() {
        VertxEventLoopGroup loops = new VertxEventLoopGroup();
        for (int i = 0; i < settings.eventLoops(); i++) {
            loops.addWorker(vertx.getEventLoopGroup().next());
        }
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(vertx.getAcceptorEventLoopGroup(), loops)
                .childOption(ChannelOption.ALLOCATOR, shared.allocator())
                .childHandler(initializer());
        NetServerOptions options = new NetServerOptions()
                .setAcceptBacklog(settings.backlog())
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setReuseAddress(true);
        vertx.transport().configure(options, false, bootstrap);
        return bootstrap;
    }

    private ChannelInitializer<Channel> initializer() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                connected(channel);
            }
        };
    }

    /**
     * A connection from within this process, which counts and is served as any other. Returns the end of whoever asks for it, to be
     * registered with {@code askingLoop}; null if the event loops of this server are gone.
     */
    public @Nullable Channel connect(EventLoop askingLoop) {
        EventLoop loop = vertx.createEventLoopContext().nettyEventLoop();
        if (loop.isShuttingDown()) {
            return null;
        }
        InProcessChannel asking = new InProcessChannel(askingLoop, loop);
        asking.other().pipeline().addLast(initializer());
        loop.register(asking.other());
        return asking;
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
        channel.pipeline().addFirst("kafka", connection);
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

    /**
     * Stops accepting connections and requests, and gives the requests in flight until {@code limit} to complete.
     * Completes when all connections are closed and the port is free.
     */
    public CompletionStage<Void> stop(Duration limit) {
        stopping = true;
        InProcessListeners.remove(settings.host(), port, this);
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
                    return closeSocket();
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
        EventLoop acceptor = vertx.getAcceptorEventLoopGroup().next();
        acceptor.execute(() -> acceptor.schedule(task, 1, TimeUnit.MILLISECONDS));
    }
}
