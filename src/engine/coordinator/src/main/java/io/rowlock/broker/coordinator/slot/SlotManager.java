package io.rowlock.broker.coordinator.slot;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.coordinator.store.slot.SlotStore;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and maintains this node's share of the slots, one step at a time. Confined to its owner.
 *
 *
 * <p>It acquires the node's own slots at startup and again after each store failure. The new epochs fence any abandoned
 * statement, which could otherwise overwrite a later one. It also polls the slot holders and takes the slots that this
 * node should have. The shards have no statement in flight while they receive new grants.
 *
 * <p>A node reads the holders when a node joins or leaves, and after a notification of a changed slot. It polls only
 * while a slot is unserved, a lease is overdue or the connection for notifications is down. A running node never
 * releases a slot in advance, because the next coordinator may still be recovering its logs. That node takes the slot
 * when it is ready.
 */
public final class SlotManager {

    private static final System.Logger LOG = System.getLogger(SlotManager.class.getName());

    /** The poll interval while slots are moving, or may have changed. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The interval of the isolation check. Detecting isolation takes seconds. */
    private static final Duration ISOLATION_CHECK_INTERVAL = Duration.ofMillis(500);

    /** How long a shutdown waits for the slots to be released. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    /** A user of the slots that this node holds. All methods are thread-safe. */
    public interface Shard {
        /** Sends nothing more to the store until {@link #onSlotsGranted}. Runs {@code then} once no statement is in flight. */
        void pause(Runnable then);

        /** Applies the node's current grants and resumes. Slots that were not held continuously are loaded again. */
        void onSlotsGranted(Map<Integer, SlotGrant> held);

        /** Unloads the slots that the node no longer holds. Ignores those of other shards. */
        void revokeSlots(Set<Integer> lost);
    }

    private final SlotStore store;
    private final OwnerExecutor owner;
    private final Clock clock;
    private final SlotStoreClient client;
    private final List<Shard> shards = new ArrayList<>();
    private final int nodeId;
    private final SlotSelector selector;

    private final CompletableFuture<Void> settled = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private @Nullable CoordinatorCluster cluster;
    /** What the shards were granted and have not lost. */
    private final Map<Integer, SlotGrant> held = new HashMap<>();

    private long heldBrokerEpoch;
    private boolean acquiredOnce;
    private long acquiredAtNanos;
    private int acquireRetries;
    private boolean takenOnce;
    private long takenAtNanos;
    private boolean busy;
    private boolean acquireRequested;
    /** A node that cannot renew its lease may still take its slots again and again. */
    private volatile boolean isolationLogged;

    private boolean pollRequested;
    private boolean releaseRequested;
    private boolean pollScheduled;
    /** Whether the last poll left nothing to do and nothing to wait for. */
    private boolean balanced;
    /** Whether the last attempt skipped slots that a write had locked. */
    private boolean waitForLocks;

    private int shardsToPause;
    private volatile List<SlotHolder> holders = List.of();

    /** @param owner the owner of this object; each shard has its own */
    public SlotManager(SlotStore store, OwnerExecutor owner, Clock clock, Scheduler scheduler, int nodeId) {
        this.store = store;
        this.owner = owner;
        this.clock = clock;
        this.client = new SlotStoreClient(owner, clock, scheduler);
        this.nodeId = nodeId;
        this.selector = new SlotSelector(nodeId, clock);
    }

    /** Adds a user of the slots. Call it before {@link #start}. */
    public void add(Shard shard) {
        shards.add(shard);
    }

    /**
     * Thread-safe.
     *
     * @return completes the first time that no slot is left to take
     */
    public CompletionStage<Void> start(CoordinatorCluster nodes) {
        owner.execute(() -> {
            cluster = nodes;
            acquireRequested = true;
            runNextStep();
            client.checkPeriodically(
                    ISOLATION_CHECK_INTERVAL, () -> isIsolated(nodes), () -> dropSlotsIfIsolated(nodes));
        });
        return settled;
    }

    private boolean isIsolated(CoordinatorCluster nodes) {
        boolean isolated = nodes.isIsolated();
        if (!isolated) {
            isolationLogged = false;
        }
        return isolated;
    }

    /** Drops all slots without calling the store. Other nodes take the slots exactly when this node cannot reach it. */
    private void dropSlotsIfIsolated(CoordinatorCluster nodes) {
        if (!held.isEmpty() && nodes.isIsolated()) {
            LOG.log(
                    isolationLogged ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    "Unloading all groups until this node has a lease again, because other nodes may have taken them over");
            isolationLogged = true;
            drop(new HashSet<>(held.keySet()));
            // A single node that held all slots had stopped polling.
            requestPoll();
        }
    }

