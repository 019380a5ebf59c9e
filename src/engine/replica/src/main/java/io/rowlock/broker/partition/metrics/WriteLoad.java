package io.rowlock.broker.partition.metrics;

/**
 * The sums of a node's writes over some time.
 *
 * @param bytes appended by its leaders and followers
 * @param syncNanos the durations of its {@code syncs}
 * @param squaredSyncNanos the squares of those durations
 */
public record WriteLoad(long bytes, long syncs, double syncNanos, double squaredSyncNanos) {

    public WriteLoad since(WriteLoad earlier) {
        return new WriteLoad(
                bytes - earlier.bytes,
                syncs - earlier.syncs,
                syncNanos - earlier.syncNanos,
                squaredSyncNanos - earlier.squaredSyncNanos);
    }

    /** Returns 0 without a sync. */
    public double meanSyncNanos() {
        return syncNanos / Math.max(1, syncs);
    }

    /** The mean duration of the sync that a record waits for, or 0. A long sync has more weight, because it delays more records. */
    public double syncNanosSeenByARecord() {
        return syncNanos > 0 ? squaredSyncNanos / syncNanos : 0;
    }
}
