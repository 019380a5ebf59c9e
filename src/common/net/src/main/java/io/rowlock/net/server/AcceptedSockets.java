package io.rowlock.net.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.AbstractNioChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends a listener's connections even if their event loops hang. Netty's own close would wait for the loop, and so would the
 * initialization of a new connection. This handler therefore runs on the acceptor's loop. Thread-safe.
 */
@ChannelHandler.Sharable
@SuppressWarnings("FutureReturnValueIgnored") // a channel's close future reports the close
final class AcceptedSockets extends ChannelInboundHandlerAdapter {
    private static final System.Logger LOG = System.getLogger(AcceptedSockets.class.getName());

    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private volatile boolean rejecting;

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel channel = (Channel) accepted;
        if (rejecting) {
            channel.unsafe().closeForcibly();
            return;
        }
        context.fireChannelRead(channel);
        open.add(channel);
        channel.closeFuture().addListener(any -> open.remove(channel));
        if (rejecting) {
            abort(channel);
        }
    }

    void setRejecting(boolean reject) {
        rejecting = reject;
        if (reject) {
            open.forEach(AcceptedSockets::abort);
        }
    }

    /** The client reads the end of the stream at once. The socket itself is closed when its loop runs again. */
    private static void abort(Channel channel) {
        if (channel instanceof AbstractNioChannel nio && nio.unsafe().ch() instanceof SocketChannel socket) {
            try {
                socket.shutdownOutput();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "The connection has ended already", e);
            }
        }
        channel.close();
    }
}
