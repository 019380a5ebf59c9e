package io.rowlock.log.compaction;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.index.OffsetIndexEntries;
import io.rowlock.log.index.TimeIndexEntries;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.TransactionIndexChecksums;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.protocol.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Writes the batches that compaction keeps into one new segment. The files have the suffix {@code .cleaned}, so
 * recovery never loads them. Not thread-safe.
 */
final class CleanedSegmentWriter implements CleanedBatches, Closeable {

    /** The journal's sync would wait for one sync of the whole segment, and so would every producer. */
    static final int SYNC_INTERVAL_BYTES = 256 << 10;

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    private final int indexIntervalBytes;
    private final int bufferBytes;
    private final DiskFile file;
    private final ByteBuf buffer;
    private final OffsetIndexEntries index = new OffsetIndexEntries();
    private final TimeIndexEntries times = new TimeIndexEntries();

    private TransactionIndexEntries aborted = TransactionIndexEntries.EMPTY;
    private int size;
    private int syncedBytes;
    private int bytesSinceIndexEntry;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private int maxTimestampOffset;

    CleanedSegmentWriter(
            LogEnvironment environment, Path directory, long baseOffset, int indexIntervalBytes, int bufferBytes)
            throws IOException {
        this.environment = environment;
        this.disk = environment.disk();
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.indexIntervalBytes = indexIntervalBytes;
        this.bufferBytes = bufferBytes;
        this.buffer = Unpooled.buffer(bufferBytes);
        this.file = disk.openOrCreate(cleaned(LogFiles.log(directory, baseOffset)));
        file.truncate(0);
    }

    private static Path cleaned(Path path) {
        return LogFiles.withSuffix(path, LogFiles.CLEANED_FILE);
    }

    /** Appends a copy of the batch. Its offsets must follow those of the previous batch. */
    @Override
    public void append(RecordBatch batch) throws IOException {
        int relativeOffset = (int) (batch.lastOffset() - baseOffset);
        if (batch.maxTimestamp() > maxTimestamp) {
            maxTimestamp = batch.maxTimestamp();
            maxTimestampOffset = relativeOffset;
        }
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            index.append(relativeOffset, size);
            times.appendIfLater(maxTimestamp, maxTimestampOffset);
            bytesSinceIndexEntry = 0;
        }
        int batchBytes = batch.sizeInBytes();
        if (buffer.isReadable() && buffer.readableBytes() + batchBytes > bufferBytes) {
            flush();
        }
        buffer.writeBytes(batch.buffer(), batch.start(), batchBytes);
        size += batchBytes;
        bytesSinceIndexEntry += batchBytes;
    }

    /** Indexes the transaction whose abort marker was appended last. */
    @Override
    public void addAborted(AbortedTransaction transaction) {
        aborted = aborted.append(transaction);
    }

    private void flush() throws IOException {
        file.write(size - buffer.readableBytes(), buffer.nioBuffer());
        buffer.clear();
        if (size - syncedBytes >= SYNC_INTERVAL_BYTES) {
            file.sync();
            syncedBytes = size;
        }
    }

    /** The bytes appended so far. */
    @Override
    public int size() {
        return size;
    }

    /** Syncs the data and the indexes. The returned segment still has its temporary file names. */
    Segment finish() throws IOException {
        if (buffer.isReadable()) {
            flush();
        }
        file.sync();
        times.appendIfLater(maxTimestamp, maxTimestampOffset);
        writeIndex(LogFiles.index(directory, baseOffset), index.encode(0));
        writeIndex(LogFiles.timeIndex(directory, baseOffset), times.encode(0));
        Segment segment = Segment.cleaned(environment, directory, baseOffset, size);
        if (aborted.count() > 0) {
            writeIndex(LogFiles.transactionIndex(directory, baseOffset), aborted.encode(0));
            TransactionIndexChecksums checksums = TransactionIndexChecksums.of(aborted);
            writeIndex(LogFiles.transactionChecksums(directory, baseOffset), checksums.encode());
            segment.onTransactionIndexFound(checksums);
        }
        disk.syncDirectory(directory);
        return segment;
    }

    private void writeIndex(Path path, ByteBuffer entries) throws IOException {
        try (DiskFile out = disk.openOrCreate(cleaned(path))) {
            out.truncate(0);
            out.write(0, entries);
            out.sync();
        }
    }

    /** Deletes the files. */
    void discard() throws IOException {
        close();
        delete(disk, directory, baseOffset);
    }

    static void delete(Disk disk, Path directory, long baseOffset) throws IOException {
        disk.deleteIfExists(cleaned(LogFiles.log(directory, baseOffset)));
        disk.deleteIfExists(cleaned(LogFiles.index(directory, baseOffset)));
        disk.deleteIfExists(cleaned(LogFiles.timeIndex(directory, baseOffset)));
        disk.deleteIfExists(cleaned(LogFiles.transactionIndex(directory, baseOffset)));
        disk.deleteIfExists(cleaned(LogFiles.transactionChecksums(directory, baseOffset)));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
