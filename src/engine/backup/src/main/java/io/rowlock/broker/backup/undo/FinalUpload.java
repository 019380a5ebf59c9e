package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.format.DeletionKey;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.format.SavedTopic;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.BackupPartitionsRequest;
import io.rowlock.protocol.message.BackupPartitionsResponse;
import io.rowlock.protocol.message.BackupPartitionsResponse.UploadedPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Uploads the last records of topics with a {@link PendingDeletion}, and writes their objects. For one run. */
final class FinalUpload {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Leaves time to write the objects. */
    private static final Duration UPLOAD_LIMIT = Duration.ofSeconds(8);

    private static final Duration POLL = Duration.ofMillis(100);

    private final BucketContext node;
    private final PeerRequests peers;
    private final Manifest base;

    /** The leaders continue this manifest. This node's own copy may be far older, and about to expire. */
    private final long published;

    private final List<TopicInfo> topics;
    private final Predicate<TopicInfo> isForced;
    private final Map<PartitionId, UploadedPartition> offers = new ConcurrentHashMap<>();

    /** By topic id, what its written object lacks. */
    private final Map<UUID, List<String>> written = new ConcurrentHashMap<>();

    private volatile String problem = "it has not responded in time";
    private volatile boolean uploading = true;

    /**
     * @param losses what it could not save of the topics that may be deleted
     * @param waiting by topic id, why each of the others must stay
     */
    record Result(List<Loss> losses, Map<UUID, String> waiting) {}

    /** @param isForced whether the topic may be deleted without its last records */
    FinalUpload(
            BucketContext node,
            PeerRequests peers,
            Manifest base,
            List<TopicInfo> topics,
            Predicate<TopicInfo> isForced) {
        this.isForced = isForced;
        this.node = node;
        this.peers = peers;
        this.base = base;
        this.published = BackupState.in(node.image()).manifest().number();
        this.topics = topics;
    }

    /** Never fails, because a broken bucket must not prevent a forced deletion. */
    CompletionStage<Result> run() {
        CompletableFuture<Void> settled = new CompletableFuture<>();
        node.image().nodes().forEach(each -> poll(each.id(), settled));
        CompletionStage<?> saved = Stages.atMost(settled, UPLOAD_LIMIT, node.scheduler())
                .thenCompose(over -> {
                    uploading = false;
                    List<TopicInfo> ready = topics.stream()
                            .filter(topic ->
                                    isForced.test(topic) || partitions(topic).allMatch(this::isSettled))
                            .toList();
                    return Stages.forEach(ready, topic -> write(topic, 3));
                });
        return Stages.atMost(saved.toCompletableFuture(), LIMIT, node.scheduler())
                .thenApply(over -> result());
    }

    private Result result() {
        List<Loss> losses = new ArrayList<>();
        Map<UUID, String> waiting = new HashMap<>();
        for (TopicInfo topic : topics) {
            if (isForced.test(topic) || written.containsKey(topic.id())) {
                lossOf(topic).forEach(losses::add);
            } else {
                waiting.put(
                        topic.id(),
                        partitions(topic)
                                .filter(id -> !isSettled(id))
                                .findFirst()
                                .map(id -> "partition " + id.index() + " (" + obstacle(offers.get(id)) + ")")
                                .orElse("the bucket fails (" + problem + ")"));
            }
        }
        return new Result(losses, waiting);
    }

    private static String obstacle(@Nullable UploadedPartition offer) {
        return offer == null
                ? "no leader has reported it"
                : Objects.requireNonNullElse(offer.problem(), "an open transaction or a slow upload");
    }

    /** Each node has its own loop, so that a hung one does not keep the others from reporting. */
    private void poll(int leader, CompletableFuture<Void> settled) {
        List<PartitionInfo> open = topics.stream()
                .flatMap(FinalUpload::partitions)
                .filter(id -> !isSettled(id))
                .flatMap(id -> Stream.ofNullable(node.image().partition(id)))
                .toList();
        if (open.isEmpty() || !uploading) {
            settled.complete(null);
            return;
        }
        CompletionStage<?> queried = open.stream().anyMatch(info -> info.leader() == leader)
                ? query(leader)
                : CompletableFuture.completedFuture(null);
        queried.thenCompose(done -> node.pause(POLL)).thenRun(() -> poll(leader, settled));
    }

