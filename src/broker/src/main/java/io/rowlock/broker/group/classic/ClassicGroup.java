package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.effects.EffectsBuilder;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One group of the classic protocol, whose members assign among themselves: who belongs to it, and which generation it is in. It
 * decides only: nothing here waits, reads a clock or does I/O. Confined to its owner; times are monotonic nanoseconds.
 *
 * <p>Every request is answered by an {@link DeferredResponse} in some event's effects, its own or a later one's.
 */
public final class ClassicGroup {

    private final ClassicGroupMetadata state;
    private final Rebalance rebalance;
    private final JoinProcessor joining;
    private final SyncProcessor syncing;
    private final LeaveProcessor leaving;
    /** Never later than the first thing that is due, often earlier: timeouts that begin again do not move it. */
    private long nextDueNanos = Long.MAX_VALUE;

    /** A group that nobody has joined yet. */
    public ClassicGroup(String groupId, ClassicGroupSettings settings, RandomSource random) {
        this(GroupSnapshot.empty(groupId), settings, random);
    }

    private ClassicGroup(GroupSnapshot kept, ClassicGroupSettings settings, RandomSource random) {
        state = new ClassicGroupMetadata(kept);
        rebalance = new Rebalance(state, settings.initialRebalanceDelay());
        joining = new JoinProcessor(state, rebalance, settings, random);
        syncing = new SyncProcessor(state, rebalance);
        leaving = new LeaveProcessor(state, rebalance);
    }

    /** The group as it was kept. Its members' timeouts begin anew, and none of them has to join again because of it. */
    public static ClassicGroup restore(
            GroupSnapshot kept, ClassicGroupSettings settings, RandomSource random, long nowNanos) {
        ClassicGroup group = new ClassicGroup(kept, settings, random);
        EffectsBuilder turn = new EffectsBuilder(nowNanos);
        group.state.members().all().forEach(member -> member.renewSession(turn));
        group.rebalance.resume(turn);
        group.end(turn);
        return group;
    }

    public Effects join(JoinCommand command, long nowNanos, Consumer<JoinResult> answer) {
        EffectsBuilder turn = new EffectsBuilder(nowNanos);
        joining.join(turn, command, answer);
        return end(turn);
    }

    public Effects sync(SyncCommand command, long nowNanos, Consumer<SyncResult> answer) {
        EffectsBuilder turn = new EffectsBuilder(nowNanos);
        syncing.sync(turn, command, answer);
        return end(turn);
    }

    /** Never waits; its answer tells nothing that has to be kept first. */
    public Effects heartbeat(MemberClaim claim, long nowNanos, Consumer<ErrorCode> answer) {
        EffectsBuilder turn = new EffectsBuilder(nowNanos);
        ErrorCode error = state.phase() == ClassicGroupState.DEAD
                ? ErrorCode.COORDINATOR_NOT_AVAILABLE
                : state.validateMember(claim);
        if (error == ErrorCode.NONE) {
            renewSession(turn, claim);
            if (state.phase() == ClassicGroupState.PREPARING_REBALANCE) {
                error = ErrorCode.REBALANCE_IN_PROGRESS;
            }
        }
        turn.respond(new SimpleResponse<>(answer, error, true, refusal -> refusal));
        return end(turn);
    }

    public Effects leave(List<LeavingMember> members, long nowNanos, Consumer<LeaveResult> answer) {
        EffectsBuilder turn = new EffectsBuilder(nowNanos);
        leaving.leave(turn, members, answer);
        return end(turn);
    }

    /** Does what is due. Harmless if nothing is. */
    public Effects onTimer(long nowNanos) {
        if (nowNanos < nextDueNanos) {
            return Effects.NONE;
        }
        EffectsBuilder turn = new EffectsBuilder(nowNanos);
        leaving.expire(turn);
        rebalance.onTimer(turn);
        nextDueNanos = firstDueNanos();
        return end(turn);
    }

    /** When the first thing is due, as long as the group lives. */
    long firstDueNanos() {
        long members = Math.min(state.pending().nextDueNanos(), state.members().nextDueNanos());
        return Math.min(rebalance.nextDueNanos(), members);
    }

