package io.rowlock.broker.link.copy;

import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The calls of a {@link PartitionCopy} that run beside its states, and outlast a restart: it raises the local log start, and stores the
 * tombstone deadline. Confined to the link's executor.
 */
final class CopyUpkeep {

    private static final System.Logger LOG = System.getLogger(CopyUpkeep.class.getName());

    private final CopyContext context;
    private final Partition partition;
    private final CopyHistory.Key key;
    private final LogStarts starts;
    private final TombstoneDeadline tombstones;
    private final Consumer<String> onProblem;

    /** The source's log start at a time when the copy was empty. Protection does not cover the earlier records of its first batch. */
    private long initialStart;

    private boolean raisingStart;
    private boolean storingDeadline;

    CopyUpkeep(
            CopyContext context,
            Partition partition,
            CopyHistory.Key key,
            LogStarts starts,
            TombstoneDeadline tombstones,
            Consumer<String> onProblem) {
        this.context = context;
        this.partition = partition;
        this.key = key;
        this.starts = starts;
        this.tombstones = tombstones;
        this.onProblem = onProblem;
    }

    void onEmptyAt(long sourceStart) {
        initialStart = sourceStart;
    }

    /** A copy of an empty partition stores its deadline, as the sign that it has begun. */
    boolean hasBegun(long end) {
        return end > 0 || context.history().read(key).tombstonesKeptUntil() >= 0;
    }

    /** Only for a verified copy. */
    void followLogStart(long sourceStart, int leaderEpoch) {
        PartitionView view = partition.view();
        long start = Math.min(sourceStart, view.highWatermark());
        if (view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            return;
        }
        boolean hasStart = start <= partition.startOffset(view.leaderLog());
        if (hasStart || starts.isProtected()) {
            partition.linkedLog().onCopiedUntil(tombstones.caughtUpAtMillis());
        }
        if (hasStart || raisingStart) {
            return;
        }
        raisingStart = true;
        long unprotected = starts.isProtected() ? Math.min(start, initialStart) : start;
        CompletionStage<Void> raised = unprotected > partition.startOffset(view.leaderLog())
                ? starts.advanceTo(view, unprotected)
                : starts.expireBefore(view, start);
        context.whenDone(raised, (done, failure) -> {
            raisingStart = false;
            if (failure != null) {
                onProblem.accept("cannot advance the log start offset: " + LinkException.describe(failure));
            }
        });
    }

    void storeDeadlineIfDue(boolean isBeginning) {
        boolean due = isBeginning
                || tombstones.shouldReplace(context.history().read(key).tombstonesKeptUntil());
        if (storingDeadline || !due) {
            return;
        }
        storingDeadline = true;
        context.whenDone(
                context.history().add(key, new CopyHistory(tombstones.keptUntil(), List.of())), (done, failure) -> {
                    storingDeadline = false;
                    if (failure != null) {
                        LOG.log(
                                System.Logger.Level.DEBUG,
                                "Cannot store the progress of linked partition " + partition,
                                failure);
                    }
                });
    }
}
