package io.rowlock.broker.group.api.streams;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.api.EpochGroupDescriber;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.streams.StreamsGroup;
import io.rowlock.broker.group.streams.TaskOffsets;
import io.rowlock.protocol.message.StreamsGroupDescribeRequest;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** StreamsGroupDescribe, versions 0 and 1. */
final class StreamsGroupDescribeHandler
        implements ApiHandler<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> {

    /** The status of a topology description (KIP-1331) on a broker without a plugin that stores them. */
    private static final byte DESCRIPTION_NOT_STORED = 1;

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> image;

    StreamsGroupDescribeHandler(GroupCoordinator coordinator, Supplier<MetadataImage> image) {
        this.coordinator = coordinator;
        this.image = image;
    }

    @Override
    public void handle(
            RequestContext context, StreamsGroupDescribeRequest request, Consumer<StreamsGroupDescribeResponse> reply) {
        new EpochGroupDescriber<>(coordinator, GroupType.STREAMS, StreamsGroupDescribeHandler::failure)
                .describeAll(
                        context,
                        request.groupIds(),
                        (group, entry) -> context.execute(() -> describe(context, request, group, entry)),
                        groups -> reply.accept(new StreamsGroupDescribeResponse().setGroups(groups)));
    }

    /** Adds the task offsets to the persisted state. Only the loaded group has them. */
    private void describe(
            RequestContext context,
            StreamsGroupDescribeRequest request,
            EpochGroupSnapshot group,
            EpochGroupDescriber.Entry<DescribedGroup> entry) {
        int operations =
                request.includeAuthorizedOperations() ? AuthorizedOperations.GROUP : AuthorizedOperations.OMITTED;
        byte status = request.includeTopologyDescription() ? DESCRIPTION_NOT_STORED : 0;
        coordinator.onGroup(
                group.groupId(),
                StreamsGroup.resolver(group.groupId(), null),
                context,
                (loaded, now) -> {
                    Map<String, TaskOffsets> offsets = loaded.taskOffsets();
                    entry.complete(
                            GroupDescriptions.bytes(group, offsets),
                            () -> GroupDescriptions.of(group, offsets, image.get())
                                    .setAuthorizedOperations(operations)
                                    .setTopologyDescriptionStatus(status));
                    return Effects.NONE;
                },
                entry::fail);
    }

    private static DescribedGroup failure(String groupId, GroupException rejection) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(rejection.error().code())
                .setErrorMessage(rejection.getMessage());
    }
}
