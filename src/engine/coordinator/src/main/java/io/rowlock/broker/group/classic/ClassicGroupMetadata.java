package io.rowlock.broker.group.classic;

import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The members, state and generation of a classic group, with the checks that requests share. {@link Rebalance} drives
 * its state transitions.
 */
final class ClassicGroupMetadata {

    /**
     * The limit on the sum of {@link ClassicMember#bytes()}. A group is written in one statement, and a slow statement
     * delays the other groups of its shard.
     */
    static final long BYTES_MAX = 16L << 20;

    /** The limit on the total size of the assignments, which arrive in one request. */
    static final long ASSIGNED_BYTES_MAX = 4L << 20;

    private final String groupId;
    private final ClassicMembers members = new ClassicMembers();
    private final PendingMembers pending = new PendingMembers();
    private ClassicGroupState phase;
    private int generation;
    private @Nullable String protocolType;
    private @Nullable String protocol;
    private @Nullable String leader;
    private @Nullable Set<String> subscribedTopics;
    /**
     * The member list of this generation, built on first use. The responses share it, because many of them may wait for
     * the store.
     */
    private @Nullable List<JoinResult.JoinedMember> joinedMembers;

    ClassicGroupMetadata(GroupSnapshot persisted) {
        groupId = persisted.groupId();
        phase = persisted.phase();
        generation = persisted.generation();
        protocolType = persisted.protocolType();
        protocol = persisted.protocol();
        leader = persisted.leader();
        subscribedTopics = persisted.subscribedTopics();
        persisted.members().forEach(member -> members.add(new ClassicMember(member)));
    }

    GroupSnapshot snapshot() {
        List<MemberSnapshot> all =
                members.all().stream().map(ClassicMember::snapshot).toList();
        return new GroupSnapshot(groupId, phase, protocolType, generation, protocol, leader, subscribedTopics, all);
    }

    String groupId() {
        return groupId;
    }

    ClassicMembers members() {
        return members;
    }

    PendingMembers pending() {
        return pending;
    }

    ClassicGroupState phase() {
        return phase;
    }

    /** Changes the state. Each state is persisted before a client sees it. */
    void transitionTo(Effects.Builder effects, ClassicGroupState next) {
        phase = next;
        effects.requireWrite();
    }

    int generation() {
        return generation;
    }

    @Nullable
    String protocolType() {
        return protocolType;
    }

    @Nullable
    String protocol() {
        return protocol;
    }

    @Nullable
    String leader() {
        return leader;
    }

    @Nullable
    Set<String> subscribedTopics() {
        return subscribedTopics;
    }

    boolean isLeader(ClassicMember member) {
        return member.id().equals(leader);
    }

    /** Whether a member with this protocol type and these protocols is compatible with the other members. */
    boolean supportsProtocols(String type, List<JoinProtocol> protocols) {
        if (phase == ClassicGroupState.EMPTY) {
            return !type.isEmpty() && !protocols.isEmpty();
        }
        return type.equals(protocolType) && protocols.stream().anyMatch(own -> members.allSupport(own.name()));
    }

    /** Returns NONE for a known member, and FENCED_INSTANCE_ID if another member now has its instance id. */
    ErrorCode validateMember(String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            ClassicMember current = members.byInstanceId(instanceId);
            if (current != null && !current.id().equals(memberId)) {
                return ErrorCode.FENCED_INSTANCE_ID;
            }
            if (current == null) {
                return ErrorCode.UNKNOWN_MEMBER_ID;
            }
        }
        return members.get(memberId) == null ? ErrorCode.UNKNOWN_MEMBER_ID : ErrorCode.NONE;
    }

    /** Like {@link #validateMember(String, String)}, and returns ILLEGAL_GENERATION if the generation differs. */
    ErrorCode validateMember(MemberClaim claim) {
        ErrorCode error = validateMember(claim.memberId(), claim.instanceId());
        return error == ErrorCode.NONE && claim.generation() != generation ? ErrorCode.ILLEGAL_GENERATION : error;
    }

    void add(ClassicMember member, String type) {
        if (members.isEmpty()) {
            protocolType = type;
        }
        if (leader == null) {
            leader = member.id();
        }
        members.add(member);
    }

    void remove(Effects.Builder effects, ClassicMember member) {
        members.remove(member);
        effects.requireWrite();
        if (isLeader(member)) {
            leader = members.all().stream().map(ClassicMember::id).findFirst().orElse(null);
        }
    }

    void replace(Effects.Builder effects, ClassicMember predecessor, ClassicMember successor) {
        boolean leads = isLeader(predecessor);
        members.replace(predecessor, successor);
        joinedMembers = null;
        if (leads) {
            leader = successor.id();
        }
        effects.requireWrite();
    }

    /** Elects a new leader among the joined members, unless the current leader has joined. */
    void maybeElectJoinedLeader() {
        ClassicMember current = leader == null ? null : members.get(leader);
        if (current == null || !current.isJoining()) {
            leader = members.all().stream()
                    .filter(ClassicMember::isJoining)
                    .map(ClassicMember::id)
                    .findFirst()
                    .orElse(null);
        }
    }

    void initNextGeneration() {
        generation++;
        joinedMembers = null;
        protocol = members.isEmpty() ? null : members.selectProtocol();
        updateSubscribedTopics();
    }

    private void updateSubscribedTopics() {
        subscribedTopics = SubscriptionParser.subscribedTopics(protocolType, protocol, members.all());
    }

    /** Null if the member is no consumer, or its subscription is malformed. It must support the selected protocol. */
    @Nullable
    Set<String> topicsOf(ClassicMember member) {
        return SubscriptionParser.subscribedTopics(protocolType, protocol, List.of(member));
    }

    /** Returns the JoinGroup result for a member of this generation. Only the leader receives the member list. */
    JoinResult joinResultFor(ClassicMember member) {
        boolean leads = isLeader(member);
        return new JoinResult(
                ErrorCode.NONE,
                member.id(),
                generation,
                protocolType,
                protocol,
                leader == null ? "" : leader,
                false,
                leads ? joinedMembers() : List.of());
    }

    private List<JoinResult.JoinedMember> joinedMembers() {
        String chosen = protocol;
        if (chosen == null) {
            throw new IllegalStateException("Group " + groupId + " has members but no protocol");
        }
        List<JoinResult.JoinedMember> all = joinedMembers;
        if (all == null) {
            all = members.all().stream()
                    .map(member ->
                            new JoinResult.JoinedMember(member.id(), member.instanceId(), member.metadata(chosen)))
                    .toList();
            joinedMembers = all;
        }
        return all;
    }

    SyncResult syncResultFor(ClassicMember member) {
        return new SyncResult(ErrorCode.NONE, protocolType, protocol, member.assignment());
    }
}
