package io.rowlock.broker.group;

import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.slot.CoordinatorShard;
import io.rowlock.broker.coordinator.slot.SlotManager;
import io.rowlock.broker.coordinator.slot.SlotState;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.broker.group.model.Group;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.model.GroupResolver;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.offsets.TopicOffsetKeys;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fixed subset of the slots, whose groups one owner loads and serves. Confined to that owner, except for the methods
 * marked thread-safe.
 */
final class GroupShard extends CoordinatorShard<StoredGroup> {

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    private final CoordinatorStore store;
    private final GroupCoordinator.Ports ports;
    private final CoordinatorSettings settings;
    private final OperationQueue queue;
    private final GroupTable groups;
    private final GroupsPendingReload pendingReload;
    private final ShardRequests offsets;
    private final OffsetExpiryTask expiry;
    /** The error for all requests once the shard is stopping. */
    private @Nullable ErrorCode stopping;

    private @Nullable Runnable onStopped;
    private Scheduler.@Nullable Timer stopTimer;

    GroupShard(
            CoordinatorStore store,
            OwnerExecutor owner,
            GroupCoordinator.Ports ports,
            CoordinatorSettings settings,
            Map<GroupType, GroupCoordinator.Restorer> restorers,
            OperationQueue.Limits limits,
            GroupMemoryQuota memory,
            SlotManager manager,
            int index,
            int count) {
        super(owner, manager, index, count);
        this.store = store;
        this.ports = ports;
        this.settings = settings;
        this.queue = new OperationQueue(store, owner, ports.clock(), ports.scheduler(), this, limits);
        this.groups = new GroupTable(owner, ports, settings, restorers, queue, memory);
        this.pendingReload = new GroupsPendingReload(groups, queue, this::serves);
        this.groups.setReloader(pendingReload::add);
        this.offsets = new ShardRequests(owner, ports, settings.commitTimeout(), groups, queue, pendingReload);
        this.expiry = new OffsetExpiryTask(owner, ports.scheduler(), settings, slots, groups, queue);
    }

    /** Thread-safe. */
    long rebalances() {
        return groups.rebalances();
    }

    // Requests

    /** Returns the error for a request to this group, or NONE if the group is served. */
    private ErrorCode checkAvailable(String groupId, int slot) {
        owner.assertOwned();
        if (stopping != null) {
            return stopping;
        }
        ErrorCode rejection = slots.state(slot).error();
        return rejection == ErrorCode.NONE ? pendingReload.checkAvailable(groupId) : rejection;
    }

    private boolean serves(int slot) {
        return stopping == null && slots.state(slot) == SlotState.HELD;
    }

    /** See {@link GroupTable#handle}. */
    <G extends Group> void onGroup(
            String groupId,
            int slot,
            GroupResolver<G> resolver,
            GroupEvent<? super G> event,
            boolean immediately,
            Consumer<GroupException> onError) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        if (rejection == ErrorCode.NONE && !immediately && !groups.canDeferResponse(groupId)) {
            rejection = OperationQueue.TRY_AGAIN;
        }
        if (rejection != ErrorCode.NONE) {
            onError.accept(new GroupException(rejection));
            return;
        }
        try {
            groups.handle(groupId, resolver, event, immediately);
        } catch (GroupException e) {
            onError.accept(e);
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Failed to handle a request for group " + groupId + ". This is a bug; please report it.",
                    e);
            onError.accept(new GroupException(ErrorCode.UNKNOWN_SERVER_ERROR));
        }
    }

    void onTopicsChanged() {
        owner.assertOwned();
        if (stopping == null) {
            groups.onTopicsChanged();
        }
    }

    void describe(String groupId, int slot, Consumer<DescribeGroupResult> callback) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        GroupEntry entry = rejection == ErrorCode.NONE ? groups.find(groupId) : null;
        StoredGroup published = entry == null ? null : entry.visibleSnapshot();
        if (published != null) {
            callback.accept(new DescribeGroupResult(ErrorCode.NONE, published));
        } else {
            callback.accept(DescribeGroupResult.failure(
                    rejection == ErrorCode.NONE ? ErrorCode.GROUP_ID_NOT_FOUND : rejection));
        }
    }

    GroupListResult list() {
        owner.assertOwned();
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

    void commitInTransaction(
            String groupId,
            int slot,
            MemberClaim claim,
            TransactionalOffsets commits,
            Consumer<OffsetCommitResult> callback) {
        ErrorCode rejection = checkAvailable(groupId, slot);
        if (rejection == ErrorCode.NONE) {
            offsets.commitInTransaction(groupId, slot, claim, commits, callback);
        } else {
            callback.accept(OffsetCommitResult.failure(rejection));
        }
    }

    void fetch(CommittedOffsetQuery query, MemberClaim claim, int slot, Consumer<OffsetFetchResult> callback) {
        ErrorCode rejection = checkAvailable(query.groupId(), slot);
        if (rejection == ErrorCode.NONE) {
            offsets.fetch(query, claim, slot, callback);
        } else {
            callback.accept(OffsetFetchResult.failure(rejection));
        }
    }

    /** Loads a group that has only positions. The fetch is queued behind a deletion of the group, so it cannot undo one. */
    void loadIfUnknown(String groupId, int slot, Runnable done) {
        if (groups.find(groupId) == null) {
            fetch(new CommittedOffsetQuery(groupId, null), MemberClaim.NON_MEMBER, slot, result -> done.run());
        } else {
            done.run();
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

    void submit(String groupId, int slot, ShardRequests.Request request, Consumer<ErrorCode> onError) {
        owner.assertOwned();
        ErrorCode rejection = checkAvailable(groupId, slot);
        if (rejection != ErrorCode.NONE) {
            onError.accept(rejection);
            return;
        }
        try {
            offsets.submit(slot, request);
        } catch (GroupException e) {
            onError.accept(e.error());
        }
    }

    // Slots

    @Override
    protected OperationQueue queue() {
        return queue;
    }

    @Override
    protected CompletionStage<List<StoredGroup>> read(Set<Integer> toLoad) {
        return store.loadGroups(toLoad);
    }

    @Override
    protected String keyOf(StoredGroup group) {
        return group.groupId();
    }

    @Override
    protected void restore(StoredGroup group) {
        pendingReload.restore(group);
    }

    @Override
    protected void unload(Set<Integer> lost) {
        groups.unload(lost, ErrorCode.NOT_COORDINATOR);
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
