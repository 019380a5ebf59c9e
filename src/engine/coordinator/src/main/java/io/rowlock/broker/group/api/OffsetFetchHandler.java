package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Handles OffsetFetch, versions 1 to 10. With RequireStable, a partition with a pending offset fails (KIP-447). If a request
 * repeats a group or a partition, only the first entry counts.
 */
public final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequest, OffsetFetchResponse> {

    private static final short GROUP_ERROR_VERSION = 2;
    private static final short BATCH_VERSION = 8;
    private static final short TOPIC_ID_VERSION = 10;

    /** The estimated size of a partition in the response, without its metadata. */
    static final int OFFSET_BYTES = 32;

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> image;

    public OffsetFetchHandler(GroupCoordinator coordinator, Supplier<MetadataImage> image) {
        this.coordinator = coordinator;
        this.image = image;
    }

    @Override
    public void handle(RequestContext context, OffsetFetchRequest request, Consumer<OffsetFetchResponse> reply) {
        short version = context.apiVersion();
        ResponseSizeBudget budget = new ResponseSizeBudget();
        if (version < BATCH_VERSION) {
            fetch(
                    context,
                    budget,
                    asGroup(request),
                    request.requireStable(),
                    result -> reply.accept(single(version, request, result)));
            return;
        }
        FanOut.<OffsetFetchRequestGroup, OffsetFetchResponseGroup>collect(
                distinctGroups(request.groups()),
                (group, callback) -> fetch(context, budget, group, request.requireStable(), callback),
                groups -> reply.accept(new OffsetFetchResponse().setGroups(groups)));
    }

    private static Collection<OffsetFetchRequestGroup> distinctGroups(List<OffsetFetchRequestGroup> groups) {
        Map<String, OffsetFetchRequestGroup> first = new LinkedHashMap<>();
        groups.forEach(group -> first.putIfAbsent(group.groupId(), group));
        return first.values();
    }

    private void fetch(
            RequestContext context,
            ResponseSizeBudget budget,
            OffsetFetchRequestGroup requested,
            boolean requireStable,
            Consumer<OffsetFetchResponseGroup> callback) {
        if (!WriteValidator.isValidGroupId(requested.groupId())) {
            callback.accept(new OffsetFetchResponseGroup()
                    .setGroupId(requested.groupId())
                    .setErrorCode(ErrorCode.INVALID_GROUP_ID.code()));
            return;
        }
        boolean byId = context.apiVersion() >= TOPIC_ID_VERSION;
        OffsetFetchTopics topics = new OffsetFetchTopics(image.get(), byId, requested.topics());
        CommittedOffsetQuery query = topics.query(requested.groupId());
        coordinator.fetch(
                requireStable ? query.includingPending() : query,
                new MemberClaim(Objects.requireNonNullElse(requested.memberId(), ""), null, requested.memberEpoch()),
                context,
                found -> callback.accept(
                        topics.knowsAllTopics(found.offsets()) && budget.tryReserve(bytes(found))
                                ? group(requested, topics, found)
                                : new OffsetFetchResponseGroup()
                                        .setGroupId(requested.groupId())
                                        .setErrorCode(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code())));
    }

    private static long bytes(OffsetFetchResult found) {
        return found.offsets().stream()
                .mapToLong(offset -> OFFSET_BYTES + offset.metadata().length())
                .sum();
    }

    private static OffsetFetchResponseGroup group(
            OffsetFetchRequestGroup requested, OffsetFetchTopics topics, OffsetFetchResult found) {
        OffsetFetchResponseGroup group = new OffsetFetchResponseGroup().setGroupId(requested.groupId());
        return found.error() == ErrorCode.NONE
                ? group.setTopics(topics.response(found.offsets()))
                : group.setErrorCode(clientError(found.error()).code());
    }

    /** Java clients before 4.0 treat COORDINATOR_NOT_AVAILABLE as fatal here, but retry on NOT_COORDINATOR. */
    private static ErrorCode clientError(ErrorCode error) {
        return error == ErrorCode.COORDINATOR_NOT_AVAILABLE ? ErrorCode.NOT_COORDINATOR : error;
    }

    // Before version 8 there is one group

    private static OffsetFetchRequestGroup asGroup(OffsetFetchRequest request) {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(request.groupId());
        return request.topics() == null
                ? group.setTopics(null)
                : group.setTopics(request.topics().stream()
                        .map(topic -> new OffsetFetchRequestTopics()
                                .setName(topic.name())
                                .setPartitionIndexes(topic.partitionIndexes()))
                        .toList());
    }

    private static OffsetFetchResponse single(
            short version, OffsetFetchRequest request, OffsetFetchResponseGroup result) {
        short error = result.errorCode();
        if (error != ErrorCode.NONE.code() && version < GROUP_ERROR_VERSION && request.topics() != null) {
            // Version 1 has no other place for an error.
            return new OffsetFetchResponse()
                    .setTopics(request.topics().stream()
                            .map(topic -> new OffsetFetchResponseTopic()
                                    .setName(topic.name())
                                    .setPartitions(topic.partitionIndexes().stream()
                                            .map(index -> failedPartition(index, error))
                                            .toList()))
                            .toList());
        }
        return new OffsetFetchResponse()
                .setErrorCode(error)
                .setTopics(result.topics().stream()
                        .map(topic -> new OffsetFetchResponseTopic()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .map(each -> new OffsetFetchResponsePartition()
                                                .setPartitionIndex(each.partitionIndex())
                                                .setCommittedOffset(each.committedOffset())
                                                .setCommittedLeaderEpoch(each.committedLeaderEpoch())
                                                .setMetadata(each.metadata())
                                                .setErrorCode(each.errorCode()))
                                        .toList()))
                        .toList());
    }

    private static OffsetFetchResponsePartition failedPartition(int index, short error) {
        return new OffsetFetchResponsePartition()
                .setPartitionIndex(index)
                .setCommittedOffset(-1)
                .setCommittedLeaderEpoch(-1)
                .setMetadata("")
                .setErrorCode(error);
    }
}
