package io.rowlock.broker.group;

import io.rowlock.broker.cluster.store.StoreCalls;
import io.rowlock.broker.group.classic.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.offsets.TopicOffsetKeys;
import io.rowlock.broker.group.queue.OperationQueue;
import io.rowlock.broker.group.slot.ShardSlots;
import io.rowlock.broker.group.slot.SlotManager;
import io.rowlock.broker.group.slot.SlotState;
import io.rowlock.broker.group.store.CommittedOffsetQuery;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.broker.group.store.SlotGrant;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fixed subset of the slots, whose groups one owner loads and serves. Confined to that owner, except for the methods
 * marked thread-safe.
 */
final class GroupShard implements OperationQueue.Shard, SlotManager.Shard {

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    /** A shard's sources of time and randomness. */
    record Ports(Clock clock, Scheduler scheduler, RandomSource random) {}

    /** Receives a shard's events, on the shard's owner. */
    interface Listener {

        /** The store failed. The shard sends nothing more until {@link #onSlotsGranted}. */
        void onStoreFailure(Throwable failure);

        /** These slots were lost to another node. */
        void onSlotsLost(Set<Integer> slots);
    }

    private final GroupStore store;
    private final OwnerExecutor owner;
    private final Ports ports;
    private final CoordinatorSettings settings;
    private final ShardSlots slots;
    private final Listener listener;
    private final OperationQueue queue;
    private final GroupTable groups;
    private final GroupsPendingReload pendingReload;
    private final ShardRequests offsets;
    private final OffsetExpiryTask expiry;
    private int loads;
    /** The error for all requests once the shard is stopping. */
    private @Nullable ErrorCode stopping;

    private @Nullable Runnable onStopped;
    private @Nullable Runnable onLoaded;
    private Scheduler.@Nullable Timer stopTimer;

    GroupShard(
            GroupStore store,
            OwnerExecutor owner,
            Ports ports,
            CoordinatorSettings settings,
            Set<Integer> slots,
            OperationQueue.Limits limits,
            Listener listener) {
        this.store = store;
        this.owner = owner;
        this.ports = ports;
        this.settings = settings;
        this.slots = new ShardSlots(slots);
        this.listener = listener;
        this.queue = new OperationQueue(store, owner, ports.clock(), ports.scheduler(), this, limits);
        this.groups = new GroupTable(owner, ports, settings.groups(), queue);
        this.pendingReload = new GroupsPendingReload(groups, queue, this::serves);
        this.groups.setReloader(pendingReload::add);
        this.offsets = new ShardRequests(owner, ports, settings.commitTimeout(), groups, queue, pendingReload);
        this.expiry = new OffsetExpiryTask(owner, ports.scheduler(), settings, this.slots, groups, queue);
    }

    OwnerExecutor owner() {
        return owner;
    }

    /** Thread-safe. */
    long rebalances() {
        return groups.rebalances();
    }

    /** Thread-safe. */
    SlotState state(int slot) {
        return slots.state(slot);
    }

    // Requests

    /** Returns the error for a request to this group, or NONE if the group is served. */
    private ErrorCode checkAvailable(String groupId, int slot) {
        if (stopping != null) {
            return stopping;
        }
        ErrorCode rejection = slots.state(slot).error();
        return rejection == ErrorCode.NONE ? pendingReload.checkAvailable(groupId) : rejection;
    }

    private boolean serves(int slot) {
        return stopping == null && slots.state(slot) == SlotState.HELD;
    }

    void onGroup(String groupId, int slot, boolean create, GroupEvent event, Consumer<ErrorCode> onError) {
        if (!groups.canDeferResponse(groupId) && checkAvailable(groupId, slot) == ErrorCode.NONE) {
            onError.accept(OperationQueue.TRY_AGAIN);
            return;
        }
        GroupEntry entry = find(groupId, slot, create, onError);
        if (entry != null) {
            runGuarded(entry, () -> groups.handle(entry, event), onError);
        }
    }

    void onGroupImmediately(String groupId, int slot, GroupEvent event, Consumer<ErrorCode> onError) {
        GroupEntry entry = find(groupId, slot, false, onError);
        if (entry != null) {
            runGuarded(entry, () -> groups.handleImmediately(entry, event), onError);
        }
    }

