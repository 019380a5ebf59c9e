package io.rowlock.broker.assembly;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.erasure.ErasureContext;
import io.rowlock.broker.erasure.ErasureCoordinator;
import io.rowlock.broker.erasure.ErasureService;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.protocol.ApiKey;

/** The erasure of deleted records. */
public final class ErasureAssembly implements FeatureAssembly {

    private final ErasureCoordinator coordinator;

    public ErasureAssembly(BrokerContext node, LogDirectory directory, BackupAssembly backup) {
        BackupConfig bucket = node.config().backup();
        ErasureContext context = new ErasureContext(
                node.id(),
                node.access(),
                node.settings(),
                backup::progress,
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
                                directory,
                                node.partitions(),
                                node.partitionServices().cleaner(),
                                backup.remoteLogs()));
    }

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
