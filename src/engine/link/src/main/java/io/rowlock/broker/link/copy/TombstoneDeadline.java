package io.rowlock.broker.link.copy;

import io.rowlock.broker.partition.Partition;
import io.rowlock.log.compaction.CompactionConfig;

/**
 * Knows until when the source keeps the tombstones and markers that a copy lacks. Not thread-safe.
 *
 * <p>The source keeps one for {@code delete.retention.ms}. A copy that is further behind may hold a value whose tombstone is gone, and
 * would keep that value forever. Whatever the copy lacks was written after the time at which it last had everything.
 */
final class TombstoneDeadline {

    /** With a shorter retention, even a first copy that takes two requests would count as late, and so would every repeat. */
    private static final long RETENTION_MIN_MILLIS = 60_000;

    private static final long RETENTION_MAX_MILLIS = Long.MAX_VALUE / 4;
    private static final long DEFAULT_RETENTION_MILLIS = 86_400_000;

    private final Partition partition;
    private long keptUntil = -1;
    private long sampleOffset = -1;
    private long sampleMillis;
    private long caughtUpAtMillis = -1;

    TombstoneDeadline(Partition partition) {
        this.partition = partition;
    }

    /** By the wall clock, or -1 if unknown. */
    long keptUntil() {
        return keptUntil;
    }

    /** The copy has committed all that the source had at this time. -1 if unknown. */
    long caughtUpAtMillis() {
        return caughtUpAtMillis;
    }

    void extendTo(long millis) {
        keptUntil = Math.max(keptUntil, millis);
    }

    /** At that time, the copy had no record that the source had superseded. */
    void completeAt(long millis) {
        extendTo(Math.min(millis, RETENTION_MAX_MILLIS) + retentionMillis());
    }

    /** Notes the source's high watermark. It counts once the copy has committed as much. */
    void onSourceEnd(long offset, long requestedAtMillis) {
        long committed = partition.view().highWatermark();
        if (sampleOffset >= 0 && committed >= sampleOffset) {
            caughtUpAtMillis = sampleMillis;
            completeAt(sampleMillis);
            sampleOffset = -1;
        }
        if (committed >= offset) {
            caughtUpAtMillis = requestedAtMillis;
            completeAt(requestedAtMillis);
        } else if (sampleOffset < 0) {
            sampleOffset = offset;
            sampleMillis = requestedAtMillis;
        }
    }

    boolean hasPassed(long nowMillis) {
        return partition.settings().compaction() != null && nowMillis > keptUntil;
    }

    /** Whether the value that the next leader would start with is a quarter of the retention old. */
    boolean shouldReplace(long stored) {
        return partition.settings().compaction() != null && keptUntil - stored > retentionMillis() / 4;
    }

    private long retentionMillis() {
        CompactionConfig compaction = partition.settings().compaction();
        long configured = compaction == null ? DEFAULT_RETENTION_MILLIS : compaction.deleteRetentionMillis();
        return Math.min(RETENTION_MAX_MILLIS, Math.max(RETENTION_MIN_MILLIS, configured));
    }
}
