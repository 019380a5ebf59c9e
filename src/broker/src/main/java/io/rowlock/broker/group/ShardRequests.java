package io.rowlock.broker.group;

import io.rowlock.broker.cluster.store.UnknownOutcomes;
import io.rowlock.broker.group.classic.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetCommitOperation;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.broker.group.offsets.OffsetDeleteOperation;
import io.rowlock.broker.group.offsets.OffsetDeletePlan;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchOperation;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.offsets.TopicOffsetKeys;
import io.rowlock.broker.group.queue.OperationQueue;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.CommittedOffsetQuery;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What clients ask of a shard that waits for the store, but not for longer than they are made to wait. Confined to the owner. */
final class ShardRequests {

    private final OwnerExecutor owner;
    private final GroupShard.Ports ports;
    private final Duration timeout;
    private final GroupTable groups;
    private final OperationQueue queue;
    private final GroupsPendingReload pendingReload;
    /** What whoever deletes such a group again is told if it is gone. */
    private final UnknownOutcomes<ErrorCode> deletions;

    private Scheduler.@Nullable Timer timer;

    ShardRequests(
            OwnerExecutor owner,
            GroupShard.Ports ports,
            Duration timeout,
            GroupTable groups,
            OperationQueue queue,
            GroupsPendingReload doubts) {
        this.owner = owner;
        this.ports = ports;
        this.timeout = timeout;
        this.groups = groups;
        this.queue = queue;
        this.pendingReload = doubts;
        this.deletions = new UnknownOutcomes<>(ports.clock());
    }

    void commit(
            String groupId,
            int slot,
            MemberClaim claim,
            List<OffsetCommit> offsets,
            Consumer<OffsetCommitResult> answer) {
        long now = groups.now();
        GroupEntry entry = groups.find(groupId);
        ErrorCode error = entry == null ? checkNonMember(claim) : entry.group().checkCommit(claim, now);
        if (error != ErrorCode.NONE) {
            answer.accept(OffsetCommitResult.failure(error));
            return;
        }
        Runnable kept = () -> groups.markPersisted(groupId);
        offer(new OffsetCommitOperation(groupId, slot, deadline(), offsets, kept, answer));
        if (entry != null) {
            entry.touch(queue.accepted());
            groups.updateTimerOrDrop(entry, now);
        }
    }

    /** A group that nobody has joined takes commits of clients that are no members. */
    private static ErrorCode checkNonMember(MemberClaim claim) {
        return claim.generation() < 0 ? ErrorCode.NONE : ErrorCode.GROUP_ID_NOT_FOUND;
    }

    void fetch(CommittedOffsetQuery query, int slot, Consumer<OffsetFetchResult> answer) {
        offer(new OffsetFetchOperation(slot, deadline(), query, answer));
    }

    void deleteOffsets(String groupId, int slot, List<TopicOffsetKeys> topics, Consumer<OffsetDeleteResult> answer) {
        GroupEntry entry = groups.find(groupId);
        OffsetDeletePlan plan = OffsetDeletePlan.of(entry == null ? null : entry.group(), topics);
        if (plan.error() != ErrorCode.NONE || plan.offsets().isEmpty()) {
            answer.accept(new OffsetDeleteResult(plan.error(), plan.subscribed()));
            return;
        }
        offer(new OffsetDeleteOperation(
                groupId,
                slot,
                deadline(),
                plan.offsets(),
                error -> answer.accept(
                        error == ErrorCode.NONE
                                ? new OffsetDeleteResult(error, plan.subscribed())
                                : OffsetDeleteResult.failure(error))));
    }

    void deleteGroup(String groupId, int slot, Consumer<ErrorCode> answer) {
        GroupEntry entry = groups.find(groupId);
        ErrorCode earlier = deletions.find(groupId);
        deletions.forget(groupId);
        if (entry == null) {
            answer.accept(earlier == null ? ErrorCode.GROUP_ID_NOT_FOUND : earlier);
            return;
        }
        GroupSnapshot before = entry.group().snapshot();
        ErrorCode error = entry.group().delete();
        if (error != ErrorCode.NONE) {
            answer.accept(error);
            return;
        }
        entry.markDeleted(before);
        groups.drop(entry);
        long accepted = queue.accepted();
        offer(new GroupDeleteOperation(
                groupId, slot, deadline(), outcome(before, entry.visibleSnapshot() != null, accepted), answer));
    }

    /**
     * @param kept whether the store had the group
     * @param accepted how many operations were accepted before the deletion
     */
    private GroupDeleteOperation.Outcome outcome(GroupSnapshot before, boolean kept, long accepted) {
        String groupId = before.groupId();
        return new GroupDeleteOperation.Outcome() {
            @Override
            public void onDeleted() {
                // What was under way before it may have brought the group back here meanwhile.
                groups.markDeleted(groupId, accepted);
            }

            @Override
            public void onNotSent() {
                if (kept) {
                    pendingReload.restoreUnchanged(before);
                } else {
                    pendingReload.add(groupId);
                }
            }

            @Override
            public void onUnknownOutcome() {
                deletions.remember(groupId, ErrorCode.NONE);
                pendingReload.add(groupId);
            }
        };
    }

    private long deadline() {
        return groups.now() + timeout.toNanos();
    }

    private void offer(StoreOperation operation) {
        if (!queue.offer(operation)) {
            operation.fail(OperationQueue.TRY_AGAIN);
        } else if (timer == null) {
            scheduleTimeout(operation.deadlineNanos());
        }
    }

    /** One timer for all, because time is up for them in the order in which they came. */
    private void scheduleTimeout(long deadline) {
        timer = ports.scheduler()
                .schedule(
                        Duration.ofNanos(Math.max(0, deadline - groups.now())),
                        () -> owner.execute(this::expire, Runnable::run));
    }

    private void expire() {
        timer = null;
        long next = queue.expire(groups.now());
        if (next != StoreOperation.NO_DEADLINE) {
            scheduleTimeout(next);
        }
    }

    /** Nobody waits any longer. */
    void stop() {
        if (timer != null) {
            timer.cancel();
        }
    }
}
