package io.rowlock.broker.demotion;

import io.rowlock.broker.cluster.store.DemotionOutcome;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Commits the demotions that peers request, one at a time, and responds even if the store does not. A request that waited would block
 * later ones on its connection, and the peer would take this node for unreachable. Thread-safe.
 */
final class DemotionCommits {
    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final String PENDING = "PostgreSQL has not confirmed the demotion yet";

    private final Scheduler scheduler;
    private final AtomicBoolean running = new AtomicBoolean();

    DemotionCommits(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Completes with the reason why the node is not demoted, if there is one. */
    CompletionStage<Optional<String>> commit(Supplier<CompletionStage<DemotionOutcome>> demotion) {
        if (!running.compareAndSet(false, true)) {
            return CompletableFuture.completedFuture(Optional.of(PENDING));
        }
        CompletionStage<Optional<String>> committed = Stages.call(demotion).handle((outcome, failure) -> {
            running.set(false);
            return Optional.ofNullable(failure == null ? outcome.obstacle() : OutageLogger.reason(failure));
        });
        return Stages.limit(committed, scheduler, PATIENCE, () -> Optional.of(PENDING));
    }
}
