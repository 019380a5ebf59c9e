package io.rowlock.log.damage;

import io.rowlock.log.LogView;
import io.rowlock.log.file.LogFiles;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;

/**
 * The segments of an open log that await a repair. A marker file for each makes a restart remember them. Thread-safe.
 *
 * <p>A start keeps a marked closed segment even if it fails its scan. The replica would otherwise go offline, although
 * it may have the only copy of other records.
 */
public final class LogDamage {
    /** @param inRecords false if all reads may succeed, as with a wrong offset index */
    public record Finding(String problem, boolean inRecords) {}

    /** Only a start can rebuild that file. One segment stands for all that contradict it. */
    public static final Finding WRONG_EPOCHS =
            new Finding("intact batches show that " + LogFiles.EPOCHS + " is wrong", false);

    private final Disk disk;
    private final Path directory;
    private final NavigableMap<Long, Finding> segments = new ConcurrentSkipListMap<>();
    private volatile BiConsumer<Long, Finding> listener = (base, finding) -> {};

    /** @param marked the result of {@link LogFiles#markedAsDamaged} when the log was opened */
    public LogDamage(Disk disk, Path directory, List<Long> marked) {
        this.disk = disk;
        this.directory = directory;
        marked.forEach(base -> segments.put(base, new Finding("damage was found before the restart", false)));
    }

    /** Passes the current findings, and each later report, on any thread. */
    public void listen(BiConsumer<Long, Finding> newListener) {
        listener = newListener;
        segments.forEach(newListener);
    }

    public void report(LogView view, int segment, Finding finding) {
        if (finding.equals(WRONG_EPOCHS)
                && segments.containsValue(finding)
                && !segments.containsKey(view.segmentBaseOffset(segment))) {
            return;
        }
        view.verifyAgainBelow(view.segmentEndOffset(segment));
        segments.put(view.segmentBaseOffset(segment), finding);
        listener.accept(view.segmentBaseOffset(segment), finding);
    }

    public void clear(long baseOffset) {
        segments.remove(baseOffset);
    }

    /**
     * Brings the markers up to date. Also puts an empty file in the place of a missing segment, so that a restart does not take its
     * records for deleted. Call it on the owner, while no compaction runs. Blocks on the disk.
     */
    public void persist(LogView view) throws IOException {
        for (long base : LogFiles.markedAsDamaged(disk.list(directory))) {
            if (!segments.containsKey(base)) {
                disk.deleteIfExists(LogFiles.file(directory, base, LogFiles.DAMAGED));
            }
        }
        for (long base : segments.keySet()) {
            createIfMissing(view.segmentFile(view.segmentIndexOf(base)).path());
            createIfMissing(LogFiles.file(directory, base, LogFiles.DAMAGED));
        }
    }

    private void createIfMissing(Path file) throws IOException {
        if (!disk.exists(file)) {
            disk.openOrCreate(file).close();
            disk.syncDirectory(directory);
        }
    }
}
