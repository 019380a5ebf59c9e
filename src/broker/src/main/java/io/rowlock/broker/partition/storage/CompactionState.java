package io.rowlock.broker.partition.storage;

import io.rowlock.log.LogFailedException;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.SegmentReplacement;
import io.rowlock.log.segment.SegmentDeletion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a partition's log is being compacted, and what that does to the log. Whoever closes the log waits until it is not: the
 * files belong to the compaction as long. Confined to the partition's owner but for {@link #isStopping}.
 */
public final class CompactionState {

    private final List<Runnable> whenFinished = new ArrayList<>();
    private @Nullable PartitionLog log;
    /** What the one under way was told when it began. */
    private boolean mayDropTombstones;

    private volatile boolean stopping;
    /** How many wait for it to be over, or work beside none. */
    private volatile int pauses;

    /**
     * Begins with {@code open}; null if it must not. {@link #end} must follow.
     *
     * @param marksMayGo see {@link PartitionLog#captureCompaction}
     */
    public @Nullable CompactionInput begin(PartitionLog open, boolean marksMayGo) throws LogFailedException {
        if (log != null || isStopping()) {
            return null;
        }
        CompactionInput input = open.captureCompaction(marksMayGo);
        log = open;
        this.mayDropTombstones = marksMayGo;
        return input;
    }

    /** Whether the compaction should end as soon as it can. Any thread. */
    public boolean isStopping() {
        return stopping || pauses > 0;
    }

    /** Runs {@code task} when none is under way, and has none begin until {@link #resume}, which must follow. */
    // Only the owner writes it.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void pauseThen(Runnable task) {
        pauses++;
        runWhenFinished(task);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void resume() {
        pauses--;
    }

    /** Has no compaction begin any more, and runs {@code task} when none is under way. */
    public void stopThen(Runnable task) {
        stopping = true;
        runWhenFinished(task);
    }

    private void runWhenFinished(Runnable task) {
        if (log == null) {
            task.run();
        } else {
            whenFinished.add(task);
        }
    }

    /**
     * See {@link PartitionLog#beginReplacement}. Refuses also what may lack marks that must stay by now, since a compaction can take
     * hours: a later one keeps them.
     *
     * @param marksMayStillGo as for {@link #begin}, at this moment
     */
    public boolean beginReplacement(SegmentReplacement replacement, boolean marksMayStillGo) throws LogFailedException {
        return !isStopping()
                && (marksMayStillGo || !mayDropTombstones)
                && current().beginReplacement(replacement);
    }

    /** See {@link PartitionLog#publishReplacement}. */
    public void publishReplacement(SegmentReplacement replacement) throws LogFailedException {
        current().publishReplacement(replacement);
    }

    /** See {@link PartitionLog#endReplacement}; returns the files that can go. */
    public @Nullable SegmentDeletion endReplacement() throws LogFailedException {
        current().endReplacement();
        return current().takeDeletion();
    }

    private PartitionLog current() {
        PartitionLog current = log;
        if (current == null) {
            throw new IllegalStateException("no compaction is under way");
        }
        return current;
    }

    /** The compaction is over and touches nothing any more. */
    public void end() {
        log = null;
        List<Runnable> waiting = List.copyOf(whenFinished);
        whenFinished.clear();
        waiting.forEach(Runnable::run);
    }
}
