package io.rowlock.broker.share.deadletter;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.share.records.DeadLetter;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.FileRecords;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies the timestamps of failed records, and their keys, values and headers if wanted, into their dead letters. Blocks on the disk. */
final class OriginalRecords {
    private static final System.Logger LOG = System.getLogger(OriginalRecords.class.getName());
    private static final long DECOMPRESSED_BYTES_MAX = 128 << 20;

    private final Partition partition;
    private final PartitionView view;
    private final List<DeadLetter> letters;
    private final DeadLetterBatch target;
    private final boolean withContent;
    private boolean full;

    private OriginalRecords(
            Partition partition,
            PartitionView view,
            List<DeadLetter> letters,
            DeadLetterBatch target,
            boolean withContent) {
        this.partition = partition;
        this.view = view;
        this.letters = letters;
        this.target = target;
        this.withContent = withContent;
    }

    /** Adds the first letters, as many as fit. A record that has left the log or cannot be decoded gets only headers. */
    static void copy(
            Partition partition,
            PartitionView view,
            List<DeadLetter> letters,
            DeadLetterBatch target,
            boolean withContent)
            throws IOException {
        OriginalRecords originals = new OriginalRecords(partition, view, letters, target, withContent);
        try {
            while (originals.nextOffset() != Long.MAX_VALUE) {
                originals.copyNextBatch();
            }
        } catch (IOException e) {
            if (withContent) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Dead letters of {0} omit their timestamps: {1}",
                    partition,
                    e.getMessage());
            originals.addMissingUpTo(Long.MAX_VALUE - 1);
        }
    }

    /** The offset of the next letter, or {@link Long#MAX_VALUE} at the end. */
    private long nextOffset() {
        return full || target.count() == letters.size()
                ? Long.MAX_VALUE
                : letters.get(target.count()).offset();
    }

    /** Fails while the bucket's record is not downloaded, so that the letter is not written without it. */
    private FileRecords read(long offset) throws IOException {
        // A new leader's high watermark may trail a record that its predecessor has delivered.
        FetchVisibility visibility = offset < view.highWatermark() ? FetchVisibility.CONSUMER : FetchVisibility.REPLICA;
        PartitionRead read = partition.read(view, visibility, offset, 1, true);
        if (read instanceof PartitionRead.Found found) {
            return found.slice().records();
        }
        if (read instanceof PartitionRead.OutOfRange) {
            return FileRecords.empty();
        }
        throw new IOException("the record at offset " + offset + " has not arrived from the bucket yet");
    }

    private void copyNextBatch() throws IOException {
        long last = nextOffset();
        FileRecords records = read(last);
        if (records.sizeInBytes() > 0) {
            try {
                BatchScanner scanner = records.batches();
                if (scanner.next()) {
                    last = scanner.batch().lastOffset();
                    copyFrom(scanner.load());
                }
            } finally {
                records.release();
            }
        }
        addMissingUpTo(last);
    }

    private void copyFrom(RecordBatch batch) {
        try (RecordReader reader = RecordReader.open(batch, DECOMPRESSED_BYTES_MAX)) {
            while (nextOffset() <= batch.lastOffset() && reader.next()) {
                addMissingUpTo(reader.offset() - 1);
                if (reader.offset() == nextOffset() && withContent) {
                    add(reader.timestamp(), reader.key(), reader.value(), reader.headers());
                } else if (reader.offset() == nextOffset()) {
                    add(reader.timestamp(), null, null, List.of());
                }
            }
        } catch (InvalidRecordsException e) {
            LOG.log(System.Logger.Level.WARNING, "Dead letters omit the records of {0}: {1}", batch, e.getMessage());
        }
    }

    private void addMissingUpTo(long offset) {
        while (nextOffset() <= offset) {
            add(RecordBatch.NO_TIMESTAMP, null, null, List.of());
        }
    }

    private void add(
            long timestamp, @Nullable ByteBuf key, @Nullable ByteBuf value, List<RecordReader.Header> headers) {
        full = !target.add(letters.get(target.count()), timestamp, key, value, headers);
    }
}
