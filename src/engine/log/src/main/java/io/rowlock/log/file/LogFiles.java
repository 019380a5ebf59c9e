package io.rowlock.log.file;

import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Kafka's names for the files of a partition. */
public final class LogFiles {

    public static final String LOG = ".log";
    public static final String INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String TRANSACTION_INDEX = ".txnindex";
    public static final String TRANSACTION_CHECKSUMS = ".txncrc";
    public static final String SNAPSHOT = ".snapshot";
    public static final String EPOCHS = "leader-epoch-checkpoint";
    public static final String ARRIVALS = "arrival-times";
    public static final String UNSYNCED_ARRIVALS = "arrival-times.unsynced";
    public static final String EVICTED_PRODUCERS = "evicted-producers";
    public static final String METADATA = "partition.metadata";
    /** An empty file that records a failed sync. See {@link SyncFailureMarker}. */
    public static final String SYNC_FAILED = "sync-failed";

    /** An empty file that exists during a truncation. See {@link TruncationMarker}. */
    public static final String TRUNCATING = "truncating";

    /** An empty file that exists while several segments get the suffix {@link #SWAP_FILE}. They count only once it is gone. */
    public static final String SWAP_INCOMPLETE = "swap-incomplete";

    /** The suffix of an empty file that marks a segment for a repair. */
    public static final String DAMAGED = ".damaged";

    public static final String DELETED_FILE = ".deleted";
    /** The suffix of a file that compaction is still writing. */
    public static final String CLEANED_FILE = ".cleaned";
    /** The suffix of a complete compacted file that is about to replace other segments. */
    public static final String SWAP_FILE = ".swap";

    public static final String DELETED_DIRECTORY = "-delete";
    public static final String STRAY_DIRECTORY = "-stray";

    private static final int DIGITS = 20;

    private static final Pattern DELETED_PARTITION = Pattern.compile(".+-\\d+\\.[0-9a-f]+" + DELETED_DIRECTORY);

    private LogFiles() {}

    /** Whether a deleted partition's directory has this name. An operator's {@code to-delete} does not count. */
    public static boolean isDeletedDirectory(String name) {
        return name.endsWith(DELETED_DIRECTORY)
                && DELETED_PARTITION.matcher(name).matches();
    }

    public static Path log(Path directory, long baseOffset) {
        return file(directory, baseOffset, LOG);
    }

    public static Path index(Path directory, long baseOffset) {
        return file(directory, baseOffset, INDEX);
    }

    public static Path timeIndex(Path directory, long baseOffset) {
        return file(directory, baseOffset, TIME_INDEX);
    }

    /** Exists only for a segment with an aborted transaction. */
    public static Path transactionIndex(Path directory, long baseOffset) {
        return file(directory, baseOffset, TRANSACTION_INDEX);
    }

    /** Accompanies a transaction index, unless release 1.0.0 or an earlier one wrote that. */
    public static Path transactionChecksums(Path directory, long baseOffset) {
        return file(directory, baseOffset, TRANSACTION_CHECKSUMS);
    }

    public static Path snapshot(Path directory, long offset) {
        return file(directory, offset, SNAPSHOT);
    }

    public static Path withSuffix(Path path, String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }

    /**
     * The file name suffix for the log's {@code number}th deleted segment. The number is needed because each compaction
     * replaces the first segment under the same name.
     */
    public static String deletedSuffix(long number) {
        return "." + number + DELETED_FILE;
    }

    /** The offset in a file name of this suffix, or -1 if it is not such a name. */
    public static long offsetOf(String name, String suffix) {
        if (name.length() != DIGITS + suffix.length() || !name.endsWith(suffix)) {
            return -1;
        }
        long offset = 0;
        for (int i = 0; i < DIGITS; i++) {
            int digit = name.charAt(i) - '0';
            if (digit < 0 || digit > 9 || offset > (Long.MAX_VALUE - digit) / 10) {
                return -1;
            }
            offset = offset * 10 + digit;
        }
        return offset;
    }

    public static Path file(Path directory, long offset, String suffix) {
        String digits = Long.toString(offset);
        return directory.resolve("0".repeat(DIGITS - digits.length()) + digits + suffix);
    }

    /** Creates a directory with its parents. Also syncs an existing one, because its creator may have crashed before the sync. */
    public static void createDurably(Disk disk, Path directory) throws IOException {
        List<Path> changed = new ArrayList<>(List.of(directory));
        for (Path parent = directory.getParent(); parent != null; parent = parent.getParent()) {
            changed.add(0, parent);
            if (disk.exists(parent)) {
                break;
            }
        }
        disk.createDirectories(directory);
        for (Path each : changed) {
            disk.syncDirectory(each);
        }
    }

    /** The base offsets of the markers among these file names. */
    public static List<Long> markedAsDamaged(List<String> names) {
        return names.stream()
                .map(name -> offsetOf(name, DAMAGED))
                .filter(base -> base >= 0)
                .toList();
    }
}
