package io.rowlock.log.file;

import io.rowlock.protocol.TransferableRecords;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A range of complete batches in a segment file. Thread-safe.
 *
 * <p>Holds a reference on the file until {@link #release()}, which must be called exactly once. Until then the bytes
 * stay readable, even if the log deletes the segment.
 */
public final class FileRecords implements TransferableRecords {

    private static final FileRecords EMPTY = new FileRecords(null, 0, 0);

    private final @Nullable SegmentFile file;
    private final long position;
    private final int size;
    private volatile byte @Nullable [] loaded;

    /** Takes over one reference on {@code file}. */
    public FileRecords(@Nullable SegmentFile file, long position, int size) {
        this.file = file;
        this.position = position;
        this.size = size;
    }

    public static FileRecords empty() {
        return EMPTY;
    }

    @Override
    public int sizeInBytes() {
        return size;
    }

    /**
     * Sends the bytes starting at {@code from}, which is between 0 and {@link #sizeInBytes()}. Returns the number sent,
     * which can be smaller if a non-blocking target is full.
     *
     * @throws EOFException if the log was truncated meanwhile, so that the bytes are gone or replaced
     */
    @Override
    public long transferTo(long from, WritableByteChannel target) throws IOException {
        long count = size - from;
        if (count <= 0 || file == null) {
            return 0;
        }
        requireIntact(file);
        long sent = file.transferTo(position + from, count, target);
        requireIntact(file);
        if (sent == 0 && file.size() <= position + from) {
            throw truncated();
        }
        return sent;
    }

    /** Returns a scanner over the batches, which reports their positions in the file. These records must not be empty. */
    public BatchScanner batches() {
        return new BatchScanner(
                Objects.requireNonNull(file), (int) position, (int) position + size, BatchScanner.LOOKUP_BUFFER_BYTES);
    }

    /** The position after the last batch, or -1 if the records are not in {@code segment}. */
    public int endPositionIn(SegmentFile segment) {
        return segment == file ? (int) position + size : -1;
    }

    /** Returns the batches between two positions in the file. The result takes over the file reference. */
    public FileRecords narrow(int fromPosition, int toPosition) {
        return new FileRecords(file, fromPosition, toPosition - fromPosition);
    }

    /** Loads the range into the page cache, so that sending it does not block. Blocks on the disk. */
    public void readAhead() throws IOException {
        if (file == null) {
            return;
        }
        for (long done = 0; done < size; ) {
            long read = file.readAhead(position + done, size - done);
            if (read == 0) {
                throw truncated();
            }
            done += read;
        }
    }

    @Override
    public void readInto(int from, ByteBuffer target) throws IOException {
        if (file == null) {
            return;
        }
        int limit = target.limit();
        int length = Math.min(size - from, target.remaining());
        target.limit(target.position() + length);
        try {
            if (file.read(position + from, target) < length) {
                throw truncated();
            }
            requireIntact(file);
        } finally {
            target.limit(limit);
        }
    }

    /** Keeps the batches that a verification has just read, for {@link #readAndRelease}. */
    public void setLoaded(byte[] batches) {
        loaded = batches;
    }

    /** Copies the batches into memory, and releases the file reference. Blocks on the disk. */
    public byte[] readAndRelease() throws IOException {
        try {
            byte[] known = loaded;
            if (known != null && file != null) {
                requireIntact(file);
                return known;
            }
            byte[] bytes = new byte[size];
            readInto(0, ByteBuffer.wrap(bytes));
            return bytes;
        } finally {
            release();
        }
    }

    /** Releases the file reference. */
    @Override
    public void release() {
        if (file == null) {
            return;
        }
        try {
            file.release();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requireIntact(SegmentFile of) throws EOFException {
        if (!of.isIntactUpTo(position + size)) {
            throw truncated();
        }
    }

    private EOFException truncated() {
        return new EOFException("the records at position " + position + " no longer exist: the file was truncated");
    }
}
