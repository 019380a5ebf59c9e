package io.rowlock.broker.backup.state;

import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.partition.storage.LogSnapshot;

/**
 * Compares a replica's log with the bucket by their leader epochs, as replicas compare their logs. They differ only if committed records
 * were lost, in an unclean election or with a disk.
 */
public record LogComparison(PartitionIndex index, LogSnapshot log) {

    /** Whether the log has the bucket's last record, or has deleted it. */
    public boolean logExtendsBucket() {
        return log.endOffset() >= index.end()
                && (index.lastChunk() == null ? laterEpochsStart() >= index.end() : agreeAt(index.recordsEnd() - 1));
    }

    /** Where the log's records begin that are of later epochs than the bucket's. */
    private long laterEpochsStart() {
        int last = index.epochs().latest();
        return last < 0 || log.latestEpoch() <= last
                ? Long.MAX_VALUE
                : log.epochEnd(last).endOffset();
    }

    /** Whether the bucket has later records than the log. Recovery ranks replicas the same way: by epoch, and then by length. */
    public boolean logIsBehind() {
        boolean shorter = log.endOffset() < index.recordsEnd();
        if (log.startOffset() == log.endOffset()) {
            return shorter;
        }
        int order = Integer.compare(log.lastRecordEpoch(), index.epochs().latest());
        return (order < 0 && log.startOffset() < index.recordsEnd()) || (order == 0 && shorter);
    }

    /** Whether the bucket's records can be appended to the log. */
    public boolean bucketExtendsLog() {
        long last = log.endOffset() - 1;
        return log.startOffset() > last || (last >= index.start() && last < index.recordsEnd() && agreeAt(last));
    }

    /** The offset from which they differ. Whatever lies below the log's start counts as equal. */
    public long commonEnd() {
        long high = Math.min(Math.min(log.endOffset(), laterEpochsStart()), index.recordsEnd());
        long low = Math.min(high, Math.max(log.startOffset(), index.start()));
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            if (agreeAt(middle - 1)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private boolean agreeAt(long offset) {
        return offset < log.startOffset()
                || log.epochOf(offset) == index.epochs().epochOf(offset);
    }

    /** The log start of a tiered partition: the bucket's, or a later one from DeleteRecords. At most the local start. */
    public long tieredStart(DeletedRecords deleted) {
        long epochEnd = index.epochs()
                .endOffsetFor(deleted.leaderEpoch(), Long.MAX_VALUE)
                .endOffset();
        long before = epochEnd < 0 ? deleted.beforeOffset() : Math.min(deleted.beforeOffset(), epochEnd);
        return Math.min(log.startOffset(), Math.max(index.start(), before));
    }
}
