package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.partition.storage.CompactionState;
import io.rowlock.log.LogView;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.SegmentReplacement;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The steps of a repair that need the partition's owner. Any thread may call the public methods. */
public final class RepairAccess {
    /** Longer than the pause between two reads of a repair. */
    private static final Duration COPY_PAUSE_MAX = Duration.ofMinutes(1);

    private final Partition partition;
    private final ReplicaLog log;
    private final ReplicaConditionListener reports;
    private volatile @Nullable Long copiedAtNanos;

    RepairAccess(Partition partition, ReplicaLog log, ReplicaConditionListener reports) {
        this.partition = partition;
        this.log = log;
        this.reports = reports;
    }

    /** Keeps the tombstones for a while. The other replica could otherwise copy a value, and then miss its tombstone. */
    public void onCopied() {
        copiedAtNanos = partition.owner().nowNanos();
    }

    boolean isBeingCopied() {
        Long last = copiedAtNanos;
        return last != null && partition.owner().nowNanos() - last < COPY_PAUSE_MAX.toNanos();
    }

    /** Gives the leadership to another ISR member, if there is one. */
    public void handOver() {
        partition.owner().execute(partition, () -> {
            if (partition.writableLeader() != null) {
                reports.report(partition.key().id(), ReplicaCondition.DAMAGED);
            }
        });
    }

    /** See {@link LogDamage#persist}. */
    public CompletionStage<Void> persistDamage() {
        return Stages.run(
                partition.maintenance()::runExclusively,
                () -> openLog().repair().damage().persist(openLog().view()));
    }

    /** Closes the segment that has this offset if it is active, and syncs the log. The journal then has no entries for it. */
    public CompletionStage<Void> closeSegment(long offset) {
        CompletableFuture<Void> synced = new CompletableFuture<>();
        return Stages.run(this::onOwner, () -> {
                    LogView view = openLog().view();
                    if (view.segmentIndexOf(offset) == view.segmentCount() - 1
                            && !log.change("cannot roll a segment", PartitionLog::roll)) {
                        throw new IOException("cannot roll the active segment");
                    }
                    partition.maintenance().publishLog();
                    partition.maintenance().checkpoint(checkpoint -> synced.complete(null));
                })
                .thenCompose(rolled -> synced);
    }

    /** Runs {@code work} in the place of a compaction. It must end soon after {@link CompactionState#isStopping} turns true. */
    public <T> CompletionStage<T> withSegments(Function<CompactionInput, CompletionStage<T>> work) {
        return withSegments(task -> partition.maintenance().runExclusively(() -> onOwner(task)), work);
    }

    private <T> CompletionStage<T> withSegments(Executor owner, Function<CompactionInput, CompletionStage<T>> work) {
        return Stages.supply(owner, () -> {
                    CompactionInput input = partition.maintenance().beginCompaction();
                    if (input == null) {
                        throw new IOException("the log is busy or closed");
                    }
                    return input;
                })
                .thenCompose(input -> Stages.call(() -> work.apply(input))
                        .whenComplete((result, failure) ->
                                partition.owner().execute(partition, partition.compaction()::end)));
    }

    /** Like {@link #withSegments(Function)}, but fails instead of interrupting a compaction or a repair. */
    public <T> CompletionStage<T> withIdleSegments(Function<CompactionInput, CompletionStage<T>> work) {
        return withSegments(this::onOwner, work);
    }

    /** Applies or discards the replacement. Call it inside {@link #withSegments}. */
    public CompletionStage<Void> swap(
            SegmentReplacement replacement, Executor thread, Consumer<SegmentDeletion> deleter) {
        return Stages.supply(this::onOwner, () -> partition.compaction().beginReplacement(replacement, true))
                .thenCompose(accepted -> accepted
                        ? commit(replacement, thread, deleter)
                        : Stages.run(thread, () -> {
                            replacement.discard();
                            throw new IOException("the log has changed meanwhile");
                        }));
    }

    /** After a failure it is unknown which files survive a crash, so the replica goes offline. */
    private CompletionStage<Void> commit(
            SegmentReplacement replacement, Executor thread, Consumer<SegmentDeletion> deleter) {
        LogMaintenance maintenance = partition.maintenance();
        return Stages.run(thread, replacement::commit)
                .thenCompose(done -> Stages.run(this::onOwner, () -> maintenance.publishCompacted(replacement)))
                .thenCompose(done -> Stages.run(thread, replacement::finishRenames))
                .thenCompose(done -> Stages.run(
                        this::onOwner,
                        () -> Optional.ofNullable(maintenance.finishCompacted()).ifPresent(deleter)))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        onOwner(() -> partition.fail("cannot swap in a repaired segment", Stages.cause(failure)));
                    }
                });
    }

    private void onOwner(Runnable task) {
        partition.owner().execute(partition, () -> partition.maintenance().whenWritten(task));
    }

    private PartitionLog openLog() throws IOException {
        PartitionLog open = log.log();
        if (open == null || partition.isClosing()) {
            throw new IOException("the log is closed");
        }
        return open;
    }
}
