package io.rowlock.log.segment;

import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.file.SyncFailureMarker;
import io.rowlock.log.index.IndexFile;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.TransactionIndexChecksums;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The files of one segment under their current names. Thread-safe.
 *
 * <p>Compaction and deletion rename the files, and another segment may then take the old names. Readers open index
 * files through this class, so even an old view never opens the file of another segment.
 */
final class SegmentFileSet {

    private static final System.Logger LOG = System.getLogger(SegmentFileSet.class.getName());

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    private final SegmentFile data;

    /** The current file name suffix. Changed under this lock, together with the names on disk. */
    private volatile String suffix;

    private volatile boolean hasTransactionIndex;

    /** What the file of the transaction index must contain. */
    private volatile TransactionIndexChecksums checksums = TransactionIndexChecksums.EMPTY;

    /** The transaction index is created after the other files, so the sync of their names does not cover it. */
    private volatile boolean transactionIndexNameUnsynced;

    SegmentFileSet(Disk disk, Path directory, long baseOffset, SegmentFile data, String suffix) {
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.data = data;
        this.suffix = suffix;
    }

    Path directory() {
        return directory;
    }

    long baseOffset() {
        return baseOffset;
    }

    SegmentFile data() {
        return data;
    }

    Path index() {
        return current(LogFiles.index(directory, baseOffset));
    }

    Path timeIndex() {
        return current(LogFiles.timeIndex(directory, baseOffset));
    }

    private Path current(Path path) {
        return LogFiles.withSuffix(path, suffix);
    }

    synchronized IndexFile.Offsets openIndex() throws IOException {
        return new IndexFile.Offsets(disk, index());
    }

    synchronized IndexFile.Times openTimeIndex() throws IOException {
        return new IndexFile.Times(disk, timeIndex());
    }

    synchronized byte[] readIndex(String kind) throws IOException {
        return disk.readAll(current(LogFiles.file(directory, baseOffset, kind)));
    }

    boolean hasTransactionIndex() {
        return hasTransactionIndex;
    }

    /** Records that the transaction index exists and is durable. */
    void onTransactionIndexFound(TransactionIndexChecksums stored) {
        checksums = stored;
        hasTransactionIndex = true;
    }

    synchronized IndexFile.Transactions openTransactionIndex(boolean verifies) throws IOException {
        return new IndexFile.Transactions(
                disk, current(LogFiles.transactionIndex(directory, baseOffset)), verifies ? checksums : null);
    }

    /** Opens the transaction index for writing, and creates it if necessary. */
    private DiskFile openOrCreateTransactionIndex() throws IOException {
        DiskFile file = disk.openOrCreate(LogFiles.transactionIndex(directory, baseOffset));
        if (!hasTransactionIndex) {
            transactionIndexNameUnsynced = true;
            hasTransactionIndex = true;
        }
        return file;
    }

    /** Truncates the transaction index, if there is one, to the entries that match. Returns their number. */
    int truncateTransactionIndexToMatch(TransactionIndexEntries entries) throws IOException {
        Path path = LogFiles.transactionIndex(directory, baseOffset);
        if (!disk.exists(path)) {
            checksums = TransactionIndexChecksums.EMPTY;
            if (entries.count() == 0 && disk.exists(LogFiles.transactionChecksums(directory, baseOffset))) {
                disk.deleteIfExists(LogFiles.transactionChecksums(directory, baseOffset));
            }
            return 0;
        }
        int matching = entries.commonPrefix(TransactionIndexEntries.decode(disk.readAll(path)));
        try (DiskFile file = openOrCreateTransactionIndex()) {
            file.truncate((long) matching * AbortedTransaction.BYTES);
        }
        storeChecksums(TransactionIndexChecksums.of(
                matching == entries.count()
                        ? entries
                        : entries.entriesBelow(entries.get(matching).lastOffset())));
        return matching;
    }

    /** Writes the entries from {@code first} on, without syncing them. */
    void writeTransactionIndex(TransactionIndexEntries entries, int first) throws IOException {
        if (first < entries.count()) {
            try (DiskFile file = openOrCreateTransactionIndex()) {
                file.write((long) first * AbortedTransaction.BYTES, entries.encode(first));
            }
            storeChecksums(checksums.extendedTo(entries));
        }
    }

