package io.rowlock.log.retention;

import io.rowlock.log.LogCleanup;

/**
 * The retention configs of a topic, with Kafka's semantics.
 *
 * @param deleteEnabled whether {@code cleanup.policy} contains {@code delete}; otherwise only segments below the log
 *     start offset are deleted
 * @param millis {@code retention.ms}: the maximum age of a segment's newest record, or -1 for no limit
 * @param bytes {@code retention.bytes}: the maximum size of the log, or -1 for no limit
 * @param fileDeleteDelayMillis {@code file.delete.delay.ms}: how long the files of a deleted segment stay on disk
 * @param hold delays only the limit on the age
 */
public record RetentionConfig(
        boolean deleteEnabled, long millis, long bytes, long fileDeleteDelayMillis, ConsumerHold hold) {

    /** No limit. */
    public static final long UNLIMITED = -1;

    /** Kafka's defaults. */
    public static final RetentionConfig DEFAULT =
            new RetentionConfig(true, 7L * 24 * 60 * 60 * 1000, UNLIMITED, 60_000);

    /** Deletes nothing by age or size. Only {@link LogCleanup#advanceLogStart} removes records. */
    public static final RetentionConfig KEEP_ALL = new RetentionConfig(false, UNLIMITED, UNLIMITED, 60_000);

    public RetentionConfig {
        if (millis < UNLIMITED || bytes < UNLIMITED || fileDeleteDelayMillis < 0) {
            throw new IllegalArgumentException("retention settings must be positive, or -1 for no limit");
        }
    }

    public RetentionConfig(boolean deleteEnabled, long millis, long bytes, long fileDeleteDelayMillis) {
        this(deleteEnabled, millis, bytes, fileDeleteDelayMillis, ConsumerHold.NONE);
    }

    public RetentionConfig with(ConsumerHold other) {
        return new RetentionConfig(deleteEnabled, millis, bytes, fileDeleteDelayMillis, other);
    }

    /** The maximum age of a segment or a chunk that ends before {@code endOffset}, or {@link Long#MAX_VALUE} for no limit. */
    public long maxAgeMillis(long endOffset) {
        long delay = hold.delayMillis(endOffset);
        return millis == UNLIMITED || millis > Long.MAX_VALUE - delay ? Long.MAX_VALUE : millis + delay;
    }
}
