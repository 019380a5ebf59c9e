package io.rowlock.testkit.wait;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Awaitility with the project's defaults. The condition runs in the calling thread, so it may use a client that is not thread-safe.
 * An exception from the condition ends the wait.
 */
public final class Wait {
    /** Long enough for a loaded machine. Only a failing test waits this long. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private Wait() {}

    /**
     * Returns as soon as the condition holds, and fails after {@link #TIMEOUT}.
     *
     * @param description of the expected state, for the failure message
     */
    public static void until(String description, Callable<Boolean> condition) {
        await(description).until(condition);
    }

    /**
     * The start of a wait that needs another timeout or interval, an assertion, or the polled value.
     *
     * @param description of the expected state, for the failure message
     */
    public static ConditionFactory await(String description) {
        return Awaitility.await(description)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .pollInSameThread()
                // The default replaces the JVM's handler, which would report one test's threads to another test.
                .dontCatchUncaughtExceptions();
    }
}
