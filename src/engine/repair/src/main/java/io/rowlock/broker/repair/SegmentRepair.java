package io.rowlock.broker.repair;

import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.RepairAccess;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.LogView;
import io.rowlock.log.check.SegmentScrub;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.SegmentRewriter;
import io.rowlock.log.damage.DamagedRange;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.file.LogFiles;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to repair one segment. It changes the log only by swapping in verified and synced files.
 *
 * <p>A dry run precedes each rewrite, or each retry without a copy would write a segment. Records count as lost only if
 * all replicas and the bucket have responded. An operator could otherwise drop records that a stopped node has.
 *
 * <p>When it copies all closed segments of a compacted log, the source keeps its tombstones until a minute after the
 * last read. The replica could otherwise copy a value and miss its tombstone. All segments are swapped at once, because
 * a crash would otherwise leave a mix of two compactions.
 *
 * <p>If missing first segments had gaps, the unrepairable range can include offsets that never had records. A drop re-creates
 * the marker of a link's promotion or gap, unless another one follows before the next producer snapshot.
 */
final class SegmentRepair {
    private static final System.Logger LOG = System.getLogger(SegmentRepair.class.getName());
    private static final Duration COMMIT_POLL = Duration.ofMillis(100);
    private static final Duration COMMIT_WAIT = Duration.ofSeconds(5);
    private static final Duration SOURCE_WAIT = Duration.ofMinutes(2);

    enum Outcome {
        /** The error was transient, or the segment has left the log. */
        INTACT,
        REPAIRED,
        DROPPED,
        NO_COPY
    }

    private final RepairContext node;
    private final Partition partition;
    private final RepairAccess access;
    private final LogSnapshot log;
    private final long baseOffset;
    private final Predicate<OffsetSpan> mayDrop;
    private List<CopySource> sources = List.of();
    private List<DamagedRange> ranges = List.of();
    private boolean compacted;
    private String problem = "";
    private OffsetSpan lost = OffsetSpan.NONE;

    SegmentRepair(
            RepairContext node, Partition partition, LogSnapshot log, long baseOffset, Predicate<OffsetSpan> mayDrop) {
        this.node = node;
        this.partition = partition;
        this.access = partition.repairAccess();
        this.log = log;
        this.baseOffset = baseOffset;
        this.mayDrop = mayDrop;
    }

    /** After {@link Outcome#NO_COPY}, the offsets that only an operator may drop. */
    OffsetSpan lost() {
        return lost;
    }

    CompletionStage<Outcome> run() {
        return Stages.supply(node.thread(), this::isDamaged)
                .thenCompose(damaged -> damaged
                        ? access.persistDamage()
                                .thenRun(() -> require(
                                        !problem.equals(LogDamage.WRONG_EPOCHS.problem()),
                                        "it waits until you stop the node, delete "
                                                + log.repair().directory().resolve(LogFiles.EPOCHS)
                                                + ", and start the node"))
                                .thenCompose(done -> access.closeSegment(baseOffset))
                                .thenCompose(done -> tryPlans())
                        : CompletableFuture.completedFuture(Outcome.INTACT));
    }

    private boolean isDamaged() throws IOException {
        LogView view = log.latestView();
        int segment = view.segmentIndexOf(baseOffset);
        SegmentScrub scrub = new SegmentScrub(log.repair(), view, segment);
        while (!scrub.isDone()) {
            scrub.step(CopySource.READ_BYTES);
        }
        LogDamage.Finding finding = scrub.finding();
        if (finding == null) {
            return false;
        }
        if (!log.latestView().hasSegmentOf(view, segment)) {
            throw new IOException("the log has changed meanwhile");
        }
        log.repair().damage().report(view, segment, finding);
        problem = finding.problem();
        ranges = scrub.ranges();
        sources = new ArrayList<>(node.sources(partition));
        sources.add(new CopySource.OwnBatches(node, view, ranges));
        compacted = node.cleaner().mayHaveCompacted(partition);
        return true;
    }

