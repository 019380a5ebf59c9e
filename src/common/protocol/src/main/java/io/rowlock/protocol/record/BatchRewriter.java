package io.rowlock.protocol.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Rebuilds a batch from the records that compaction retains. Offsets, producer, sequences, leader epoch, attributes and
 * codec are preserved, and the records are copied unchanged. Not thread-safe.
 */
public final class BatchRewriter {

    private final RecordBatch source;
    private final CompressionType compression;
    private ByteBuf records = Unpooled.buffer(256);
    private int count;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;

    /** @param source valid, and open as long as this is used */
    public BatchRewriter(RecordBatch source) {
        CompressionType type = source.compressionType();
        if (type == null) {
            throw new IllegalArgumentException("unknown compression type in batch attributes " + source.attributes());
        }
        this.source = source;
        this.compression = type;
    }

    /** Retains the current record of {@code reader}, which must be reading the source batch. */
    public void retain(RecordReader reader) {
        ByteBuf record = reader.bytes();
        Varint.writeInt(records, record.readableBytes());
        records.writeBytes(record);
        maxTimestamp = Math.max(maxTimestamp, reader.timestamp());
        count++;
    }

    /** How many records were kept. */
    public int count() {
        return count;
    }

    /**
     * Builds the batch of the retained records in a new heap buffer.
     *
     * @param deleteHorizon the time in milliseconds after which its tombstones or markers may be removed (KIP-534).
     *     Ignored if the source has one; {@link RecordBatch#NO_TIMESTAMP} sets none
     */
    public ByteBuf build(long deleteHorizon) {
        int attributes = source.attributes();
        long baseTimestamp = source.baseTimestamp();
        if (deleteHorizon != RecordBatch.NO_TIMESTAMP && source.deleteHorizon() == RecordBatch.NO_TIMESTAMP) {
            records = shifted(records, baseTimestamp - deleteHorizon);
            baseTimestamp = deleteHorizon;
            attributes |= RecordBatch.DELETE_HORIZON_BIT;
        }
        long newest = source.timestampType() == TimestampType.LOG_APPEND_TIME ? source.maxTimestamp() : maxTimestamp;
        ByteBuf out = header(source, attributes, baseTimestamp, newest, count, records.readableBytes());
        Compressor.write(compression, records, out);
        return seal(out);
    }

    /** Builds an empty batch that preserves the offsets and sequences of {@code source}, as Kafka does. */
    public static ByteBuf empty(RecordBatch source) {
        int attributes = source.attributes() & ~RecordBatch.COMPRESSION_MASK & ~RecordBatch.DELETE_HORIZON_BIT;
        return seal(header(source, attributes, RecordBatch.NO_TIMESTAMP, source.maxTimestamp(), 0, 0));
    }

    /** Builds a batch without records and without a producer that takes up this many offsets. */
    public static ByteBuf spanning(int offsets, long timestamp) {
        ByteBuf one = new RecordBatchBuilder(CompressionType.NONE)
                .add(timestamp, new byte[0], new byte[0])
                .build();
        return seal(empty(new RecordBatch(one)).setInt(RecordBatch.LAST_OFFSET_DELTA_INDEX, offsets - 1));
    }

    /** The records with timestamps that count from a base that is {@code by} earlier. */
    private static ByteBuf shifted(ByteBuf records, long by) {
        ByteBuf out = Unpooled.buffer(records.readableBytes() + 16);
        ByteBuf body = Unpooled.buffer(64);
        try {
            while (records.isReadable()) {
                ByteBuf record = records.readSlice(Varint.readInt(records));
                body.clear().writeByte(record.readByte());
                Varint.writeLong(body, Varint.readLong(record) + by);
                body.writeBytes(record);
                Varint.writeInt(out, body.readableBytes());
                out.writeBytes(body);
            }
        } catch (InvalidRecordsException e) {
            throw new IllegalStateException("records that were just written cannot be read", e);
        }
        return out;
    }

    private static ByteBuf header(
            RecordBatch source, int attributes, long baseTimestamp, long maxTimestamp, int count, int recordBytes) {
        ByteBuf out = Unpooled.buffer(RecordBatch.HEADER_BYTES + recordBytes);
        out.writeBytes(source.buffer(), source.start(), RecordBatch.HEADER_BYTES);
        out.setShort(RecordBatch.ATTRIBUTES_INDEX, attributes);
        out.setLong(RecordBatch.BASE_TIMESTAMP_INDEX, baseTimestamp);
        out.setLong(RecordBatch.MAX_TIMESTAMP_INDEX, maxTimestamp);
        out.setInt(RecordBatch.COUNT_INDEX, count);
        return out;
    }

    /** Gives a batch that begins at {@code out}'s reader index its length and checksum. */
    static ByteBuf seal(ByteBuf out) {
        out.setInt(RecordBatch.LENGTH_INDEX, out.readableBytes() - RecordBatch.LENGTH_OVERHEAD);
        out.setInt(RecordBatch.CRC_INDEX, (int) new RecordBatch(out).computeCrc());
        return out;
    }
}
