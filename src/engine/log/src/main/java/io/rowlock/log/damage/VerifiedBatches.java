package io.rowlock.log.damage;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogView;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.log.segment.SegmentDeletedException;
import io.rowlock.ports.TooManyOpenFilesException;
import io.rowlock.protocol.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the intact batches of a segment. The caller holds a reference on its file. Not thread-safe.
 *
 * <p>The checksum omits a batch's offset, length and leader epoch. A wrong length fails the checksum anyway. A wrong offset overlaps a
 * neighbour, and a wrong epoch contradicts the log's leader epochs while its neighbours do not.
 */
public final class VerifiedBatches {
    /** Small enough to stay in the CPU's cache. */
    private static final int WINDOW_BYTES = 64 << 10;

    private static final int SECTOR_BYTES = 512;
    private static final int CHECKSUMMED_INDEX = 21;

    private static final String WRONG_EPOCH = "a batch has another leader epoch than " + LogFiles.EPOCHS + " says";

    private final LogView view;
    private final int segment;
    private final SegmentFile file;
    private final int size;
    private final long endOffset;
    private final byte[] window;
    private final ByteBuf windowBuffer;
    private final RecordBatch header = new RecordBatch(Unpooled.wrappedBuffer(new byte[RecordBatch.HEADER_BYTES]));
    private final CRC32C crc = new CRC32C();
    private int windowStart;
    private int windowEnd;
    private String readFailure = "";
    private int position;
    private int nextPosition;
    private long nextOffset;
    private int confirmedEpoch = -1;
    private @Nullable String problem;

    public VerifiedBatches(LogView view, int segment) {
        this(view, segment, 0, view.segmentSizeInBytes(segment));
    }

    /** @param expectedBytes about how much the caller will read from the position {@code from} on */
    public VerifiedBatches(LogView view, int segment, int from, int expectedBytes) {
        this(view, segment, from, new byte[Math.max(SECTOR_BYTES, Math.min(WINDOW_BYTES, expectedBytes))]);
    }

    /** @param window receives what is read. It has room for a batch's header */
    public VerifiedBatches(LogView view, int segment, int from, byte[] window) {
        this.view = view;
        this.segment = segment;
        this.file = view.segmentFile(segment);
        this.size = view.segmentSizeInBytes(segment);
        this.endOffset = view.segmentEndOffset(segment);
        this.window = window;
        this.windowBuffer = Unpooled.wrappedBuffer(window);
        this.nextPosition = from;
        this.nextOffset = view.segmentBaseOffset(segment);
    }

    /** Whether an I/O error says something about the file, and not about this process. */
    public static boolean indicatesDamage(IOException e) {
        return !(e instanceof ClosedChannelException
                || e instanceof TooManyOpenFilesException
                || e instanceof SegmentDeletedException);
    }

    /** Advances to the next batch. Returns false at the segment's end, and at damage, which {@link #problem} then describes. */
    public boolean next() throws IOException {
        position = nextPosition;
        if (position == size) {
            boolean complete = nextOffset >= endOffset || SegmentGaps.fitsHole(nextOffset, endOffset);
            problem = complete ? null : "the segment ends before the next one begins";
            return false;
        }
        problem = problemAt(position);
        if (problem != null) {
            return false;
        }
        nextPosition = position + header.sizeInBytes();
        nextOffset = header.nextOffset();
        return true;
    }

    /** Whether intact batches lead exactly to that position, and end at or below that offset. */
    public boolean reaches(int endPosition, long offsetMax) throws IOException {
        while (nextPosition < endPosition) {
            if (!next()) {
                return false;
            }
        }
        return nextPosition == endPosition && nextOffset <= offsetMax;
    }

    /** Whether the window is full, and has the bytes from that position on. */
    public boolean isWindowAt(int from) {
        return windowStart == from && windowEnd == from + window.length;
    }

    public @Nullable String problem() {
        return problem;
    }

    /** Whether the {@link #problem} is a failed read, which may succeed later. */
    public boolean isUnreadable() {
        return readFailure.equals(problem);
    }

    public int position() {
        return position;
    }

    public int nextPosition() {
        return nextPosition;
    }

    /** The current batch without its records. */
    public RecordBatch header() {
        return header;
    }

