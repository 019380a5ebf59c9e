package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.cluster.store.StoreCalls;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * This node's part in electing leaders, which every node has: looks for nodes whose leases have run out, and testifies against
 * those that refuse connections, or are not heard. Thread-safe, never blocks; each kind of question to the store is under way once at most, for
 * testimonies once per node.
 */
public final class FailureDetector implements PeerObserver {

    private static final System.Logger LOG = System.getLogger(FailureDetector.class.getName());
    /** Between two looks, and up to half as much again. */
    static final Duration INTERVAL = Duration.ofMillis(400);

    private static final int JITTER_PERCENT = 50;
    /** Between two testimonies against the same registration. */
    static final Duration REPORT_INTERVAL = Duration.ofMillis(250);

    /** When this node last testified, and against which registration. */
    private record LastReport(long brokerEpoch, long atNanos) {}

    private final Membership membership;
    private final LeadershipStore store;
    private final Supplier<MetadataImage> image;
    private final Clock clock;
    private final JitteredTask leaseChecks;
    private final OutageLogger outage;
    private final SelfFencingCheck selfFencing;
    private final IsolatedLeaderDetector isolatedLeaders;
    private final AtomicBoolean checking = new AtomicBoolean();
    private final LongAdder fencedCount = new LongAdder();
    /** The broker epochs under which this node reached others. */
    private final Map<Integer, Long> connectedEpochs = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private final Map<Integer, LastReport> lastReports = new HashMap<>();

    /** @param silentPeers begins and ends with this */
    public FailureDetector(
            Membership membership,
            LeadershipStore store,
            Supplier<MetadataImage> image,
            IsolatedLeaderDetector silentPeers,
            Clock clock,
            Scheduler scheduler,
            RandomSource random) {
        this.membership = membership;
        this.store = store;
        this.image = image;
        this.clock = clock;
        this.leaseChecks = new JitteredTask(() -> INTERVAL, JITTER_PERCENT, this::maybeCheckLeases, scheduler, random);
        this.outage = new OutageLogger(clock, LOG, "Looking for nodes whose leases ran out");
        this.selfFencing = new SelfFencingCheck(membership, image, clock);
        this.isolatedLeaders = silentPeers;
    }

    /** Begins to look. Call once. */
    public void start() {
        leaseChecks.start();
        isolatedLeaders.start();
    }

    /** Deposes nobody any more. */
    public void close() {
        leaseChecks.close();
        isolatedLeaders.close();
    }

    private void maybeCheckLeases() {
        // A node that is alone asks nothing; one that may be to blame itself blames nobody.
        if (hasPeers() && membership.isSteady() && checking.compareAndSet(false, true)) {
            checkLeases();
        }
    }

    private boolean hasPeers() {
        for (NodeInfo node : image.get().nodes()) {
            if (node.id() != membership.nodeId() && node.isServing()) {
                return true;
            }
        }
        return false;
    }

    private void checkLeases() {
        StoreCalls.call(() -> store.fenceExpiredNodes(membership.nodeId(), membership.brokerEpoch()))
                .whenComplete((deposed, failure) -> {
                    checking.set(false);
                    if (failure != null) {
                        outage.failed(failure);
                    } else {
                        outage.succeeded();
                        onFenced(deposed);
                    }
                });
    }

    private void onFenced(Set<Integer> deposed) {
        if (!deposed.isEmpty()) {
            fencedCount.add(deposed.size());
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Deposed nodes {0}, whose leases ran out: others in sync lead what they led",
                    deposed);
        }
    }

    @Override
    public void onConnected(int nodeId) {
        NodeInfo node = image.get().node(nodeId);
        if (node != null) {
            connectedEpochs.put(nodeId, node.brokerEpoch());
        }
    }

    /**
     * Testifies, if this node had reached that registration before: one that starts is registered before it listens, and one
     * that nobody here can reach at all may be reached by its clients. Of one that stops by plan a refusal is expected: it has
     * handed over before it ceased to listen.
     */
    @Override
    public void onConnectionRefused(int nodeId) {
        NodeInfo node = image.get().node(nodeId);
        Long knownEpoch = connectedEpochs.get(nodeId);
        if (leaseChecks.isClosed()
                || nodeId == membership.nodeId()
                || node == null
                || !node.isActive()
                || knownEpoch == null
                || knownEpoch != node.brokerEpoch()) {
            return;
        }
        if (isDue(nodeId, new LastReport(node.brokerEpoch(), clock.monotonicNanos()))) {
            reportRefusal(nodeId, node.brokerEpoch());
        }
    }

    @Override
    public void onResponse(int nodeId) {
        isolatedLeaders.heard(nodeId);
    }

    @Override
    public boolean needsConnection(int nodeId) {
        return isolatedLeaders.needsConnection(nodeId);
    }

    @Override
    public boolean needsMembershipProbe() {
        return !membership.isHeld() || isolatedLeaders.isAnySilent();
    }

    @Override
    public void onMembershipResponse(int nodeId, boolean member) {
        selfFencing.onMembershipResponse(nodeId, member);
    }

    /** Whether others may have taken this node's place while it alone cannot reach the store. */
    public boolean mayBeFenced() {
        return selfFencing.mayBeFenced();
    }

    /** Whether the store or another node has said that this one was deposed, and it could not register anew yet. */
    public boolean isKnownFenced() {
        return selfFencing.isKnownFenced();
    }

    /** Whether clients that reach this node are to turn to others, which may have taken its place. */
    public boolean shouldDisconnectClients() {
        return selfFencing.shouldDisconnectClients();
    }

    /** How many nodes this one has deposed. */
    public long fencedNodeCount() {
        return fencedCount.sum();
    }

    /** Notes the testimony if it is to be given. */
    private synchronized boolean isDue(int nodeId, LastReport next) {
        LastReport last = lastReports.get(nodeId);
        boolean due = last == null
                || last.brokerEpoch() != next.brokerEpoch()
                || next.atNanos() - last.atNanos() >= REPORT_INTERVAL.toNanos();
        if (due) {
            lastReports.put(nodeId, next);
        }
        return due;
    }

    private void reportRefusal(int nodeId, long brokerEpoch) {
        store.reportConnectionRefused(membership.nodeId(), membership.brokerEpoch(), nodeId, brokerEpoch)
                .whenComplete((deposed, failure) -> {
                    if (failure != null) {
                        LOG.log(
                                System.Logger.Level.DEBUG,
                                "Could not testify that node {0} refuses connections: {1}",
                                nodeId,
                                failure.getMessage());
                    } else if (deposed) {
                        fencedCount.increment();
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "Node {0} refuses connections and is deposed: others in sync lead what it led",
                                nodeId);
                    }
                });
    }
}
