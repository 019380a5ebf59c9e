package io.rowlock.broker.api.fetch;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionListener;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One partition that a client fetches: what it asked for, and what it was last told. Confined to the event loop of the
 * client's connection, but for {@link #changed}.
 */
final class CachedPartition implements PartitionListener {

    /** What happened to the partition since it was last looked at. */
    private enum Change {
        NONE,
        /** Something that can wait for the next answer. */
        MINOR,
        /** Something that whoever fetches waits for. */
        AWAITED
    }

    private final FetchPartitionSet partitionSet;
    private final UUID topicId;
    private final String topicName;
    private final int index;
    private final AtomicReference<Change> change = new AtomicReference<>(Change.NONE);

    private long fetchOffset;
    private int maxBytes;
    private int currentLeaderEpoch;
    private int lastFetchedEpoch;

    private @Nullable Partition partition;
    private ErrorCode lookupError = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    private long sentHighWatermark = -1;
    private long sentLogStart = -1;
    private boolean isPaused;
    private boolean byName;
    /** Confined to the partition's owner: the end of the log when it last told of a change. */
    private long seenEnd = -1;

    /** @param topicId zero where the client names topics; {@code topicName} is empty where it gives ids */
    CachedPartition(FetchPartitionSet interest, UUID topicId, String topicName, int index) {
        this.partitionSet = interest;
        this.topicId = topicId;
        this.topicName = topicName;
        this.index = index;
    }

    void update(FetchPartition asked) {
        fetchOffset = asked.fetchOffset();
        maxBytes = asked.partitionMaxBytes();
        // Here, unlike elsewhere, Kafka takes any negative number for "none".
        currentLeaderEpoch = Math.max(-1, asked.currentLeaderEpoch());
        lastFetchedEpoch = asked.lastFetchedEpoch();
    }

    /** Marks a target of a request version without topic ids. Its name may be empty, so the name does not show this. */
    void identifyByName() {
        byName = true;
    }

    /** Looks the partition up, again where it was deleted meanwhile, and subscribes to it. */
    void resolve(ReplicaManager partitions) {
        Partition known = partition;
        if (known != null && !known.view().status().isTerminal()) {
            return;
        }
        unsubscribe();
        PartitionLookup found = byName ? partitions.find(topicName, index) : partitions.find(topicId, topicName, index);
        lookupError = found.error();
        partition = found.partition();
        if (partition != null) {
            if (partitionSet.fetcherKind().isReplicas()) {
                partition.subscribeToWrites(this);
            } else {
                partition.subscribe(this);
            }
        }
    }

    void unsubscribe() {
        if (partition != null) {
            if (partitionSet.fetcherKind().isReplicas()) {
                partition.unsubscribeFromWrites(this);
            } else {
                partition.unsubscribe(this);
            }
            partition = null;
        }
    }

    /** Consumers wait for whatever they are told of; replicas for what was written, and like to hear of the rest. */
    @Override
    public void changed(Partition changed) {
        boolean awaited = true;
        if (partitionSet.fetcherKind() == FetcherKind.REPLICAS) {
            PartitionView view = changed.view();
            long end = view.endOffset();
            awaited = end != seenEnd || !view.status().isOpen();
            seenEnd = end;
        }
        onChange(awaited ? Change.AWAITED : Change.MINOR);
    }

    private void onChange(Change now) {
        Change before = change.getAndAccumulate(now, (a, b) -> a.compareTo(b) > 0 ? a : b);
        if (before == Change.NONE) {
            partitionSet.onChanged(this);
        }
        if (now == Change.AWAITED && before != Change.AWAITED) {
            partitionSet.wake();
        }
    }

    /** Called before the view is read, so that any later change notifies again. */
    void clearNotification() {
        change.set(Change.NONE);
    }

    /** Has it looked at no more until it is asked for anew. */
    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
    }

    boolean isPaused() {
        return isPaused;
    }

    void recordSent(long highWatermark, long logStart) {
        sentHighWatermark = highWatermark;
        sentLogStart = logStart;
    }

    boolean wasSent(long highWatermark, long logStart) {
        return sentHighWatermark == highWatermark && sentLogStart == logStart;
    }

    UUID topicId() {
        return topicId;
    }

    String topicName() {
        return topicName;
    }

    int index() {
        return index;
    }

    long fetchOffset() {
        return fetchOffset;
    }

    int maxBytes() {
        return maxBytes;
    }

    int currentLeaderEpoch() {
        return currentLeaderEpoch;
    }

    int lastFetchedEpoch() {
        return lastFetchedEpoch;
    }

    @Nullable
    Partition partition() {
        return partition;
    }

    /** Why there is no partition. */
    ErrorCode lookupError() {
        return lookupError;
    }
}
