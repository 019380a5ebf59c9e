package io.rowlock.node.boot;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.node.rebuild.SnapshotWriter;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.WorkerPool;

/** Maintains the metadata snapshot in the data directory, from which a lost database can be rebuilt. */
final class SnapshotStep implements Step {

    private static final System.Logger LOG = System.getLogger(SnapshotStep.class.getName());

    private final MetadataCache metadata;
    private final SnapshotWriter writer;

    SnapshotStep(MetadataCache metadata, LogDirectory directory, LastSeenMetadataFile seen, Scheduler scheduler) {
        // The pool's thread ends when it is idle, so the pool needs no closing.
        WorkerPool worker = new WorkerPool(
                "rowlock-snapshot",
                1,
                thrown -> LOG.log(System.Logger.Level.ERROR, "Cannot write the metadata snapshot", thrown));
        this.metadata = metadata;
        this.writer = new SnapshotWriter(directory.disk(), directory.root(), seen, scheduler, worker);
    }

    SnapshotWriter writer() {
        return writer;
    }

    @Override
    public String name() {
        return "metadata snapshot";
    }

    @Override
    public void start() {
        metadata.addListener(writer);
    }

    @Override
    public void stop() {
        writer.close();
    }
}