    private void storeChecksums(TransactionIndexChecksums next) throws IOException {
        boolean startsOver = checksums.count() == 0 || next.count() <= checksums.count();
        checksums = next;
        try (DiskFile file = disk.openOrCreate(LogFiles.transactionChecksums(directory, baseOffset))) {
            if (startsOver) {
                // Overwriting an unreadable block would fail.
                file.truncate(0);
            }
            file.write(0, next.encode());
        } catch (DiskFullException e) {
            // A node must start and truncate on a full disk. An outdated file only makes a start rebuild the index.
            LOG.log(System.Logger.Level.DEBUG, "Cannot store the checksums of a transaction index", e);
        }
    }

    private synchronized boolean hasChecksumFile() throws IOException {
        return disk.exists(current(LogFiles.transactionChecksums(directory, baseOffset)));
    }

    void syncIndexes() throws IOException {
        syncIndex(LogFiles.index(directory, baseOffset));
        syncIndex(LogFiles.timeIndex(directory, baseOffset));
        if (hasTransactionIndex) {
            syncIndex(LogFiles.transactionIndex(directory, baseOffset));
            if (hasChecksumFile()) {
                syncIndex(LogFiles.transactionChecksums(directory, baseOffset));
            }
            if (transactionIndexNameUnsynced) {
                disk.syncDirectory(directory);
                transactionIndexNameUnsynced = false;
            }
        }
    }

    void syncDirectory() throws IOException {
        disk.syncDirectory(directory);
    }

    private void syncIndex(Path path) throws IOException {
        try (DiskFile file = openForSync(path)) {
            SyncFailureMarker.sync(disk, path, file);
        }
    }

    /** Holds the lock only to resolve the name, because the sync may be slow. */
    private synchronized DiskFile openForSync(Path path) throws IOException {
        return disk.openForRead(current(path));
    }

    /** Renames the data file last, so that its old name shows that the rename is incomplete. */
    synchronized void changeSuffix(String newSuffix) throws IOException {
        moveIndexes(newSuffix);
        if (hasTransactionIndex) {
            // Recovery could not tell that a segment has lost this index.
            disk.syncDirectory(directory);
        }
        data.moveTo(LogFiles.withSuffix(LogFiles.log(directory, baseOffset), newSuffix));
        suffix = newSuffix;
    }

    /**
     * Renames the data file first, because recovery removes indexes without a data file. Idempotent.
     *
     * @param withSnapshot whether to include the producer snapshot at the segment's base offset
     */
    synchronized void renameForDeletion(String newSuffix, boolean withSnapshot) throws IOException {
        if (suffix.equals(newSuffix)) {
            return;
        }
        Path deleted = LogFiles.withSuffix(LogFiles.log(directory, baseOffset), newSuffix);
        if (!data.path().equals(deleted)) {
            data.moveIfExists(deleted);
        }
        moveIndexes(newSuffix);
        if (withSnapshot) {
            moveIfExists(LogFiles.snapshot(directory, baseOffset), "", newSuffix);
        }
        suffix = newSuffix;
    }

    private void moveIndexes(String newSuffix) throws IOException {
        moveIfExists(LogFiles.index(directory, baseOffset), suffix, newSuffix);
        moveIfExists(LogFiles.timeIndex(directory, baseOffset), suffix, newSuffix);
        moveIfExists(LogFiles.transactionIndex(directory, baseOffset), suffix, newSuffix);
        moveIfExists(LogFiles.transactionChecksums(directory, baseOffset), suffix, newSuffix);
    }

    private void moveIfExists(Path path, String from, String to) throws IOException {
        Path source = LogFiles.withSuffix(path, from);
        if (disk.exists(source)) {
            disk.move(source, LogFiles.withSuffix(path, to));
        }
    }

    /** Deletes the files that {@link #renameForDeletion} renamed. */
    void delete(boolean withSnapshot) throws IOException {
        if (data.isReleased()) {
            disk.deleteUnused(data.path());
        } else {
            disk.deleteIfExists(data.path());
        }
        disk.deleteIfExists(index());
        disk.deleteIfExists(timeIndex());
        disk.deleteIfExists(current(LogFiles.transactionIndex(directory, baseOffset)));
        disk.deleteIfExists(current(LogFiles.transactionChecksums(directory, baseOffset)));
        if (withSnapshot) {
            disk.deleteIfExists(current(LogFiles.snapshot(directory, baseOffset)));
        }
    }
}
