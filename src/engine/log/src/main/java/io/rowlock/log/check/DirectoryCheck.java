package io.rowlock.log.check;

import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.log.journal.JournalReader;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Checks a data directory by cross-checking its files. Takes no lock and opens files only for reading. */
public final class DirectoryCheck {

    static final String JOURNAL = "journal";

    static final String META = "meta.properties";
    private static final String ID_KEY = "directory.id=";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    private static final String LOG_STARTS = "log-start-offset-checkpoint";

    private final Disk disk;
    private final Path root;
    private final List<Finding> findings = new ArrayList<>();

    public DirectoryCheck(Disk disk, Path root) {
        this.disk = disk;
        this.root = root;
    }

    /**
     * Checks the partitions that {@code wanted} accepts, and blocks until all are done.
     *
     * @param workers each thread checks one segment at a time, with a buffer of 1 MiB
     * @throws NoSuchFileException if the path is not a data directory
     * @throws IOException if it cannot be listed
     */
    public DirectoryReport run(Predicate<TopicPartition> wanted, Executor workers) throws IOException {
        String id = directoryId();
        boolean clean = disk.exists(root.resolve(CLEAN_SHUTDOWN));
        Map<TopicPartition, Long> recoveryPoints = offsets(RECOVERY_POINTS);
        Map<TopicPartition, Long> logStarts = offsets(LOG_STARTS);
        checkJournal();
        Map<String, TopicPartition> directories = new TreeMap<>();
        for (String name : disk.list(root)) {
            TopicPartition partition = partitionAt(name);
            if (partition != null && wanted.test(partition)) {
                directories.put(name, partition);
            }
        }
        List<CompletableFuture<PartitionReport>> checks = new ArrayList<>();
        directories.forEach((name, partition) -> checks.add(new PartitionCheck(
                        disk,
                        partition,
                        root.resolve(name),
                        clean,
                        recoveryPoints.getOrDefault(partition, 0L),
                        logStarts.getOrDefault(partition, 0L))
                .run(workers)));
        List<PartitionReport> reports = checks.stream()
                .map(CompletableFuture::join)
                .sorted(Comparator.comparing(
                                (PartitionReport report) -> report.partition().topic())
                        .thenComparing(report -> report.partition().partition()))
                .toList();
        recoveryPoints.forEach((partition, point) -> {
            if (point > 0 && wanted.test(partition) && !directories.containsKey(partition.directoryName())) {
                findings.add(Finding.damage(
                        root.resolve(partition.directoryName()),
                        -1,
                        point,
                        "it is missing, but everything below offset " + point + " was synced",
                        "restore it from a replica or a backup; if its topic was deleted, nothing has to be done"));
            }
        });
        return new DirectoryReport(root, id, clean, reports, findings);
    }

    private void checkJournal() {
        Path journal = root.resolve(JOURNAL);
        try {
            long bytes = JournalReader.open(disk, root).pendingBytes();
            if (bytes > 0) {
                findings.add(Finding.note(
                        journal,
                        -1,
                        -1,
                        "it holds " + bytes
                                + " bytes of records that the segments may lack; the next start writes them"));
            }
        } catch (IOException e) {
            findings.add(Finding.damage(
                    journal,
                    -1,
                    -1,
                    String.valueOf(e.getMessage()),
                    "if it cannot be restored, repeat this command with --repair --discard-journal"));
        }
    }

    private String directoryId() throws IOException {
        Path file = root.resolve(META);
        String text = new String(disk.readAll(file), StandardCharsets.UTF_8);
        for (String line : text.split("\n")) {
            if (line.startsWith(ID_KEY)) {
                return line.substring(ID_KEY.length()).strip();
            }
        }
        findings.add(Finding.damage(
                file,
                0,
                -1,
                "it has no directory.id",
                "start the node, which restores it from " + DirectoryOwner.FILE
                        + "; without that file, restore it from a backup"));
        return "";
    }

    private Map<TopicPartition, Long> offsets(String name) {
        Path file = root.resolve(name);
        try {
            return LogFormats.offsets(disk, file);
        } catch (IOException e) {
            findings.add(Finding.damage(
                    file, 0, -1, String.valueOf(e.getMessage()), "start the node, which writes this file again"));
            return Map.of();
        }
    }

    /** Returns the partition that a node would open from this directory, or null. */
    private @Nullable TopicPartition partitionAt(String name) {
        if (LogFormats.isDeleted(name)) {
            findings.add(Finding.note(
                    root.resolve(name), -1, -1, "it belongs to a deleted partition; the next start removes it"));
            return null;
        }
        if (LogFormats.isStray(name)) {
            findings.add(
                    Finding.note(
                            root.resolve(name),
                            -1,
                            -1,
                            "a stray partition, renamed because its topic id was unknown; it may be the only copy of its records"));
            return null;
        }
        return LogFormats.partitionOf(name);
    }
}