    private @Nullable GroupEntry find(String groupId, int slot, boolean create, Consumer<ErrorCode> onError) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        if (rejection != ErrorCode.NONE) {
            onError.accept(rejection);
            return null;
        }
        if (create && !groups.hasRoomFor(groupId)) {
            onError.accept(OperationQueue.TRY_AGAIN);
            return null;
        }
        GroupEntry entry = create ? groups.findOrCreateForClient(groupId) : groups.find(groupId);
        if (entry == null) {
            onError.accept(ErrorCode.GROUP_ID_NOT_FOUND);
        }
        return entry;
    }

    private static void runGuarded(GroupEntry entry, Runnable task, Consumer<ErrorCode> onError) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Failed to handle a request for group " + entry.groupId() + ". This is a bug; please report it.",
                    e);
            onError.accept(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    void describe(String groupId, int slot, Consumer<DescribeGroupResult> callback) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        GroupEntry entry = rejection == ErrorCode.NONE ? groups.find(groupId) : null;
        GroupSnapshot published = entry == null ? null : entry.visibleSnapshot();
        if (published != null) {
            callback.accept(new DescribeGroupResult(ErrorCode.NONE, published));
        } else {
            callback.accept(DescribeGroupResult.failure(
                    rejection == ErrorCode.NONE ? ErrorCode.GROUP_ID_NOT_FOUND : rejection));
        }
    }

    GroupListResult list() {
        if (stopping != null) {
            return new GroupListResult(ErrorCode.COORDINATOR_NOT_AVAILABLE, List.of());
        }
        return slots.isLoading() || !pendingReload.isEmpty()
                ? new GroupListResult(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, List.of())
                : new GroupListResult(ErrorCode.NONE, groups.list());
    }

    void commit(
            String groupId,
            int slot,
            MemberClaim claim,
            List<OffsetCommit> commits,
            Consumer<OffsetCommitResult> callback) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        if (rejection == ErrorCode.NONE) {
            offsets.commit(groupId, slot, claim, commits, callback);
        } else {
            callback.accept(OffsetCommitResult.failure(rejection));
        }
    }

    void fetch(CommittedOffsetQuery query, int slot, Consumer<OffsetFetchResult> callback) {
        ErrorCode rejection = checkAvailable(query.groupId(), slot);
        if (rejection == ErrorCode.NONE) {
            offsets.fetch(query, slot, callback);
        } else {
            callback.accept(OffsetFetchResult.failure(rejection));
        }
    }

    void deleteOffsets(String groupId, int slot, List<TopicOffsetKeys> topics, Consumer<OffsetDeleteResult> callback) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        if (rejection == ErrorCode.NONE) {
            offsets.deleteOffsets(groupId, slot, topics, callback);
        } else {
            callback.accept(OffsetDeleteResult.failure(rejection));
        }
    }

    void deleteGroup(String groupId, int slot, Consumer<ErrorCode> callback) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        if (rejection == ErrorCode.NONE) {
            offsets.deleteGroup(groupId, slot, callback);
        } else {
            callback.accept(rejection);
        }
    }

    // Slots

    @Override
    public void pause(Runnable then) {
        owner.execute(() -> queue.pause(then));
    }

    @Override
    public void onSlotsGranted(Map<Integer, SlotGrant> held) {
        owner.execute(() -> {
            unloadSlots(slots.applyGrants(held));
            queue.resume();
            loads++;
            Set<Integer> toLoad = slots.toLoad();
            if (!toLoad.isEmpty()) {
                load(toLoad, loads);
            }
        });
    }

    @Override
    public void revokeSlots(Set<Integer> lost) {
        owner.execute(() -> {
            Set<Integer> mine = new HashSet<>(lost);
            mine.retainAll(slots.all());
            slots.markLost(mine);
            unloadSlots(mine);
        });
    }

    /** Runs {@code then} once the groups of all slots that the node holds are loaded. Any thread. */
    void whenLoaded(Runnable then) {
        owner.execute(() -> {
            onLoaded = then;
            maybeNotifyLoaded();
        });
    }

    private void maybeNotifyLoaded() {
        Runnable then = onLoaded;
        if (then != null && slots.toLoad().isEmpty()) {
            onLoaded = null;
            then.run();
        }
    }

    private void load(Set<Integer> toLoad, int load) {
        StoreCalls.call(() -> store.loadGroups(toLoad))
                .whenComplete((loaded, failure) -> owner.execute(() -> {
                    if (load != loads) {
                        return;
                    }
                    if (failure != null) {
                        listener.onStoreFailure(failure);
                    } else {
                        onGroupsLoaded(toLoad, loaded);
                    }
                }));
    }

    private void onGroupsLoaded(Set<Integer> requested, Collection<GroupSnapshot> loaded) {
        Set<Integer> stillHeld = slots.toLoad();
        stillHeld.retainAll(requested);
        for (GroupSnapshot group : loaded) {
            if (stillHeld.contains(GroupSlots.of(group.groupId()))) {
                pendingReload.restore(group);
            }
        }
        slots.markLoaded(stillHeld);
        maybeNotifyLoaded();
    }

    @Override
    public @Nullable Long epoch(int slot) {
        return slots.epoch(slot);
    }

    @Override
    public void onSlotsLost(Set<Integer> lost) {
        slots.markLost(lost);
        unloadSlots(lost);
        listener.onSlotsLost(lost);
    }

    private void unloadSlots(Set<Integer> lost) {
        if (!lost.isEmpty()) {
            groups.unload(lost, ErrorCode.NOT_COORDINATOR);
            queue.failSlots(lost, ErrorCode.NOT_COORDINATOR);
        }
    }

    @Override
    public void onStoreFailure(Throwable failure) {
        listener.onStoreFailure(failure);
    }

    // From start to stop

    void start() {
        expiry.start();
    }

    /**
     * Rejects new requests. Runs {@code then} once each accepted operation is persisted or has failed, at the latest
     * after {@link CoordinatorSettings#commitTimeout}.
     *
     * @param rejection the error for all further requests
     */
    void stop(ErrorCode rejection, Runnable then) {
        stopping = rejection;
        onStopped = then;
        expiry.stop();
        stopTimer = ports.scheduler()
                .schedule(settings.commitTimeout(), () -> owner.execute(this::onStopTimeout, Runnable::run));
        onIdle();
    }

    private void onStopTimeout() {
        if (onStopped != null && stopping != null) {
            queue.failAll(stopping);
            finishStop(onStopped);
        }
    }

    @Override
    public void onIdle() {
        if (onStopped != null && queue.isIdle()) {
            finishStop(onStopped);
        }
    }

    private void finishStop(Runnable then) {
        onStopped = null;
        if (stopTimer != null) {
            stopTimer.cancel();
        }
        offsets.stop();
        groups.unload(slots.all(), stopping == null ? ErrorCode.COORDINATOR_NOT_AVAILABLE : stopping);
        then.run();
    }
}
