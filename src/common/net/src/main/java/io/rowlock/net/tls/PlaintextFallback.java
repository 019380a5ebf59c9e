package io.rowlock.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;

/**
 * Removes TLS from an accepted connection whose first byte does not start a handshake. It sends itself as an event first, so that
 * later handlers expect no handshake. Confined to the connection's event loop.
 */
public final class PlaintextFallback extends ChannelInboundHandlerAdapter {

    /** A Kafka frame that starts with this byte would have more than 350 MiB. */
    private static final byte HANDSHAKE_RECORD = 22;

    PlaintextFallback() {}

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (bytes.getByte(bytes.readerIndex()) != HANDSHAKE_RECORD) {
            ctx.fireUserEventTriggered(this);
            ctx.pipeline().remove(SslHandler.class);
        }
        ctx.pipeline().remove(this);
        ctx.fireChannelRead(bytes);
    }
}