    /** Releases all slots and takes no more. Completes when done or after a timeout. Polling continues. Thread-safe. */
    public CompletionStage<Void> release() {
        owner.execute(() -> {
            releaseRequested = true;
            runNextStep();
        });
        client.schedule(RELEASE_TIMEOUT, () -> released.complete(null));
        return released;
    }

    /** Thread-safe. */
    public void close() {
        client.close();
    }

    /** Returns the slot holders of the last poll, or an empty list before the first. Thread-safe. */
    public List<SlotHolder> holders() {
        return holders;
    }

    /** Handles a shard's failed statement. Thread-safe. */
    public void onStoreFailure(Throwable failure) {
        client.run(() -> {
            client.recordFailure(failure);
            acquireRequested = true;
            runNextStep();
        });
    }

    /** Revokes from all shards the slots that one has lost to another node. Thread-safe. */
    public void onSlotsLost(Set<Integer> slots) {
        client.run(() -> {
            drop(slots);
            requestPoll();
        });
    }

    /** Polls after nodes joined or left. Thread-safe. */
    public void onNodesChanged() {
        client.run(this::requestPoll);
    }

    private void requestPoll() {
        owner.assertOwned();
        pollRequested = true;
        runNextStep();
    }

    private void runNextStep() {
        owner.assertOwned();
        CoordinatorCluster nodes = cluster;
        if (busy || client.isClosed() || nodes == null) {
            return;
        }
        if (releaseRequested && !released.isDone()) {
            busy = true;
            releaseAll();
        } else if (acquireRequested && !releaseRequested) {
            busy = true;
            acquireRequested = false;
            pause(() -> acquireSoon(nodes));
        } else if (pollRequested) {
            busy = true;
            pollRequested = false;
            balanced = false;
            client.call(store::slotHolders, (seen, failure) -> onPolled(nodes, seen, failure));
        } else if (!pollScheduled && !isAlone(nodes)) {
            pollScheduled = true;
            client.schedule(POLL_INTERVAL, () -> {
                pollScheduled = false;
                pollRequested |= nodes.slotsMayHaveChanged() || !balanced || nodes.brokerEpoch() != heldBrokerEpoch;
                runNextStep();
            });
        }
    }

    /** Whether this is the only node and holds all slots. Slots then move only after a metadata change. */
    private boolean isAlone(CoordinatorCluster nodes) {
        return held.size() == CoordinatorSlots.countOf(held.keySet())
                && nodes.activeNodes().equals(Set.of(nodeId));
    }

    private void finishStep() {
        owner.assertOwned();
        busy = false;
        runNextStep();
    }

    // Acquiring the node's own slots

    private void acquireSoon(CoordinatorCluster nodes) {
        boolean again =
                acquiredOnce && clock.monotonicNanos() - acquiredAtNanos < SlotStoreClient.RECOVERY_PERIOD.toNanos();
        if (again) {
            client.schedule(SlotStoreClient.BACKOFF.pause(++acquireRetries), () -> acquire(nodes));
        } else {
            acquireRetries = 0;
            acquire(nodes);
        }
    }

    private void acquire(CoordinatorCluster nodes) {
        long brokerEpoch = nodes.brokerEpoch();
        client.call(() -> store.acquireSlots(nodeId, brokerEpoch), (grants, failure) -> {
            if (grants != null) {
                heldBrokerEpoch = brokerEpoch;
                onAcquired(grants);
            } else if (releaseRequested) {
                finishStep();
            } else {
                client.recordFailure(failure);
                client.schedule(SlotStoreClient.BACKOFF.pause(++acquireRetries), () -> acquire(nodes));
            }
        });
    }

    private void onAcquired(Map<Integer, SlotGrant> grants) {
        owner.assertOwned();
        client.recordSuccess();
        acquiredOnce = true;
        acquiredAtNanos = clock.monotonicNanos();
        held.clear();
        held.putAll(grants);
        grant();
    }

    private void grant() {
        owner.assertOwned();
        Map<Integer, SlotGrant> all = Map.copyOf(held);
        shards.forEach(shard -> shard.onSlotsGranted(all));
        pollRequested = true;
        finishStep();
    }

    // Taking and releasing slots

