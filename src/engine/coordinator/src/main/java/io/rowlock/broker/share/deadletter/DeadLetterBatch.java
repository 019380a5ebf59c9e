package io.rowlock.broker.share.deadletter;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.broker.share.records.DeadLetter;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes dead letters as one record batch, with Kafka's headers. Not thread-safe. */
final class DeadLetterBatch {
    /** The most that the encoding of a record and its 7 headers adds to their contents. */
    private static final int RECORD_OVERHEAD_MAX = 78;

    private final RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE);
    private final String groupId;
    private final PartitionKey source;
    private final long nowMillis;
    private long room;
    private int count;
    private boolean omitsContent;

    DeadLetterBatch(String groupId, PartitionKey source, int maxBytes, long nowMillis) {
        this.groupId = groupId;
        this.source = source;
        this.nowMillis = nowMillis;
        this.room = (long) maxBytes - RecordBatch.HEADER_BYTES;
    }

    /**
     * Returns false if the batch is full. A first record that is too large is added without its key and value.
     *
     * @param timestamp the original's, or negative if unknown. Without a copy, it tells the original from another record that takes its offset later
     */
    boolean add(DeadLetter letter, long timestamp, @Nullable ByteBuf key, @Nullable ByteBuf value) {
        List<RecordReader.Header> headers = new ArrayList<>(List.of(
                header("topic", source.topic()),
                header("partition", source.index()),
                header("offset", letter.offset()),
                header("group", groupId),
                header("delivery.count", letter.deliveryCount()),
                header(
                        "message",
                        letter.rejected()
                                ? "Offset rejected by client."
                                : "Offset delivery count exceeded the threshold.")));
        RecordReader.Header time = header("timestamp", timestamp);
        long size = RECORD_OVERHEAD_MAX + size(time.key()) + size(time.value());
        for (RecordReader.Header header : headers) {
            size += size(header.key()) + size(header.value());
        }
        long content = size(key) + size(value);
        boolean fits = size + content <= room;
        if (!fits && count > 0) {
            return false;
        }
        if (timestamp >= 0 && (!fits || content == 0)) {
            headers.add(time);
        }
        builder.add(nowMillis, fits ? key : null, fits ? value : null, headers);
        room -= fits ? size + content : size;
        omitsContent |= !fits && content > 0;
        count++;
        return true;
    }

    private static RecordReader.Header header(String name, Object value) {
        return new RecordReader.Header(utf8("__dlq.errors." + name), utf8(value.toString()));
    }

    private static ByteBuf utf8(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    private static long size(@Nullable ByteBuf bytes) {
        return bytes == null ? 0 : bytes.readableBytes();
    }

    /** Whether the first record was added without its key and value. */
    boolean omitsContent() {
        return omitsContent;
    }

    int count() {
        return count;
    }

    ByteBuf build() {
        return builder.build();
    }
}
