package io.rowlock.bench.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * A load client that produces over more connections than one machine could run Kafka producers for. Each connection
 * keeps one batch of 15 records of 1 KiB in flight, the size of a default producer's batch. One thread serves all
 * connections.
 */
public final class ManyConnections {
    public static final int RECORD_BYTES = 1_024;
    public static final int BATCH_RECORDS = 15;

    private static final short VERSION = 9;
    private static final int RESPONSE_BYTES = 1_024;

    private static final RequestHeader HEADER = new RequestHeader(ApiKeys.PRODUCE, VERSION, "connections", 1);

    private final ByteBuffer request;
    private int unsent;
    private int unacknowledged;

    private ManyConnections(String topic, int batches) {
        this.request = request(topic);
        this.unsent = batches;
        this.unacknowledged = batches;
    }

    /** @param arguments port of the broker on this machine, topic with one partition, connections, batches in all */
    public static void main(String... arguments) throws IOException {
        int batches = Integer.parseInt(arguments[3]);
        ManyConnections clients = new ManyConnections(arguments[1], batches);
        double seconds = clients.run(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[2]));
        System.out.printf("answered %d batches in %.6f s%n", batches, seconds);
    }

    /** A batch for partition 0, with the length of the request in front. */
    public static ByteBuffer request(String topic) {
        return request(topic, 0, BATCH_RECORDS, RECORD_BYTES);
    }

    static ByteBuffer request(String topic, int partition, int count, int recordBytes) {
        SimpleRecord[] records = IntStream.range(0, count)
                .mapToObj(i -> new SimpleRecord(System.currentTimeMillis(), new byte[recordBytes]))
                .toArray(SimpleRecord[]::new);
        TopicProduceDataCollection topics = new TopicProduceDataCollection();
        topics.add(new TopicProduceData()
                .setName(topic)
                .setPartitionData(List.of(new PartitionProduceData()
                        .setIndex(partition)
                        .setRecords(MemoryRecords.withRecords(Compression.NONE, records)))));
        ByteBuffer body = ProduceRequest.builder(new ProduceRequestData()
                        .setAcks((short) -1)
                        .setTimeoutMs(30_000)
                        .setTopicData(topics))
                .build(VERSION)
                .serializeWithHeader(HEADER);
        return ByteBuffer.allocate(4 + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .flip();
    }

    /** Checks the response to a {@link #request}, without its length. */
    static void checkAccepted(ByteBuffer response) throws IOException {
        AbstractResponse parsed = AbstractResponse.parseResponse(response, HEADER);
        if (!parsed.errorCounts().equals(Map.of(Errors.NONE, 1))) {
            throw new IOException("the broker rejected a batch: " + parsed);
        }
    }

    private static final class Connection {
        private final SocketChannel channel;
        private final ByteBuffer sending;
        private final ByteBuffer received = ByteBuffer.allocate(RESPONSE_BYTES);

        Connection(SocketChannel channel, ByteBuffer request) {
            this.channel = channel;
            this.sending = request.duplicate().position(request.limit());
        }
    }

    private double run(int port, int connections) throws IOException {
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < connections; i++) {
                SocketChannel channel =
                        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                channel.configureBlocking(false);
                channel.register(selector, SelectionKey.OP_WRITE, new Connection(channel, request));
            }
            long begin = System.nanoTime();
            while (unacknowledged > 0) {
                for (SelectionKey key : selector.selectedKeys()) {
                    proceed(key, (Connection) key.attachment());
                }
                selector.selectedKeys().clear();
                if (unacknowledged > 0) {
                    selector.select();
                }
            }
            double seconds = (System.nanoTime() - begin) / 1e9;
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            return seconds;
        }
    }

    private void proceed(SelectionKey key, Connection connection) throws IOException {
        if (key.isReadable() && !readResponse(connection)) {
            return;
        }
        if (!connection.sending.hasRemaining()) {
            if (unsent == 0) {
                key.interestOps(0);
                return;
            }
            unsent--;
            connection.sending.rewind();
        }
        connection.channel.write(connection.sending);
        key.interestOps(connection.sending.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    /** Reads the available bytes, and returns whether the response is complete. */
    private boolean readResponse(Connection connection) throws IOException {
        ByteBuffer received = connection.received;
        if (connection.channel.read(received) < 0) {
            throw new EOFException("the broker closed a connection");
        }
        if (received.position() < 4 || received.position() < 4 + received.getInt(0)) {
            return false;
        }
        checkAccepted(received.flip().position(4));
        received.clear();
        unacknowledged--;
        return true;
    }
}
