package io.rowlock.broker.group.api.streams;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.streams.StreamsGroup;
import io.rowlock.broker.group.streams.StreamsHeartbeat;
import io.rowlock.broker.group.streams.StreamsHeartbeat.Result;
import io.rowlock.broker.group.streams.StreamsHeartbeat.TopicCreation;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** StreamsGroupHeartbeat, versions 0 and 1: a member joins, renews its session and receives its tasks, or leaves. */
final class StreamsGroupHeartbeatHandler
        implements ApiHandler<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> {

    private final GroupCoordinator coordinator;
    private final InternalTopicCreator topics;

    StreamsGroupHeartbeatHandler(GroupCoordinator coordinator, InternalTopicCreator topics) {
        this.coordinator = coordinator;
        this.topics = topics;
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupHeartbeatRequest request,
            Consumer<StreamsGroupHeartbeatResponse> reply) {
        Consumer<GroupException> reject =
                rejection -> reply.accept(Result.failure(rejection).response());
        StreamsHeartbeat heartbeat;
        try {
            heartbeat = HeartbeatValidator.validate(context, request);
        } catch (GroupException e) {
            reject.accept(e);
            return;
        }
        coordinator.onGroup(
                request.groupId(),
                StreamsGroup.resolver(request.groupId(), heartbeat.topology()).rejoinIfLost(request.memberEpoch()),
                context,
                GroupEvent.growingIf(
                        hasMetadata(request),
                        (group, now) -> group.heartbeat(heartbeat, now, result -> respond(context, result, reply))),
                reject);
    }

    /** A member sends these fields when it joins or when they change. */
    private static boolean hasMetadata(StreamsGroupHeartbeatRequest request) {
        return request.memberEpoch() >= EpochMember.JOIN_EPOCH
                && Stream.of(
                                request.topology(),
                                request.clientTags(),
                                request.userEndpoint(),
                                request.processId(),
                                request.rackId())
                        .anyMatch(Objects::nonNull);
    }

    /** The response does not wait for the topics. A later one reports the outcome. */
    private void respond(RequestContext context, Result result, Consumer<StreamsGroupHeartbeatResponse> reply) {
        TopicCreation creation = result.creation();
        if (creation != null) {
            context.execute(() -> topics.create(context, creation));
        }
        reply.accept(result.response());
    }
}
