package io.rowlock.log.compaction;

import io.rowlock.log.CompactionAbortedException;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogView;
import io.rowlock.log.producer.ProducerStateStore;
import io.rowlock.log.segment.Segment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of one log. It first builds the offset map from the dirty records, then rewrites the segments group by
 * group, unless a search finds nothing to change. The work is split into steps, so that the caller can pause or stop. Not thread-safe, and blocks on the disk.
 *
 * <p>A step throws:
 * <ul>
 *   <li>{@link CorruptLogException} or {@link UncleanableLogException} if a retry cannot help
 *   <li>{@link CompactionAbortedException} if the segments were deleted
 *   <li>{@link DiskFullException} if there is not enough space
 * </ul>
 *
 * <p>Cleaning stops before the first transaction whose marker is outside the cleanable range, because that marker may
 * not be synced yet.
 */
public final class LogCompaction {

    /** Larger than any real batch. Stops a decompression bomb from filling the heap. */
    static final long DECOMPRESSED_BYTES_MAX = 1L << 30;

    /**
     * The result of a step.
     *
     * @param bytes the bytes read and written
     * @param replacement must be applied before the next step; null if there is none
     * @param done whether this was the last step
     */
    public record Step(long bytes, @Nullable SegmentReplacement replacement, boolean done) {}

    private final LogEnvironment environment;
    private final Disk disk;
    private final CompactionInput input;
    private final CompactionConfig config;
    private final OffsetMap offsets;
    private final long from;
    private final OffsetMapBuilder mapBuilder;
    private final long nowMillis;
    private final int bufferBytes;
    private final CompactionStats stats = new CompactionStats();

    private @Nullable BatchFilter batchFilter;
    private List<List<Segment>> groups = List.of();
    private int nextGroup;
    private @Nullable SegmentGroupCleaner groupCleaner;
    private @Nullable CleanedSegmentWriter writer;

    /** Whether the log has grown enough that merging its segments is worth a rewrite. */
    private final boolean mayMerge;

    /** True while a first pass, which writes nothing, has found nothing to change. */
    private boolean searching;

    /**
     * Prepares to clean {@code range} of the log in {@code input}.
     *
     * @param offsets an empty map
     * @param bufferBytes the initial size of the read buffer and of the write buffer; both grow for larger batches
     */
    public LogCompaction(
            LogEnvironment environment,
            CompactionInput input,
            CleanableRange range,
            CompactionConfig config,
            OffsetMap offsets,
            int bufferBytes) {
        this.environment = environment;
        this.disk = environment.disk();
        this.input = input;
        this.config = config;
        this.offsets = offsets;
        this.nowMillis = environment.clock().wallMillis();
        this.bufferBytes = bufferBytes;
        this.from = range.from();
        this.mayMerge = range.dirtyRatio() > config.minCleanableRatio();
        long until = Math.min(range.until(), input.firstUnstableOffset());
        CleanableRange decided = new CleanableRange(
                range.from(), Math.max(range.from(), until), range.cleanBytes(), range.dirtyBytes(), range.overdue());
        this.mapBuilder = new OffsetMapBuilder(
                input.view(), segments(range.from(), range.until()), decided, offsets, bufferBytes);
    }

    /** The closed segments with offsets from {@code from} up to {@code until}. */
    private List<Segment> segments(long from, long until) {
        LogView view = input.view();
        List<Segment> segments = new ArrayList<>();
        for (int i = 0; i < view.closedSegments().length; i++) {
            if (view.segmentEndOffset(i) > from && view.segmentBaseOffset(i) < until) {
                segments.add(view.closedSegments()[i]);
            }
        }
        return segments;
    }

