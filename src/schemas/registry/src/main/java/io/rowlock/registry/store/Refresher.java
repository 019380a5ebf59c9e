package io.rowlock.registry.store;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.WorkerPool;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Refreshes a replica on demand. Concurrent callers share a refresh, and a pause follows each one, so that the store receives at
 * most 500 queries per second. An idle registry sends none. Thread-safe and non-blocking.
 */
public final class Refresher implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Refresher.class.getName());

    private static final Duration PAUSE = Duration.ofMillis(2);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** A reader waits this long for the store, and then uses the image in memory. */
    private static final Duration READER_WAIT = Duration.ofSeconds(2);

    private static final Duration READER_WAIT_AFTER_FAILURE = Duration.ofMillis(250);

    private final RegistryReplica replica;
    private final Clock clock;
    private final Scheduler scheduler;
    private final WorkerPool thread = new WorkerPool(
            "schema-registry-refresh",
            1,
            thrown -> LOG.log(System.Logger.Level.ERROR, "The schema registry's refresh failed", thrown));

    // Guarded by this.
    /** The refresh that was requested and has not begun. */
    private @Nullable CompletableFuture<Boolean> next;
    /** Whether a refresh, or the pause after it, is in progress. */
    private boolean busy;

    private @Nullable Long runningSinceNanos;
    private boolean failing;
    private boolean retryScheduled;
    private boolean closed;

    public Refresher(RegistryReplica replica, Clock clock, Scheduler scheduler) {
        this.replica = replica;
        this.clock = clock;
        this.scheduler = scheduler;
    }

    /** Requests a refresh that begins after this call. The result tells whether it succeeded. */
    public synchronized CompletionStage<Boolean> request() {
        if (closed) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> requested = next == null ? new CompletableFuture<>() : next;
        next = requested;
        if (!busy) {
            busy = true;
            thread.execute(this::refresh);
        }
        return requested;
    }

    /** Like {@link #request}, but completes with false if the store is slow, and at once if it has been slow for a while. */
    public synchronized CompletionStage<Boolean> requestForReader() {
        CompletionStage<Boolean> refreshed = request();
        Duration wait = (failing ? READER_WAIT_AFTER_FAILURE : READER_WAIT)
                .minusNanos(runningSinceNanos == null ? 0 : clock.monotonicNanos() - runningSinceNanos);
        if (wait.isNegative()) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Scheduler.Timer timer = scheduler.schedule(wait, () -> result.complete(false));
        refreshed.thenAccept(succeeded -> {
            timer.cancel();
            result.complete(succeeded);
        });
        return result;
    }

    private void refresh() {
        CompletableFuture<Boolean> waiting = begin();
        boolean succeeded = false;
        try {
            if (!replica.refresh()) {
                request();
            }
            succeeded = true;
        } catch (StoreUnavailableException e) {
            // The node logs the start and the end of an outage.
            LOG.log(System.Logger.Level.DEBUG, "Cannot refresh the schema registry: {0}", e.getMessage());
        } finally {
            end(succeeded);
            waiting.complete(succeeded);
        }
    }

    private synchronized CompletableFuture<Boolean> begin() {
        CompletableFuture<Boolean> waiting = Objects.requireNonNull(next);
        next = null;
        runningSinceNanos = clock.monotonicNanos();
        return waiting;
    }

    private synchronized void end(boolean succeeded) {
        runningSinceNanos = null;
        failing = !succeeded;
        if (closed) {
            return;
        }
        scheduler.schedule(succeeded ? PAUSE : PAUSE_AFTER_FAILURE, this::resume);
        if (failing && !retryScheduled) {
            retryScheduled = true;
            scheduler.schedule(RETRY_DELAY, this::retry);
        }
    }

    private synchronized void resume() {
        busy = next != null && !closed;
        if (busy) {
            thread.execute(this::refresh);
        }
    }

    private synchronized void retry() {
        retryScheduled = false;
        if (failing) {
            request();
        }
    }

    /** Fails the requested refresh, and starts no further one. Does not wait for a store that hangs. */
    @Override
    public void close() {
        CompletableFuture<Boolean> waiting;
        synchronized (this) {
            closed = true;
            waiting = next;
        }
        if (waiting != null) {
            waiting.complete(false);
        }
    }
}
