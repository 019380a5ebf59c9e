package io.rowlock.broker.group;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.classic.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.offsets.TopicOffsetKeys;
import io.rowlock.broker.group.queue.OperationQueue;
import io.rowlock.broker.group.slot.CoordinatorCluster;
import io.rowlock.broker.group.slot.SlotManager;
import io.rowlock.broker.group.slot.SlotState;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.CommittedOffsetQuery;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.broker.group.store.SlotHolder;
import io.rowlock.broker.group.store.TransactionalOffsets;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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

    private final List<GroupShard> shards;
    private final SlotManager slotManager;
    private final int nodeId;
    private volatile @Nullable CoordinatorCluster cluster;
    private volatile boolean stopping;

    /** @param owners one for each shard; at least one */
    public GroupCoordinator(
            int nodeId,
            CoordinatorSettings settings,
            GroupStore store,
            List<OwnerExecutor> owners,
            Clock clock,
            Scheduler scheduler,
            RandomSource random) {
        this(
                nodeId,
                settings,
                store,
                owners,
                new GroupShard.Ports(clock, scheduler, random),
                OperationQueue.Limits.DEFAULT);
    }

    GroupCoordinator(
            int nodeId,
            CoordinatorSettings settings,
            GroupStore store,
            List<OwnerExecutor> owners,
            GroupShard.Ports ports,
            OperationQueue.Limits limits) {
        List<GroupShard> parts = new ArrayList<>();
        this.nodeId = nodeId;
        slotManager = new SlotManager(store, owners.get(0), ports.clock(), ports.scheduler(), nodeId);
        for (int i = 0; i < owners.size(); i++) {
            parts.add(new GroupShard(store, owners.get(i), ports, settings, limits, slotManager, i, owners.size()));
        }
        shards = List.copyOf(parts);
        shards.forEach(slotManager::add);
    }

    /** The manager of this node's slots, which other coordinators share. {@link #start} and {@link #stop} control it. */
    public SlotManager slotManager() {
        return slotManager;
    }

    private GroupShard shard(int slot) {
        return shards.get(slot % shards.size());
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
        int slot = GroupSlots.of(groupId);
        CoordinatorCluster nodes = cluster;
        if (!stopping && shard(slot).state(slot) != SlotState.NOT_HELD) {
            return nodeId;
        }
        List<SlotHolder> holders = slotManager.holders();
        if (holders.isEmpty() || nodes == null) {
            return SlotHolder.NO_NODE;
        }
        SlotHolder holder = holders.get(slot);
        boolean gone = holder.nodeId() == nodeId || nodes.hasLeft(holder.nodeId(), holder.brokerEpoch());
        return gone ? SlotHolder.NO_NODE : holder.nodeId();
    }

    /**
     * Applies an event to a group. Its responses are sent once all changes of the group so far are persisted.
     *
     * @param create whether to create the group if it does not exist
     * @param onError receives GROUP_ID_NOT_FOUND or a coordinator error; the event is then not applied
     */
    public void onGroup(String groupId, boolean create, Executor host, GroupEvent event, Consumer<ErrorCode> onError) {
        int slot = GroupSlots.of(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.onGroup(groupId, slot, create, event, onError), host);
    }

    /**
     * Like {@link #onGroup}, for an event such as a heartbeat that makes no deadline earlier and reveals no unpersisted
     * state. Unless the event changes the group, its responses do not wait for pending writes.
     */
    public void onGroupImmediately(String groupId, Executor host, GroupEvent event, Consumer<ErrorCode> onError) {
        int slot = GroupSlots.of(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.onGroupImmediately(groupId, slot, event, onError), host);
    }

    /** Describes the persisted state of a group. Fails with GROUP_ID_NOT_FOUND or a coordinator error. */
    public void describe(String groupId, Executor host, Consumer<DescribeGroupResult> callback) {
        int slot = GroupSlots.of(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.describe(groupId, slot, callback), host);
    }

    /** Lists the persisted groups that this node coordinates. */
    public void list(Executor host, Consumer<GroupListResult> callback) {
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
        list(Runnable::run, listed::complete);
        Map<ClassicGroupState, Integer> phases = new EnumMap<>(ClassicGroupState.class);
        listed.completeOnTimeout(new GroupListResult(ErrorCode.NONE, List.of()), READ_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .join()
                .groups()
                .forEach(group -> phases.merge(group.phase(), 1, Integer::sum));
        for (ClassicGroupState phase : ClassicGroupState.values()) {
            sink.value(BrokerMetrics.GROUPS, phases.getOrDefault(phase, 0), phase.displayName());
        }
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
     * @param callback receives NONE once the offsets are persisted, an error of {@link ClassicGroup#checkCommit}, or
     *     GROUP_ID_NOT_FOUND for a member of an unknown group. After a coordinator error the offsets may still be
     *     persisted.
     */
    public void commit(
            String groupId,
            MemberClaim claim,
            List<OffsetCommit> offsets,
            Executor host,
            Consumer<OffsetCommitResult> callback) {
        int slot = GroupSlots.of(groupId);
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
        int slot = GroupSlots.of(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.commitInTransaction(groupId, slot, claim, offsets, callback), host);
    }

    /** Reads a group's offsets from the store, after all earlier commits. An unknown group has none. */
    public void fetch(CommittedOffsetQuery query, Executor host, Consumer<OffsetFetchResult> callback) {
        int slot = GroupSlots.of(query.groupId());
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.fetch(query, slot, callback), host);
    }

    /** Deletes committed offsets, except those of topics that the group's members subscribe to. */
    public void deleteOffsets(
            String groupId, List<TopicOffsetKeys> topics, Executor host, Consumer<OffsetDeleteResult> callback) {
        int slot = GroupSlots.of(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.deleteOffsets(groupId, slot, topics, callback), host);
    }

    /**
     * Deletes a group and its offsets. The result is NONE, GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP or a coordinator error.
     */
    public void deleteGroup(String groupId, Executor host, Consumer<ErrorCode> callback) {
        int slot = GroupSlots.of(groupId);
        GroupShard shard = shard(slot);
        shard.owner().execute(() -> shard.deleteGroup(groupId, slot, callback), host);
    }
}
