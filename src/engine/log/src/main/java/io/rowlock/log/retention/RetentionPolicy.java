package io.rowlock.log.retention;

import java.io.IOException;

/**
 * Decides which of the oldest segments can be deleted, by Kafka's rules: those below the log start offset, over the
 * size limit, or with only expired records.
 *
 * <p>Records at or above the high watermark are always kept. Unlike in Kafka, the active segment is deleted too if
 * it lies entirely below the log start offset, and a record's age counts from its {@linkplain ArrivalTimes arrival} too.
 */
public final class RetentionPolicy {

    private final Segments segments;
    private final long highWatermark;
    private final Expiry expiry;

    private RetentionPolicy(Segments segments, long highWatermark, Expiry expiry) {
        this.expiry = expiry;
        this.segments = segments;
        this.highWatermark = highWatermark;
    }

    /** The segments of a log, numbered from the oldest (0) to the active one. */
    public interface Segments {

        long logStartOffset();

        int segmentCount();

        long segmentBaseOffset(int i);

        /** The offset after the last that segment {@code i} may hold. */
        long segmentEndOffset(int i);

        int segmentSizeInBytes(int i);

        /** The later of the segment's largest timestamp and its last arrival, or -1 if it has neither. May block on the disk. */
        long ageStartMillis(int i) throws IOException;
    }

    /** Verifies a segment that has expired according to {@link Segments#ageStartMillis}. */
    @FunctionalInterface
    public interface Expiry {
        /** Whether all records of segment {@code i} are older than {@code cutoffMillis}. May block on the disk. */
        boolean isExpired(int i, long cutoffMillis) throws IOException;
    }

    /**
     * Returns the offset below which everything can be deleted: a segment's base offset, or the log end offset.
     *
     * @param nowMillis wall-clock time
     */
    public static long firstRetainedOffset(
            Segments segments, long highWatermark, RetentionConfig config, long nowMillis, Expiry expiry)
            throws IOException {
        return new RetentionPolicy(segments, highWatermark, expiry).firstRetainedOffset(config, nowMillis);
    }

    private long firstRetainedOffset(RetentionConfig config, long nowMillis) throws IOException {
        int gone = 0;
        while (isDeletable(gone) && segments.segmentEndOffset(gone) <= segments.logStartOffset()) {
            gone++;
        }
        if (config.deleteEnabled()) {
            gone = skipOverSizeLimit(gone, config.bytes());
            gone = skipExpired(gone, config, nowMillis);
        }
        int count = segments.segmentCount();
        return gone < count ? segments.segmentBaseOffset(gone) : segments.segmentEndOffset(count - 1);
    }

    private boolean isDeletable(int i) {
        int last = segments.segmentCount() - 1;
        return i <= last
                && segments.segmentEndOffset(i) <= highWatermark
                && (i < last || segments.segmentSizeInBytes(i) > 0);
    }

    private int skipOverSizeLimit(int from, long bytesMax) {
        if (bytesMax == RetentionConfig.UNLIMITED) {
            return from;
        }
        long over = -bytesMax;
        for (int i = from; i < segments.segmentCount(); i++) {
            over += segments.segmentSizeInBytes(i);
        }
        int gone = from;
        while (isDeletable(gone) && over >= segments.segmentSizeInBytes(gone)) {
            over -= segments.segmentSizeInBytes(gone);
            gone++;
        }
        return gone;
    }

    private int skipExpired(int from, RetentionConfig config, long nowMillis) throws IOException {
        int gone = from;
        while (isDeletable(gone) && hasExpired(gone, config, nowMillis)) {
            gone++;
        }
        return gone;
    }

    private boolean hasExpired(int i, RetentionConfig config, long nowMillis) throws IOException {
        long millisMax = config.maxAgeMillis(segments.segmentEndOffset(i));
        return millisMax != Long.MAX_VALUE
                && nowMillis - segments.ageStartMillis(i) > millisMax
                && expiry.isExpired(i, nowMillis - millisMax);
    }
}