    /** Tries the cheapest plan first. Records are dropped only if every plan has shown that there is no copy. */
    private CompletionStage<Outcome> tryPlans() {
        Deque<Supplier<CompletionStage<Outcome>>> plans = new ArrayDeque<>();
        for (int first = 0; first < sources.size(); first++) {
            List<CopySource> order = new ArrayList<>(sources);
            Collections.rotate(order, -first);
            plans.add(() -> patch(order, OffsetSpan::isEmpty));
        }
        if (compacted) {
            sources.stream()
                    .filter(source -> !(source instanceof CopySource.OwnBatches))
                    .forEach(source -> plans.add(() -> replaceLog(source)));
        }
        return tryNext(plans, null);
    }

    private CompletionStage<Outcome> tryNext(
            Deque<Supplier<CompletionStage<Outcome>>> plans, @Nullable Throwable earlier) {
        if (plans.isEmpty()) {
            return earlier == null
                    ? patch(sources, span -> span.isEmpty() || mayDrop.test(span))
                    : CompletableFuture.failedFuture(earlier);
        }
        return plans.remove()
                .get()
                .handle((outcome, failure) -> outcome == Outcome.REPAIRED
                        ? CompletableFuture.completedStage(outcome)
                        : tryNext(plans, earlier == null ? failure : earlier))
                .thenCompose(next -> next);
    }

    private CompletionStage<Outcome> patch(List<CopySource> order, Predicate<OffsetSpan> acceptable) {
        return access.withSegments(input -> {
            SegmentPatch trial = new SegmentPatch(partition, input.view(), order, compacted, node.thread());
            return trial.dryRun(ranges).thenCompose(span -> {
                lost = span;
                return acceptable.test(span)
                        ? writePatch(input, order, trial.addedBytes())
                        : CompletableFuture.completedFuture(Outcome.NO_COPY);
            });
        });
    }

    private CompletionStage<Outcome> writePatch(CompactionInput input, List<CopySource> order, long addedBytes) {
        int segment = input.view().segmentIndexOf(baseOffset);
        require(segment < input.view().segmentCount() - 1, "the log has changed meanwhile");
        SegmentPatch patch = new SegmentPatch(partition, input.view(), order, compacted, node.thread());
        return rewrite(
                        () -> SegmentRewriter.ofSegment(log.repair(), input, segment, addedBytes),
                        target -> patch.write(segment, target).thenCompose(span -> {
                            require(span.equals(lost), "the damage or its copies have changed meanwhile");
                            return span.isEmpty()
                                    ? CompletableFuture.completedFuture(null)
                                    : reportLoss(target.hasInferredOutcomes());
                        }))
                .thenApply(done -> lost.isEmpty() ? repaired(patch.origin()) : Outcome.DROPPED);
    }

    private CompletionStage<Void> reportLoss(boolean inferred) {
        Loss loss = new Loss(
                "a repair",
                partition.key().topic(),
                List.of(partition.key().index()),
                "An operator has dropped the damaged records among the " + lost + " of partition " + partition + "."
                        + (inferred
                                ? " Transactions that were open there count as committed, unless the transaction index lists them as aborted."
                                : "")
                        + (compacted ? " Their keys may have earlier values again, even if they were deleted." : ""));
        return node.store()
                .updateEntries(entries -> {
                    Loss.report(entries, List.of(loss));
                    return true;
                })
                .thenApply(stored -> null);
    }

    /** Takes all closed segments from one source, because any part of this log may be compacted further than the source's, or less. */
    private CompletionStage<Outcome> replaceLog(CopySource source) {
        return access.withSegments(input -> copyLog(source, input.view(), null)).thenCompose(dryRun -> {
            if (!isWhole(dryRun, source)) {
                long damageEnd =
                        ranges.stream().mapToLong(DamagedRange::until).max().orElse(Long.MAX_VALUE);
                require(!dryRun.sourceEndsAfter(damageEnd) || !hasSafeGaps(dryRun, source), lagOf(source));
                return CompletableFuture.completedFuture(Outcome.NO_COPY);
            }
            return access.closeSegment(Long.MAX_VALUE)
                    .thenCompose(done -> access.withSegments(input -> writeLog(source, input, dryRun.bytes())))
                    .thenApply(done -> repaired("the whole log of " + source));
        });
    }

