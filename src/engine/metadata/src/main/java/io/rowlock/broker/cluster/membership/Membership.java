package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.store.DirectoryState;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * This node's membership in the cluster, like Kafka's {@code BrokerLifecycleManager}. It registers the node, renews its
 * lease, and registers again after fencing, so a paused or disconnected node rejoins by itself.
 *
 * <p>Do not cache the broker epoch, because each registration changes it. Thread-safe and non-blocking.
 */
public final class Membership {

    /** Called on the scheduler's or the store's thread. Must not block. */
    public interface Listener {

        /** The lease expired because the store did not respond in time. Renewals continue. */
        void onLeaseExpired(@Nullable Throwable lastFailure);

        /** An expired lease was renewed, {@code outage} after it expired. */
        void onLeaseRestored(Duration outage);

        /** The registration {@code brokerEpoch} was fenced, and the node starts to register again. */
        void onFenced(long brokerEpoch);

        /** The node has registered again, {@code absence} after it learned that it was fenced. */
        void onRejoined(RegistrationResult.Registered registered, Duration absence);

        /** Another process has the node id. This process must exit. */
        void onReplaced();

        /** The node cannot register again, because a restore has brought back the levels of older nodes that run. It must exit. */
        default void onOlderNodesRunning(RegistrationResult.OlderNodesRunning older) {
            onReplaced();
        }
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
    /** Set from the detection of an older copy of the directory until a registration has reported it. */
    private volatile boolean olderCopy;
    /** The directory's last broker epoch, while the cluster knows this node with another directory. */
    private volatile long returningFrom = DirectoryState.UNKNOWN_EPOCH;

    private final LongAdder renewals = new LongAdder();
    private final LongAdder failedRenewals = new LongAdder();
    private volatile @Nullable Registration latestRegistration;
    /** Guarded by this. */
    private @Nullable CompletableFuture<RegistrationResult> joining;

    private volatile boolean closed;
    private volatile boolean shuttingDown;
    private volatile boolean rejoinDelayed;

    /** Creates a membership that does not detect an older copy of the data directory. */
    public Membership(MetadataStore store, Clock clock, Scheduler scheduler, NodeRegistration node, Listener listener) {
        this(store, clock, scheduler, node, null, listener);
    }

    /**
     * @param node the first registration. Later ones report no lost data, because the process has not restarted
     * @param epochFile records each registration, on the thread that completes the store call
     */
    public Membership(
            MetadataStore store,
            Clock clock,
            Scheduler scheduler,
            NodeRegistration node,
            @Nullable BrokerEpochFile epochFile,
            Listener listener) {
        this.store = store;
        this.clock = clock;
        this.scheduler = scheduler;
        this.node = node;
        this.epochFile = epochFile;
        this.listener = listener;
        this.outage = new OutageLogger(clock, LOG, "The registration of node " + node.nodeId());
    }

    /**
     * Makes one attempt at the first registration, and starts the lease renewals. It may be called again after a
     * failure or {@link RegistrationResult.HeldByOther}. A call during an attempt returns that attempt, because two
     * concurrent registrations could commit in either order.
     */
    public synchronized CompletionStage<RegistrationResult> join() {
        CompletableFuture<RegistrationResult> inFlight = joining;
        if (inFlight != null && !inFlight.isDone()) {
            return inFlight;
        }
        CompletableFuture<RegistrationResult> attempt = checkForOlderCopy()
                .thenCompose(checked -> register(node.with(
                        olderCopy
                                ? node.directory().asOlderCopy()
                                : node.directory().returningFrom(returningFrom))))
                .toCompletableFuture();
        joining = attempt;
        return attempt;
    }

    /** Must run before the first registration, which overwrites the broker epoch that it compares. */
    private CompletionStage<Void> checkForOlderCopy() {
        BrokerEpochFile file = epochFile;
        if (olderCopy || isReturning() || file == null || !file.isKnown()) {
            return CompletableFuture.completedFuture(null);
        }
        return store.changesSince(0).thenAccept(all -> {
            if (all.nodes().stream().anyMatch(known -> known.id() == node.nodeId() && !isThisDirectory(known))) {
                // Only the store can tell whether this is an older copy of the directory that left.
                returningFrom = file.last();
            } else if (all.nodes().stream().anyMatch(known -> isThisDirectory(known) && file.isOlderThan(known))) {
                olderCopy = true;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The data directory of node {0} was restored from an older copy. The node fetches the missing"
                                + " records from other replicas. A partition without another in-sync replica has no"
                                + " leader until you run an unclean election.",
                        Integer.toString(node.nodeId()));
            }
        });
    }

