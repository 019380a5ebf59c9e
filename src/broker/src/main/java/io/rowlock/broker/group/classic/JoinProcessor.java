package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.EffectsBuilder;
import io.rowlock.broker.group.queue.OperationQueue;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides what a request to join means to a group: whether it brings a member, brings one back, or is turned away. */
final class JoinProcessor {

    private final ClassicGroupMetadata state;
    private final ClassicMembers members;
    private final Rebalance rebalance;
    private final ClassicGroupSettings settings;
    private final RandomSource random;

    JoinProcessor(ClassicGroupMetadata state, Rebalance rebalance, ClassicGroupSettings settings, RandomSource random) {
        this.state = state;
        this.members = state.members();
        this.rebalance = rebalance;
        this.settings = settings;
        this.random = random;
    }

    void join(EffectsBuilder turn, JoinCommand command, Consumer<JoinResult> waiter) {
        if (!settings.allowsSessionTimeout(command.sessionTimeoutMs())) {
            reject(turn, waiter, ErrorCode.INVALID_SESSION_TIMEOUT, command.memberId());
            return;
        }
        if (!hasRoomFor(command)) {
            evict(turn, command);
            reject(turn, waiter, ErrorCode.GROUP_MAX_SIZE_REACHED, "");
            return;
        }
        ErrorCode error = check(command);
        if (error != ErrorCode.NONE) {
            reject(turn, waiter, error, command.memberId());
        } else if (command.memberId().isEmpty()) {
            joinUnknown(turn, command, waiter);
        } else {
            ClassicMember member = members.get(command.memberId());
            if (member == null) {
                add(turn, command.memberId(), command, waiter);
            } else {
                rejoin(turn, member, command, waiter);
            }
        }
    }

    private ErrorCode check(JoinCommand command) {
        if (state.phase() == ClassicGroupState.DEAD) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        // Of a member that says too much, too: every version of every client knows this error here, and does not ask
        // again.
        if (!ClassicMember.isMetadataWithinLimit(command.protocols())
                || !state.supportsProtocols(command.protocolType(), command.protocols())) {
            return ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
        }
        if (!fitsByteLimit(command)) {
            return ErrorCode.GROUP_MAX_SIZE_REACHED;
        }
        if (command.memberId().isEmpty() || isPendingMember(command)) {
            return ErrorCode.NONE;
        }
        return state.validateMember(command.memberId(), command.instanceId());
    }

    private boolean fitsByteLimit(JoinCommand command) {
        ClassicMember present = existingMember(command);
        long others = members.bytes() - (present == null ? 0 : present.bytes());
        return others + ClassicMember.bytes(command.protocols()) <= ClassicGroupMetadata.BYTES_MAX;
    }

    /** Whether it comes back with the id it was given; only dynamic members are invited. */
    private boolean isPendingMember(JoinCommand command) {
        return command.instanceId() == null && state.pending().contains(command.memberId());
    }

    /**
     * Whether the group is small enough. While members are joining those count that have, not those that were: so a group that
     * has become too large keeps whoever comes first.
     */
    private boolean hasRoomFor(JoinCommand command) {
        ClassicMember present = existingMember(command);
        return switch (state.phase()) {
            case EMPTY, DEAD -> true;
            case PREPARING_REBALANCE ->
                (present != null && present.isJoining()) || members.joining() < settings.sizeMax();
            case COMPLETING_REBALANCE, STABLE -> present != null || members.size() < settings.sizeMax();
        };
    }

    private @Nullable ClassicMember existingMember(JoinCommand command) {
        return command.memberId().isEmpty()
                ? members.byInstanceId(command.instanceId())
                : members.get(command.memberId());
    }

    private void evict(EffectsBuilder turn, JoinCommand command) {
        ClassicMember member = members.get(command.memberId());
        if (member != null) {
            state.remove(turn, member);
        }
        state.pending().remove(command.memberId());
        rebalance.completeIfAllJoined(turn);
    }

    private void joinUnknown(EffectsBuilder turn, JoinCommand command, Consumer<JoinResult> waiter) {
        ClassicMember predecessor = members.byInstanceId(command.instanceId());
        if (predecessor != null) {
            replaceStaticMember(turn, predecessor, command, waiter);
        } else if (command.instanceId() == null && command.knownMemberIdRequired()) {
            addPendingMember(turn, command, waiter);
        } else {
            add(turn, newMemberId(command), command, waiter);
        }
    }

