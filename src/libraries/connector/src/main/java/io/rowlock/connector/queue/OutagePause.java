package io.rowlock.connector.queue;

import io.rowlock.connector.support.Timers;
import io.rowlock.positions.Positions;
import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Slows a queue down while its database is unavailable, so that it does not lock one record after the other. A single failure causes no
 * pause, and each success ends one. Thread-safe.
 */
final class OutagePause {

    private int failures;
    private CompletableFuture<Void> end = CompletableFuture.completedFuture(null);

    /** Failures during a pause are those of earlier messages, and do not extend it. */
    synchronized void onFailure() {
        if (end.isDone() && ++failures > 1) {
            CompletableFuture<Void> next = new CompletableFuture<>();
            end = next;
            var unused = Timers.SCHEDULER.schedule(
                    () -> next.complete(null), Positions.backoffMillis(failures - 1), TimeUnit.MILLISECONDS);
        }
    }

    void reset() {
        CompletableFuture<Void> current;
        synchronized (this) {
            failures = 0;
            current = end;
        }
        current.complete(null);
    }

    synchronized boolean isActive() {
        return !end.isDone();
    }

    /** Completes when the next message may be emitted. */
    synchronized Uni<Void> await() {
        return Uni.createFrom().completionStage(end.copy());
    }
}
