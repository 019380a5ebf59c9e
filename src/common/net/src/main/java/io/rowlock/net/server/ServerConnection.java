package io.rowlock.net.server;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.EventLoopScheduler;
import io.rowlock.net.FrameException;
import io.rowlock.net.FrameReader;
import io.rowlock.net.ReceiveBuffer;
import io.rowlock.net.SocketReceiver;
import io.rowlock.net.tls.PlaintextFallback;
import io.rowlock.net.tls.TlsFailures;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a connection. It dispatches requests as they arrive, and sends responses in request order.
 *
 * <p>Reading pauses at any limit: requests or bytes in flight, unsent responses, or the node's memory budget. Confined
 * to its event loop, except for the methods marked as thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // channel events report the outcome of writes and closes
public final class ServerConnection extends ChannelInboundHandlerAdapter {
    private static final System.Logger LOG = System.getLogger(ServerConnection.class.getName());

    private final ConnectionResources shared;
    private final ConnectionLimits limits;
    private final Channel channel;
    private final SocketReceiver receiver;
    private final FrameReader reader;
    private final Scheduler scheduler;
    private final RequestHandler handler;
    private final ResponseQueue inFlight;
    /** Cancelled at the disconnect, because a timer would keep the connection until it fires. */
    private final List<Scheduler.Timer> muteTimers = new ArrayList<>();

    private @Nullable ChannelHandlerContext context;
    private boolean handshaking;
    private boolean pumping;
    private boolean readingNow;
    private int mutes;
    private boolean draining;
    private boolean closing;
    private boolean closed;
    private long received;
    private @Nullable IdleConnectionMonitor idleWatch;

    /** @param handlers creates the request handler of this connection */
    public ServerConnection(
            Channel channel, ConnectionResources shared, Function<ServerConnection, RequestHandler> handlers) {
        this.channel = channel;
        this.shared = shared;
        this.limits = shared.limits();
        this.scheduler = new EventLoopScheduler(channel.eventLoop());
        this.receiver = new SocketReceiver(channel, shared, scheduler, this::pump, this::reject);
        this.reader = receiver.reader();
        this.inFlight = new ResponseQueue(shared.allocator());
        this.handler = handlers.apply(this);
    }

    /** Returns the client's address, or null if it is unknown. Thread-safe. */
    public @Nullable InetSocketAddress remoteAddress() {
        SocketAddress address = channel.remoteAddress();
        return address instanceof InetSocketAddress inet ? inet : null;
    }

