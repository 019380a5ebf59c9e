package io.rowlock.broker.share.api.group;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.api.EpochGroupDescriber;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.message.ShareGroupDescribeRequest;
import io.rowlock.protocol.message.ShareGroupDescribeResponse;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.Assignment;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.Member;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.TopicPartitions;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** ShareGroupDescribe, version 1. */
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
        int operations =
                request.includeAuthorizedOperations() ? AuthorizedOperations.GROUP : AuthorizedOperations.OMITTED;
        new EpochGroupDescriber<>(coordinator, GroupType.SHARE, ShareGroupDescribeHandler::failure)
                .describeAll(
                        context,
                        request.groupIds(),
                        (group, entry) -> entry.complete(
                                group.members().stream()
                                        .mapToLong(ShareGroupDescribeHandler::bytes)
                                        .sum(),
                                () -> describe(group, now, operations)),
                        groups -> reply.accept(new ShareGroupDescribeResponse().setGroups(groups)));
    }

    private static DescribedGroup describe(EpochGroupSnapshot group, MetadataImage image, int operations) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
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

    private static DescribedGroup failure(String groupId, GroupException rejection) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(rejection.error().code())
                .setErrorMessage(rejection.getMessage());
    }
}
