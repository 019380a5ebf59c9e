package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.share.SharePartitions;
import io.rowlock.broker.share.api.fetch.ShareSession.Member;
import io.rowlock.broker.share.records.AcknowledgeResult;
import io.rowlock.broker.share.records.Acknowledgement;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The steps that ShareFetch and ShareAcknowledge have in common. They run on the event loop. */
record ShareRequests(SharePartitions partitions, Supplier<MetadataImage> image) {
    private static final int MEMBER_ID_LENGTH_MAX = 36;

    /** An error for a whole request. */
    record Rejection(ErrorCode error, String message) {
        Rejection(ErrorCode error) {
            this(error, String.valueOf(error.defaultMessage()));
        }
    }

    /** Checks the ids and the right to read as the group. Returns null if the request may proceed. */
    @Nullable
    Rejection check(RequestContext context, @Nullable String groupId, @Nullable String memberId) {
        if (groupId == null || !WriteValidator.isValidGroupId(groupId)) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "The group id must be set, and have at most " + WriteValidator.GROUP_ID_BYTES_MAX + " bytes.");
        }
        if (!context.access().authorize(AclOperation.READ, ResourceType.GROUP, groupId)) {
            return new Rejection(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        }
        if (memberId == null || memberId.isEmpty() || memberId.length() > MEMBER_ID_LENGTH_MAX) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST, "The member id must have 1 to " + MEMBER_ID_LENGTH_MAX + " characters.");
        }
        return null;
    }

    /** Returns NONE if the topic exists and the client may read it. */
    ErrorCode checkTopic(RequestContext context, UUID topicId) {
        TopicInfo topic = image.get().topic(topicId);
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        return context.access().authorize(AclOperation.READ, ResourceType.TOPIC, topic.name())
                ? ErrorCode.NONE
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /** An ACL may be removed while a fetch waits. */
    boolean mayStillRead(RequestContext context, Member member, UUID topicId) {
        return context.access().permits(AclOperation.READ, ResourceType.GROUP, member.groupId())
                && checkTopic(context, topicId) != ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /** Applies the acknowledgements at once, and completes on any thread when each partition has its result. */
    CompletionStage<Map<PartitionId, AcknowledgeResult>> acknowledge(
            RequestContext context,
            Member member,
            Map<PartitionId, List<AcknowledgementBatch>> batches,
            boolean renew) {
        Map<PartitionId, CompletableFuture<AcknowledgeResult>> pending = new LinkedHashMap<>();
        batches.forEach((id, ofPartition) -> pending.put(
                id, acknowledge(context, member, id, ofPartition, renew).toCompletableFuture()));
        return CompletableFuture.allOf(pending.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> {
                    Map<PartitionId, AcknowledgeResult> results = new LinkedHashMap<>();
                    pending.forEach((id, result) -> results.put(id, result.join()));
                    return results;
                });
    }

    private CompletionStage<AcknowledgeResult> acknowledge(
            RequestContext context, Member member, PartitionId id, List<AcknowledgementBatch> batches, boolean renew) {
        ErrorCode error = checkTopic(context, id.topicId());
        if (error != ErrorCode.NONE || batches.isEmpty()) {
            return CompletableFuture.completedFuture(AcknowledgeResult.of(error));
        }
        List<Acknowledgement> parsed = AcknowledgementBatch.parse(batches, renew);
        return parsed == null
                ? CompletableFuture.completedFuture(new AcknowledgeResult(
                        ErrorCode.INVALID_REQUEST,
                        "Acknowledgement batches must be in offset order, and have one known type, or one for each"
                                + " offset. A renewal needs IsRenewAck."))
                : partitions.acknowledge(member.keyOf(id), member.memberId(), parsed);
    }

    int lockDurationMs(Member member) {
        return partitions.settings(member.groupId()).recordLockDurationMs();
    }
}
