package io.rowlock.log.compaction;

import io.rowlock.log.retention.ConsumerHold;

/**
 * The compaction configs of a topic, with Kafka's semantics.
 *
 * @param minCleanableRatio {@code min.cleanable.dirty.ratio}: a log is compacted when its dirty ratio exceeds this
 * @param minLagMillis {@code min.compaction.lag.ms}: a segment with a younger record is not compacted
 * @param maxLagMillis {@code max.compaction.lag.ms}: an older dirty segment triggers compaction regardless of the
 *     ratio; {@link Long#MAX_VALUE} disables this
 * @param deleteRetentionMillis {@code delete.retention.ms}: how long a tombstone is retained after its first compaction
 * @param hold delays the removal of tombstones and transaction markers
 */
public record CompactionConfig(
        double minCleanableRatio, long minLagMillis, long maxLagMillis, long deleteRetentionMillis, ConsumerHold hold) {

    /** Kafka's defaults. */
    public static final CompactionConfig DEFAULT = new CompactionConfig(0.5, 0, Long.MAX_VALUE, 24L * 60 * 60 * 1000);

    public CompactionConfig(
            double minCleanableRatio, long minLagMillis, long maxLagMillis, long deleteRetentionMillis) {
        this(minCleanableRatio, minLagMillis, maxLagMillis, deleteRetentionMillis, ConsumerHold.NONE);
    }

    public CompactionConfig with(ConsumerHold other) {
        return new CompactionConfig(minCleanableRatio, minLagMillis, maxLagMillis, deleteRetentionMillis, other);
    }
}
