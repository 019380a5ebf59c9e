package io.rowlock.broker.group.consumer;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.group.assignor.ConsumerAssignor;
import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.classic.ClassicGroupSettings;
import io.rowlock.broker.group.classic.ClassicProtocol;
import io.rowlock.broker.group.classic.JoinCommand;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.classic.LeaveResult;
import io.rowlock.broker.group.classic.LeavingMember;
import io.rowlock.broker.group.classic.SyncCommand;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.epoch.AssignmentTask;
import io.rowlock.broker.group.epoch.EpochGroup;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.epoch.SubscribedTopics;
import io.rowlock.broker.group.model.Group;
import io.rowlock.broker.group.model.GroupContext;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.model.GroupResolver;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a consumer group (KIP-848). During a migration, it also has members that use the classic
 * protocol.
 *
 * <p>A member that has been sent an assignment, but still reports no partitions, keeps it until it has confirmed it. In Kafka, its
 * partitions move at once, so two members can briefly own one.
 *
 * <p>Unlike in Kafka, a static classic member that rejoins without its instance id receives {@code INVALID_REQUEST},
 * because a member id belongs to one instance id. A first JoinGroup with empty metadata receives
 * {@code INCONSISTENT_GROUP_PROTOCOL}, because the member has no subscription.
 */
public final class ConsumerGroup extends EpochGroup implements ClassicProtocol {

    /** The heartbeat interval of a member that waits for partitions. Such heartbeats cause no SQL until they get one. */
    public static final int WAITING_INTERVAL_MS = 500;

    private final ClassicGroupSettings classicSettings;
    private final ClassicRequests classic;
    private final RegexSubscriptions patterns = new RegexSubscriptions(this);
    /** The members that have not reported their assigned partitions as owned, with the time at which those were first sent. */
    private final Map<EpochMember, Long> unconfirmed = new HashMap<>();

    /** @param classicSettings apply to classic members, and to the conversion to a classic group */
    public ConsumerGroup(EpochGroupSnapshot stored, GroupContext context, ClassicGroupSettings classicSettings) {
        super(stored, context);
        this.classicSettings = classicSettings;
        this.classic = new ClassicRequests(this, classicSettings);
    }

    /** Selects the group for a heartbeat with this member epoch. A joining member creates the group, or converts a classic one. */
    public static GroupResolver<ConsumerGroup> resolver(
            String groupId, int epoch, ClassicGroupSettings classicSettings) {
        GroupResolver<ConsumerGroup> resolver = (existing, context) -> {
            if (existing instanceof ConsumerGroup group) {
                return group;
            }
            boolean unused = existing == null || (existing.type() == GroupType.CLASSIC && existing.isEmpty());
            if (epoch == EpochMember.JOIN_EPOCH && unused) {
                return new ConsumerGroup(
                        EpochGroupSnapshot.empty(groupId, GroupType.CONSUMER), context, classicSettings);
            }
            if (epoch == EpochMember.JOIN_EPOCH && existing instanceof ClassicGroup old) {
                return new ConsumerGroup(Migration.upgrade(old.snapshot(), context), context, classicSettings);
            }
            throw GroupException.notFound(groupId, GroupType.CONSUMER, existing != null);
        };
        return resolver.rejoinIfLost(epoch);
    }

    /** Handles a ConsumerGroupHeartbeat. */
    public Effects heartbeat(HeartbeatCommand command, long nowNanos, Consumer<HeartbeatResult> callback) {
        return apply(nowNanos, effects -> {
            if (command.epoch() < 0) {
                leave(effects, command, callback);
            } else {
                stay(effects, command, callback);
            }
        });
    }

    private void stay(Effects.Builder effects, HeartbeatCommand command, Consumer<HeartbeatResult> callback) {
        GroupSettings.Membership settings = settings();
        EpochMember member;
        boolean upToDate = true;
        if (command.epoch() == EpochMember.JOIN_EPOCH) {
            member = join(effects, command, settings.sessionTimeoutMs());
        } else {
            member = members().get(command.memberId(), command.instanceId());
            upToDate = member.checkEpoch(
                    command.epoch(),
                    () -> command.ownsOnly(member.current().assigned().keySet()));
            membership().update(effects, member, command.applyTo(member.metadata(), settings.sessionTimeoutMs()));
        }
        boolean matching = patterns.refresh(member, command.matcher());
        if (upToDate && !mayStillTakeAssignment(effects, member, command)) {
            membership().reconcile(effects, member, command::mayOwn);
        }
        boolean waiting = matching
                || !upToDate
                || expectsDeparture(effects.nowNanos())
                || groupEpoch() > assignmentEpoch()
                || member.current().awaitsPartitions();
        Set<AssignedPartition> assigned = member.current().assigned().keySet();
        boolean withAssignment = needsAssignment(effects, member, command) || !upToDate;
        if (!upToDate || (withAssignment && !assigned.stream().allMatch(command::mayOwn))) {
            effects.requireCurrentCoordinator();
        }
        HeartbeatResult result = new HeartbeatResult(
                ErrorCode.NONE,
                null,
                member.id(),
                member.epoch(),
                waiting
                        ? Math.min(WAITING_INTERVAL_MS, settings.heartbeatIntervalMs())
                        : settings.heartbeatIntervalMs(),
                withAssignment ? assigned : null);
        member.respond(effects, callback, result, HeartbeatResult::failure);
    }

