package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.EffectsBuilder;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.broker.group.store.JoinProtocol;
import io.rowlock.broker.group.store.MemberSnapshot;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a group is at this moment, with the questions that every request asks of it. {@link Rebalance} leads it on. */
final class ClassicGroupMetadata {

    /**
     * What the members of a group may cost, see {@link ClassicMember#bytes()}: it is written as one, and a group that takes the store
     * too long would keep its coordinator from all else.
     */
    static final long BYTES_MAX = 16L << 20;

    /** The most that may be assigned to them; it comes in one request. */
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
    /** Of this generation, once somebody was told; one list for all answers, of which many may wait for the store. */
    private @Nullable List<JoinResult.JoinedMember> joinedMembers;

    ClassicGroupMetadata(GroupSnapshot kept) {
        groupId = kept.groupId();
        phase = kept.phase();
        generation = kept.generation();
        protocolType = kept.protocolType();
        protocol = kept.protocol();
        leader = kept.leader();
        subscribedTopics = kept.subscribedTopics();
        kept.members().forEach(member -> members.add(new ClassicMember(member)));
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

    /** Every phase must be kept before anybody hears of it. */
    void transitionTo(EffectsBuilder turn, ClassicGroupState next) {
        phase = next;
        turn.requireWrite();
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

    /** Whether a member of this kind fits in with the others. */
    boolean supportsProtocols(String type, List<JoinProtocol> protocols) {
        if (phase == ClassicGroupState.EMPTY) {
            return !type.isEmpty() && !protocols.isEmpty();
        }
        return type.equals(protocolType) && protocols.stream().anyMatch(own -> members.allSupport(own.name()));
    }

    /** NONE if there is such a member; FENCED_INSTANCE_ID if its instance id belongs to another one by now. */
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

    /** As {@link #validateMember(String, String)}; ILLEGAL_GENERATION for a member that is not where the group is. */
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

    void remove(EffectsBuilder turn, ClassicMember member) {
        members.remove(member);
        turn.requireWrite();
        if (isLeader(member)) {
            leader = members.all().stream().map(ClassicMember::id).findFirst().orElse(null);
        }
    }

    void replace(EffectsBuilder turn, ClassicMember predecessor, ClassicMember successor) {
        boolean leads = isLeader(predecessor);
        members.replace(predecessor, successor);
        joinedMembers = null;
        if (leads) {
            leader = successor.id();
        }
        turn.requireWrite();
    }

    /** Sees to it that a member leads that is part of the next generation, if there is one. */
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

    void updateSubscribedTopics() {
        subscribedTopics = SubscriptionParser.subscribedTopics(protocolType, protocol, members);
    }

    /** What a member of this generation is told about it; the leader that is to assign also learns who belongs to it. */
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