    /** The whole current batch, valid until the next call of {@link #next}. */
    public RecordBatch load() throws IOException {
        RecordBatch batch;
        if (position >= windowStart && nextPosition <= windowEnd) {
            batch = new RecordBatch(windowBuffer, position - windowStart);
        } else {
            byte[] bytes = new byte[nextPosition - position];
            file.read(position, ByteBuffer.wrap(bytes));
            batch = new RecordBatch(Unpooled.wrappedBuffer(bytes));
        }
        if (!ByteBufUtil.equals(batch.buffer(), batch.start(), header.buffer(), 0, RecordBatch.HEADER_BYTES)
                || !batch.hasValidCrc()) {
            throw new CorruptLogException(file.path(), position, "a batch has changed between two reads");
        }
        return batch;
    }

    /** Skips the damage at which {@link #next} has stopped. Returns null if it has stopped at the segment's end. */
    public @Nullable DamagedRange skipDamage() throws IOException {
        if (problem == null) {
            return null;
        }
        long from = nextOffset;
        nextPosition = findIntactBatch();
        nextOffset = nextPosition == size ? endOffset : header.baseOffset();
        if (!file.isIntactUpTo(size)) {
            // A truncation has removed these bytes since the view was taken.
            throw new SegmentDeletedException(file.path());
        }
        return new DamagedRange(from, nextOffset, position, nextPosition - position, problem);
    }

    /** The damage may have reached the offset of the first batch behind it. So that batch counts only if its successor continues it. */
    private int findIntactBatch() throws IOException {
        for (long candidate = searchStart(); candidate <= size - RecordBatch.HEADER_BYTES; candidate++) {
            int at = (int) candidate;
            if (!fill(at, RecordBatch.HEADER_BYTES)) {
                // The steps grow, because each failed read may take long.
                candidate = (candidate + (at - position) / 16) | (SECTOR_BYTES - 1);
            } else if (window[at - windowStart + RecordBatch.MAGIC_INDEX] == RecordBatch.MAGIC
                    && problemAt(at) == null) {
                int after = at + header.sizeInBytes();
                if (baseOffsetAt(after) == header.nextOffset()) {
                    return at;
                }
                if (problemAt(after) == null) {
                    return after;
                }
            }
        }
        return size;
    }

    /** A record's value may look like a batch, so the search skips a damaged batch whose length the next one confirms. */
    private long searchStart() throws IOException {
        if (fill(position, RecordBatch.HEADER_BYTES)) {
            RecordBatch damaged = new RecordBatch(windowBuffer, position - windowStart);
            int bytes = damaged.sizeInBytes();
            long after = damaged.nextOffset();
            if (bytes >= RecordBatch.HEADER_BYTES
                    && bytes <= size - position
                    && after <= endOffset
                    && baseOffsetAt(position + bytes) == after) {
                return (long) position + bytes;
            }
        }
        return position + 1L;
    }

    private @Nullable String problemAt(int at) throws IOException {
        if (!fill(at, RecordBatch.HEADER_BYTES)) {
            return readFailure;
        }
        header.buffer().setBytes(0, window, at - windowStart, RecordBatch.HEADER_BYTES);
        int bytes = header.sizeInBytes();
        if (header.magic() != RecordBatch.MAGIC || bytes < RecordBatch.HEADER_BYTES || bytes > size - at) {
            return "a batch has an invalid header";
        }
        long base = header.baseOffset();
        if (base < nextOffset || header.nextOffset() <= base || header.nextOffset() > endOffset) {
            return "a batch has offsets that are out of order";
        }

        String wrongContent = checksumProblem(at + CHECKSUMMED_INDEX, at + bytes);
        if (wrongContent == null && base > nextOffset && baseOffsetAt(at + bytes) < header.nextOffset()) {
            return "a batch has offsets that overlap the next one";
        }
        return wrongContent == null && !hasEpochOf(view, header) && !isEpochConfirmed(at) ? WRONG_EPOCH : wrongContent;
    }

    private boolean isEpochConfirmed(int at) throws IOException {
        int epoch = header.partitionLeaderEpoch();
        if (epoch < 0
                || (epoch != confirmedEpoch
                        && !NeighbourEpochs.of(view, segment, at, header).confirm(epoch))) {
            return false;
        }
        confirmedEpoch = epoch;
        return true;
    }

    /** Whether intact batches have shown that the log's leader epochs are wrong. */
    public boolean refutesEpochs() {
        return confirmedEpoch >= 0;
    }

