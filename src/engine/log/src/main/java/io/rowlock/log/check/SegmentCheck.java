package io.rowlock.log.check;

import io.rowlock.log.check.Finding.Remedy;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.transaction.TransactionIndexChecksums;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks one segment and its indexes. Not thread-safe. */
final class SegmentCheck {

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    /** Where the next segment begins. */
    private final long nextBaseOffset;

    /** Offsets below it were synced, with their index entries. */
    private final long syncedOffset;

    private final LogFormats.@Nullable Epochs epochs;

    private final List<Finding> findings = new ArrayList<>();
    private long firstOffset = -1;
    private long endOffset;
    private long batches;
    private long records;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private int latestEpoch = -1;
    private boolean epochMismatchReported;

    /** @param nextBaseOffset {@link Long#MAX_VALUE} for the last segment */
    SegmentCheck(
            Disk disk,
            Path directory,
            long baseOffset,
            long nextBaseOffset,
            long syncedOffset,
            LogFormats.@Nullable Epochs epochs) {
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.nextBaseOffset = nextBaseOffset;
        this.syncedOffset = syncedOffset;
        this.epochs = epochs;
        this.endOffset = baseOffset;
    }

    /** The segment's statistics and findings. */
    record Result(SegmentReport report, List<Finding> findings) {}

    Result run() {
        Path log = LogFormats.file(directory, baseOffset, LogFormats.LOG);
        IndexCheck.Offsets index = new IndexCheck.Offsets(content(LogFormats.INDEX), baseOffset);
        IndexCheck.Times times = new IndexCheck.Times(content(LogFormats.TIME_INDEX), baseOffset);
        byte[] aborted = transactionIndex();
        TransactionIndexCheck transactions = new TransactionIndexCheck(aborted);
        long size = 0;
        try (DiskFile file = disk.openForRead(log)) {
            size = file.size();
            walk(log, new SegmentWalk(file, size, baseOffset, nextBaseOffset), index, times, transactions);
            // A damaged marker makes its intact entry look wrong, and a start could not rebuild that entry.
            boolean damaged = findings.stream()
                    .anyMatch(found -> found.isDamage() && found.file().equals(log));
            TransactionIndexCheck.Problem wrongEntry = damaged ? null : transactions.end(endOffset);
            reportTransactionProblem(wrongEntry == null ? checksumProblem(aborted) : wrongEntry);
            index.end();
            times.end();
            reportIndexProblem(LogFormats.INDEX, index);
            reportIndexProblem(LogFormats.TIME_INDEX, times);
            checkLastTimestamp(times);
        } catch (IOException e) {
            findings.add(Finding.damage(log, -1, endOffset, "it cannot be read: " + e.getMessage(), Remedy.TRUNCATE));
        }
        return new Result(
                new SegmentReport(
                        baseOffset,
                        size,
                        firstOffset,
                        endOffset,
                        batches,
                        records,
                        maxTimestamp,
                        latestEpoch,
                        index.validEntries(),
                        times.validEntries()),
                findings);
    }

    private boolean isLast() {
        return nextBaseOffset == Long.MAX_VALUE;
    }

    private byte[] content(String suffix) {
        Path file = LogFormats.file(directory, baseOffset, suffix);
        try {
            return disk.readAll(file);
        } catch (NoSuchFileException e) {
            findings.add(Finding.note(file, -1, -1, "it is missing; the next start rebuilds it"));
        } catch (IOException e) {
            findings.add(Finding.damage(file, -1, -1, "it cannot be read: " + e.getMessage(), Remedy.DELETE_FILE));
        }
        return new byte[0];
    }

    private void walk(
            Path log, SegmentWalk walk, IndexCheck index, IndexCheck times, TransactionIndexCheck transactions)
            throws IOException {
        while (!walk.atEnd()) {
            long position = walk.position();
            RecordBatch batch = walk.next();
            if (batch != null) {
                addBatch(log, batch, position);
                index.batch(batch, position);
                times.batch(batch, position);
                transactions.batch(batch);
            } else {
                report(log, walk, position);
            }
        }
    }

