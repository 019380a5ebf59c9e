package io.rowlock.broker.group;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.ports.Scheduler;
import org.jspecify.annotations.Nullable;

/** A loaded group with its persisted snapshot, its pending write and its timer. Confined to the owner. */
final class GroupEntry {

    private final ClassicGroup group;
    /** The last persisted state, or null if the store does not have the group. */
    private @Nullable GroupSnapshot persisted;
    /** The group as it was before it was deleted. */
    private @Nullable GroupSnapshot beforeDeletion;

    private @Nullable GroupWriteOperation pendingWrite;

    private Scheduler.@Nullable Timer timer;
    private long timerAtNanos;
    /** The queue's count of accepted operations at this group's latest operation. */
    private long touched;
    /** The generation that {@link #pollNewGeneration} saw last. */
    private int generation;

    GroupEntry(ClassicGroup group, @Nullable GroupSnapshot persisted) {
        this.group = group;
        this.persisted = persisted;
        this.generation = group.generation();
    }

    String groupId() {
        return group.groupId();
    }

    ClassicGroup group() {
        return group;
    }

    /** Returns the state to persist now. */
    GroupSnapshot snapshot() {
        return beforeDeletion == null ? group.snapshot() : beforeDeletion;
    }

    /**
     * Returns the state that clients may see: the current one, or the last persisted one while a write is pending.
     * Returns null if the group was never persisted.
     */
    @Nullable
    GroupSnapshot visibleSnapshot() {
        return pendingWrite == null && persisted != null ? group.snapshot() : persisted;
    }

    /** Returns the summary of {@link #visibleSnapshot}. */
    GroupListResult.@Nullable Entry listing() {
        GroupSnapshot before = persisted;
        if (before == null) {
            return null;
        }
        return pendingWrite == null
                ? new GroupListResult.Entry(groupId(), group.phase(), group.protocolType())
                : GroupListResult.Entry.of(before);
    }

    /** Records the deletion of the empty group. A pending write still persists {@code before}. */
    void markDeleted(GroupSnapshot before) {
        beforeDeletion = before;
    }

    // Persistence

    /** Returns the newest write that is not persisted yet. The group's responses wait for it. */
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

    /** Records that the store has the group. An earlier persisted snapshot stays valid. */
    void markPersisted() {
        if (persisted == null) {
            persisted = GroupSnapshot.empty(groupId());
        }
    }

    /** Whether the store has the group. */
    boolean isPersisted() {
        return persisted != null;
    }

    /** Records that the store has deleted the group. */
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

    /** Whether the group is empty and unpersisted, with no pending write and no deadline. */
    boolean isUnused() {
        return persisted == null
                && pendingWrite == null
                && group.phase() == ClassicGroupState.EMPTY
                && group.nextDueNanos() == Long.MAX_VALUE;
    }

    // Timer

    /** Whether a timer fires at or before {@code dueNanos}. */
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
