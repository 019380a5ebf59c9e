package io.rowlock.log.journal;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Repeats the journaled writes of a process that crashed, syncs the segment files, and removes the journal. It runs
 * before any log is recovered, and a crash during a replay only repeats it.
 */
final class JournalReplay {

    private static final System.Logger LOG = System.getLogger(JournalReplay.class.getName());

    private static final int SECTOR_BYTES = 512;

    /** Log recovery takes this many zeros at the end of a sector for a torn write. */
    private static final int RECOGNIZED_ZEROS = 16;

    private static final int SCAN_BUFFER_BYTES = 64 * 1024;

    private final LogEnvironment environment;
    private final Path root;

    /** By incarnation. */
    private final Map<Long, Target> targets = new LinkedHashMap<>();

    private long replayedBytes;

    /** A segment file that has entries. */
    private static final class Target {
        final SegmentFile file;

        /** Whether the remaining entries do not apply. */
        boolean skipped;

        /** The end of the last replayed entry, or 0. */
        int end;

        /** The start of that entry. */
        int lastPosition;

        Target(SegmentFile file) {
            this.file = file;
        }
    }

    private JournalReplay(LogEnvironment environment, Path root) {
        this.environment = environment;
        this.root = root;
    }

    /** Replays the journal in {@code directory} into the locked data directory {@code root}. After an exception the journal stays. */
    static void run(LogEnvironment environment, Path root, Path directory) throws IOException {
        Disk disk = environment.disk();
        JournalReader reader = JournalReader.in(disk, directory);
        new JournalReplay(environment, root).replay(reader);
        // A file that only seems empty comes first: the last process may have died before it synced the file's reset.
        for (Path path : reader.files()) {
            try (JournalFile file = new JournalFile(disk, path)) {
                file.reset(JournalFile.NO_GENERATION);
            }
        }
        for (Path path : reader.files()) {
            disk.deleteIfExists(path);
        }
    }

    private void replay(JournalReader reader) throws IOException {
        try {
            reader.forEach(this::apply);
            for (Target target : targets.values()) {
                if (target.end > 0) {
                    target.file.syncWrites();
                    truncateTornHeader(target);
                }
            }
        } finally {
            for (Target target : targets.values()) {
                target.file.release();
            }
        }
        if (replayedBytes > 0) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Replayed {0} bytes from the journal into {1} segments",
                    Long.toString(replayedBytes),
                    Integer.toString(targets.size()));
        }
    }

    private void apply(JournalReader.Append append) throws IOException {
        Target target = targets.get(append.incarnation());
        if (target == null) {
            Path path = LogFiles.log(root.resolve(append.directoryName()), append.baseOffset());
            target = new Target(SegmentFile.writable(environment, path));
            // The file's name was durable before its first entry, so a missing file was deleted.
            target.skipped = !environment.disk().exists(path);
            targets.put(append.incarnation(), target);
        }
        target.skipped = target.skipped || (append.position() != target.end && !isCompleteBefore(target.file, append));
        if (!target.skipped) {
            int bytes = append.batches().remaining();
            try {
                target.file.write(append.position(), append.batches());
            } catch (IOException e) {
                throw new IOException("cannot replay the journal into " + target.file.path() + ": " + e, e);
            }
            target.lastPosition = append.position();
            target.end = append.position() + bytes;
            replayedBytes += bytes;
        }
    }

    /** False if the crash interrupted the sync of earlier batches. Neither this entry nor a later one was confirmed then. */
    private static boolean isCompleteBefore(SegmentFile file, JournalReader.Append append) throws IOException {
        if (file.size() < append.position()) {
            return false;
        }
        BatchScanner scanner = new BatchScanner(file, append.durablePosition(), append.position(), SCAN_BUFFER_BYTES);
        while (scanner.next()) {
            if (!scanner.load().hasValidCrc()) {
                return false;
            }
        }
        return scanner.problem() == null;
    }

    /**
     * Truncates after the last entry if the few bytes up to the end of its sector were lost. The replay leaves too few
     * zeros there for log recovery to recognize a torn write.
     */
    private static void truncateTornHeader(Target target) throws IOException {
        int rest = -target.end & (SECTOR_BYTES - 1);
        ByteBuffer found = ByteBuffer.allocate(RECOGNIZED_ZEROS);
        if (rest == 0
                || rest >= RECOGNIZED_ZEROS
                || target.file.read(target.end, found.slice(0, rest)) < rest
                || !found.equals(ByteBuffer.allocate(RECOGNIZED_ZEROS))) {
            return;
        }
        long nextOffset = 0;
        BatchScanner scanner = new BatchScanner(target.file, target.lastPosition, target.end, SCAN_BUFFER_BYTES);
        while (scanner.next()) {
            nextOffset = scanner.batch().nextOffset();
        }
        // A valid batch begins with the leading zeros of its base offset.
        if (rest * Byte.SIZE > Long.numberOfLeadingZeros(nextOffset)) {
            target.file.truncate(target.end);
            target.file.sync();
        }
    }
}
