package io.rowlock.broker.group;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.PollHints;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.slot.CoordinatorCluster;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.classic.ClassicGroupSettings;
import io.rowlock.broker.group.classic.JoinCommand;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.classic.LeaveResult;
import io.rowlock.broker.group.classic.LeavingMember;
import io.rowlock.broker.group.classic.SyncCommand;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.classic.TestMember;
import io.rowlock.broker.group.consumer.ConsumerGroup;
import io.rowlock.broker.group.consumer.HeartbeatCommand;
import io.rowlock.broker.group.consumer.HeartbeatResult;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.offsets.TopicOffsetKeys;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimOwner;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's coordinator on simulated owners and time, with a store that can inject faults. Several nodes can share
 * the store. Single-threaded.
 */
final class CoordinatorFixture {

    static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);
    static final Duration RETENTION = Duration.ofHours(1);
    static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(10);
    static final UUID TOPIC = new UUID(4, 4);
    static final MemberClaim STRANGER = new MemberClaim("", null, -1);
    /** Members join at once. */
    private static final CoordinatorSettings SETTINGS = new CoordinatorSettings(
            new ClassicGroupSettings(Duration.ZERO, Duration.ofSeconds(6), Duration.ofMinutes(30), Integer.MAX_VALUE),
            BrokerSettings.DEFAULTS::groupDefaults,
            COMMIT_TIMEOUT,
            () -> OffsetRetention.of(RETENTION),
            EXPIRY_INTERVAL,
            Long.MAX_VALUE);

    static final Duration TTL = Duration.ofSeconds(6);

    /** The state that the nodes share. */
    private record World(
            SimClock clock,
            SimScheduler scheduler,
            InMemoryMetadataStore metadata,
            InMemoryCoordinatorStore kept,
            List<CoordinatorFixture> nodes,
            Map<Integer, Standing> states) {}

    /** A node's state under its latest registration. */
    private record Standing(NodeState state, long brokerEpoch) {}

    final int nodeId;
    final SimClock clock;
    final SimScheduler scheduler;
    /** Whether the node may take slots from nodes with an expired lease. */
    boolean mayFence = true;

    final PollHints hints = new PollHints();
    /** Whether the node is isolated from the store. */
    boolean isolated;

    /** Whether the coordinator's clock throws. */
    boolean clockBroken;

    /** Whether the process is suspended, as by SIGSTOP. */
    boolean paused;

    /** The node's metadata. */
    MetadataImage image = MetadataImage.EMPTY;

    Executor workers = Runnable::run;

    /** Runs before each start, to add other users of the slots. */
    BiConsumer<GroupCoordinator, List<OwnerExecutor>> beforeStart = (coordinator, owners) -> {};

    private final SimRandom random;
    final FaultyGroupStore store;
    private final World world;
    private final InMemoryMetadataStore metadata;
    private final InMemoryCoordinatorStore kept;
    private final OperationQueue.Limits limits;
    private List<SimOwner> owners = List.of();
    private int shards = 1;
    private long memoryBytes = SETTINGS.memoryBytes();
    private @Nullable GroupCoordinator running;
    private boolean loaded;
    private long brokerEpoch;
    private Map<Integer, Standing> known = Map.of();

    CoordinatorFixture() {
        this(OperationQueue.Limits.DEFAULT);
    }

    CoordinatorFixture(SimRandom random) {
        this(OperationQueue.Limits.DEFAULT, random);
    }

    CoordinatorFixture(OperationQueue.Limits limits) {
        this(limits, new SimRandom(3));
    }

    private CoordinatorFixture(OperationQueue.Limits limits, SimRandom random) {
        this(1, limits, random, world(random));
        metadata.createTopics(List.of(new NewTopic(TOPIC, "orders", false, List.of(List.of(1), List.of(1)), Map.of())));
    }

    private CoordinatorFixture(int nodeId, OperationQueue.Limits limits, SimRandom random, World world) {
        this.nodeId = nodeId;
        this.random = random;
        this.world = world;
        this.clock = world.clock();
        this.scheduler = world.scheduler();
        this.metadata = world.metadata();
        this.kept = world.kept();
        this.limits = limits;
        store = new FaultyGroupStore(kept);
        world.nodes().add(this);
    }

    private static World world(SimRandom random) {
        SimClock clock = new SimClock();
        InMemoryMetadataStore metadata = new InMemoryMetadataStore(clock, random);
        return new World(
                clock,
                new SimScheduler(clock),
                metadata,
                new InMemoryCoordinatorStore(metadata, clock),
                new ArrayList<>(),
                new HashMap<>());
    }

    /** Creates nodes 1 to {@code number}, which know each other. None is started. */
    static List<CoordinatorFixture> cluster(int number, SimRandom random) {
        CoordinatorFixture first = new CoordinatorFixture(random);
        for (int id = 2; id <= number; id++) {
            CoordinatorFixture unused =
                    new CoordinatorFixture(id, OperationQueue.Limits.DEFAULT, random.split(), first.world);
        }
        return List.copyOf(first.world.nodes());
    }

    CoordinatorFixture shards(int number) {
        shards = number;
        return this;
    }

    /** Sets the limit on the memory of all groups, from the next start. */
    CoordinatorFixture memory(long bytes) {
        memoryBytes = bytes;
        return this;
    }

    GroupCoordinator coordinator() {
        return Objects.requireNonNull(running);
    }

    /** Whether the start has found all groups. */
    boolean isLoaded() {
        return loaded;
    }

    /** Starts a process of the node. A running one is killed. */
    CoordinatorFixture start() {
        begin();
        run();
        return this;
    }

    /** As {@link #start}, but nothing runs yet. */
    void begin() {
        List<SimOwner> fresh = new ArrayList<>();
        for (int i = 0; i < shards; i++) {
            fresh.add(new SimOwner());
        }
        owners = fresh;
        GroupCoordinator started = new GroupCoordinator(
                nodeId,
                new CoordinatorSettings(
                        SETTINGS.groups(),
                        SETTINGS.defaults(),
                        SETTINGS.commitTimeout(),
                        SETTINGS.offsetsRetention(),
                        SETTINGS.retentionCheckInterval(),
                        memoryBytes),
                store,
                List.<OwnerExecutor>copyOf(fresh),
                new GroupCoordinator.Ports(
                        new BreakableClock(), scheduler, random, () -> image, task -> workers.execute(task)),
                limits);
        started.register(
                GroupType.CONSUMER, (stored, context) -> new ConsumerGroup(stored, context, SETTINGS.groups()));
        beforeStart.accept(started, List.copyOf(fresh));
        running = started;
        loaded = false;
        paused = false;
        registerAgain();
        started.start(new Known()).thenRun(() -> loaded = true);
    }

    /** Registers the process again, as a fenced node does. */
    void registerAgain() {
        brokerEpoch = register(nodeId);
        world.states().put(nodeId, new Standing(NodeState.ACTIVE, brokerEpoch));
        hear();
    }

    /** Refreshes the node's view of the cluster. */
    void hear() {
        if (!known.equals(world.states())) {
            known = Map.copyOf(world.states());
            if (running != null) {
                running.onNodesChanged();
            }
        }
    }

    /** Renews the lease, unless the node is fenced. */
    void renewLease() {
        if (is(world.states(), nodeId, NodeState.ACTIVE)) {
            metadata.renewLease(nodeId, brokerEpoch, TTL);
        }
    }

    private static boolean is(Map<Integer, Standing> states, int node, NodeState state) {
        Standing standing = states.get(node);
        return standing != null && standing.state() == state;
    }

    boolean hasBegun() {
        return running != null;
    }

    boolean isFenced() {
        return is(world.states(), nodeId, NodeState.FENCED);
    }

    /** Fences this node's registration. */
    void fence() {
        world.states().put(nodeId, new Standing(NodeState.FENCED, register(nodeId)));
    }

    /** Performs a controlled shutdown, which ends by releasing the lease. */
    CompletionStage<Void> stop() {
        long epoch = brokerEpoch;
        return coordinator().stop().thenRun(() -> {
            metadata.releaseLease(nodeId, epoch);
            world.states().put(nodeId, new Standing(NodeState.STOPPED, epoch));
        });
    }

    /** The nodes that each slot's row names; -1 for none. */
    List<Integer> holders() {
        return kept.slotHolders().toCompletableFuture().join().stream()
                .map(SlotHolder::nodeId)
                .toList();
    }

    /** Of each slot. */
    List<Long> epochs() {
        return kept.slotHolders().toCompletableFuture().join().stream()
                .map(SlotHolder::epoch)
                .toList();
    }

    long register(int node) {
        NodeRegistration registration = new NodeRegistration(
                node, new UUID(node, node), null, Map.of("client", new Endpoint("host", 9092, "PLAINTEXT")), TTL);
        return ((Registered)
                        metadata.register(registration).toCompletableFuture().join())
                .brokerEpoch();
    }

    /** Runs all queued tasks on all nodes. */
    void run() {
        boolean any = true;
        while (any) {
            any = false;
            for (CoordinatorFixture node : world.nodes()) {
                any |= node.runMine();
            }
        }
    }

    private boolean runMine() {
        boolean any = false;
        for (SimOwner owner : paused ? List.<SimOwner>of() : owners) {
            any |= owner.runAll() > 0;
        }
        return any;
    }

    /** Runs the next task, if any, of the owner that {@code choice} selects. */
    void runOne(int choice) {
        if (!paused && !owners.isEmpty()) {
            owners.get(choice % owners.size()).runOne();
        }
    }

    /** Advances the clock, and runs each timer at its deadline. */
    void elapse(Duration duration) {
        run();
        long until = clock.monotonicNanos() + duration.toNanos();
        Long next = scheduler.nextDueNanos();
        while (next != null && next <= until) {
            scheduler.advance(Duration.ofNanos(Math.max(0, next - clock.monotonicNanos())));
            run();
            next = scheduler.nextDueNanos();
        }
        scheduler.advance(Duration.ofNanos(until - clock.monotonicNanos()));
        run();
    }

    // Requests. Their results arrive during run().

    Reply<ErrorCode> commit(String group, long offset) {
        return commit(group, STRANGER, offset);
    }

    Reply<ErrorCode> commit(String group, MemberClaim claim, long offset) {
        return commit(group, claim, 0, offset);
    }

    Reply<ErrorCode> commit(String group, MemberClaim claim, int partition, long offset) {
        Reply<ErrorCode> reply = new Reply<>();
        OffsetCommit commit = new OffsetCommit(new OffsetKey(group, TOPIC, partition), offset, -1, "", null);
        coordinator().commit(group, claim, List.of(commit), Runnable::run, answer -> reply.accept(answer.error()));
        return reply;
    }

    Reply<OffsetFetchResult> fetch(String group) {
        Reply<OffsetFetchResult> reply = new Reply<>();
        coordinator().fetch(new CommittedOffsetQuery(group, Set.of(TOPIC)), STRANGER, Runnable::run, reply);
        return reply;
    }

    /** Fetches the committed offset of partition 0, or -1. */
    long offset(String group) {
        Reply<OffsetFetchResult> reply = fetch(group);
        run();
        return offset(reply.get());
    }

    static long offset(OffsetFetchResult fetched) {
        if (fetched.error() != ErrorCode.NONE) {
            throw new AssertionError(fetched.error());
        }
        return fetched.offsets().stream()
                .filter(each -> each.partition() == 0)
                .mapToLong(CommittedOffset::offset)
                .findAny()
                .orElse(-1);
    }

    Reply<ErrorCode> deleteGroup(String group) {
        Reply<ErrorCode> reply = new Reply<>();
        coordinator().deleteGroup(group, Runnable::run, reply);
        return reply;
    }

    Reply<OffsetDeleteResult> deleteOffsets(String group) {
        Reply<OffsetDeleteResult> reply = new Reply<>();
        coordinator()
                .deleteOffsets(
                        group,
                        List.of(new TopicOffsetKeys("orders", List.of(new OffsetKey(group, TOPIC, 0)))),
                        Runnable::run,
                        reply);
        return reply;
    }

    Reply<JoinResult> join(String group, MemberClaim claim) {
        Reply<JoinResult> reply = new Reply<>();
        JoinCommand command = new JoinCommand(
                claim.memberId(),
                claim.instanceId(),
                "client",
                "/127.0.0.1",
                10_000,
                60_000,
                "consumer",
                List.of(TestMember.protocol("range")),
                null,
                false,
                true);
        coordinator()
                .onGroup(
                        group,
                        true,
                        Runnable::run,
                        GroupEvent.growing((met, now) -> met.join(command, now, reply)),
                        error -> reply.accept(JoinResult.failure(error, "")));
        return reply;
    }

    Reply<SyncResult> sync(String group, MemberClaim claim) {
        Reply<SyncResult> reply = new Reply<>();
        SyncCommand command =
                new SyncCommand(claim, null, null, Map.of(claim.memberId(), TestMember.share(claim.memberId())));
        coordinator()
                .onGroup(
                        group,
                        false,
                        Runnable::run,
                        (met, now) -> met.sync(command, now, reply),
                        error -> reply.accept(SyncResult.failure(error)));
        return reply;
    }

    Reply<LeaveResult> leave(String group, MemberClaim claim) {
        Reply<LeaveResult> reply = new Reply<>();
        List<LeavingMember> leaving = List.of(new LeavingMember(claim.memberId(), null, null));
        coordinator().onGroup(group, false, Runnable::run, (met, now) -> met.leave(leaving, now, reply), error -> {
            throw new AssertionError(error);
        });
        return reply;
    }

    Reply<ErrorCode> heartbeat(String group, MemberClaim claim) {
        Reply<ErrorCode> reply = new Reply<>();
        coordinator().onGroupImmediately(group, Runnable::run, (met, now) -> met.heartbeat(claim, now, reply), reply);
        return reply;
    }

    void heartbeat(String group, HeartbeatCommand command, Consumer<HeartbeatResult> reply) {
        coordinator()
                .onGroup(
                        group,
                        ConsumerGroup.resolver(group, command.epoch(), SETTINGS.groups()),
                        Runnable::run,
                        (met, now) -> met.heartbeat(command, now, reply),
                        rejection -> reply.accept(HeartbeatResult.failure(rejection)));
    }

    /** Reads a group of any type from the store directly, without faults. */
    @Nullable
    StoredGroup stored(String group) {
        return kept.loadGroups(Set.of(CoordinatorSlots.of(group))).toCompletableFuture().join().stream()
                .filter(each -> each.groupId().equals(group))
                .findAny()
                .orElse(null);
    }

    /** A group of one member that has its assignment. */
    MemberClaim member(String group) {
        Reply<JoinResult> joined = join(group, STRANGER);
        elapse(Duration.ofMillis(1));
        MemberClaim claim = claim(joined.get());
        Reply<SyncResult> synced = sync(group, claim);
        run();
        if (synced.get().error() != ErrorCode.NONE) {
            throw new AssertionError(synced.get());
        }
        return claim;
    }

    static MemberClaim claim(JoinResult joined) {
        if (joined.error() != ErrorCode.NONE) {
            throw new AssertionError(joined);
        }
        return new MemberClaim(joined.memberId(), null, joined.generation());
    }

    Reply<DescribeGroupResult> describe(String group) {
        Reply<DescribeGroupResult> reply = new Reply<>();
        coordinator().describe(group, Runnable::run, reply);
        run();
        return reply;
    }

    GroupListResult list() {
        Reply<GroupListResult> reply = new Reply<>();
        coordinator().list(Runnable::run, reply);
        run();
        return reply.get();
    }

    /** Reads the store directly, without faults. */
    List<GroupSnapshot> kept() {
        Set<Integer> all = IntStream.range(0, CoordinatorSlots.COUNT).boxed().collect(Collectors.toSet());
        return kept.loadGroups(all).toCompletableFuture().join().stream()
                .map(GroupSnapshot.class::cast)
                .toList();
    }

    /** Reads an offset from the store directly, without faults. Returns -1 if there is none. */
    long storedOffset(String group, int partition) {
        return kept
                .fetchOffsets(List.of(new CommittedOffsetQuery(group, null)))
                .toCompletableFuture()
                .join()
                .get(0)
                .stream()
                .filter(each -> each.partition() == partition)
                .mapToLong(CommittedOffset::offset)
                .findAny()
                .orElse(-1);
    }

    /** Writes as another node under its own slots, without faults. */
    void writeElsewhere(Map<Integer, Long> held, List<GroupSnapshot> groups, List<OffsetCommit> commits) {
        Set<Integer> lost = new HashSet<>(
                kept.writeGroups(held, groups).toCompletableFuture().join());
        lost.addAll(
                kept.commitOffsets(held, commits).toCompletableFuture().join().lostSlots());
        if (!lost.isEmpty()) {
            throw new AssertionError("Not held any more: " + lost);
        }
    }

    /** Lets another node take the slots of nodes with an expired lease. */
    Map<Integer, Long> takeOver(int node) {
        long epoch = register(node);
        Map<Integer, Long> free = new HashMap<>();
        List<SlotHolder> holders = kept.slotHolders().toCompletableFuture().join();
        for (int slot = 0; slot < holders.size(); slot++) {
            if (holders.get(slot).leaseExpired()) {
                free.put(slot, holders.get(slot).epoch());
            }
        }
        return SlotGrant.epochs(
                kept.takeSlots(node, epoch, free, true).toCompletableFuture().join());
    }

    /** This node's view of the cluster. Nodes that a test registers separately are not coordinators. */
    private final class Known implements CoordinatorCluster {

        @Override
        public boolean slotsMayHaveChanged() {
            return hints.takeSlotChange();
        }

        @Override
        public long brokerEpoch() {
            return brokerEpoch;
        }

        @Override
        public boolean isFenced() {
            return is(known, nodeId, NodeState.FENCED);
        }

        @Override
        public boolean isIsolated() {
            return isolated;
        }

        @Override
        public boolean mayTakeExpiredSlots() {
            return mayFence;
        }

        @Override
        public Set<Integer> activeNodes() {
            Set<Integer> active = new HashSet<>(known.keySet());
            active.removeIf(node -> !is(known, node, NodeState.ACTIVE));
            return active;
        }

        @Override
        public boolean hasLeft(int other, long registered) {
            Standing standing = known.get(other);
            return standing != null
                    && standing.brokerEpoch() >= registered
                    && (standing.state() == NodeState.STOPPED || standing.state() == NodeState.FENCED);
        }
    }

    private final class BreakableClock implements Clock {

        @Override
        public long wallMillis() {
            return clock.wallMillis();
        }

        @Override
        public long monotonicNanos() {
            if (clockBroken) {
                throw new IllegalStateException("broken");
            }
            return clock.monotonicNanos();
        }
    }

    /** Gives the coordinator the store's current metadata. */
    void refreshImage() {
        image = image();
        if (running != null) {
            running.onTopicsChanged();
        }
    }

    InMemoryMetadataStore metadata() {
        return metadata;
    }

    /** The store that all nodes share, without faults. */
    InMemoryCoordinatorStore sharedStore() {
        return kept;
    }

    MetadataImage image() {
        return MetadataImage.EMPTY.apply(
                metadata.changesSince(0).toCompletableFuture().join());
    }
}
