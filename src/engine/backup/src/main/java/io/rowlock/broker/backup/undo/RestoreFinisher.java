package io.rowlock.broker.backup.undo;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.SavedTopic;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Creates the topics whose copies are complete, and finishes abandoned deletions, while this node coordinates the
 * backup. Thread-safe.
 *
 * <p>Two manifests must list the copy first, because a restored PostgreSQL may adopt another manifest with the same
 * number, which lacks the copy. The topic names the second manifest, and an empty leader waits for that one. It would
 * otherwise serve clients and truncate the backup. A leader also waits if the bucket has lost the copy, because new
 * records would take the restored offsets and the groups would skip them.
 *
 * <p>The job also waits for the transactions that had called {@code rowlock.consume} at the time of the deletion. If
 * one of them committed later, its record would be processed again.
 */
public final class RestoreFinisher {
    private static final System.Logger LOG = System.getLogger(RestoreFinisher.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A mistaken value would delete the records again. */
    static final List<String> RETENTION =
            List.of(TopicConfigs.RETENTION_MS.name(), TopicConfigs.RETENTION_BYTES.name());

    private final BucketContext node;
    private final ManifestCache manifests;
    private final MetadataAccess metadata;
    private final TopicService topics;
    private final TopicDeletions deletions;
    private final BacklogCheck backlogs;
    private final OutageLogger outage;
    private final PeriodicTask checks;

    public RestoreFinisher(
            int nodeId,
            BucketContext node,
            ManifestCache manifests,
            MetadataAccess metadata,
            TopicService topics,
            TopicDeletions deletions,
            BacklogCheck backlogs) {
        this.node = node;
        this.manifests = manifests;
        this.metadata = metadata;
        this.topics = topics;
        this.deletions = deletions;
        this.backlogs = backlogs;
        this.outage = new OutageLogger(node.clock(), LOG, "Finishing the deletions and restores of topics");
        this.checks = new PeriodicTask(
                node.scheduler(),
                () -> INTERVAL,
                () -> node.image().firstActiveNode() == nodeId ? check() : CompletableFuture.completedFuture(null),
                outage::failed);
    }

    public void start() {
        checks.start();
    }

    public void stop() {
        checks.stop();
    }

    public void report(AlertSink alerts) {
        for (TopicRestore job : TopicRestore.in(node.image())) {
            if (!job.status().problem().isEmpty()) {
                alerts.report(
                        AlertKind.TOPIC_RESTORE_FAILING,
                        job.name(),
                        "The restore of topic " + job.name() + (job.isRunning() ? " waits: " : " has failed: ")
                                + job.status().problem());
            }
        }
    }

    private CompletionStage<?> check() {
        return Stages.forEach(
                        TopicRestore.in(node.image()),
                        job -> advance(job)
                                .exceptionallyCompose(failure -> metadata.updateEntries(entries -> {
                                    if (RestoreException.isPermanent(failure)) {
                                        job.fail(entries, OutageLogger.reason(failure));
                                    } else {
                                        job.delay(entries, OutageLogger.reason(failure));
                                    }
                                })))
                .thenCompose(done -> deletions.finishAbandoned())
                .thenRun(outage::succeeded);
    }

    private CompletionStage<Void> advance(TopicRestore job) {
        MetadataImage image = node.image();
        if (image.topic(job.topicId()) != null) {
            // PostgreSQL has lost the creation, and a node has written the topic back.
            return metadata.updateEntries(entries -> {
                if (job.isCurrent(entries.get(TopicRestore.STORED))) {
                    job.removeFrom(entries);
                }
            });
        }
        if (job.isRunning() && job.timeline() != ProducerIdFloor.timeline(image)) {
            // The lost commits may have created the topic, whose logs must not count for a second one with that id.
            return metadata.updateEntries(
                    entries -> job.fail(entries, "PostgreSQL has lost commits meanwhile. Run the command again"));
        }
        Manifest manifest = manifests.verified();
        if (job.status().phase() != TopicRestore.Phase.CREATING
                || manifest == null
                || manifest.id().number() < job.status().manifest()) {
            return CompletableFuture.completedFuture(null);
        }
        SavedTopics saved = new SavedTopics(node);
        return node.run(
                        node.config().pools().control(),
                        () -> new Creation(plan(job, saved.load(job), manifest), saved.offsets(job)))
                .thenCompose(creation -> create(job, creation).thenCompose(done -> replaceSuccessor(job, creation)));
    }

    private record Creation(NewTopic topic, @Nullable List<SavedOffset> offsets) {}

    private CompletionStage<Void> create(TopicRestore job, Creation creation) {
        return metadata.store()
                .finishRestore(job, creation.topic(), creation.offsets())
                .thenCompose(done -> metadata.catchUp());
    }

    /** The successor is deleted only when nothing else is in the way. A consumer may have read it during the copy. */
    private CompletionStage<Void> replaceSuccessor(TopicRestore job, Creation creation) {
        UUID successor = job.replaces();
        boolean due = TopicRestore.in(node.image(), TopicRestore.Phase.CREATING).stream()
                .anyMatch(each -> each.topicId().equals(job.topicId())
                        && each.timeline() == ProducerIdFloor.timeline(node.image())
                        && each.status().problem().isEmpty());
        RestoredTopic origin =
                Objects.requireNonNull(RestoredTopic.of(creation.topic().configs()));
        return successor != null && due
                ? backlogs.run(job, successor, origin.ends())
                        .thenCompose(checked -> deletions.delete(List.of(successor)))
                        .thenCompose(results -> results.contains(new DeleteTopicResult.Protected())
                                ? metadata.updateEntries(entries ->
                                        job.fail(entries, "the topic that it replaces has deletion.protection"))
                                : create(job, creation))
                : CompletableFuture.completedFuture(null);
    }

    private NewTopic plan(TopicRestore job, SavedTopic topic, Manifest manifest) {
        if (!TopicCopy.isListed(job, topic, manifest)) {
            throw new RestoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "the bucket has lost its copy. Run the command again");
        }
        Map<String, String> settings = new HashMap<>(topic.settings());
        RETENTION.forEach(name -> settings.put(name, "-1"));
        settings.remove(TieringConfigs.COPY_DISABLE.name());
        RestoredTopic origin = new RestoredTopic(
                topic.id(),
                node.clock().wallMillis(),
                job.status().manifest(),
                ChunkCopier.firstEpoch(topic),
                topic.ends());
        return new NewTopic(job.topicId(), job.name(), false, place(topic.replicas()), origin.addTo(settings));
    }

    /** The former nodes need not all be up, unlike those of a new placement. */
    private List<List<Integer>> place(List<List<Integer>> former) {
        MetadataImage image = node.image();
        Set<Integer> cordoned =
                ReassignmentConfigs.cordoned(image.brokerOverrides().allNodes());
        List<Integer> usable = image.nodes().stream()
                .map(NodeInfo::id)
                .filter(id -> !cordoned.contains(id))
                .toList();
        return former.stream().allMatch(usable::containsAll)
                ? former
                : topics.place(
                        image, List.of(), former.size(), Math.min(former.get(0).size(), usable.size()));
    }
}
