package io.rowlock.broker.api.fetch;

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
 * The partitions that one client fetches, and which of them are worth looking at: those asked anew, those that had
 * something to send when last looked at, and those that changed since. Confined to the event loop of the client's
 * connection, but for {@link #onChanged} and {@link #wake}.
 */
final class FetchPartitionSet {

    private record Key(UUID topicId, String topicName, int index) {}

    private final FetchSessionQuota slots;
    private final FetcherKind fetcherKind;
    private final Map<Key, CachedPartition> targets = new LinkedHashMap<>();
    /** Worth looking at, in the order in which they are served: what was sent goes to the end. */
    private final LinkedHashSet<CachedPartition> pending = new LinkedHashSet<>();

    private final Queue<CachedPartition> notifications = new ConcurrentLinkedQueue<>();
    /** Whether there is a notification for which a waiting fetch is to be looked at. */
    private volatile boolean waking;

    private volatile @Nullable Runnable waiter;

    /** Of a consumer. */
    FetchPartitionSet(FetchSessionQuota slots) {
        this(slots, FetcherKind.CONSUMERS);
    }

    /**
     * @param slots where each partition that is noted counts
     * @param audience who fetches
     */
    FetchPartitionSet(FetchSessionQuota slots, FetcherKind audience) {
        this.slots = slots;
        this.fetcherKind = audience;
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

    int size() {
        return targets.size();
    }

    Collection<CachedPartition> all() {
        return targets.values();
    }

    /** What to look at now. */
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

    /** Looked at, and nothing to send until it changes. */
    void markIdle(CachedPartition target) {
        pending.remove(target);
    }

    /** Not to be looked at, whatever happens to it, until it is {@link #add wanted} anew. */
    void pause(CachedPartition target) {
        target.pause();
        pending.remove(target);
    }

    /** Sent: it is looked at again, after the others. */
    void moveToEnd(CachedPartition target) {
        pending.remove(target);
        pending.add(target);
    }

    /** Has {@code wake} called, from any thread and perhaps several times, when something changes; null for nobody. */
    void awaitChange(@Nullable Runnable wake) {
        waiter = wake;
        if (wake != null && waking) {
            wake.run();
        }
    }

    /** Any thread: it has something new, which is worth telling the next time that there is an answer. */
    void onChanged(CachedPartition target) {
        notifications.add(target);
    }

    /** Any thread: a notification came for which nobody should wait. */
    void wake() {
        waking = true;
        Runnable wake = waiter;
        if (wake != null) {
            wake.run();
        }
    }
}
