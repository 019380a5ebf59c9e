package io.rowlock.positions;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a library wakes the relay of an outbox, which polls less often the longer it finds nothing. The relay polls anyway, so a
 * lost notification only delays the records. Thread-safe.
 */
public final class RelayWakeUps {

    /** PostgreSQL cannot prepare a transaction that has run this, so it must stay out of one that may be an XA transaction. */
    public static final String NOTIFY = "NOTIFY rowlock_outbox";

    private static final System.Logger LOG = System.getLogger(RelayWakeUps.class.getName());

    /** After a shorter pause, the relay still polls quickly. It also limits the notifications, which PostgreSQL commits one at a time. */
    private static final long QUIET_NANOS = Duration.ofMillis(100).toNanos();

    private final LongSupplier nanos;
    private final AtomicLong lastRecordNanos;
    private final AtomicBoolean sending = new AtomicBoolean();

    /** @param nanos a monotonic clock */
    public RelayWakeUps(LongSupplier nanos) {
        this.nanos = nanos;
        this.lastRecordNanos = new AtomicLong(nanos.getAsLong() - QUIET_NANOS);
    }

    /** Counts a record, and returns whether it is the first after a pause. */
    public boolean isDue() {
        long now = nanos.getAsLong();
        return now - lastRecordNanos.getAndSet(now) >= QUIET_NANOS;
    }

    /**
     * Counts a committed record, and wakes the relay if that is due. Never throws.
     *
     * @param notify runs {@link #NOTIFY} in a transaction of its own, without blocking the caller
     */
    public void onCommitted(Supplier<CompletionStage<?>> notify) {
        if (isDue() && sending.compareAndSet(false, true)) {
            try {
                var unused = notify.get().whenComplete((done, failure) -> onSent(failure));
            } catch (RuntimeException e) {
                onSent(e);
            }
        }
    }

    private void onSent(@Nullable Throwable failure) {
        sending.set(false);
        if (failure != null) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Cannot wake the relay, which finds the records at its next poll",
                    failure);
        }
    }
}
