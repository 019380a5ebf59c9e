package io.rowlock.broker.group.api.consumer;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.group.api.ConnectedMembers;
import io.rowlock.broker.group.api.GroupRequestStrings;
import io.rowlock.broker.group.consumer.ConsumerGroup;
import io.rowlock.broker.group.consumer.HeartbeatCommand;
import io.rowlock.broker.group.consumer.HeartbeatResult;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatRequest;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse;
import io.rowlock.regex.RejectedPatternException;
import io.rowlock.regex.UserPattern;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles ConsumerGroupHeartbeat, versions 0 and 1. From version 1 a client chooses its own member id (KIP-1082). */
record ConsumerGroupHeartbeatHandler(ConsumerGroupApis apis, TopicPatterns patterns)
        implements ApiHandler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> {

    /** Error messages repeat the id, and must fit into a response. */
    private static final int MEMBER_ID_CHARS_MAX = 2_000;

    @Override
    public void handle(
            RequestContext context,
            ConsumerGroupHeartbeatRequest request,
            Consumer<ConsumerGroupHeartbeatResponse> reply) {
        Consumer<HeartbeatResult> callback = result -> reply.accept(response(result));
        Consumer<GroupException> onError = rejection -> callback.accept(HeartbeatResult.failure(rejection));
        GroupException rejection = check(request, context.apiVersion());
        if (rejection != null) {
            onError.accept(rejection);
            return;
        }
        ConnectedMembers.add(context, apis.coordinator(), request.groupId(), request.memberId());
        HeartbeatCommand command = command(context, request);
        apis.coordinator()
                .onGroup(
                        request.groupId(),
                        ConsumerGroup.resolver(
                                request.groupId(),
                                request.memberEpoch(),
                                apis.settings().groups()),
                        context,
                        GroupEvent.growingIf(
                                hasMetadata(request), (group, now) -> group.heartbeat(command, now, callback)),
                        onError);
    }

    /** A member sends these fields when it joins or when they change. */
    private static boolean hasMetadata(ConsumerGroupHeartbeatRequest request) {
        return request.memberEpoch() >= EpochMember.JOIN_EPOCH
                && (request.subscribedTopicNames() != null
                        || request.subscribedTopicRegex() != null
                        || request.rackId() != null);
    }

    private @Nullable GroupException check(ConsumerGroupHeartbeatRequest request, short version) {
        String invalid = violation(request, version);
        if (invalid != null) {
            return new GroupException(ErrorCode.INVALID_REQUEST, invalid);
        }
        List<String> assignors =
                apis.settings().defaults().get().settings().consumer().assignors();
        if (request.serverAssignor() != null && !assignors.contains(request.serverAssignor())) {
            return new GroupException(
                    ErrorCode.UNSUPPORTED_ASSIGNOR,
                    "ServerAssignor " + abbreviated(request.serverAssignor())
                            + " is not supported. Supported assignors: " + String.join(", ", assignors) + ".");
        }
        String regex = request.subscribedTopicRegex();
        return regex == null ? null : checkPattern(regex);
    }

    private static @Nullable GroupException checkPattern(String regex) {
        try {
            UserPattern.compile(regex);
            return null;
        } catch (RejectedPatternException e) {
            return new GroupException(
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    "SubscribedTopicRegex `" + abbreviated(regex) + "` is not a valid regular expression. "
                            + e.getMessage());
        }
    }

    private static @Nullable String abbreviated(String given) {
        return GroupRequestStrings.reason(given);
    }

    private static @Nullable String violation(ConsumerGroupHeartbeatRequest request, short version) {
        int epoch = request.memberEpoch();
        if (request.memberId().isBlank() && (version > 0 || epoch != EpochMember.JOIN_EPOCH)) {
            return "MemberId can't be empty.";
        }
        if (request.groupId().isBlank()) {
            return "GroupId can't be empty.";
        }
        if (request.instanceId() != null && request.instanceId().isBlank()) {
            return "InstanceId can't be empty.";
        }
        if (request.rackId() != null && request.rackId().isBlank()) {
            return "RackId can't be empty.";
        }
        if (GroupRequestStrings.check(request.groupId(), request.instanceId()) != ErrorCode.NONE
                || request.memberId().length() > MEMBER_ID_CHARS_MAX) {
            return "GroupId, MemberId or InstanceId is too long.";
        }
        if (epoch == EpochMember.STATIC_LEAVE_EPOCH && request.instanceId() == null) {
            return "InstanceId can't be null.";
        }
        if (epoch < EpochMember.STATIC_LEAVE_EPOCH) {
            return "MemberEpoch is invalid.";
        }
        return epoch == EpochMember.JOIN_EPOCH ? joinViolation(request) : null;
    }

    private static @Nullable String joinViolation(ConsumerGroupHeartbeatRequest request) {
        if (request.rebalanceTimeoutMs() == -1) {
            return "RebalanceTimeoutMs must be provided in first request.";
        }
        if (request.topicPartitions() == null || !request.topicPartitions().isEmpty()) {
            return "TopicPartitions must be empty when (re-)joining.";
        }
        return request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null
                ? "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining."
                : null;
    }

    private HeartbeatCommand command(RequestContext context, ConsumerGroupHeartbeatRequest request) {
        return new HeartbeatCommand(
                request.memberId(),
                request.memberEpoch(),
                request.instanceId(),
                request.rackId(),
                GroupRequestStrings.clientId(context),
                GroupRequestStrings.clientHost(context),
                request.rebalanceTimeoutMs(),
                request.subscribedTopicNames() == null ? null : new TreeSet<>(request.subscribedTopicNames()),
                request.subscribedTopicRegex(),
                request.serverAssignor(),
                request.topicPartitions() == null ? null : owned(request.topicPartitions()),
                patterns.matcherFor(context));
    }

    private static Map<UUID, Set<Integer>> owned(List<ConsumerGroupHeartbeatRequest.TopicPartitions> topics) {
        Map<UUID, Set<Integer>> owned = new HashMap<>();
        topics.forEach(topic ->
                owned.computeIfAbsent(topic.topicId(), id -> new HashSet<>()).addAll(topic.partitions()));
        return owned;
    }

    private static ConsumerGroupHeartbeatResponse response(HeartbeatResult result) {
        ConsumerGroupHeartbeatResponse response = new ConsumerGroupHeartbeatResponse()
                .setErrorCode(result.error().code())
                .setErrorMessage(result.message())
                .setMemberId(result.memberId())
                .setMemberEpoch(result.epoch())
                .setHeartbeatIntervalMs(result.intervalMs());
        return result.assignment() == null
                ? response
                : response.setAssignment(new ConsumerGroupHeartbeatResponse.Assignment()
                        .setTopicPartitions(AssignedPartition.byTopic(result.assignment()).stream()
                                .map(topic -> new ConsumerGroupHeartbeatResponse.TopicPartitions()
                                        .setTopicId(topic.get(0).topicId())
                                        .setPartitions(AssignedPartition.indexes(topic)))
                                .toList()));
    }
}
