package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.StoreCalls;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * This process as a member of its cluster: registers it, keeps its lease, and registers it anew when it was deposed, so that
 * a node that was paused or cut off comes back by itself. Whoever needs the broker epoch asks here each time, because it
 * changes with every registration. Thread-safe, never blocks.
 */
public final class Membership {

    /** Told on the scheduler's or the store's thread; must not block. */
    public interface Listener {

        /** The lease ran out because the store did not answer in time; renewing goes on. */
        void onLeaseExpired(@Nullable Throwable lastFailure);

        /** A lapsed lease was confirmed again, {@code outage} after it had lapsed. */
        void onLeaseRestored(Duration outage);

        /** Others deposed this node under {@code brokerEpoch}, and it begins to register anew. */
        void onFenced(long brokerEpoch);

        /** It is a member again, {@code absence} after it heard that it was not. */
        void onRejoined(RegistrationResult.Registered registered, Duration absence);

        /** Somebody else has the node id. Nothing is tried any more: the process must end. */
        void onReplaced();
    }

    /** One registration with its lease. */
    private record Registration(RegistrationResult.Registered registered, LeaseRenewer lease) {}

    private static final System.Logger LOG = System.getLogger(Membership.class.getName());

    private final MetadataStore store;
    private final Clock clock;
    private final Scheduler scheduler;
    private final NodeRegistration node;
    private final @Nullable BrokerEpochFile epochFile;
    private final Listener listener;
    private final OutageLogger outage;
    /** Found out by this process, which no registration has been told of for certain. */
    private volatile boolean olderCopy;
    /** The directory's last broker epoch, while the cluster knows this node with another directory. */
    private volatile long returningFrom = NodeRegistration.UNKNOWN_EPOCH;

    private final LongAdder renewals = new LongAdder();
    private final LongAdder failedRenewals = new LongAdder();
    private volatile @Nullable Registration latestRegistration;
    /** Guarded by this. */
    private @Nullable CompletableFuture<RegistrationResult> joining;

    private volatile boolean closed;
    private volatile boolean shuttingDown;

    /** Of a node whose data directory nobody puts back to an older copy; see the other constructor. */
    public Membership(MetadataStore store, Clock clock, Scheduler scheduler, NodeRegistration node, Listener listener) {
        this(store, clock, scheduler, node, null, listener);
    }

    /**
     * @param node as it registers first; later registrations have all that this process acknowledged
     * @param directory notes each registration, on the thread on which the store answers
     */
    public Membership(
            MetadataStore store,
            Clock clock,
            Scheduler scheduler,
            NodeRegistration node,
            @Nullable BrokerEpochFile directory,
            Listener listener) {
        this.store = store;
        this.clock = clock;
        this.scheduler = scheduler;
        this.node = node;
        this.epochFile = directory;
        this.listener = listener;
        this.outage = new OutageLogger(clock, LOG, "The registration of node " + node.nodeId());
    }

    /**
     * Registers this process for the first time and begins to keep its lease. One attempt: whoever starts the node decides how
     * often. After {@link RegistrationResult.HeldByOther} or a failure it may be called again. Before that, it only waits for
     * the answer that is awaited already: of two registrations under way nobody knows which one comes later and holds.
     */
    public synchronized CompletionStage<RegistrationResult> join() {
        CompletableFuture<RegistrationResult> awaited = joining;
        if (awaited != null && !awaited.isDone()) {
            return awaited;
        }
        CompletableFuture<RegistrationResult> asked = checkForOlderCopy()
                .thenCompose(looked -> register(olderCopy ? node.asOlderCopy() : node.returningFrom(returningFrom)))
                .toCompletableFuture();
        joining = asked;
        return asked;
    }

