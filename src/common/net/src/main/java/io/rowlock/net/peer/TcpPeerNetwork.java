package io.rowlock.net.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.Buffers;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.VertxInternals;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.net.tls.TlsFailures;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemError;
import io.vertx.core.Vertx;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Opens TCP connections to other nodes, spread over Vert.x's event loops. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // the channel's handler sees the close
public final class TcpPeerNetwork implements PeerNetwork {
    /** The memory budget for partially received responses. A larger response is received alone. */
    private static final long RESPONSE_BUDGET_BYTES = 64 << 20;
    /** Keeps a misbehaving peer from flooding the log. */
    private static final int LOG_LINES_MAX = 20;

    private static final Duration LOG_LINES_PERIOD = Duration.ofMinutes(1);

    private final Vertx vertx;
    private final HostNameResolver names;
    private final ConnectionResources shared;
    private final String clientId;

    /**
     * Creates a network with its own limits, so that clients which exhaust the listeners' limits cannot stall
     * replication.
     *
     * @param clock for rate-limiting log lines
     * @param responseBytesMax the largest accepted response
     * @param clientId the client id in requests
     */
    public TcpPeerNetwork(Vertx vertx, Clock clock, int responseBytesMax, String clientId) {
        this(
                vertx,
                new ConnectionResources(
                        ConnectionLimits.defaults().withFrameBytesMax(responseBytesMax),
                        new MemoryBudget(RESPONSE_BUDGET_BYTES),
                        Buffers.pool(1),
                        new BoundedLog(
                                System.getLogger(TcpPeerNetwork.class.getName()),
                                clock,
                                LOG_LINES_MAX,
                                LOG_LINES_PERIOD)),
                clientId);
    }

    /**
     * @param shared the limits on response size, requests in flight and unsent bytes
     * @param clientId the client id in requests
     */
    public TcpPeerNetwork(Vertx vertx, ConnectionResources shared, String clientId) {
        this.vertx = vertx;
        this.names = new HostNameResolver(VertxInternals.internalWorkers(vertx), InetAddress::getAllByName);
        this.shared = shared;
        this.clientId = clientId;
    }

    @Override
    public CompletionStage<PeerConnection> connect(String host, int port, Duration limit) {
        return connect(host, port, null, limit);
    }

    /**
     * Returns a network with the same limits whose connections use TLS. If a handshake is rejected, the cause of the
     * {@link PeerUnreachableException} is an {@link javax.net.ssl.SSLException}. With TLS 1.3, a server rejects the
     * client's certificate only after the connection is established, which fails the first request.
     */
    public PeerNetwork withTls(ClientTls tls) {
        return (host, port, limit) -> connect(host, port, tls, limit);
    }

    private CompletionStage<PeerConnection> connect(String host, int port, @Nullable ClientTls tls, Duration limit) {
        CompletableFuture<PeerConnection> connected = new CompletableFuture<>();
        try {
            open(host, port, tls, limit, connected);
        } catch (RejectedExecutionException loopIsGone) {
            connected.completeExceptionally(new PeerUnreachableException(
                    "no connection to " + host + ":" + port + " while stopping", false, null));
        }
        return connected;
    }

    private void open(
            String host,
            int port,
            @Nullable ClientTls tls,
            Duration limit,
            CompletableFuture<PeerConnection> connected) {
        EventLoop loop = VertxInternals.eventLoop(VertxInternals.newEventLoopContext(vertx));
        ConnectAttempt opening = new ConnectAttempt(host, port, tls, connected);
        ChannelFuture attempt = VertxInternals.clientBootstrap(vertx, loop)
                .resolver(names)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(Integer.MAX_VALUE, limit.toMillis()))
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(opening)
                .connect(InetSocketAddress.createUnresolved(host, port));
        // Netty's connect timeout covers neither name resolution nor the handshake.
        var timer = loop.schedule(
                () -> opening.timedOut(attempt, limit), Math.max(0, limit.toNanos()), TimeUnit.NANOSECONDS);
        connected.whenComplete((connection, failure) -> timer.cancel(false));
        attempt.addListener(any -> opening.done(attempt));
    }

    /** One connection attempt. It installs the handlers before the first byte can arrive. */
    private final class ConnectAttempt extends ChannelInitializer<Channel> {
        private final String host;
        private final int port;
        private final String peer;
        private final @Nullable ClientTls tls;
        private final CompletableFuture<PeerConnection> connected;
        private final CompletableFuture<TcpPeerConnection> connection = new CompletableFuture<>();
        private @Nullable Future<Channel> handshake;

        ConnectAttempt(String host, int port, @Nullable ClientTls tls, CompletableFuture<PeerConnection> connected) {
            this.host = host;
            this.port = port;
            this.peer = host + ":" + port;
            this.tls = tls;
            this.connected = connected;
        }

        @Override
        protected void initChannel(Channel channel) {
            if (tls != null) {
                channel.config().setAllocator(shared.allocator());
                handshake = tls.install(channel, host, port, VertxInternals.internalWorkers(vertx));
            }
            TcpPeerConnection made = new TcpPeerConnection(channel, shared, clientId, peer);
            channel.pipeline().addLast("kafka", made);
            connection.complete(made);
        }

        void done(ChannelFuture attempt) {
            Future<Channel> pending = handshake;
            if (!attempt.isSuccess()) {
                // A channel that was cancelled during name resolution is still open.
                attempt.channel().close();
                Throwable cause = attempt.cause();
                connected.completeExceptionally(new PeerUnreachableException(
                        "no connection to " + peer + ": " + cause.getMessage(), isConnectionRefused(cause), cause));
            } else if (pending == null) {
                succeed();
            } else {
                pending.addListener(any -> handshakeEnded(pending));
            }
        }

        private void handshakeEnded(Future<Channel> ended) {
            if (!ended.isSuccess()) {
                handshakeFailed(ended.cause());
                return;
            }
            try {
                connection.join().handshakeCompleted(Objects.requireNonNull(tls));
                succeed();
            } catch (SSLPeerUnverifiedException e) {
                connection.join().close();
                handshakeFailed(e);
            }
        }

        private void handshakeFailed(Throwable cause) {
            String reason = TlsFailures.describe(cause, "the broker");
            connected.completeExceptionally(new PeerUnreachableException(
                    "the TLS handshake with " + peer + " failed: " + reason, false, cause));
        }

        private void succeed() {
            if (!connected.complete(connection.join())) {
                connection.join().close();
            }
        }

        void timedOut(ChannelFuture attempt, Duration limit) {
            String what = attempt.isSuccess() ? " did not complete the TLS handshake" : " could not be reached";
            if (connected.completeExceptionally(new PeerUnreachableException(
                            peer + what + " within " + limit.toMillis() + " ms", false, null))
                    && !attempt.cancel(false)) {
                attempt.channel().close();
            }
        }
    }

    /** A timeout, and with a native transport any other error, has the same exception class as a refused connection. */
    private boolean isConnectionRefused(Throwable cause) {
        return cause instanceof ConnectException
                && !(cause instanceof ConnectTimeoutException)
                && SystemError.CONNECTION_REFUSED.matches(cause);
    }
}