    private boolean isReturning() {
        return returningFrom != DirectoryState.UNKNOWN_EPOCH;
    }

    private boolean isThisDirectory(NodeInfo known) {
        return known.id() == node.nodeId() && known.directoryId().equals(node.directoryId());
    }

    private CompletionStage<RegistrationResult> register(NodeRegistration registration) {
        BrokerEpochFile file = epochFile;
        try {
            // The old epoch in the file is what shows that this directory is an older copy. If the node deleted the
            // file and crashed
            // before the store has confirmed, its next start would take the copy for intact.
            if (file != null && !olderCopy && !isReturning()) {
                file.delete();
            }
        } catch (UncheckedIOException e) {
            return CompletableFuture.failedFuture(e);
        }
        long requestedAt = clock.monotonicNanos();
        return Stages.call(() -> store.register(registration)).thenApply(result -> {
            if (result instanceof RegistrationResult.Registered registered) {
                olderCopy = false;
                returningFrom = DirectoryState.UNKNOWN_EPOCH;
                // Start the renewals first. The lease is already running, and a slow disk could outlast it.
                begin(registered, requestedAt);
                if (file != null) {
                    file.write(registered.brokerEpoch());
                }
            }
            return result;
        });
    }

    private void begin(RegistrationResult.Registered registered, long requestedAt) {
        LeaseRenewer renewer = new LeaseRenewer(
                store,
                clock,
                scheduler,
                node.nodeId(),
                registered.brokerEpoch(),
                node.leaseTtl(),
                requestedAt,
                new LeaseListener(registered.brokerEpoch()));
        Registration before = latestRegistration;
        if (before != null) {
            // The old renewer would take this registration for that of another process.
            before.lease().close();
        }
        latestRegistration = new Registration(registered, renewer);
        if (!closed) {
            renewer.start();
        }
    }

    private void rejoin(long sinceNanos) {
        if (closed || shuttingDown) {
            return;
        }
        if (rejoinDelayed) {
            scheduler.schedule(retryBackoff(), () -> rejoin(sinceNanos));
            return;
        }
        register(node.with(DirectoryState.INTACT)).whenComplete((result, failure) -> {
            if (closed) {
                return;
            }
            if (failure != null) {
                // The outcome is unknown. A retry is safe, and only uses one more broker epoch.
                outage.failed(failure);
                scheduler.schedule(retryBackoff(), () -> rejoin(sinceNanos));
            } else if (result instanceof RegistrationResult.Registered registered) {
                outage.succeeded();
                listener.onRejoined(registered, Duration.ofNanos(clock.monotonicNanos() - sinceNanos));
            } else if (result instanceof RegistrationResult.OlderNodesRunning older) {
                listener.onOlderNodesRunning(older);
            } else {
                listener.onReplaced();
            }
        });
    }

    private Duration retryBackoff() {
        return node.leaseTtl().dividedBy(4);
    }

    /** The lease period. */
    public Duration leaseTtl() {
        return node.leaseTtl();
    }

    /** Whether the registration declares a client listener that authenticates. */
    public boolean authenticates() {
        return node.security().authenticates();
    }

    public int nodeId() {
        return node.nodeId();
    }

    UUID directoryId() {
        return node.directoryId();
    }

    /** Whether {@link #join} has succeeded. */
    boolean hasJoined() {
        return latestRegistration != null;
    }

    /** The latest registration. Requires a successful {@link #join}. */
    public RegistrationResult.Registered registered() {
        return current().registered();
    }

    /** The epoch of the latest registration, which may have been fenced since. Requires a successful {@link #join}. */
    public long brokerEpoch() {
        return registered().brokerEpoch();
    }

