package io.rowlock.log.check;

import io.rowlock.log.TopicPartition;
import io.rowlock.log.check.Finding.Remedy;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Checks one partition's directory: its segments in parallel, and its other files. */
final class PartitionCheck {

    private static final String DROPPED = "the next start discards it and rebuilds the producer state from the batches";

    private final Disk disk;
    private final TopicPartition partition;
    private final Path directory;
    private final boolean clean;
    private final long recoveryPoint;
    private final long checkpointedStart;
    private final List<Finding> findings = new ArrayList<>();
    private boolean swapping;
    private long lastSnapshot = -1;
    private List<Long> marked = List.of();
    private int snapshots;
    private int producers;

    /**
     * @param clean whether the last shutdown was clean, so that everything is synced
     * @param recoveryPoint everything below this offset was synced, even after a crash
     */
    PartitionCheck(
            Disk disk,
            TopicPartition partition,
            Path directory,
            boolean clean,
            long recoveryPoint,
            long checkpointedStart) {
        this.disk = disk;
        this.partition = partition;
        this.directory = directory;
        this.clean = clean;
        this.recoveryPoint = recoveryPoint;
        this.checkpointedStart = checkpointedStart;
    }

    /** Walks each segment on {@code workers}; completes with the report. */
    CompletableFuture<PartitionReport> run(Executor workers) {
        List<String> names;
        try {
            names = disk.list(directory);
        } catch (IOException e) {
            findings.add(unreadable(directory, e));
            names = List.of();
        }
        TreeSet<Long> bases = new TreeSet<>();
        for (String name : names) {
            long base = LogFormats.offsetOf(name, LogFormats.LOG);
            if (base >= 0) {
                bases.add(base);
            }
        }
        marked = LogFiles.markedAsDamaged(names);
        UUID topicId = topicId();
        LogFormats.Epochs epochs = epochs(!bases.isEmpty());
        names.stream().sorted().forEach(name -> checkFile(name, bases));
        List<CompletableFuture<SegmentCheck.Result>> walks = new ArrayList<>();
        for (long base : bases) {
            Long next = bases.higher(base);
            SegmentCheck check = new SegmentCheck(
                    disk, directory, base, next == null ? Long.MAX_VALUE : next, syncedOffset(), epochs);
            walks.add(CompletableFuture.supplyAsync(check::run, workers));
        }
        return CompletableFuture.allOf(walks.toArray(CompletableFuture[]::new))
                .thenApply(done -> report(
                        topicId,
                        epochs,
                        walks.stream().map(CompletableFuture::join).toList()));
    }

    private long syncedOffset() {
        return clean ? Long.MAX_VALUE : recoveryPoint;
    }

    private PartitionReport report(
            @Nullable UUID topicId, LogFormats.@Nullable Epochs epochs, List<SegmentCheck.Result> results) {
        List<SegmentReport> segments =
                results.stream().map(SegmentCheck.Result::report).toList();
        results.forEach(result -> findings.addAll(result.findings()));
        long first = segments.isEmpty() ? checkpointedStart : segments.get(0).baseOffset();
        long end =
                segments.isEmpty() ? first : segments.get(segments.size() - 1).endOffset();
        if (!swapping
                && SegmentGaps.lacksFirstSegments(
                        first,
                        checkpointedStart,
                        recoveryPoint,
                        offset -> epochs == null ? -1 : epochs.epochOf(offset))) {
            findings.add(Finding.damage(
                    directory,
                    -1,
                    checkpointedStart,
                    "the segments below offset " + first + " are missing",
                    Remedy.SKIP_FIRST_SEGMENTS));
        }
        checkGaps(results, epochs != null && epochs.count() > 0);
        checkEndOffset(segments, end);
        return new PartitionReport(
                partition,
                directory,
                topicId,
                Math.max(first, checkpointedStart),
                end,
                recoveryPoint,
                epochs == null ? -1 : epochs.latest(),
                epochs == null ? 0 : epochs.count(),
                snapshots,
                producers,
                segments,
                findings);
    }

