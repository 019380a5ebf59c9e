package io.rowlock.broker.telemetry;

/** Why a pushed series is not kept. In lower case, it is the value of a metric's label. */
enum DropReason {
    NOT_SUBSCRIBED,
    /** Neither a gauge nor a cumulative sum. */
    UNSUPPORTED,
    /** Without a name or a value, too large, or a duplicate. */
    INVALID,
    CLIENT_LIMIT,
    NODE_LIMIT
}
