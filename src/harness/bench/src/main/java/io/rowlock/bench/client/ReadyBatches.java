package io.rowlock.bench.client;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * A load client that sends the same large batch again and again over plain sockets, with {@code acks=all}. It needs
 * almost no CPU time, so the broker limits the rate. Each connection writes to its partitions in turn.
 */
public final class ReadyBatches {
    public static final int RECORD_BYTES = 100;

    /** Keeps a batch below Kafka's default limit of 1 MiB. */
    public static final int BATCH_RECORDS = 8_000;

    public static final int CONNECTIONS = 4;
    public static final int PARTITIONS = 12;

    /** The limit of a stock producer. */
    private static final int IN_FLIGHT = 5;

    private static final int TIMEOUT_MILLIS = 60_000;

    private final List<ByteBuffer> requests = new ArrayList<>();

    /** Prepares one request for each partition. */
    public ReadyBatches(String topic) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            ByteBuffer request = ManyConnections.request(topic, partition, BATCH_RECORDS, RECORD_BYTES);
            requests.add(
                    ByteBuffer.allocateDirect(request.remaining()).put(request).flip());
        }
    }

    /** Sends {@code batches} on each connection, and returns the seconds until the last acknowledgement. */
    public double send(int port, int batches) {
        return Parallel.seconds(IntStream.range(0, CONNECTIONS)
                .<Callable<Void>>mapToObj(connection -> () -> {
                    sendOn(connection, port, batches);
                    return null;
                })
                .toList());
    }

    private void sendOn(int connection, int port, int batches) throws IOException {
        try (SocketChannel channel =
                SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            channel.socket().setTcpNoDelay(true);
            channel.socket().setSoTimeout(TIMEOUT_MILLIS);
            DataInputStream responses = new DataInputStream(channel.socket().getInputStream());
            int sent = 0;
            for (int acknowledged = 0; acknowledged < batches; acknowledged++) {
                for (; sent < Math.min(batches, acknowledged + IN_FLIGHT); sent++) {
                    ByteBuffer request = requests.get((connection + sent * CONNECTIONS) % PARTITIONS)
                            .rewind();
                    while (request.hasRemaining()) {
                        channel.write(request);
                    }
                }
                ManyConnections.checkAccepted(ByteBuffer.wrap(responses.readNBytes(responses.readInt())));
            }
        }
    }
}
