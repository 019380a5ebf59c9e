package io.rowlock.log.file;

import io.rowlock.ports.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The ranges of a segment that fetches have just verified, so that consumers of the same cached records verify them once. Thread-safe.
 *
 * <p>A page may be evicted, and come back damaged from the disk. The ranges therefore count only while this process has read nothing
 * from any disk, and only for a limited time, because another process may have read the page.
 */
public final class VerifiedRanges {
    public static final Duration LIFETIME = Duration.ofSeconds(30);

    private static final int RANGES_MAX = 8;

    /** Verifying fewer bytes costs less than querying the disk's counter. */
    private static final int BYTES_MIN = 128 << 10;

    /** @param sinceNanos when its oldest part was verified */
    private record Range(int from, int until, long sinceNanos) {
        boolean isValid(long nowNanos) {
            return nowNanos - sinceNanos < LIFETIME.toNanos();
        }
    }

    private final SegmentFile file;
    private final Disk disk;

    // Guarded by this.
    /** With the latest range last. Most segments have none. */
    private List<Range> ranges = List.of();

    private long bytesReadFromDisks;

    VerifiedRanges(SegmentFile file, Disk disk) {
        this.file = file;
        this.disk = disk;
    }

    /** Returns true if the bytes between two positions are verified, and still in the page cache. May block on the disk. */
    public boolean areCached(int from, int until, long nowNanos) throws IOException {
        if (until - from < BYTES_MIN || !contains(from, until, nowNanos)) {
            return false;
        }
        new FileRecords(file, from, until - from).readAhead();
        dropIfDiskWasRead(disk.bytesReadFromDisks());
        return contains(from, until, nowNanos);
    }

    private synchronized boolean contains(int from, int until, long nowNanos) {
        return ranges.stream().anyMatch(range -> range.from <= from && until <= range.until && range.isValid(nowNanos));
    }

    private synchronized void dropIfDiskWasRead(long bytesRead) {
        if (bytesRead != bytesReadFromDisks) {
            bytesReadFromDisks = bytesRead;
            clear();
        }
    }

    /** Adds whole, intact batches. */
    public void add(int from, int until, long nowNanos) {
        long bytesRead = until - from < BYTES_MIN ? -1 : disk.bytesReadFromDisks();
        if (bytesRead >= 0) {
            join(from, until, nowNanos, bytesRead);
        }
    }

    private synchronized void join(int from, int until, long nowNanos, long bytesRead) {
        dropIfDiskWasRead(bytesRead);
        Range joined = new Range(from, until, nowNanos);
        List<Range> kept = new ArrayList<>();
        for (Range range : ranges) {
            if (!range.isValid(nowNanos)) {
                continue;
            }
            if (range.until < joined.from || joined.until < range.from) {
                kept.add(range);
            } else {
                joined = new Range(
                        Math.min(range.from, joined.from),
                        Math.max(range.until, joined.until),
                        range.sinceNanos - joined.sinceNanos < 0 ? range.sinceNanos : joined.sinceNanos);
            }
        }
        kept.add(joined);
        ranges = List.copyOf(kept.subList(Math.max(0, kept.size() - RANGES_MAX), kept.size()));
    }

    /** Makes the next reads verify everything again. */
    public synchronized void clear() {
        ranges = List.of();
    }
}
