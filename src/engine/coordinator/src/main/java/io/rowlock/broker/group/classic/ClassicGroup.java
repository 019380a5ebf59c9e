package io.rowlock.broker.group.classic;

import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a group that uses the classic rebalance protocol, in which the leader computes the assignment.
 */
public final class ClassicGroup implements ClassicProtocol {

    /** The limit on the metadata of all members. */
    public static final long BYTES_MAX = ClassicGroupMetadata.BYTES_MAX;
    /** The limit on the protocols of one member. */
    public static final int PROTOCOLS_MAX = ClassicMember.PROTOCOLS_MAX;

    /** A member's objects and ids, which {@link #bytes} leaves out. */
    private static final long MEMBER_MEMORY_BYTES = 1 << 10;

    private static final String STREAMS_PROTOCOL = "stream";

    private final ClassicGroupMetadata state;
    private final Rebalance rebalance;
    private final JoinProcessor joining;
    private final SyncProcessor syncing;
    private final LeaveProcessor leaving;
    /** A lower bound of the next deadline. Renewing a timeout does not advance it. */
    private long nextDueNanos = Long.MAX_VALUE;

    /** Creates an empty group. */
    public ClassicGroup(String groupId, ClassicGroupSettings settings, RandomSource random) {
        this(GroupSnapshot.empty(groupId), settings, random);
    }

    private ClassicGroup(GroupSnapshot persisted, ClassicGroupSettings settings, RandomSource random) {
        state = new ClassicGroupMetadata(persisted);
        rebalance = new Rebalance(state, settings.initialRebalanceDelay());
        joining = new JoinProcessor(state, rebalance, settings, random);
        syncing = new SyncProcessor(state, rebalance);
        leaving = new LeaveProcessor(state, rebalance);
    }

    /** Restores a persisted group. The members' timeouts restart, and no member has to rejoin. */
    public static ClassicGroup restore(
            GroupSnapshot persisted, ClassicGroupSettings settings, RandomSource random, long nowNanos) {
        ClassicGroup group = new ClassicGroup(persisted, settings, random);
        Effects.Builder effects = new Effects.Builder(nowNanos);
        group.state.members().all().forEach(member -> member.renewSession(effects));
        group.rebalance.resume(effects);
        group.end(effects);
        return group;
    }

    @Override
    public Effects join(JoinCommand command, long nowNanos, Consumer<JoinResult> callback) {
        Effects.Builder effects = new Effects.Builder(nowNanos);
        onRequest(command.memberId());
        joining.join(effects, command, callback);
        return end(effects);
    }

    @Override
    public Effects sync(SyncCommand command, long nowNanos, Consumer<SyncResult> callback) {
        Effects.Builder effects = new Effects.Builder(nowNanos);
        onRequest(command.claim().memberId());
        syncing.sync(effects, command, callback);
        return end(effects);
    }

    @Override
    public Effects heartbeat(MemberClaim claim, long nowNanos, Consumer<ErrorCode> callback) {
        Effects.Builder effects = new Effects.Builder(nowNanos);
        ErrorCode error = state.phase() == ClassicGroupState.DEAD
                ? ErrorCode.COORDINATOR_NOT_AVAILABLE
                : state.validateMember(claim);
        if (error == ErrorCode.NONE) {
            ClassicMember member = state.members().get(claim.memberId());
            if (member != null) {
                member.onHeartbeat(nowNanos);
            }
            renewSession(effects, claim);
            if (state.phase() == ClassicGroupState.PREPARING_REBALANCE) {
                error = ErrorCode.REBALANCE_IN_PROGRESS;
            }
        }
        effects.respond(new SimpleResponse<>(callback, error, true, rejection -> rejection));
        return end(effects);
    }

    @Override
    public Effects leave(List<LeavingMember> members, long nowNanos, Consumer<LeaveResult> callback) {
        Effects.Builder effects = new Effects.Builder(nowNanos);
        leaving.leave(effects, members, callback);
        return end(effects);
    }

    /** Kafka Streams stops without leaving, so that a restart moves no state. Other protocols, such as Connect's, have their own rules. */
    @Override
    public Effects onDisconnected(String memberId, long nowNanos) {
        ClassicMember member = state.members().get(memberId);
        if (member == null
                || member.instanceId() != null
                || !usesConsumerProtocol()
                || member.protocols().stream().anyMatch(each -> each.name().equals(STREAMS_PROTOCOL))) {
            return Effects.NONE;
        }
        Effects.Builder effects = new Effects.Builder(nowNanos);
        member.onDisconnected(effects);
        return end(effects);
    }

