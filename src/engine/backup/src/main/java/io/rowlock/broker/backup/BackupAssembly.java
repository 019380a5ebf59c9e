package io.rowlock.broker.backup;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.backup.control.BackupCoordinator;
import io.rowlock.broker.backup.control.ClusterAccess;
import io.rowlock.broker.backup.download.BucketLogs;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.backup.upload.Uploader;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.BackupPartitionsRequest;
import io.rowlock.protocol.message.BackupPartitionsResponse;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The backup in a bucket, and the reads of evicted records. It is created before the partitions, which depend on it. */
public final class BackupAssembly implements FeatureAssembly {

    public record Parts(
            BucketContext bucket, ManifestCache manifests, Uploader uploader, BucketLogs logs, long startedAtMillis) {}

    private final @Nullable Parts parts;
    private volatile @Nullable BrokerContext node;
    private volatile @Nullable BackupCoordinator coordinator;

    /** @param config null if the node has no bucket */
    public BackupAssembly(
            @Nullable BackupConfig config, BrokerPorts ports, LogDirectory directory, Supplier<MetadataImage> image) {
        if (config == null) {
            this.parts = null;
            return;
        }
        BucketContext bucket = new BucketContext(config, image, ports.clock(), ports.scheduler(), ports.random());
        ManifestCache manifests = new ManifestCache(bucket, directory.disk(), directory.root());
        Uploader uploader = new Uploader(bucket, manifests);
        this.parts = new Parts(
                bucket,
                manifests,
                uploader,
                new BucketLogs(bucket, manifests, uploader, directory.environment(), directory.root()),
                ports.clock().wallMillis());
    }

    /** Null if the node has no bucket. */
    public @Nullable Parts parts() {
        return parts;
    }

    public RemoteLogs remoteLogs() {
        return parts == null ? RemoteLogs.NONE : parts.logs();
    }

    /** Completes the construction, once the partitions exist. */
    public void attachTo(BrokerContext node) {
        this.node = node;
        node.peers()
                .serve(
                        ApiKey.BACKUP_PARTITIONS,
                        (BackupPartitionsRequest request) -> parts == null
                                ? CompletableFuture.completedFuture(new BackupPartitionsResponse()
                                        .setProblem("it has no rowlock.object-storage.url"))
                                : offer(node, parts.uploader(), request));
    }

    private static CompletionStage<BackupPartitionsResponse> offer(
            BrokerContext node, Uploader uploader, BackupPartitionsRequest request) {
        return request.deleting().isEmpty()
                ? CompletableFuture.supplyAsync(
                        () -> uploader.offer(node.partitions(), request),
                        node.threads().readers())
                : CompletableFuture.completedFuture(request)
                        .thenComposeAsync(
                                same -> uploader.finish(node.partitions(), same),
                                node.threads().readers());
    }

    @Override
    public void start() {
        if (parts != null) {
            BrokerContext node = Objects.requireNonNull(this.node);
            ManifestCache manifests = parts.manifests();
            node.metadata().addListener((previous, next, delta) -> manifests.refresh());
            parts.logs().start();
            parts.uploader().start(node.partitions(), node.partitionServices().cleaner()::cleanedUntil);
            BackupCoordinator started = new BackupCoordinator(
                    parts.bucket(), manifests, new ClusterAccess(node.id(), node.access(), node.peers()));
            coordinator = started;
            started.start();
        }
    }

    @Override
    public void read(MetricSink sink) {
        if (parts != null) {
            long recoverableAt = BackupState.in(parts.bucket().image()).recoverableAtMillis();
            long since = recoverableAt < 0 ? parts.startedAtMillis() : recoverableAt;
            sink.value(
                    BrokerMetrics.BACKUP_AGE, Math.max(0, parts.bucket().clock().wallMillis() - since) / 1e3);
            parts.bucket().store().read(sink);
        }
    }

    @Override
    public void report(AlertSink alerts) {
        if (parts != null) {
            parts.manifests().report(alerts);
            parts.logs().report(alerts);
            parts.uploader().report(alerts);
        }
        BackupCoordinator running = coordinator;
        if (running != null) {
            running.report(alerts);
        }
    }

    @Override
    public void stop() {
        if (parts != null) {
            parts.bucket().stop();
        }
        BackupCoordinator running = coordinator;
        if (running != null) {
            running.stop();
        }
    }

    /** See {@link BackupCoordinator#collectedBelow}. It is 0 before the start. */
    public long collectedBelow() {
        BackupCoordinator running = coordinator;
        return running == null ? 0 : running.collectedBelow();
    }
}
