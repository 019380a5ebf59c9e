package io.rowlock.broker.simulation.link;

import io.rowlock.broker.cluster.loss.SkippedRecords;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.simulation.ClientHistory;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.SimBrokerProcess;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.link.SimSourceLog.Batch;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks invariant 13: a replica's log is one history of the source up to its boundary, and group offsets follow the records. */
final class LinkInvariants {

    static final int RULE = 13;
    static final String LOCAL_PREFIX = "local-";

    /** A replica's log, split at its boundary. The abort markers of a failover are in neither part. */
    record Copy(long start, List<RecordBatch> copied, long copiedEnd, boolean promoted, List<RecordBatch> local) {}

    private final SimCluster cluster;
    private final SimSource source;

    /** The highest offset below which a partition has had committed records of the source. */
    private final long[] committed;

    /** The highest log start offset that a replica of each partition has had. */
    private final long[] highestStarts;

    private final Map<Partition, List<Long>> checked = new HashMap<>();

    /** The log end offset of each replica when it last led. */
    private final Map<Partition, Long> leaderEnds = new HashMap<>();

    private final Map<Integer, Long> firstSkipMillis = new HashMap<>();
    private final Set<Integer> unverifiable = new HashSet<>();

    LinkInvariants(SimCluster cluster, SimSource source) {
        this.cluster = cluster;
        this.source = source;
        this.committed = new long[cluster.topic.partitions()];
        this.highestStarts = new long[committed.length];
    }

    void check() {
        for (SimNode node : cluster.nodes) {
            SimBrokerProcess run = node.run();
            for (int index = 0; run != null && index < committed.length; index++) {
                Partition replica = run.replica(cluster.topic.id(), index);
                if (replica != null) {
                    check(replica, index);
                }
            }
        }
        checkOffsets();
    }

    private void check(Partition replica, int index) {
        PartitionView view = replica.view();
        LogSnapshot log = view.snapshot();
        if (log == null) {
            return;
        }
        if (view.status() == PartitionView.Status.LEADING) {
            leaderEnds.put(replica, log.endOffset());
        }
        List<Long> state = List.of(log.startOffset(), log.endOffset(), log.truncationCount(), view.highWatermark());
        if (state.equals(checked.put(replica, state))) {
            return;
        }
        Copy copy = read(log);
        committed[index] = Math.max(committed[index], Math.min(view.highWatermark(), copy.copiedEnd()));
        SimSourceLog original = source.logs().get(index);
        if (log.startOffset() > original.start()) {
            throw violation("partition " + index + " starts at " + log.startOffset() + ", after the source's "
                    + original.start());
        }
        highestStarts[index] = Math.max(highestStarts[index], log.startOffset());
        if (original.histories().stream().noneMatch(history -> isCopyOf(copy, history, highestStarts[index]))) {
            throw violation("partition " + index + " is no history of the source: " + copy);
        }
        checkSkipIsReported(index, log, copy);
        for (RecordBatch batch : copy.local()) {
            Records.forEach(batch, (offset, value) -> {
                if (!batch.isControl() && !value.startsWith(LOCAL_PREFIX)) {
                    throw violation("partition " + index + " has copied offset " + offset + " after its promotion");
                }
            });
        }
    }

    /** Invariant 17. A backup from before the skip may lack the report, and lists its own loss instead. */
    private void checkSkipIsReported(int index, LogSnapshot log, Copy copy) {
        if (copy.start() > log.startOffset()
                && hasSkippedAfterItsBeginning(log)
                && copy.start() > source.logs().get(index).firstOffset()
                && !cluster.world.restores.mayHaveLost(
                        0, firstSkipMillis.computeIfAbsent(index, any -> cluster.world.nowMillis()))) {
            cluster.world.events.count("skips reported");
            if (SkippedRecords.of(cluster.image(), SimSource.LINK).stream()
                    .noneMatch(loss -> loss.message().contains("topic-" + index))) {
                throw new ClientHistory.Violation(
                        17, "partition " + index + " has skipped to " + copy.start() + " without a report");
            }
        }
    }

