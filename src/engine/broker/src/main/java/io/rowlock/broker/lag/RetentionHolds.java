package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells this node's replicas how far the consumers in {@code retention.consumers} have come. Followers need that too, because each
 * replica removes tombstones by itself. Thread-safe.
 */
public final class RetentionHolds {

    private static final System.Logger LOG = System.getLogger(RetentionHolds.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ReplicaManager partitions;
    private final ProgressReader reader;
    private final OffsetInspector inspector;
    private final Supplier<MetadataImage> image;
    private final Executor readers;
    private final OutageLogger outage;
    private final PeriodicTask updates;

    public RetentionHolds(
            ReplicaManager partitions, OffsetInspector inspector, ConsumerSurvey survey, Scheduler scheduler) {
        this.partitions = partitions;
        this.reader = survey.reader();
        this.inspector = inspector;
        this.image = survey.image();
        this.readers = survey.thread();
        this.outage = new OutageLogger(survey.clock(), LOG, "Reading the consumers that retention waits for");
        this.updates =
                new PeriodicTask(scheduler, () -> topics().isEmpty() ? null : INTERVAL, this::update, outage::failed);
    }

    /** Starts the updates if one of these topics needs them. */
    public void onChanged(Collection<TopicInfo> topics) {
        if (topics.stream().anyMatch(RetentionHolds::namesConsumers)) {
            updates.start();
        }
    }

    public void stop() {
        updates.stop();
    }

    /** A mirror topic follows its source's retention. Until its promotion, it holds all tombstones. */
    private static boolean namesConsumers(TopicInfo topic) {
        return !LinkedTopic.isLinked(topic.configs())
                && !topic.configs().getOrDefault(RetentionConsumers.NAMES, "").isEmpty();
    }

    private List<TopicInfo> topics() {
        return image.get().topics().stream()
                .filter(RetentionHolds::namesConsumers)
                .toList();
    }

    private Stream<Partition> replicasOf(TopicInfo topic) {
        return topic.partitions().stream()
                .flatMap(each -> Stream.ofNullable(
                        partitions.find(topic.id(), "", each.index()).partition()));
    }

    private CompletionStage<Void> update() {
        List<TopicInfo> topics = topics().stream()
                .filter(topic -> replicasOf(topic).findAny().isPresent())
                .toList();
        Iterator<List<TopicInfo>> parts = ProgressReader.inParts(topics).iterator();
        return Stages.repeat(
                        readers,
                        () -> parts.hasNext() ? update(parts.next()) : CompletableFuture.completedFuture(false))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        outage.succeeded();
                    } else {
                        // An offset may have been reset meanwhile, or a new consumer may match a prefix.
                        topics.stream()
                                .flatMap(this::replicasOf)
                                .forEach(each -> each.consumed().forget());
                    }
                });
    }

    private CompletionStage<Boolean> update(List<TopicInfo> topics) {
        return reader.read(topics)
                .thenComposeAsync(
                        reading -> {
                            if (!reading.unreadDatabases().isEmpty()) {
                                return CompletableFuture.failedFuture(
                                        ProgressReader.failureOf(reading.unreadDatabases()));
                            }
                            long deadline = inspector.deadline();
                            topics.forEach(topic -> apply(topic, reading.of(topic), deadline));
                            return CompletableFuture.completedFuture(true);
                        },
                        readers);
    }

    private void apply(TopicInfo topic, List<ConsumerProgress> all, long deadline) {
        RetentionConsumers named = RetentionConsumers.of(topic.configs());
        List<ConsumerProgress> consumers =
                all.stream().filter(each -> each.isIn(named)).toList();
        // A consumer that is deployed late must find what was produced for it.
        boolean allKnown = named.names().stream()
                .allMatch(name ->
                        RetentionConsumers.isPrefix(name) || consumers.stream().anyMatch(each -> each.isNamed(name)));
        replicasOf(topic)
                .forEach(each -> each.consumed().set(named, allKnown ? firstUnread(each, consumers, deadline) : 0));
    }

    private long firstUnread(Partition partition, List<ConsumerProgress> consumers, long deadline) {
        PartitionView view = partition.view();
        long first = Long.MAX_VALUE;
        for (ConsumerProgress consumer : consumers) {
            long offset = consumer.offsets().getOrDefault(partition.key().index(), 0L);
            // An offset beyond the end says nothing about this log. Its consumer will be reset.
            first = Math.min(first, offset > view.endOffset() ? 0 : offset);
        }
        // A consumer that commits the offset after its last record never passes a trailing transaction marker.
        return view.status() == PartitionView.Status.LEADING
                ? inspector
                        .nextRecord(partition, view, Math.max(first, partition.startOffset(view.leaderLog())), deadline)
                        .offset()
                : first;
    }
}
