package io.rowlock.broker.coordinator.slot;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the store calls and timers of {@link SlotManager}, with all callbacks on its owner. Logs store outages. */
final class SlotStoreClient {

    /** Receives either the result or the failure of a call. */
    interface Outcome<T> {
        void of(@Nullable T result, @Nullable Throwable failure);
    }

    private static final System.Logger LOG = System.getLogger(SlotStoreClient.class.getName());

    /** The pauses between attempts to acquire slots. */
    static final Backoff BACKOFF = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    /** A failure within this time after a success belongs to the same outage. */
    static final Duration RECOVERY_PERIOD = BACKOFF.max().multipliedBy(2);

    private final OwnerExecutor owner;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    /** The failures since the last outage ended. */
    private long failures;

    private volatile boolean closed;

    SlotStoreClient(OwnerExecutor owner, Clock clock, Scheduler scheduler) {
        this.owner = owner;
        this.scheduler = scheduler;
        this.outage = new OutageLogger(clock, LOG, "Accessing the group store");
    }

    <T> void call(Supplier<CompletionStage<T>> call, Outcome<T> outcome) {
        Stages.call(call).whenComplete((result, failure) -> run(() -> outcome.of(result, failure)));
    }

    /** Like {@link #run}, after a delay. */
    void schedule(Duration delay, Runnable task) {
        scheduler.schedule(delay, () -> run(task));
    }

    /**
     * Checks {@code due} once per {@code period}, on any thread, until this is closed. Runs {@code task} on the owner
     * each time it is true.
     */
    void checkPeriodically(Duration period, BooleanSupplier due, Runnable task) {
        if (!closed) {
            scheduler.scheduleAligned(period, () -> {
                checkPeriodically(period, due, task);
                if (due.getAsBoolean()) {
                    run(task);
                }
            });
        }
    }

    /** Runs {@code task} on the owner. Does nothing after {@link #close}, when the owner may be gone. Thread-safe. */
    void run(Runnable task) {
        if (!closed) {
            owner.execute(task);
        }
    }

    void recordFailure(@Nullable Throwable failure) {
        if (failure != null) {
            failures++;
            outage.failed(failure);
        }
    }

    /** Ends the outage if no failure follows soon. A successful slot call does not prove that writes work again. */
    void recordSuccess() {
        long known = failures;
        if (known > 0) {
            schedule(RECOVERY_PERIOD, () -> {
                if (failures == known) {
                    failures = 0;
                    outage.succeeded();
                }
            });
        }
    }

    /** Thread-safe. */
    void close() {
        closed = true;
    }

    /** Thread-safe. */
    boolean isClosed() {
        return closed;
    }

    /** Thread-safe. */
    void report(AlertSink alerts) {
        alerts.reportLasting(AlertKind.COMMITS_FAILING, outage);
    }
}
