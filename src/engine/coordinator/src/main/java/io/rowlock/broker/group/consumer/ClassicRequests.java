package io.rowlock.broker.group.consumer;

import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.classic.ClassicGroupSettings;
import io.rowlock.broker.group.classic.JoinCommand;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.classic.LeaveResult;
import io.rowlock.broker.group.classic.LeavingMember;
import io.rowlock.broker.group.classic.SimpleResponse;
import io.rowlock.broker.group.classic.SyncCommand;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ConsumerProtocolSubscription;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Serves the classic protocol in a consumer group. A member's generation is its epoch, JoinGroup reconciles it, and
 * SyncGroup returns its partitions. No member is the leader.
 */
final class ClassicRequests {

    private final ConsumerGroup group;
    private final ClassicGroupSettings settings;

    ClassicRequests(ConsumerGroup group, ClassicGroupSettings settings) {
        this.group = group;
        this.settings = settings;
    }

    void join(Effects.Builder effects, JoinCommand command, Consumer<JoinResult> callback) {
        if (!settings.allowsSessionTimeout(command.sessionTimeoutMs())) {
            throw new GroupException(ErrorCode.INVALID_SESSION_TIMEOUT);
        }
        ConsumerProtocolSubscription subscription =
                isCompatible(command) ? EmbeddedProtocol.subscription(command.protocols()) : null;
        if (subscription == null) {
            throw new GroupException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        }
        boolean unknown = command.memberId().isEmpty();
        String id = unknown ? group.newMemberId() : command.memberId();
        if (unknown && command.instanceId() == null && command.knownMemberIdRequired()) {
            effects.respond(SimpleResponse.join(callback, JoinResult.failure(ErrorCode.MEMBER_ID_REQUIRED, id)));
            return;
        }
        MemberMetadata metadata = EmbeddedProtocol.metadata(
                new MemberSnapshot(
                        id,
                        command.instanceId(),
                        command.clientId(),
                        command.clientHost(),
                        command.sessionTimeoutMs(),
                        command.rebalanceTimeoutMs(),
                        command.protocols(),
                        Bytes.EMPTY),
                subscription);
        EpochMember member;
        if (unknown || command.instanceId() == null) {
            member = group.membership().join(effects, metadata);
        } else {
            member = group.members().get(id, command.instanceId());
            group.membership().update(effects, member, metadata);
            effects.requireCurrentCoordinator();
        }
        group.membership().reconcile(effects, member, EmbeddedProtocol.owned(subscription));
        // It now limits the time until SyncGroup.
        member.cancelRebalanceTimeout();
        member.startRebalanceTimeout(effects);
        JoinResult result = new JoinResult(
                ErrorCode.NONE,
                id,
                member.epoch(),
                GroupSnapshot.CONSUMER_PROTOCOL_TYPE,
                protocolOf(member),
                "",
                false,
                List.of());
        member.respond(effects, callback, result, error -> JoinResult.failure(error, command.memberId()));
    }

    /** The classic members need a protocol in common, because the group may convert back. */
    private boolean isCompatible(JoinCommand command) {
        GroupSettings.Consumer policy = group.consumerSettings();
        return (policy.upgradeAllowed() || policy.downgradeAllowed())
                && command.protocolType().equals(GroupSnapshot.CONSUMER_PROTOCOL_TYPE)
                && command.protocols().size() <= ClassicGroup.PROTOCOLS_MAX
                && Migration.commonProtocol(command.protocols(), group.members().snapshots()) != null;
    }

    void sync(Effects.Builder effects, SyncCommand command, Consumer<SyncResult> callback) {
        EpochMember member = classicMember(command.claim());
        String protocol = protocolOf(member);
        if ((command.protocolType() != null && !command.protocolType().equals(GroupSnapshot.CONSUMER_PROTOCOL_TYPE))
                || (command.protocol() != null && !command.protocol().equals(protocol))) {
            throw new GroupException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        }
        if (member.epoch() < group.assignmentEpoch()
                && member.current().revoking().isEmpty()) {
            throw new GroupException(ErrorCode.REBALANCE_IN_PROGRESS);
        }
        member.cancelRebalanceTimeout();
        Bytes assignment = EmbeddedProtocol.assignment(member.snapshot());
        member.respond(
                effects,
                callback,
                new SyncResult(ErrorCode.NONE, GroupSnapshot.CONSUMER_PROTOCOL_TYPE, protocol, assignment),
                SyncResult::failure);
    }

    void heartbeat(Effects.Builder effects, MemberClaim claim, Consumer<ErrorCode> callback) {
        EpochMember member = classicMember(claim);
        member.renewSession(effects);
        boolean rejoin = member.epoch() < group.assignmentEpoch()
                || !member.current().revoking().isEmpty()
                || canTakePartitions(member);
        if (rejoin) {
            member.startRebalanceTimeout(effects);
        }
        effects.respond(new SimpleResponse<>(
                callback, rejoin ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE, true, error -> error));
    }

    /** An eager member stops consuming when it rejoins, so it waits until all its partitions are free. */
    private boolean canTakePartitions(EpochMember member) {
        return member.current().awaitsPartitions()
                && member.snapshot().target().stream()
                        .noneMatch(partition -> group.members().isHeldByOther(member, partition));
    }

    /** Also removes members of the consumer protocol, for {@code Admin.removeMembersFromConsumerGroup}. */
    void leave(Effects.Builder effects, List<LeavingMember> leaving, Consumer<LeaveResult> callback) {
        List<LeaveResult.MemberResult> results = new ArrayList<>();
        for (LeavingMember each : leaving) {
            results.add(new LeaveResult.MemberResult(each.memberId(), each.instanceId(), leave(effects, each)));
        }
        effects.respond(
                new SimpleResponse<>(callback, new LeaveResult(ErrorCode.NONE, results), false, LeaveResult::failure));
    }

    private ErrorCode leave(Effects.Builder effects, LeavingMember leaving) {
        EpochMember member = leaving.instanceId() == null
                ? group.members().find(leaving.memberId())
                : group.members().findStatic(leaving.instanceId());
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        if (!leaving.memberId().isEmpty() && !leaving.memberId().equals(member.id())) {
            return ErrorCode.FENCED_INSTANCE_ID;
        }
        group.membership().remove(effects, member);
        return ErrorCode.NONE;
    }

    private EpochMember classicMember(MemberClaim claim) {
        EpochMember member = group.members().get(claim.memberId(), claim.instanceId());
        if (!member.metadata().isClassic()) {
            throw new GroupException(ErrorCode.UNKNOWN_MEMBER_ID);
        }
        if (member.epoch() != claim.generation()) {
            throw new GroupException(ErrorCode.ILLEGAL_GENERATION);
        }
        return member;
    }

    private static String protocolOf(EpochMember member) {
        return member.metadata().classicProtocols().get(0).name();
    }
}
