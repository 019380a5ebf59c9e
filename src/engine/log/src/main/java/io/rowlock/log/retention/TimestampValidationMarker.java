package io.rowlock.log.retention;

import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An empty file in the data directory whose modification time says since when record timestamps are validated. Older segments
 * may be from release 0.0.1, which trusted every batch header. Losing the file only makes {@link ExpiryCheck} read more.
 */
public final class TimestampValidationMarker {

    private static final System.Logger LOG = System.getLogger(TimestampValidationMarker.class.getName());
    private static final String NAME = "timestamps-validated";

    private TimestampValidationMarker() {}

    /** The marker's time in milliseconds. Creates a missing marker; {@link Long#MAX_VALUE} if that fails. Blocks on the disk. */
    public static long validatedSince(Disk disk, Path dataDirectory) {
        Path marker = dataDirectory.resolve(NAME);
        try {
            if (!disk.exists(marker)) {
                disk.openOrCreate(marker).close();
            }
            return disk.lastModifiedMillis(marker);
        } catch (IOException e) {
            // Retention has to work on a full disk.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot create or read {0}: {1}. Retention reads each expired segment before deleting it.",
                    marker,
                    e.getMessage());
            return Long.MAX_VALUE;
        }
    }
}
