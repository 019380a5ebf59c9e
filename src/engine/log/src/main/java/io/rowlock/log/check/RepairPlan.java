package io.rowlock.log.check;

import io.rowlock.log.check.Finding.Remedy;
import io.rowlock.log.check.RepairCommand.Loss;
import io.rowlock.log.directory.StoppedDirectory;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.journal.JournalDirectory;
import io.rowlock.log.recovery.LogRecovery;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides the steps that repair a checked data directory. After a crash between any two steps, a new plan completes the work. */
final class RepairPlan {

    /** @param description a sentence for the operator, which says what is lost */
    record Step(String description, Change change) {}

    interface Change {
        void apply() throws IOException;
    }

    private static final String LEAVES_ISR =
            " The replica leaves the ISR, and fetches the records again if another ISR member has them.";

    private static final String LOSES_LESS =
            " If the node can still bring the replica online, rowlock cluster drop-damaged loses only the damaged records instead.";

    private final StoppedDirectory directory;
    private final Disk disk;
    private final List<Step> steps = new ArrayList<>();
    private final List<Finding> remaining = new ArrayList<>();

    RepairPlan(StoppedDirectory directory, DirectoryReport report, Set<Loss> accepted) throws IOException {
        this.directory = directory;
        this.disk = directory.environment().disk();
        boolean discardsJournal = accepted.contains(Loss.JOURNAL);
        if (discardsJournal || accepted.contains(Loss.ISR)) {
            steps.add(new Step(
                    "Give the directory a new id. All its replicas leave the ISR, and a partition without another ISR member needs an unclean election.",
                    directory::renewId));
        }
        if (discardsJournal) {
            steps.add(new Step(
                    "Discard the journal. The logs lose the records that only the journal has.",
                    () -> JournalDirectory.discard(disk, directory.root())));
        }
        report.findings().stream()
                .filter(found ->
                        found.isDamage() && !(discardsJournal && found.file().endsWith(DirectoryCheck.JOURNAL)))
                .forEach(remaining::add);
        for (PartitionReport partition : report.partitions()) {
            plan(partition, accepted);
        }
    }

    List<Step> steps() {
        return steps;
    }

    /** The damage that the steps leave. */
    List<Finding> remaining() {
        return remaining;
    }

    private void plan(PartitionReport log, Set<Loss> accepted) throws IOException {
        List<Finding> damage = new ArrayList<>(
                log.findings().stream().filter(Finding::isDamage).toList());
        Finding cut = damage.stream()
                .filter(found -> found.remedy() == Remedy.TRUNCATE)
                .min(Comparator.comparingLong(RepairPlan::baseOffset).thenComparingLong(Finding::position))
                .orElse(null);
        List<SegmentReport> segments = log.segments();
        // A start puts an empty segment in the place of missing ones.
        boolean hasPlaceholder = cut != null
                && segments.size() > 1
                && segments.get(0).bytes() == 0
                && baseOffset(cut) == segments.get(0).baseOffset();
        boolean lacksFirst =
                hasPlaceholder || damage.stream().anyMatch(found -> found.remedy() == Remedy.SKIP_FIRST_SEGMENTS);
        for (Finding gap : List.copyOf(damage)) {
            if (gap.remedy() == Remedy.FILL_GAP && !lacksFirst && (cut == null || gap.offset() < baseOffset(cut))) {
                damage.remove(gap);
                fillGap(log, gap.offset());
            }
        }
        if (!lacksFirst && cut == null) {
            deleteDerivedFiles(damage);
        } else if (accepted.contains(Loss.TRANSACTION_CHECKSUMS)) {
            damage.forEach(this::trustTransactionIndex);
        } else if (lacksFirst && accepted.contains(Loss.FIRST_SEGMENTS)) {
            skipTo(log, segments.get(hasPlaceholder ? 1 : 0).baseOffset());
            damage.stream()
                    .filter(found -> (found.remedy() == Remedy.TRUNCATE || found.remedy() == Remedy.FILL_GAP)
                            && baseOffset(found)
                                    >= segments.get(hasPlaceholder ? 1 : 0).baseOffset())
                    .forEach(remaining::add);
        } else if (!accepted.contains(Loss.LOG_END)) {
            // Rebuilding a file would make the start read the damaged batches, which a running node can repair.
            remaining.addAll(damage);
        } else if (lacksFirst || cut == null || baseOffset(cut) < 0) {
            truncate(log, -1, 0, log.logStartOffset());
        } else {
            long base = baseOffset(cut);
            truncate(log, base, Math.max(0, cut.position()), cut.position() < 0 ? base : cut.offset());
            deleteDerivedFiles(damage.stream()
                    .filter(found -> found.remedy() != Remedy.TRUNCATE && baseOffset(found) < base)
                    .toList());
        }
    }

