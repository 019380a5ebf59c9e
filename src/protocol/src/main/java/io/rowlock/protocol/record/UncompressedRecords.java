package io.rowlock.protocol.record;

import java.nio.ByteBuffer;

/**
 * Walks the records of an uncompressed batch in place, fast enough for an event loop: it reads the lengths and skips keys and
 * values. It only detects that a batch is irregular; {@link RecordStream} says what is wrong with it. Not thread-safe.
 */
final class UncompressedRecords {

    private final ByteBuffer bytes;
    private final int end;
    private int position;
    private int recordEnd;
    private int index;
    private boolean irregular;
    private long timestampDelta;
    private boolean hasKey;

    UncompressedRecords(RecordBatch batch) {
        end = batch.sizeInBytes() - RecordBatch.HEADER_BYTES;
        bytes = batch.buffer()
                .nioBuffer(batch.start() + RecordBatch.HEADER_BYTES, end)
                .slice();
    }

    /** Moves to the next record. False if there is none, if it is malformed, or if its offset delta is not its index. */
    boolean next() {
        recordEnd = end;
        int length = readInt();
        if (length <= 0 || length > end - position) {
            return false;
        }
        recordEnd = position + length;
        position++; // The attributes are unused.
        timestampDelta = readLong();
        irregular |= readInt() != index++;
        hasKey = skipBytes();
        skipBytes();
        int headers = readInt();
        irregular |= headers < 0;
        for (int i = 0; i < headers && !irregular; i++) {
            boolean named = skipBytes();
            skipBytes();
            irregular |= !named;
        }
        return !irregular && position == recordEnd;
    }

    boolean atEnd() {
        return position == end;
    }

    long timestampDelta() {
        return timestampDelta;
    }

    boolean hasKey() {
        return hasKey;
    }

    /** Skips a length and that many bytes. False for null. */
    private boolean skipBytes() {
        int length = readInt();
        if (length < -1 || length > recordEnd - position) {
            irregular = true;
        } else if (length > 0) {
            position += length;
        }
        return length >= 0;
    }

    private int readInt() {
        int value = (int) readVarint(Varint.MAX_INT_BYTES);
        return (value >>> 1) ^ -(value & 1);
    }

    private long readLong() {
        long value = readVarint(Varint.MAX_LONG_BYTES);
        return (value >>> 1) ^ -(value & 1);
    }

    private long readVarint(int maxBytes) {
        long value = 0;
        for (int i = 0; i < maxBytes && position < recordEnd; i++) {
            byte b = bytes.get(position++);
            value |= (long) (b & 0x7f) << (7 * i);
            if (b >= 0) {
                return value;
            }
        }
        irregular = true;
        return 0;
    }
}
