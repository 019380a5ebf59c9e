package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.format.SavedTopic;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Continues the copy of a {@link TopicRestore} from one manifest to the next. The manifests are its only record of progress, so any node
 * can continue it, and the collector spares what it has copied. For one run.
 */
public final class TopicCopy {
    private static final int PARALLEL_COPIES = 4;
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

    private final BucketContext node;
    private final MetadataAccess metadata;
    private final TopicRestore job;
    private final Manifest base;
    private final Map<PartitionId, PartitionIndex> copies;
    private final long deadlineMillis;
    private final int lanes;
    private final AtomicLong reportedAtMillis;

    private TopicCopy(
            BucketContext node,
            MetadataAccess metadata,
            TopicRestore job,
            Manifest base,
            Map<PartitionId, PartitionIndex> copies,
            int lanes) {
        this.node = node;
        this.metadata = metadata;
        this.job = job;
        this.base = base;
        this.copies = copies;
        this.lanes = lanes;
        long now = node.clock().wallMillis();
        long interval = node.config().interval().toMillis();
        this.deadlineMillis = Math.max(Math.min(now, base.id().startedAtMillis()) + interval, now + interval / 2);
        this.reportedAtMillis = new AtomicLong(now);
    }

    /** Copies until the next manifest is due, and returns the indexes of all running restores for it. */
    public static CompletionStage<Map<PartitionId, PartitionIndex>> advanceAll(
            BucketContext node, MetadataAccess metadata, Manifest base) {
        Set<UUID> running = TopicRestore.in(node.image()).stream()
                .filter(TopicRestore::isRunning)
                .map(TopicRestore::topicId)
                .collect(Collectors.toSet());
        Map<PartitionId, PartitionIndex> copies = new ConcurrentHashMap<>();
        base.partitions().forEach((id, listing) -> {
            if (running.contains(id.topicId())) {
                copies.put(id, listing.index());
            }
        });
        List<TopicRestore> jobs = TopicRestore.in(node.image(), TopicRestore.Phase.COPYING);
        return Stages.forEach(
                        jobs,
                        job -> new TopicCopy(
                                        node, metadata, job, base, copies, Math.max(1, PARALLEL_COPIES / jobs.size()))
                                .run())
                .thenApply(done -> copies);
    }

    static boolean isListed(TopicRestore job, SavedTopic topic, Manifest manifest) {
        return IntStream.range(0, topic.indexes().size())
                .allMatch(index -> ChunkCopier.isComplete(
                        topic.indexes().get(index),
                        manifest.listing(new PartitionId(job.topicId(), index)).index()));
    }

    private CompletionStage<Void> run() {
        return node.run(node.config().pools().control(), () -> new SavedTopics(node).load(job))
                .thenCompose(topic -> isListed(job, topic, base)
                        ? metadata.updateEntries(entries -> job.update(
                                entries,
                                new TopicRestore.Status(
                                        TopicRestore.Phase.CREATING,
                                        job.totalBytes(),
                                        "",
                                        base.id().number() + 1)))
                        : copy(topic).thenCompose(done -> report("")))
                .exceptionallyCompose(failure -> RestoreException.isPermanent(failure)
                        ? metadata.updateEntries(entries -> job.fail(entries, OutageLogger.reason(failure)))
                        : report(OutageLogger.reason(failure))
                                .thenCompose(stored -> node.pause(node.within(REPORT_INTERVAL)))
                                .thenCompose(over -> mayContinue() ? run() : CompletableFuture.completedFuture(null)));
    }

    private CompletionStage<?> copy(SavedTopic topic) {
        Queue<Integer> waiting = IntStream.range(0, topic.indexes().size())
                .filter(index -> !isCopied(topic, index))
                .boxed()
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        return Stages.forEach(
                Collections.nCopies(lanes, waiting),
                queue -> Stages.repeat(node.config().pools().downloads(), () -> {
                    Integer index = queue.poll();
                    return index == null
                            ? CompletableFuture.completedFuture(false)
                            : copyPartition(topic, index).thenApply(done -> mayContinue());
                }));
    }

    /** Copies at least one chunk, so that a slow bucket still makes progress. */
    private CompletionStage<Void> copyPartition(SavedTopic topic, int index) {
        PartitionId id = new PartitionId(job.topicId(), index);
        ChunkCopier copier = new ChunkCopier(node, job, topic, index, base.id().number() + 1);
        Executor pool = node.config().pools().downloads();
        return Stages.repeat(
                pool,
                () -> node.run(Runnable::run, () -> copier.extend(copies.getOrDefault(id, PartitionIndex.EMPTY)))
                        .thenCompose(longer -> {
                            copies.put(id, longer);
                            return reportIfDue();
                        })
                        .thenApply(done -> !isCopied(topic, index) && mayContinue()));
    }

    private boolean isCopied(SavedTopic topic, int index) {
        return ChunkCopier.isComplete(
                topic.indexes().get(index),
                copies.getOrDefault(new PartitionId(job.topicId(), index), PartitionIndex.EMPTY));
    }

    private boolean mayContinue() {
        MetadataImage image = node.image();
        return node.clock().wallMillis() < deadlineMillis
                && job.isCurrent(image.entries().get(TopicRestore.STORED))
                && BackupState.in(image).manifest().equals(base.id());
    }

    private CompletionStage<Void> reportIfDue() {
        long last = reportedAtMillis.get();
        long now = node.clock().wallMillis();
        return now - last >= REPORT_INTERVAL.toMillis() && reportedAtMillis.compareAndSet(last, now)
                ? report("")
                : CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> report(String problem) {
        long bytes = copies.entrySet().stream()
                .filter(each -> each.getKey().topicId().equals(job.topicId()))
                .mapToLong(each -> each.getValue().bytes())
                .sum();
        return metadata.updateEntries(entries -> job.update(
                entries,
                new TopicRestore.Status(
                        TopicRestore.Phase.COPYING, Math.min(bytes, job.totalBytes()), problem, Long.MAX_VALUE)));
    }
}