    private CompletionStage<Void> writeLog(CopySource source, CompactionInput input, long bytes) {
        long end = RangeCopy.closedEnd(input.view());
        return awaitCommitted(end)
                .thenCompose(done -> awaitSource(source, end))
                .thenCompose(done -> rewrite(
                        () -> SegmentRewriter.ofLog(log.repair(), input, bytes),
                        target -> copyLog(source, input.view(), target)
                                .thenAccept(
                                        copy -> require(isWhole(copy, source), source + " lacks a part of the log"))));
    }

    private CompletionStage<RangeCopy> copyLog(CopySource source, LogView view, @Nullable SegmentRewriter target) {
        return new RangeCopy(partition, view, List.of(source), null, target).run(node.thread());
    }

    private static boolean isWhole(RangeCopy copy, CopySource source) {
        return !copy.hasHoles() && hasSafeGaps(copy, source);
    }

    /** A gap in the bucket may come from an outage, and not from compaction. */
    private static boolean hasSafeGaps(RangeCopy copy, CopySource source) {
        return source instanceof CopySource.Replica || copy.missing().isEmpty();
    }

    private static String lagOf(CopySource source) {
        return "it waits until " + source + " has caught up";
    }

    /** Each attempt rolls the log. Without this wait, the uploads of a busy partition would never have its last closed segment. */
    private CompletionStage<Void> awaitSource(CopySource source, long end) {
        long deadline = node.clock().monotonicNanos() + SOURCE_WAIT.toNanos();
        return Stages.repeat(node.thread(), () -> {
            RangeCopy.requireRunning(partition);
            require(node.clock().monotonicNanos() - deadline < 0, lagOf(source));
            return source.read(end - 1, end)
                    .thenCompose(response -> response.lacksUntil() == Long.MAX_VALUE
                            ? Stages.limit(new CompletableFuture<>(), node.scheduler(), COMMIT_POLL, () -> true)
                            : CompletableFuture.completedFuture(false));
        });
    }

    /** A replica outside the ISR could copy a value now, and later fetch from a leader that has removed its tombstone. */
    private CompletionStage<Void> awaitCommitted(long offset) {
        long deadline = node.clock().monotonicNanos() + COMMIT_WAIT.toNanos();
        return Stages.repeat(node.thread(), () -> {
            RangeCopy.requireRunning(partition);
            require(
                    node.assignment(partition).inSyncReplicas().contains(node.nodeId()),
                    "it waits until this replica is in the ISR");
            if (partition.view().highWatermark() >= offset) {
                return CompletableFuture.completedFuture(false);
            }
            require(node.clock().monotonicNanos() - deadline < 0, "it waits for the high watermark");
            return Stages.limit(new CompletableFuture<>(), node.scheduler(), COMMIT_POLL, () -> true);
        });
    }

    private CompletionStage<Void> rewrite(
            Callable<SegmentRewriter> open, Function<SegmentRewriter, CompletionStage<Void>> fill) {
        return Stages.supply(node.thread(), open)
                .thenCompose(target -> fill.apply(target)
                        .thenCompose(filled -> Stages.supply(node.thread(), () -> {
                            node.cleaner().beforeRepair(partition);
                            return target.finish();
                        }))
                        .exceptionallyCompose(failure -> Stages.run(node.thread(), target::discard)
                                .thenCompose(done -> CompletableFuture.failedFuture(failure))))
                .thenCompose(replacement -> access.swap(
                        replacement, node.thread(), files -> node.cleaner().delete(partition, files)));
    }

    private Outcome repaired(String origin) {
        LOG.log(
                System.Logger.Level.INFO,
                "Repaired segment {0} of partition {1} from {2}. The cause: {3}.",
                Long.toString(baseOffset),
                partition,
                origin,
                problem);
        return Outcome.REPAIRED;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new CompletionException(new IOException(otherwise));
        }
    }
}
