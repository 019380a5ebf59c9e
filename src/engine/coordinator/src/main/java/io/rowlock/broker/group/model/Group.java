package io.rowlock.broker.group.model;

import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a group of any type. It never blocks, reads a clock or does I/O. Confined to its owner. Times are
 * monotonic nanoseconds.
 */
public interface Group {

    /** How long a running member may take to find its coordinator again. */
    Duration RECONNECT_TIME = Duration.ofSeconds(3);

    String groupId();

    GroupType type();

    /** As in {@link StoredGroup}. */
    String stateName();

    /** As in {@link StoredGroup}. */
    @Nullable
    String protocolType();

    /** Returns a number that changes with each rebalance. */
    int generation();

    /** Returns the number of members. */
    int size();

    boolean isEmpty();

    /** Returns the current state, which may not be persisted yet. */
    StoredGroup snapshot();

    /** Returns the most rows that a write of this group contains. */
    int rows();

    /** Estimates the largest size of a write of this group. */
    long bytes();

    /** Estimates the heap that the members take. */
    long memoryBytes();

    /** Returns when to call {@link #onTimer}, or {@link Long#MAX_VALUE}. Only an event can make it earlier. */
    long nextDueNanos();

    /** Handles the timeouts that have expired, if any. */
    Effects onTimer(long nowNanos);

    /**
     * Shortens the session of a member whose connection has closed, as after kill -9. It ends {@link #RECONNECT_TIME} after the member's
     * next heartbeat is due, unless that arrives. A static member keeps its session, which reserves its partitions for a restart.
     */
    Effects onDisconnected(String memberId, long nowNanos);

    /** Called after a topic was created or deleted, or got more partitions. */
    default Effects onTopicsChanged(long nowNanos) {
        return Effects.NONE;
    }

    /** Returns the group of another type that replaces this one after an event, or null. */
    default @Nullable Group successor(long nowNanos) {
        return null;
    }

    /** Returns NONE if the client may commit these offsets. A non-member may commit only to an empty group. */
    ErrorCode checkCommit(MemberClaim claim, List<OffsetCommit> offsets, long nowNanos);

    /**
     * Returns NONE if a producer may commit these offsets for this member (KIP-447). A producer that names no member is
     * not checked, because only its transactional id fences it.
     */
    ErrorCode checkTransactionalCommit(MemberClaim claim, List<OffsetCommit> offsets);

    /** Returns NONE if the client may read the group's offsets. */
    default ErrorCode checkFetch(MemberClaim claim) {
        return ErrorCode.NONE;
    }

    /** Returns NONE if offsets may be deleted, except those of topics for which {@link #isSubscribedTo} is true. */
    ErrorCode checkOffsetDelete();

    boolean isSubscribedTo(String topic);

    /** Returns NONE if the group may be deleted, and it then receives no more events. Returns NON_EMPTY_GROUP if it has members. */
    ErrorCode delete();

    /** Ends a group that is replaced, or that this node no longer coordinates. Waiting requests fail with {@code error}. */
    Effects unload(ErrorCode error);
}
