package io.rowlock.broker.group.slot;

import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.GroupShard;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.SlotGrant;
import io.rowlock.broker.group.store.SlotHolder;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Sees to it that the node has its share of the slots, and does one thing at a time for it. It acquires the node's own slots
 * at the start and anew after every failure of the store, so that no statement of which the node lost sight can change
 * anything after a later one. It looks a few times a second at who has which, and takes what is the node's to take. While
 * slots change hands no shard has a statement under way. Confined to its owner.
 */
public final class SlotManager {

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    /** Between two looks, unless the node is alone and has all slots. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Between two looks whether the node is cut off, which takes seconds to tell. */
    private static final Duration ISOLATION_CHECK_INTERVAL = Duration.ofMillis(500);

    /** How long a stop waits until its slots are given back. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    private final GroupStore store;
    private final OwnerExecutor owner;
    private final Clock clock;
    private final SlotStoreClient client;
    private final List<GroupShard> shards;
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
    private boolean pollRequested;
    private boolean releaseRequested;
    private boolean pollScheduled;
    /** Whether slots were left out the last time because somebody was writing there. */
    private boolean waitForLocks;

    private int shardsToPause;
    private volatile List<SlotHolder> holders = List.of();

    /** @param owner of this object; the shards have theirs */
    public SlotManager(
            GroupStore store,
            OwnerExecutor owner,
            Clock clock,
            Scheduler scheduler,
            List<GroupShard> shards,
            int nodeId) {
        this.store = store;
        this.owner = owner;
        this.clock = clock;
        this.client = new SlotStoreClient(owner, clock, scheduler);
        this.shards = shards;
        this.nodeId = nodeId;
        this.selector = new SlotSelector(nodeId, clock);
    }

    /**
     * Any thread.
     *
     * @return completes when there was nothing to take any more for the first time
     */
    public CompletionStage<Void> start(CoordinatorCluster nodes) {
        owner.execute(() -> {
            cluster = nodes;
            acquireRequested = true;
            runNextStep();
            client.checkPeriodically(ISOLATION_CHECK_INTERVAL, nodes::isIsolated, () -> dropSlotsIfIsolated(nodes));
        });
        return settled;
    }

    /** Does not wait for the store, which may say nothing for long: that is when others take what is the node's. */
    private void dropSlotsIfIsolated(CoordinatorCluster nodes) {
        if (!held.isEmpty() && nodes.isIsolated()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Coordinates no groups until the store answers again: others may do so by now");
            drop(new HashSet<>(held.keySet()));
            // A node that had all of them and was alone did not look any more.
            requestPoll();
        }
    }

    /**
     * Takes nothing more and gives all slots back; completes when that is done, or takes too long. Goes on to look who has
     * them. Any thread.
     */
    public CompletionStage<Void> release() {
        owner.execute(() -> {
            releaseRequested = true;
            runNextStep();
        });
        client.schedule(RELEASE_TIMEOUT, () -> released.complete(null));
        return released;
    }

    /** Any thread. */
    public void close() {
        client.close();
    }

    /** Who has each slot, as last seen; empty if nobody has looked yet. Any thread. */
    public List<SlotHolder> holders() {
        return holders;
    }

    /** A shard's statement failed. Any thread. */
    public void onStoreFailure(Throwable failure) {
        client.run(() -> {
            client.recordFailure(failure);
            acquireRequested = true;
            runNextStep();
        });
    }

    /** A shard lost slots to another node. Any thread. */
    public void onSlotsLost(Set<Integer> slots) {
        client.run(() -> {
            held.keySet().removeAll(slots);
            requestPoll();
        });
    }

    /** Nodes came or went. Any thread. */
    public void onNodesChanged() {
        client.run(this::requestPoll);
    }

    private void requestPoll() {
        pollRequested = true;
        runNextStep();
    }

    private void runNextStep() {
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
            client.call(store::slotHolders, (seen, failure) -> onPolled(nodes, seen, failure));
        } else if (!pollScheduled && !isAlone(nodes)) {
            pollScheduled = true;
            client.schedule(POLL_INTERVAL, () -> {
                pollScheduled = false;
                requestPoll();
            });
        }
    }

    /** Then nothing changes unless the metadata says so before. */
    private boolean isAlone(CoordinatorCluster nodes) {
        return held.size() == GroupSlots.COUNT && nodes.activeNodes().equals(Set.of(nodeId));
    }

    private void finishStep() {
        busy = false;
        runNextStep();
    }

    // What is the node's already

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
        client.recordSuccess();
        acquiredOnce = true;
        acquiredAtNanos = clock.monotonicNanos();
        held.clear();
        held.putAll(grants);
        grant();
    }

    private void grant() {
        Map<Integer, SlotGrant> all = Map.copyOf(held);
        shards.forEach(shard -> shard.onSlotsGranted(all));
        pollRequested = true;
        finishStep();
    }

    // What is to be the node's

    private void onPolled(CoordinatorCluster nodes, @Nullable List<SlotHolder> seen, @Nullable Throwable failure) {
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
        gone.removeIf(slot -> seen.get(slot).nodeId() == nodeId);
        drop(gone);
        if (nodes.brokerEpoch() != heldBrokerEpoch || hasUnknownGrant(seen)) {
            acquireRequested = true;
            finishStep();
        } else {
            Map<Integer, Long> wanted = selector.slotsToTake(nodes, seen);
            take(nodes, wanted.isEmpty() || !mayTake() ? Map.of() : wanted);
        }
    }

    /** Nodes that see things differently for a moment must not take the same slots from each other as fast as they can. */
    private boolean mayTake() {
        long now = clock.monotonicNanos();
        boolean may = !releaseRequested && (!takenOnce || now - takenAtNanos >= POLL_INTERVAL.toNanos());
        if (may) {
            takenOnce = true;
            takenAtNanos = now;
        }
        return may;
    }

    /** Whether slots are the node's, or are so under an epoch, of which it has not heard. */
    private boolean hasUnknownGrant(List<SlotHolder> seen) {
        for (int slot = 0; slot < seen.size(); slot++) {
            SlotGrant grant = held.get(slot);
            if (seen.get(slot).nodeId() == nodeId
                    && (grant == null || grant.epoch() != seen.get(slot).epoch())) {
                return true;
            }
        }
        return false;
    }

    private void drop(Set<Integer> slots) {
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

    /** A shard's failure that came meanwhile asks for more than that. */
    private void onTaken(Map<Integer, SlotGrant> grants) {
        if (acquireRequested) {
            finishStep();
            return;
        }
        LOG.log(System.Logger.Level.INFO, "Takes over {0} of {1} slots of groups", grants.size(), GroupSlots.COUNT);
        held.putAll(grants);
        grant();
    }

    /** Somebody holds such a slot for long, which says nothing about the store. */
    private static boolean isTimeout(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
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
}
