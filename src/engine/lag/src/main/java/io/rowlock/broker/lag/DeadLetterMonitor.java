package io.rowlock.broker.lag;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.topic.DeadLetterTopics;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.SentLetters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Reports the unhandled dead letters in the partitions that this node leads. A letter is handled once a redrive has sent it, or any
 * consumer has passed it. Thread-safe.
 */
public final class DeadLetterMonitor {

    private static final System.Logger LOG = System.getLogger(DeadLetterMonitor.class.getName());

    /** In so many ranges of unsent offsets of a partition, the count leaves out leading transaction markers. Each needs a read. */
    private static final int INSPECTED_RANGES_MAX = 100;

    /** Channels and inboxes, share groups, and Spring Kafka name a dead letter's source topic in these headers. */
    private static final Set<String> HEADERS =
            Set.of("dead-letter-topic", "__dlq.errors.topic", "kafka_dlt-original-topic");

    private final ReplicaManager partitions;
    private final OffsetInspector inspector;
    private final ConsumerSurvey survey;
    private final GroupStore groups;
    private final PartitionsByHeader detector;
    private final PeriodicTask checks;

    /** The message for each topic. */
    private volatile Map<UUID, String> problems = Map.of();

    public DeadLetterMonitor(
            ReplicaManager partitions,
            OffsetInspector inspector,
            ConsumerSurvey survey,
            GroupStore groups,
            Scheduler scheduler) {
        this.groups = groups;
        this.partitions = partitions;
        this.inspector = inspector;
        this.survey = survey;
        this.detector = new PartitionsByHeader(inspector, survey.clock(), HEADERS);
        OutageLogger outage = new OutageLogger(survey.clock(), LOG, "Counting unhandled dead letters").periodic();
        this.checks = new PeriodicTask(
                scheduler, () -> ConsumerMonitor.INTERVAL, () -> check().thenRun(outage::succeeded), outage::failed);
    }

    public void start() {
        checks.start();
    }

    public void stop() {
        checks.stop();
    }

    private CompletionStage<Void> check() {
        return Stages.supply(survey.thread(), this::findPartitions).thenCompose(byTopic -> {
            Map<UUID, String> found = new LinkedHashMap<>();
            Iterator<List<TopicInfo>> parts =
                    ProgressReader.inParts(byTopic.keySet()).iterator();
            return Stages.repeat(
                            survey.thread(),
                            () -> parts.hasNext()
                                    ? count(parts.next(), byTopic, found)
                                    : CompletableFuture.completedFuture(false))
                    .thenRun(() -> problems = found);
        });
    }

    /** The consumers of a link's topic run in the source cluster, which reports its letters. */
    private Map<TopicInfo, List<Partition>> findPartitions() {
        MetadataImage image = survey.image().get();
        Map<TopicInfo, List<Partition>> byTopic = new LinkedHashMap<>();
        GroupSettings.DeadLetters settings =
                survey.settings().get().groupDefaults().settings().share().deadLetters();
        detector.among(partitions.all().toList(), name -> DeadLetterTopics.isDefaultName(name, settings)).stream()
                .collect(Collectors.groupingBy(partition -> partition.key().id().topicId()))
                .forEach((id, ofTopic) -> {
                    TopicInfo topic = image.topic(id);
                    if (topic != null && !LinkedTopic.isLinked(topic.configs())) {
                        byTopic.put(topic, ofTopic);
                    }
                });
        return byTopic;
    }

    private CompletionStage<Boolean> count(
            List<TopicInfo> topics, Map<TopicInfo, List<Partition>> byTopic, Map<UUID, String> found) {
        List<CommittedOffsetQuery> redrives = topics.stream()
                .map(topic -> new CommittedOffsetQuery(SentLetters.group(topic.name()), Set.of(topic.id())))
                .toList();
        return survey.reader()
                .read(topics)
                .thenCombineAsync(
                        groups.fetchOffsets(redrives),
                        (reading, sent) -> {
                            for (int i = 0; i < topics.size(); i++) {
                                TopicInfo topic = topics.get(i);
                                if (reading.unreadTopics().contains(topic.id())) {
                                    continue;
                                }
                                count(
                                        topic,
                                        Objects.requireNonNull(byTopic.get(topic)),
                                        reading.of(topic),
                                        sent.get(i),
                                        found);
                            }
                            return true;
                        },
                        survey.thread());
    }

    private void count(
            TopicInfo topic,
            List<Partition> led,
            List<ConsumerProgress> consumers,
            List<CommittedOffset> redriven,
            Map<UUID, String> found) {
        // A running consumer is about to handle them. If it stalls, ConsumerMonitor reports that.
        if (consumers.stream().anyMatch(ConsumerProgress::active)) {
            return;
        }
        long deadline = inspector.deadline();
        long letters = 0;
        List<Partition> sorted = new ArrayList<>(led);
        sorted.sort(Comparator.comparingInt(partition -> partition.key().index()));
        String first = "";
        for (Partition partition : sorted) {
            PartitionView view = partition.view();
            int index = partition.key().index();
            if (view.checkLeader(-1) == ErrorCode.NONE) {
                long handled = consumers.stream()
                        .mapToLong(consumer -> consumer.offsets().getOrDefault(index, 0L))
                        .reduce(partition.startOffset(view.leaderLog()), Math::max);
                SentLetters sent = sentLetters(redriven, index);
                long from = sent.firstUnsent(handled);
                for (int ranges = 0; from < view.lastStableOffset(); ranges++) {
                    long end = Math.min(sent.nextSent(from), view.lastStableOffset());
                    long next = ranges < INSPECTED_RANGES_MAX
                            ? inspector
                                    .nextRecord(partition, view, from, deadline)
                                    .offset()
                            : from;
                    first = letters == 0 ? "offset " + next + " of partition " + index : first;
                    letters += Math.max(0, end - next);
                    from = sent.firstUnsent(end);
                }
            }
        }
        if (letters > 0) {
            found.put(
                    topic.id(),
                    "Topic " + topic.name() + " has " + (letters >= OffsetGap.MARGIN ? "up to " : "") + letters
                            + " unhandled dead letter" + (letters == 1 ? "" : "s") + ", starting at " + first + ".");
        }
    }

    private static SentLetters sentLetters(List<CommittedOffset> redriven, int partition) {
        for (CommittedOffset each : redriven) {
            if (each.partition() == partition) {
                try {
                    return new SentLetters(each.offset(), each.metadata());
                } catch (IllegalArgumentException e) {
                    LOG.log(System.Logger.Level.DEBUG, "The next redrive reports its damaged progress", e);
                }
            }
        }
        return new SentLetters(0, "");
    }

    public void report(AlertSink alerts) {
        MetadataImage image = survey.image().get();
        problems.forEach((id, message) -> {
            TopicInfo topic = image.topic(id);
            if (topic != null) {
                alerts.report(AlertKind.UNHANDLED_DEAD_LETTERS, topic.name(), message);
            }
        });
    }
}
