package io.rowlock.broker.erasure;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.backup.BackupAssembly;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.protocol.ApiKey;
import org.jspecify.annotations.Nullable;

/** The erasure of deleted records. */
public final class ErasureAssembly implements FeatureAssembly {

    private final ErasureCoordinator coordinator;

    public ErasureAssembly(BrokerContext node, BackupAssembly backup, @Nullable BackupConfig bucket) {
        ErasureContext context = new ErasureContext(
                node.id(),
                node.access(),
                node.settings(),
                () -> progressOf(backup),
                bucket == null ? Long.MAX_VALUE : bucket.retention().toMillis() / 4,
                node.config().diskReserveBytes(),
                node.clock(),
                node.scheduler(),
                node.threads().cleaners());
        this.coordinator = new ErasureCoordinator(context, node.peers(), node.random());
        node.peers()
                .serve(
                        ApiKey.ERASE_DELETED,
                        new ErasureService(
                                context,
                                node.directory(),
                                node.partitions(),
                                node.partitionServices().cleaner(),
                                backup.remoteLogs()));
    }

    private static BucketProgress progressOf(BackupAssembly backup) {
        BackupAssembly.Parts parts = backup.parts();
        return parts == null
                ? BucketProgress.NO_BUCKET
                : new BucketProgress(
                        parts.bucket().store().location(), parts.manifests().verified(), backup.collectedBelow());
    }

    @Override
    public void start() {
        coordinator.start();
    }

    @Override
    public void report(AlertSink alerts) {
        coordinator.report(alerts);
    }

    @Override
    public void stop() {
        coordinator.stop();
    }
}
