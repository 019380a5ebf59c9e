package io.rowlock.broker.api.sharegroup;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.group.ResponseSizeBudget;
import io.rowlock.broker.api.metadata.AuthorizedOperations;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.group.DescribeGroupResult;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.store.AssignedPartition;
import io.rowlock.broker.group.store.EpochGroupSnapshot;
import io.rowlock.broker.group.store.EpochMemberSnapshot;
import io.rowlock.broker.group.store.GroupType;
import io.rowlock.broker.group.store.MemberMetadata;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareGroupDescribeRequest;
import io.rowlock.protocol.message.ShareGroupDescribeResponse;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.Assignment;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.Member;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.TopicPartitions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** ShareGroupDescribe, version 1. A group that is requested twice is described once. */
final class ShareGroupDescribeHandler implements ApiHandler<ShareGroupDescribeRequest, ShareGroupDescribeResponse> {

    /** The estimated size of a member in the response, without its variable parts. */
    private static final long MEMBER_BYTES = 256;

    /** The estimated size of a subscribed topic without its name, and of an assigned partition. */
    private static final long ITEM_BYTES = 32;

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> image;

    ShareGroupDescribeHandler(GroupCoordinator coordinator, Supplier<MetadataImage> image) {
        this.coordinator = coordinator;
        this.image = image;
    }

    @Override
    public void handle(
            RequestContext context, ShareGroupDescribeRequest request, Consumer<ShareGroupDescribeResponse> reply) {
        MetadataImage now = image.get();
        ResponseSizeBudget budget = new ResponseSizeBudget();
        int operations =
                request.includeAuthorizedOperations() ? AuthorizedOperations.GROUP : AuthorizedOperations.OMITTED;
        FanOut.<String, DescribedGroup>collect(
                new LinkedHashSet<>(request.groupIds()),
                (groupId, callback) -> {
                    ErrorCode rejection = ShareGroupApis.check(now, groupId);
                    if (rejection != ErrorCode.NONE) {
                        callback.accept(failure(groupId, rejection));
                    } else {
                        coordinator.describe(
                                groupId,
                                context,
                                found -> callback.accept(describe(groupId, found, now, budget, operations)));
                    }
                },
                groups -> reply.accept(new ShareGroupDescribeResponse().setGroups(groups)));
    }

    private static DescribedGroup describe(
            String groupId, DescribeGroupResult found, MetadataImage image, ResponseSizeBudget budget, int operations) {
        if (!(found.group() instanceof EpochGroupSnapshot group) || group.type() != GroupType.SHARE) {
            return failure(groupId, found.error() == ErrorCode.NONE ? ErrorCode.GROUP_ID_NOT_FOUND : found.error());
        }
        if (!budget.tryReserve(group.members().stream()
                .mapToLong(ShareGroupDescribeHandler::bytes)
                .sum())) {
            return failure(groupId, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        }
        return new DescribedGroup()
                .setGroupId(groupId)
                .setGroupState(group.stateName())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(Objects.requireNonNullElse(group.assignor(), ""))
                .setMembers(group.members().stream()
                        .map(member -> describe(member, image))
                        .toList())
                .setAuthorizedOperations(operations);
    }

    /** Omits the partitions of deleted topics, which a member has until its next heartbeat. */
    private static Member describe(EpochMemberSnapshot member, MetadataImage image) {
        MemberMetadata metadata = member.metadata();
        List<TopicPartitions> topics = AssignedPartition.byTopic(
                        member.current().assigned().keySet())
                .stream()
                .filter(ofTopic -> image.topic(ofTopic.get(0).topicId()) != null)
                .map(ofTopic -> new TopicPartitions()
                        .setTopicId(ofTopic.get(0).topicId())
                        .setTopicName(ofTopic.get(0).name())
                        .setPartitions(AssignedPartition.indexes(ofTopic)))
                .toList();
        return new Member()
                .setMemberId(metadata.memberId())
                .setRackId(metadata.rackId())
                .setMemberEpoch(member.current().epoch())
                .setClientId(metadata.clientId())
                .setClientHost(metadata.clientHost())
                .setSubscribedTopicNames(List.copyOf(metadata.subscription().topics()))
                .setAssignment(new Assignment().setTopicPartitions(topics));
    }

    private static long bytes(EpochMemberSnapshot member) {
        MemberMetadata metadata = member.metadata();
        return MEMBER_BYTES
                + metadata.clientId().length()
                + Objects.requireNonNullElse(metadata.rackId(), "").length()
                + ITEM_BYTES * member.current().assigned().size()
                + metadata.subscription().topics().stream()
                        .mapToLong(topic -> ITEM_BYTES + topic.length())
                        .sum();
    }

    private static DescribedGroup failure(String groupId, ErrorCode error) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(ShareGroupApis.message(error, groupId));
    }
}
