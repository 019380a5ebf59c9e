package io.rowlock.broker.group;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.slot.CoordinatorCluster;
import io.rowlock.broker.coordinator.slot.SlotManager;
import io.rowlock.broker.coordinator.slot.SlotState;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupState;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.broker.group.classic.ClassicProtocol;
import io.rowlock.broker.group.model.Group;
import io.rowlock.broker.group.model.GroupContext;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.model.GroupResolver;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.offsets.TopicOffsetKeys;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.LinkOffsetsRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the groups in the slots that this node holds. A response reflects only persisted state, unless its method
 * says otherwise.
 *
 *
 * <p>Thread-safe and non-blocking. Events and callbacks run on the group's owner, which may be the caller's thread, and
 * must not block. {@code host} is the caller's executor; see {@link OwnerExecutor#execute(Runnable, Executor)}.
 *
 *
 * <p>Any request can fail with a <em>coordinator error</em>. COORDINATOR_LOAD_IN_PROGRESS means to retry on this node:
 * groups are loading, the store is unavailable, or the queue is full. NOT_COORDINATOR means that another node has the
 * group, or will have it because this node is stopping. COORDINATOR_NOT_AVAILABLE means that the only node is stopping.
 */
public final class GroupCoordinator {

    /** How long {@link #read} waits for the shards. */
    private static final long READ_MILLIS_MAX = 1_000;

    /**
     * The coordinator's view of its node.
     *
     * @param image supplies the latest metadata
     * @param workers for computations that take too long for an owner
     */
    public record Ports(
            Clock clock, Scheduler scheduler, RandomSource random, Supplier<MetadataImage> image, Executor workers) {}

    /** Restores an epoch-based group of one type. */
    @FunctionalInterface
    public interface Restorer {
        Group restore(EpochGroupSnapshot stored, GroupContext context);
    }

    private final Map<GroupType, Restorer> restorers = new ConcurrentHashMap<>();
    private final AtomicLong topicChanges = new AtomicLong();
    private final List<GroupShard> shards;
    private final SlotManager slotManager;
    private final PositionOnlyGroups positionOnly;
    private final int nodeId;
    private final Supplier<MetadataImage> image;
    private volatile @Nullable CoordinatorCluster cluster;
    private volatile boolean stopping;

    /** @param owners one for each shard; at least one */
    public GroupCoordinator(
            int nodeId, CoordinatorSettings settings, CoordinatorStore store, List<OwnerExecutor> owners, Ports ports) {
        this(nodeId, settings, store, owners, ports, OperationQueue.Limits.DEFAULT);
    }

    GroupCoordinator(
            int nodeId,
            CoordinatorSettings settings,
            CoordinatorStore store,
            List<OwnerExecutor> owners,
            Ports ports,
            OperationQueue.Limits limits) {
        List<GroupShard> parts = new ArrayList<>();
        this.nodeId = nodeId;
        this.image = ports.image();
        slotManager = new SlotManager(store, owners.get(0), ports.clock(), ports.scheduler(), nodeId);
        GroupMemoryQuota memory = new GroupMemoryQuota(settings.memoryBytes(), ports.clock());
        for (int i = 0; i < owners.size(); i++) {
            parts.add(new GroupShard(
                    store, owners.get(i), ports, settings, restorers, limits, memory, slotManager, i, owners.size()));
        }
        shards = List.copyOf(parts);
        shards.forEach(slotManager::add);
        positionOnly = new PositionOnlyGroups(store::positionOnlyGroups, this::loadIfUnknown, ports.scheduler());
    }

    /** The manager of this node's slots, which other coordinators share. {@link #start} and {@link #stop} control it. */
    public SlotManager slotManager() {
        return slotManager;
    }

    /** Serves the stored groups of an epoch-based type. Call it before {@link #start}. */
    public void register(GroupType type, Restorer restorer) {
        restorers.put(type, restorer);
    }

    /** Notifies the groups that a topic was created or deleted, or got more partitions. */
    public void onTopicsChanged() {
        topicChanges.incrementAndGet();
        shards.forEach(shard -> shard.owner().execute(shard::onTopicsChanged));
    }

    /** Returns the number of calls of {@link #onTopicsChanged}. */
    public long topicChanges() {
        return topicChanges.get();
    }

