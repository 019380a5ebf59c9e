package io.rowlock.broker.outbox.deletion;

import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.store.MovedReplica;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.outbox.source.DatabaseConsumers;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.protocol.ApiKey;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The last step of each topic deletion, which looks after SQL consumers. It also finishes such steps of nodes that have stopped, and the
 * removal of this node's {@linkplain MovedReplica moved replicas}.
 */
public final class DeletionAssembly implements FeatureAssembly {

    private static final System.Logger LOG = System.getLogger(DeletionAssembly.class.getName());

    /** A deletion that two checks in a row find is abandoned. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final BrokerContext node;
    private final Map<String, DatabaseConsumers> databases = new ConcurrentSkipListMap<>();
    private final ConsumedTopicDeletions deletions;
    private final OutageLogger outage;
    private final PeriodicTask checks;
    private final PeriodicTask movedReplicas;
    private volatile Set<UUID> pendingBefore = Set.of();

    public DeletionAssembly(BrokerContext node) {
        this.node = node;
        this.deletions = new ConsumedTopicDeletions(
                node.access(), node.settings(), databases, node.peers(), node.clock(), node.scheduler());
        this.outage = new OutageLogger(node.clock(), LOG, "Finishing the deletions of topics");
        this.checks = new PeriodicTask(
                node.scheduler(),
                () -> pending(node.image().topics()).isEmpty() ? null : CHECK_INTERVAL,
                this::finishAbandoned,
                outage::failed);
        this.movedReplicas = new PeriodicTask(
                node.scheduler(),
                () -> MovedReplica.finished(node.image(), node.id()).isEmpty() ? null : CHECK_INTERVAL,
                this::finishMovedReplicas,
                outage::failed);
        node.peers().serve(ApiKey.FINAL_OFFSETS, new FinalOffsetsService(node.partitions()));
    }

    /** Makes later deletions search a database for consumers. */
    public void addSource(String name, DatabaseConsumers database) {
        databases.put(name, database);
    }

    public void removeSource(String name) {
        databases.remove(name);
    }

    /** See {@link ConsumedTopicDeletions#delete}. */
    public CompletionStage<List<DeleteTopicResult>> delete(List<UUID> ids) {
        return deletions.delete(ids);
    }

    /** See {@link ConsumedTopicDeletions#progress}. */
    public CompletionStage<List<ConsumerProgress>> progress(List<TopicInfo> topics) {
        return deletions.progress(topics);
    }

    @Override
    public void start() {
        node.metadata().addListener((before, now, change) -> {
            if (!pending(change.topics()).isEmpty()) {
                checks.start();
            }
            movedReplicas.start();
        });
        movedReplicas.start();
    }

    /** Also removes the directories that the start had to keep, because their partitions had no leader then. */
    private CompletionStage<?> finishMovedReplicas() {
        List<MovedReplica> finished = MovedReplica.finished(node.image(), node.id());
        return node.partitions()
                .removeObsoleteDirectories()
                .thenCompose(removed -> node.access().updateEntries(entries -> MovedReplica.remove(entries, finished)))
                .thenRun(outage::succeeded);
    }

    /** The backup finishes the deletions that include an upload. */
    private static List<UUID> pending(Collection<TopicInfo> topics) {
        return topics.stream()
                .filter(topic ->
                        PendingDeletion.isIn(topic.configs()) && !PendingDeletion.isRestorable(topic.configs()))
                .map(TopicInfo::id)
                .toList();
    }

    private CompletionStage<?> finishAbandoned() {
        List<UUID> pending = pending(node.image().topics());
        List<UUID> abandoned = pending.stream().filter(pendingBefore::contains).toList();
        pendingBefore = Set.copyOf(pending);
        return abandoned.isEmpty() || node.image().firstActiveNode() != node.id()
                ? CompletableFuture.completedFuture(null)
                : delete(abandoned).thenRun(outage::succeeded);
    }

    @Override
    public void stop() {
        checks.stop();
        movedReplicas.stop();
    }
}
