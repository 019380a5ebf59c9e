package io.rowlock.broker.api.fetch;

/** Whom a listener's fetches are for, which decides what is worth an answer at once. */
enum FetcherKind {
    /** They wait for records that they may see. */
    CONSUMERS,
    /** They wait for what is written, and hear in passing how far the others are. */
    REPLICAS,
    /** Replicas that serve consumers themselves, and so wait for the high watermark as well. */
    SERVING_REPLICAS;

    boolean isReplicas() {
        return this != CONSUMERS;
    }
}