    /** Returns -1 for a file that belongs to no segment. */
    private static long baseOffset(Finding finding) {
        String name = String.valueOf(finding.file().getFileName());
        return LogFiles.offsetOf(name, name.substring(Math.max(0, name.indexOf('.'))));
    }

    private void deleteDerivedFiles(List<Finding> damage) throws IOException {
        Set<Path> files = new HashSet<>();
        for (Finding found : damage) {
            Path parent = found.file().resolveSibling("");
            Path file = found.remedy() == Remedy.DELETE_OFFSET_INDEX
                    ? LogFiles.index(parent, baseOffset(found))
                    : found.file();
            if (found.remedy() == Remedy.NONE) {
                remaining.add(found);
            } else if (files.add(file) && disk.exists(file)) {
                String effect = file.endsWith(LogFiles.EVICTED_PRODUCERS)
                        ? ". The retry of an evicted batch may then be appended again."
                        : ", so that the next start rebuilds it. No record is lost.";
                steps.add(new Step("Delete " + file + effect, () -> {
                    disk.deleteIfExists(file);
                    disk.syncDirectory(parent);
                }));
            }
        }
    }

    private void trustTransactionIndex(Finding found) {
        if (found.remedy() != Remedy.DELETE_OFFSET_INDEX) {
            remaining.add(found);
            return;
        }
        Path parent = found.file().resolveSibling("");
        steps.add(new Step(
                "Accept " + found.file() + " as it is. If it is wrong, aborted records can become committed.", () -> {
                    disk.deleteIfExists(LogFiles.transactionChecksums(parent, baseOffset(found)));
                    disk.syncDirectory(parent);
                }));
    }

    private void fillGap(PartitionReport log, long offset) {
        Path files = log.directory();
        steps.add(new Step(
                "Mark the missing records of " + log.partition() + " from offset " + offset
                        + " for a repair. The node copies them from another replica or the bucket. The later records stay.",
                () -> {
                    disk.deleteIfExists(LogFiles.index(files, offset));
                    disk.deleteIfExists(LogFiles.timeIndex(files, offset));
                    SegmentGaps.createPlaceholder(disk, files, offset);
                }));
    }

    private void skipTo(PartitionReport log, long offset) {
        steps.add(new Step(
                "Give up the records of " + log.partition() + " below offset " + offset
                        + ". The replica leaves the ISR. Once it leads, all other replicas delete those records too.",
                () -> {
                    directory.beforeShortening(log.partition());
                    directory.resetRecoveryPoint(log.partition());
                    directory.beforeSkipping(log.partition(), offset);
                    directory.raiseLogStart(log.partition(), offset);
                    for (SegmentReport segment : log.segments()) {
                        if (segment.baseOffset() < offset) {
                            deleteSegment(log.directory(), segment.baseOffset());
                        }
                    }
                    disk.syncDirectory(log.directory());
                }));
    }

    /** @param base of the segment that is cut at {@code position}, or -1 to delete all segments */
    private void truncate(PartitionReport log, long base, long position, long offset) {
        long end = Math.max(log.endOffset(), log.recoveryPoint());
        long bytes = log.segments().stream()
                        .filter(segment -> segment.baseOffset() >= base)
                        .mapToLong(SegmentReport::bytes)
                        .sum()
                - position;
        String lost = base < 0
                ? "Empty " + log.partition() + ". It loses all its records, in "
                : "Truncate " + log.partition() + " at offset " + offset + ". It loses "
                        + (end > offset ? "the offsets " + offset + " to " + (end - 1) : "all later records") + ", in ";
        steps.add(new Step(lost + bytes + " bytes." + LEAVES_ISR + LOSES_LESS, () -> {
            directory.beforeShortening(log.partition());
            directory.resetRecoveryPoint(log.partition());
            cut(log, base, position);
        }));
    }

    /** Proceeds backwards, so that the damage stays visible until the last change. */
    private void cut(PartitionReport log, long base, long position) throws IOException {
        Path files = log.directory();
        if (base < 0) {
            disk.deleteIfExists(files.resolve(LogFiles.EPOCHS));
        }
        for (int i = log.segments().size() - 1; i >= 0 && log.segments().get(i).baseOffset() > base; i--) {
            deleteSegment(files, log.segments().get(i).baseOffset());
        }
        if (base >= 0) {
            for (String suffix : List.of(LogFiles.INDEX, LogFiles.TIME_INDEX, LogFiles.DAMAGED)) {
                disk.deleteIfExists(LogFiles.file(files, base, suffix));
            }
            disk.syncDirectory(files);
            try (DiskFile segment = disk.openOrCreate(LogFiles.log(files, base))) {
                segment.truncate(position);
                segment.sync();
            }
        }
        disk.syncDirectory(files);
    }

    private void deleteSegment(Path files, long base) throws IOException {
        LogRecovery.deleteSegment(disk, files, base);
        disk.deleteIfExists(LogFiles.file(files, base, LogFiles.DAMAGED));
    }
}