    /** Before the first registration, which makes all directories look as old as the cluster. */
    private CompletionStage<Void> checkForOlderCopy() {
        BrokerEpochFile noted = epochFile;
        if (olderCopy || isReturning() || noted == null || !noted.isKnown()) {
            return CompletableFuture.completedFuture(null);
        }
        return store.changesSince(0).thenAccept(all -> {
            if (all.nodes().stream().anyMatch(known -> known.id() == node.nodeId() && !isThisDirectory(known))) {
                // Only the store can tell whether this is an older copy of the directory that left.
                returningFrom = noted.last();
            } else if (all.nodes().stream().anyMatch(known -> isThisDirectory(known) && noted.isOlderThan(known))) {
                olderCopy = true;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The data directory of node {0} is an older copy of itself: it lacks what came since, and gets that from"
                                + " the other replicas. Where there is no other in sync, nobody leads until an operator says who.",
                        Integer.toString(node.nodeId()));
            }
        });
    }

    private boolean isReturning() {
        return returningFrom != NodeRegistration.UNKNOWN_EPOCH;
    }

    private boolean isThisDirectory(NodeInfo known) {
        return known.id() == node.nodeId() && known.directoryId().equals(node.directoryId());
    }

    private CompletionStage<RegistrationResult> register(NodeRegistration registration) {
        BrokerEpochFile noted = epochFile;
        try {
            // An older copy stays one until the store has heard of it, whatever becomes of this process.
            if (noted != null && !olderCopy && !isReturning()) {
                noted.delete();
            }
        } catch (UncheckedIOException e) {
            return CompletableFuture.failedFuture(e);
        }
        long askedAt = clock.monotonicNanos();
        return StoreCalls.call(() -> store.register(registration)).thenApply(result -> {
            if (result instanceof RegistrationResult.Registered registered) {
                olderCopy = false;
                returningFrom = NodeRegistration.UNKNOWN_EPOCH;
                // First of all: the lease runs already, and a slow disk takes longer than that.
                begin(registered, askedAt);
                if (noted != null) {
                    noted.write(registered.brokerEpoch());
                }
            }
            return result;
        });
    }

    private void begin(RegistrationResult.Registered registered, long askedAt) {
        LeaseRenewer keeper = new LeaseRenewer(
                store,
                clock,
                scheduler,
                node.nodeId(),
                registered.brokerEpoch(),
                node.leaseTtl(),
                askedAt,
                new LeaseListener(registered.brokerEpoch()));
        Registration before = latestRegistration;
        if (before != null) {
            // It would hear of this registration, and take it for another process's.
            before.lease().close();
        }
        latestRegistration = new Registration(registered, keeper);
        if (!closed) {
            keeper.start();
        }
    }

    private void rejoin(long sinceNanos) {
        if (closed || shuttingDown) {
            return;
        }
        NodeRegistration again =
                new NodeRegistration(node.nodeId(), node.directoryId(), node.rack(), node.endpoints(), node.leaseTtl());
        register(again).whenComplete((result, failure) -> {
            if (closed) {
                return;
            }
            if (failure != null) {
                // Of unknown outcome: the same directory takes its id once more, under one more broker epoch.
                outage.failed(failure);
                scheduler.schedule(retryBackoff(), () -> rejoin(sinceNanos));
            } else if (result instanceof RegistrationResult.Registered registered) {
                outage.succeeded();
                listener.onRejoined(registered, Duration.ofNanos(clock.monotonicNanos() - sinceNanos));
            } else {
                listener.onReplaced();
            }
        });
    }

    private Duration retryBackoff() {
        return node.leaseTtl().dividedBy(4);
    }

    /** For how long a lease runs that is not renewed. */
    public Duration leaseTtl() {
        return node.leaseTtl();
    }

    /** This node. */
    public int nodeId() {
        return node.nodeId();
    }

    /** The latest registration of this process; after {@link #join} succeeded. */
    public RegistrationResult.Registered registered() {
        return current().registered();
    }

    /** Of the latest registration, which others may have deposed meanwhile; after {@link #join} succeeded. */
    public long brokerEpoch() {
        return registered().brokerEpoch();
    }

    /** Whether the lease is confirmed at this moment. */
    public boolean isHeld() {
        Registration now = latestRegistration;
        return now != null && now.lease().isHeld();
    }

    /** Whether the registration with that broker epoch is the latest, and its lease is confirmed at this moment. Any thread. */
    public boolean isHeldUnder(long brokerEpoch) {
        Registration now = latestRegistration;
        return now != null
                && now.registered().brokerEpoch() == brokerEpoch
                && now.lease().isHeld();
    }

    /** Whether this node may depose others at this moment; see {@link LeaseRenewer#isSteady()}. */
    public boolean isSteady() {
        Registration now = latestRegistration;
        return now != null && now.lease().isSteady();
    }

    /** Where the lease of the latest registration stands; after {@link #join} succeeded. */
    public LeaseState lease() {
        return current().lease().state();
    }

    /** Says for how long the lease has been lapsed, and why; null unless it has lapsed. */
    public @Nullable String describeExpiry() {
        Registration now = latestRegistration;
        if (now == null || !(now.lease().state() instanceof LeaseState.Expired lapsed)) {
            return null;
        }
        Throwable failure = now.lease().lastFailure();
        return "The lease of node " + node.nodeId() + " lapsed "
                + Duration.ofNanos(clock.monotonicNanos() - lapsed.sinceNanos()).toSeconds()
                + " s ago, so offset commits, elections and topic changes wait. Cause: "
                + (failure == null ? "no response to the renewal" : OutageLogger.reason(failure));
    }

    /** Tells how the lease fares; nothing before {@link #join} succeeded. */
    public void read(MetricSink sink) {
        Registration now = latestRegistration;
        if (now != null) {
            sink.value(BrokerMetrics.LEASE_HELD, now.lease().isHeld() ? 1 : 0);
            sink.value(BrokerMetrics.LEASE_AGE, now.lease().age().toMillis() / 1e3);
            sink.value(BrokerMetrics.LEASE_RENEWALS, renewals.sum(), "confirmed");
            sink.value(BrokerMetrics.LEASE_RENEWALS, failedRenewals.sum(), "failed");
        }
    }

    private Registration current() {
        return Objects.requireNonNull(latestRegistration, "the node has not registered");
    }

    /**
     * A stop by plan has begun: the lease is kept on, but once others depose this node it is a member no more, since it would be
     * given leaderships that it cannot serve, under a broker epoch that the directory does not note.
     */
    public void beginShutdown() {
        shuttingDown = true;
    }

    /** Keeps the lease no longer, which then runs out unless it is {@linkplain #leave given back}. */
    public void close() {
        closed = true;
        Registration now = latestRegistration;
        if (now != null) {
            now.lease().close();
        }
    }

    /** Gives the lease back, at the end of a stop by plan; what the node still leads goes to others. */
    public CompletionStage<Void> leave() {
        close();
        Registration now = latestRegistration;
        return now == null
                ? CompletableFuture.completedFuture(null)
                : store.releaseLease(node.nodeId(), now.registered().brokerEpoch());
    }

    /** Hears of one lease. */
    private final class LeaseListener implements LeaseRenewer.Listener {

        private final long brokerEpoch;

        LeaseListener(long brokerEpoch) {
            this.brokerEpoch = brokerEpoch;
        }

        @Override
        public void onExpired(@Nullable Throwable lastFailure) {
            listener.onLeaseExpired(lastFailure);
        }

        @Override
        public void onRestored(Duration outage) {
            listener.onLeaseRestored(outage);
        }

        @Override
        public void onRenewal(boolean confirmed) {
            (confirmed ? renewals : failedRenewals).increment();
        }

        @Override
        public void onEnded(LeaseRenewal how) {
            if (how == LeaseRenewal.REPLACED) {
                // Not by a late try of this process: the store takes one registration after the other. To take the id
                // back from a
                // process on a copy of this directory would only have that one do the same, without end.
                listener.onReplaced();
            } else if (!shuttingDown) {
                listener.onFenced(brokerEpoch);
                rejoin(clock.monotonicNanos());
            }
        }
    }
}
