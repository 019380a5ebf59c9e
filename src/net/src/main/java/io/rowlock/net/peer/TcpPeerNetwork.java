package io.rowlock.net.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.Buffers;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.InProcessListeners;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.server.TcpServer;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemErrors;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Connections to other nodes over TCP, spread over Vert.x's event loops. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that closes is heard of by its handler
public final class TcpPeerNetwork implements PeerNetwork {
    /** What half-received answers may take together; a longer one is received alone. */
    private static final long RESPONSE_BUDGET_BYTES = 64 << 20;
    /** A peer that behaves strangely must not fill the log. */
    private static final int LOG_LINES_MAX = 20;

    private static final Duration LOG_LINES_PERIOD = Duration.ofMinutes(1);

    private final VertxInternal vertx;
    private final HostNameResolver names;
    private final ConnectionResources shared;
    private final String clientId;
    private final boolean inProcess;
    private final SystemErrors errors = SystemErrors.load();

    /**
     * With bounds apart from those of the connections that others open to this node, so that clients who use theirs up
     * hinder no replication.
     *
     * @param clock for bounds on log lines
     * @param answerBytesMax the longest answer that is taken
     * @param clientId what this node calls itself in requests
     */
    public TcpPeerNetwork(Vertx vertx, Clock clock, int answerBytesMax, String clientId) {
        this(
                vertx,
                new ConnectionResources(
                        ConnectionLimits.defaults().withFrameBytesMax(answerBytesMax),
                        new MemoryBudget(RESPONSE_BUDGET_BYTES),
                        Buffers.pool(1),
                        new BoundedLog(
                                System.getLogger(TcpPeerNetwork.class.getName()),
                                clock,
                                LOG_LINES_MAX,
                                LOG_LINES_PERIOD)),
                clientId,
                false);
    }

    /**
     * @param shared bounds: of an answer, of requests without an answer, of what has not been sent
     * @param clientId what this node calls itself in requests
     * @param inProcess whether connections to a {@link TcpServer} of this process and class loader do without a socket; all else
     *     about them is the same
     */
    public TcpPeerNetwork(Vertx vertx, ConnectionResources shared, String clientId, boolean inProcess) {
        this.vertx = (VertxInternal) vertx;
        this.names = new HostNameResolver(this.vertx.getInternalWorkerPool().executor(), InetAddress::getAllByName);
        this.shared = shared;
        this.clientId = clientId;
        this.inProcess = inProcess;
    }

    @Override
    public CompletionStage<PeerConnection> connect(String host, int port, Duration limit) {
        CompletableFuture<PeerConnection> connected = new CompletableFuture<>();
        try {
            open(host, port, limit, connected);
        } catch (RejectedExecutionException loopIsGone) {
            connected.completeExceptionally(new PeerUnreachableException(
                    "no connection to " + host + ":" + port + " while stopping", false, null));
        }
        return connected;
    }

    private void open(String host, int port, Duration limit, CompletableFuture<PeerConnection> connected) {
        EventLoop loop = vertx.createEventLoopContext().nettyEventLoop();
        ConnectAttempt opening = new ConnectAttempt(host + ":" + port);
        TcpServer here = inProcess ? InProcessListeners.at(host, port) : null;
        Channel end = here == null ? null : here.connect(loop);
        if (end != null) {
            end.pipeline().addLast(opening);
            loop.register(end).addListener(registered -> opening.done((ChannelFuture) registered, connected));
            return;
        }
        ChannelFuture attempt = new Bootstrap()
                .group(loop)
                .channelFactory(vertx.transport().channelFactory(false))
                .resolver(names)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(Integer.MAX_VALUE, limit.toMillis()))
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(opening)
                .connect(InetSocketAddress.createUnresolved(host, port));
        // The resolution of the name takes its time, too.
        var timer = loop.schedule(
                () -> {
                    if (connected.completeExceptionally(new PeerUnreachableException(
                            opening.peer + " could not be reached within " + limit.toMillis() + " ms", false, null))) {
                        attempt.cancel(false);
                    }
                },
                Math.max(0, limit.toNanos()),
                TimeUnit.NANOSECONDS);
        attempt.addListener(any -> {
            timer.cancel(false);
            opening.done(attempt, connected);
        });
    }

    /** One attempt. The handler is there before the first byte can arrive. */
    private final class ConnectAttempt extends ChannelInitializer<Channel> {
        private final String peer;
        private final CompletableFuture<TcpPeerConnection> connection = new CompletableFuture<>();

        ConnectAttempt(String peer) {
            this.peer = peer;
        }

        @Override
        protected void initChannel(Channel channel) {
            TcpPeerConnection made = new TcpPeerConnection(channel, shared, clientId, peer);
            channel.pipeline().addLast("kafka", made);
            connection.complete(made);
        }

        void done(ChannelFuture attempt, CompletableFuture<PeerConnection> connected) {
            if (!attempt.isSuccess()) {
                // One that was cancelled while its host's name was looked up is still open.
                attempt.channel().close();
                Throwable cause = attempt.cause();
                connected.completeExceptionally(new PeerUnreachableException(
                        "no connection to " + peer + ": " + cause.getMessage(), isConnectionRefused(cause), cause));
            } else if (!connected.complete(connection.join())) {
                attempt.channel().close();
            }
        }
    }

    /** A timeout, and with a native transport any other error, has the same exception class as a refusal. */
    private boolean isConnectionRefused(Throwable cause) {
        return cause instanceof ConnectException
                && !(cause instanceof ConnectTimeoutException)
                && errors.is(SystemErrors.Kind.CONNECTION_REFUSED, cause);
    }
}