    /** Returns the certificate that this side has presented, or null if the connection has no TLS handshake that shows one. */
    public @Nullable Certificate localCertificate() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        Certificate[] chain = tls == null ? null : tls.engine().getSession().getLocalCertificates();
        return chain == null || chain.length == 0 ? null : chain[0];
    }

    /** Returns the connection's event loop. Thread-safe. */
    public EventLoop loop() {
        return channel.eventLoop();
    }

    /** Returns a scheduler on {@link #loop()}. Thread-safe. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** Returns whether the caller runs on {@link #loop()}. Thread-safe. */
    public boolean inLoop() {
        return channel.eventLoop().inEventLoop();
    }

    /** Accepts no requests for {@code time}, to throttle a client that exceeds its quota. */
    public void mute(Duration time) {
        if (closed) {
            return;
        }
        Scheduler.Timer[] timer = new Scheduler.Timer[1];
        timer[0] = scheduler.schedule(time, () -> {
            muteTimers.remove(timer[0]);
            resume();
        });
        muteTimers.add(timer[0]);
        pause();
    }

    /** Accepts no requests until the matching call of {@link #resume}. */
    public void pause() {
        mutes++;
        pump();
    }

    public void resume() {
        mutes--;
        pump();
    }

    /** Lowers the frame limit until the client has authenticated. {@link Integer#MAX_VALUE} restores it. */
    public void limitFrames(int bytes) {
        reader.limitFrames(bytes);
    }

    /** Controls which memory the connection's frames use. */
    public SocketReceiver receiver() {
        return receiver;
    }

    /** Stops accepting requests, responds to those in flight, and then closes. */
    public void drain() {
        draining = true;
        pump();
        closeIfDrained();
    }

    /** Closes the connection at once. Thread-safe. */
    public void close() {
        channel.close();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        handshaking = ctx.pipeline().get(SslHandler.class) != null;
        inFlight.attach(ctx);
        receiver.attach();
        if (!limits.idleMax().isZero()) {
            idleWatch = new IdleConnectionMonitor(this, channel, limits.idleMax());
            idleWatch.start();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        readingNow = true;
        inFlight.holdFlush();
        received++;
        reader.received((ByteBuf) message);
        pump();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        readingNow = false;
        reader.trim();
        pump();
        inFlight.flushHeld();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        pump();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (!closed) {
            closed = true;
            if (idleWatch != null) {
                idleWatch.stop();
            }
            muteTimers.forEach(Scheduler.Timer::cancel);
            inFlight.drop();
            receiver.close();
            handler.closed();
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof PlaintextFallback) {
            handshaking = false;
            handler.handshakeSkipped();
        } else if (event instanceof SslHandshakeCompletionEvent handshake && handshaking) {
            if (handshake.isSuccess()) {
                handshaking = false;
                handler.handshakeCompleted(
                        ctx.pipeline().get(SslHandler.class).engine().getSession());
            } else {
                handshakeFailed(handshake.cause());
            }
        }
    }

    private void handshakeFailed(Throwable cause) {
        if (!closing) {
            closing = true;
            if (!TlsFailures.isDisconnect(cause)) {
                handler.handshakeFailed(TlsFailures.describe(cause, "the client"));
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (handshaking) {
            handshakeFailed(cause);
            close();
        } else if (cause instanceof IOException) {
            LOG.log(DEBUG, () -> "connection of " + describe() + " lost: " + cause);
            close();
        } else {
            fail(cause);
        }
    }

    /** Dispatches the received requests as far as the limits allow, and then resumes or pauses reading. */
    private void pump() {
        if (pumping || closed) {
            return;
        }
        pumping = true;
        try {
            deliver();
        } catch (FrameException e) {
            reject(String.valueOf(e.getMessage()));
        } finally {
            pumping = false;
        }
        if (!closed) {
            updateReading();
        }
    }

    private void deliver() throws FrameException {
        while (acceptsRequests()) {
            ByteBuf frame = reader.next();
            ReceiveBuffer source = reader.current();
            if (frame == null || source == null) {
                return;
            }
            Exchange exchange = new Exchange(this, source, frame);
            inFlight.add(exchange);
            try {
                handler.handle(exchange);
            } catch (RuntimeException | Error e) {
                if (!exchange.fail(e)) {
                    fail(e);
                }
            } finally {
                exchange.releaseFrame();
            }
        }
    }

    private boolean acceptsRequests() {
        return !closed
                && !closing
                && !draining
                && mutes == 0
                && inFlight.size() < limits.inFlightRequestsMax()
                && channel.isWritable();
    }

    private void updateReading() {
        receiver.setReading(acceptsRequests() && reader.heldBytes() < limits.inFlightBytesMax());
    }

    void reclaim(ReceiveBuffer lender) {
        reader.reclaim(lender);
        if (!pumping && !readingNow && !closed) {
            reader.trim();
        }
    }

    /**
     * Reclaims the memory of requests that only wait for their response. A stalled follower must delay only the
     * producers of its own partitions.
     */
    void reclaimUnusedMemory() {
        if (!closed) {
            inFlight.reclaimUnusedMemory();
            pump();
        }
    }

    /** Called on the event loop when {@code exchange} has completed or failed. */
    void onExchangeEnded(Exchange exchange) {
        if (closed) {
            exchange.releaseResponse();
            return;
        }
        Throwable failure = exchange.failure();
        if (failure != null) {
            fail(failure);
            return;
        }
        try {
            inFlight.sendReady();
        } catch (RuntimeException e) {
            fail(e);
        }
        closeIfDrained();
        pump();
    }

    private void closeIfDrained() {
        if (draining && inFlight.isEmpty() && !closed && context != null) {
            context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void reject(String reason) {
        if (!closed && !closing) {
            closing = true;
            shared.log().log(WARNING, () -> "closing the connection of " + describe() + ": " + reason);
            close();
        }
    }

    private void fail(Throwable cause) {
        if (!closed && !closing) {
            closing = true;
            shared.log().log(WARNING, () -> "closing the connection of " + describe() + " after a failure", cause);
            close();
        }
    }

    /** Counts the reads. */
    long received() {
        return received;
    }

    /** Counts the requests that have no response yet. */
    public int inFlight() {
        return inFlight.size();
    }

    private String describe() {
        return String.valueOf(channel.remoteAddress());
    }
}
