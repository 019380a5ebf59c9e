package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.EffectsBuilder;
import io.rowlock.broker.group.store.Bytes;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.protocol.ErrorCode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides what a request for an assignment means to a group. */
final class SyncProcessor {

    private final ClassicGroupMetadata state;
    private final Rebalance rebalance;

    SyncProcessor(ClassicGroupMetadata state, Rebalance rebalance) {
        this.state = state;
        this.rebalance = rebalance;
    }

    void sync(EffectsBuilder turn, SyncCommand command, Consumer<SyncResult> waiter) {
        ClassicMember member = state.members().get(command.claim().memberId());
        ErrorCode error = check(command);
        if (error != ErrorCode.NONE || member == null) {
            turn.respond(SimpleResponse.sync(waiter, SyncResult.failure(error)));
            return;
        }
        rebalance.onMemberSynced(member);
        if (state.phase() == ClassicGroupState.STABLE) {
            member.respond(turn, SimpleResponse.sync(waiter, state.syncResultFor(member)));
            return;
        }
        member.waitForSync(turn, waiter);
        if (state.isLeader(member)) {
            rebalance.assign(turn, command.assignments());
        }
    }

    /** NONE only for a member of a generation that is complete but for its assignments. */
    private ErrorCode check(SyncCommand command) {
        if (state.phase() == ClassicGroupState.DEAD) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        ErrorCode error = state.validateMember(command.claim());
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (contradicts(command.protocolType(), state.protocolType())
                || contradicts(command.protocol(), state.protocol())) {
            return ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
        }
        if (command.assignments().values().stream().mapToLong(Bytes::length).sum()
                > ClassicGroupMetadata.ASSIGNED_BYTES_MAX) {
            return ErrorCode.UNKNOWN_SERVER_ERROR;
        }
        return state.phase() == ClassicGroupState.PREPARING_REBALANCE
                ? ErrorCode.REBALANCE_IN_PROGRESS
                : ErrorCode.NONE;
    }

    private static boolean contradicts(@Nullable String claimed, @Nullable String actual) {
        return claimed != null && actual != null && !claimed.equals(actual);
    }
}
