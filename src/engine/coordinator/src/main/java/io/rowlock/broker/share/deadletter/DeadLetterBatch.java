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
    private static final int RECORD_OVERHEAD_MAX = 82;

    /** The same for each header of the original. */
    private static final int HEADER_OVERHEAD_MAX = 10;

    /** Only a single record makes a batch larger than this. */
    private static final int PREFERRED_BYTES_MAX = 16 << 20;

    private static final String HEADER_PREFIX = "__dlq.errors.";

    private final RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE);
    private final String groupId;
    private final PartitionKey source;
    private final long nowMillis;
    private final int maxBytes;
    private long bytes = RecordBatch.HEADER_BYTES;
    private int count;
    private long neededBytes;

    DeadLetterBatch(String groupId, PartitionKey source, int maxBytes, long nowMillis) {
        this.groupId = groupId;
        this.source = source;
        this.nowMillis = nowMillis;
        this.maxBytes = maxBytes;
    }

    /**
     * Returns false if the batch is full. A first record that is too large is added without its key, value and headers.
     *
     * @param timestamp the original's, or negative if unknown. Without a copy, it tells the original from another record that takes its offset later
     */
    boolean add(
            DeadLetter letter,
            long timestamp,
            @Nullable ByteBuf key,
            @Nullable ByteBuf value,
            List<RecordReader.Header> originalHeaders) {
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
        // The original can be a dead letter too.
        List<RecordReader.Header> copied = originalHeaders.stream()
                .filter(header -> !header.key().toString(StandardCharsets.UTF_8).startsWith(HEADER_PREFIX))
                .toList();
        long content = size(key) + size(value);
        for (RecordReader.Header header : copied) {
            content += HEADER_OVERHEAD_MAX + size(header.key()) + size(header.value());
        }
        boolean fits = bytes + size + content <= (count == 0 ? maxBytes : Math.min(maxBytes, PREFERRED_BYTES_MAX));
        if (!fits && count > 0) {
            return false;
        }

        if (timestamp >= 0 && (!fits || size(key) + size(value) == 0)) {
            headers.add(time);
        }
        if (fits) {
            headers.addAll(0, copied);
        }
        builder.add(nowMillis, fits ? key : null, fits ? value : null, headers);
        if (!fits && content > 0) {
            neededBytes = bytes + size + content;
        }
        bytes += fits ? size + content : size;
        count++;
        return true;
    }

    private static RecordReader.Header header(String name, Object value) {
        return new RecordReader.Header(utf8(HEADER_PREFIX + name), utf8(value.toString()));
    }

    private static ByteBuf utf8(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    private static long size(@Nullable ByteBuf buffer) {
        return buffer == null ? 0 : buffer.readableBytes();
    }

    /** Whether the first record was added without its key and value. */
    boolean omitsContent() {
        return neededBytes > 0;
    }

    /** The limit with which that record would have kept them, or 0. */
    long neededBytes() {
        return neededBytes;
    }

    int count() {
        return count;
    }

    ByteBuf build() {
        return builder.build();
    }
}
