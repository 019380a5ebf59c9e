package io.rowlock.log.recovery;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogOpenContext;
import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.SyncFailureMarker;
import io.rowlock.log.file.TruncationMarker;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.DiskFullException;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Loads a log from its directory.
 *
 * <p>After a clean shutdown it reads only the batches after the last index entry. Otherwise it verifies every batch
 * from the recovery point on, and truncates a torn tail after the last valid batch. Missing or wrong indexes and leader
 * epochs are rebuilt from the batches.
 */
public final class LogRecovery {

    private static final System.Logger LOG = System.getLogger(LogRecovery.class.getName());

    /** More records than fit into a request. */
    private static final int BATCH_OFFSETS_MAX = 1 << 24;

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path directory;
    private final LogOpenContext context;
    private final SegmentLoader loader;
    private final SegmentListing files;

    /** Below this offset nothing is checksummed. */
    private final long trustedOffset;

    private final List<Segment> closed = new ArrayList<>();
    private final List<Segment> unsynced = new ArrayList<>();
    private LeaderEpochs epochs = LeaderEpochs.NONE;
    private boolean epochsChanged;
    private List<Long> damaged = List.of();

    private final List<Long> staleTransactionIndexes = new ArrayList<>();

    /** The offset of the last transaction marker that a scan has seen, or -1. */
    private long lastMarkerOffset = -1;

    public LogRecovery(LogEnvironment environment, Path directory, LogConfig config, LogOpenContext context) {
        this.environment = environment;
        this.disk = environment.disk();
        this.directory = directory;
        this.context = context;
        // Also after a clean shutdown: that process may never have opened this log, and so never recovered it.
        this.trustedOffset = context.recoveryPoint();
        this.files = new SegmentListing(environment, directory);
        this.loader = new SegmentLoader(environment, directory, config);
    }

    /**
     * The state of a recovered log.
     *
     * @param durableEndOffset everything below this offset was synced by an earlier process
     * @param unsynced the closed segments that may be unsynced
     * @param scannedBytes the bytes that were scanned batch by batch
     * @param staleTransactionIndexes the base offsets of the segments for {@link TransactionIndexRecovery}, ascending
     * @param damaged the base offsets of the segments that await a repair
     */
    public record Recovered(
            List<Segment> closed,
            ActiveSegment active,
            long logStartOffset,
            long logEndOffset,
            long durableEndOffset,
            LeaderEpochs epochs,
            boolean epochsChanged,
            List<Segment> unsynced,
            long scannedBytes,
            List<Long> staleTransactionIndexes,
            List<Long> damaged) {}

    public Recovered run() throws IOException {
        new SwapRecovery(disk, directory).run();
        List<String> names = disk.list(directory);
        List<Long> bases = files.segmentBases(names);
        damaged = LogFiles.markedAsDamaged(names);
        if (names.contains(LogFiles.SYNC_FAILED)) {
            SyncFailureMarker.rewriteUnsyncedFiles(disk, directory, bases, context.recoveryPoint());
        }
        if (names.contains(LogFiles.TRUNCATING)) {
            TruncationMarker.syncInterrupted(disk, directory, bases);
        }
        boolean haveEpochs = loadEpochs();
        deleteBelowLogStart(bases);
        if (bases.isEmpty()) {
            return createEmpty(context.logStartOffset());
        }
        if (SegmentGaps.lacksFirstSegments(bases.get(0), context.logStartOffset(), trustedOffset, epochs::epochOf)) {
            replaceFirstSegments(bases);
        }
        long logStart = Math.max(context.logStartOffset(), bases.get(0));
        if (epochs.isEmpty()
                || (epochs.firstStartOffset() > logStart
                        && files.firstBatchOffset(bases) < epochs.firstStartOffset())) {
            // The epoch file reflects a higher log start offset, and the crash came before that offset was
            // checkpointed.
            epochs = LeaderEpochs.NONE;
            haveEpochs = false;
        }
        EpochRecovery scan = new EpochRecovery(epochs, haveEpochs ? trustedOffset : 0);
        SegmentLoader.Loaded last = loadAll(bases, haveEpochs, scan);
        setEpochs(scan.finish(last.nextOffset()));
        epochsChanged |= !haveEpochs && last.nextOffset() > logStart;
        if (logStart > last.nextOffset()) {
            last.segment().file().release();
            return truncateFully(bases, last.nextOffset(), logStart);
        }
        ActiveSegment active = last.segment();
        active.markRecovered();
        rewriteUnsyncedBatches(last);
        rebuildIndexes(last);
        active.createFilesIgnoringDiskFull();
        if (active.hasWrittenIndexes()) {
            active.releaseIdleResources();
        }
        setEpochs(epochsOf(logStart, last.nextOffset()));
        return new Recovered(
                closed,
                active,
                logStart,
                last.nextOffset(),
                Math.min(trustedOffset, last.nextOffset()),
                epochs,
                epochsChanged,
                unsynced,
                loader.scannedBytes(),
                staleTransactionIndexes,
                damaged);
    }