    /**
     * Whether the member may be about to take partitions that it does not report. librdkafka reports none while it fetches the metadata of
     * its first assignment, and then takes that whole assignment. Its report would look like a revocation, and a client that never received
     * the assignment would not acknowledge an empty one. So the member first confirms what it was sent, and then revokes it as usual.
     * A new coordinator assumes the same of every member. The wait ends after a session timeout.
     */
    private boolean mayStillTakeAssignment(Effects.Builder effects, EpochMember member, HeartbeatCommand command) {
        if (command.epoch() == EpochMember.JOIN_EPOCH || !command.confirms(Set.of())) {
            return false;
        }
        Long since = member.hasUndeliveredAssignment() ? Long.valueOf(effects.nowNanos()) : unconfirmed.get(member);
        return since != null
                && effects.nowNanos() - since
                        < TimeUnit.MILLISECONDS.toNanos(member.metadata().sessionTimeoutMs())
                && member.current().assigned().keySet().stream()
                        .anyMatch(each -> isEligible(member, each)
                                && (isImageBehind() || context().image().topic(each.topicId()) != null));
    }

    /** Repeats an assignment until it is confirmed, because librdkafka resends a heartbeat unchanged after a lost response. */
    private boolean needsAssignment(Effects.Builder effects, EpochMember member, HeartbeatCommand command) {
        boolean undelivered = member.hasUndeliveredAssignment();
        if (command.confirms(member.current().assigned().keySet())) {
            unconfirmed.remove(member);
        } else if (undelivered) {
            unconfirmed.put(member, effects.nowNanos());
        }
        return command.isFull() || undelivered || unconfirmed.containsKey(member);
    }

    private EpochMember join(Effects.Builder effects, HeartbeatCommand command, int sessionTimeoutMs) {
        String id = command.memberId().isEmpty() ? newMemberId() : command.memberId();
        EpochMember predecessor =
                command.instanceId() == null ? members().find(id) : members().findStatic(command.instanceId());
        EpochMember member = membership().join(effects, command.joining(id, sessionTimeoutMs, predecessor));
        patterns.forget(member);
        return member;
    }

    String newMemberId() {
        return context().random().uuid().toString();
    }

    private void leave(Effects.Builder effects, HeartbeatCommand command, Consumer<HeartbeatResult> callback) {
        EpochMember member = members().get(command.memberId(), command.instanceId());
        if (command.epoch() == EpochMember.STATIC_LEAVE_EPOCH) {
            membership().leaveTemporarily(effects, member);
        } else {
            membership().remove(effects, member);
        }
        HeartbeatResult result = new HeartbeatResult(ErrorCode.NONE, null, member.id(), command.epoch(), 0, null);
        member.respond(effects, callback, result, HeartbeatResult::failure);
    }

    // EpochGroup

    @Override
    protected GroupSettings.Membership settings() {
        return consumerSettings().membership();
    }

    GroupSettings.Consumer consumerSettings() {
        return context().settings(groupId()).consumer();
    }

    /** Returns the assignor that most members prefer. In a tie, the one that comes first in the broker's list wins. */
    @Override
    protected String assignorName() {
        return Collections.max(consumerSettings().assignors(), Comparator.comparingLong(this::votes));
    }

    private long votes(String assignor) {
        return members().all().stream()
                .filter(member ->
                        assignor.equals(member.metadata().subscription().assignor()))
                .count();
    }

    @Override
    protected AssignmentTask assignmentTask() {
        ConsumerAssignor assignor = ConsumerAssignor.named(assignorName());
        List<EpochMemberSnapshot> snapshots = members().snapshots();
        MetadataImage image = context().image();
        long cost = SubscribedTopics.partitionCount(image, topics()) + (long) snapshots.size() * topics().size();
        return new AssignmentTask(cost, () -> assignor.assign(snapshots, image));
    }

    @Override
    protected void onRemoved(Effects.Builder effects, EpochMember member) {
        patterns.forget(member);
        unconfirmed.remove(member);
    }

    @Override
    public @Nullable Group successor(long nowNanos) {
        boolean convertible = !isEmpty()
                && members().classicMembers() == size()
                && consumerSettings().downgradeAllowed()
                && size() <= classicSettings.sizeMax()
                && bytes() <= ClassicGroup.BYTES_MAX;
        GroupSnapshot converted = convertible ? Migration.downgrade(snapshot()) : null;
        return converted == null ? null : context().classicGroup(converted);
    }

    // The classic protocol

    @Override
    public Effects join(JoinCommand command, long nowNanos, Consumer<JoinResult> callback) {
        return apply(nowNanos, effects -> classic.join(effects, command, callback));
    }

    @Override
    public Effects sync(SyncCommand command, long nowNanos, Consumer<SyncResult> callback) {
        return apply(nowNanos, effects -> classic.sync(effects, command, callback));
    }

    @Override
    public Effects heartbeat(MemberClaim claim, long nowNanos, Consumer<ErrorCode> callback) {
        return apply(nowNanos, effects -> classic.heartbeat(effects, claim, callback));
    }

    @Override
    public Effects leave(List<LeavingMember> leaving, long nowNanos, Consumer<LeaveResult> callback) {
        return apply(nowNanos, effects -> classic.leave(effects, leaving, callback));
    }
}
