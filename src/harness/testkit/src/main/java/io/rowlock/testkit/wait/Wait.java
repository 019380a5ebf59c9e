package io.rowlock.testkit.wait;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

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

    /**
     * Returns the result of the stage, and fails after {@link #TIMEOUT} or when the thread is interrupted.
     *
     * @throws CompletionException if the stage fails, with the stage's exception as its cause
     */
    public static <T extends @Nullable Object> T result(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError("The stage did not complete within " + TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("Interrupted while waiting for a stage", e);
        }
    }
}
