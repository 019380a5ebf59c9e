package io.rowlock.node.boot;

import io.rowlock.ports.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the startup steps in order, and undoes the completed ones in reverse at shutdown. These may run on different
 * threads. A stop cancels the current step, waits for it, and prevents the next one.
 */
public final class StartupSteps {

    private static final System.Logger LOG = System.getLogger(StartupSteps.class.getName());

    private final Clock clock;
    private final Deque<Step> done = new ArrayDeque<>();
    private volatile @Nullable Step underWay;
    private volatile boolean stopping;

    public StartupSteps(Clock clock) {
        this.clock = clock;
    }

    /** Runs one step. Returns false without running it if the stop has begun. */
    public synchronized boolean start(Step step) throws Exception {
        // Write before reading the flag. The stop does the reverse, so at least one side sees the other's write.
        underWay = step;
        if (stopping) {
            return false;
        }
        long begun = clock.monotonicNanos();
        step.start();
        done.push(step);
        LOG.log(System.Logger.Level.DEBUG, "{0}: done in {1} ms", step.name(), millisSince(begun));
        return true;
    }

    /** Undoes all completed steps in reverse. A step that fails to stop does not affect the others. */
    public void stop() {
        stopping = true;
        Step waiting = underWay;
        if (waiting != null) {
            waiting.giveUp();
        }
        undo();
    }

    private synchronized void undo() {
        while (!done.isEmpty()) {
            Step step = done.pop();
            long begun = clock.monotonicNanos();
            try {
                step.stop();
                LOG.log(System.Logger.Level.DEBUG, "{0}: undone in {1} ms", step.name(), millisSince(begun));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                LOG.log(System.Logger.Level.ERROR, "Stopping was interrupted: " + step.name(), e);
            } catch (Exception e) {
                LOG.log(System.Logger.Level.ERROR, "Failed to stop: " + step.name(), e);
            }
        }
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - nanos);
    }
}