    /** A damaged segment has no reliable end, and an interrupted compaction may have deleted segments. */
    private void checkGaps(List<SegmentCheck.Result> results, boolean hasEpochs) {
        for (int i = 0; i < results.size() - 1 && !swapping; i++) {
            SegmentReport segment = results.get(i).report();
            long end = segment.endOffset();
            long next = results.get(i + 1).report().baseOffset();
            Path file = LogFormats.file(directory, segment.baseOffset(), LogFormats.LOG);
            if (end >= next
                    || next <= checkpointedStart
                    || SegmentGaps.fitsHole(end, next)
                    || results.get(i).findings().stream()
                            .anyMatch(found -> found.file().equals(file))) {
                continue;
            }
            // A start needs the leader epochs, and the producer state after the gap.
            boolean fillable = hasEpochs && lastSnapshot >= next && (i > 0 || segment.bytes() > 0);
            if (fillable && segment.bytes() == 0 && marked.contains(segment.baseOffset())) {
                continue;
            }
            String problem = "offsets " + end + " to " + (next - 1) + " are missing between this segment and the next";
            findings.add(
                    end < syncedOffset()
                            ? Finding.damage(
                                    file, segment.bytes(), end, problem, fillable ? Remedy.FILL_GAP : Remedy.TRUNCATE)
                            : Finding.note(
                                    file, segment.bytes(), end, problem + "; the next start truncates the log here"));
        }
    }

    private void checkEndOffset(List<SegmentReport> segments, long end) {
        SegmentReport last = segments.isEmpty() ? null : segments.get(segments.size() - 1);
        Path file = last == null ? directory : LogFormats.file(directory, last.baseOffset(), LogFormats.LOG);
        long position = last == null ? -1 : last.bytes();
        if (end < recoveryPoint) {
            findings.add(Finding.damage(
                    file,
                    position,
                    end,
                    "the log ends at offset " + end + ", but everything below " + recoveryPoint + " was synced",
                    Remedy.TRUNCATE));
        } else if (clean && recoveryPoint > 0 && end > recoveryPoint) {
            findings.add(Finding.damage(
                    file,
                    position,
                    recoveryPoint,
                    "the log ends at offset " + end + ", but it was closed at " + recoveryPoint,
                    "inspect the last batches with Kafka's DumpLogSegments, and restore the file from a replica or a"
                            + " backup"));
        }
    }

    private @Nullable UUID topicId() {
        Path file = directory.resolve(LogFormats.METADATA);
        try {
            UUID id = LogFormats.topicId(disk, directory);
            if (id == null) {
                findings.add(Finding.note(
                        file, -1, -1, "it has no topic id, which is normal only before the log's first sync"));
            }
            return id;
        } catch (IOException e) {
            findings.add(Finding.damage(
                    file,
                    0,
                    -1,
                    String.valueOf(e.getMessage()),
                    "write 'version: 0' and 'topic_id: <the id in rowlock.v_topics>', each on a line of its own"));
            return null;
        }
    }

    private LogFormats.@Nullable Epochs epochs(boolean anySegment) {
        Path file = directory.resolve(LogFormats.EPOCHS);
        try {
            LogFormats.Epochs epochs = LogFormats.epochs(disk.readAll(file));
            if (epochs == null) {
                findings.add(
                        Finding.damage(file, 0, -1, "it is not a valid leader epoch checkpoint", Remedy.DELETE_FILE));
            }
            return epochs;
        } catch (NoSuchFileException e) {
            if (anySegment) {
                findings.add(Finding.note(file, -1, -1, "it is missing; the next start rebuilds it"));
            }
        } catch (IOException e) {
            findings.add(unreadable(file, e));
        }
        return null;
    }

