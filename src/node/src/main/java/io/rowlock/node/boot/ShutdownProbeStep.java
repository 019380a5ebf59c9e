package io.rowlock.node.boot;

import io.rowlock.ports.Scheduler;
import io.rowlock.ports.WorkerPool;
import io.rowlock.store.database.Failover;
import io.rowlock.store.database.ShutdownProbe;
import java.time.Duration;

/** Periodically checks whether PostgreSQL is shutting down, and then closes the node's connections. */
final class ShutdownProbeStep implements Step {

    private static final System.Logger LOG = System.getLogger(ShutdownProbeStep.class.getName());

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final ShutdownProbe probe;
    private final Failover failover;
    private final Scheduler scheduler;
    private final WorkerPool thread = new WorkerPool(
            "rowlock-database-probe",
            1,
            thrown -> LOG.log(System.Logger.Level.WARNING, "Cannot probe PostgreSQL", thrown));

    /** Guarded by this. */
    private boolean stopped;

    ShutdownProbeStep(ShutdownProbe probe, Failover failover, Scheduler scheduler) {
        this.probe = probe;
        this.failover = failover;
        this.scheduler = scheduler;
    }

    @Override
    public String name() {
        return "database probe";
    }

    @Override
    public void start() {
        scheduler.schedule(INTERVAL, this::due);
    }

    private synchronized void due() {
        if (!stopped) {
            thread.execute(this::check);
        }
    }

    private void check() {
        try {
            if (probe.isShuttingDown()) {
                failover.serverIsShuttingDown();
            }
        } finally {
            start();
        }
    }

    @Override
    public void stop() throws InterruptedException {
        synchronized (this) {
            stopped = true;
        }
        thread.close();
    }
}
