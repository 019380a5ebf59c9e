package io.rowlock.broker.backup.format;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.retention.ArrivalTimes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Searches and changes the {@link PartitionIndex} of one partition. It blocks if it needs a page. Not thread-safe. */
public final class ExtentTree {

    static final int PAGE_EXTENTS = 16;

    /** Receives extents. */
    public interface Visitor {
        void visit(Extent extent) throws IOException;
    }

    /** Returns the extents that a page lists. */
    public interface PageReader {
        List<Extent> read(Extent page) throws IOException;
    }

    private final PageReader pages;
    private final Bucket bucket;
    private final PartitionId partition;

    /** The last page of each level, so that a search in offset order reads each page once. */
    private final Map<Integer, Map.Entry<Extent, List<Extent>>> recent = new HashMap<>();

    public ExtentTree(Bucket bucket, PartitionId partition) {
        this(bucket, partition, page -> bucket.readPage(partition, page));
    }

    public ExtentTree(Bucket bucket, PartitionId partition, PageReader pages) {
        this.pages = pages;
        this.bucket = bucket;
        this.partition = partition;
    }

    private List<Extent> children(Extent page) throws IOException {
        Map.Entry<Extent, List<Extent>> known = recent.get(page.level());
        if (known == null || !known.getKey().equals(page)) {
            known = Map.entry(page, pages.read(page));
            recent.put(page.level(), known);
        }
        return known.getValue();
    }

    /** The first chunk that ends after the offset, or null. */
    public @Nullable Extent chunkAt(PartitionIndex index, long offset) throws IOException {
        return first(index.extents(), extent -> extent.end() > offset);
    }

    /** The first chunk that ends after the offset and has a timestamp as late, or null. */
    public @Nullable Extent chunkWithTimestamp(PartitionIndex index, long offset, long timestamp) throws IOException {
        return first(index.extents(), extent -> extent.end() > offset && extent.maxTimestamp() >= timestamp);
    }

    private @Nullable Extent first(List<Extent> extents, Predicate<Extent> test) throws IOException {
        for (Extent extent : extents) {
            if (!test.test(extent)) {
                continue;
            }
            Extent found = extent.isChunk() ? extent : first(children(extent), test);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Whether the index leads to the object with this key, whose range begins at {@code start}. */
    public boolean lists(PartitionIndex index, long start, String key) throws IOException {
        for (List<Extent> level = index.extents(); ; ) {
            Extent extent = level.stream()
                    .filter(each -> each.start() <= start && start < each.end())
                    .findFirst()
                    .orElse(null);
            if (extent == null) {
                return false;
            }
            boolean found = bucket.keys().extent(partition, extent).equals(key);
            if (found || extent.isChunk()) {
                return found;
            }
            level = children(extent);
        }
    }

    /** Visits all pages and chunks in offset order, each page before its extents. */
    public void forEach(List<Extent> extents, Visitor visitor) throws IOException {
        for (Extent extent : extents) {
            visitor.visit(extent);
            if (!extent.isChunk()) {
                forEach(children(extent), visitor);
            }
        }
    }

    /** Replaces each run of extents of one level with a page. */
    public PartitionIndex fold(PartitionIndex index, long generation, LongSupplier nonces) throws IOException {
        List<Extent> extents = new ArrayList<>(index.extents());
        int run = 1;
        for (int i = 1; i < extents.size() - 1; i++) {
            if (extents.get(i).level() != extents.get(run).level()) {
                run = i;
            } else if (i - run + 1 == PAGE_EXTENTS) {
                List<Extent> children = extents.subList(run, i + 1);
                Extent page = bucket.writePage(partition, List.copyOf(children), generation, nonces.getAsLong());
                children.clear();
                extents.add(run, page);
                return fold(index.withExtents(extents), generation, nonces);
            }
        }
        return index;
    }

    /** Replaces extents of any level with chunks in their range, or with nothing. It reads none of the replaced objects. */
    public PartitionIndex replace(PartitionIndex index, Map<Extent, List<Extent>> replacements) throws IOException {
        List<Extent> extents = replaced(index.extents(), replacements);
        if (extents.isEmpty()) {
            return dropBefore(index.withExtents(extents), index.end());
        }
        while (!extents.get(0).isChunk()) {
            extents.addAll(0, children(extents.remove(0)));
        }
        while (!extents.get(extents.size() - 1).isChunk()) {
            extents.addAll(children(extents.remove(extents.size() - 1)));
        }
        return index.withExtents(extents);
    }

    private List<Extent> replaced(List<Extent> extents, Map<Extent, List<Extent>> replacements) throws IOException {
        List<Extent> result = new ArrayList<>();
        for (Extent extent : extents) {
            boolean leadsToOne = !extent.isChunk()
                    && !replacements.containsKey(extent)
                    && replacements.keySet().stream()
                            .anyMatch(each -> extent.start() <= each.start() && each.start() < extent.end());
            result.addAll(
                    leadsToOne
                            ? replaced(children(extent), replacements)
                            : replacements.getOrDefault(extent, List.of(extent)));
        }
        return result;
    }

    /** Raises the log start offset, and drops the extents below it. */
    public PartitionIndex dropBefore(PartitionIndex index, long offset) throws IOException {
        if (offset <= index.start()) {
            return index;
        }
        List<Extent> extents = new ArrayList<>(index.extents());
        while (!extents.isEmpty()
                && (extents.get(0).end() <= offset || !extents.get(0).isChunk())) {
            Extent first = extents.remove(0);
            if (first.end() > offset) {
                extents.addAll(0, children(first));
            }
        }
        // Even an emptied index keeps its last epoch, by which a replica that lacks the deleted offsets is recognized.
        long end = Math.max(offset, index.end());
        long start = extents.isEmpty() ? end : offset;
        return new PartitionIndex(
                start,
                end,
                index.tiered(),
                index.epochs().truncateFromStart(start),
                extents,
                extents.isEmpty() ? ArrivalTimes.NONE : index.arrivals().truncateFromStart(start));
    }

    /** Drops the records from {@code offset} on, which is the start of a batch. */
    public PartitionIndex truncate(PartitionIndex index, long offset) throws IOException {
        List<Extent> extents = new ArrayList<>(offset <= index.start() ? List.of() : index.extents());
        while (!extents.isEmpty()) {
            Extent last = extents.remove(extents.size() - 1);
            if (last.start() < offset && last.isChunk()) {
                extents.add(last.endingAt(Math.min(offset, last.end())));
                return new PartitionIndex(
                        index.start(),
                        offset,
                        index.tiered(),
                        index.epochs().truncateFromEnd(Math.min(offset, last.end())),
                        extents,
                        index.arrivals().truncateFromEnd(offset));
            }
            if (last.start() < offset) {
                extents.addAll(children(last));
            }
        }
        return PartitionIndex.startingAt(offset, index.tiered());
    }
}
