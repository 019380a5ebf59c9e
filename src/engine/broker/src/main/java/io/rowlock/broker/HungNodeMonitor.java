package io.rowlock.broker;

import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Rejects clients while a thread that serves them hangs, and other nodes may have taken over this node's partitions. A hung write to
 * the disk blocks the thread, so it can neither respond nor close its connections. Its clients would wait for their request timeout.
 *
 * <p>A hung thread alone is no reason. On a single node, or if no other node leads, the clients have nowhere else to go.
 */
final class HungNodeMonitor {
    /** Longer than a pause of the garbage collector, and shorter than a demotion takes. */
    static final Duration HUNG_AFTER = Duration.ofSeconds(3);

    static final Duration INTERVAL = Duration.ofMillis(500);

    private static final System.Logger LOG = System.getLogger(HungNodeMonitor.class.getName());

    private final ThreadWatchdog threads;
    private final BooleanSupplier replaced;
    private final Consumer<Boolean> setRejecting;
    private final Scheduler scheduler;
    private boolean rejecting;

    /**
     * @param replaced whether other nodes may have taken over; must not block
     * @param scheduler its end stops the monitor
     */
    HungNodeMonitor(
            ThreadWatchdog threads, BooleanSupplier replaced, Consumer<Boolean> setRejecting, Scheduler scheduler) {
        this.threads = threads;
        this.replaced = replaced;
        this.setRejecting = setRejecting;
        this.scheduler = scheduler;
    }

    void start() {
        scheduler.scheduleAligned(INTERVAL, this::check);
    }

    private void check() {
        start();
        String hung = threads.stuckThread(HUNG_AFTER);
        boolean reject = hung != null && replaced.getAsBoolean();
        if (reject == rejecting) {
            return;
        }
        rejecting = reject;
        setRejecting.accept(reject);
        if (reject) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Rejecting client connections, so that clients use other nodes: {0}",
                    hung);
        } else {
            LOG.log(System.Logger.Level.INFO, "Accepting client connections again");
        }
    }
}
