package io.rowlock.broker.group.api;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the size of a response about many groups. Groups beyond the limit get a retriable error. Kafka's clients retry
 * only those groups, so each request makes progress. Thread-safe.
 */
public final class ResponseSizeBudget {

    /** The estimated size from which a response takes no more groups. */
    static final long BYTES_MAX = 16L << 20;

    private final AtomicLong reserved = new AtomicLong();

    /** Reserves {@code bytes}. Returns false if earlier groups have used up the budget. */
    public boolean tryReserve(long bytes) {
        return reserved.getAndAdd(bytes) < BYTES_MAX;
    }
}