    private GroupShard shard(int slot) {
        return shards.get(CoordinatorSlots.shardOf(slot, shards.size()));
    }

    private int slotOf(String groupId) {
        return shards.get(CoordinatorSlots.shardOf(groupId, shards.size())).slotOf(groupId);
    }

    /**
     * Starts to acquire this node's share of the slots and to load their groups. Retries until it succeeds.
     *
     * @return completes when the groups of all slots that the node could get are loaded; never fails
     */
    public CompletionStage<Void> start(CoordinatorCluster nodes) {
        cluster = nodes;
        shards.forEach(shard -> shard.owner().execute(shard::start));
        return slotManager.start(nodes).thenCompose(settled -> allOf((shard, done) -> shard.whenLoaded(done)));
    }

    private CompletableFuture<Void> allOf(BiConsumer<GroupShard, Runnable> task) {
        CompletableFuture<?>[] each = shards.stream()
                .map(shard -> {
                    CompletableFuture<Void> done = new CompletableFuture<>();
                    task.accept(shard, () -> done.complete(null));
                    return done;
                })
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(each);
    }

    /** Notifies the coordinator that nodes joined or left, so that slots move without delay. */
    public void onNodesChanged() {
        slotManager.onNodesChanged();
    }

    /**
     * Rejects new requests. Completes when each accepted operation is persisted or has failed, and the slots are
     * released to the other nodes. The last active node retains its slots for its next start. The coordinator tracks
     * the slot holders until {@link #close}.
     */
    public CompletionStage<Void> stop() {
        CoordinatorCluster nodes = cluster;
        boolean others = nodes != null && nodes.activeNodes().stream().anyMatch(node -> node != nodeId);
        stopping = true;
        ErrorCode rejection = others ? ErrorCode.NOT_COORDINATOR : ErrorCode.COORDINATOR_NOT_AVAILABLE;
        CompletableFuture<Void> stopped =
                allOf((shard, done) -> shard.owner().execute(() -> shard.stop(rejection, done)));
        return others ? stopped.thenCompose(all -> slotManager.release()) : stopped.thenRun(slotManager::close);
    }

    /** Stops using the owners. Call it after {@link #stop}. */
    public void close() {
        slotManager.close();
    }

    /**
     * Returns the id of the group's coordinator, or {@link SlotHolder#NO_NODE} if there is none. Returns this node
     * while the slot's holder is not known yet.
     */
    public int coordinatorNodeId(String groupId) {
        int slot = slotOf(groupId);
        CoordinatorCluster nodes = cluster;
        if (!stopping && shard(slot).state(slot) != SlotState.NOT_HELD) {
            return nodeId;
        }
        List<SlotHolder> holders = slotManager.holders();
        if (holders.isEmpty() || nodes == null) {
            return SlotHolder.NO_NODE;
        }
        SlotHolder holder = holders.get(CoordinatorSlots.of(groupId, holders.size()) % holders.size());
        boolean gone = holder.nodeId() == nodeId || nodes.hasLeft(holder.nodeId(), holder.brokerEpoch());
        return gone ? SlotHolder.NO_NODE : holder.nodeId();
    }

    /**
     * Applies an event to a group. Its responses are sent once all changes of the group so far are persisted.
     *
     * @param onError receives a coordinator error, or the exception of the resolver or the event
     */
    public <G extends Group> void onGroup(
            String groupId,
            GroupResolver<G> resolver,
            Executor host,
            GroupEvent<G> event,
            Consumer<GroupException> onError) {
        dispatch(groupId, resolver, host, event, false, onError);
    }

    /**
     * Applies a request of the classic protocol.
     *
     * @param create as in {@link ClassicProtocol#resolver}
     */
    public void onGroup(
            String groupId,
            boolean create,
            Executor host,
            GroupEvent<ClassicProtocol> event,
            Consumer<ErrorCode> onError) {
        onGroup(groupId, ClassicProtocol.resolver(groupId, create), host, event, e -> onError.accept(e.error()));
    }

