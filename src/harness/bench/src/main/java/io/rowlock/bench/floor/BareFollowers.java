package io.rowlock.bench.floor;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Minimal replication: forwards a client's requests unchanged to the other {@link BareBroker}s, and waits for their
 * responses. Not thread-safe.
 */
final class BareFollowers implements Closeable {
    /** The source address by which followers tell a leader from a client. */
    private static final InetSocketAddress LEADER_ADDRESS = new InetSocketAddress("127.0.0.2", 0);

    private final List<SocketChannel> sockets = new ArrayList<>();
    private final ByteBuffer responses = ByteBuffer.allocateDirect(64 << 10);

    /** Connects to {@code others}, unless {@code sender} is a leader itself. */
    BareFollowers(SocketChannel sender, List<InetSocketAddress> others) throws IOException {
        if (sender.socket().getInetAddress().equals(LEADER_ADDRESS.getAddress())) {
            return;
        }
        for (InetSocketAddress other : others) {
            SocketChannel socket = SocketChannel.open().bind(LEADER_ADDRESS);
            sockets.add(socket);
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).connect(other);
        }
    }

    void send(ByteBuffer requests) throws IOException {
        for (SocketChannel socket : sockets) {
            socket.write(requests.duplicate());
        }
    }

    /** @param bytes the size of the leader's responses, which equals that of each follower's */
    void awaitResponses(int bytes) throws IOException {
        for (SocketChannel socket : sockets) {
            for (int left = bytes; left > 0; left -= responses.position()) {
                if (socket.read(responses.clear()) < 0) {
                    throw new EOFException("a follower is gone");
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel socket : sockets) {
            socket.close();
        }
    }
}
