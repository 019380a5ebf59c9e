package io.rowlock.broker.outbox.leader;

import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Bounds a wait without affecting the awaited work. */
public final class Timeouts {
    private Timeouts() {}

    /** Completes normally when {@code work} ends in any way, or after {@code limit}. */
    public static CompletionStage<Void> atMost(CompletableFuture<?> work, Duration limit, Scheduler scheduler) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        if (work.isDone() || limit.isZero()) {
            over.complete(null);
        } else {
            Scheduler.Timer timer = scheduler.schedule(limit, () -> over.complete(null));
            CompletionStage<?> awaited = work;
            awaited.whenComplete((value, failure) -> {
                timer.cancel();
                over.complete(null);
            });
        }
        return over;
    }
}