    /**
     * Applies a heartbeat of the classic protocol, which reveals no unpersisted state. Its response does not wait for
     * pending writes.
     */
    public void onGroupImmediately(
            String groupId, Executor host, GroupEvent<ClassicProtocol> event, Consumer<ErrorCode> onError) {
        dispatch(groupId, ClassicProtocol.resolver(groupId, false), host, event, true, e -> onError.accept(e.error()));
    }

    /** Applies {@link Group#onDisconnected}. If this node cannot serve the group now, the member keeps its whole session. */
    public void onDisconnected(String groupId, String memberId, Executor host) {
        if (stopping) {
            return;
        }
        GroupResolver<Group> resolver = (existing, context) -> {
            if (existing == null) {
                throw new GroupException(ErrorCode.GROUP_ID_NOT_FOUND);
            }
            return existing;
        };
        dispatch(groupId, resolver, host, (group, now) -> group.onDisconnected(memberId, now), true, rejection -> {});
    }

    private <G extends Group> void dispatch(
            String groupId,
            GroupResolver<G> resolver,
            Executor host,
            GroupEvent<G> event,
            boolean immediately,
            Consumer<GroupException> onError) {
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.onGroup(groupId, slot, resolver, event, immediately, onError), host);
    }

    /** Describes the persisted state of a group. Fails with GROUP_ID_NOT_FOUND or a coordinator error. */
    public void describe(String groupId, Executor host, Consumer<DescribeGroupResult> callback) {
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        onExistingGroup(
                groupId, host, reply -> shard.describe(groupId, slot, reply), DescribeGroupResult::error, callback);
    }

    /** Lists the persisted groups that this node coordinates. */
    public void list(Executor host, Consumer<GroupListResult> callback) {
        positionOnly.load(ids -> host.execute(() -> listLoaded(host, callback)));
    }

    private void listLoaded(Executor host, Consumer<GroupListResult> callback) {
        AtomicReferenceArray<GroupListResult> parts = new AtomicReferenceArray<>(shards.size());
        AtomicInteger left = new AtomicInteger(shards.size());
        for (int i = 0; i < shards.size(); i++) {
            int part = i;
            GroupShard shard = shards.get(i);
            shard.owner()
                    .execute(
                            () -> {
                                parts.set(part, shard.list());
                                if (left.decrementAndGet() == 0) {
                                    callback.accept(merge(parts));
                                }
                            },
                            host);
        }
    }

    /** Reports the group metrics. Blocks until the shards respond, and counts no groups if they take too long. */
    public void read(MetricSink sink) {
        sink.value(
                BrokerMetrics.REBALANCES,
                shards.stream().mapToLong(GroupShard::rebalances).sum());
        CompletableFuture<GroupListResult> listed = new CompletableFuture<>();
        listLoaded(Runnable::run, listed::complete);
        Map<String, Integer> phases = new HashMap<>();
        listed.completeOnTimeout(new GroupListResult(ErrorCode.NONE, List.of()), READ_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .join()
                .groups()
                .forEach(group -> phases.merge(group.state(), 1, Integer::sum));
        Stream.concat(
                        Stream.of(ClassicGroupState.values()).map(ClassicGroupState::displayName),
                        Stream.of(EpochGroupState.values()).map(EpochGroupState::displayName))
                .distinct()
                .forEach(state -> sink.value(BrokerMetrics.GROUPS, phases.getOrDefault(state, 0), state));
    }

    private static GroupListResult merge(AtomicReferenceArray<GroupListResult> parts) {
        ErrorCode error = ErrorCode.NONE;
        List<GroupListResult.Entry> groups = new ArrayList<>();
        for (int i = 0; i < parts.length(); i++) {
            GroupListResult part = parts.get(i);
            if (part != null) {
                groups.addAll(part.groups());
                error = part.error() == ErrorCode.NONE ? error : part.error();
            }
        }
        return new GroupListResult(error, groups);
    }

    /**
     * Commits offsets. A commit from a non-member creates the group if it does not exist.
     *
     * @param claim the sender of the commit
     * @param offsets all belong to that group
     * @param callback receives NONE once the offsets are persisted, an error of {@link Group#checkCommit}, or
     *     GROUP_ID_NOT_FOUND for a member of an unknown group. After a coordinator error the offsets may still be
     *     persisted.
     */
    public void commit(
            String groupId,
            MemberClaim claim,
            List<OffsetCommit> offsets,
            Executor host,
            Consumer<OffsetCommitResult> callback) {
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.commit(groupId, slot, claim, offsets, callback), host);
    }

    /**
     * Like {@link #commit}, but the offsets stay pending until their transaction is decided. Fails with
     * COORDINATOR_LOAD_IN_PROGRESS if the transaction is no longer ongoing.
     */
    public void commitInTransaction(
            String groupId,
            MemberClaim claim,
            TransactionalOffsets offsets,
            Executor host,
            Consumer<OffsetCommitResult> callback) {
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.commitInTransaction(groupId, slot, claim, offsets, callback), host);
    }

    /**
     * Stores the offsets that a link has read from its source, without leader epochs. Creates the group if it does not exist, and skips
     * deleted topics. The stage never fails. It completes with NONE, a coordinator error, or one of these, and then nothing is written:
     *
     * <ul>
     *   <li>NON_EMPTY_GROUP: the group has members, or has committed locally in one of these topics. Commits from before a topic's
     *       failback do not count, and are replaced.
     *   <li>NOT_CONTROLLER: one of the partitions has an offset that was read later. A retry needs a new read.
     *   <li>GROUP_ID_NOT_FOUND: only one of the two groups with this id is a share group.
     *   <li>INVALID_GROUP_ID: the id is too long.
     * </ul>
     */
    public CompletionStage<ErrorCode> copyOffsets(LinkOffsetsRequest.CopiedGroup group, long readAtMillis) {
        CompletableFuture<ErrorCode> result = new CompletableFuture<>();
        CopiedOffsets.store(this, image.get(), group, readAtMillis, result::complete);
        return result;
    }

    /** Reads a group's offsets from the store, after all earlier commits. An unknown group has none. */
    public void fetch(
            CommittedOffsetQuery query, MemberClaim claim, Executor host, Consumer<OffsetFetchResult> callback) {
        int slot = slotOf(query.groupId());
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.fetch(query, claim, slot, callback), host);
    }

    /** Deletes committed offsets, except those of topics that the group's members subscribe to. */
    public void deleteOffsets(
            String groupId, List<TopicOffsetKeys> topics, Executor host, Consumer<OffsetDeleteResult> callback) {
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        onExistingGroup(
                groupId,
                host,
                reply -> shard.deleteOffsets(groupId, slot, topics, reply),
                OffsetDeleteResult::error,
                callback);
    }

    /**
     * Deletes a group and its offsets. The result is NONE, GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP or a coordinator error.
     */
    public void deleteGroup(String groupId, Executor host, Consumer<ErrorCode> callback) {
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        onExistingGroup(groupId, host, reply -> shard.deleteGroup(groupId, slot, reply), error -> error, callback);
    }

    /** Queues a request's operation behind the group's earlier ones. {@code onError} receives a rejection before that. */
    void submit(String groupId, Executor host, ShardRequests.Request request, Consumer<ErrorCode> onError) {
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.submit(groupId, slot, request, onError), host);
    }

    /** Runs a request on the group's owner. It runs again if the group was unknown, and turns out to have positions. */
    private <T> void onExistingGroup(
            String groupId,
            Executor host,
            Consumer<Consumer<T>> request,
            Function<T, ErrorCode> errorOf,
            Consumer<T> callback) {
        OwnerExecutor owner = shard(slotOf(groupId)).owner();
        Consumer<T> onResult = result -> {
            if (errorOf.apply(result) != ErrorCode.GROUP_ID_NOT_FOUND) {
                callback.accept(result);
                return;
            }
            positionOnly.load(ids -> owner.execute(
                    ids.contains(groupId) ? () -> request.accept(callback) : () -> callback.accept(result),
                    Runnable::run));
        };
        owner.execute(() -> request.accept(onResult), host);
    }

    private CompletableFuture<?> loadIfUnknown(String groupId) {
        CompletableFuture<Void> loaded = new CompletableFuture<>();
        int slot = slotOf(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.loadIfUnknown(groupId, slot, () -> loaded.complete(null)));
        return loaded;
    }

    public void report(AlertSink alerts) {
        shards.forEach(shard -> shard.report(alerts));
    }
}