    /** Those who were invited before may all come; if they do not, there is room again soon. */
    private void addPendingMember(EffectsBuilder turn, JoinCommand command, Consumer<JoinResult> waiter) {
        int invited = state.pending().size();
        int members =
                state.phase() == ClassicGroupState.PREPARING_REBALANCE ? this.members.joining() : this.members.size();
        if (invited >= PendingMembers.SIZE_MAX || (long) members + invited >= settings.sizeMax()) {
            reject(turn, waiter, OperationQueue.TRY_AGAIN, "");
        } else {
            state.pending().add(turn, newMemberId(command), command.sessionTimeoutMs(), waiter);
        }
    }

    private String newMemberId(JoinCommand command) {
        String name = command.instanceId() == null ? command.clientId() : command.instanceId();
        return name + "-" + random.uuid();
    }

    private void add(EffectsBuilder turn, String memberId, JoinCommand command, Consumer<JoinResult> waiter) {
        state.pending().remove(memberId);
        ClassicMember member = new ClassicMember(memberId, command);
        state.add(member, command.protocolType());
        member.beginFirstJoin(turn);
        members.waitForJoin(turn, member, waiter);
        rebalance.onMemberAdded();
        rebalance.beginOrComplete(turn, rebalanceReason("member " + memberId + " is new", command));
    }

    private void rejoin(EffectsBuilder turn, ClassicMember member, JoinCommand command, Consumer<JoinResult> waiter) {
        boolean same = member.protocols().equals(command.protocols());
        boolean joinsAnew = switch (state.phase()) {
            case PREPARING_REBALANCE -> true;
            // It may not have got the answer; if it is the leader, its share is yet to come.
            case COMPLETING_REBALANCE -> !same;
            // The leader asks for a rebalance in this way when what is to be assigned has changed.
            case STABLE -> !same || state.isLeader(member);
            case EMPTY, DEAD -> throw new IllegalStateException("There are no members in " + state.phase());
        };
        if (joinsAnew) {
            members.update(member, command);
            if (!member.isNew()) {
                member.renewSession(turn);
            }
            members.waitForJoin(turn, member, waiter);
            rebalance.beginOrComplete(turn, rebalanceReason("member " + member.id() + " joins again", command));
        } else {
            member.respond(turn, SimpleResponse.join(waiter, state.joinResultFor(member)));
        }
    }

    /**
     * A static member has come back without its member id, after a restart: it gets a new id and whatever it had (KIP-345). As
     * long as nothing else changes, nobody else has to notice.
     */
    private void replaceStaticMember(
            EffectsBuilder turn, ClassicMember predecessor, JoinCommand command, Consumer<JoinResult> waiter) {
        fence(turn, predecessor);
        String leaderBefore = state.leader() == null ? "" : state.leader();
        ClassicMember successor = new ClassicMember(newMemberId(command), command);
        successor.inheritFrom(predecessor);
        state.replace(turn, predecessor, successor);
        successor.renewSession(turn);
        if (state.phase() == ClassicGroupState.STABLE
                && members.selectProtocol().equals(state.protocol())) {
            state.updateSubscribedTopics();
            JoinResult answer = unchangedGeneration(successor, leaderBefore, command.canSkipAssignment());
            successor.respond(turn, SimpleResponse.join(waiter, answer));
        } else {
            members.waitForJoin(turn, successor, waiter);
            rebalance.beginOrComplete(
                    turn,
                    rebalanceReason("member " + predecessor.id() + " was replaced by " + successor.id(), command));
        }
    }

    private void fence(EffectsBuilder turn, ClassicMember predecessor) {
        members.completeJoin(turn, predecessor, JoinResult.failure(ErrorCode.FENCED_INSTANCE_ID, predecessor.id()));
        predecessor.completeSync(turn, SyncResult.failure(ErrorCode.FENCED_INSTANCE_ID));
    }

    /**
     * The leader must not assign again. One that cannot be told so (before KIP-814) is kept from it by naming its former id as
     * the leader's.
     */
    private JoinResult unchangedGeneration(ClassicMember successor, String leaderBefore, boolean canSkipAssignment) {
        JoinResult answer = state.joinResultFor(successor);
        boolean leads = state.isLeader(successor);
        return new JoinResult(
                answer.error(),
                answer.memberId(),
                answer.generation(),
                answer.protocolType(),
                answer.protocol(),
                canSkipAssignment ? answer.leader() : leaderBefore,
                canSkipAssignment && leads,
                canSkipAssignment ? answer.members() : List.of());
    }

    private static String rebalanceReason(String what, JoinCommand command) {
        return command.reason() == null ? what : what + ": " + command.reason();
    }

    private static void reject(EffectsBuilder turn, Consumer<JoinResult> waiter, ErrorCode error, String memberId) {
        turn.respond(SimpleResponse.join(waiter, JoinResult.failure(error, memberId)));
    }
}