    /**
     * Puts an empty, damaged segment in the place of missing ones, so that the log start stays and a repair copies their records. It begins
     * below the log start, which may be inside a batch. Without leader epochs, a repair could not tell a diverged copy.
     */
    private void replaceFirstSegments(List<Long> bases) throws IOException {
        long start = context.logStartOffset();
        long base = !epochs.isEmpty() && epochs.firstStartOffset() > start
                ? epochs.firstStartOffset()
                : Math.max(0, start - BATCH_OFFSETS_MAX);
        if (epochs.isEmpty() || SegmentGaps.fitsHole(base, bases.get(0))) {
            throw new IOException("the segments below offset " + bases.get(0) + " are missing from " + directory + ": "
                    + SegmentGaps.FIRST_SEGMENTS_REMEDY);
        }
        SegmentGaps.createPlaceholder(disk, directory, base);
        bases.add(0, base);
        damaged = LogFiles.markedAsDamaged(disk.list(directory));
    }

    /** Syncs the directory first, because a killed process may have left the name of the first remaining segment unsynced. */
    private void deleteBelowLogStart(List<Long> bases) throws IOException {
        if (startsWithDeletedSegment(bases)) {
            disk.syncDirectory(directory);
        }
        while (startsWithDeletedSegment(bases)) {
            deleteSegment(bases.remove(0));
        }
    }

    private boolean startsWithDeletedSegment(List<Long> bases) {
        return bases.size() > 1 && bases.get(1) <= context.logStartOffset();
    }

    private SegmentLoader.Loaded loadAll(List<Long> bases, boolean haveEpochs, EpochRecovery scan) throws IOException {
        for (int i = 0; ; i++) {
            long base = bases.get(i);
            boolean isLast = i == bases.size() - 1;
            if (!isLast && haveEpochs && bases.get(i + 1) <= trustedOffset && files.hasWholeIndexes(base)) {
                closed.add(files.openTrustedSegment(base));
                continue;
            }
            SegmentLoader.Loaded loaded = loader.load(base, trustedOffset, !haveEpochs, batch -> onBatch(batch, scan));
            // After a crash in its swap, a marked segment is whole, and needs new indexes.
            // An empty first segment hides no epoch of a later batch.
            boolean keepsEpochs = haveEpochs || (i == 0 && loaded.segment().size() == 0);
            if (!isLast && keepsEpochs && damaged.contains(base) && !loaded.isWhole(bases.get(i + 1))) {
                loaded.segment().file().release();
                closed.add(files.openDamagedSegment(base, unsynced));
                continue;
            }
            checkTransactionIndex(loaded, isLast);
            if (isLast && loaded.problem() == null) {
                requireRecoveryPoint(loaded);
                return loaded;
            }
            List<Long> later = bases.subList(i + 1, bases.size());
            boolean gap = !isLast
                    && loaded.nextOffset() < bases.get(i + 1)
                    && !SegmentGaps.isIntended(disk, directory, loaded.nextOffset(), later, trustedOffset);
            if (gap && loaded.problem() == null && loaded.nextOffset() < trustedOffset) {
                throw SegmentGaps.gap(directory, base, loaded.segment().size(), loaded.nextOffset(), bases.get(i + 1));
            }
            if (loaded.problem() != null || gap) {
                TornTail tail = new TornTail(disk, directory, trustedOffset);
                tail.requireCrashDamage(loaded);
                tail.truncate(loaded, later);
                return loaded;
            }
            rewriteUnsyncedBatches(loaded);
            rebuildIndexes(loaded);
            Segment segment = loaded.segment().close();
            closed.add(segment);
            unsynced.add(segment);
        }
    }

