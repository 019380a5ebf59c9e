package io.rowlock.broker.backup.upload;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.backup.state.RunningUploads;
import io.rowlock.broker.cluster.backup.AuditState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.BackupPartitionsRequest;
import io.rowlock.protocol.message.BackupPartitionsResponse;
import io.rowlock.protocol.message.BackupPartitionsResponse.UploadedPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Runs the uploads of the partitions that this node leads. An idle partition causes no request. Thread-safe. */
public final class Uploader implements RunningUploads {

    /** How often it looks for partitions that have a full chunk. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Rewrites that share the upload threads with many others would all outlast their generations. */
    private static final int ERASURE_REWRITES_MAX = 3;

    private final BucketContext node;
    private final ManifestCache manifests;
    private final Map<PartitionId, PartitionUpload> uploads = new ConcurrentHashMap<>();
    private volatile ToLongFunction<Partition> cleanedUntil = any -> 0;

    public Uploader(BucketContext node, ManifestCache manifests) {
        this.node = node;
        this.manifests = manifests;
    }

    /** @param compactedEnds returns the offset up to which a log is compacted */
    public void start(ReplicaManager partitions, ToLongFunction<Partition> compactedEnds) {
        cleanedUntil = compactedEnds;
        node.pause(node.within(INTERVAL)).thenRun(() -> {
            start(partitions, compactedEnds);
            long rewrites = uploads.values().stream()
                    .filter(PartitionUpload::isRewritingOrAdmitted)
                    .count();
            for (PartitionUpload upload : uploads.values()) {
                if (rewrites < ERASURE_REWRITES_MAX && upload.admitRewrite()) {
                    rewrites++;
                }
            }
            forEachLed(partitions, (upload, view) -> upload.startIfDue());
        });
    }

    private synchronized void forEachLed(ReplicaManager partitions, BiConsumer<PartitionUpload, PartitionView> action) {
        Set<PartitionId> led = new HashSet<>();
        partitions.all().forEach(partition -> {
            PartitionView view = partition.view();
            if (view.status() == PartitionView.Status.LEADING) {
                led.add(partition.key().id());
                action.accept(
                        uploads.compute(
                                partition.key().id(),
                                (id, known) -> known != null && known.isFor(partition, view.leaderEpoch())
                                        ? known
                                        : new PartitionUpload(
                                                node, manifests, partition, view.leaderEpoch(), cleanedUntil)),
                        view);
            }
        });
        uploads.keySet().retainAll(led);
    }

    /** Serves BackupPartitions. It visits every replica. */
    public BackupPartitionsResponse offer(ReplicaManager partitions, BackupPartitionsRequest request) {
        String location = node.store().location();
        if (!location.equals(request.location())) {
            return new BackupPartitionsResponse()
                    .setProblem("its rowlock.object-storage.url is " + location + ", and not " + request.location());
        }
        Manifest published = manifests.verified();
        if (published == null || !published.id().toString().equals(request.manifest())) {
            return new BackupPartitionsResponse().setProblem(manifests.absence());
        }
        Set<PartitionId> damaged = AuditState.parse(request.damaged());
        List<UploadedPartition> offers = new ArrayList<>();
        forEachLed(
                partitions,
                (upload, view) ->
                        offers.add(upload.offer(published, request.flush(), damaged.contains(upload.id()), view)));
        return new BackupPartitionsResponse().setPartitions(offers);
    }

    /** Serves BackupPartitions for topics that are being deleted. It omits a partition that still accepts records. */
    public CompletionStage<BackupPartitionsResponse> finish(
            ReplicaManager partitions, BackupPartitionsRequest request) {
        Manifest published = manifests.verified();
        if (published == null || !node.store().location().equals(request.location())) {
            return CompletableFuture.completedFuture(new BackupPartitionsResponse());
        }
        Set<UUID> topics = Set.copyOf(request.deleting());
        List<PartitionUpload> stopped = new ArrayList<>();
        forEachLed(partitions, (upload, view) -> {
            if (topics.contains(upload.id().topicId())
                    && upload.partition.settings().remote().deleting()) {
                stopped.add(upload);
            }
        });
        return Stages.forEach(
                        stopped,
                        upload -> upload.partition
                                .linkedLog()
                                .state()
                                .thenApply(state -> Stream.ofNullable(state)
                                        .filter(each -> upload.isFor(
                                                upload.partition, each.view().leaderEpoch()))
                                        .map(each -> upload.finish(published, each.view()))
                                        .toList()))
                .thenApply(offers -> new BackupPartitionsResponse()
                        .setPartitions(offers.stream().flatMap(List::stream).toList()));
    }

    @Override
    public boolean isRewriting(PartitionId id) {
        PartitionUpload upload = uploads.get(id);
        return upload != null && upload.isRewriting();
    }

    @Override
    public boolean isRepairing(PartitionId id) {
        PartitionUpload upload = uploads.get(id);
        return upload != null && upload.isRepairing();
    }

    @Override
    public boolean erase(Partition partition, long start, long end, long generation) {
        PartitionUpload upload = uploads.get(partition.key().id());
        return upload != null
                && upload.isFor(partition, partition.view().leaderEpoch())
                && upload.erase(start, end, generation);
    }

    public void report(AlertSink alerts) {
        uploads.values().forEach(upload -> upload.reportSlowRewrite(alerts));
        uploads.values().forEach(upload -> upload.reportDroppedRecords(alerts));
    }
}
