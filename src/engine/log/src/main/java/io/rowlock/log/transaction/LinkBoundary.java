package io.rowlock.log.transaction;

import io.netty.buffer.ByteBuf;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The content of the control batch that ends the history of a link's source in a log. It clears the producer state, because the
 * source's producer ids mean nothing in this cluster. It has no producer id, and Kafka's clients skip it like any control batch.
 *
 * @param copyId identifies the copy that a promotion ends, or is {@link #GAP}
 * @param copiedEnd the offset at which copying ended. Only abort markers lie between it and the boundary
 * @param offset the offset of the batch
 */
public record LinkBoundary(UUID copyId, long copiedEnd, long offset) {

    /** Marks a boundary that is no promotion. It moves the log end over records that the source has deleted. */
    public static final UUID GAP = new UUID(0, 0);

    private static final short VERSION = 0;

    /** Far above the types that Kafka assigns. */
    private static final short TYPE = 1000;

    private static final int KEY_BYTES = Short.BYTES + Short.BYTES;
    private static final int VALUE_BYTES = Short.BYTES + 3 * Long.BYTES;
    private static final int DECOMPRESSED_BYTES_MAX = 1 << 16;

    /** Whether the header is that of a boundary. */
    public static boolean mayBe(RecordBatch batch) {
        return batch.isControl() && !batch.hasProducerId();
    }

    /**
     * Parses a complete batch. Returns null if it is no boundary.
     *
     * @throws IllegalArgumentException if its records are malformed
     */
    public static @Nullable LinkBoundary of(RecordBatch batch) {
        if (!mayBe(batch)) {
            return null;
        }
        try (RecordReader reader = RecordReader.open(batch, DECOMPRESSED_BYTES_MAX)) {
            return reader.next() ? of(reader.key(), reader.value(), batch.lastOffset()) : null;
        } catch (InvalidRecordsException e) {
            throw new IllegalArgumentException("cannot read the control record in " + batch, e);
        }
    }

    private static @Nullable LinkBoundary of(@Nullable ByteBuf key, @Nullable ByteBuf value, long offset) {
        if (key == null
                || value == null
                || !key.isReadable(KEY_BYTES)
                || !value.isReadable(VALUE_BYTES)
                || key.getShort(key.readerIndex() + Short.BYTES) != TYPE) {
            return null;
        }
        ByteBuf fields = value.slice().skipBytes(Short.BYTES);
        return new LinkBoundary(new UUID(fields.readLong(), fields.readLong()), fields.readLong(), offset);
    }

    /** Builds the batch at its offset, on the heap. */
    public ByteBuf toBatch(int leaderEpoch, long timestampMillis) {
        ByteBuffer key = ByteBuffer.allocate(KEY_BYTES).putShort(VERSION).putShort(TYPE);
        ByteBuffer value = ByteBuffer.allocate(VALUE_BYTES)
                .putShort(VERSION)
                .putLong(copyId.getMostSignificantBits())
                .putLong(copyId.getLeastSignificantBits())
                .putLong(copiedEnd);
        return new RecordBatchBuilder(CompressionType.NONE)
                .baseOffset(offset)
                .leaderEpoch(leaderEpoch)
                .control()
                .add(timestampMillis, key.array(), value.array())
                .build();
    }
}
