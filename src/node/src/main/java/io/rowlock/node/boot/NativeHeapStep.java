package io.rowlock.node.boot;

import io.rowlock.ports.Scheduler;
import io.rowlock.ports.WorkerPool;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Periodically returns freed native memory to the operating system. The JIT compilers briefly use tens of megabytes,
 * which the C library would otherwise keep. Equivalent to {@code -XX:TrimNativeHeapInterval}, which a jar cannot set.
 */
final class NativeHeapStep implements Step {

    private static final System.Logger LOG = System.getLogger(NativeHeapStep.class.getName());

    /** By then the compilers have finished the startup code, and the JVM has freed their memory. */
    private static final Duration FIRST = Duration.ofSeconds(15);

    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Scheduler scheduler;

    /** A trim takes milliseconds, so it must not run on the scheduler's thread. */
    private final WorkerPool thread = new WorkerPool(
            "rowlock-trim", 1, thrown -> LOG.log(System.Logger.Level.WARNING, "Cannot trim the native heap", thrown));

    /** Guarded by this. */
    private boolean stopped;

    NativeHeapStep(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Override
    public String name() {
        return "native heap";
    }

    @Override
    public void start() {
        scheduler.schedule(FIRST, this::due);
    }

    private synchronized void due() {
        if (!stopped) {
            thread.execute(() -> {
                if (trim()) {
                    scheduler.schedule(INTERVAL, this::due);
                }
            });
        }
    }

    /** Returns false where the JVM has no such command, as before 17.0.9. */
    static boolean trim() {
        try {
            ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            Object outcome = ManagementFactory.getPlatformMBeanServer()
                    .invoke(commands, "systemTrimNativeHeap", new Object[0], new String[0]);
            LOG.log(System.Logger.Level.DEBUG, "{0}", outcome);
            return true;
        } catch (JMException e) {
            LOG.log(System.Logger.Level.DEBUG, "This JVM cannot trim the native heap: {0}", e);
            return false;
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
