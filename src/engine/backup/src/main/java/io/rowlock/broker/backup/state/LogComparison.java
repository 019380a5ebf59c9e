package io.rowlock.broker.backup.state;

import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.partition.storage.LogSnapshot;

/**
 * Compares a replica's log with the bucket by their leader epochs, as replicas compare their logs. They differ only if committed records
 * were lost, in an unclean election or with a disk.
 *
 * <p>If the common prefix ends below the local start, the offsets in between become a gap, which consumers skip. A log
 * that was empty at its election has no epoch to compare, so it continues whatever the index has below its start.
 */
public record LogComparison(PartitionIndex index, LogSnapshot log) {

    /**
     * Whether the log has the bucket's last record or has deleted it, and uploads can continue at the index's end. A new leader may have
     * written into a gap before that end. Those records would never be uploaded, and would be evicted with the ones that follow.
     */
    public boolean logExtendsBucket() {
        return log.endOffset() >= index.end()
                && !hasEarlierEpochAt(
                        Math.max(index.end(), log.startOffset()), index.epochs().latest())
                && laterEpochsStart() >= index.end()
                && (index.lastChunk() == null || agreeAt(index.recordsEnd() - 1));
    }

    private boolean hasEarlierEpochAt(long offset, int epoch) {
        int own = log.epochOf(offset);
        return own >= 0 && own < epoch;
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
        int order = Integer.compare(log.lastRecordEpoch(), index.epochs().latest());
        // The records below a tiered log's start are not deleted, so a later history replaces it even if it ends there.
        if (index.tiered() && index.lastChunk() != null && log.lastRecordEpoch() >= 0 && order < 0) {
            return true;
        }
        if (log.startOffset() == log.endOffset()) {
            return shorter;
        }
        return (order < 0 && log.startOffset() < index.recordsEnd()) || (order == 0 && shorter);
    }

    /** Whether the bucket's records can be appended to the log. */
    public boolean bucketExtendsLog() {
        long last = log.endOffset() - 1;
        return log.startOffset() > last
                ? last < index.recordsEnd()
                        && !hasEarlierEpochAt(last + 1, index.epochs().epochOf(last))
                : last >= index.start() && last < index.recordsEnd() && agreeAt(last);
    }

    /** The offset from which they differ. It may lie below the log's start. */
    public long commonEnd() {
        long high = Math.min(Math.min(log.endOffset(), laterEpochsStart()), index.recordsEnd());
        long low = Math.min(high, index.start());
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

    /** The offset below which the index explains the log's evicted records. */
    public long explainedEnd() {
        return Math.min(log.startOffset(), logExtendsBucket() ? index.end() : commonEnd());
    }

    /** The log has no epochs below its start. A record there counts as equal, unless its epoch is later than the log's first. */
    private boolean agreeAt(long offset) {
        int listed = index.epochs().epochOf(offset);
        return offset < log.startOffset()
                ? !hasEarlierEpochAt(log.startOffset(), listed)
                : log.epochOf(offset) == listed;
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
