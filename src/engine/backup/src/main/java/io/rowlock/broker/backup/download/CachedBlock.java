package io.rowlock.broker.backup.download;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.ReadResult;
import io.rowlock.log.file.BatchFile;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.FileRecords;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A downloaded block in a file, from which fetches are served like from a segment. Thread-safe. */
final class CachedBlock {

    private static final int INDEX_INTERVAL_BYTES = 16 << 10;

    final PartitionId partition;

    /** It serves the offsets from here up to {@link #end}. */
    final long start;

    final long end;
    final int size;

    /** The offsets at which the next blocks begin. The loader may still add some. */
    final List<Long> following;

    private final BatchFile file;
    private final List<AbortedTransaction> aborted;
    private final NavigableMap<Long, Integer> positions = new TreeMap<>();
    private final int lastEpoch;

    /** Writes the file, without a sync. */
    CachedBlock(
            LogEnvironment environment,
            Path path,
            PartitionId partition,
            long start,
            ByteBuf batches,
            ChunkFooter footer,
            List<Long> following)
            throws IOException {
        this.partition = partition;
        this.start = start;
        this.size = batches.readableBytes();
        RecordBatch batch = new RecordBatch(batches, 0);
        for (int at = 0, indexed = -INDEX_INTERVAL_BYTES; at < size; at += batch.sizeInBytes()) {
            batch = new RecordBatch(batches, at);
            if (at - indexed >= INDEX_INTERVAL_BYTES) {
                positions.put(at == 0 ? Long.MIN_VALUE : batch.baseOffset(), at);
                indexed = at;
            }
        }
        this.end = batch.nextOffset();
        this.lastEpoch = batch.partitionLeaderEpoch();
        this.aborted = footer.aborted().stream()
                .filter(each -> each.lastOffset() >= start && each.firstOffset() < end)
                .toList();
        this.following = following;
        try (DiskFile target = environment.disk().openOrCreate(path)) {
            target.write(0, batches.nioBuffer());
        }
        this.file = new BatchFile(environment, path, size);
    }

    /** False if the bucket was truncated within the block since. */
    boolean belongsTo(PartitionIndex index) {
        return end <= index.recordsEnd() && index.epochs().epochOf(end - 1) == lastEpoch;
    }

    /** Returns null if the block was dropped meanwhile. Blocks on the disk. */
    ReadResult.@Nullable FetchSlice read(
            long offset, long localStart, int maxBytes, boolean atLeastOneBatch, boolean committed) throws IOException {
        FileRecords all = file.retain();
        if (all == null) {
            return null;
        }
        try {
            BatchScanner scanner = file.scan(positions.floorEntry(offset).getValue(), INDEX_INTERVAL_BYTES);
            int from = -1;
            int to = -1;
            long next = offset;
            while (scanner.next()) {
                if (scanner.batch().lastOffset() < offset) {
                    continue;
                }
                boolean first = from < 0;
                from = first ? scanner.position() : from;
                boolean fits = scanner.nextPosition() - from <= maxBytes || (first && atLeastOneBatch);
                if (!fits || (!first && scanner.batch().baseOffset() >= localStart)) {
                    break;
                }
                to = scanner.nextPosition();
                next = scanner.batch().nextOffset();
            }
            if (scanner.problem() != null) {
                throw new IOException(file.path() + ": " + scanner.problem());
            }
            if (to < 0) {
                // Callers do not release empty records.
                all.release();
                return new ReadResult.FetchSlice(FileRecords.empty(), true, 0, List.of());
            }
            long until = next;
            return new ReadResult.FetchSlice(
                    all.narrow(from, to),
                    true,
                    ReadResult.FetchSlice.ENOUGH,
                    aborted.stream()
                            .filter(each -> committed && each.lastOffset() >= offset && each.firstOffset() < until)
                            .toList());
        } catch (IOException | RuntimeException e) {
            all.release();
            throw e;
        }
    }

    /** Fetches that are sending from the file can finish. */
    void delete(Disk disk) throws IOException {
        file.retire();
        disk.deleteIfExists(file.path());
    }
}