    /** A copy's first skip starts at offset 0. It passes what the source had deleted before the copy began, which is no loss. */
    private static boolean hasSkippedAfterItsBeginning(LogSnapshot log) {
        return Records.batches(log).stream()
                .map(LinkBoundary::of)
                .anyMatch(gap -> gap != null && gap.copyId().equals(LinkBoundary.GAP) && gap.copiedEnd() > 0);
    }

    static Copy read(LogSnapshot log) {
        List<RecordBatch> all = Records.batches(log);
        List<RecordBatch> copied = new ArrayList<>();
        long start = log.startOffset();
        for (int i = 0; i < all.size(); i++) {
            RecordBatch batch = all.get(i);
            LinkBoundary boundary = LinkBoundary.of(batch);
            if (boundary != null && boundary.copyId().equals(LinkBoundary.GAP)) {
                copied.clear();
                start = batch.nextOffset();
            } else if (boundary != null) {
                return new Copy(start, copied, endOf(copied, start), true, all.subList(i + 1, all.size()));
            } else if (!isFailoverMarker(batch)) {
                copied.add(batch);
            }
        }
        return new Copy(start, copied, endOf(copied, start), false, List.of());
    }

    /** The source's timestamps are small counters. */
    private static boolean isFailoverMarker(RecordBatch batch) {
        return batch.isControl() && batch.maxTimestamp() > Integer.MAX_VALUE && !Records.isCommit(batch);
    }

    private static long endOf(List<RecordBatch> batches, long otherwise) {
        return batches.isEmpty() ? otherwise : batches.get(batches.size() - 1).nextOffset();
    }

    /** Whether the copy has each batch of the history in its range, except compacted ones, and no other. */
    static boolean isCopyOf(Copy copy, List<Batch> history) {
        return isCopyOf(copy, history, copy.start());
    }

    /** @param deletedBelow a follower gets a batch that its leader has erased below this, before its own log start follows */
    private static boolean isCopyOf(Copy copy, List<Batch> history, long deletedBelow) {
        int next = 0;
        for (Batch batch : history) {
            if (next < copy.copied().size()
                    && (batch.isCopiedAs(copy.copied().get(next))
                            || batch.isErasedAs(copy.copied().get(next), copy.start(), deletedBelow))) {
                next++;
            } else if (next < copy.copied().size()
                    && !batch.compacted
                    && batch.header().nextOffset() > copy.start()) {
                return false;
            }
        }
        return next == copy.copied().size();
    }

    /** The group's offset in this cluster, or null. */
    @Nullable
    OffsetCommit groupOffset() {
        return cluster.world.groupStore.contents().offsets().stream()
                .findFirst()
                .orElse(null);
    }

    private void checkOffsets() {
        OffsetCommit offset = groupOffset();
        if (offset == null) {
            return;
        }
        SimSource.Commit commit = source.commits.get(Integer.parseInt(offset.metadata()));
        if ((offset.offset() != commit.offset() && !mayHaveStopped(0)) || offset.leaderEpoch() >= 0) {
            throw violation("the group has " + offset + ", but the source had " + commit);
        }
        for (int index = 0; index < committed.length; index++) {
            if (committed[index] < commit.outputEnds().get(index) && !mayHaveStopped(index)) {
                throw violation(
                        "the group has " + commit + ", but partition " + index + " ends at " + committed[index]);
            }
        }
    }

    /** A stopped partition holds back no offsets, and a failover reports its loss. */
    private boolean mayHaveStopped(int index) {
        return source.logs().get(index).histories().size() > 1 || mayBeUnverifiable(index);
    }

    /** Whether the partition may have stopped, because it has lost its epochs and the source has compacted a leader's last batch. */
    private boolean mayBeUnverifiable(int index) {
        if (hasLostEpochs()) {
            List<Batch> history = source.logs().get(index).histories().get(0);
            leaderEnds.forEach((leader, end) -> {
                if (leader.key().index() == index
                        && history.stream()
                                .anyMatch(batch ->
                                        batch.compacted && batch.header().nextOffset() == end)) {
                    unverifiable.add(index);
                }
            });
        }
        return unverifiable.contains(index);
    }

    boolean hasLostEpochs() {
        return cluster.world.events.of("stores put back") + cluster.world.events.of("unclean elections") > 0;
    }

    static AssertionError violation(String what) {
        return new ClientHistory.Violation(RULE, what);
    }
}
