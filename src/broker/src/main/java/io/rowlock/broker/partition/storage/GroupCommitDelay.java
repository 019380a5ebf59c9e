package io.rowlock.broker.partition.storage;

/**
 * Decides how long the next sync waits for company. Producers send their next requests when the last ones are acknowledged, so
 * right after a sync as many appends as it acknowledged are on their way: a sync started at once would miss them, and two half
 * full syncs would follow each other for ever. Waiting ends when they have come, or after twice the time that a sync takes, by
 * when nearly all of them have; where they do not come, it is tried ever more rarely. Confined to the partition's owner.
 */
public final class GroupCommitDelay {

    /** However slow the disk, an append waits no longer than this for others. */
    public static final long WAIT_NANOS_MAX = 2_000_000;

    static final int SKIPS_MAX = 64;

    private boolean delaying;
    private int waitingBefore;
    private int expected;
    private long deadlineNanos;
    private int skips;
    private int skipsAfterMiss = 1;

    /**
     * A sync ended.
     *
     * @param acknowledged appends that it confirmed
     * @param waiting appends that were written meanwhile
     * @param syncNanos how long it took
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

    /** Whether to leave the next sync for later, now that {@code waiting} appends wait for it. */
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
        // Nearly all: who sends at a pace of his own would bring some of them too, and pay for each wait with his time.
        if (4 * (waiting - waitingBefore) >= 3 * expected) {
            skipsAfterMiss = 1;
            return;
        }
        skips = skipsAfterMiss;
        skipsAfterMiss = Math.min(SKIPS_MAX, 2 * skipsAfterMiss);
    }

    /** When the wait that goes on ends at the latest. */
    public long deadlineNanos() {
        return deadlineNanos;
    }
}
