package io.rowlock.broker.group.api.consumer;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.group.api.EpochGroupDescriber;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.message.ConsumerGroupDescribeRequest;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Handles ConsumerGroupDescribe, versions 0 and 1. */
record ConsumerGroupDescribeHandler(ConsumerGroupApis apis)
        implements ApiHandler<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> {

    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    /** The estimated size of a member in the response, without its topics. */
    private static final long MEMBER_BYTES = 512;
    /** The estimated size of a subscribed topic or a partition. */
    private static final long ENTRY_BYTES = 64;

    @Override
    public void handle(
            RequestContext context,
            ConsumerGroupDescribeRequest request,
            Consumer<ConsumerGroupDescribeResponse> reply) {
        int operations =
                request.includeAuthorizedOperations() ? AuthorizedOperations.GROUP : AuthorizedOperations.OMITTED;
        new EpochGroupDescriber<>(apis.coordinator(), GroupType.CONSUMER, ConsumerGroupDescribeHandler::failure)
                .describeAll(
                        context,
                        request.groupIds(),
                        (group, entry) -> entry.complete(
                                group.members().stream()
                                        .mapToLong(ConsumerGroupDescribeHandler::bytes)
                                        .sum(),
                                () -> describe(group, operations)),
                        groups -> reply.accept(new ConsumerGroupDescribeResponse().setGroups(groups)));
    }

    private static DescribedGroup describe(EpochGroupSnapshot group, int operations) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.stateName())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(Objects.requireNonNullElse(group.assignor(), ""))
                .setMembers(group.members().stream()
                        .map(ConsumerGroupDescribeHandler::member)
                        .toList())
                .setAuthorizedOperations(operations);
    }

    private static long bytes(EpochMemberSnapshot member) {
        long entries = (long) member.metadata().subscription().topics().size()
                + member.current().assigned().size()
                + member.target().size();
        return MEMBER_BYTES + ENTRY_BYTES * entries;
    }

    private static DescribedGroup failure(String groupId, GroupException rejection) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(rejection.error().code())
                .setErrorMessage(rejection.getMessage());
    }

    private static ConsumerGroupDescribeResponse.Member member(EpochMemberSnapshot member) {
        MemberMetadata metadata = member.metadata();
        SortedSet<AssignedPartition> held =
                new TreeSet<>(member.current().assigned().keySet());
        held.addAll(member.current().revoking().keySet());
        return new ConsumerGroupDescribeResponse.Member()
                .setMemberId(metadata.memberId())
                .setInstanceId(metadata.instanceId())
                .setRackId(metadata.rackId())
                .setMemberEpoch(member.current().epoch())
                .setClientId(metadata.clientId())
                .setClientHost(metadata.clientHost())
                .setSubscribedTopicNames(List.copyOf(metadata.subscription().topics()))
                .setSubscribedTopicRegex(
                        Objects.requireNonNullElse(metadata.subscription().regex(), ""))
                .setAssignment(assignment(held))
                .setTargetAssignment(assignment(member.target()))
                .setMemberType(metadata.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    private static ConsumerGroupDescribeResponse.Assignment assignment(SortedSet<AssignedPartition> partitions) {
        return new ConsumerGroupDescribeResponse.Assignment()
                .setTopicPartitions(AssignedPartition.byTopic(partitions).stream()
                        .map(topic -> new ConsumerGroupDescribeResponse.TopicPartitions()
                                .setTopicId(topic.get(0).topicId())
                                .setTopicName(topic.get(0).name())
                                .setPartitions(AssignedPartition.indexes(topic)))
                        .toList());
    }
}
