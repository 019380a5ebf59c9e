package io.rowlock.broker.api.streamsgroup;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.group.GroupRequestStrings;
import io.rowlock.broker.api.group.ResponseSizeBudget;
import io.rowlock.broker.api.metadata.AuthorizedOperations;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.group.DescribeGroupResult;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.store.EpochGroupSnapshot;
import io.rowlock.broker.group.store.GroupType;
import io.rowlock.broker.group.streams.StreamsGroup;
import io.rowlock.broker.group.streams.TaskOffsets;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.StreamsGroupDescribeRequest;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** StreamsGroupDescribe, versions 0 and 1. A group that is requested twice is described once. */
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
        ResponseSizeBudget budget = new ResponseSizeBudget();
        FanOut.<String, DescribedGroup>collect(
                new LinkedHashSet<>(request.groupIds()),
                (groupId, callback) -> new Lookup(context, request, groupId, budget, callback).start(),
                groups -> reply.accept(new StreamsGroupDescribeResponse().setGroups(groups)));
    }

    /** Reads a group's persisted state, and then the offsets that only the loaded group has. */
    private final class Lookup {
        private final RequestContext context;
        private final StreamsGroupDescribeRequest request;
        private final String groupId;
        private final ResponseSizeBudget budget;
        private final Consumer<DescribedGroup> callback;

        Lookup(
                RequestContext context,
                StreamsGroupDescribeRequest request,
                String groupId,
                ResponseSizeBudget budget,
                Consumer<DescribedGroup> callback) {
            this.context = context;
            this.request = request;
            this.groupId = groupId;
            this.budget = budget;
            this.callback = callback;
        }

        void start() {
            try {
                StreamsGroupApis.checkEnabled(image.get());
            } catch (GroupException e) {
                fail(e);
                return;
            }
            ErrorCode error = GroupRequestStrings.check(groupId);
            if (error == ErrorCode.NONE) {
                coordinator.describe(groupId, context, this::onFound);
            } else {
                fail(new GroupException(error));
            }
        }

        private void onFound(DescribeGroupResult found) {
            if (found.group() instanceof EpochGroupSnapshot group && group.type() == GroupType.STREAMS) {
                context.execute(() -> coordinator.onGroup(
                        groupId,
                        StreamsGroup.resolver(groupId, null),
                        context,
                        (loaded, now) -> {
                            finish(group, loaded.taskOffsets());
                            return Effects.NONE;
                        },
                        this::fail));
            } else if (found.error() == ErrorCode.NONE || found.error() == ErrorCode.GROUP_ID_NOT_FOUND) {
                fail(GroupException.notFound(groupId, GroupType.STREAMS, found.error() == ErrorCode.NONE));
            } else {
                fail(new GroupException(found.error()));
            }
        }

        private void finish(EpochGroupSnapshot group, Map<String, TaskOffsets> offsets) {
            if (!budget.tryReserve(GroupDescriptions.bytes(group, offsets))) {
                fail(new GroupException(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
                return;
            }
            callback.accept(GroupDescriptions.of(group, offsets, image.get())
                    .setAuthorizedOperations(
                            request.includeAuthorizedOperations()
                                    ? AuthorizedOperations.GROUP
                                    : AuthorizedOperations.OMITTED)
                    .setTopologyDescriptionStatus(request.includeTopologyDescription() ? DESCRIPTION_NOT_STORED : 0));
        }

        private void fail(GroupException rejection) {
            callback.accept(new DescribedGroup()
                    .setGroupId(groupId)
                    .setErrorCode(rejection.error().code())
                    .setErrorMessage(rejection.getMessage()));
        }
    }
}
