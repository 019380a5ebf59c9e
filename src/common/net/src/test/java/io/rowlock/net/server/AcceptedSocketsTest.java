package io.rowlock.net.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AcceptedSocketsTest {
    private static final int GREETING = 7;

    @Test
    void connectionsOfAHungEventLoopEndAndNewOnesAreRejected() throws Exception {
        EventLoopGroup acceptor = new NioEventLoopGroup(1);
        EventLoopGroup loop = new NioEventLoopGroup(1);
        Semaphore disk = new Semaphore(0);
        AcceptedSockets accepted = new AcceptedSockets();
        try {
            Channel server = listen(acceptor, loop, accepted);
            try (Socket served = connect(server)) {
                assertThat(served.getInputStream().read()).isEqualTo(GREETING);
                loop.execute(disk::acquireUninterruptibly);
                try (Socket waiting = connect(server)) {
                    accepted.setRejecting(true);

                    assertThat(served.getInputStream().read()).isEqualTo(-1);
                    assertThat(waiting.getInputStream().read()).isEqualTo(-1);
                }
            }
            try (Socket rejected = connect(server)) {
                assertThat(rejected.getInputStream().read()).isEqualTo(-1);
            }

            disk.release();
            accepted.setRejecting(false);
            try (Socket again = connect(server)) {
                assertThat(again.getInputStream().read()).isEqualTo(GREETING);
            }
        } finally {
            disk.release();
            acceptor.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }

    private static Channel listen(EventLoopGroup acceptor, EventLoopGroup loop, AcceptedSockets accepted)
            throws InterruptedException {
        return new ServerBootstrap()
                .group(acceptor, loop)
                .channel(NioServerSocketChannel.class)
                .handler(accepted)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        var unused =
                                channel.writeAndFlush(channel.alloc().buffer().writeByte(GREETING));
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
    }

    private static Socket connect(Channel server) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), ((InetSocketAddress) server.localAddress()).getPort());
        socket.setSoTimeout(60_000);
        return socket;
    }
}