    private CompletionStage<Void> query(int leader) {
        BackupPartitionsRequest request = new BackupPartitionsRequest()
                .setLocation(node.store().location())
                .setDeleting(topics.stream().map(TopicInfo::id).toList());
        return peers.send(leader, ApiKey.BACKUP_PARTITIONS, request, BackupPartitionsResponse.class, UPLOAD_LIMIT)
                .exceptionally(failure -> new BackupPartitionsResponse().setProblem(OutageLogger.reason(failure)))
                .thenAccept(response -> response.partitions().forEach(this::add));
    }

    private void add(UploadedPartition offer) {
        PartitionId id = new PartitionId(offer.topicId(), offer.index());
        PartitionInfo info = node.image().partition(id);
        if (info != null && offer.leaderEpoch() >= info.leaderEpoch() && !isSettled(id)) {
            offers.put(id, offer);
        }
    }

    private boolean isSettled(PartitionId id) {
        UploadedPartition offer = offers.get(id);
        return offer != null && offer.settled();
    }

    private static Stream<PartitionId> partitions(TopicInfo topic) {
        return topic.partitions().stream().map(info -> new PartitionId(topic.id(), info.index()));
    }

    private CompletionStage<Boolean> write(TopicInfo topic, int attempts) {
        return node.run(node.config().pools().control(), () -> writeObject(topic))
                .exceptionallyCompose(failure -> {
                    problem = OutageLogger.reason(failure);
                    return attempts > 1
                            ? node.pause(POLL).thenCompose(over -> write(topic, attempts - 1))
                            : CompletableFuture.completedFuture(false);
                });
    }

    private boolean writeObject(TopicInfo topic) throws IOException {
        List<PartitionIndex> indexes = new ArrayList<>();
        List<String> unsaved = new ArrayList<>();
        for (PartitionId id : partitions(topic).toList()) {
            UploadedPartition offer = offers.get(id);
            byte[] listing = offer == null ? null : offer.listing();
            PartitionIndex index = listing == null ? base.listing(id).index() : PartitionIndex.decode(listing);
            indexes.add(index);
            if (offer != null) {
                Stream.concat(offer.losses().stream(), Stream.ofNullable(offer.damage()))
                        .forEach(gap -> unsaved.add("partition " + id.index() + " in a gap (" + gap + ")"));
            }
            if (offer == null || !offer.settled()) {
                unsaved.add(from(id, index) + " (" + obstacle(offer) + ")");
            }
        }
        long since = Objects.requireNonNull(PendingDeletion.of(topic.configs())).sinceMillis();
        node.bucket()
                .writeDeleted(
                        new DeletionKey(
                                partitions(topic).allMatch(offers::containsKey)
                                        ? Math.max(published, base.id().number())
                                        : base.id().number(),
                                since,
                                topic.id(),
                                topic.name().hashCode(),
                                node.nonce()),
                        SavedTopic.of(topic, id -> indexes.get(id.index()), unsaved.isEmpty()));
        written.put(topic.id(), unsaved);
        return true;
    }

    private static String from(PartitionId id, PartitionIndex index) {
        return "partition " + id.index() + " from offset " + index.recordsEnd();
    }

    /** A topic that another node has deleted meanwhile is that node's to report. */
    private Stream<Loss> lossOf(TopicInfo topic) {
        List<String> lacking = written.get(topic.id());
        List<String> unsaved = lacking != null
                ? lacking
                : partitions(topic)
                        .map(id -> from(id, base.listing(id).index()))
                        .toList();
        return unsaved.isEmpty() || node.image().topic(topic.id()) == null
                ? Stream.empty()
                : Stream.of(new Loss(
                        "the backup",
                        topic.name(),
                        "Topic " + topic.name() + " was deleted "
                                + (lacking == null
                                        ? "while the bucket failed: " + problem
                                        : "before its last upload ended")
                                + ". A restore lacks any records of " + String.join(", ", unsaved) + "."));
    }
}
