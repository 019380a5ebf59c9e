package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.lag.OffsetInspector.NextRecord;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells this node's replicas how far the consumers that their retention waits for have come. Followers need that too, because each
 * replica removes tombstones by itself. Thread-safe.
 *
 * <p>A group commits for the first time, and retention then deletes by what it had read earlier. Each round of retention therefore
 * begins with {@link #refresh}. The bucket expires the records of tiered topics at its own times, so those are polled, as are the topics
 * that name consumers.
 *
 * <p>A stopped consumer applies a reset of its group only when it starts. The survey therefore prefers such a commit to
 * an older stored position, while retention waits for both.
 */
public final class RetentionHolds {

    private static final System.Logger LOG = System.getLogger(RetentionHolds.class.getName());

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Retention continues after this time for the topics that wait for nobody. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ReplicaManager partitions;
    private final ProgressReader reader;
    private final OffsetInspector inspector;
    private final HoldRelease release;
    private final ConsumerSurvey survey;
    private final Scheduler scheduler;
    private final OutageLogger roundOutage;
    private final PeriodicTask polls;

    public RetentionHolds(
            ReplicaManager partitions,
            OffsetInspector inspector,
            HoldRelease release,
            ConsumerSurvey survey,
            Scheduler scheduler) {
        this.partitions = partitions;
        this.reader = survey.reader();
        this.inspector = inspector;
        this.release = release;
        this.survey = survey;
        this.scheduler = scheduler;
        this.roundOutage = new OutageLogger(survey.clock(), LOG, "Reading the consumers before a round of retention");
        OutageLogger outage = new OutageLogger(survey.clock(), LOG, "Reading the consumers that retention waits for");
        this.polls = new PeriodicTask(
                scheduler,
                () -> survey.image().get().topics().stream().anyMatch(RetentionHolds::isPolled) ? INTERVAL : null,
                () -> update(RetentionHolds::isPolled).thenRun(outage::succeeded),
                outage::failed);
    }

    /** Starts the polls if one of these topics needs them. */
    public void onChanged(Collection<TopicInfo> topics) {
        if (topics.stream().anyMatch(RetentionHolds::isPolled)) {
            polls.start();
        }
    }

    public void stop() {
        polls.stop();
    }

    /** Reads the progress in all topics. Never fails, because a replica holds everything while the progress is unknown. */
    public CompletionStage<?> refresh() {
        return update(topic -> true).thenRun(roundOutage::succeeded).exceptionally(failure -> {
            if (!polls.isStopped()) {
                roundOutage.failed(failure);
            }
            return null;
        });
    }

    private static boolean isPolled(TopicInfo topic) {
        return TieringConfigs.isEnabled(topic.configs())
                || !topic.configs().getOrDefault(RetentionConsumers.NAMES, "").isEmpty();
    }

    private Stream<Partition> replicasOf(TopicInfo topic) {
        return topic.partitions().stream()
                .flatMap(each -> Stream.ofNullable(
                        partitions.find(topic.id(), "", each.index()).partition()));
    }

    private static boolean waits(Partition partition) {
        RetentionConsumers consumers = partition.settings().consumers();
        return consumers.includesAll() || !consumers.names().isEmpty();
    }

    private CompletionStage<Void> update(Predicate<TopicInfo> wanted) {
        return Stages.supply(survey.thread(), () -> new Update(wanted)).thenCompose(Update::run);
    }

    /** One reading of some topics, a part at a time. Its stages run one after the other. */
    private final class Update {

        private final Iterator<List<TopicInfo>> parts;
        private @Nullable Throwable failure;
        private volatile boolean timedOut;

        Update(Predicate<TopicInfo> wanted) {
            Map<Boolean, List<TopicInfo>> topics = survey.image().get().topics().stream()
                    .filter(wanted)
                    .collect(
                            Collectors.partitioningBy(topic -> replicasOf(topic).anyMatch(RetentionHolds::waits)));
            // Their settings may change, and an old reading must not apply then.
            topics.getOrDefault(false, List.of()).stream()
                    .flatMap(RetentionHolds.this::replicasOf)
                    .forEach(each -> each.consumed().forget());
            this.parts =
                    ProgressReader.inParts(topics.getOrDefault(true, List.of())).iterator();
        }

        CompletionStage<Void> run() {
            return Stages.repeat(
                            survey.thread(),
                            () -> parts.hasNext() ? read(parts.next()) : CompletableFuture.completedFuture(false))
                    .thenCompose(done -> failure == null
                            ? CompletableFuture.completedFuture(null)
                            : CompletableFuture.failedFuture(failure));
        }

        private CompletionStage<Boolean> read(List<TopicInfo> topics) {
            if (timedOut) {
                holdEverything(topics);
                return CompletableFuture.completedFuture(true);
            }
            return Stages.limit(
                            Stages.call(() -> reader.read(topics)).thenApply(Optional::of),
                            scheduler,
                            TIMEOUT,
                            Optional::<ProgressReader.Reading>empty)
                    .handleAsync(
                            (reading, thrown) -> {
                                if (thrown == null && reading.isPresent()) {
                                    apply(topics, reading.get());
                                } else {
                                    timedOut = thrown == null;
                                    failure = timedOut
                                            ? new TimeoutException("PostgreSQL has not responded in time")
                                            : thrown;
                                    holdEverything(topics);
                                }
                                return true;
                            },
                            survey.thread());
        }

        private void apply(List<TopicInfo> topics, ProgressReader.Reading reading) {
            if (reading.unreadDatabases().isEmpty()) {
                long deadline = inspector.deadline();
                for (TopicInfo topic : topics) {
                    if (reading.unreadTopics().contains(topic.id())) {
                        holdEverything(List.of(topic));
                    } else {
                        RetentionHolds.this.apply(topic, reading.holdersOf(topic), deadline);
                    }
                }
                return;
            }
            holdEverything(topics);
            if (!reading.unreadDatabases().keySet().stream().allMatch(reader::isReportedAsFailing)) {
                failure = ProgressReader.failureOf(reading.unreadDatabases());
            }
        }
    }

    /** An offset may have been reset meanwhile, or a new consumer may have committed. */
    private void holdEverything(List<TopicInfo> topics) {
        topics.stream().flatMap(this::replicasOf).forEach(each -> {
            each.consumed().forget();
            release.setDelayed(each, true);
        });
    }

    private void apply(TopicInfo topic, List<ConsumerProgress> all, long deadline) {
        RetentionConsumers names = RetentionConsumers.of(topic.configs());
        List<ConsumerProgress> permanent =
                all.stream().filter(each -> !each.isTemporary()).toList();
        // The consumers of a mirror topic run in the source cluster, so its named ones hold all tombstones until its
        // promotion.
        boolean allKnown = knowsAll(names, all) && (names.names().isEmpty() || !LinkedTopic.isLinked(topic.configs()));
        List<ConsumerProgress> named =
                all.stream().filter(each -> each.isIn(names)).toList();
        replicasOf(topic).forEach(each -> {
            long ofNamed = allKnown ? firstUnread(each, named, deadline).offset() : 0;
            NextRecord ofOthers = firstUnread(each, permanent, deadline);
            each.consumed().set(names, ofNamed, Math.min(ofNamed, ofOthers.offset()));
            release.setDelayed(each, mayHaveExpired(each, ofOthers));
        });
    }

    /** A named consumer that is deployed late must find what was produced for it. */
    private static boolean knowsAll(RetentionConsumers names, List<ConsumerProgress> consumers) {
        return names.names().stream()
                .allMatch(name ->
                        RetentionConsumers.isPrefix(name) || consumers.stream().anyMatch(each -> each.isNamed(name)));
    }

    /** Reads from which offset a topic's records would wait under other settings, by partition. */
    public CompletionStage<ToLongFunction<Partition>> firstHeld(TopicInfo topic, RetentionConsumers settings) {
        if (settings.names().isEmpty() && !settings.allDelayRecords()) {
            return CompletableFuture.completedFuture(partition -> Long.MAX_VALUE);
        }
        return reader.read(List.of(topic))
                .thenApplyAsync(
                        reading -> {
                            List<ConsumerProgress> holders = reading.holdersOf(topic).stream()
                                    .filter(each -> each.delaysRecords(settings))
                                    .toList();
                            boolean allKnown = knowsAll(settings, holders)
                                    || !reading.unreadDatabases().isEmpty();
                            long deadline = inspector.deadline();
                            return partition -> allKnown
                                    ? firstUnread(partition, holders, deadline).offset()
                                    : 0;
                        },
                        survey.thread());
    }

    private boolean mayHaveExpired(Partition partition, NextRecord unread) {
        PartitionView view = partition.view();
        return view.status() == PartitionView.Status.LEADING
                && unread.offset() < view.highWatermark()
                && survey.clock().wallMillis() - OffsetInspector.ageStartMillis(partition, view.leaderLog(), unread)
                        > partition.retention().millis();
    }

    private NextRecord firstUnread(Partition partition, List<ConsumerProgress> consumers, long deadline) {
        PartitionView view = partition.view();
        long first = Long.MAX_VALUE;
        for (ConsumerProgress consumer : consumers) {
            long offset = consumer.offsets().getOrDefault(partition.key().index(), 0L);
            // An offset beyond the end says nothing about this log. Its consumer will be reset.
            first = Math.min(first, offset > view.endOffset() ? 0 : offset);
        }
        // A consumer that commits the offset after its last record never passes a trailing transaction marker.
        return view.status() == PartitionView.Status.LEADING && !consumers.isEmpty()
                ? inspector.nextRecord(
                        partition, view, Math.max(first, partition.startOffset(view.leaderLog())), deadline)
                : NextRecord.notBefore(first);
    }
}
