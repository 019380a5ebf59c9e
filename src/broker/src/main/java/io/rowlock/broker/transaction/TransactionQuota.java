package io.rowlock.broker.transaction;

import io.rowlock.broker.group.store.TransactionSnapshot;
import io.rowlock.net.BoundedLog;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of a node's transactional ids. Ids that it takes over from another node are always loaded.
 * Thread-safe.
 */
final class TransactionQuota {

    private static final System.Logger LOG = System.getLogger(TransactionCoordinator.class.getName());

    /** The limit on the partitions of all unfinished transactions together. */
    private static final long PARTITIONS_MAX = 1_000_000;

    private final int maxIds;
    private final BoundedLog log;
    private final AtomicInteger ids = new AtomicInteger();
    private final AtomicLong partitions = new AtomicLong();

    TransactionQuota(int maxIds, Clock clock) {
        this.maxIds = maxIds;
        this.log = new BoundedLog(LOG, clock, 1, Duration.ofMinutes(1));
    }

    /** Whether an id may change from {@code before}, which is null for a new id, to {@code after}. */
    boolean admits(@Nullable TransactionSnapshot before, TransactionSnapshot after) {
        if (before == null && ids.get() >= maxIds) {
            return reject("this node has " + maxIds
                    + " ids. Raise transactional.id.max.count, or lower transactional.id.expiration.ms");
        }
        int added = size(after) - size(before);
        return added <= 0
                || partitions.get() + added <= PARTITIONS_MAX
                || reject("the open transactions of this node have " + PARTITIONS_MAX
                        + " partitions. Use smaller transactions, or more nodes");
    }

    private boolean reject(String reason) {
        log.log(System.Logger.Level.WARNING, () -> "Rejecting a transactional producer, because " + reason);
        return false;
    }

    /** Records a change. Null means that the id is not loaded. */
    void record(@Nullable TransactionSnapshot before, @Nullable TransactionSnapshot after) {
        ids.addAndGet((after == null ? 0 : 1) - (before == null ? 0 : 1));
        partitions.addAndGet(size(after) - size(before));
    }

    private static int size(@Nullable TransactionSnapshot state) {
        return state == null ? 0 : state.partitions().size();
    }
}
