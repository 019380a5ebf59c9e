package io.rowlock.bench.floor;

import io.netty.buffer.ByteBuf;
import io.rowlock.protocol.Records;
import io.rowlock.protocol.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A partition of a {@link BareBroker}: one file, and the end offset and position of each write. One thread writes, and
 * any thread reads.
 */
final class BareLog implements Closeable {
    /** Whole batches in a file. */
    record FileRange(FileChannel file, long position, int sizeInBytes) implements Records {}

    private final FileChannel file;
    private final List<ByteBuffer> staged = new ArrayList<>();
    private long nextOffset;
    private long nextPosition;

    // Where the log ended after so many writes; guarded by this.
    private long[] offsets = new long[16];
    private long[] positions = new long[16];
    private int writes;

    BareLog(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.READ);
    }

    /** Checks a batch and gives it its offsets; its bytes must stay until the next {@link #write}. */
    void stage(ByteBuf bytes) throws IOException {
        RecordBatch batch = new RecordBatch(bytes);
        if (!batch.hasValidCrc()) {
            throw new IOException("a batch has a wrong checksum");
        }
        batch.setBaseOffset(nextOffset);
        nextOffset = batch.nextOffset();
        staged.add(bytes.nioBuffer());
    }

    /** Writes what is staged, which is at least one batch, and shows it to readers. */
    void write(boolean sync) throws IOException {
        ByteBuffer[] batches = staged.toArray(ByteBuffer[]::new);
        staged.clear();
        while (batches[batches.length - 1].hasRemaining()) {
            nextPosition += file.write(batches);
        }
        if (sync) {
            file.force(false);
        }
        publish();
    }

    private synchronized void publish() {
        if (++writes == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * writes);
            positions = Arrays.copyOf(positions, 2 * writes);
        }
        offsets[writes] = nextOffset;
        positions[writes] = nextPosition;
        notifyAll();
    }

    synchronized long endOffset() {
        return offsets[writes];
    }

    /**
     * Whole writes of about {@code bytesMax}; none if nothing comes within {@code waitMillis}.
     *
     * @param offset 0, or where an earlier read ended
     */
    synchronized FileRange read(long offset, int bytesMax, int waitMillis) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        while (offset == endOffset() && until - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
        }
        int from = Arrays.binarySearch(offsets, 0, writes + 1, offset);
        int to = from;
        while (to < writes && positions[to] - positions[from] < bytesMax) {
            to++;
        }
        return new FileRange(file, positions[from], (int) (positions[to] - positions[from]));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
