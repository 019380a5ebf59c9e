package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Renews the lease of one registration 4 times per lease period, with one renewal in flight at a time. It measures the
 * lease from before the request was sent, so the lease ends earlier here than in the store. Thread-safe and
 * non-blocking.
 */
public final class LeaseRenewer {

    /** Receives each change once, on the scheduler's or the store's thread. Must not block. */
    public interface Listener {

        /** The lease expired because the store did not respond in time. Renewals continue. */
        void onExpired(@Nullable Throwable lastFailure);

        /** An expired lease was renewed, {@code outage} after it expired. */
        void onRestored(Duration outage);

        /**
         * The registration has ended, and renewals stop.
         *
         * @param reason {@link LeaseRenewal#FENCED} or {@link LeaseRenewal#REPLACED}
         */
        void onEnded(LeaseRenewal reason);

        /** Called after every renewal, whether it succeeded or not. */
        default void onRenewal(boolean confirmed) {}
    }

    /** A node that starts on a copy of this data directory watches the lease for 2 s, and must see a renewal. */
    private static final Duration INTERVAL_MAX = Duration.ofMillis(1_500);

    private final MetadataStore store;
    private final Clock clock;
    private final Scheduler scheduler;
    private final int nodeId;
    private final long brokerEpoch;
    private final Duration ttl;
    private final Listener listener;
    private final AtomicReference<LeaseState> state;
    private final AtomicBoolean renewing = new AtomicBoolean();
    private volatile long confirmedAtNanos;
    /** The start of the current run of timely renewals. */
    private volatile long steadySinceNanos;

    private volatile @Nullable Throwable lastFailure;
    private volatile boolean closed;
    private volatile boolean suspended;

    /**
     * Creates the renewer for a new registration.
     *
     * @param requestedAtNanos the monotonic time before the registration was sent
     * @param ttl the lease period, as in the registration
     */
    public LeaseRenewer(
            MetadataStore store,
            Clock clock,
            Scheduler scheduler,
            int nodeId,
            long brokerEpoch,
            Duration ttl,
            long requestedAtNanos,
            Listener listener) {
        this.store = store;
        this.clock = clock;
        this.scheduler = scheduler;
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.ttl = ttl;
        this.listener = listener;
        this.confirmedAtNanos = requestedAtNanos;
        this.steadySinceNanos = requestedAtNanos;
        this.state = new AtomicReference<>(new LeaseState.Held(requestedAtNanos + ttl.toNanos()));
    }

    /** Starts the renewals, at once if the registration took a whole interval. Call once. */
    public void start() {
        long waitedNanos = clock.monotonicNanos() - confirmedAtNanos;
        scheduler.schedule(interval().minusNanos(waitedNanos), this::tick);
    }

    /** Stops the renewals, and ignores the response to one in flight. */
    public void close() {
        closed = true;
    }

    void setSuspended(boolean suspend) {
        suspended = suspend;
    }

    /** Whether the lease is confirmed at this moment. */
    public boolean isHeld() {
        return state() instanceof LeaseState.Held held && clock.monotonicNanos() - held.untilNanos() < 0;
    }

    /**
     * Whether renewals have been timely for a whole lease period. Only then may this node fence others, because an
     * outage of the store would also have expired their leases.
     */
    public boolean isSteady() {
        long now = clock.monotonicNanos();
        return isHeld() && now - steadySinceNanos >= ttl.toNanos() && now - confirmedAtNanos <= maxRenewalGapNanos();
    }

    /** Twice the renewal interval. */
    private long maxRenewalGapNanos() {
        return ttl.toNanos() / 2;
    }

    /** The time since the last confirmed renewal, or the registration, was sent. */
    Duration age() {
        LeaseState now = state();
        long until = now instanceof LeaseState.Held held
                ? held.untilNanos()
                : now instanceof LeaseState.Expired expired ? expired.sinceNanos() : confirmedAtNanos + ttl.toNanos();
        return ttl.plusNanos(clock.monotonicNanos() - until);
    }

    /** The state at the last tick or response. {@link #isHeld} also checks the clock. */
    public LeaseState state() {
        return Objects.requireNonNull(state.get());
    }

    /** The failure of the latest renewal; null after a confirmed one. */
    @Nullable
    Throwable lastFailure() {
        return lastFailure;
    }

    private Duration interval() {
        return Collections.min(List.of(ttl.dividedBy(4), INTERVAL_MAX));
    }

    private void tick() {
        if (isOver()) {
            return;
        }
        // Schedule first, so that an exception below cannot end the renewals.
        scheduler.schedule(interval(), this::tick);
        checkExpiry();
        if (!suspended && renewing.compareAndSet(false, true)) {
            renew();
        }
    }

    private void renew() {
        long sentAtNanos = clock.monotonicNanos();
        Stages.call(() -> store.renewLease(nodeId, brokerEpoch, ttl)).whenComplete((response, failure) -> {
            renewing.set(false);
            if (isOver()) {
                return;
            }
            listener.onRenewal(response == LeaseRenewal.CONFIRMED);
            if (failure != null) {
                lastFailure = failure;
                steadySinceNanos = clock.monotonicNanos();
                checkExpiry();
            } else if (response == LeaseRenewal.CONFIRMED) {
                confirm(sentAtNanos + ttl.toNanos());
            } else {
                state.set(new LeaseState.Ended(response));
                listener.onEnded(response);
            }
        });
    }

    private void confirm(long untilNanos) {
        long now = clock.monotonicNanos();
        if (now - confirmedAtNanos > maxRenewalGapNanos()) {
            steadySinceNanos = now;
        }
        confirmedAtNanos = now;
        LeaseState before = state.getAndSet(new LeaseState.Held(untilNanos));
        lastFailure = null;
        if (before instanceof LeaseState.Expired expired) {
            listener.onRestored(Duration.ofNanos(clock.monotonicNanos() - expired.sinceNanos()));
        }
        // The response itself may have taken longer than the lease.
        checkExpiry();
    }

    private void checkExpiry() {
        LeaseState before = state();
        if (before instanceof LeaseState.Held held
                && clock.monotonicNanos() - held.untilNanos() >= 0
                && state.compareAndSet(before, new LeaseState.Expired(held.untilNanos()))) {
            listener.onExpired(lastFailure);
        }
    }

    private boolean isOver() {
        return closed || state() instanceof LeaseState.Ended;
    }
}
