package io.rowlock.broker.records.fetch;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionListener;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.log.ReadAhead;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One partition of a fetch or fetch session: the requested position, and the offsets that were last sent. Confined to
 * the connection's event loop, except for the listener callback.
 */
final class CachedPartition implements PartitionListener {

    /** The most urgent change since the last check. */
    private enum Change {
        NONE,
        /** A change that can wait for the next response. */
        MINOR,
        /** A change that completes a delayed fetch. */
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
    private Access authorizedBy = Access.UNRESTRICTED;
    private ErrorCode lookupError = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    private long sentHighWatermark = -1;
    private long sentLastStable = -1;
    private long sentLogStart = -1;
    private boolean isPaused;
    private boolean byName;
    private @Nullable ReadAhead readAhead;
    private @Nullable CompletionStage<Void> awaited;
    /** The log end offset at the last notification. Confined to the partition's owner thread. */
    private long seenEnd = -1;

    /** @param topicId zero where the client names topics; {@code topicName} is empty where it gives ids */
    CachedPartition(FetchPartitionSet partitionSet, UUID topicId, String topicName, int index) {
        this.partitionSet = partitionSet;
        this.topicId = topicId;
        this.topicName = topicName;
        this.index = index;
    }

    void update(FetchPartition requested) {
        fetchOffset = requested.fetchOffset();
        maxBytes = requested.partitionMaxBytes();
        // In Fetch, unlike in other APIs, Kafka treats any negative epoch as absent.
        currentLeaderEpoch = Math.max(-1, requested.currentLeaderEpoch());
        lastFetchedEpoch = requested.lastFetchedEpoch();
        if (partitionSet.fetcherKind().isReplicas()) {
            // A follower drops the responses to its earlier requests, so it may lack the offsets that were sent.
            sentHighWatermark = -1;
        }
    }

    /** Marks a target of a request version without topic ids. Its name may be empty, so the name does not show this. */
    void identifyByName() {
        byName = true;
    }

    /** Looks up the partition and subscribes to it. Repeats the lookup if the partition was deleted or the client's rights changed. */
    void resolve(ReplicaManager partitions, Access access) {
        Partition known = partition;
        if (known != null && !known.view().status().isTerminal() && access == authorizedBy) {
            return;
        }
        unsubscribe();
        authorizedBy = access;
        PartitionLookup found = find(partitions, access);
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

    private PartitionLookup find(ReplicaManager partitions, Access access) {
        if (access != Access.UNRESTRICTED) {
            String name = byName ? topicName : partitions.topicName(topicId);
            if (name == null) {
                return new PartitionLookup(null, ErrorCode.UNKNOWN_TOPIC_ID);
            }
            if (!access.authorize(AclOperation.READ, ResourceType.TOPIC, name)) {
                return new PartitionLookup(null, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            }
        }
        return byName ? partitions.find(topicName, index) : partitions.find(topicId, topicName, index);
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

    /** Every notification wakes a consumer. Only an append or a closed log wakes a follower. */
    @Override
    public void changed(Partition changed) {
        boolean wakes = true;
        if (partitionSet.fetcherKind() == FetcherKind.REPLICAS) {
            PartitionView view = changed.view();
            long end = view.endOffset();
            wakes = end != seenEnd || !view.status().isOpen();
            seenEnd = end;
        }
        onChange(wakes ? Change.AWAITED : Change.MINOR);
    }

    /** Counts the end of a download as a change, once however often the fetch is planned meanwhile. */
    @SuppressWarnings("ReferenceEquality") // A download has one stage.
    void changeWhen(CompletionStage<Void> download, Partition source) {
        if (download != awaited) {
            awaited = download;
            download.thenRun(() -> changed(source));
        }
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

    /** Skips the partition until the client requests it again. */
    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
    }

    boolean isPaused() {
        return isPaused;
    }

    void recordSent(PartitionFetchResult result) {
        sentHighWatermark = result.highWatermark();
        sentLastStable = result.lastStableOffset();
        sentLogStart = result.logStartOffset();
    }

    boolean wasSent(PartitionFetchResult result) {
        return sentHighWatermark == result.highWatermark()
                && sentLastStable == result.lastStableOffset()
                && sentLogStart == result.logStartOffset();
    }

    /** The reads that a reader thread has prepared for the client's next fetches. */
    @Nullable
    ReadAhead readAhead() {
        return readAhead;
    }

    void setReadAhead(@Nullable ReadAhead prepared) {
        readAhead = prepared;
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

    /** The error of the failed partition lookup. */
    ErrorCode lookupError() {
        return lookupError;
    }
}
