package io.rowlock.broker.records.fetch;

/** The kind of client that fetches on a listener. It decides which changes complete a delayed fetch. */
enum FetcherKind {
    /** Consumers wait for records that are visible to them. */
    CONSUMERS,
    /** Followers wait for appends. They receive a new high watermark with the next response. */
    REPLICAS,
    /** Followers that serve consumers also wait for a new high watermark. */
    SERVING_REPLICAS;

    boolean isReplicas() {
        return this != CONSUMERS;
    }
}
