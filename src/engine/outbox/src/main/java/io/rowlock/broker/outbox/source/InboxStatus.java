package io.rowlock.broker.outbox.source;

import java.time.Duration;

/**
 * What an inbox held when its sink was loaded.
 *
 * @param overdue the longest time for which a record has been due
 * @param waiting the keys whose first record has failed, and is retried
 * @param held the keys whose first record has no attempts left
 */
public record InboxStatus(long records, long bytes, Duration overdue, FailedKeys waiting, FailedKeys held) {
    public static final int RECORDS_MAX = 10_000;
    public static final long BYTES_MAX = 64 << 20;

    /** The status of every other kind of sink. */
    public static final InboxStatus EMPTY =
            new InboxStatus(0, 0, Duration.ZERO, new FailedKeys(0, ""), new FailedKeys(0, ""));

    /** @param first the first few keys, with their last errors */
    public record FailedKeys(long count, String first) {}
}
