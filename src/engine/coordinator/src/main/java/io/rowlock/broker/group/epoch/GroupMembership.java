package io.rowlock.broker.group.epoch;

import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.CurrentAssignment;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Adds, changes and removes the members of an {@link EpochGroup}. A method that throws has changed nothing. */
public final class GroupMembership {

    private static final System.Logger LOG = System.getLogger(GroupMembership.class.getName());

    private final EpochGroup group;
    private final EpochMembers members;

    GroupMembership(EpochGroup group, EpochMembers members) {
        this.group = group;
        this.members = members;
    }

    /**
     * Admits a member that sent epoch 0. It may be new, rejoin, or take over the partitions of a static member.
     *
     * @throws GroupException if a limit is reached, or if the instance id is in use
     */
    public EpochMember join(Effects.Builder effects, MemberMetadata metadata) {
        EpochMember same = members.find(metadata.memberId());
        EpochMember predecessor = metadata.instanceId() == null ? null : members.findStatic(metadata.instanceId());
        if (same != null && !Objects.equals(same.metadata().instanceId(), metadata.instanceId())) {
            throw new GroupException(
                    ErrorCode.INVALID_REQUEST,
                    "Member " + same.id() + " cannot change its instance id. Join with a new member id.");
        }
        if (same != null && same.epoch() != EpochMember.STATIC_LEAVE_EPOCH) {
            update(effects, same, metadata);
            effects.requireCurrentCoordinator();
            return same;
        }
        return predecessor == null ? add(effects, metadata) : replace(effects, predecessor, metadata);
    }

    private EpochMember add(Effects.Builder effects, MemberMetadata metadata) {
        if (members.size() >= group.settings().maxSize()) {
            throw new GroupException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The group has reached its limit of " + group.settings().maxSize() + " members.");
        }
        members.checkRoom(null, metadata);
        LOG.log(System.Logger.Level.DEBUG, "Member {0} joins group {1}", metadata.memberId(), group.groupId());
        group.requestRebalance(effects);
        return members.add(new EpochMemberSnapshot(
                members.nextNumber(), metadata, CurrentAssignment.NONE, Collections.emptySortedSet()));
    }

    /** The classic protocol has no static leave, so a member that uses it fences its predecessor or is fenced by its successor. */
    private EpochMember replace(Effects.Builder effects, EpochMember member, MemberMetadata metadata) {
        if (member.epoch() != EpochMember.STATIC_LEAVE_EPOCH
                && !member.metadata().isClassic()
                && !metadata.isClassic()) {
            throw new GroupException(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Instance id " + metadata.instanceId() + " belongs to member " + member.id()
                            + ", which must leave first.");
        }
        update(effects, member, metadata);
        release(effects, member, EpochMember.JOIN_EPOCH);
        return member;
    }

    /**
     * Stores a member's metadata if it differs, and requests a rebalance if its subscription does.
     *
     * @throws GroupException if a limit is reached
     */
    public void update(Effects.Builder effects, EpochMember member, MemberMetadata next) {
        MemberMetadata old = member.metadata();
        if (next.equals(old)) {
            return;
        }
        members.checkRoom(member, next);
        members.update(member, next);
        effects.requireWrite();
        if (!next.subscription().equals(old.subscription())) {
            member.subscriptionChanged = true;
            group.requestRebalance(effects);
        }
    }

    /**
     * Moves a member towards its target assignment, which is first brought up to date if that is due.
     *
     * @param owned whether the member may still own a partition. If the request does not say, it is true for all
     */
    public void reconcile(Effects.Builder effects, EpochMember member, Predicate<AssignedPartition> owned) {
        group.updateTarget(effects);
        CurrentAssignment current = member.current();
        if (current.isReconciledTo(group.assignmentEpoch()) && !member.subscriptionChanged) {
            return;
        }
        member.subscriptionChanged = false;
        CurrentAssignment next = group.nextAssignment(member, owned);
        if (next.equals(current)) {
            return;
        }
        members.update(member, next);
        effects.requireWrite();
        if (Collections.disjoint(current.revoking().keySet(), next.revoking().keySet())) {
            member.cancelRebalanceTimeout();
        }
        if (!next.revoking().isEmpty()) {
            member.startRebalanceTimeout(effects);
        }
    }

    /** Reserves a leaving static member's partitions for its successor, until its session expires. */
    public void leaveTemporarily(Effects.Builder effects, EpochMember member) {
        release(effects, member, EpochMember.STATIC_LEAVE_EPOCH);
    }

    private void release(Effects.Builder effects, EpochMember member, int epoch) {
        SortedMap<AssignedPartition, Integer> reserved =
                new TreeMap<>(member.current().assigned());
        reserved.replaceAll((partition, since) -> EpochMember.JOIN_EPOCH);
        members.update(member, new CurrentAssignment(epoch, epoch, reserved, Collections.emptySortedMap(), false));
        member.cancelRebalanceTimeout();
        effects.requireWrite();
    }

    /** Removes a member, which frees its partitions. */
    public void remove(Effects.Builder effects, EpochMember member) {
        LOG.log(System.Logger.Level.DEBUG, "Member {0} leaves group {1}", member.id(), group.groupId());
        members.remove(member);
        group.requestRebalance(effects);
        group.onRemoved(effects, member);
    }

    /** Removes the members whose timeouts have expired, and sets the deadlines of the others. */
    void expire(Effects.Builder effects) {
        for (EpochMember member : List.copyOf(members.all())) {
            String timeout = member.expiredTimeout(effects.nowNanos());
            if (timeout == null) {
                effects.addDeadline(member.nextDueNanos());
            } else {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Removing member {0} from group {1}: its {2} timeout expired",
                        member.id(),
                        group.groupId(),
                        timeout);
                remove(effects, member);
            }
        }
    }
}
