package io.rowlock.log.retention;

import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A file in the data directory that says since when its logs have {@link ArrivalTimes}. The time is its content, so a copy of the
 * directory keeps it. {@link ExpiryCheck} needs it for the segments of release 1.2.0 and earlier.
 */
public final class ArrivalMarker {

    private static final System.Logger LOG = System.getLogger(ArrivalMarker.class.getName());
    private static final String NAME = "arrivals-since";

    private ArrivalMarker() {}

    /** The marker's time in milliseconds. Replaces a missing or damaged marker with one for now. Blocks on the disk. */
    public static long arrivalsSince(Disk disk, Path dataDirectory, long nowMillis) throws IOException {
        Path marker = dataDirectory.resolve(NAME);
        String text = disk.exists(marker) ? new String(disk.readAll(marker), StandardCharsets.UTF_8).strip() : "";
        if (text.matches("\\d{1,18}")) {
            return Long.parseLong(text);
        }
        try {
            disk.replace(marker, (nowMillis + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (DiskFullException e) {
            LOG.log(System.Logger.Level.DEBUG, "A later start writes " + marker + ", once the disk has space", e);
        }
        return nowMillis;
    }
}
