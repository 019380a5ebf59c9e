package io.rowlock.connector.support;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The scheduler for all timeouts, delays and periodic tasks of the connector. Pass it to every Mutiny operator that waits: outside
 * Quarkus, Mutiny's default scheduler has a non-daemon thread, which keeps the JVM from exiting.
 */
public final class Timers {

    /** Until the thread has ended, it keeps the classes of an application that a server has undeployed. */
    private static final int IDLE_SECONDS = 1;

    /** Tasks must not block. The thread is a daemon, and ends when no task is scheduled. */
    public static final ScheduledExecutorService SCHEDULER = create();

    private Timers() {}

    private static ScheduledExecutorService create() {
        ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "rowlock-connector-timer");
            thread.setDaemon(true);
            return thread;
        });
        scheduler.setRemoveOnCancelPolicy(true);
        scheduler.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        scheduler.allowCoreThreadTimeOut(true);
        return scheduler;
    }
}
