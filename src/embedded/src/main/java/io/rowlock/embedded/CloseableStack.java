package io.rowlock.embedded;

import java.util.ArrayDeque;
import java.util.Deque;

/** What was started, to be ended in reverse order. Not thread-safe. */
final class CloseableStack implements AutoCloseable {

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** Has {@code end} run before the ends of all that was started earlier. */
    void add(AutoCloseable end) {
        started.push(end);
    }

    /** Ends everything, also where something fails or this thread is interrupted; throws the first failure then. */
    @Override
    public void close() {
        EmbeddedBrokerException failure = null;
        // As a test that ran out of time is: what waits for the end of something would give up at once.
        boolean isInterrupted = Thread.interrupted();
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception e) {
                // Some say it by the exception alone.
                isInterrupted |= Thread.interrupted() || e instanceof InterruptedException;
                if (failure == null) {
                    failure = new EmbeddedBrokerException("The broker did not stop cleanly: " + e, e);
                } else {
                    failure.addSuppressed(e);
                }
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        if (failure != null) {
            throw failure;
        }
    }
}
