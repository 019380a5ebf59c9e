package io.rowlock.broker.partition.storage;

/**
 * Delays the next sync briefly, so that it covers more appends. A coordinator does the same for offset commits. Not thread-safe.
 *
 * <p>Producers send their next requests when the previous ones are acknowledged. Right after a sync, about as many
 * appends as it acknowledged are therefore in flight. An immediate sync would miss them, and half-full syncs would
 * alternate forever.
 *
 * <p>The delay ends when those appends have arrived, or after twice the sync time. If they do not arrive, the delay is
 * tried less and less often.
 */
public final class GroupCommitDelay {

    /** The longest delay, however slow the disk is. */
    public static final long WAIT_NANOS_MAX = 2_000_000;

    static final int SKIPS_MAX = 64;

    private boolean delaying;
    private int waitingBefore;
    private int expected;
    private long deadlineNanos;
    private int skips;
    private int skipsAfterMiss = 1;

    /**
     * Called when a sync has ended.
     *
     * @param acknowledged the number of appends that it acknowledged
     * @param waiting the number of appends that still wait
     * @param syncNanos its duration
     */
    public void onSynced(int acknowledged, int waiting, long syncNanos, long nowNanos) {
        delaying = false;
        if (acknowledged == 0) {
            return;
        }
        if (skips > 0) {
            skips--;
            return;
        }
        delaying = true;
        waitingBefore = waiting;
        expected = acknowledged;
        deadlineNanos = nowNanos + Math.min(2 * syncNanos, WAIT_NANOS_MAX);
    }

    /** Whether to delay the next sync, given that {@code waiting} appends wait for it. */
    public boolean shouldDelay(int waiting, long nowNanos) {
        if (!delaying) {
            return false;
        }
        if (waiting - waitingBefore >= expected) {
            delaying = false;
            skipsAfterMiss = 1;
        } else if (nowNanos - deadlineNanos >= 0) {
            delaying = false;
            onMiss(waiting);
        }
        return delaying;
    }

    private void onMiss(int waiting) {
        // Requires 3/4 of them. Producers that send at their own pace also deliver some, but each delay only adds to
        // their latency.
        if (4 * (waiting - waitingBefore) >= 3 * expected) {
            skipsAfterMiss = 1;
            return;
        }
        skips = skipsAfterMiss;
        skipsAfterMiss = Math.min(SKIPS_MAX, 2 * skipsAfterMiss);
    }

    /** The time at which the current delay ends. */
    public long deadlineNanos() {
        return deadlineNanos;
    }
}
