package io.rowlock.broker.group.epoch;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.CurrentAssignment;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupState;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.Group;
import io.rowlock.broker.group.model.GroupContext;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The base of consumer, share and streams groups. A change of the members, their subscriptions or their topics raises the
 * group epoch. The coordinator then computes a target assignment, and each member moves towards it with its heartbeats.
 *
 * <p>A subclass handles a heartbeat inside {@link #apply}. It calls {@link GroupMembership#join} or {@link GroupMembership#update},
 * then {@link GroupMembership#reconcile}, and then {@link EpochMember#respond}.
 */
public abstract class EpochGroup implements Group {

    private final String groupId;
    private final GroupType type;
    private final GroupContext context;
    private final EpochMembers members = new EpochMembers();
    private final GroupMembership membership = new GroupMembership(this, members);
    private final TargetAssignment target;

    private int groupEpoch;
    private boolean rebalanceRequested;
    private long topicsHash;
    private long metadataVersion;
    /** The topics that {@link #topicsHash} covers, or null if the metadata has changed since. */
    private @Nullable Set<String> hashedTopics;
    /** A lower bound of the next deadline. */
    private long nextDueNanos;
    /** The end of the last session that a closed connection has shortened. */
    private long departureNanos = Long.MIN_VALUE;

    /** Restores a group, or creates one from {@link EpochGroupSnapshot#empty}. The members' timeouts restart. */
    protected EpochGroup(EpochGroupSnapshot stored, GroupContext context) {
        this.groupId = stored.groupId();
        this.type = stored.type();
        this.context = context;
        this.groupEpoch = stored.groupEpoch();
        this.topicsHash = stored.topicsHash();
        this.metadataVersion = stored.metadataVersion();
        this.target = new TargetAssignment(this, context, stored.assignmentEpoch());
        Effects.Builder effects = new Effects.Builder(context.nowNanos());
        for (EpochMemberSnapshot snapshot : stored.members()) {
            EpochMember member = members.add(snapshot);
            member.renewSession(effects);
            if (!snapshot.current().revoking().isEmpty()) {
                member.startRebalanceTimeout(effects);
            }
        }
        // The first timer finds topic changes and an assignment that the previous coordinator missed.
        nextDueNanos = stored.isEmpty() ? Long.MAX_VALUE : effects.nowNanos();
    }

    // The parts that depend on the type

    /** Returns this type's part of {@link GroupContext#settings}. */
    protected abstract GroupSettings.Membership settings();

    protected abstract @Nullable String assignorName();

    /** Captures the input of the next target assignment. The group has members. */
    protected abstract AssignmentTask assignmentTask();

    /** Returns the topics whose changes cause a rebalance. It must be immutable, and the same instance until they change. */
    protected Set<String> topics() {
        return members.topics();
    }

    /** Returns {@link EpochGroupSnapshot#details}. */
    protected Bytes details() {
        return Bytes.EMPTY;
    }

    /** Whether the member may have this partition. */
    protected boolean isEligible(EpochMember member, AssignedPartition partition) {
        return member.metadata().subscription().includes(partition.name());
    }

    /** Whether the member must wait for this partition of its target assignment. */
    protected boolean isBlocked(EpochMember member, AssignedPartition partition) {
        return members.isHeldByOther(member, partition);
    }

    /** Returns the member's next step towards its target assignment. {@code owned} is as in {@link Reconciler}. */
    protected CurrentAssignment nextAssignment(EpochMember member, Predicate<AssignedPartition> owned) {
        return new Reconciler(
                        owned, partition -> isEligible(member, partition), partition -> isBlocked(member, partition))
                .next(member.snapshot(), assignmentEpoch());
    }

    /** Returns the unit of assignment that a committed offset belongs to, or null. */
    protected @Nullable AssignedPartition partitionOf(OffsetKey key) {
        TopicInfo topic = context.image().topic(key.topicId());
        return topic == null ? null : new AssignedPartition(topic.name(), topic.id(), key.partition());
    }

    /** Called after a member has left or expired. */
    protected void onRemoved(Effects.Builder effects, EpochMember member) {}

    protected EpochGroupState state() {
        if (isEmpty()) {
            return EpochGroupState.EMPTY;
        }
        if (groupEpoch > target.epoch()) {
            return EpochGroupState.ASSIGNING;
        }
        return members.all().stream().allMatch(member -> member.current().isReconciledTo(groupEpoch))
                ? EpochGroupState.STABLE
                : EpochGroupState.RECONCILING;
    }

    // For subclasses

    /** Runs one event, and then updates the epochs, the target assignment and the next deadline. */
    public final Effects apply(long nowNanos, Consumer<Effects.Builder> event) {
        Effects.Builder effects = new Effects.Builder(nowNanos);
        event.accept(effects);
        updateTarget(effects);
        nextDueNanos = Math.min(nextDueNanos, effects.earliestDueNanos());
        return effects.build();
    }

    public final GroupContext context() {
        return context;
    }

    public final EpochMembers members() {
        return members;
    }

    public final GroupMembership membership() {
        return membership;
    }

    public final int groupEpoch() {
        return groupEpoch;
    }

    public final int assignmentEpoch() {
        return target.epoch();
    }

    /** Makes this event raise the group epoch. */
    public final void requestRebalance(Effects.Builder effects) {
        rebalanceRequested = true;
        effects.requireWrite();
    }

    /** Postpones the next target assignment. */
    protected final void delayAssignment(long untilNanos) {
        target.delay(untilNanos);
    }

    /** Whether this node has not yet seen the metadata that the previous coordinator used. Topics may then seem deleted. */
    public final boolean isImageBehind() {
        return context.image().version() < metadataVersion;
    }

    @SuppressWarnings("ReferenceEquality")
    protected final void updateTarget(Effects.Builder effects) {
        Set<String> topics = topics();
        if (topics != hashedTopics && !isImageBehind()) {
            MetadataImage image = context.image();
            long hash = SubscribedTopics.hash(image, topics);
            hashedTopics = topics;
            if (hash != topicsHash) {
                topicsHash = hash;
                metadataVersion = image.version();
                requestRebalance(effects);
            }
        }
        if (rebalanceRequested) {
            rebalanceRequested = false;
            groupEpoch++;
        }
        target.update(effects);
    }

    // Group

    @Override
    public final String groupId() {
        return groupId;
    }

    @Override
    public final GroupType type() {
        return type;
    }

    @Override
    public final String stateName() {
        return state().displayName();
    }

    @Override
    public final String protocolType() {
        return type.displayName();
    }

    @Override
    public final int generation() {
        return target.epoch();
    }

    @Override
    public final int size() {
        return members.size();
    }

    @Override
    public final boolean isEmpty() {
        return members.size() == 0;
    }

    @Override
    public final EpochGroupSnapshot snapshot() {
        return new EpochGroupSnapshot(
                groupId,
                type,
                state(),
                groupEpoch,
                target.epoch(),
                assignorName(),
                topics(),
                topicsHash,
                metadataVersion,
                details(),
                members.snapshots());
    }

    @Override
    public final int rows() {
        return members.size();
    }

    @Override
    public final long bytes() {
        return members.bytes() + details().length();
    }

    /** Names are objects in sets, which take about three times their stored size. */
    @Override
    public final long memoryBytes() {
        return 3 * bytes();
    }

    @Override
    public final long nextDueNanos() {
        return nextDueNanos;
    }

    @Override
    public Effects onTimer(long nowNanos) {
        nextDueNanos = Long.MAX_VALUE;
        return apply(nowNanos, membership::expire);
    }

    /** The heartbeat interval of a classic member is unknown here. */
    @Override
    public Effects onDisconnected(String memberId, long nowNanos) {
        EpochMember member = members.find(memberId);
        if (member == null
                || member.metadata().instanceId() != null
                || member.metadata().isClassic()) {
            return Effects.NONE;
        }
        return apply(
                nowNanos,
                effects -> departureNanos = Math.max(
                        departureNanos,
                        member.shortenSession(effects, settings().heartbeatIntervalMs())));
    }

    /** Whether a member is likely to be removed soon. */
    protected final boolean expectsDeparture(long nowNanos) {
        return nowNanos <= departureNanos;
    }

    @Override
    public Effects onTopicsChanged(long nowNanos) {
        return apply(nowNanos, effects -> hashedTopics = null);
    }

    @Override
    public ErrorCode checkCommit(MemberClaim claim, List<OffsetCommit> offsets, long nowNanos) {
        return OffsetFencing.checkCommit(members, claim, offsets, this::partitionOf);
    }

    @Override
    public ErrorCode checkTransactionalCommit(MemberClaim claim, List<OffsetCommit> offsets) {
        return claim.isAnonymous()
                ? ErrorCode.NONE
                : OffsetFencing.checkCommit(members, claim, offsets, this::partitionOf);
    }

    @Override
    public ErrorCode checkFetch(MemberClaim claim) {
        return OffsetFencing.checkFetch(members, claim);
    }

    @Override
    public ErrorCode checkOffsetDelete() {
        return ErrorCode.NONE;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return !isEmpty() && topics().contains(topic);
    }

    @Override
    public ErrorCode delete() {
        return isEmpty() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
    }

    /** No request waits inside an epoch-based group. */
    @Override
    public Effects unload(ErrorCode error) {
        return Effects.NONE;
    }
}
