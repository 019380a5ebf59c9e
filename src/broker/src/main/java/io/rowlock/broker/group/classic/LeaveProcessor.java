package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.EffectsBuilder;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes members out of a group: because they ask for it, because somebody else does, or because they have fallen silent. */
final class LeaveProcessor {

    private static final System.Logger LOG = System.getLogger(LeaveProcessor.class.getName());

    private final ClassicGroupMetadata state;
    private final ClassicMembers members;
    private final Rebalance rebalance;

    LeaveProcessor(ClassicGroupMetadata state, Rebalance rebalance) {
        this.state = state;
        this.members = state.members();
        this.rebalance = rebalance;
    }

    void leave(EffectsBuilder turn, List<LeavingMember> leaving, Consumer<LeaveResult> waiter) {
        if (state.phase() == ClassicGroupState.DEAD) {
            respond(turn, waiter, LeaveResult.failure(ErrorCode.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        int before = members.size();
        List<LeaveResult.MemberResult> left = new ArrayList<>();
        for (LeavingMember one : leaving) {
            left.add(new LeaveResult.MemberResult(one.memberId(), one.instanceId(), leave(turn, one)));
        }
        maybeRebalance(turn, before);
        respond(turn, waiter, new LeaveResult(ErrorCode.NONE, left));
    }

    private ErrorCode leave(EffectsBuilder turn, LeavingMember leaving) {
        if (!leaving.memberId().isEmpty() && state.pending().remove(leaving.memberId())) {
            return ErrorCode.NONE;
        }
        ClassicMember member = find(leaving);
        if (member == null) {
            return leaving.memberId().isEmpty()
                    ? ErrorCode.UNKNOWN_MEMBER_ID
                    : state.validateMember(leaving.memberId(), leaving.instanceId());
        }
        remove(turn, member, leaving.reason() == null ? "without a reason" : leaving.reason());
        return ErrorCode.NONE;
    }

    /** An operator names a static member by its instance id alone. */
    private @Nullable ClassicMember find(LeavingMember leaving) {
        if (leaving.memberId().isEmpty()) {
            return members.byInstanceId(leaving.instanceId());
        }
        return state.validateMember(leaving.memberId(), leaving.instanceId()) == ErrorCode.NONE
                ? members.get(leaving.memberId())
                : null;
    }

    /** Removes whoever has been silent for too long. */
    void expire(EffectsBuilder turn) {
        int before = members.size();
        state.pending().expire(turn.nowNanos());
        for (ClassicMember member : List.copyOf(members.all())) {
            if (member.sessionDeadlineNanos() <= turn.nowNanos()) {
                if (member.isExemptFromExpiry(turn.nowNanos())) {
                    member.renewSession(turn);
                } else {
                    remove(turn, member, "silent for too long");
                }
            }
        }
        maybeRebalance(turn, before);
    }

    private void remove(EffectsBuilder turn, ClassicMember member, String reason) {
        LOG.log(System.Logger.Level.DEBUG, "Group {0} loses member {1}: {2}", state.groupId(), member.id(), reason);
        members.completeJoin(turn, member, JoinResult.failure(ErrorCode.UNKNOWN_MEMBER_ID, ""));
        member.completeSync(turn, SyncResult.failure(ErrorCode.UNKNOWN_MEMBER_ID));
        state.remove(turn, member);
    }

    /** Those who stay share anew; if they are about to, there may be nobody left to wait for. */
    private void maybeRebalance(EffectsBuilder turn, int membersBefore) {
        if (state.phase() == ClassicGroupState.PREPARING_REBALANCE) {
            rebalance.completeIfAllJoined(turn);
        } else if (members.size() < membersBefore) {
            rebalance.begin(turn, "members left");
        }
    }

    private static void respond(EffectsBuilder turn, Consumer<LeaveResult> waiter, LeaveResult answer) {
        boolean turnedDown = answer.members().stream().noneMatch(left -> left.error() == ErrorCode.NONE);
        turn.respond(new SimpleResponse<>(waiter, answer, turnedDown, LeaveResult::failure));
    }
}
