package io.rowlock.log.journal;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Encodes the entries that one sync makes durable. {@link JournalReader} decodes them. Not thread-safe.
 *
 * <pre>
 * group:   int32 CRC32C of the rest, int32 length, int64 generation, int8 overlap, int56 sequence, entries,
 *          padding to a whole block
 * append:  int8 1, int64 incarnation, int64 segment base offset, int32 durable position, int32 position,
 *          int32 batches length, int16 name length, partition directory name, batches
 * release: int8 2, int64 incarnation
 * </pre>
 *
 * <p>The overlap is the number of earlier groups that were not durable yet when this one was sealed.
 */
final class GroupBuffer {

    static final int LENGTH_INDEX = 4;
    static final int GENERATION_INDEX = 8;
    static final int SEQUENCE_INDEX = 16;
    static final int SEQUENCE_BITS = 56;
    static final int HEADER_BYTES = 24;
    static final byte APPEND = 1;
    static final byte RELEASE = 2;

    private static final int APPEND_BYTES = 31;
    private static final int RELEASE_BYTES = 9;
    private static final byte[] PADDING = new byte[JournalFile.BLOCK_BYTES];

    private final ByteBuffer buffer;
    private final CRC32C crc = new CRC32C();

    GroupBuffer(int capacity) {
        buffer = JournalFile.allocate(capacity);
        clear();
    }

    void clear() {
        buffer.clear().position(HEADER_BYTES);
    }

    boolean isEmpty() {
        return buffer.position() == HEADER_BYTES;
    }

    int capacity() {
        return buffer.capacity();
    }

    /** The size on disk. */
    int size() {
        return JournalFile.roundUp(buffer.position());
    }

    /** The size on disk after this append and 1 release, which must always fit. */
    int sizeWith(JournaledSegment segment, int batchBytes) {
        return JournalFile.roundUp(
                buffer.position() + APPEND_BYTES + segment.name().length + batchBytes + RELEASE_BYTES);
    }

    void putAppend(JournaledSegment segment, SegmentWrite write) {
        buffer.put(APPEND)
                .putLong(segment.incarnation())
                .putLong(segment.baseOffset())
                .putInt(write.durablePosition())
                .putInt(write.position())
                .putInt(write.bytes())
                .putShort((short) segment.name().length)
                .put(segment.name());
        List<ByteBuf> batches = write.batches();
        for (int i = 0; i < batches.size(); i++) {
            ByteBuf batch = batches.get(i);
            batch.getBytes(batch.readerIndex(), buffer.limit(buffer.position() + batch.readableBytes()));
            buffer.limit(buffer.capacity());
        }
    }

    void putRelease(JournaledSegment segment) {
        buffer.put(RELEASE).putLong(segment.incarnation());
    }

    /** Completes the header, and returns the blocks to write. Call {@link #clear()} before the next entry. */
    ByteBuffer seal(long generation, long sequence, int overlap) {
        int length = buffer.position();
        // The buffer still has records of earlier groups, which may be deleted and wiped by now.
        buffer.put(length, PADDING, 0, JournalFile.roundUp(length) - length);
        buffer.putInt(LENGTH_INDEX, length)
                .putLong(GENERATION_INDEX, generation)
                .putLong(SEQUENCE_INDEX, (long) overlap << SEQUENCE_BITS | sequence);
        crc.reset();
        crc.update(buffer.flip().position(LENGTH_INDEX));
        return buffer.putInt(0, (int) crc.getValue()).position(0).limit(JournalFile.roundUp(length));
    }
}
