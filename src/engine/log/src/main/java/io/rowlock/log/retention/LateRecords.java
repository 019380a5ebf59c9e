package io.rowlock.log.retention;

import io.rowlock.log.LogView;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;

/**
 * Decides which appends of a leader need an entry in the {@link ArrivalTimes}.
 *
 * <p>An entry costs a sync, so its time lies a little in the future, and it covers the late records that follow until then. That margin
 * starts at 1 s, and grows while late records keep coming. The margin and the tolerance for a timestamp stay within 1 % of a retention
 * of 100 s or more.
 */
public final class LateRecords {

    private static final long MILLIS_MIN = 1_000;
    private static final long TOLERANCE_MILLIS_MAX = 60_000;
    private static final long MARGIN_MILLIS_MAX = 600_000;

    /** No margin, and no usual difference between two nodes' clocks, puts an entry this far into the future. */
    private static final long WRONG_CLOCK_MILLIS = 3_600_000;

    private LateRecords() {}

    /** Returns the times with which a log may append the batch at {@code offset}. */
    public static ArrivalTimes stamp(
            ArrivalTimes before, RecordBatch batch, long offset, RetentionConfig retention, long nowMillis) {
        if (before.latest() > nowMillis + WRONG_CLOCK_MILLIS
                && batch.maxTimestamp() <= nowMillis + TOLERANCE_MILLIS_MAX) {
            // A leader's clock was ahead for a while, and its entry would stop retention until that date. A clock that
            // is behind now
            // must not lower correct entries, so the producer's timestamp has to agree.
            return before.cappedAt(nowMillis + MILLIS_MIN);
        }
        long share = shareOf(retention);
        // Compaction or a trim may leave only the first record.
        long timestamp = Math.min(batch.baseTimestamp(), batch.maxTimestamp());
        if (nowMillis <= before.latest()
                || timestamp >= nowMillis - bounded(share, TOLERANCE_MILLIS_MAX)
                || batch.isControl()) {
            return before;
        }
        long elapsed = before.isEmpty() ? 0 : nowMillis - before.earliest();
        return before.plus(offset, nowMillis + bounded(Math.min(share, elapsed / 4), MARGIN_MILLIS_MAX));
    }

    /**
     * Returns the log's times with those of the late segments that release 1.2.0 or an earlier one has written. Only their files' last
     * writes show when they arrived, and a move, a rewrite or the bucket would lose that. Blocks on the disk.
     *
     * @param arrivalsSinceMillis see {@link ArrivalMarker}. A segment without timestamps counts from then, as in {@link ExpiryCheck}
     */
    public static ArrivalTimes withFileTimes(LogView view, RetentionConfig retention, long arrivalsSinceMillis)
            throws IOException {
        long tolerance = bounded(shareOf(retention), TOLERANCE_MILLIS_MAX);
        ArrivalTimes found = ArrivalTimes.NONE;
        for (int i = 0; i < view.segmentCount(); i++) {
            long lastWrite = view.segmentFile(i).lastModifiedMillis();
            if (lastWrite > 0 && lastWrite < arrivalsSinceMillis && view.segmentSizeInBytes(i) > 0) {
                long ageStart = view.ageStartMillis(i);
                if (ageStart < lastWrite - tolerance) {
                    found = found.plus(view.segmentBaseOffset(i), ageStart < 0 ? arrivalsSinceMillis : lastWrite);
                }
            }
        }
        return found.isEmpty() ? view.arrivals() : view.arrivals().max(found);
    }

    private static long shareOf(RetentionConfig retention) {
        return retention.millis() == RetentionConfig.UNLIMITED ? Long.MAX_VALUE : retention.millis() / 100;
    }

    private static long bounded(long millis, long max) {
        return Math.max(MILLIS_MIN, Math.min(millis, max));
    }
}