    private void onPolled(CoordinatorCluster nodes, @Nullable List<SlotHolder> seen, @Nullable Throwable failure) {
        owner.assertOwned();
        if (seen == null) {
            client.recordFailure(failure);
            finishStep();
            return;
        }
        client.recordSuccess();
        holders = seen;
        if (nodes.isFenced()) {
            drop(new HashSet<>(held.keySet()));
            finishStep();
            return;
        }
        Set<Integer> gone = new HashSet<>(held.keySet());
        if (CoordinatorSlots.countOf(gone) == seen.size()) {
            gone.removeIf(slot -> seen.get(slot % seen.size()).nodeId() == nodeId);
        }
        drop(gone);
        if (nodes.brokerEpoch() != heldBrokerEpoch || hasUnknownGrant(seen)) {
            acquireRequested = true;
            finishStep();
        } else if (selector.shouldSplit(nodes, seen) && mayTake()) {
            split(CoordinatorSlots.countFor(nodes.activeNodes().size()));
        } else {
            Map<Integer, Long> wanted = selector.slotsToTake(nodes, seen);
            balanced = wanted.isEmpty() && selector.isSettled(nodes, seen);
            take(nodes, wanted.isEmpty() || !mayTake() ? Map.of() : wanted);
        }
    }

    private void split(int count) {
        client.call(() -> store.splitSlots(count), (done, failure) -> {
            if (failure == null) {
                LOG.log(System.Logger.Level.INFO, "Split the group coordinator slots into {0}", count);
                pollRequested = true;
            } else {
                client.recordFailure(failure);
            }
            finishStep();
        });
    }

    /** Rate-limits takeovers, so that nodes with briefly different views do not fight over slots in a tight loop. */
    private boolean mayTake() {
        long now = clock.monotonicNanos();
        boolean may = !releaseRequested && (!takenOnce || now - takenAtNanos >= POLL_INTERVAL.toNanos());
        if (may) {
            takenOnce = true;
            takenAtNanos = now;
        }
        return may;
    }

    /** Whether the store assigns this node a slot or an epoch for which it has no grant. */
    private boolean hasUnknownGrant(List<SlotHolder> seen) {
        for (int slot = 0; slot < seen.size(); slot++) {
            SlotGrant grant = held.get(CoordinatorSlots.first(seen.size()) + slot);
            if (seen.get(slot).nodeId() == nodeId
                    && (grant == null || grant.epoch() != seen.get(slot).epoch())) {
                return true;
            }
        }
        return false;
    }

    private void drop(Set<Integer> slots) {
        owner.assertOwned();
        if (!slots.isEmpty()) {
            held.keySet().removeAll(slots);
            shards.forEach(shard -> shard.revokeSlots(slots));
        }
    }

    private void take(CoordinatorCluster nodes, Map<Integer, Long> wanted) {
        if (wanted.isEmpty()) {
            settled.complete(null);
            finishStep();
            return;
        }
        boolean waits = waitForLocks;
        client.call(() -> store.takeSlots(nodeId, nodes.brokerEpoch(), wanted, waits), (grants, failure) -> {
            waitForLocks = !waits && (grants == null || grants.size() < wanted.size());
            if (grants != null && !grants.isEmpty()) {
                pause(() -> onTaken(grants));
            } else {
                if (failure == null) {
                    settled.complete(null);
                } else if (!isTimeout(failure)) {
                    client.recordFailure(failure);
                }
                finishStep();
            }
        });
    }

    /** Grants the new slots, unless a shard failed meanwhile. All slots are then acquired again instead. */
    private void onTaken(Map<Integer, SlotGrant> grants) {
        owner.assertOwned();
        if (acquireRequested) {
            finishStep();
            return;
        }
        LOG.log(
                System.Logger.Level.INFO,
                "Took over {0} of the {1} group coordinator slots",
                grants.size(),
                holders.size());
        held.putAll(grants);
        grant();
    }

    /** Whether another transaction locked a slot for too long, which is not a store outage. */
    private static boolean isTimeout(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        return cause instanceof StatementTimedOutException;
    }

    private void releaseAll() {
        Map<Integer, Long> all = SlotGrant.epochs(held);
        drop(new HashSet<>(held.keySet()));
        client.call(() -> store.releaseSlots(all), (given, failure) -> {
            if (failure != null) {
                client.recordFailure(failure);
            }
            released.complete(null);
            pollRequested = true;
            finishStep();
        });
    }

    private void pause(Runnable then) {
        shardsToPause = shards.size();
        shards.forEach(shard -> shard.pause(() -> owner.execute(() -> {
            shardsToPause--;
            if (shardsToPause == 0) {
                then.run();
            }
        })));
    }

    /** Thread-safe. */
    public void report(AlertSink alerts) {
        client.report(alerts);
    }
}