    @Override
    public Effects onTimer(long nowNanos) {
        if (nowNanos < nextDueNanos) {
            return Effects.NONE;
        }
        Effects.Builder effects = new Effects.Builder(nowNanos);
        leaving.expire(effects);
        rebalance.onTimer(effects);
        nextDueNanos = firstDueNanos();
        return end(effects);
    }

    /** Computes the earliest deadline of a group that is not dead. */
    long firstDueNanos() {
        long members = Math.min(state.pending().nextDueNanos(), state.members().nextDueNanos());
        return Math.min(rebalance.nextDueNanos(), members);
    }

    private Effects end(Effects.Builder effects) {
        nextDueNanos = Math.min(nextDueNanos, effects.earliestDueNanos());
        return effects.build();
    }

    @Override
    public long nextDueNanos() {
        return nextDueNanos;
    }

    /** Also renews the member's session. */
    @Override
    public ErrorCode checkCommit(MemberClaim claim, List<OffsetCommit> offsets, long nowNanos) {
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
        Effects.Builder effects = new Effects.Builder(nowNanos);
        renewSession(effects, claim);
        end(effects);
        return ErrorCode.NONE;
    }

    @Override
    public ErrorCode checkTransactionalCommit(MemberClaim claim, List<OffsetCommit> offsets) {
        if (state.phase() == ClassicGroupState.DEAD) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        return claim.isAnonymous() || (claim.generation() < 0 && isEmpty())
                ? ErrorCode.NONE
                : state.validateMember(claim);
    }

    private void onRequest(String memberId) {
        ClassicMember member = state.members().get(memberId);
        if (member != null) {
            member.onRequest();
        }
    }

    private void renewSession(Effects.Builder effects, MemberClaim claim) {
        onRequest(claim.memberId());
        ClassicMember member = state.members().get(claim.memberId());
        if (member != null && !member.isNew()) {
            member.renewSession(effects);
        }
    }

    @Override
    public ErrorCode checkOffsetDelete() {
        return switch (state.phase()) {
            case DEAD -> ErrorCode.GROUP_ID_NOT_FOUND;
            case EMPTY -> ErrorCode.NONE;
            case PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE ->
                usesConsumerProtocol() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
        };
    }

    @Override
    public ErrorCode delete() {
        return switch (state.phase()) {
            case DEAD -> ErrorCode.GROUP_ID_NOT_FOUND;
            case EMPTY -> {
                transitionToDead(new Effects.Builder(0));
                yield ErrorCode.NONE;
            }
            case PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE -> ErrorCode.NON_EMPTY_GROUP;
        };
    }

    @Override
    public Effects unload(ErrorCode error) {
        Effects.Builder effects = new Effects.Builder(0);
        for (ClassicMember member : state.members().all()) {
            state.members().completeJoin(effects, member, JoinResult.failure(error, member.id()));
            member.completeSync(effects, SyncResult.failure(error));
        }
        transitionToDead(effects);
        return new Effects(false, effects.build().responses());
    }

    private void transitionToDead(Effects.Builder effects) {
        state.transitionTo(effects, ClassicGroupState.DEAD);
        nextDueNanos = Long.MAX_VALUE;
    }

    @Override
    public String groupId() {
        return state.groupId();
    }

    @Override
    public GroupType type() {
        return GroupType.CLASSIC;
    }

    @Override
    public String stateName() {
        return state.phase().displayName();
    }

    @Override
    public boolean isEmpty() {
        return state.phase() == ClassicGroupState.EMPTY;
    }

    @Override
    public int generation() {
        return state.generation();
    }

    public ClassicGroupState phase() {
        return state.phase();
    }

    @Override
    public @Nullable String protocolType() {
        return state.protocolType();
    }

    @Override
    public GroupSnapshot snapshot() {
        return state.snapshot();
    }

    @Override
    public int size() {
        return state.members().size();
    }

    /** Returns the number of members and member protocols that a write of this group contains. */
    @Override
    public int rows() {
        return state.members().size() + state.members().protocols();
    }

    @Override
    public long bytes() {
        return state.members().bytes() + state.members().assignedBytes();
    }

    @Override
    public long memoryBytes() {
        return bytes() + MEMBER_MEMORY_BYTES * (size() + state.pending().size());
    }

    /** Whether a member subscribes to the topic. Also true for consumers whose subscriptions cannot be parsed. */
    @Override
    public boolean isSubscribedTo(String topic) {
        Set<String> topics = state.subscribedTopics();
        return topics == null ? usesConsumerProtocol() : topics.contains(topic);
    }

    private boolean usesConsumerProtocol() {
        return GroupSnapshot.CONSUMER_PROTOCOL_TYPE.equals(state.protocolType());
    }
}
