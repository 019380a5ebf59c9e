package io.rowlock.node.boot;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * How long a start waits for others: for so long at most, telling of it now and then, and no longer once it is given up. One thread
 * waits; any may give up.
 */
final class StartupWait {

    private static final System.Logger LOG = System.getLogger(StartupWait.class.getName());
    private static final Duration REMINDER = Duration.ofSeconds(30);

    private final Clock clock;
    private final Scheduler scheduler;
    private final Duration limit;
    private final Semaphore wake = new Semaphore(0);
    private volatile boolean givenUp;
    private long begunAt;
    private long nextLogAt;

    StartupWait(Clock clock, Scheduler scheduler, Duration limit) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.limit = limit;
    }

    /** Waits anew, with all the time there is. */
    void begin() {
        begunAt = clock.monotonicNanos();
        nextLogAt = begunAt;
    }

    boolean isExpired() {
        return clock.monotonicNanos() - begunAt >= limit.toNanos();
    }

    /** Logs what is waited for, at once and then each half minute. */
    void logProgress(String what) {
        long now = clock.monotonicNanos();
        if (now - nextLogAt >= 0) {
            nextLogAt = now + REMINDER.toNanos();
            LOG.log(
                    System.Logger.Level.INFO,
                    what + " (waited for " + Duration.ofNanos(now - begunAt).toSeconds() + " s of " + limit.toSeconds()
                            + " s)");
        }
    }

    /** Returns after that time, or as soon as it is given up: then false. */
    boolean pause(Duration time) throws InterruptedException {
        Scheduler.Timer timer = scheduler.schedule(time, wake::release);
        wake.acquire();
        timer.cancel();
        return !givenUp;
    }

    /** Ends the wait under way and all later ones. */
    void giveUp() {
        givenUp = true;
        wake.release();
    }
}
