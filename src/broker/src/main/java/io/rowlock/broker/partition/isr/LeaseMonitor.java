package io.rowlock.broker.partition.isr;

import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Says whether the node's lease is held, and has its leaders look again soon after it is back if a replica was told that it is
 * not: a quiet partition hears of nothing else that would have it go on. Costs nothing as long as the lease is held. Thread-safe.
 */
public final class LeaseMonitor implements LongPredicate {

    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final LongPredicate held;
    private final LongSupplier brokerEpoch;
    private final Runnable restored;
    private final Scheduler scheduler;
    private final AtomicBoolean missed = new AtomicBoolean();
    private volatile boolean stopped;

    /**
     * @param held whether the lease of the registration with that broker epoch is held at this moment
     * @param brokerEpoch of the latest registration
     * @param restored has all leaders look again
     */
    public LeaseMonitor(LongPredicate held, LongSupplier brokerEpoch, Runnable restored, Scheduler scheduler) {
        this.held = held;
        this.brokerEpoch = brokerEpoch;
        this.restored = restored;
        this.scheduler = scheduler;
    }

    @Override
    public boolean test(long registration) {
        if (held.test(registration)) {
            return true;
        }
        if (missed.compareAndSet(false, true)) {
            scheduleCheck();
        }
        return false;
    }

    private void scheduleCheck() {
        scheduler.schedule(INTERVAL, () -> {
            if (stopped) {
                return;
            }
            if (held.test(brokerEpoch.getAsLong())) {
                missed.set(false);
                restored.run();
            } else {
                scheduleCheck();
            }
        });
    }

    /** Looks no more. */
    public void stop() {
        stopped = true;
    }
}
