package io.rowlock.log.retention;

import io.rowlock.log.file.LogFiles;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The two files with a log's {@link ArrivalTimes}. A log that never had a late record has neither.
 *
 * <p>The log's next sync replaces the durable file, before the replica confirms the records. A process that is killed before that leaves
 * its records in the page cache, and they would expire at once. So the owner first overwrites a second file, which it never syncs.
 */
public record ArrivalFiles(Disk disk, Path directory) {

    private static final System.Logger LOG = System.getLogger(ArrivalFiles.class.getName());

    /** @param durable whether the durable file has these times */
    public record Loaded(ArrivalTimes times, boolean durable) {}

    /** If the times are lost to damage, all records count as new, which keeps them for longer but loses none. */
    public Loaded load(long nowMillis) throws IOException {
        ArrivalTimes durable = read(LogFiles.ARRIVALS);
        ArrivalTimes unsynced = read(LogFiles.UNSYNCED_ARRIVALS);
        if (durable != null) {
            ArrivalTimes times = unsynced == null ? durable : durable.max(unsynced);
            return new Loaded(times, times.equals(durable));
        }
        if (unsynced != null && !unsynced.isEmpty()) {
            return new Loaded(unsynced, false);
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "{0} is damaged. Retention counts the age of this replica''s records from now.",
                directory.resolve(LogFiles.ARRIVALS));
        return new Loaded(ArrivalTimes.NONE.plus(0, nowMillis), false);
    }

    private @Nullable ArrivalTimes read(String name) throws IOException {
        Path file = directory.resolve(name);
        return disk.exists(file) ? ArrivalTimes.decode(disk.readAll(file)) : ArrivalTimes.NONE;
    }

    /** Writes to the page cache. Call it before the records are written. */
    public void writeUnsynced(ArrivalTimes times) throws IOException {
        try (DiskFile out = disk.openOrCreate(directory.resolve(LogFiles.UNSYNCED_ARRIVALS))) {
            out.write(0, ByteBuffer.wrap(times.encode()));
        }
    }

    /** Blocks on the disk. */
    public void writeDurably(ArrivalTimes times) throws IOException {
        disk.replace(directory.resolve(LogFiles.ARRIVALS), times.encode());
    }
}
