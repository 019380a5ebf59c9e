package io.rowlock.broker.transaction.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.broker.transaction.TransactionService;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.TxnOffsetCommitRequest;
import io.rowlock.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.rowlock.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.rowlock.protocol.message.TxnOffsetCommitResponse;
import io.rowlock.protocol.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.rowlock.protocol.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Handles TxnOffsetCommit, versions 0 to 6, on the group's coordinator. It first has the transaction's coordinator verify
 * the transaction or, from version 5, begin it.
 *
 * @param metadataMax the maximum length of an offset's metadata, in characters
 */
record TxnOffsetCommitHandler(
        TransactionService transactions, GroupCoordinator groups, Supplier<MetadataImage> image, int metadataMax)
        implements ApiHandler<TxnOffsetCommitRequest, TxnOffsetCommitResponse> {

    private static final int ABORTABLE_VERSION = 4;
    private static final int IMPLICIT_ADD_VERSION = 5;
    private static final int TOPIC_ID_VERSION = 6;

    /** A valid offset and its entry in the response. */
    private record Valid(OffsetCommit commit, TxnOffsetCommitResponsePartition result) {}

    @Override
    public void handle(
            RequestContext context, TxnOffsetCommitRequest request, Consumer<TxnOffsetCommitResponse> reply) {
        short version = context.apiVersion();
        List<Valid> valid = new ArrayList<>();
        TxnOffsetCommitResponse response = new TxnOffsetCommitResponse()
                .setTopics(request.topics().stream()
                        .map(topic -> validate(version, request.groupId(), topic, valid))
                        .toList());
        if (valid.isEmpty()) {
            reply.accept(response);
            return;
        }
        Consumer<OffsetCommitResult> respond = result -> {
            for (Valid each : valid) {
                each.result()
                        .setErrorCode(
                                errorOf(each.commit().key(), result, version).code());
            }
            reply.accept(response);
        };
        transactions
                .verify(
                        request.transactionalId(),
                        request.producerId(),
                        request.producerEpoch(),
                        null,
                        version >= IMPLICIT_ADD_VERSION)
                .thenAccept(verified -> {
                    if (verified.error() != ErrorCode.NONE) {
                        respond.accept(OffsetCommitResult.failure(fromTransactionCoordinator(verified.error())));
                        return;
                    }
                    groups.commitInTransaction(
                            request.groupId(),
                            new MemberClaim(
                                    request.memberId(), request.groupInstanceId(), request.generationIdOrMemberEpoch()),
                            new TransactionalOffsets(
                                    request.transactionalId(),
                                    request.producerId(),
                                    request.producerEpoch(),
                                    verified.transactionNumber(),
                                    valid.stream().map(Valid::commit).toList()),
                            context,
                            respond);
                });
    }

    private TxnOffsetCommitResponseTopic validate(
            short version, String groupId, TxnOffsetCommitRequestTopic requested, List<Valid> valid) {
        TopicInfo topic = version >= TOPIC_ID_VERSION
                ? image.get().topic(requested.topicId())
                : image.get().topic(requested.name());
        boolean validGroup = !groupId.isEmpty() && WriteValidator.isValidGroupId(groupId);
        List<TxnOffsetCommitResponsePartition> results = new ArrayList<>();
        for (TxnOffsetCommitRequestPartition partition : requested.partitions()) {
            TxnOffsetCommitResponsePartition result =
                    new TxnOffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
            String metadata = Objects.requireNonNullElse(partition.committedMetadata(), "");
            ErrorCode error = ErrorCode.NONE;
            if (!validGroup) {
                error = ErrorCode.INVALID_GROUP_ID;
            } else if (topic == null) {
                error = unknownTopic(version);
            } else if (topic.partition(partition.partitionIndex()) == null) {
                error = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            } else if (metadata.length() > metadataMax) {
                error = ErrorCode.OFFSET_METADATA_TOO_LARGE;
            } else {
                OffsetKey key = new OffsetKey(groupId, topic.id(), partition.partitionIndex());
                valid.add(new Valid(
                        new OffsetCommit(
                                key, partition.committedOffset(), partition.committedLeaderEpoch(), metadata, null),
                        result));
            }
            results.add(result.setErrorCode(error.code()));
        }
        return new TxnOffsetCommitResponseTopic()
                .setName(requested.name())
                .setTopicId(requested.topicId())
                .setPartitions(results);
    }

    private static ErrorCode errorOf(OffsetKey key, OffsetCommitResult result, short version) {
        if (result.missingTopics().contains(key.topicId())) {
            return unknownTopic(version);
        }
        return result.positions().contains(key) ? ErrorCode.POLICY_VIOLATION : forVersion(result.error(), version);
    }

    /** The client must retry here, instead of looking for another group coordinator. */
    private static ErrorCode fromTransactionCoordinator(ErrorCode error) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, CONCURRENT_TRANSACTIONS ->
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
            default -> error;
        };
    }

    private static ErrorCode forVersion(ErrorCode error, short version) {
        return switch (error) {
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> version < ABORTABLE_VERSION ? ErrorCode.INVALID_TXN_STATE : error;
            case GROUP_ID_NOT_FOUND, STALE_MEMBER_EPOCH ->
                version < TOPIC_ID_VERSION ? ErrorCode.ILLEGAL_GENERATION : error;
            // Java clients before 2.1 treat COORDINATOR_LOAD_IN_PROGRESS as fatal.
            case COORDINATOR_LOAD_IN_PROGRESS -> version < 2 ? ErrorCode.COORDINATOR_NOT_AVAILABLE : error;
            default -> error;
        };
    }

    private static ErrorCode unknownTopic(short version) {
        return version >= TOPIC_ID_VERSION ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
}