    private void addBatch(Path log, RecordBatch batch, long position) {
        if (batches == 0) {
            firstOffset = batch.baseOffset();
        }
        batches++;
        records += batch.count();
        endOffset = batch.nextOffset();
        maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        latestEpoch = batch.partitionLeaderEpoch();
        // The epoch file begins at the log start, and a segment may have batches below that.
        if (epochs != null
                && epochs.epochOf(batch.baseOffset()) >= 0
                && !epochMismatchReported
                && batch.lastOffset() < syncedOffset
                && latestEpoch >= 0
                && epochs.epochOf(batch.baseOffset()) != latestEpoch) {
            epochMismatchReported = true;
            findings.add(Finding.damage(
                    directory.resolve(LogFormats.EPOCHS),
                    -1,
                    batch.baseOffset(),
                    "it says that offset " + batch.baseOffset() + " has leader epoch "
                            + epochs.epochOf(batch.baseOffset()) + ", but the batch at position " + position + " of "
                            + log.getFileName() + " says " + latestEpoch,
                    Remedy.DELETE_FILE));
        }
    }

    private void report(Path log, SegmentWalk walk, long position) throws IOException {
        long expected = walk.expectedOffset();
        String problem = walk.problem();
        boolean followed = walk.skipToNextBatch();
        long bytes = walk.position() - position;
        if (followed) {
            findings.add(Finding.damage(
                    log,
                    position,
                    expected,
                    problem + "; the next valid batch follows after " + bytes + " bytes",
                    Remedy.TRUNCATE));
        } else if (expected < syncedOffset || !isLast()) {
            findings.add(Finding.damage(
                    log,
                    position,
                    expected,
                    problem + "; the last " + bytes + " bytes hold no valid batch",
                    Remedy.TRUNCATE));
        } else {
            findings.add(Finding.note(
                    log,
                    position,
                    expected,
                    problem + ": a tail of " + bytes + " bytes, never synced, which the next start truncates"));
        }
    }

    private void reportIndexProblem(String suffix, IndexCheck index) {
        String problem = index.problem();
        if (problem == null) {
            return;
        }
        Path file = LogFormats.file(directory, baseOffset, suffix);
        long offset = index.offset();
        findings.add(
                offset < syncedOffset
                        ? Finding.damage(file, index.position(), offset, problem, Remedy.DELETE_FILE)
                        : Finding.note(
                                file, index.position(), offset, problem + "; the next start rebuilds it from there"));
    }

    /** Only a segment with an aborted transaction has this file. */
    private byte[] transactionIndex() {
        Path file = LogFormats.file(directory, baseOffset, LogFormats.TRANSACTION_INDEX);
        try {
            return disk.exists(file) ? disk.readAll(file) : new byte[0];
        } catch (IOException e) {
            findings.add(PartitionCheck.unreadable(file, e));
            return new byte[0];
        }
    }

    private TransactionIndexCheck.@Nullable Problem checksumProblem(byte[] index) {
        Path file = LogFiles.transactionChecksums(directory, baseOffset);
        try {
            if (disk.exists(file)
                    && !TransactionIndexChecksums.decode(disk.readAll(file))
                            .matches(TransactionIndexEntries.decode(index))) {
                return new TransactionIndexCheck.Problem(0, endOffset, "it does not match " + file.getFileName());
            }
        } catch (IOException e) {
            findings.add(PartitionCheck.unreadable(file, e));
        }
        return null;
    }

    private void reportTransactionProblem(TransactionIndexCheck.@Nullable Problem problem) {
        if (problem != null) {
            Path file = LogFormats.file(directory, baseOffset, LogFormats.TRANSACTION_INDEX);
            boolean trusted = problem.offset() < syncedOffset || nextBaseOffset <= syncedOffset;
            findings.add(
                    trusted
                            ? Finding.damage(
                                    file,
                                    problem.position(),
                                    problem.offset(),
                                    problem.text(),
                                    Remedy.DELETE_OFFSET_INDEX)
                            : Finding.note(
                                    file,
                                    problem.position(),
                                    problem.offset(),
                                    problem.text() + "; the next start rebuilds it"));
        }
    }

    private void checkLastTimestamp(IndexCheck.Times times) {
        if (!isLast() && times.problem() == null && times.lastTimestamp() < maxTimestamp) {
            Path file = LogFormats.file(directory, baseOffset, LogFormats.TIME_INDEX);
            String problem =
                    "it ends with timestamp " + times.lastTimestamp() + ", but the batches reach " + maxTimestamp;
            findings.add(
                    endOffset <= syncedOffset
                            ? Finding.damage(file, times.position(), endOffset, problem, Remedy.DELETE_FILE)
                            : Finding.note(
                                    file, times.position(), endOffset, problem + "; the next start rebuilds it"));
        }
    }
}
