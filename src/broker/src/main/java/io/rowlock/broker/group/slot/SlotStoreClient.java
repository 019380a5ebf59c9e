package io.rowlock.broker.group.slot;

import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.effects.Guarded;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How {@link SlotManager} reaches the store and time, always to come back on its owner; tells the log when the store fails. */
final class SlotStoreClient {

    /** How a question ended; a failure, if there is no answer. */
    interface Outcome<T> {
        void of(@Nullable T answer, @Nullable Throwable failure);
    }

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    /** The pauses between attempts to acquire slots. */
    static final Backoff BACKOFF = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    /** A failure so soon after a success says that the store does not work yet. */
    static final Duration RECOVERY_PERIOD = BACKOFF.max().multipliedBy(2);

    private final OwnerExecutor owner;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    /** Since the last outage ended. */
    private long failures;

    private volatile boolean closed;

    SlotStoreClient(OwnerExecutor owner, Clock clock, Scheduler scheduler) {
        this.owner = owner;
        this.scheduler = scheduler;
        this.outage = new OutageLogger(clock, LOG, "The store of groups and committed offsets");
    }

    <T> void call(Supplier<CompletionStage<T>> question, Outcome<T> outcome) {
        Guarded.ask(question).whenComplete((answer, failure) -> run(() -> outcome.of(answer, failure)));
    }

    /** As {@link #run}, later. */
    void schedule(Duration delay, Runnable task) {
        scheduler.schedule(delay, () -> run(task));
    }

    /** Runs {@code task} on the owner in each {@code period} in which {@code due} holds, until this is closed; {@code due} is asked on any thread. */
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

    /** Runs {@code task} on the owner, which may be gone once this is closed. Any thread. */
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

    /** That slots can be acquired does not say that the store takes what it did not take before: that shows soon. */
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

    /** Any thread. */
    void close() {
        closed = true;
    }

    /** Any thread. */
    boolean isClosed() {
        return closed;
    }
}