    /** Processes about {@code bytes} more bytes. */
    public Step step(int bytes) throws IOException {
        if (!mapBuilder.isDone()) {
            long mapped = mapBuilder.step(bytes);
            stats.addMapped(mapped, offsets.bytes());
            return new Step(mapped, null, false);
        }
        BatchFilter decisions = batchFilter;
        if (decisions == null) {
            decisions = planFirstPass();
            batchFilter = decisions;
        }
        SegmentGroupCleaner group = groupCleaner;
        if (group == null) {
            if (nextGroup == groups.size()) {
                return new Step(0, null, true);
            }
            group = begin(groups.get(nextGroup++), decisions);
            groupCleaner = group;
        }
        long moved = group.step(bytes);
        if (searching && group.hasChanged()) {
            group.close();
            groupCleaner = null;
            searching = false;
            batchFilter = planRewrite();
        }
        return new Step(moved, groupCleaner != null && group.isDone() ? finish(group) : null, false);
    }

    /** Returns the replacement for the group, or null if nothing changed. */
    private @Nullable SegmentReplacement finish(SegmentGroupCleaner group) throws IOException {
        CleanedSegmentWriter written = writer;
        if (written == null || !group.hasChanged()) {
            discardGroup();
            return null;
        }
        Segment cleaned = written.finish();
        written.close();
        writer = null;
        groupCleaner = null;
        return new SegmentReplacement(disk, group.group(), List.of(cleaned));
    }

    private void discardGroup() throws IOException {
        if (groupCleaner != null) {
            groupCleaner.close();
            groupCleaner = null;
        }
        if (writer != null) {
            writer.discard();
            writer = null;
        }
    }

    private BatchFilter planFirstPass() {
        BatchFilter decisions = planRewrite();
        searching = !mayMerge || groups.stream().allMatch(group -> group.size() == 1);
        if (searching) {
            groups = groups.stream().flatMap(List::stream).map(List::of).toList();
        }
        return decisions;
    }

    private BatchFilter planRewrite() {
        LogView view = input.view();
        nextGroup = 0;
        // If nothing new was mapped, there is nothing to clean yet.
        List<Segment> all = mapBuilder.mappedUntil() > from ? segments(0, mapBuilder.mappedUntil()) : List.of();
        List<SegmentSummary> described = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            described.add(new SegmentSummary(
                    all.get(i).baseOffset(),
                    view.segmentEndOffset(i),
                    all.get(i).size(),
                    -1,
                    -1));
        }
        LogConfig log = input.config();
        groups = new ArrayList<>();
        int first = 0;
        for (int count :
                SegmentGroups.of(described, log.segmentBytes(), log.indexIntervalBytes(), log.indexMaxBytes())) {
            groups.add(all.subList(first, first + count));
            first += count;
        }
        long horizonReached = input.mayRemoveTombstones() ? nowMillis : BatchFilter.NO_HORIZON_REACHED;
        return new BatchFilter(
                offsets,
                mapBuilder.mappedUntil(),
                mapBuilder.transactions(),
                input.producers(),
                horizonReached,
                config.hold());
    }

    private SegmentGroupCleaner begin(List<Segment> group, BatchFilter decisions) throws IOException {
        long needed = group.stream().mapToLong(Segment::size).sum();
        if (!searching && disk.usableBytes(input.directory()) < needed) {
            throw new DiskFullException("compaction needs " + needed + " bytes of free disk space", null);
        }
        long base = group.get(0).baseOffset();
        decisions.onSnapshot(new ProducerStateStore(disk, input.directory()).producersInTransaction(base));
        long horizon = saturatedSum(nowMillis, config.deleteRetentionMillis());
        if (searching) {
            return new SegmentGroupCleaner(
                    input.view(),
                    group,
                    decisions,
                    CleanedBatches.DISCARDED,
                    new CompactionStats(),
                    horizon,
                    bufferBytes);
        }
        writer = new CleanedSegmentWriter(
                environment, input.directory(), base, input.config().indexIntervalBytes(), bufferBytes);
        return new SegmentGroupCleaner(input.view(), group, decisions, writer, stats, horizon, bufferBytes);
    }

    private static long saturatedSum(long a, long b) {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }

    /** The first dirty offset after the last step. */
    public long cleanedUntil() {
        return mapBuilder.mappedUntil();
    }

    public CompactionStats stats() {
        return stats;
    }

    /** Releases the files and deletes a partly written segment. */
    public void close() throws IOException {
        mapBuilder.close();
        discardGroup();
    }
}
