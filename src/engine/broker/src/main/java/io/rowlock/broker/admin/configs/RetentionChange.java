package io.rowlock.broker.admin.configs;

import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.TimestampLookup;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.TimestampOffset;
import io.rowlock.log.retention.ExpiryCheck;
import io.rowlock.log.retention.RetentionConfig;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;

/**
 * What a change of a topic's settings does to its records. It counts offsets, and counts expired records whose segment stays a while.
 *
 * @param atMillis the time at which the ages are measured
 */
record RetentionChange(TopicSettings before, TopicSettings after, long atMillis) {

    /** @param evicted the part of {@code deleted} that only the bucket has */
    record Count(long deleted, long evicted, long compacted) {}

    boolean canDelete() {
        return expiresSooner() || lowers(TopicSettings::retentionBytes) || endsTiering() || beginsCompaction();
    }

    private boolean expiresSooner() {
        return lowers(TopicSettings::retentionMs)
                || (after.cleanupDelete()
                        && after.retentionMs() >= 0
                        && shortensWait(before.retentionConsumers(), after.retentionConsumers()));
    }

    private static boolean shortensWait(RetentionConsumers before, RetentionConsumers after) {
        return !before.shortenedIn(after).isEmpty() || (before.allDelayRecords() && !after.allDelayRecords());
    }

    private boolean lowers(ToLongFunction<TopicSettings> limit) {
        return after.cleanupDelete()
                && DeletionProtection.isShorter(
                        limit.applyAsLong(after), before.cleanupDelete() ? limit.applyAsLong(before) : -1);
    }

    private boolean endsTiering() {
        return before.tiering().enabled() && !after.tiering().enabled();
    }

    private boolean beginsCompaction() {
        return after.cleanupCompact()
                && (!before.cleanupCompact() || after.minCompactionLagMs() < before.minCompactionLagMs())
                && !after.tiering().enabled();
    }

    /**
     * For a leader. Blocks on the local disk.
     *
     * @param firstHeld the offset from which records wait for consumers after the change
     */
    CompletionStage<Count> count(Partition partition, long firstHeld) throws IOException {
        PartitionView view = partition.view();
        LogSnapshot log = view.leaderLog();
        if (partition.settings().remote().tiered()
                && !partition.remote().range(partition, log).known()) {
            throw new IOException("this node has not read the last manifest yet");
        }
        long start = partition.startOffset(log);
        long end = Math.max(start, view.highWatermark());
        long bySize = Math.max(endsTiering() ? log.startOffset() : start, startBySize(partition, log, end));
        CompletionStage<Long> byAge =
                expiresSooner() ? startByAge(partition, log, end, firstHeld) : CompletableFuture.completedFuture(start);
        return byAge.thenApply(offset -> Math.max(offset, bySize))
                .thenApply(kept -> new Count(
                        kept - start, Math.min(kept, log.startOffset()) - start, beginsCompaction() ? end - kept : 0));
    }

    private CompletionStage<Long> startByAge(Partition partition, LogSnapshot log, long end, long firstHeld)
            throws IOException {
        long cutoff = Math.max(0, atMillis - after.retentionMs());
        CompletionStage<Long> unexpired = firstSince(partition, log, end, cutoff);
        return firstHeld >= end
                ? unexpired
                : unexpired.thenCombine(
                        firstSince(
                                partition,
                                log,
                                end,
                                Math.max(0, cutoff - after.retentionConsumers().maxMillis())),
                        (first, firstWithinWait) -> Math.min(first, Math.max(firstHeld, firstWithinWait)));
    }

    private static CompletionStage<Long> firstSince(Partition partition, LogSnapshot log, long end, long millis)
            throws IOException {
        long byArrival = partition.remote().arrivals(partition, log).firstOffsetSince(millis);
        return TimestampLookup.firstAtOrAfter(partition, log, millis, end)
                .thenApply(found ->
                        Math.min(byArrival, found.map(TimestampOffset::offset).orElse(end)));
    }

    private long startBySize(Partition partition, LogSnapshot log, long end) throws IOException {
        if (!lowers(TopicSettings::retentionBytes)) {
            return 0;
        }
        RetentionConfig limit = new RetentionConfig(true, RetentionConfig.UNLIMITED, after.retentionBytes(), 0);
        long local = log.firstRetainedOffset(limit, end, atMillis, new ExpiryCheck(Long.MAX_VALUE));
        return Math.max(
                local > log.firstSegmentOffset() ? local : 0,
                after.tiering().enabled() ? partition.remote().startOfLastBytes(partition, limit.bytes()) : 0);
    }
}
