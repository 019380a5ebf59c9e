package io.rowlock.broker.group.classic;

import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles JoinGroup for one group: adds a member, rejoins or replaces one, or rejects the request. */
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

    void join(Effects.Builder effects, JoinCommand command, Consumer<JoinResult> callback) {
        if (!settings.allowsSessionTimeout(command.sessionTimeoutMs())) {
            reject(effects, callback, ErrorCode.INVALID_SESSION_TIMEOUT, command.memberId());
            return;
        }
        if (!hasRoomFor(command)) {
            evict(effects, command);
            reject(effects, callback, ErrorCode.GROUP_MAX_SIZE_REACHED, "");
            return;
        }
        ErrorCode error = check(command);
        if (error != ErrorCode.NONE) {
            reject(effects, callback, error, command.memberId());
        } else if (command.memberId().isEmpty()) {
            joinUnknown(effects, command, callback);
        } else {
            ClassicMember member = members.get(command.memberId());
            if (member == null) {
                add(effects, command.memberId(), command, callback);
            } else {
                rejoin(effects, member, command, callback);
            }
        }
    }

    private ErrorCode check(JoinCommand command) {
        if (state.phase() == ClassicGroupState.DEAD) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        // Also returned for oversized member metadata: all clients know this error here and do not retry.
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

    /** Whether the client returns with the member id that it was given. Only dynamic members can be pending. */
    private boolean isPendingMember(JoinCommand command) {
        return command.instanceId() == null && state.pending().contains(command.memberId());
    }

    /**
     * Whether {@code group.max.size} admits the member. During a rebalance only the members that have rejoined count,
     * so an oversized group keeps the first to arrive.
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

    private void evict(Effects.Builder effects, JoinCommand command) {
        ClassicMember member = members.get(command.memberId());
        if (member != null) {
            state.remove(effects, member);
        }
        state.pending().remove(command.memberId());
        rebalance.completeIfAllJoined(effects);
    }

    private void joinUnknown(Effects.Builder effects, JoinCommand command, Consumer<JoinResult> callback) {
        ClassicMember predecessor = members.byInstanceId(command.instanceId());
        if (predecessor != null) {
            replaceStaticMember(effects, predecessor, command, callback);
        } else if (command.instanceId() == null && command.knownMemberIdRequired()) {
            addPendingMember(effects, command, callback);
        } else {
            add(effects, newMemberId(command), command, callback);
        }
    }

    /**
     * Assigns a member id. Pending members count towards the size limit until they join or expire, so the error is
     * retriable.
     */
    private void addPendingMember(Effects.Builder effects, JoinCommand command, Consumer<JoinResult> callback) {
        int pending = state.pending().size();
        int members =
                state.phase() == ClassicGroupState.PREPARING_REBALANCE ? this.members.joining() : this.members.size();
        if (pending >= PendingMembers.SIZE_MAX || (long) members + pending >= settings.sizeMax()) {
            reject(effects, callback, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "");
        } else {
            state.pending().add(effects, newMemberId(command), command.sessionTimeoutMs(), callback);
        }
    }

    private String newMemberId(JoinCommand command) {
        String name = command.instanceId() == null ? command.clientId() : command.instanceId();
        return name + "-" + random.uuid();
    }

    private void add(Effects.Builder effects, String memberId, JoinCommand command, Consumer<JoinResult> callback) {
        state.pending().remove(memberId);
        ClassicMember member = new ClassicMember(memberId, command);
        state.add(member, command.protocolType());
        member.beginFirstJoin(effects);
        members.waitForJoin(effects, member, callback);
        rebalance.onMemberAdded();
        rebalance.beginOrComplete(effects, rebalanceReason("member " + memberId + " joined", command));
    }

    private void rejoin(
            Effects.Builder effects, ClassicMember member, JoinCommand command, Consumer<JoinResult> callback) {
        boolean same = member.protocols().equals(command.protocols());
        boolean joinsAnew = switch (state.phase()) {
            case PREPARING_REBALANCE -> true;
            // The member may have missed the response. If it is the leader, its assignment is still to come.
            case COMPLETING_REBALANCE -> !same;
            // The leader rejoins to trigger a rebalance when the resources to assign have changed.
            case STABLE -> !same || state.isLeader(member);
            case EMPTY, DEAD ->
                throw new IllegalStateException("A group cannot have members in state " + state.phase());
        };
        if (joinsAnew) {
            members.update(member, command);
            if (!member.isNew()) {
                member.renewSession(effects);
            }
            members.waitForJoin(effects, member, callback);
            rebalance.beginOrComplete(effects, rebalanceReason("member " + member.id() + " rejoined", command));
        } else {
            effects.requireCurrentCoordinator();
            member.respond(effects, SimpleResponse.join(callback, state.joinResultFor(member)));
        }
    }

    /**
     * Replaces a static member that restarted and lost its member id (KIP-345). It gets a new id and inherits the
     * assignment. A stable group does not rebalance unless the selected protocol or the member's topics change.
     */
    private void replaceStaticMember(
            Effects.Builder effects, ClassicMember predecessor, JoinCommand command, Consumer<JoinResult> callback) {
        fence(effects, predecessor);
        String leaderBefore = state.leader() == null ? "" : state.leader();
        ClassicMember successor = new ClassicMember(newMemberId(command), command);
        successor.inheritFrom(predecessor);
        state.replace(effects, predecessor, successor);
        successor.renewSession(effects);
        if (state.phase() == ClassicGroupState.STABLE
                && members.selectProtocol().equals(state.protocol())
                && Objects.equals(state.topicsOf(predecessor), state.topicsOf(successor))) {
            JoinResult result = unchangedGeneration(successor, leaderBefore, command.canSkipAssignment());
            successor.respond(effects, SimpleResponse.join(callback, result));
        } else {
            members.waitForJoin(effects, successor, callback);
            rebalance.beginOrComplete(
                    effects,
                    rebalanceReason("member " + predecessor.id() + " was replaced by " + successor.id(), command));
        }
    }

    private void fence(Effects.Builder effects, ClassicMember predecessor) {
        members.completeJoin(effects, predecessor, JoinResult.failure(ErrorCode.FENCED_INSTANCE_ID, predecessor.id()));
        predecessor.completeSync(effects, SyncResult.failure(ErrorCode.FENCED_INSTANCE_ID));
    }

    /**
     * Builds a result that keeps the leader from assigning again. A leader without KIP-814 sees its former id as the
     * leader's, and so acts as a follower.
     */
    private JoinResult unchangedGeneration(ClassicMember successor, String leaderBefore, boolean canSkipAssignment) {
        JoinResult result = state.joinResultFor(successor);
        boolean leads = state.isLeader(successor);
        return new JoinResult(
                result.error(),
                result.memberId(),
                result.generation(),
                result.protocolType(),
                result.protocol(),
                canSkipAssignment ? result.leader() : leaderBefore,
                canSkipAssignment && leads,
                canSkipAssignment ? result.members() : List.of());
    }

    private static String rebalanceReason(String what, JoinCommand command) {
        return command.reason() == null ? what : what + ": " + command.reason();
    }

    private static void reject(
            Effects.Builder effects, Consumer<JoinResult> callback, ErrorCode error, String memberId) {
        effects.respond(SimpleResponse.join(callback, JoinResult.failure(error, memberId)));
    }
}