    private void checkFile(String name, Set<Long> bases) {
        Path file = directory.resolve(name);
        long snapshot = LogFormats.offsetOf(name, LogFormats.SNAPSHOT);
        if (snapshot >= 0) {
            checkSnapshot(file, snapshot);
        } else if (name.equals(LogFormats.EVICTED_PRODUCERS)) {
            checkEvictedProducers(file);
        } else if (ofMissingSegment(name, LogFormats.INDEX, bases)
                || ofMissingSegment(name, LogFormats.TIME_INDEX, bases)
                || ofMissingSegment(name, LogFiles.TRANSACTION_CHECKSUMS, bases)
                || ofMissingSegment(name, LogFormats.TRANSACTION_INDEX, bases)) {
            findings.add(Finding.note(file, -1, -1, "its segment is gone; the next start removes it"));
        } else if (name.equals(LogFormats.SYNC_FAILED)) {
            findings.add(Finding.note(
                    file,
                    -1,
                    -1,
                    "the replica was offline; the next start rewrites the data that may not have reached the disk"));
        } else if (name.endsWith(".deleted") || name.endsWith(".tmp") || name.equals(LogFormats.TRUNCATING)) {
            findings.add(Finding.note(file, -1, -1, "a leftover, which the next start removes"));
        } else if (name.endsWith(".cleaned") || name.equals(LogFiles.SWAP_INCOMPLETE) || name.endsWith(".swap")) {
            swapping |= name.endsWith(".swap");
            findings.add(Finding.note(
                    file, -1, -1, "a compaction was interrupted; the next start completes it or rolls it back"));
        } else if (name.endsWith(LogFiles.DAMAGED)) {
            findings.add(Finding.note(
                    file, -1, -1, "the node has found damage in this segment; the next start continues the repair"));
        } else if (!isKnown(name)) {
            findings.add(Finding.note(file, -1, -1, "not a Rowlock file; the node ignores it"));
        }
    }

    private static boolean ofMissingSegment(String name, String suffix, Set<Long> bases) {
        long base = LogFormats.offsetOf(name, suffix);
        return base >= 0 && !bases.contains(base);
    }

    private static boolean isKnown(String name) {
        return name.equals(LogFormats.EPOCHS)
                || name.equals(LogFiles.ARRIVALS)
                || name.equals(LogFiles.UNSYNCED_ARRIVALS)
                || name.equals(LogFormats.METADATA)
                || LogFormats.offsetOf(name, LogFormats.LOG) >= 0
                || LogFormats.offsetOf(name, LogFormats.INDEX) >= 0
                || LogFormats.offsetOf(name, LogFormats.TIME_INDEX) >= 0
                || LogFormats.offsetOf(name, LogFiles.TRANSACTION_CHECKSUMS) >= 0
                || LogFormats.offsetOf(name, LogFormats.TRANSACTION_INDEX) >= 0;
    }

    private void checkSnapshot(Path file, long offset) {
        try {
            int found = LogFormats.producersIn(disk.readAll(file));
            if (found >= 0) {
                snapshots++;
                lastSnapshot = offset;
                // In order of their names, so that the newest comes last.
                producers = found;
            } else if (offset < syncedOffset()) {
                findings.add(
                        Finding.damage(file, 0, offset, "it is not a valid producer snapshot", Remedy.DELETE_FILE));
            } else {
                findings.add(Finding.note(file, 0, offset, "it is not a valid producer snapshot; " + DROPPED));
            }
        } catch (IOException e) {
            findings.add(unreadable(file, e));
        }
    }

    /** The file is always synced, and the node cannot re-create it. */
    private void checkEvictedProducers(Path file) {
        try {
            if (LogFormats.producersIn(disk.readAll(file)) < 0) {
                findings.add(new Finding(
                        Finding.Severity.DAMAGE,
                        file,
                        0,
                        -1,
                        "it is not a valid producer snapshot",
                        "repeat this command with --repair, which deletes it. The retry of an evicted batch may then be appended again",
                        Remedy.DELETE_FILE));
            }
        } catch (IOException e) {
            findings.add(unreadable(file, e));
        }
    }

    static Finding unreadable(Path file, IOException e) {
        return Finding.damage(file, -1, -1, "it cannot be read: " + e, "check the disk and the file's permissions");
    }
}
