package io.rowlock.log.recovery;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.TransactionIndexChecksums;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.TooManyOpenFilesException;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The segment files that a log's directory has when it is opened. */
final class SegmentListing {

    private static final System.Logger LOG = System.getLogger(SegmentListing.class.getName());

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path directory;
    /** The base offsets of the segments that have a transaction index, or its checksums. */
    private final Set<Long> transactionIndexes = new HashSet<>();

    SegmentListing(LogEnvironment environment, Path directory) {
        this.environment = environment;
        this.disk = environment.disk();
        this.directory = directory;
    }

    /** Returns the base offsets in ascending order, and deletes leftovers. Call it first. */
    List<Long> segmentBases(List<String> names) throws IOException {
        List<Long> bases = new ArrayList<>();
        for (String name : names) {
            long base = LogFiles.offsetOf(name, LogFiles.LOG);
            if (base >= 0) {
                bases.add(base);
            }
            long indexed = transactionIndexOf(name);
            if (indexed >= 0) {
                transactionIndexes.add(indexed);
            }
        }
        bases.sort(null);
        Set<Long> present = new HashSet<>(bases);
        transactionIndexes.retainAll(present);
        for (String name : names) {
            if (isLeftover(name, present)) {
                disk.deleteIfExists(directory.resolve(name));
            }
        }
        return bases;
    }

    private static long transactionIndexOf(String name) {
        return Math.max(
                LogFiles.offsetOf(name, LogFiles.TRANSACTION_INDEX),
                LogFiles.offsetOf(name, LogFiles.TRANSACTION_CHECKSUMS));
    }

    /** Whether the file is temporary, marked as deleted, or an index without a segment. */
    private static boolean isLeftover(String name, Set<Long> bases) {
        long index = LogFiles.offsetOf(name, LogFiles.INDEX);
        long times = LogFiles.offsetOf(name, LogFiles.TIME_INDEX);
        long transactions = transactionIndexOf(name);
        return name.endsWith(".tmp")
                || name.endsWith(LogFiles.DELETED_FILE)
                || (index >= 0 && !bases.contains(index))
                || (times >= 0 && !bases.contains(times))
                || (transactions >= 0 && !bases.contains(transactions));
    }

    /**
     * Returns the first batch's base offset, or -1 if it is unreadable. In a replica of a compacted log it can be above
     * the first segment's base offset.
     */
    long firstBatchOffset(List<Long> bases) throws IOException {
        for (long base : bases) {
            try (DiskFile file = disk.openForRead(LogFiles.log(directory, base))) {
                int size = (int) Math.min(Integer.MAX_VALUE, file.size());
                BatchScanner scanner = new BatchScanner(file, 0, size, RecordBatch.HEADER_BYTES);
                if (size > 0) {
                    return scanner.next() ? scanner.batch().baseOffset() : -1;
                }
            }
        }
        return Long.MAX_VALUE;
    }

    boolean hasTransactionIndex(long base) {
        return transactionIndexes.contains(base);
    }

    /** Whether a synced segment can be opened without a scan. */
    boolean hasWholeIndexes(long base) throws IOException {
        return indexesExist(base) && !hasTornTransactionIndex(base);
    }

    private boolean indexesExist(long base) throws IOException {
        return disk.exists(LogFiles.index(directory, base)) && disk.exists(LogFiles.timeIndex(directory, base));
    }

    /** An empty file is right only after a truncation, so a scan has to confirm it. */
    private boolean hasTornTransactionIndex(long base) throws IOException {
        if (!transactionIndexes.contains(base)) {
            return false;
        }
        long bytes = transactionIndexBytes(base);
        int expected = checksumsOf(base).count();
        // A scan could not overwrite an unreadable file. A repair replaces it.
        return bytes == 0
                || (expected != TransactionIndexChecksums.UNREADABLE.count()
                        && bytes != (long) expected * AbortedTransaction.BYTES);
    }

    private long transactionIndexBytes(long base) throws IOException {
        try (DiskFile file = disk.openForRead(LogFiles.transactionIndex(directory, base))) {
            return file.size();
        } catch (NoSuchFileException deleted) {
            return 0;
        }
    }

    private TransactionIndexChecksums checksumsOf(long base) throws IOException {
        Path path = LogFiles.transactionChecksums(directory, base);
        try {
            return TransactionIndexChecksums.decode(disk.readAll(path));
        } catch (NoSuchFileException ofEarlierRelease) {
            return TransactionIndexChecksums.ofCount((int) (transactionIndexBytes(base) / AbortedTransaction.BYTES));
        } catch (ClosedChannelException | TooManyOpenFilesException e) {
            throw e;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot read {0}: {1}", path, e.getMessage());
            return TransactionIndexChecksums.UNREADABLE;
        }
    }

    /** Returns null if the index is damaged. Requires {@link #hasTransactionIndex}. */
    @Nullable
    TransactionIndexEntries readTransactionIndex(long base) throws IOException {
        if (hasTornTransactionIndex(base)) {
            return null;
        }
        TransactionIndexEntries entries =
                TransactionIndexEntries.decode(disk.readAll(LogFiles.transactionIndex(directory, base)));
        return checksumsOf(base).matches(entries) ? entries : null;
    }

    Segment openTrustedSegment(long base) throws IOException {
        Path path = LogFiles.log(directory, base);
        try (DiskFile file = disk.openForRead(path)) {
            Segment segment = Segment.existing(environment, directory, base, (int) file.size());
            if (transactionIndexes.contains(base)) {
                segment.onTransactionIndexFound(checksumsOf(base));
            }
            return segment;
        }
    }

    /** Opens a segment that awaits a repair, and adds it to {@code unsynced} if it has the files for a sync. */
    Segment openDamagedSegment(long base, List<Segment> unsynced) throws IOException {
        Segment segment = openTrustedSegment(base);
        if (hasWholeIndexes(base)) {
            unsynced.add(segment);
        } else if (!hasTransactionIndex(base) || hasTornTransactionIndex(base)) {
            // A transaction index may be lost too. Reads that need it must fail, or they would return aborted records.
            segment.onTransactionIndexFound(TransactionIndexChecksums.UNREADABLE);
        }
        return segment;
    }
}
