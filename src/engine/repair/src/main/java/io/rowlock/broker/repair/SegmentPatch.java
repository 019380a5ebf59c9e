package io.rowlock.broker.repair;

import io.rowlock.broker.partition.Partition;
import io.rowlock.log.LogView;
import io.rowlock.log.compaction.SegmentRewriter;
import io.rowlock.log.damage.DamagedRange;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.ports.async.Stages;
import java.io.Closeable;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Combines the intact batches of a closed segment with copies of its damaged ranges. Runs once. */
final class SegmentPatch {
    private final Partition partition;
    private final LogView view;
    private final List<CopySource> sources;
    private final boolean compacted;
    private final Executor thread;
    private final Set<String> used = new LinkedHashSet<>();
    private OffsetSpan lost = OffsetSpan.NONE;
    private long addedBytes;

    SegmentPatch(Partition partition, LogView view, List<CopySource> sources, boolean compacted, Executor thread) {
        this.partition = partition;
        this.view = view;
        this.sources = sources;
        this.compacted = compacted;
        this.thread = thread;
    }

    /** Finds what a patch would lose, and writes nothing. */
    CompletionStage<OffsetSpan> dryRun(List<DamagedRange> ranges) {
        Iterator<DamagedRange> left = ranges.iterator();
        return Stages.repeat(
                        thread,
                        () -> left.hasNext() ? copy(left.next(), null) : CompletableFuture.completedFuture(false))
                .thenApply(done -> lost);
    }

    /** Returns what the new segment has lost. */
    CompletionStage<OffsetSpan> write(int segment, SegmentRewriter target) {
        VerifiedBatches batches = new VerifiedBatches(view, segment);
        return Stages.repeat(thread, () -> {
                    try (Closeable retained = view.retainSegment(segment)) {
                        while (batches.next()) {
                            RangeCopy.requireRunning(partition);
                            target.append(batches.load());
                        }
                        DamagedRange range = batches.skipDamage();
                        return range == null ? CompletableFuture.completedFuture(false) : copy(range, target);
                    }
                })
                .thenApply(done -> lost);
    }

    private CompletionStage<Boolean> copy(DamagedRange range, @Nullable SegmentRewriter target) {
        return new RangeCopy(partition, view, sources, range, target)
                .run(thread)
                .thenApply(copy -> {
                    used.addAll(copy.usedSources());
                    addedBytes += Math.max(0, copy.bytes() - range.bytes());
                    lost = lost.with(lostBy(copy, range));
                    return true;
                });
    }

    /**
     * A copy that was compacted differently may lack a tombstone whose value this log still has, or have a value whose
     * tombstone this log has removed.
     */
    private OffsetSpan lostBy(RangeCopy copy, DamagedRange range) {
        if (!copy.hasHoles() && isOriginal(copy, range) && range.bytes() > 0) {
            return OffsetSpan.NONE;
        }
        return compacted
                ? new OffsetSpan(Math.max(range.from(), view.logStartOffset()), range.until() - 1)
                : copy.missing();
    }

    /** Two compactions can keep different records of the same size, so a compacted copy needs more evidence than its size. */
    private boolean isOriginal(RangeCopy copy, DamagedRange range) {
        return copy.bytes() == range.bytes() && (!compacted || copy.missing().isEmpty() || copy.matchesRemains());
    }

    /** By how much the copies exceed the damaged bytes, as for a missing file. */
    long addedBytes() {
        return addedBytes;
    }

    String origin() {
        return used.isEmpty() ? "its own batches" : String.join(" and ", used);
    }
}
