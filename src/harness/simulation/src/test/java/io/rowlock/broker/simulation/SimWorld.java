package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimNetwork;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state that all nodes and clients of one simulation share. */
public final class SimWorld {
    private static final boolean STORY = Boolean.getBoolean("rowlock.simulation.story");

    public static final int CLIENT_PORT = 9092;
    public static final int PEER_PORT = 9093;
    public static final Duration LEASE_TTL = Duration.ofSeconds(2);
    private static final Duration NETWORK_DELAY_MAX = Duration.ofMillis(8);
    private static final int WITH_GROUPS_PER_MILLE = 300;

    public final SimClock clock;
    public final SimScheduler scheduler;
    public final SimRandom random;
    public final SimNetwork network;
    public final InMemoryMetadataStore store;
    public final InMemoryCoordinatorStore groupStore;
    final RepeatedCalls repeatedCalls = new RepeatedCalls();
    public final StoreConditions conditions = new StoreConditions();
    public final StoreRestores restores = new StoreRestores(this::nowMillis);
    public final EventCounts events = new EventCounts();

    /** The databases whose outboxes every node relays. */
    public final List<SimOutbox> outboxes = new ArrayList<>();

    /** The racks by node id. */
    final Map<Integer, String> racks = new HashMap<>();

    public final Map<String, String> settings;
    /** Whether the workloads commit offsets and run transactions, which makes a history slower. */
    final boolean hasGroupClients;

    /** Until this time, a producer does nothing more after an abort that needs a new epoch. */
    long idleAfterAbortUntilMillis;

    private final long seed;
    private final String machinePrefix;
    private Durability durability;
    private boolean everAsync;
    private boolean everUnsynced;
    private @Nullable SimBucket bucket;
    private @Nullable BalancerInvariants balancer;
    private final List<Throwable> failures = new ArrayList<>();

    /** For the nodes that start from now on. */
    long diskReserveBytes;

    public SimWorld(long seed, Durability durability, Map<String, String> settings) {
        this(seed, durability, settings, null);
    }

    /** @param neighbor another cluster with another seed, whose time and network this one shares */
    public SimWorld(long seed, Durability durability, Map<String, String> settings, @Nullable SimWorld neighbor) {
        this.clock = neighbor == null ? new SimClock() : neighbor.clock;
        this.scheduler = neighbor == null ? new SimScheduler(clock) : neighbor.scheduler;
        this.machinePrefix = neighbor == null ? "node-" : "site-" + seed + "-node-";
        this.seed = seed;
        this.random = new SimRandom(seed);
        this.network =
                neighbor == null ? new SimNetwork(scheduler, random.split(), NETWORK_DELAY_MAX) : neighbor.network;
        this.store = new InMemoryMetadataStore(clock, random.split());
        this.groupStore = new InMemoryCoordinatorStore(store, clock);
        this.durability = durability;
        this.everAsync = durability == Durability.ASYNC;
        this.everUnsynced = durability != Durability.FSYNC;
        this.settings = settings;
        this.hasGroupClients = chanceOf("groups").chance(WITH_GROUPS_PER_MILLE);
    }

    /** Gives the nodes a bucket. Call it before they start. */
    SimBucket addBucket() {
        SimBucket added = new SimBucket(this);
        bucket = added;
        return added;
    }

    @Nullable
    public SimBucket bucket() {
        return bucket;
    }

    /** Checks each commit of the balancer. Call it before the nodes start. */
    void checkBalancer(BalancerInvariants checks) {
        balancer = checks;
    }

    @Nullable
    BalancerInvariants balancer() {
        return balancer;
    }

    /** The durability setting of nodes that start now. */
    Durability durability() {
        return durability;
    }

    /** Whether a node may have acknowledged {@code acks=1} without its followers. */
    boolean wasEverAsync() {
        return everAsync;
    }

    void setDurability(Durability next) {
        durability = next;
        everAsync |= next == Durability.ASYNC;
        everUnsynced |= next != Durability.FSYNC;
    }

    /** Whether nodes were ever set to acknowledge what is not synced. */
    boolean everUnsynced() {
        return everUnsynced;
    }

    public String machine(int nodeId) {
        return machinePrefix + nodeId;
    }

    /** An independent random source for the part {@code name}, which other parts cannot affect. */
    public SimRandom chanceOf(String name) {
        return new SimRandom(new SimRandom(seed).nextLong() + name.hashCode());
    }

    /** Prints an event if {@code -Drowlock.simulation.story=true} is set. Best used with a single seed. */
    public void trace(Supplier<String> what) {
        if (STORY) {
            System.out.println(nowMillis() + " ms: " + what.get());
        }
    }

    /** Records a failure that a future's stage would otherwise swallow. */
    public void watched(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            failures.add(e);
        }
    }

    /** Throws the first recorded failure. */
    public void requireNoFailure() {
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.get(0).getMessage(), failures.get(0));
        }
    }

    public long nowMillis() {
        return clock.monotonicNanos() / 1_000_000;
    }
}
