package io.rowlock.broker.transaction.api;

import static io.rowlock.broker.api.AuthorizationRules.both;
import static io.rowlock.broker.api.AuthorizationRules.checkGroup;
import static io.rowlock.broker.api.AuthorizationRules.checkTopic;
import static io.rowlock.broker.api.AuthorizationRules.checkTransactionalId;
import static io.rowlock.broker.api.AuthorizationRules.map;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.broker.api.AuthorizationRules.redacting;
import static io.rowlock.broker.api.AuthorizationRules.whole;
import static io.rowlock.broker.api.AuthorizationRules.withTopicIds;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.rowlock.protocol.acl.AclOperation.READ;
import static io.rowlock.protocol.acl.AclOperation.WRITE;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.AddOffsetsToTxnRequest;
import io.rowlock.protocol.message.AddOffsetsToTxnResponse;
import io.rowlock.protocol.message.DescribeTransactionsRequest;
import io.rowlock.protocol.message.DescribeTransactionsResponse;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import io.rowlock.protocol.message.TxnOffsetCommitRequest;
import io.rowlock.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.rowlock.protocol.message.TxnOffsetCommitResponse;
import io.rowlock.protocol.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.rowlock.protocol.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.function.Supplier;

/** Authorizes the APIs of transactions. */
public final class TransactionAuthorization {

    private static final int COMMIT_TOPIC_ID_VERSION = 6;

    private TransactionAuthorization() {}

    public static AuthorizationRule<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> addOffsets() {
        return whole(
                (access, request) -> checkIdAndGroup(access, request.transactionalId(), request.groupId()),
                (request, error) -> new AddOffsetsToTxnResponse().setErrorCode(error.code()));
    }

    public static AuthorizationRule<EndTxnRequest, EndTxnResponse> endTxn() {
        return whole(
                (access, request) -> checkTransactionalId(access, WRITE, request.transactionalId()),
                (request, error) -> new EndTxnResponse().setErrorCode(error.code()));
    }

    public static AuthorizationRule<TxnOffsetCommitRequest, TxnOffsetCommitResponse> txnOffsetCommit(
            Supplier<MetadataImage> image) {
        AuthorizationRule<TxnOffsetCommitRequest, TxnOffsetCommitResponse> ids = whole(
                (access, request) -> checkIdAndGroup(access, request.transactionalId(), request.groupId()),
                (request, error) ->
                        new TxnOffsetCommitResponse().setTopics(map(request.topics(), topic -> failed(topic, error))));
        AuthorizationRule<TxnOffsetCommitRequest, TxnOffsetCommitResponse> topics = withTopicIds(
                COMMIT_TOPIC_ID_VERSION,
                byId -> perItem(
                        TxnOffsetCommitRequest::topics,
                        TxnOffsetCommitRequest::setTopics,
                        TxnOffsetCommitResponse::topics,
                        TxnOffsetCommitResponse::setTopics,
                        (access, topic) -> byId
                                ? checkTopic(access, READ, image.get(), topic.topicId())
                                : checkTopic(access, READ, topic.name()),
                        TransactionAuthorization::failed));
        return both(ids, topics);
    }

    private static ErrorCode checkIdAndGroup(Access access, String transactionalId, String groupId) {
        ErrorCode error = checkTransactionalId(access, WRITE, transactionalId);
        return error == ErrorCode.NONE ? checkGroup(access, READ, groupId) : error;
    }

    private static TxnOffsetCommitResponseTopic failed(TxnOffsetCommitRequestTopic topic, ErrorCode error) {
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(map(
                        topic.partitions(),
                        partition -> new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code())));
    }

    /** Omits the topics that the client may not describe. */
    public static AuthorizationRule<DescribeTransactionsRequest, DescribeTransactionsResponse> describeTransactions() {
        AuthorizationRule<DescribeTransactionsRequest, DescribeTransactionsResponse> ids = perItem(
                DescribeTransactionsRequest::transactionalIds,
                DescribeTransactionsRequest::setTransactionalIds,
                DescribeTransactionsResponse::transactionStates,
                DescribeTransactionsResponse::setTransactionStates,
                (access, id) -> checkTransactionalId(access, DESCRIBE, id),
                (id, error) -> new DescribeTransactionsResponse.TransactionState()
                        .setTransactionalId(id)
                        .setErrorCode(error.code()));
        return both(
                ids,
                redacting((access, response) -> response.transactionStates()
                        .forEach(state -> state.setTopics(state.topics().stream()
                                .filter(topic -> access.permits(DESCRIBE, ResourceType.TOPIC, topic.topic()))
                                .toList()))));
    }

    /** Lists the ids that the client may describe. */
    public static AuthorizationRule<ListTransactionsRequest, ListTransactionsResponse> listTransactions() {
        return redacting((access, response) -> response.setTransactionStates(response.transactionStates().stream()
                .filter(state -> access.permits(DESCRIBE, ResourceType.TRANSACTIONAL_ID, state.transactionalId()))
                .toList()));
    }

    public static AuthorizationRule<InitProducerIdRequest, InitProducerIdResponse> initProducerId() {
        return whole(
                TransactionAuthorization::checkProducer,
                (request, error) ->
                        new InitProducerIdResponse().setErrorCode(error.code()).setProducerEpoch((short) -1));
    }

    /** An idempotent producer needs IDEMPOTENT_WRITE on the cluster, or WRITE on any topic (KIP-679). */
    private static ErrorCode checkProducer(Access access, InitProducerIdRequest request) {
        String id = request.transactionalId();
        if (id != null) {
            return checkTransactionalId(access, WRITE, id);
        }
        return access.permitsCluster(IDEMPOTENT_WRITE) || access.authorizeAny(WRITE, ResourceType.TOPIC)
                ? ErrorCode.NONE
                : ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    }
}
