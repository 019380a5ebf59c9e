package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.DeleteGroupsResponse.DeletableGroupResult;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles DeleteGroups, versions 0 to 3. Deletes empty groups with their committed offsets. */
public final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequest, DeleteGroupsResponse> {

    /** Groups that one request queues at a time. Other clients' commits and rebalances run between two batches. */
    static final int BATCH_SIZE = 250;

    private static final ErrorCode RETRY = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

    private final GroupCoordinator coordinator;

    public DeleteGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, DeleteGroupsRequest request, Consumer<DeleteGroupsResponse> reply) {
        deleteBatch(context, List.copyOf(new LinkedHashSet<>(request.groupsNames())), new ArrayList<>(), reply);
    }

    /** Deletes the next batch of the groups that have no result yet. */
    private void deleteBatch(
            RequestContext context,
            List<String> groupIds,
            List<DeletableGroupResult> results,
            Consumer<DeleteGroupsResponse> reply) {
        int end = Math.min(groupIds.size(), results.size() + BATCH_SIZE);
        FanOut.<String, DeletableGroupResult>collect(
                groupIds.subList(results.size(), end),
                (groupId, callback) ->
                        coordinator.deleteGroup(groupId, context, error -> callback.accept(result(groupId, error))),
                batch -> {
                    results.addAll(batch);
                    if (end < groupIds.size() && !isStalled(batch)) {
                        context.execute(() -> deleteBatch(context, groupIds, results, reply));
                    } else {
                        groupIds.subList(end, groupIds.size()).forEach(id -> results.add(result(id, RETRY)));
                        reply.accept(new DeleteGroupsResponse().setResults(results));
                    }
                });
    }

    /** Whether the batch made no progress, as when the store is down. Each further batch would wait for its own timeout. */
    private static boolean isStalled(List<DeletableGroupResult> batch) {
        return batch.stream().anyMatch(result -> result.errorCode() == RETRY.code())
                && batch.stream().noneMatch(result -> result.errorCode() == ErrorCode.NONE.code());
    }

    private static DeletableGroupResult result(String groupId, ErrorCode error) {
        return new DeletableGroupResult()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(message(groupId, error));
    }

    private static @Nullable String message(String groupId, ErrorCode error) {
        return switch (error) {
            case NONE -> null;
            case GROUP_ID_NOT_FOUND -> "Group " + groupId + " not found.";
            case NON_EMPTY_GROUP -> "Group " + groupId + " has members.";
            default -> "Group " + groupId + " cannot be deleted now; try again.";
        };
    }
}
