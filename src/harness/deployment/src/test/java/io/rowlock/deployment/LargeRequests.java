package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/** Fills a node's direct buffers with concurrent produce requests. All connections send one shared buffer, to spare the test's memory. */
final class LargeRequests {
    private static final short VERSION = 9;
    private static final RequestHeader HEADER = new RequestHeader(ApiKeys.PRODUCE, VERSION, "large", 1);

    private LargeRequests() {}

    /** Creates a topic, and sends one record of this size on each connection. Fails unless the node acknowledges all of them. */
    static void send(int port, int connections, int mebibytes) throws InterruptedException, ExecutionException {
        String topic = "large-" + mebibytes;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
            NewTopic large = new NewTopic(topic, 1, (short) 1).configs(Map.of("max.message.bytes", "104857600"));
            admin.createTopics(List.of(large)).all().get();
        }
        ByteBuffer frame = frame(topic, mebibytes << 20);
        Callable<AbstractResponse> exchange = () -> exchange(port, frame.duplicate());
        ExecutorService threads = Executors.newFixedThreadPool(connections);
        try {
            for (Future<AbstractResponse> response : threads.invokeAll(Collections.nCopies(connections, exchange))) {
                assertThat(response.get().errorCounts()).containsOnlyKeys(Errors.NONE);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static ByteBuffer frame(String topic, int bytes) {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes]));
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(300_000);
        data.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        ByteBuffer request = new ProduceRequest(data, VERSION).serializeWithHeader(HEADER);
        return ByteBuffer.allocateDirect(Integer.BYTES + request.remaining())
                .putInt(request.remaining())
                .put(request)
                .flip();
    }

    private static AbstractResponse exchange(int port, ByteBuffer frame) throws IOException {
        try (SocketChannel channel =
                SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            while (frame.hasRemaining()) {
                channel.write(frame);
            }
            DataInputStream input = new DataInputStream(Channels.newInputStream(channel));
            return AbstractResponse.parseResponse(ByteBuffer.wrap(input.readNBytes(input.readInt())), HEADER);
        }
    }
}
