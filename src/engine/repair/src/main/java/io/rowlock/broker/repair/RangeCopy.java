package io.rowlock.broker.repair;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.GapBatches;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.fetch.FetchedBatches;
import io.rowlock.log.LogView;
import io.rowlock.log.compaction.SegmentRewriter;
import io.rowlock.log.compaction.TrimmedRecords;
import io.rowlock.log.damage.DamagedRange;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.RepairReadResponse;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Copies a range of offsets, each part from the first source that has it, and verifies the batches. Runs once. */
final class RangeCopy {
    private final Partition partition;
    private final LogView view;
    private final List<CopySource> sources;
    private final long until;
    private final @Nullable DamagedRange range;
    private final @Nullable SegmentRewriter target;
    private final Set<String> used = new LinkedHashSet<>();
    private final Map<CopySource, String> failures = new LinkedHashMap<>();
    private long offset;
    private int source;
    private long lackedUntil;
    private long bytes;
    private OffsetSpan missing = OffsetSpan.NONE;
    private boolean hasHoles;
    private boolean matchesRemains = true;
    private boolean sourceEnded;

    /**
     * @param range null for all closed segments. That copy ends at its first hole
     * @param target null for a dry run
     */
    RangeCopy(
            Partition partition,
            LogView view,
            List<CopySource> sources,
            @Nullable DamagedRange range,
            @Nullable SegmentRewriter target) {
        this.partition = partition;
        this.view = view;
        this.sources = sources;
        this.offset = Math.max(range == null ? 0 : range.from(), view.logStartOffset());
        this.until = range == null ? closedEnd(view) : range.until();
        this.range = range;
        this.lackedUntil = until;
        this.target = target;
    }

    /** Fails if a part has no copy while a source is unavailable. */
    CompletionStage<RangeCopy> run(Executor thread) {
        return Stages.repeat(thread, () -> step(thread)).thenApply(done -> this);
    }

    static long closedEnd(LogView view) {
        return view.segmentBaseOffset(view.segmentCount() - 1);
    }

    static void requireRunning(Partition partition) throws IOException {
        if (partition.compaction().isStopping()) {
            throw new IOException("the log is being closed or truncated");
        }
    }

    private CompletionStage<Boolean> step(Executor thread) throws IOException {
        requireRunning(partition);
        if (source == sources.size()) {
            skipHole();
        }
        if (offset >= until || (range == null && hasHoles)) {
            return CompletableFuture.completedFuture(false);
        }
        CopySource next = sources.get(source++);
        if (failures.containsKey(next)) {
            return CompletableFuture.completedFuture(true);
        }
        return next.read(offset, until)
                .thenApplyAsync(this::verify, thread)
                .exceptionally(failure -> {
                    failures.put(next, next + " (" + OutageLogger.reason(failure) + ")");
                    return List.of();
                })
                .thenCompose(batches -> Stages.run(thread, () -> append(next, batches)))
                .thenApply(done -> true);
    }

    /** Two logs that have the same leader epoch at an offset have the same record there. */
    private List<RecordBatch> verify(RepairReadResponse response) {
        if (response.errorCode() != 0 || (response.batches().length == 0 && response.lacksUntil() <= offset)) {
            throw new IllegalArgumentException("its log is not readable now");
        }
        List<RecordBatch> batches = new ArrayList<>();
        if (response.batches().length == 0) {
            sourceEnded = response.lacksUntil() == Long.MAX_VALUE;
            lackedUntil = Math.min(lackedUntil, response.lacksUntil());
            return batches;
        }
        ByteBuf received = Unpooled.wrappedBuffer(response.batches());
        if (FetchedBatches.validate(received, Integer.MAX_VALUE).lastOffset() < offset) {
            throw new IllegalArgumentException("it has sent records before offset " + offset);
        }
        for (RecordBatch batch : RecordBatches.in(received)) {
            if (!VerifiedBatches.hasEpochOf(view, batch)) {
                throw new IllegalArgumentException("it has another leader epoch at offset " + batch.baseOffset());
            }
            batches.add(batch);
            if (batch.nextOffset() >= until) {
                break;
            }
        }
        return batches;
    }

    private void append(CopySource from, List<RecordBatch> batches) throws IOException {
        for (RecordBatch batch : batches) {
            // The source may have erased the batch's records below the log start offset.
            long first = Math.max(batch.baseOffset(), view.logStartOffset());
            boolean complete = batch.count() > batch.lastOffsetDelta()
                    || GapBatches.isGap(batch)
                    || TrimmedRecords.removeFrom(batch, first).count() == batch.nextOffset() - first;
            long completeFrom = complete ? batch.baseOffset() : batch.nextOffset();
            missing = missing.with(new OffsetSpan(offset, Math.min(completeFrom, until) - 1));
            if (batch.baseOffset() < until) {
                matchesRemains =
                        matchesRemains && range != null && VerifiedBatches.hasRemainsOf(view, range, bytes, batch);
                bytes += batch.sizeInBytes();
                if (target != null) {
                    target.append(batch);
                }
            }
            used.add(from.toString());
            continueAt(batch.nextOffset());
        }
    }

    private void skipHole() throws IOException {
        if (!failures.isEmpty()) {
            throw new IOException("it waits for " + String.join(" and ", failures.values()));
        }
        hasHoles = true;
        if (range == null) {
            return;
        }
        if (target != null) {
            target.drop(offset, lackedUntil);
        }
        missing = missing.with(new OffsetSpan(offset, lackedUntil - 1));
        continueAt(lackedUntil);
    }

    private void continueAt(long next) {
        offset = next;
        source = 0;
        lackedUntil = until;
    }

    long bytes() {
        return bytes;
    }

    /** Whether all sources lack some part, for another reason than compaction. */
    boolean hasHoles() {
        return hasHoles;
    }

    /** Whether a copy of all closed segments has reached the end of its source, at or after that offset. */
    boolean sourceEndsAfter(long minimum) {
        return sourceEnded && offset >= minimum;
    }

    /** Whether the damaged bytes show that they were these very batches. */
    boolean matchesRemains() {
        return matchesRemains;
    }

    /** Covers the offsets that have no record in the copy. */
    OffsetSpan missing() {
        return missing;
    }

    Set<String> usedSources() {
        return used;
    }
}
