package io.rowlock.broker.group.streams;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.CurrentAssignment;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupState;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.epoch.AssignmentTask;
import io.rowlock.broker.group.epoch.EpochGroup;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.model.GroupContext;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.model.GroupResolver;
import io.rowlock.broker.group.streams.StreamsHeartbeat.Result;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse.Status;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A streams group (KIP-1071). Its first member sets the topology. The members get tasks once all topics of the topology exist
 * with the right partition counts.
 */
public final class StreamsGroup extends EpochGroup {

    private static final System.Logger LOG = System.getLogger(StreamsGroup.class.getName());

    private final StreamsTopology topology;
    private final StreamsMembers streamsMembers;
    private final QueryEndpoints endpoints;
    private final HeartbeatResponder responder;

    private GroupDetails details;
    private Bytes storedDetails;
    private @Nullable ResolvedTopology resolved;
    private long resolvedVersion;

    public StreamsGroup(EpochGroupSnapshot stored, GroupContext context) {
        this(stored, context, GroupDetails.decode(stored.details()));
    }

    private StreamsGroup(EpochGroupSnapshot stored, GroupContext context, GroupDetails details) {
        super(stored, context);
        this.details = details;
        this.storedDetails = details.encode();
        this.topology = details.topology();
        this.streamsMembers = new StreamsMembers(members());
        this.endpoints = new QueryEndpoints(members(), streamsMembers, topology, context.random());
        this.responder = new HeartbeatResponder(this, context.nowNanos());
    }

    /**
     * Selects a streams group.
     *
     * @param joining the topology of a member that joins, or null. It creates the group, or replaces an empty classic group
     */
    public static GroupResolver<StreamsGroup> resolver(String groupId, @Nullable StreamsTopology joining) {
        return (existing, context) -> {
            if (existing instanceof StreamsGroup group) {
                return group;
            }
            if (joining == null
                    || (existing != null && !(existing.type() == GroupType.CLASSIC && existing.isEmpty()))) {
                throw GroupException.notFound(groupId, GroupType.STREAMS, existing != null);
            }
            return new StreamsGroup(
                    EpochGroupSnapshot.empty(groupId, GroupType.STREAMS), context, new GroupDetails(joining, 0, false));
        };
    }

    /** @throws GroupException if the member is unknown or fenced, if its topology or tasks do not fit, or if a limit is reached */
    public Effects heartbeat(StreamsHeartbeat heartbeat, long nowNanos, Consumer<Result> callback) {
        return apply(nowNanos, effects -> {
            if (heartbeat.request().memberEpoch() < EpochMember.JOIN_EPOCH) {
                leave(effects, heartbeat.request(), callback);
            } else {
                stay(effects, heartbeat, callback);
            }
        });
    }

    private void stay(Effects.Builder effects, StreamsHeartbeat heartbeat, Consumer<Result> callback) {
        StreamsGroupHeartbeatRequest request = heartbeat.request();
        StreamsTopology joining = heartbeat.topology();
        EpochMember member = joining == null
                ? members().get(request.memberId(), request.instanceId())
                : join(effects, heartbeat, joining);
        OwnedTasks owned = OwnedTasks.of(request, unit -> mayExist(member, unit));
        boolean upToDate = member.checkEpoch(
                request.memberEpoch(),
                () -> owned.isWithin(member.current().assigned().keySet()));
        if (joining == null) {
            update(effects, heartbeat, member);
        }
        updateDetails(effects, request);
        Set<AssignedPartition> before = member.current().assigned().keySet();
        if (upToDate) {
            membership().reconcile(effects, member, owned::mayInclude);
        }
        Set<AssignedPartition> assigned = member.current().assigned().keySet();
        MemberDetails memberDetails = streamsMembers.details(member);
        if (memberDetails.endpoint() != null && !assigned.equals(before)) {
            endpoints.invalidate();
        }
        boolean withTasks = joining != null || member.hasUndeliveredAssignment() || owned.differsFrom(assigned);
        if (!assigned.stream().allMatch(owned::mayInclude)) {
            effects.requireCurrentCoordinator();
        }
        Result result = responder.result(heartbeat, member, memberDetails, withTasks, effects.nowNanos());
        endpoints.addTo(result.response(), request, resolved());
        member.respond(effects, callback, result, Result::failure);
    }

    /** A member can hold a task whose topic has been re-created with fewer partitions. */
    private boolean mayExist(EpochMember member, AssignedPartition unit) {
        return member.current().heldSince(unit) != null
                || member.current().heldSince(TaskRole.ACTIVE.of(unit)) != null
                || ((isImageBehind() || !resolved().isReady())
                        ? topology.subtopology(Task.of(unit).subtopology()) != null
                        : resolved().contains(Task.of(unit)));
    }

    private EpochMember join(Effects.Builder effects, StreamsHeartbeat heartbeat, StreamsTopology sent) {
        topology.checkCompatible(sent);
        StreamsGroupHeartbeatRequest request = heartbeat.request();
        boolean first = isEmpty();
        MemberDetails next = MemberDetails.of(request);
        EpochMember member =
                membership().join(effects, heartbeat.metadata(null, settings().sessionTimeoutMs(), next.encode()));
        remember(effects, member, next, TaskOffsets.NONE.updatedBy(request, resolved()));
        if (first) {
            delayAssignment(effects.nowNanos()
                    + TimeUnit.MILLISECONDS.toNanos(streamsSettings().initialRebalanceDelayMs()));
        }
        return member;
    }

