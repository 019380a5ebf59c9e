package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.group.ShareOffsets;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.broker.group.share.ShareStateResult;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.LinkOffsetsRequest;
import io.rowlock.protocol.message.LinkOffsetsRequest.CopiedGroup;
import io.rowlock.protocol.message.LinkOffsetsRequest.CopiedOffset;
import io.rowlock.protocol.message.LinkOffsetsResponse;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Serves LinkOffsets on the coordinator of the groups.
 *
 * <p>A group stops following its source at its first local member or commit, unless it goes on committing in the source before the
 * promotion. Its offsets are then only compared with the source's. Before the promotion, any difference is a problem. Afterwards, only a lower offset or a further commit
 * in the source is one.
 */
record OffsetReceiver(LinkEnvironment node) {

    private record Result(String groupId, ErrorCode error, boolean diverged) {}

    private record LocalOffsets(ErrorCode error, Map<PartitionId, Long> offsets) {}

    CompletionStage<LinkOffsetsResponse> store(LinkOffsetsRequest request) {
        return Stages.forEach(request.groups(), group -> store(group, request.readAtMs()))
                .thenApply(results -> new LinkOffsetsResponse()
                        .setErrorCodes(results.stream()
                                .map(each -> each.error().code())
                                .toList())
                        .setDivergedGroups(results.stream()
                                .filter(Result::diverged)
                                .map(Result::groupId)
                                .toList()));
    }

    private CompletionStage<Result> store(CopiedGroup group, long readAtMillis) {
        return node.groups()
                .copyOffsets(group, readAtMillis)
                .thenCompose(error -> error == ErrorCode.NON_EMPTY_GROUP
                        ? (group.share() ? readStartOffsets(group) : readCommitted(group))
                                .thenApply(local -> compare(group, local))
                        : CompletableFuture.completedFuture(new Result(group.groupId(), error, false)));
    }

    private Result compare(CopiedGroup group, LocalOffsets local) {
        return local.error() == ErrorCode.NONE
                ? new Result(
                        group.groupId(),
                        ErrorCode.NON_EMPTY_GROUP,
                        group.offsets().stream().anyMatch(source -> diverges(source, local)))
                : new Result(group.groupId(), local.error(), false);
    }

    /** A group that has moved here passes its last offset in the source. That is expected once the topic is promoted. */
    private boolean diverges(CopiedOffset source, LocalOffsets local) {
        TopicInfo topic = node.image().topic(source.topicId());
        long here = local.offsets().getOrDefault(new PartitionId(source.topicId(), source.index()), -1L);
        return topic != null
                && (LinkedTopic.isLinked(topic.configs()) ? here != source.offset() : here < source.offset());
    }

    private CompletionStage<LocalOffsets> readCommitted(CopiedGroup group) {
        Set<UUID> topics = group.offsets().stream().map(CopiedOffset::topicId).collect(Collectors.toSet());
        CompletableFuture<OffsetFetchResult> read = new CompletableFuture<>();
        node.groups()
                .fetch(
                        new CommittedOffsetQuery(
                                group.groupId(), topics, group.offsets().size()),
                        MemberClaim.NON_MEMBER,
                        Runnable::run,
                        read::complete);
        return read.thenApply(result -> new LocalOffsets(
                result.error(),
                result.offsets().stream()
                        .collect(Collectors.toMap(
                                each -> new PartitionId(each.topicId(), each.partition()), CommittedOffset::offset))));
    }

    private CompletionStage<LocalOffsets> readStartOffsets(CopiedGroup group) {
        CompletableFuture<ShareStateResult> read = new CompletableFuture<>();
        new ShareOffsets(node.groups()).read(group.groupId(), Runnable::run, read::complete);
        return read.thenApply(result -> new LocalOffsets(
                result.error(),
                result.partitions().stream()
                        .collect(Collectors.toMap(
                                each -> new PartitionId(
                                        each.key().topicId(), each.key().partition()),
                                each -> each.state().startOffset()))));
    }
}