    /**
     * The last process may have been killed in a sync that failed, before it could leave a {@link SyncFailureMarker}. The
     * kernel then treats the pages as clean. This process would sync without them, and confirm records that the disk lacks.
     *
     * <p>A topic that does not wait for syncs promises no such durability, and its whole last segment would be rewritten.
     */
    private void rewriteUnsyncedBatches(SegmentLoader.Loaded loaded) throws IOException {
        ActiveSegment segment = loaded.segment();
        if (context.acknowledgedUnsynced() || loaded.untrustedPosition() == segment.size()) {
            return;
        }
        try (DiskFile file = disk.openOrCreate(segment.file().path())) {
            SyncFailureMarker.rewrite(file, loaded.untrustedPosition(), segment.size());
        } catch (DiskFullException e) {
            // A node must start on a full disk, and a copy-on-write file system needs space to overwrite.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: the disk is too full to rewrite the batches after the recovery point. They are kept as they are.",
                    segment.file().path());
        }
    }

    /**
     * Indexes below the recovery point are trusted without a check. So the recovery point is lowered before they are
     * rewritten, and they are synced before it can advance again.
     */
    private void rebuildIndexes(SegmentLoader.Loaded loaded) throws IOException {
        ActiveSegment segment = loaded.segment();
        if (segment.baseOffset() < trustedOffset && (loaded.indexesRebuilt() || segment.indexFilesDiffer())) {
            try {
                context.recoveryPoints().lowerTo(segment.baseOffset(), Long.MAX_VALUE);
            } catch (DiskFullException e) {
                // A node must start on a full disk. Index entries that do not fit stay in memory.
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0}: rebuilding the indexes of a segment on a full disk. Entries that do not fit stay in memory.",
                        directory);
            }
            segment.createFilesIgnoringDiskFull();
            segment.syncIndexes();
        }
    }

    private void requireRecoveryPoint(SegmentLoader.Loaded loaded) throws IOException {
        if (loaded.nextOffset() < context.recoveryPoint()) {
            throw new CorruptLogException(
                    loaded.segment().file().path(),
                    loaded.segment().size(),
                    "the log ends at offset " + loaded.nextOffset() + ", but everything below "
                            + context.recoveryPoint() + " was synced");
        }
    }

    /**
     * Empties a log that ends below its start offset. A power loss causes this if the start offset was raised above the
     * synced end.
     *
     * <p>The new segment is durable before the old ones are deleted. Another power loss could otherwise drop it and bring
     * back an old segment. The log would then end below its recovery point, and count as corrupt.
     */
    private Recovered truncateFully(List<Long> bases, long end, long logStart) throws IOException {
        LOG.log(
                System.Logger.Level.WARNING,
                "{0} ends at offset {1}, below its log start offset {2}. Deleting its {3} segments and continuing at the log start offset.",
                directory,
                Long.toString(end),
                Long.toString(logStart),
                Integer.toString(bases.size()));
        for (Segment segment : closed) {
            segment.file().release();
        }
        closed.clear();
        staleTransactionIndexes.clear();
        unsynced.clear();
        setEpochs(LeaderEpochs.NONE);
        try {
            Recovered empty = createEmpty(logStart);
            deleteSegments(bases);
            return empty;
        } catch (DiskFullException e) {
            // A node must start on a full disk, where only the old segments can make room for the new one.
            deleteSegments(bases);
            return createEmpty(logStart);
        }
    }

    private void deleteSegments(List<Long> bases) throws IOException {
        for (long base : bases) {
            deleteSegment(base);
        }
    }

    private Recovered createEmpty(long logStart) throws IOException {
        // Segments that were removed while the node ran have left their checkpoints.
        context.recoveryPoints().lowerTo(logStart, logStart);
        ActiveSegment active = new ActiveSegment(environment, directory, logStart);
        active.createFiles();
        if (logStart > 0) {
            // The log counts as fully synced, so a clean shutdown would not make the new name durable.
            disk.syncDirectory(directory);
        }
        setEpochs(epochsOf(logStart, logStart));
        return new Recovered(
                closed,
                active,
                logStart,
                logStart,
                logStart,
                epochs,
                epochsChanged,
                unsynced,
                loader.scannedBytes(),
                staleTransactionIndexes,
                damaged);
    }

    private boolean loadEpochs() throws IOException {
        try {
            LeaderEpochs loaded = LeaderEpochs.decode(disk.readAll(directory.resolve(LogFiles.EPOCHS)));
            if (loaded != null) {
                epochs = loaded;
                return true;
            }
        } catch (NoSuchFileException missing) {
            // An empty log needs no epoch file. Otherwise the epochs are rebuilt from the batches.
            return false;
        }
        epochsChanged = true;
        return false;
    }

    /** Loads the transaction index of a scanned segment if a clean shutdown left it, and otherwise marks it as stale. */
    private void checkTransactionIndex(SegmentLoader.Loaded loaded, boolean isLast) throws IOException {
        long base = loaded.segment().baseOffset();
        boolean exists = files.hasTransactionIndex(base);
        boolean unindexedMarker = lastMarkerOffset >= (loaded.indexesRebuilt() ? base : Math.max(base, trustedOffset));
        if (exists && !unindexedMarker && isLast && context.cleanShutdown() && !loaded.indexesRebuilt()) {
            TransactionIndexEntries entries = files.readTransactionIndex(base);
            if (entries != null && entries.lastOffset() < Math.min(trustedOffset, loaded.nextOffset())) {
                loaded.segment().onTransactionIndexFound(entries);
                return;
            }
        }
        if (exists || unindexedMarker) {
            staleTransactionIndexes.add(base);
        }
    }

    private void onBatch(RecordBatch batch, EpochRecovery scan) {
        scan.onBatch(batch);
        if (batch.isControl()) {
            lastMarkerOffset = batch.lastOffset();
        }
    }

    /**
     * Restricts the epochs to the log's offset range. If retention deleted all records, the last epoch is retained,
     * because it identifies the newest replica after a metadata restore. A truncation deletes the epoch file before it
     * empties a log.
     */
    private LeaderEpochs epochsOf(long logStart, long end) {
        boolean emptied = end == logStart && end > 0;
        return epochs.truncateFromEnd(emptied ? end + 1 : end).truncateFromStart(logStart);
    }

    private void setEpochs(LeaderEpochs changed) {
        epochsChanged |= !changed.equals(epochs);
        epochs = changed;
    }

    private void deleteSegment(long base) throws IOException {
        deleteSegment(disk, directory, base);
    }

    /** Deletes the data first: indexes without data are recognized as leftovers at the next start. */
    public static void deleteSegment(Disk disk, Path directory, long base) throws IOException {
        disk.deleteIfExists(LogFiles.log(directory, base));
        disk.deleteIfExists(LogFiles.index(directory, base));
        disk.deleteIfExists(LogFiles.timeIndex(directory, base));
        disk.deleteIfExists(LogFiles.transactionIndex(directory, base));
        disk.deleteIfExists(LogFiles.transactionChecksums(directory, base));
        disk.deleteIfExists(LogFiles.snapshot(directory, base));
    }
}
