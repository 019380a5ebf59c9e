package io.rowlock.bench.floor;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.Headers;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import io.rowlock.protocol.message.RequestHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Serves one connection of a {@link BareBroker} on one thread. It receives, checksums, writes, optionally syncs and
 * replicates, and responds.
 */
final class BareConnection implements Runnable {
    /** The requests that Kafka's producer keeps in flight, which is the most that one sync can cover. */
    private static final int IN_FLIGHT = 5;

    private static final int REQUEST_BYTES_MAX = 2 << 20;
    private static final long SYNC_DELAY_MILLIS = 2;

    private final BareBroker broker;
    private final SocketChannel socket;
    private final List<InetSocketAddress> others;
    private final boolean syncs;
    private final ByteBuf received = Unpooled.directBuffer(IN_FLIGHT * REQUEST_BYTES_MAX);
    private MessageWriter responses = new MessageWriter(PooledByteBufAllocator.DEFAULT);
    private final Set<BareLog> unwritten = new HashSet<>();
    private int pendingResponses;

    /** Whether more requests are expected at once, so that the sync should wait for them. */
    private boolean delaysSync;

    BareConnection(BareBroker broker, SocketChannel socket, List<InetSocketAddress> others, boolean syncs) {
        this.broker = broker;
        this.socket = socket;
        this.others = others;
        this.syncs = syncs;
    }

    @Override
    public void run() {
        try (socket;
                BareFollowers followers = new BareFollowers(socket, others);
                Selector selector = Selector.open()) {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            while (true) {
                boolean more = selector.select(key -> {}, pendingResponses == 0 ? 0 : SYNC_DELAY_MILLIS) > 0;
                if (more && received.writeBytes(socket, received.writableBytes()) < 0) {
                    return;
                }
                while (hasRequest()) {
                    handle(received.readSlice(received.readInt()));
                }
                if (!delaysSync || !more || pendingResponses >= IN_FLIGHT) {
                    write(followers);
                    sendResponses(selector);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            received.release();
            responses.release();
        }
    }

    private boolean hasRequest() {
        int behindLength = received.readableBytes() - Integer.BYTES;
        return behindLength >= 0 && behindLength >= received.getInt(received.readerIndex());
    }

    private void handle(ByteBuf frame) throws IOException, InterruptedException {
        ApiKey api = requireNonNull(ApiKey.forId(Headers.apiKeyId(frame)));
        RequestHeader header = Headers.readRequestHeader(frame, api);
        short version = header.requestApiVersion();
        ApiMessage request = api.readRequest(frame, version);
        ApiMessage answer = request instanceof ProduceRequest produce
                ? stage(produce.topicData().get(0))
                : broker.respond(api, request);
        delaysSync = syncs && api == ApiKey.PRODUCE && !OpenLoop.CLIENT_ID.equals(header.clientId());
        int start = responses.buffer().writerIndex();
        int before = responses.totalSize();
        responses.writeInt(0);
        Headers.writeResponseHeader(responses, api, version, header.correlationId());
        answer.write(responses, version);
        responses.setInt(start, responses.totalSize() - before - Integer.BYTES);
        pendingResponses++;
    }

    private ProduceResponse stage(ProduceRequest.TopicProduceData topic) throws IOException {
        List<PartitionProduceResponse> partitions = new ArrayList<>();
        for (ProduceRequest.PartitionProduceData partition : topic.partitionData()) {
            BareLog log = broker.log(topic.name(), partition.index());
            log.stage(((BufferRecords) requireNonNull(partition.records())).buffer());
            unwritten.add(log);
            partitions.add(new PartitionProduceResponse().setIndex(partition.index()));
        }
        return new ProduceResponse()
                .setResponses(
                        List.of(new TopicProduceResponse().setName(topic.name()).setPartitionResponses(partitions)));
    }

    private void write(BareFollowers followers) throws IOException {
        followers.send(received.nioBuffer(0, received.readerIndex()));
        for (BareLog log : unwritten) {
            log.write(syncs);
        }
        unwritten.clear();
        received.discardReadBytes();
        followers.awaitResponses(responses.totalSize());
    }

    private void sendResponses(Selector selector) throws IOException {
        for (MessageWriter.Insertion each : responses.insertions()) {
            sendUpTo(each.position());
            send((BareLog.FileRange) each.records(), selector);
        }
        sendUpTo(responses.buffer().writerIndex());
        responses.release();
        responses = new MessageWriter(PooledByteBufAllocator.DEFAULT);
        pendingResponses = 0;
    }

    private void sendUpTo(int index) throws IOException {
        ByteBuf out = responses.buffer();
        while (out.readerIndex() < index) {
            out.readBytes(socket, index - out.readerIndex());
        }
    }

    private void send(BareLog.FileRange records, Selector selector) throws IOException {
        for (long sent = 0; sent < records.sizeInBytes(); ) {
            sent += records.file().transferTo(records.position() + sent, records.sizeInBytes() - sent, socket);
            if (sent < records.sizeInBytes()) {
                socket.keyFor(selector).interestOps(SelectionKey.OP_WRITE);
                selector.select(key -> key.interestOps(SelectionKey.OP_READ));
            }
        }
    }
}
