package io.rowlock.broker.records.fetch;

/**
 * An incremental fetch session (KIP-227): a client's partitions, and the epoch that detects lost and repeated requests.
 * Confined to the connection's event loop.
 */
final class FetchSession {

    private final int id;
    private final boolean byTopicId;
    private final FetchPartitionSet partitions;
    private int nextEpoch = 1;

    /**
     * @param byTopicId whether the client names topics by id, which may not change within a session
     * @param partitionSet an empty set
     */
    FetchSession(int id, boolean byTopicId, FetchPartitionSet partitionSet) {
        this.partitions = partitionSet;
        this.id = id;
        this.byTopicId = byTopicId;
    }

    int id() {
        return id;
    }

    boolean byTopicId() {
        return byTopicId;
    }

    FetchPartitionSet partitions() {
        return partitions;
    }

    int nextEpoch() {
        return nextEpoch;
    }

    void advanceEpoch() {
        // 0 starts a session and negative numbers end one.
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
    }
}
