package io.rowlock.broker;

import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Notices when others may have taken this node's place without its knowledge. Who waits here for an answer that needs them would wait
 * for as long as its own limits say, while they could serve it.
 */
final class IsolationMonitor {

    static final Duration INTERVAL = Duration.ofMillis(500);

    private final BooleanSupplier isolated;
    private final Runnable disconnectClients;
    private final Scheduler scheduler;
    private boolean wasIsolated;
    private volatile boolean closed;

    /**
     * @param cutOff whether it is so; must not block
     * @param sendAway called once each time that it begins
     */
    IsolationMonitor(BooleanSupplier cutOff, Runnable sendAway, Scheduler scheduler) {
        this.isolated = cutOff;
        this.disconnectClients = sendAway;
        this.scheduler = scheduler;
    }

    /** Call once. */
    void start() {
        scheduler.scheduleAligned(INTERVAL, this::check);
    }

    private void check() {
        if (closed) {
            return;
        }
        start();
        boolean now = isolated.getAsBoolean();
        if (now && !wasIsolated) {
            disconnectClients.run();
        }
        wasIsolated = now;
    }

    /** Any thread. */
    void close() {
        closed = true;
    }
}
