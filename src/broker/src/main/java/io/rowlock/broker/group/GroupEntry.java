package io.rowlock.broker.group;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.ports.Scheduler;
import org.jspecify.annotations.Nullable;

/** A group as its shard knows it: with what is kept of it, and with what is still to be kept. Confined to the owner. */
final class GroupEntry {

    private final ClassicGroup group;
    /** The group as the store has it; null if it does not. */
    private @Nullable GroupSnapshot persisted;
    /** The group as it was before it was deleted. */
    private @Nullable GroupSnapshot beforeDeletion;

    private @Nullable GroupWriteOperation pendingWrite;

    private Scheduler.@Nullable Timer timer;
    private long timerAtNanos;
    /** The shard's count of accepted operations when the last of this group was accepted. */
    private long touched;
    /** The last one that {@link #pollNewGeneration} knows of. */
    private int generation;

    GroupEntry(ClassicGroup group, @Nullable GroupSnapshot kept) {
        this.group = group;
        this.persisted = kept;
        this.generation = group.generation();
    }

    String groupId() {
        return group.groupId();
    }

    ClassicGroup group() {
        return group;
    }

    /** What is to be kept of the group now. */
    GroupSnapshot snapshot() {
        return beforeDeletion == null ? group.snapshot() : beforeDeletion;
    }

    /**
     * What may be told of the group: as it is, unless that is not kept yet; then as it was kept before. Null if nothing of it
     * is kept.
     */
    @Nullable
    GroupSnapshot visibleSnapshot() {
        return pendingWrite == null && persisted != null ? group.snapshot() : persisted;
    }

    /** As {@link #visibleSnapshot}, in short. */
    @Nullable
    GroupOverview listing() {
        GroupSnapshot before = persisted;
        if (before == null) {
            return null;
        }
        return pendingWrite == null
                ? new GroupOverview(groupId(), group.phase(), group.protocolType())
                : GroupOverview.of(before);
    }

    /** Ends the group, which has no members. */
    void markDeleted(GroupSnapshot before) {
        beforeDeletion = before;
    }

    // What is to be kept

    /** The last write that is not kept yet: whatever the group tells from now on waits for it. */
    @Nullable
    GroupWriteOperation pendingWrite() {
        return pendingWrite;
    }

    void pendingWrite(GroupWriteOperation write) {
        pendingWrite = write;
    }

    void persisted(GroupWriteOperation write, GroupSnapshot snapshot) {
        persisted = snapshot;
        clearWrite(write);
    }

    void clearWrite(GroupWriteOperation write) {
        if (pendingWrite == write) {
            pendingWrite = null;
        }
    }

    /** The store has the group, with whatever it knew of it before. */
    void markPersisted() {
        if (persisted == null) {
            persisted = GroupSnapshot.empty(groupId());
        }
    }

    /** Whether the store has the group. */
    boolean isPersisted() {
        return persisted != null;
    }

    /** The store has the group no more. */
    void markUnpersisted() {
        persisted = null;
    }

    /** Whether the group has begun another generation since the last call. */
    boolean pollNewGeneration() {
        int before = generation;
        generation = group.generation();
        return generation != before;
    }

    void touch(long accepted) {
        touched = accepted;
    }

    boolean isTouchedSince(long accepted) {
        return touched > accepted;
    }

    /** Whether nothing is kept of the group, nothing will be, and nothing goes on in it. */
    boolean isUnused() {
        return persisted == null
                && pendingWrite == null
                && group.phase() == ClassicGroupState.EMPTY
                && group.nextDueNanos() == Long.MAX_VALUE;
    }

    // Its timer

    /** Whether a timer rings at {@code dueNanos} or before. */
    boolean hasTimerBy(long dueNanos) {
        return timer != null && timerAtNanos - dueNanos <= 0;
    }

    void setTimer(Scheduler.Timer next, long dueNanos) {
        cancelTimer();
        timer = next;
        timerAtNanos = dueNanos;
    }

    void onTimerFired() {
        timer = null;
    }

    void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
