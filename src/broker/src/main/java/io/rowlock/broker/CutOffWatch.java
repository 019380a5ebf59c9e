package io.rowlock.broker;

import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Notices when others may have taken this node's place without its knowledge. Who waits here for an answer that needs them would wait
 * for as long as its own limits say, while they could serve it.
 */
final class CutOffWatch {

    static final Duration INTERVAL = Duration.ofMillis(500);

    private final BooleanSupplier cutOff;
    private final Runnable sendAway;
    private final Scheduler scheduler;
    private boolean wasCutOff;
    private volatile boolean closed;

    /**
     * @param cutOff whether it is so; must not block
     * @param sendAway called once each time that it begins
     */
    CutOffWatch(BooleanSupplier cutOff, Runnable sendAway, Scheduler scheduler) {
        this.cutOff = cutOff;
        this.sendAway = sendAway;
        this.scheduler = scheduler;
    }

    /** Call once. */
    void start() {
        scheduler.onNextBeat(INTERVAL, this::look);
    }

    private void look() {
        if (closed) {
            return;
        }
        start();
        boolean now = cutOff.getAsBoolean();
        if (now && !wasCutOff) {
            sendAway.run();
        }
        wasCutOff = now;
    }

    /** Any thread. */
    void close() {
        closed = true;
    }
}
