package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PageRebuild;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.ports.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Visits the pages and chunks of partitions in parallel, prints the progress, and continues after damage. For one walk. */
final class ExtentWalk {

    private static final long PROGRESS_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    /** The work for the objects of one partition. */
    interface Visitor {
        /** Runs on any thread. A page has been verified. */
        void visit(Extent extent) throws IOException;
    }

    /** Runs on the walk's thread, before the partition's first object. */
    interface Visitors {
        Visitor of(PartitionId partition) throws IOException;
    }

    private final Bucket bucket;
    private final MetadataImage metadata;
    private final Clock clock;
    private @Nullable Bucket rebuiltPages;
    private final PrintWriter out;
    private final Set<String> damage = new ConcurrentSkipListSet<>();
    private final AtomicLong visited = new AtomicLong();
    private long total;
    private long printedAtNanos;

    /** @param metadata has the topics' names */
    ExtentWalk(Bucket bucket, MetadataImage metadata, Clock clock, PrintWriter out) {
        this.bucket = bucket;
        this.metadata = metadata;
        this.clock = clock;
        this.out = out;
    }

    /** Builds lost pages again in this bucket, instead of visiting them. */
    ExtentWalk rebuildingPagesIn(Bucket target) {
        rebuiltPages = target;
        return this;
    }

    /** Returns a sentence for each damaged or missing object. */
    List<String> run(Map<PartitionId, Manifest.Listing> partitions, Visitors visitors)
            throws IOException, InterruptedException {
        total = partitions.values().stream()
                .mapToLong(listing -> listing.index().objects())
                .sum();
        printedAtNanos = clock.monotonicNanos();
        try (ParallelRequests requests = new ParallelRequests()) {
            for (Map.Entry<PartitionId, Manifest.Listing> each : partitions.entrySet()) {
                walk(each.getKey(), each.getValue().index().extents(), visitors.of(each.getKey()), requests);
            }
            requests.await();
        }
        return List.copyOf(damage);
    }

    /** The objects that were visited without damage. */
    long visited() {
        return visited.get();
    }

    private void walk(PartitionId partition, List<Extent> extents, Visitor visitor, ParallelRequests requests)
            throws IOException, InterruptedException {
        for (Extent extent : extents) {
            if (!extent.isChunk()) {
                try {
                    walk(partition, bucket.readPage(partition, extent), visitor, requests);
                } catch (DamagedObjectException e) {
                    List<Extent> children = rebuiltPages == null
                            ? List.of()
                            : new PageRebuild(bucket, partition, extent).writeTo(rebuiltPages);
                    if (children.isEmpty()) {
                        record(partition, extent, e);
                    }
                    walk(partition, children, visitor, requests);
                    continue;
                }
            }
            requests.submit(() -> visit(partition, extent, visitor));
            printProgress();
        }
    }

    private void visit(PartitionId partition, Extent extent, Visitor visitor) throws IOException {
        try {
            visitor.visit(extent);
            visited.incrementAndGet();
        } catch (DamagedObjectException e) {
            record(partition, extent, e);
        }
    }

    private void record(PartitionId partition, Extent extent, DamagedObjectException problem) {
        TopicInfo topic = metadata.topic(partition.topicId());
        damage.add("DAMAGE " + (topic == null ? partition.topicId().toString() : topic.name()) + "-" + partition.index()
                + ", offsets " + extent.start() + " to " + (extent.end() - 1) + ": " + problem.getMessage() + ".");
    }

    private void printProgress() {
        long now = clock.monotonicNanos();
        if (now - printedAtNanos >= PROGRESS_INTERVAL_NANOS) {
            printedAtNanos = now;
            out.println(visited.get() + " of " + total + " objects are done.");
        }
    }
}