    private void update(Effects.Builder effects, StreamsHeartbeat heartbeat, EpochMember member) {
        MemberDetails old = streamsMembers.details(member);
        MemberDetails next = old.updatedBy(heartbeat.request());
        Bytes stored = next.equals(old) ? member.metadata().details() : next.encode();
        membership()
                .update(
                        effects,
                        member,
                        heartbeat.metadata(member.metadata(), settings().sessionTimeoutMs(), stored));
        remember(effects, member, next, streamsMembers.offsets(member).updatedBy(heartbeat.request(), resolved()));
    }

    private void remember(Effects.Builder effects, EpochMember member, MemberDetails next, TaskOffsets offsets) {
        MemberDetails old = streamsMembers.put(member, next, offsets);
        if (old != null && !old.processId().equals(next.processId())) {
            requestRebalance(effects);
        }
        if (!Objects.equals(old == null ? null : old.endpoint(), next.endpoint())) {
            endpoints.invalidate();
        }
    }

    /** Applies a changed number of standby replicas, and the member's request to shut down. */
    private void updateDetails(Effects.Builder effects, StreamsGroupHeartbeatRequest request) {
        int standbyReplicas = streamsSettings().standbyReplicas();
        if (standbyReplicas != details.standbyReplicas()) {
            setDetails(effects, new GroupDetails(topology, standbyReplicas, details.shutdownRequested()));
            requestRebalance(effects);
        }
        if (request.shutdownApplication() && !details.shutdownRequested()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Member {0} of group {1} requests the shutdown of the application",
                    request.memberId(),
                    groupId());
            setDetails(effects, new GroupDetails(topology, standbyReplicas, true));
        }
    }

    private void setDetails(Effects.Builder effects, GroupDetails next) {
        details = next;
        storedDetails = next.encode();
        effects.requireWrite();
    }

    private void leave(Effects.Builder effects, StreamsGroupHeartbeatRequest request, Consumer<Result> callback) {
        EpochMember member = members().get(request.memberId(), request.instanceId());
        updateDetails(effects, request);
        if (request.memberEpoch() == EpochMember.STATIC_LEAVE_EPOCH) {
            membership().leaveTemporarily(effects, member);
        } else {
            membership().remove(effects, member);
        }
        StreamsGroupHeartbeatResponse response =
                new StreamsGroupHeartbeatResponse().setMemberId(member.id()).setMemberEpoch(request.memberEpoch());
        member.respond(effects, callback, new Result(response, null), Result::failure);
    }

    /** Returns the offsets that the members have reported, by member id. */
    public Map<String, TaskOffsets> taskOffsets() {
        return members().all().stream().collect(Collectors.toMap(EpochMember::id, streamsMembers::offsets));
    }

    GroupSettings.Streams streamsSettings() {
        return context().settings(groupId()).streams();
    }

    GroupDetails groupDetails() {
        return details;
    }

    /** Returns the topology on this node's latest metadata. */
    ResolvedTopology resolved() {
        MetadataImage image = context().image();
        if (resolved == null || resolvedVersion != image.version()) {
            ResolvedTopology next = ResolvedTopology.of(topology, image);
            if (!next.equals(resolved)) {
                endpoints.invalidate();
            }
            resolved = next;
            resolvedVersion = image.version();
        }
        return resolved;
    }

    /** Returns the reason why the group is not ready, or null. Outdated metadata must not stop a running application. */
    @Nullable
    Status problem() {
        return isImageBehind() ? null : resolved().problem();
    }

    // EpochGroup

    @Override
    protected GroupSettings.Membership settings() {
        return streamsSettings().membership();
    }

    @Override
    protected String assignorName() {
        return StickyTaskAssignor.NAME;
    }

    @Override
    protected AssignmentTask assignmentTask() {
        return streamsMembers.assignmentTask(details, resolved());
    }

    @Override
    protected CurrentAssignment nextAssignment(EpochMember member, Predicate<AssignedPartition> owned) {
        return new TaskReconciler(members(), member, streamsMembers.siblings(member), owned).next(assignmentEpoch());
    }

    @Override
    protected Set<String> topics() {
        return isEmpty() ? Set.of() : topology.topics();
    }

    @Override
    protected Bytes details() {
        return storedDetails;
    }

    @Override
    protected @Nullable AssignedPartition partitionOf(OffsetKey key) {
        AssignedPartition partition = super.partitionOf(key);
        Subtopology reader = partition == null ? null : topology.readerOf(partition.name());
        return reader == null ? null : TaskRole.ACTIVE.of(new Task(reader.subtopologyId(), key.partition()));
    }

    @Override
    protected void onRemoved(Effects.Builder effects, EpochMember member) {
        if (streamsMembers.details(member).endpoint() != null) {
            endpoints.invalidate();
        }
        streamsMembers.remove(member);
        if (isEmpty()) {
            setDetails(effects, new GroupDetails(topology, details.standbyReplicas(), false));
        }
    }

    @Override
    protected EpochGroupState state() {
        return isEmpty() || problem() == null ? super.state() : EpochGroupState.NOT_READY;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return !isEmpty() && topology.readerOf(topic) != null;
    }
}
