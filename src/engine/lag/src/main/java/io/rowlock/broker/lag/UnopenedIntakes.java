package io.rowlock.broker.lag;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Reports the scheduling topics that no database reads, if this node leads a partition with their records. Thread-safe. */
final class UnopenedIntakes {

    private static final System.Logger LOG = System.getLogger(UnopenedIntakes.class.getName());

    private static final String SUFFIX = ".scheduled";

    /** An ordinary topic can have the suffix too. */
    private static final Set<String> HEADERS = Set.of("rowlock-due", "rowlock-cancel");

    private final ReplicaManager partitions;
    private final ConsumerSurvey survey;
    private final PartitionsByHeader detector;
    private final PeriodicTask checks;
    private volatile List<UUID> unopened = List.of();

    UnopenedIntakes(ReplicaManager partitions, OffsetInspector inspector, ConsumerSurvey survey, Scheduler scheduler) {
        this.partitions = partitions;
        this.survey = survey;
        this.detector = new PartitionsByHeader(inspector, survey.clock(), HEADERS);
        OutageLogger outage =
                new OutageLogger(survey.clock(), LOG, "Finding the readers of scheduling topics").periodic();
        this.checks = new PeriodicTask(
                scheduler, () -> ConsumerMonitor.INTERVAL, () -> check().thenRun(outage::succeeded), outage::failed);
    }

    void start() {
        checks.start();
    }

    void stop() {
        checks.stop();
    }

    private CompletionStage<Void> check() {
        return Stages.supply(survey.thread(), this::findTopics).thenCompose(topics -> {
            List<UUID> found = new ArrayList<>();
            Iterator<List<TopicInfo>> parts = ProgressReader.inParts(topics).iterator();
            return Stages.repeat(
                            survey.thread(),
                            () -> parts.hasNext()
                                    ? addUnopened(parts.next(), found)
                                    : CompletableFuture.completedFuture(false))
                    .thenRun(() -> unopened = found);
        });
    }

    /** The source cluster delivers the records of a link's topic. */
    private List<TopicInfo> findTopics() {
        MetadataImage image = survey.image().get();
        List<Partition> candidates = partitions
                .all()
                .filter(each -> each.key().topic().endsWith(SUFFIX))
                .toList();
        return detector.among(candidates, name -> false).stream()
                .map(each -> each.key().id().topicId())
                .distinct()
                .flatMap(id -> Stream.ofNullable(image.topic(id)))
                .filter(topic -> !LinkedTopic.isLinked(topic.configs()))
                .toList();
    }

    /** A database that has not responded may be the reader, and has a problem of its own. */
    private CompletionStage<Boolean> addUnopened(List<TopicInfo> topics, List<UUID> found) {
        return survey.reader().read(topics).thenApply(reading -> {
            topics.stream()
                    .filter(topic -> reading.unreadDatabases().isEmpty()
                            && !reading.unreadTopics().contains(topic.id()))
                    .filter(topic -> reading.of(topic).stream()
                            .noneMatch(each -> each.id().kind() == ConsumerKind.INTAKE))
                    .forEach(topic -> found.add(topic.id()));
            return true;
        });
    }

    void report(AlertSink alerts) {
        MetadataImage image = survey.image().get();
        for (UUID id : unopened) {
            TopicInfo topic = image.topic(id);
            if (topic != null) {
                String name = topic.name();
                alerts.report(
                        AlertKind.SINK_PROBLEM,
                        name,
                        "No database reads the scheduling topic " + name
                                + ", so its new records are not delivered, and will expire."
                                + " Call rowlock.open_intake('" + name.substring(0, name.length() - SUFFIX.length())
                                + "') in one database, or delete the topic if you no longer use it.");
            }
        }
    }
}
