package io.rowlock.broker.partition.isr;

/**
 * One fetch session of a follower, and when it last fetched there, whatever it asked for. A request names only the partitions in
 * which something changed; for all others of the session this says that the follower is there and has nothing new to tell: where
 * it has acknowledged the end of a log, it was in step at this time. So what did not change costs nothing. A partition that the
 * follower left out, or never named, is not of the session. Thread-safe.
 */
public final class FollowerSession {

    private final int nodeId;
    private final long brokerEpoch;
    private volatile long lastFetchNanos;

    /**
     * Begins with a fetch.
     *
     * @param nodeId the follower
     * @param brokerEpoch under which it fetches
     * @param nowNanos monotonic
     */
    public FollowerSession(int nodeId, long brokerEpoch, long nowNanos) {
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.lastFetchNanos = nowNanos;
    }

    /** Another request of the session arrived. */
    public void fetched(long nowNanos) {
        lastFetchNanos = nowNanos;
    }

    /** Whether it is one of this follower under that registration. */
    public boolean belongsTo(int follower, long registration) {
        return nodeId == follower && brokerEpoch == registration;
    }

    public int nodeId() {
        return nodeId;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    /** Monotonic time in nanoseconds. */
    long lastFetchNanos() {
        return lastFetchNanos;
    }
}
