package io.rowlock.broker.partition.remote;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.TimestampOffset;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.retention.ArrivalTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * What partitions need to know about the bucket. No method waits for it. Thread-safe. The defaults are those of a node without a bucket,
 * which cannot tell what other nodes have evicted.
 */
public interface RemoteLogs {

    RemoteLogs NONE = new RemoteLogs() {};

    /** For a tiered partition. */
    default RemoteRange range(Partition partition, LogSnapshot log) {
        return new RemoteRange(0, -1, log.startOffset() == 0, -1, -1, 0, 0);
    }

    /** The leader epochs of a tiered partition's evicted records. Null unless this node knows them up to and including the offset. */
    default @Nullable LeaderEpochs evictedEpochs(Partition partition, LogSnapshot log, long offset) {
        return null;
    }

    /**
     * Like {@link LogSnapshot#epochEnd}, including the epochs of evicted records. If this node does not know those, it uses the local log
     * alone, because a reader of local records must not wait for the bucket.
     */
    default EpochEnd epochEnd(Partition partition, LogSnapshot log, int epoch) {
        boolean endsBelowLog =
                epoch >= 0 && partition.startOffset(log) < log.startOffset() && epoch < log.epochOf(log.startOffset());
        LeaderEpochs evicted = endsBelowLog ? evictedEpochs(partition, log, log.startOffset() - 1) : null;
        return evicted != null && epoch < evicted.latest()
                ? evicted.endOffsetFor(epoch, log.startOffset())
                : log.epochEnd(epoch);
    }

    /** Reads whole batches below the local start of a tiered partition. May block on the local disk. */
    default PartitionRead read(
            Partition partition, long offset, int maxBytes, boolean atLeastOneBatch, boolean committed) {
        return new PartitionRead.Unavailable();
    }

    /** The first offset from {@code offset} on that the bucket may have, or {@link Long#MAX_VALUE}. -1 while that is unknown. */
    default long firstUploaded(Partition partition, long offset) {
        return Long.MAX_VALUE;
    }

    /** Reads uploaded batches of any partition, for a repair. May block on the local disk. */
    default PartitionRead readUploaded(Partition partition, long offset, int maxBytes) {
        return new PartitionRead.Unavailable();
    }

    /** The first record below {@code localStart} of a tiered partition that is at or after the timestamp. Fails within a few seconds. */
    default CompletionStage<Optional<TimestampOffset>> offsetForTimestamp(
            Partition partition, long timestamp, long localStart) {
        return CompletableFuture.failedFuture(new IOException("this node has no bucket"));
    }

    /** An upper bound of the timestamps below {@code localStart} of a tiered partition, or -1. */
    default long maxTimestamp(Partition partition, long localStart) {
        return -1;
    }

    /** The arrival times of the partition's records, including the evicted ones. */
    default ArrivalTimes arrivals(Partition partition, LogSnapshot log) {
        return log.arrivals();
    }

    /** Estimates the offset from which the bucket has this many bytes of the partition. */
    default long startOfLastBytes(Partition partition, long bytes) {
        return 0;
    }

    /**
     * Returns whether the published manifest is free of a partition's deleted records, or else makes its leader replace those chunks.
     *
     * @param start no chunk may have a record below it
     * @param end the index must reach it
     * @param generation no chunk may be older
     */
    default boolean erase(Partition partition, long start, long end, long generation) {
        return false;
    }

    /** Deletes the downloaded blocks, and returns the files that must vanish. Null while the manifest is outdated. Blocks on the disk. */
    default @Nullable List<Path> dropCache() throws IOException {
        return List.of();
    }

    /** Compaction must stay below this offset, or the bucket could miss a tombstone. */
    default long compactableEnd(Partition partition) {
        return Long.MAX_VALUE;
    }

    /**
     * Whether an elected replica must not lead yet, because the bucket has records that it lacks. It then follows itself, receives those
     * records, and is asked again through {@link Partition#reconsiderRole}. Called by the owner.
     *
     * @param admitted whether the replica caught up with an earlier leader, and has been in the ISR since
     */
    default boolean holdsBack(
            Partition partition, int leaderEpoch, LogSnapshot log, boolean hasOpenTransactions, boolean admitted) {
        return partition
                .settings()
                .remote()
                .lacksRestoredRecords(partition.key().index(), log);
    }
}
