package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.broker.ContinuationConfigs;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.peer.PeerRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deletes topics so that they can be restored: it stops their writes, and waits for a {@link FinalUpload}. Thread-safe and non-blocking. */
public final class TopicDeletions {
    /** After this time, the node that began a deletion has probably stopped. */
    private static final Duration ABANDONED_AFTER = Duration.ofSeconds(15);

    private final BucketContext node;
    private final ManifestCache manifests;
    private final MetadataAccess metadata;
    private final PeerRequests peers;
    private final Function<List<UUID>, CompletionStage<List<DeleteTopicResult>>> lastStep;
    private final Supplier<BrokerSettings> settings;

    /** @param lastStep deletes topics from the metadata */
    public TopicDeletions(
            BucketContext node,
            ManifestCache manifests,
            MetadataAccess metadata,
            PeerRequests peers,
            Supplier<BrokerSettings> settings,
            Function<List<UUID>, CompletionStage<List<DeleteTopicResult>>> lastStep) {
        this.settings = settings;
        this.lastStep = lastStep;
        this.node = node;
        this.manifests = manifests;
        this.metadata = metadata;
        this.peers = peers;
    }

    /** Like {@link MetadataStore#deleteTopics}. After a failure, the cluster may still delete them. */
    public CompletionStage<List<DeleteTopicResult>> delete(List<UUID> ids) {
        List<UUID> backedUp = find(ids)
                .filter(topic -> !topic.internal() && isBackedUp(topic.configs()))
                .map(TopicInfo::id)
                .toList();
        if (backedUp.isEmpty()) {
            return lastStep.apply(ids);
        }
        PendingDeletion mark = new PendingDeletion(
                node.clock().wallMillis(),
                node.config().retention().multipliedBy(2).toMillis());
        return metadata.store().beginDeletion(backedUp, mark).thenCompose(marked -> finish(ids));
    }

    static boolean isBackedUp(Map<String, String> configs) {
        return TieringConfigs.isEnabled(configs) || !isCopyDisabled(configs);
    }

    /** Such a topic uploads nothing more, so its deletion would wait for ever. */
    private static boolean isCopyDisabled(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.get(TieringConfigs.COPY_DISABLE.name()));
    }

    /** Finishes the deletions that other nodes have left behind. */
    CompletionStage<?> finishAbandoned() {
        List<UUID> ids = node.image().topics().stream()
                .filter(topic -> {
                    PendingDeletion mark = PendingDeletion.of(topic.configs());
                    return mark != null
                            && PendingDeletion.isRestorable(topic.configs())
                            && node.runningSince(mark.sinceMillis()).compareTo(ABANDONED_AFTER) > 0;
                })
                .map(TopicInfo::id)
                .toList();
        return ids.isEmpty() ? CompletableFuture.completedFuture(null) : finish(ids);
    }

    private CompletionStage<List<DeleteTopicResult>> finish(List<UUID> ids) {
        return metadata.catchUp()
                .thenCompose(current -> {
                    String forced = settings.get().layers().value(ContinuationConfigs.FORCED_DELETIONS);
                    List<TopicInfo> marked = find(ids)
                            .filter(topic -> PendingDeletion.isRestorable(topic.configs()))
                            .toList();
                    return new FinalUpload(
                                    node,
                                    peers,
                                    manifests.last(),
                                    marked,
                                    topic -> ContinuationConfigs.lists(forced, topic.name())
                                            || isCopyDisabled(topic.configs()))
                            .run();
                })
                .thenCompose(
                        upload -> report(upload.losses()).thenCompose(done -> deleteExcept(upload.waiting(), ids)));
    }

    private CompletionStage<Void> report(List<Loss> losses) {
        return losses.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : metadata.updateEntries(entries -> Loss.report(entries, losses));
    }

    /**
     * A waiting topic keeps its mark, so {@link #finishAbandoned} tries again. If it accepted records again, another node could
     * finish its own upload and delete them. The last step ends the deletion of a topic that has become protected.
     */
    private CompletionStage<List<DeleteTopicResult>> deleteExcept(Map<UUID, String> waiting, List<UUID> ids) {
        Set<UUID> staying = find(ids)
                .filter(topic -> waiting.containsKey(topic.id()) && !DeletionProtection.isOn(topic.configs()))
                .map(TopicInfo::id)
                .collect(Collectors.toSet());
        List<UUID> others = ids.stream().filter(id -> !staying.contains(id)).toList();
        CompletionStage<List<DeleteTopicResult>> deleted =
                others.isEmpty() ? CompletableFuture.completedFuture(List.of()) : lastStep.apply(others);
        return deleted.thenApply(results -> {
            Iterator<DeleteTopicResult> next = results.iterator();
            List<DeleteTopicResult> all = new ArrayList<>();
            for (UUID id : ids) {
                all.add(
                        staying.contains(id)
                                ? new DeleteTopicResult.AwaitsUpload(Objects.requireNonNull(waiting.get(id)))
                                : next.next());
            }
            return all;
        });
    }

    private Stream<TopicInfo> find(List<UUID> ids) {
        return ids.stream().flatMap(id -> Stream.ofNullable(node.image().topic(id)));
    }
}