    /** Whether the lease is confirmed at this moment. */
    public boolean isHeld() {
        Registration latest = latestRegistration;
        return latest != null && latest.lease().isHeld();
    }

    /** Whether the registration with that broker epoch is the latest, and its lease is confirmed at this moment. Any thread. */
    public boolean isHeldUnder(long brokerEpoch) {
        Registration latest = latestRegistration;
        return latest != null
                && latest.registered().brokerEpoch() == brokerEpoch
                && latest.lease().isHeld();
    }

    /** Whether this node may fence others now; see {@link LeaseRenewer#isSteady()}. */
    public boolean isSteady() {
        Registration latest = latestRegistration;
        return latest != null && latest.lease().isSteady();
    }

    /** The state of the latest registration's lease. Requires a successful {@link #join}. */
    public LeaseState lease() {
        return current().lease().state();
    }

    /** Whether the latest renewal has reached the store, and did not count because of a roll call. */
    public boolean isInRollCall() {
        Registration latest = latestRegistration;
        Throwable failure = latest == null ? null : latest.lease().lastFailure();
        return failure != null && Stages.cause(failure) instanceof RollCallException;
    }

    /** Describes when and why the lease expired; null unless it has expired. */
    public @Nullable String describeExpiry() {
        Registration latest = latestRegistration;
        if (latest == null || !(latest.lease().state() instanceof LeaseState.Expired expired)) {
            return null;
        }
        Throwable failure = latest.lease().lastFailure();
        return "The lease of node " + node.nodeId() + " expired "
                + Duration.ofNanos(clock.monotonicNanos() - expired.sinceNanos())
                        .toSeconds()
                + " s ago, so " + (isInRollCall() ? "" : "offset commits, ")
                + "elections and topic changes wait. Cause: "
                + (failure == null ? "no response to the renewal" : OutageLogger.reason(failure));
    }

    /** Reports the lease metrics, once {@link #join} has succeeded. */
    public void read(MetricSink sink) {
        Registration latest = latestRegistration;
        if (latest != null) {
            sink.value(BrokerMetrics.LEASE_HELD, latest.lease().isHeld() ? 1 : 0);
            sink.value(BrokerMetrics.LEASE_AGE, latest.lease().age().toMillis() / 1e3);
            sink.value(BrokerMetrics.LEASE_RENEWALS, renewals.sum(), "confirmed");
            sink.value(BrokerMetrics.LEASE_RENEWALS, failedRenewals.sum(), "failed");
        }
    }

    private Registration current() {
        return Objects.requireNonNull(latestRegistration, "the node has not registered");
    }

    /**
     * Marks the start of a controlled shutdown. Renewals continue, but a fenced node no longer registers again. It
     * would get leaderships that it cannot serve, under a broker epoch that the directory does not record.
     */
    public void beginShutdown() {
        shuttingDown = true;
    }

    /** Suspends or resumes the renewals of the current registration. Other nodes fence this one when its lease expires. */
    public void suspendRenewals(boolean suspend) {
        current().lease().setSuspended(suspend);
    }

    /** While this is set, a fenced node does not register again. */
    public void delayRejoin(boolean delay) {
        rejoinDelayed = delay;
    }

    /** Stops the renewals. The lease then expires, unless it is {@linkplain #leave released}. */
    public void close() {
        closed = true;
        Registration latest = latestRegistration;
        if (latest != null) {
            latest.lease().close();
        }
    }

    /** Releases the lease at the end of a controlled shutdown. Any remaining leaderships move to other nodes. */
    public CompletionStage<Void> leave() {
        close();
        Registration latest = latestRegistration;
        return latest == null
                ? CompletableFuture.completedFuture(null)
                : store.releaseLease(node.nodeId(), latest.registered().brokerEpoch());
    }

    /** Handles the lease events of one registration. */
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
        public void onEnded(LeaseRenewal reason) {
            if (reason == LeaseRenewal.REPLACED) {
                // This cannot be a late retry of this process, because the store orders registrations. Do not take the
                // id back: a process on a copy of this directory would do the same, forever.
                listener.onReplaced();
            } else if (!shuttingDown) {
                listener.onFenced(brokerEpoch);
                rejoin(clock.monotonicNanos());
            }
        }
    }
}
