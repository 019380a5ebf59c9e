package io.rowlock.broker.group;

import io.rowlock.broker.group.classic.MemberClaim;
import io.rowlock.broker.group.effects.Guarded;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.offsets.TopicOffsetKeys;
import io.rowlock.broker.group.queue.OperationQueue;
import io.rowlock.broker.group.slot.ShardSlots;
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
 * Some slots with their groups: acquired, loaded, served, lost, and given up at the end. Confined to its owner but for what
 * says otherwise.
 */
public final class GroupShard implements OperationQueue.Shard {

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    /** What a shard takes from the world. */
    public record Ports(Clock clock, Scheduler scheduler, RandomSource random) {}

    /** What a shard tells the coordinator, on its owner. */
    interface Listener {

        /** The store failed; {@link #onSlotsGranted} is awaited before anything more is asked of it. */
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
    /** What requests are told once this stops. */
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
        this.queue = new OperationQueue(store, owner, ports, this, limits);
        this.groups = new GroupTable(owner, ports, settings.groups(), queue);
        this.pendingReload = new GroupsPendingReload(groups, queue, this::serves);
        this.groups.setReloader(pendingReload::add);
        this.offsets = new ShardRequests(owner, ports, settings.commitTimeout(), groups, queue, pendingReload);
        this.expiry = new OffsetExpiryTask(owner, ports.scheduler(), settings, this.slots, groups, queue);
    }

    OwnerExecutor owner() {
        return owner;
    }

    /** Any thread. */
    long rebalances() {
        return groups.rebalances();
    }

    /** Any thread. */
    SlotState state(int slot) {
        return slots.state(slot);
    }

    // Requests

    /** What a request is told at once that concerns a group of {@code slot}; NONE if it is served. */
    private ErrorCode checkAvailable(String groupId, int slot) {
        if (stopping != null) {
            return stopping;
        }
        ErrorCode refusal = slots.state(slot).error();
        return refusal == ErrorCode.NONE ? pendingReload.checkAvailable(groupId) : refusal;
    }

    private boolean serves(int slot) {
        return stopping == null && slots.state(slot) == SlotState.HELD;
    }

    void onGroup(String groupId, int slot, boolean create, GroupEvent event, Consumer<ErrorCode> refused) {
        if (!groups.canDeferResponse(groupId) && checkAvailable(groupId, slot) == ErrorCode.NONE) {
            refused.accept(OperationQueue.TRY_AGAIN);
            return;
        }
        GroupEntry entry = find(groupId, slot, create, refused);
        if (entry != null) {
            runGuarded(entry, () -> groups.handle(entry, event), refused);
        }
    }

    void onGroupImmediately(String groupId, int slot, GroupEvent event, Consumer<ErrorCode> refused) {
        GroupEntry entry = find(groupId, slot, false, refused);
        if (entry != null) {
            runGuarded(entry, () -> groups.handleImmediately(entry, event), refused);
        }
    }

    private @Nullable GroupEntry find(String groupId, int slot, boolean create, Consumer<ErrorCode> refused) {
        ErrorCode refusal = checkAvailable(groupId, slot);
        if (refusal != ErrorCode.NONE) {
            refused.accept(refusal);
            return null;
        }
        if (create && !groups.hasRoomFor(groupId)) {
            refused.accept(OperationQueue.TRY_AGAIN);
            return null;
        }
        GroupEntry entry = create ? groups.findOrCreateForClient(groupId) : groups.find(groupId);
        if (entry == null) {
            refused.accept(ErrorCode.GROUP_ID_NOT_FOUND);
        }
        return entry;
    }

    private static void runGuarded(GroupEntry entry, Runnable task, Consumer<ErrorCode> refused) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "A rule of group " + entry.groupId() + " was broken", e);
            refused.accept(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    void describe(String groupId, int slot, Consumer<DescribeGroupResult> answer) {
        ErrorCode refusal = checkAvailable(groupId, slot);
        GroupEntry entry = refusal == ErrorCode.NONE ? groups.find(groupId) : null;
        GroupSnapshot published = entry == null ? null : entry.visibleSnapshot();
        if (published != null) {
            answer.accept(new DescribeGroupResult(ErrorCode.NONE, published));
        } else {
            answer.accept(
                    DescribeGroupResult.failure(refusal == ErrorCode.NONE ? ErrorCode.GROUP_ID_NOT_FOUND : refusal));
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
            Consumer<OffsetCommitResult> answer) {
        ErrorCode refusal = checkAvailable(groupId, slot);
        if (refusal == ErrorCode.NONE) {
            offsets.commit(groupId, slot, claim, commits, answer);
        } else {
            answer.accept(OffsetCommitResult.failure(refusal));
        }
    }

    void fetch(CommittedOffsetQuery query, int slot, Consumer<OffsetFetchResult> answer) {
        ErrorCode refusal = checkAvailable(query.groupId(), slot);
        if (refusal == ErrorCode.NONE) {
            offsets.fetch(query, slot, answer);
        } else {
            answer.accept(OffsetFetchResult.failure(refusal));
        }
    }

    void deleteOffsets(String groupId, int slot, List<TopicOffsetKeys> topics, Consumer<OffsetDeleteResult> answer) {
        ErrorCode refusal = checkAvailable(groupId, slot);
        if (refusal == ErrorCode.NONE) {
            offsets.deleteOffsets(groupId, slot, topics, answer);
        } else {
            answer.accept(OffsetDeleteResult.failure(refusal));
        }
    }

    void deleteGroup(String groupId, int slot, Consumer<ErrorCode> answer) {
        ErrorCode refusal = checkAvailable(groupId, slot);
        if (refusal == ErrorCode.NONE) {
            offsets.deleteGroup(groupId, slot, answer);
        } else {
            answer.accept(refusal);
        }
    }

    // Slots

    /** Has nothing sent to the store until {@link #onSlotsGranted}; runs {@code then} when nothing is under way. Any thread. */
    public void pause(Runnable then) {
        owner.execute(() -> queue.pause(then));
    }

    /** Takes over the slots that the node holds now, under new epochs; those that it lost meanwhile are loaded anew. Any thread. */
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

    /** Gives up slots that are another node's, so far as they are this shard's. Any thread. */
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
        Guarded.ask(() -> store.loadGroups(toLoad))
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

    private void onGroupsLoaded(Set<Integer> asked, Collection<GroupSnapshot> loaded) {
        Set<Integer> stillHeld = slots.toLoad();
        stillHeld.retainAll(asked);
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
     * Takes nothing more; runs {@code then} when all that was accepted is either kept or refused, which is after
     * {@link CoordinatorSettings#commitTimeout} at the latest.
     *
     * @param refusal what requests are told from now on
     */
    void stop(ErrorCode refusal, Runnable then) {
        stopping = refusal;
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
