package io.rowlock.net.peer;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.EventLoopScheduler;
import io.rowlock.net.FrameException;
import io.rowlock.net.FrameReader;
import io.rowlock.net.FrameWriter;
import io.rowlock.net.ReceiveBuffer;
import io.rowlock.net.SocketReceiver;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.MalformedMessageException;
import java.io.IOException;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection to another node.
 *
 * <p>Any frame other than the expected response closes the connection, because later bytes cannot be trusted. That
 * covers a wrong correlation id and an oversized, malformed or unsolicited frame. Confined to its event loop, except
 * for the methods of {@link PeerConnection}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // channel events report the outcome of writes and closes
final class TcpPeerConnection extends ChannelInboundHandlerAdapter implements PeerConnection {
    private static final System.Logger LOG = System.getLogger(TcpPeerConnection.class.getName());

    private final Channel channel;
    private final ConnectionResources shared;
    private final String clientId;
    private final String peer;
    private final Scheduler scheduler;
    private final SocketReceiver receiver;
    private final ArrayDeque<InFlightRequest> inFlight = new ArrayDeque<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable PeerUnreachableException reason;
    private int nextCorrelationId;
    private boolean inactive;
    private volatile boolean encrypted;
    private volatile @Nullable Certificate unverified;

    /** @param peer the other node's name in messages */
    TcpPeerConnection(Channel channel, ConnectionResources shared, String clientId, String peer) {
        this.channel = channel;
        this.shared = shared;
        this.clientId = clientId;
        this.peer = peer;
        this.scheduler = new EventLoopScheduler(channel.eventLoop());
        this.receiver = new SocketReceiver(channel, shared, scheduler, this::readResponses, this::reject);
    }

    @Override
    public CompletionStage<ApiMessage> send(ApiKey api, short version, ApiMessage request, Duration limit) {
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        try {
            channel.eventLoop().execute(() -> start(api, version, request, limit, response));
        } catch (RejectedExecutionException loopIsGone) {
            response.completeExceptionally(unreachable("the connection to " + peer + " ended with its event loop"));
        }
        return response;
    }

    private void start(
            ApiKey api, short version, ApiMessage request, Duration limit, CompletableFuture<ApiMessage> response) {
        assert channel.eventLoop().inEventLoop() : "a peer connection is accessed outside its event loop";
        ChannelHandlerContext ctx = context;
        // A closed channel is unwritable before its close event arrives. That must not look like backpressure.
        if (inactive || reason != null || ctx == null || !channel.isActive()) {
            response.completeExceptionally(reason());
            return;
        }
        if (inFlight.size() >= shared.limits().inFlightRequestsMax() || !channel.isWritable()) {
            response.completeExceptionally(new RejectedExecutionException(
                    peer + " has " + inFlight.size() + " requests in flight: no more are sent until it responds"));
            return;
        }
        InFlightRequest sent = new InFlightRequest(api, version, request, nextCorrelationId++, clientId, response);
        try {
            FrameWriter.write(ctx, sent, shared.allocator());
        } catch (RuntimeException e) {
            // Nothing was written, so the connection remains usable.
            response.completeExceptionally(e);
            return;
        }
        inFlight.add(sent);
        sent.setTimeoutTimer(scheduler.schedule(
                limit,
                () -> closeWith(peer + " did not respond to " + sent + " within " + limit.toMillis() + " ms", null)));
        ctx.flush();
    }

    /** Records the outcome of the TLS handshake, before the caller receives this connection. */
    void handshakeCompleted(ClientTls tls) throws SSLPeerUnverifiedException {
        encrypted = true;
        if (tls.verification() == ClientTls.Verification.KEY) {
            unverified = channel.pipeline()
                    .get(SslHandler.class)
                    .engine()
                    .getSession()
                    .getPeerCertificates()[0];
        }
    }

    @Override
    public boolean isEncrypted() {
        return encrypted;
    }

    @Override
    public @Nullable Certificate unverifiedCertificate() {
        return unverified;
    }

    @Override
    public Executor loop() {
        return channel.eventLoop();
    }

    @Override
    public CompletionStage<Void> closed() {
        return closed.minimalCompletionStage();
    }

    @Override
    public void close() {
        channel.close();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        receiver.attach();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        receiver.reader().received((ByteBuf) message);
        readResponses();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        receiver.reader().trim();
        readResponses();
    }

    private void readResponses() {
        try {
            FrameReader reader = receiver.reader();
            while (!inactive && reason == null) {
                ByteBuf frame = reader.next();
                ReceiveBuffer source = reader.current();
                if (frame == null || source == null) {
                    break;
                }
                try {
                    readResponse(frame);
                } finally {
                    frame.release();
                    reader.reclaim(source);
                }
            }
        } catch (FrameException | MalformedMessageException | IndexOutOfBoundsException e) {
            reject(String.valueOf(e.getMessage()));
        }
        if (!inactive) {
            receiver.setReading(reason == null);
        }
    }

    /**
     * The caller keeps only the frame's records. They do not count against the budget, because the caller chose their
     * size.
     */
    private void readResponse(ByteBuf frame) {
        InFlightRequest first = inFlight.peek();
        if (first == null) {
            throw new MalformedMessageException("an unsolicited response of " + frame.readableBytes() + " bytes");
        }
        ApiMessage response = first.read(frame);
        inFlight.poll();
        first.succeed(response);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!(cause instanceof IOException)) {
            shared.log().log(WARNING, () -> "closing the connection to " + peer + " after a failure", cause);
        }
        closeWith("the connection to " + peer + " was lost: " + cause.getMessage(), cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        inactive = true;
        receiver.close();
        PeerUnreachableException why = reason();
        LOG.log(DEBUG, why::getMessage);
        for (InFlightRequest each = inFlight.poll(); each != null; each = inFlight.poll()) {
            each.fail(why);
        }
        closed.complete(null);
        ctx.fireChannelInactive();
    }

    private void reject(String what) {
        if (reason == null) {
            shared.log().log(WARNING, () -> "closing the connection to " + peer + ": " + what);
        }
        closeWith("the connection to " + peer + " was closed: " + what, null);
    }

    /** Closes the channel. Requests in flight fail with this reason when the close event arrives. */
    private void closeWith(String why, @Nullable Throwable cause) {
        assert channel.eventLoop().inEventLoop() : "a peer connection is accessed outside its event loop";
        if (reason == null) {
            reason = new PeerUnreachableException(why, false, cause);
        }
        channel.close();
    }

    private PeerUnreachableException reason() {
        return reason == null ? unreachable("the connection to " + peer + " is closed") : reason;
    }

    private static PeerUnreachableException unreachable(String message) {
        return new PeerUnreachableException(message, false, null);
    }
}
