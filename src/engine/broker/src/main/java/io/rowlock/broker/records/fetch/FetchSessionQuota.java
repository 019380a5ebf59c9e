package io.rowlock.broker.records.fetch;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number of fetch sessions ({@code max.incremental.fetch.session.cache.slots}), and the total partitions in
 * sessions and delayed fetches. Thread-safe.
 */
public final class FetchSessionQuota {

    /** An upper bound for the heap size of one cached partition. */
    static final int PARTITION_BYTES = 512;

    private final AtomicInteger free;
    private final AtomicLong partitions = new AtomicLong();
    private final long partitionsMax;

    /**
     * @param count the maximum number of sessions
     * @param bytesMax the approximate heap limit for the partitions of all sessions
     */
    public FetchSessionQuota(int count, long bytesMax) {
        free = new AtomicInteger(count);
        partitionsMax = bytesMax / PARTITION_BYTES;
    }

    boolean tryAcquire() {
        if (free.decrementAndGet() >= 0) {
            return true;
        }
        free.incrementAndGet();
        return false;
    }

    void release() {
        free.incrementAndGet();
    }

    /** Whether this many more partitions may be cached beyond an immediate response. */
    boolean hasRoomFor(long more) {
        return partitions.get() + more <= partitionsMax;
    }

    void partitionAdded() {
        partitions.incrementAndGet();
    }

    void partitionsRemoved(int count) {
        partitions.addAndGet(-count);
    }

    /** The number of cached partitions. */
    long partitions() {
        return partitions.get();
    }
}
