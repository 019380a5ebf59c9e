package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.StoreCalls;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's lease: renews it every quarter of its time to live, with one renewal under way at a time, and measures
 * it from before the request was sent, so that the node always thinks it shorter than the store does. Thread-safe;
 * never blocks.
 */
public final class LeaseRenewer {

    /** Told of each change once, on the scheduler's or the store's thread; must not block. */
    public interface Listener {

        /** The lease ran out because the store did not answer in time; renewing goes on. */
        void onExpired(@Nullable Throwable lastFailure);

        /** A lapsed lease was confirmed again, {@code outage} after it had lapsed. */
        void onRestored(Duration outage);

        /**
         * The registration is over. Nothing is renewed any more.
         *
         * @param how {@link LeaseRenewal#FENCED} or {@link LeaseRenewal#REPLACED}
         */
        void onEnded(LeaseRenewal how);

        /** The store has answered a renewal, or not in time; of every one. */
        default void onRenewal(boolean confirmed) {}
    }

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
    /** Since when no renewal has failed or taken long. */
    private volatile long steadySinceNanos;

    private volatile @Nullable Throwable lastFailure;
    private volatile boolean closed;

    /**
     * For a lease that a registration just gave.
     *
     * @param askedAtNanos monotonic time before the registration was sent
     * @param ttl how long a renewal holds; the registration asked for the same
     */
    public LeaseRenewer(
            MetadataStore store,
            Clock clock,
            Scheduler scheduler,
            int nodeId,
            long brokerEpoch,
            Duration ttl,
            long askedAtNanos,
            Listener listener) {
        this.store = store;
        this.clock = clock;
        this.scheduler = scheduler;
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.ttl = ttl;
        this.listener = listener;
        this.confirmedAtNanos = askedAtNanos;
        this.steadySinceNanos = askedAtNanos;
        this.state = new AtomicReference<>(new LeaseState.Held(askedAtNanos + ttl.toNanos()));
    }

    /** Begins to renew; at once where the registration has taken as long as a renewal may wait. Call once. */
    public void start() {
        long waitedNanos = clock.monotonicNanos() - confirmedAtNanos;
        scheduler.schedule(interval().minusNanos(waitedNanos), this::tick);
    }

    /** Stops renewing; what is under way may still be answered, unheard. */
    public void close() {
        closed = true;
    }

    /** Whether the lease is confirmed at this moment. */
    public boolean isHeld() {
        return state() instanceof LeaseState.Held held && clock.monotonicNanos() - held.untilNanos() < 0;
    }

    /**
     * Whether PostgreSQL has confirmed the lease again and again for the time of a whole one. Only then is another node, whose
     * lease has lapsed, to blame for it itself: nobody is deposed because PostgreSQL was away.
     */
    public boolean isSteady() {
        long now = clock.monotonicNanos();
        return isHeld() && now - steadySinceNanos >= ttl.toNanos() && now - confirmedAtNanos <= maxRenewalGapNanos();
    }

    /** Between two confirmations as long as all is well, with as much again to spare. */
    private long maxRenewalGapNanos() {
        return ttl.toNanos() / 2;
    }

    /** How long ago the last renewal was sent that was confirmed, or the registration. */
    Duration age() {
        LeaseState now = state();
        long until = now instanceof LeaseState.Held held
                ? held.untilNanos()
                : now instanceof LeaseState.Expired lapsed ? lapsed.sinceNanos() : confirmedAtNanos + ttl.toNanos();
        return ttl.plusNanos(clock.monotonicNanos() - until);
    }

    /** As of the last tick or answer; ask {@link #isHeld} for this moment. */
    public LeaseState state() {
        return Objects.requireNonNull(state.get());
    }

    /** The failure of the latest renewal; null after a confirmed one. */
    @Nullable
    Throwable lastFailure() {
        return lastFailure;
    }

    private Duration interval() {
        return ttl.dividedBy(4);
    }

    private void tick() {
        if (isOver()) {
            return;
        }
        // First, so that nothing that is thrown here ends the renewing.
        scheduler.schedule(interval(), this::tick);
        checkExpiry();
        if (renewing.compareAndSet(false, true)) {
            renew();
        }
    }

    private void renew() {
        long sentAtNanos = clock.monotonicNanos();
        StoreCalls.call(() -> store.renewLease(nodeId, brokerEpoch, ttl)).whenComplete((answer, failure) -> {
            renewing.set(false);
            if (isOver()) {
                return;
            }
            listener.onRenewal(answer == LeaseRenewal.CONFIRMED);
            if (failure != null) {
                lastFailure = failure;
                steadySinceNanos = clock.monotonicNanos();
                checkExpiry();
            } else if (answer == LeaseRenewal.CONFIRMED) {
                confirm(sentAtNanos + ttl.toNanos());
            } else {
                state.set(new LeaseState.Ended(answer));
                listener.onEnded(answer);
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
        if (before instanceof LeaseState.Expired lapsed) {
            listener.onRestored(Duration.ofNanos(clock.monotonicNanos() - lapsed.sinceNanos()));
        }
        // The answer itself may have taken longer than the lease.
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