    /**
     * Reads from a range that begins with a batch whose only fault is its leader epoch. Returns the first batch that ends at or after
     * the offset, with the epoch corrected. Returns no bytes for other damage.
     */
    public static byte[] readWithCorrectEpoch(LogView view, DamagedRange range, long offset) throws IOException {
        if (!range.problem().equals(WRONG_EPOCH)) {
            return new byte[0];
        }
        int segment = view.segmentIndexOf(range.from());
        try (Closeable retained = view.retainSegment(segment)) {
            VerifiedBatches batches = new VerifiedBatches(view, segment, range.position(), range.bytes());
            batches.nextOffset = range.from();
            while (batches.next() || WRONG_EPOCH.equals(batches.problem)) {
                batches.nextPosition = batches.position + batches.header.sizeInBytes();
                batches.nextOffset = batches.header.nextOffset();
                if (batches.nextOffset > offset) {
                    return batches.loadWithCorrectEpoch();
                }
            }
            return new byte[0];
        }
    }

    private byte[] loadWithCorrectEpoch() throws IOException {
        RecordBatch batch = load();
        if (problem != null) {
            int epoch = view.epochOf(batch.lastOffset());
            if (!NeighbourEpochs.of(view, segment, position, batch).allow(epoch)) {
                throw new IOException(LogFiles.EPOCHS + " is wrong too");
            }
            batch.setPartitionLeaderEpoch(epoch);
        }
        return ByteBufUtil.getBytes(batch.buffer(), batch.start(), batch.sizeInBytes());
    }

    /** Whether the damaged bytes, from {@code skip} on, still have the copy's checksum or all that it covers. */
    public static boolean hasRemainsOf(LogView view, DamagedRange range, long skip, RecordBatch copy)
            throws IOException {
        if (skip + copy.sizeInBytes() > range.bytes()) {
            return false;
        }
        int segment = view.segmentIndexOf(range.from());
        int at = range.position() + (int) skip;
        try (Closeable retained = view.retainSegment(segment)) {
            VerifiedBatches remains = new VerifiedBatches(view, segment, at, copy.sizeInBytes());
            remains.header.buffer().setBytes(0, copy.buffer(), copy.start(), RecordBatch.HEADER_BYTES);
            return remains.fill(at, RecordBatch.HEADER_BYTES)
                    && (new RecordBatch(remains.windowBuffer, 0).crc() == copy.crc()
                            || remains.checksumProblem(at + CHECKSUMMED_INDEX, at + copy.sizeInBytes()) == null);
        }
    }

    /** Whether the batch has the leader epoch that the log has at its offsets, as far as the log knows that. */
    public static boolean hasEpochOf(LogView view, RecordBatch batch) {
        long offset = batch.lastOffset();
        int epoch = offset < view.logStartOffset() || offset >= view.logEndOffset() ? -1 : view.epochOf(offset);
        return epoch < 0 || epoch == batch.partitionLeaderEpoch();
    }

    private @Nullable String checksumProblem(int from, int until) throws IOException {
        crc.reset();
        for (int at = from; at < until; ) {
            if (at == windowEnd && !fill(at, Math.min(window.length, until - at))) {
                return readFailure;
            }
            int length = Math.min(windowEnd, until) - at;
            crc.update(window, at - windowStart, length);
            at += length;
        }
        return crc.getValue() == header.crc() ? null : "a batch fails its CRC check";
    }

    /** Returns {@link Long#MAX_VALUE} if no plausible header is there. */
    private long baseOffsetAt(int at) throws IOException {
        if (at == size) {
            return endOffset;
        }
        if (!fill(at, RecordBatch.HEADER_BYTES)) {
            return Long.MAX_VALUE;
        }
        RecordBatch next = new RecordBatch(windowBuffer, at - windowStart);
        return next.magic() == RecordBatch.MAGIC && next.baseOffset() > nextOffset ? next.baseOffset() : Long.MAX_VALUE;
    }

    /** The second read keeps an unreadable sector from failing the batches before it. */
    private boolean fill(int at, int length) throws IOException {
        return (at >= windowStart && length <= windowEnd - at)
                || read(at, window.length) >= length
                || read(at, length) == length;
    }

    private int read(int at, int length) throws IOException {
        windowStart = at;
        windowEnd = at;
        readFailure = "the file ends early";
        try {
            windowEnd += file.read(at, ByteBuffer.wrap(window, 0, Math.min(length, size - at)));
        } catch (IOException e) {
            if (!indicatesDamage(e)) {
                throw e;
            }
            readFailure = e instanceof NoSuchFileException
                    ? "the file is missing"
                    : "the file is unreadable: " + e.getMessage();
        }
        return windowEnd - at;
    }
}
