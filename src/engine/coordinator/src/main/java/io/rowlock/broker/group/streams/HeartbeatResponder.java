package io.rowlock.broker.group.streams;

import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.streams.StreamsHeartbeat.Result;
import io.rowlock.broker.group.streams.StreamsHeartbeat.TopicCreation;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse.Status;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse.TaskIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Builds a group's heartbeat responses, and decides which of them creates the missing internal topics.
 *
 * <p>The topics are requested once in each heartbeat interval, with that member's ACLs and quota. The response does not
 * wait for them, and later responses report any error.
 */
final class HeartbeatResponder {

    /** The heartbeat interval of a member that waits for tasks. Such heartbeats cause no SQL until it gets one. */
    static final int WAITING_INTERVAL_MS = 500;

    private static final short CLIENT_TAGS_VERSION = 1;

    private final StreamsGroup group;
    private long nextCreationNanos;
    /** The errors of the latest attempt to create the internal topics. */
    private List<String> creationErrors = List.of();

    HeartbeatResponder(StreamsGroup group, long nowNanos) {
        this.group = group;
        this.nextCreationNanos = nowNanos;
    }

    Result result(
            StreamsHeartbeat heartbeat, EpochMember member, MemberDetails details, boolean withTasks, long nowNanos) {
        GroupSettings.Streams settings = group.streamsSettings();
        Status problem = group.problem();
        int intervalMs = settings.membership().heartbeatIntervalMs();
        StreamsGroupHeartbeatResponse response = new StreamsGroupHeartbeatResponse()
                .setMemberId(member.id())
                .setMemberEpoch(member.epoch())
                .setHeartbeatIntervalMs(
                        isWaiting(member, problem) ? Math.min(intervalMs, WAITING_INTERVAL_MS) : intervalMs)
                .setTaskOffsetIntervalMs(settings.taskOffsetIntervalMs())
                .setAcceptableRecoveryLag(settings.acceptableRecoveryLag())
                .setStatus(statuses(
                        details,
                        problem,
                        heartbeat.version() >= CLIENT_TAGS_VERSION ? settings.rackAwareTags() : List.of()));
        if (heartbeat.version() == 0) {
            response.setAcceptableRecoveryLagLegacy(
                    (int) Math.min(Integer.MAX_VALUE, settings.acceptableRecoveryLag()));
        }
        if (withTasks) {
            response.setActiveTasks(tasks(member, TaskRole.ACTIVE))
                    .setStandbyTasks(tasks(member, TaskRole.STANDBY))
                    .setWarmupTasks(List.of());
        }
        if (!StreamsStatus.MISSING_INTERNAL_TOPICS.matches(problem) || nowNanos < nextCreationNanos) {
            return new Result(response, null);
        }
        nextCreationNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(intervalMs);
        return new Result(response, new TopicCreation(group.resolved().missing(), this::onCreation));
    }

    private void onCreation(List<String> errors) {
        group.context().post(group, (same, now) -> {
            creationErrors = errors;
            return Effects.NONE;
        });
    }

    /** Kafka Streams fails if source topics are missing for 2 heartbeat intervals, so that case needs the full interval. */
    private boolean isWaiting(EpochMember member, @Nullable Status problem) {
        if (problem != null) {
            return StreamsStatus.MISSING_INTERNAL_TOPICS.matches(problem) && creationErrors.isEmpty();
        }
        return member.epoch() < group.groupEpoch() || member.current().awaitsPartitions();
    }

    private List<Status> statuses(MemberDetails member, @Nullable Status problem, List<String> requiredTags) {
        List<Status> statuses = new ArrayList<>();
        int topologyEpoch = group.groupDetails().topology().epoch();
        if (member.topologyEpoch() < topologyEpoch) {
            statuses.add(StreamsStatus.STALE_TOPOLOGY.with("The member's topology has epoch " + member.topologyEpoch()
                    + ", but the group's has epoch " + topologyEpoch + "."));
        }
        if (group.groupEpoch() > group.assignmentEpoch()) {
            statuses.add(StreamsStatus.ASSIGNMENT_DELAYED.with("The next assignment has not been computed yet."));
        }
        if (problem != null) {
            statuses.add(
                    StreamsStatus.MISSING_INTERNAL_TOPICS.matches(problem) && !creationErrors.isEmpty()
                            ? StreamsStatus.MISSING_INTERNAL_TOPICS.with(problem.statusDetail() + " Creation failed: "
                                    + StreamsStatus.summarize(creationErrors))
                            : problem);
        }
        if (group.groupDetails().shutdownRequested()) {
            statuses.add(
                    StreamsStatus.SHUTDOWN_APPLICATION.with("A member has requested the shutdown of the application."));
        }
        List<String> missingTags = requiredTags.stream()
                .filter(key -> member.tags().stream().noneMatch(tag -> tag.key().equals(key)))
                .toList();
        if (!missingTags.isEmpty()) {
            statuses.add(StreamsStatus.MISSING_CLIENT_TAGS.with("Client tags are missing: "
                    + StreamsStatus.summarize(missingTags) + ". Set client.tag.<name> for each."));
        }
        return statuses;
    }

    private static List<TaskIds> tasks(EpochMember member, TaskRole role) {
        return role.bySubtopology(
                member.current().assigned().keySet(),
                (id, partitions) -> new TaskIds().setSubtopologyId(id).setPartitions(partitions));
    }
}
