package io.rowlock.broker.records.fetch;

import io.rowlock.broker.access.acl.Access;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that one client fetches, and the subset that needs a check. A partition needs one if it was just
 * requested, had data at its last check, or has changed since. Confined to the connection's event loop, except for
 * {@link #onChanged} and {@link #wake}.
 */
final class FetchPartitionSet {

    private record Key(UUID topicId, String topicName, int index) {}

    private final FetchSessionQuota slots;
    private final FetcherKind fetcherKind;
    private final Map<Key, CachedPartition> targets = new LinkedHashMap<>();
    /** The partitions to check, in serving order. A partition that was sent moves to the end. */
    private final LinkedHashSet<CachedPartition> pending = new LinkedHashSet<>();

    private final Queue<CachedPartition> notifications = new ConcurrentLinkedQueue<>();
    /** Whether a queued notification must wake a delayed fetch. */
    private volatile boolean waking;

    private volatile @Nullable Runnable waiter;

    private Access access = Access.UNRESTRICTED;

    /** Creates a set for a consumer. */
    FetchPartitionSet(FetchSessionQuota slots) {
        this(slots, FetcherKind.CONSUMERS);
    }

    /**
     * @param slots the quota that each partition counts against
     * @param fetcherKind the kind of client
     */
    FetchPartitionSet(FetchSessionQuota slots, FetcherKind fetcherKind) {
        this.slots = slots;
        this.fetcherKind = fetcherKind;
    }

    FetcherKind fetcherKind() {
        return fetcherKind;
    }

    CachedPartition add(UUID topicId, String topicName, int index) {
        CachedPartition target = targets.computeIfAbsent(new Key(topicId, topicName, index), key -> {
            slots.partitionAdded();
            return new CachedPartition(this, topicId, topicName, index);
        });
        target.resume();
        pending.add(target);
        return target;
    }

    void remove(UUID topicId, String topicName, int index) {
        CachedPartition gone = targets.remove(new Key(topicId, topicName, index));
        if (gone != null) {
            slots.partitionsRemoved(1);
            gone.unsubscribe();
            pending.remove(gone);
        }
    }

    void clear() {
        waiter = null;
        targets.values().forEach(CachedPartition::unsubscribe);
        slots.partitionsRemoved(targets.size());
        targets.clear();
        pending.clear();
        notifications.clear();
    }

    /** Makes all partitions pending if the client's rights changed, so that a revocation also fails the idle ones. */
    void authorizeWith(Access current) {
        if (current != access) {
            access = current;
            pending.addAll(targets.values());
        }
    }

    int size() {
        return targets.size();
    }

    Collection<CachedPartition> all() {
        return targets.values();
    }

    /** Returns the partitions to check now. */
    List<CachedPartition> pending() {
        waking = false;
        for (CachedPartition changed = notifications.poll(); changed != null; changed = notifications.poll()) {
            changed.clearNotification();
            if (changed.partition() != null && !changed.isPaused()) {
                pending.add(changed);
            }
        }
        return new ArrayList<>(pending);
    }

    /** Skips the partition until it changes. */
    void markIdle(CachedPartition target) {
        pending.remove(target);
    }

    /** Skips the partition, even if it changes, until it is {@linkplain #add requested} again. */
    void pause(CachedPartition target) {
        target.pause();
        pending.remove(target);
    }

    /** Checks the partition again after all others. */
    void moveToEnd(CachedPartition target) {
        pending.remove(target);
        pending.add(target);
    }

    /** Sets the callback for changes, or clears it with null. It may run several times, on any thread. */
    void awaitChange(@Nullable Runnable wake) {
        waiter = wake;
        if (wake != null && waking) {
            wake.run();
        }
    }

    /** Queues a change for the next response. Any thread. */
    void onChanged(CachedPartition target) {
        notifications.add(target);
    }

    /** Wakes the delayed fetch, if there is one. Any thread. */
    void wake() {
        waking = true;
        Runnable wake = waiter;
        if (wake != null) {
            wake.run();
        }
    }
}
