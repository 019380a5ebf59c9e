package io.rowlock.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.FileRegion;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One end of a connection within this process. To its handlers it is a socket: it reads into their buffers, and only when they
 * ask; it writes no more than the other end takes; and it closes when the other one has, after the last byte. So what holds
 * over TCP holds here. (Netty's {@code LocalChannel} hands over the very buffers, and any number of them.) Each end is confined
 * to its event loop, as every channel.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public // the channel tells by its events how closing went
final class InProcessChannel extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    /** There is no port where there is no socket. */
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final ChannelConfig config = new DefaultChannelConfig(this) {
        @Override
        protected void autoReadCleared() {
            readWanted = false;
        }
    };
    private final Runnable closeWithLoop = this::closeNow;
    private final EventLoop loop;
    private final InProcessChannel other;
    private final BytePipe incoming;
    private final BytePipe outgoing;
    private final AtomicBoolean readDue = new AtomicBoolean();
    private boolean readWanted;
    /** Whether this end has more to write than the pipe had room for. */
    private volatile boolean writeWaits;

    private volatile boolean closed;

    /** Both ends of a new connection, to be registered with these event loops and no others; this is the one on {@code loop}. */
    public InProcessChannel(EventLoop loop, EventLoop othersLoop) {
        super(null);
        this.loop = loop;
        this.incoming = new BytePipe();
        this.outgoing = new BytePipe();
        this.other = new InProcessChannel(this, othersLoop);
    }

    private InProcessChannel(InProcessChannel other, EventLoop loop) {
        super(null);
        this.loop = loop;
        this.incoming = other.outgoing;
        this.outgoing = other.incoming;
        this.other = other;
    }

    /** The end on the other event loop. */
    public InProcessChannel other() {
        return other;
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                safeSetFailure(
                        promise, new UnsupportedOperationException("both ends are connected from the beginning"));
            }
        };
    }

    @Override
    protected boolean isCompatible(EventLoop any) {
        return any == loop && any instanceof SingleThreadEventExecutor;
    }

    /** An event loop that ends closes its sockets by itself, and knows nothing of others. */
    @Override
    protected void doRegister() {
        ((SingleThreadEventExecutor) loop).addShutdownHook(closeWithLoop);
    }

    @Override
    protected void doDeregister() {
        ((SingleThreadEventExecutor) loop).removeShutdownHook(closeWithLoop);
    }

    @Override
    protected void doBeginRead() {
        readWanted = true;
        if (incoming.isReadable()) {
            readSoon();
        }
    }

    /** Any thread. */
    private void readSoon() {
        if (readDue.compareAndSet(false, true)) {
            inLoop(this::read0);
        }
    }

    private void inLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException loopIsGone) {
            // This end went with it, and has said so by its pipes.
        }
    }

    private void read0() {
        readDue.set(false);
        if (!readWanted || closed || !incoming.isReadable()) {
            return;
        }
        var handle = unsafe().recvBufAllocHandle();
        handle.reset(config);
        Throwable failure = null;
        try {
            do {
                ByteBuf buffer = handle.allocate(config.getAllocator());
                handle.attemptedBytesRead(buffer.writableBytes());
                handle.lastBytesRead(incoming.read(buffer));
                if (handle.lastBytesRead() <= 0) {
                    buffer.release();
                    break;
                }
                handle.incMessagesRead(1);
                readWanted = false;
                pipeline().fireChannelRead(buffer);
            } while (!closed && handle.continueReading());
        } catch (RuntimeException | Error e) {
            // There was no memory to read into. Nobody would ask again, so the connection ends, as a socket's does.
            failure = e;
        }
        if (other.writeWaits) {
            other.writeWaits = false;
            other.inLoop(other.unsafe()::flush);
        }
        handle.readComplete();
        pipeline().fireChannelReadComplete();
        if (failure != null) {
            pipeline().fireExceptionCaught(failure);
        }
        if (failure != null || handle.lastBytesRead() < 0) {
            closeNow();
        }
    }

    private void closeNow() {
        unsafe().close(voidPromise());
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer pending) throws IOException {
        boolean all;
        try {
            all = writeAll(pending);
        } catch (RuntimeException | Error e) {
            // After anything else Netty closes the sending half alone, which is not to be had here.
            throw new IOException(e);
        }
        other.readSoon();
        if (!all) {
            writeWaits = true;
            // The other end may have read all of it before it could know.
            if (!outgoing.isFull()) {
                inLoop(unsafe()::flush);
            }
        }
    }

    private boolean writeAll(ChannelOutboundBuffer pending) throws IOException {
        if (outgoing.isAbandoned()) {
            // As the system does: what still is to be read goes first, and behind it stands the end.
            while (pending.remove()) {}
            return true;
        }
        for (Object next = pending.current(); next != null; next = pending.current()) {
            boolean whole = next instanceof FileRegion region ? write(region, pending) : write((ByteBuf) next, pending);
            if (!whole) {
                return false;
            }
            pending.remove();
        }
        return true;
    }

    private boolean write(ByteBuf bytes, ChannelOutboundBuffer pending) {
        int most = Math.min(bytes.readableBytes(), BytePipe.CAPACITY);
        int taken = outgoing.write(bytes.nioBuffer(bytes.readerIndex(), most));
        bytes.skipBytes(taken);
        pending.progress(taken);
        return !bytes.isReadable();
    }

    private boolean write(FileRegion region, ChannelOutboundBuffer pending) throws IOException {
        if (!outgoing.isFull()) {
            pending.progress(region.transferTo(outgoing, region.transferred()));
        }
        return region.transferred() >= region.count();
    }

    @Override
    protected void doClose() {
        closed = true;
        outgoing.close();
        incoming.abandon();
        other.readSoon();
        other.inLoop(other.unsafe()::flush);
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress any) {
        throw new UnsupportedOperationException("there is no address to bind to");
    }

    @Override
    protected SocketAddress localAddress0() {
        return HERE;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return HERE;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public boolean isActive() {
        return !closed;
    }
}
