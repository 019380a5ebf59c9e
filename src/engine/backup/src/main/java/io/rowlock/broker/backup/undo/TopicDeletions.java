package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.peer.PeerRequests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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

    /** @param lastStep deletes topics from the metadata */
    public TopicDeletions(
            BucketContext node,
            ManifestCache manifests,
            MetadataAccess metadata,
            PeerRequests peers,
            Function<List<UUID>, CompletionStage<List<DeleteTopicResult>>> lastStep) {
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
        if (backedUp.isEmpty() || !FeatureLevels.finalizedIn(node.image()).isEnabled(Feature.RECOVERY)) {
            return lastStep.apply(ids);
        }
        PendingDeletion mark = new PendingDeletion(
                node.clock().wallMillis(),
                node.config().retention().multipliedBy(2).toMillis());
        return metadata.store().beginDeletion(backedUp, mark).thenCompose(marked -> finish(ids));
    }

    static boolean isBackedUp(Map<String, String> configs) {
        return TieringConfigs.isEnabled(configs)
                || !Boolean.parseBoolean(configs.get(TieringConfigs.COPY_DISABLE.name()));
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
                .thenCompose(current -> new FinalUpload(
                                node,
                                peers,
                                manifests.last(),
                                find(ids)
                                        .filter(topic -> PendingDeletion.isRestorable(topic.configs()))
                                        .toList())
                        .run())
                .thenCompose(losses -> losses.isEmpty()
                        ? CompletableFuture.<Void>completedFuture(null)
                        : metadata.updateEntries(entries -> Loss.report(entries, losses)))
                .thenCompose(reported -> lastStep.apply(ids));
    }

    private Stream<TopicInfo> find(List<UUID> ids) {
        return ids.stream().flatMap(id -> Stream.ofNullable(node.image().topic(id)));
    }
}
