package io.rowlock.node.boot;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** A startup wait with a time limit and periodic log lines. One thread waits, and any thread may cancel it. */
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

    /** Restarts the time limit. */
    void begin() {
        begunAt = clock.monotonicNanos();
        nextLogAt = begunAt;
    }

    boolean isExpired() {
        return clock.monotonicNanos() - begunAt >= limit.toNanos();
    }

    /** Logs the reason for the wait, immediately and then every 30 s. */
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

    /** Sleeps for the given time. Returns false as soon as the wait is cancelled. */
    boolean pause(Duration time) throws InterruptedException {
        Scheduler.Timer timer = scheduler.schedule(time, wake::release);
        wake.acquire();
        timer.cancel();
        return !givenUp;
    }

    /** Cancels the current wait and all later ones. */
    void giveUp() {
        givenUp = true;
        wake.release();
    }
}
