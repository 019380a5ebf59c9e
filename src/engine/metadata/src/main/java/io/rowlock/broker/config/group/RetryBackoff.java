package io.rowlock.broker.config.group;

/**
 * How long a share group's record waits after a failed attempt.
 *
 * @param initialMs the wait after the first attempt, which doubles with each further one
 * @param isDefault whether the group has no {@code share.retry.backoff.ms}. The first retry is then immediate, and a record also
 *     waits after an expired lock or a lost connection
 */
public record RetryBackoff(int initialMs, boolean isDefault) {

    /** With the default delivery limit, the waits add up to about an hour. */
    public static final RetryBackoff DEFAULT = new RetryBackoff(1_000, true);

    static final int CHOSEN_MAX_MS = 60_000;
    private static final int DEFAULT_MAX_MS = 300_000;

    /** The backoff of a group with this {@code share.retry.backoff.ms}. */
    public static RetryBackoff of(int initialMs) {
        return new RetryBackoff(initialMs, false);
    }

    /** The wait after that many failed attempts, or 0 for none. */
    public long millisAfter(int attempts) {
        if (attempts < (isDefault ? 2 : 1)) {
            return 0;
        }
        return (long)
                Math.min(isDefault ? DEFAULT_MAX_MS : CHOSEN_MAX_MS, Math.scalb((double) initialMs, attempts - 1));
    }
}
