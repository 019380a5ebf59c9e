package io.rowlock.log.retention;

import io.rowlock.log.LogView;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.segment.MaxTimestampScan;
import java.io.IOException;

/**
 * Confirms that a segment whose batch headers say it has expired holds no newer record. A header can understate its records'
 * timestamps: release 0.0.1 stored headers unchecked, and a plausible header of a compressed batch is still trusted.
 *
 * <p>The check reads the records, unless the file's last write has itself expired and happened while batches were validated.
 * That exception is the steady state, so retention does not read everything once more. Serves one retention check of one log.
 *
 * <p>Records that cannot be read count as being as old as the last write to their file.
 *
 * <p>Release 1.2.0 stored no arrival times. The last write to a file stands in for them only if it precedes the {@link ArrivalMarker}, so
 * no later copy or rewrite renews it. A segment that has no timestamp either counts from the marker at the earliest.
 */
public final class ExpiryCheck {

    /** After this many bytes no further segment is read, so that deleting need not wait for the scan of a whole log. */
    static final long SCAN_BYTES_MAX = 256L << 20;

    private final long validatedSinceMillis;
    private final long arrivalsSinceMillis;
    private final long scanBytesMax;
    private long scannedBytes;
    private boolean incomplete;

    /** A check that takes no file's last write for an arrival. */
    public ExpiryCheck(long validatedSinceMillis) {
        this(validatedSinceMillis, 0);
    }

    /**
     * @param validatedSinceMillis see {@link TimestampValidationMarker}
     * @param arrivalsSinceMillis see {@link ArrivalMarker}
     */
    public ExpiryCheck(long validatedSinceMillis, long arrivalsSinceMillis) {
        this(validatedSinceMillis, arrivalsSinceMillis, SCAN_BYTES_MAX);
    }

    ExpiryCheck(long validatedSinceMillis, long arrivalsSinceMillis, long scanBytesMax) {
        this.arrivalsSinceMillis = arrivalsSinceMillis;
        this.validatedSinceMillis = validatedSinceMillis;
        this.scanBytesMax = scanBytesMax;
    }

    /** Whether it kept a segment only because of the scan limit. The next check continues there. */
    public boolean isIncomplete() {
        return incomplete;
    }

    /** Whether all records of segment {@code i} are older than {@code cutoffMillis}. Blocks on the disk. */
    public boolean isExpired(LogView view, int i, long cutoffMillis) throws IOException {
        SegmentFile file = view.segmentFile(i);
        long lastWrite = file.lastModifiedMillis();
        boolean hasNoTime = view.ageStartMillis(i) < 0;
        if ((hasNoTime && arrivalsSinceMillis >= cutoffMillis)
                || (lastWrite >= cutoffMillis && (hasNoTime || lastWrite < arrivalsSinceMillis))) {
            return false;
        }
        MaxTimestampScan scan = view.timestampScan(i);
        int size = view.segmentSizeInBytes(i);
        int unscanned = size - scan.scannedBytes();
        if (unscanned > 0) {
            if (lastWrite > validatedSinceMillis && lastWrite < cutoffMillis) {
                return true;
            }
            if (scannedBytes >= scanBytesMax) {
                incomplete = true;
                return false;
            }
            scannedBytes += unscanned;
            scan.scanUpTo(file, size, lastWrite);
        }
        return scan.largest() < cutoffMillis;
    }
}