    private Effects end(EffectsBuilder turn) {
        nextDueNanos = Math.min(nextDueNanos, turn.earliestDueNanos());
        return turn.build();
    }

    /** When to call {@link #onTimer}, or {@link Long#MAX_VALUE}. Only an event moves it to an earlier time. */
    public long nextDueNanos() {
        return nextDueNanos;
    }

    /**
     * NONE if such a client may commit offsets; the member then shows that it lives. Who is no member may commit only if the
     * group has none.
     */
    public ErrorCode checkCommit(MemberClaim claim, long nowNanos) {
        if (state.phase() == ClassicGroupState.DEAD) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        if (claim.generation() < 0 && state.phase() == ClassicGroupState.EMPTY) {
            return ErrorCode.NONE;
        }
        ErrorCode error = state.validateMember(claim);
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (state.phase() == ClassicGroupState.COMPLETING_REBALANCE) {
            return ErrorCode.REBALANCE_IN_PROGRESS;
        }
        EffectsBuilder turn = new EffectsBuilder(nowNanos);
        renewSession(turn, claim);
        end(turn);
        return ErrorCode.NONE;
    }

    private void renewSession(EffectsBuilder turn, MemberClaim claim) {
        ClassicMember member = state.members().get(claim.memberId());
        if (member != null && !member.isNew()) {
            member.renewSession(turn);
        }
    }

    /** NONE if offsets may be deleted, but for those of topics that {@link #isSubscribedTo} names. */
    public ErrorCode checkOffsetDelete() {
        return switch (state.phase()) {
            case DEAD -> ErrorCode.GROUP_ID_NOT_FOUND;
            case EMPTY -> ErrorCode.NONE;
            case PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE ->
                usesConsumerProtocol() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
        };
    }

    /** Ends the group for ever and returns NONE, unless it has members: then NON_EMPTY_GROUP. */
    public ErrorCode delete() {
        return switch (state.phase()) {
            case DEAD -> ErrorCode.GROUP_ID_NOT_FOUND;
            case EMPTY -> {
                transitionToDead(new EffectsBuilder(0));
                yield ErrorCode.NONE;
            }
            case PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE -> ErrorCode.NON_EMPTY_GROUP;
        };
    }

    /** Ends the group here, because it is no longer this node's: whoever waits is told {@code error}. Nothing is to be kept. */
    public Effects unload(ErrorCode error) {
        EffectsBuilder turn = new EffectsBuilder(0);
        for (ClassicMember member : state.members().all()) {
            state.members().completeJoin(turn, member, JoinResult.failure(error, member.id()));
            member.completeSync(turn, SyncResult.failure(error));
        }
        transitionToDead(turn);
        return new Effects(false, turn.build().responses());
    }

    private void transitionToDead(EffectsBuilder turn) {
        state.transitionTo(turn, ClassicGroupState.DEAD);
        nextDueNanos = Long.MAX_VALUE;
    }

    public String groupId() {
        return state.groupId();
    }

    public int generation() {
        return state.generation();
    }

    public ClassicGroupState phase() {
        return state.phase();
    }

    /** As in {@link GroupSnapshot}. */
    public @Nullable String protocolType() {
        return state.protocolType();
    }

    /** The group as it is now. */
    public GroupSnapshot snapshot() {
        return state.snapshot();
    }

    /** How many members it has. */
    public int size() {
        return state.members().size();
    }

    /** How many things have to be written to keep it: members, and their protocols. */
    public int rows() {
        return state.members().size() + state.members().protocols();
    }

    /** Roughly how many bytes have to be written to keep it. */
    public long bytes() {
        return state.members().bytes() + state.members().assignedBytes();
    }

    /** Whether members consume the topic; true if they are consumers of something that cannot be told. */
    public boolean isSubscribedTo(String topic) {
        Set<String> topics = state.subscribedTopics();
        return topics == null ? usesConsumerProtocol() : topics.contains(topic);
    }

    private boolean usesConsumerProtocol() {
        return GroupSnapshot.CONSUMER_PROTOCOL_TYPE.equals(state.protocolType());
    }
}
