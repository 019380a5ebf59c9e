package io.rowlock.broker.records;

import static io.rowlock.broker.api.AuthorizationRules.checkTopic;
import static io.rowlock.broker.api.AuthorizationRules.checkTransactionalId;
import static io.rowlock.broker.api.AuthorizationRules.map;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.broker.api.AuthorizationRules.whole;
import static io.rowlock.broker.api.AuthorizationRules.withTopicIds;
import static io.rowlock.protocol.acl.AclOperation.CLUSTER_ACTION;
import static io.rowlock.protocol.acl.AclOperation.DELETE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.READ;
import static io.rowlock.protocol.acl.AclOperation.WRITE;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.rowlock.protocol.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import io.rowlock.protocol.message.DescribeProducersRequest;
import io.rowlock.protocol.message.DescribeProducersResponse;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import io.rowlock.protocol.record.RecordBatch;
import java.util.function.Supplier;

/** Authorizes the APIs that write, read and delete records. */
public final class RecordAuthorization {

    private static final int PRODUCE_TOPIC_ID_VERSION = 13;

    private RecordAuthorization() {}

    public static AuthorizationRule<ProduceRequest, ProduceResponse> produce(Supplier<MetadataImage> image) {
        AuthorizationRule<ProduceRequest, ProduceResponse> topics = withTopicIds(
                PRODUCE_TOPIC_ID_VERSION,
                byId -> perItem(
                        ProduceRequest::topicData,
                        ProduceRequest::setTopicData,
                        ProduceResponse::responses,
                        ProduceResponse::setResponses,
                        (access, topic) -> byId
                                ? checkTopic(access, WRITE, image.get(), topic.topicId())
                                : checkTopic(access, WRITE, topic.name()),
                        RecordAuthorization::failed));
        return (context, request, reply, handler) -> {
            String id = request.transactionalId();
            ErrorCode error = (id == null || !hasTransactionalBatch(request))
                    ? ErrorCode.NONE
                    : checkTransactionalId(context.access(), WRITE, id);
            if (error == ErrorCode.NONE) {
                topics.apply(context, request, reply, handler);
            } else {
                reply.accept(
                        new ProduceResponse().setResponses(map(request.topicData(), topic -> failed(topic, error))));
            }
        };
    }

    /** The handler uses the transactional id only for such a batch. It rejects a partition with more than one batch. */
    private static boolean hasTransactionalBatch(ProduceRequest request) {
        for (TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData partition : topic.partitionData()) {
                if (partition.records() instanceof BufferRecords records
                        && records.sizeInBytes() >= RecordBatch.HEADER_BYTES
                        && new RecordBatch(records.buffer()).isTransactional()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static TopicProduceResponse failed(TopicProduceData topic, ErrorCode error) {
        return new TopicProduceResponse()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitionResponses(map(
                        topic.partitionData(),
                        partition -> new PartitionProduceResponse()
                                .setIndex(partition.index())
                                .setErrorCode(error.code())
                                .setBaseOffset(-1)));
    }

    /** Checks only a claim to be a replica. The handler checks READ, because a session has topics that the request omits. */
    public static AuthorizationRule<FetchRequest, FetchResponse> fetch() {
        return whole(
                (access, request) ->
                        (request.replicaId() < 0 && request.replicaState().replicaId() < 0)
                                        || access.authorizeCluster(CLUSTER_ACTION)
                                ? ErrorCode.NONE
                                : ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                (request, error) ->
                        new FetchResponse().setResponses(map(request.topics(), topic -> failed(topic, error))));
    }

    private static FetchableTopicResponse failed(FetchTopic topic, ErrorCode error) {
        return new FetchableTopicResponse()
                .setTopic(topic.topic())
                .setTopicId(topic.topicId())
                .setPartitions(map(
                        topic.partitions(),
                        partition -> new FetchResponse.PartitionData()
                                .setPartitionIndex(partition.partition())
                                .setErrorCode(error.code())
                                .setHighWatermark(-1)
                                .setRecords(BufferRecords.EMPTY)));
    }

    public static AuthorizationRule<ListOffsetsRequest, ListOffsetsResponse> listOffsets() {
        return perItem(
                ListOffsetsRequest::topics,
                ListOffsetsRequest::setTopics,
                ListOffsetsResponse::topics,
                ListOffsetsResponse::setTopics,
                (access, topic) -> checkTopic(access, DESCRIBE, topic.name()),
                (topic, error) -> new ListOffsetsTopicResponse()
                        .setName(topic.name())
                        .setPartitions(map(
                                topic.partitions(),
                                partition -> new ListOffsetsPartitionResponse()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setErrorCode(error.code()))));
    }

    public static AuthorizationRule<DeleteRecordsRequest, DeleteRecordsResponse> deleteRecords() {
        return perItem(
                DeleteRecordsRequest::topics,
                DeleteRecordsRequest::setTopics,
                DeleteRecordsResponse::topics,
                DeleteRecordsResponse::setTopics,
                (access, topic) -> checkTopic(access, DELETE, topic.name()),
                (topic, error) -> new DeleteRecordsTopicResult()
                        .setName(topic.name())
                        .setPartitions(map(
                                topic.partitions(),
                                partition -> new DeleteRecordsPartitionResult()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setLowWatermark(-1)
                                        .setErrorCode(error.code()))));
    }

    public static AuthorizationRule<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> offsetForLeaderEpoch() {
        return perItem(
                OffsetForLeaderEpochRequest::topics,
                OffsetForLeaderEpochRequest::setTopics,
                OffsetForLeaderEpochResponse::topics,
                OffsetForLeaderEpochResponse::setTopics,
                (access, topic) -> access.permitsCluster(CLUSTER_ACTION)
                        ? ErrorCode.NONE
                        : checkTopic(access, DESCRIBE, topic.topic()),
                (topic, error) -> new OffsetForLeaderTopicResult()
                        .setTopic(topic.topic())
                        .setPartitions(map(
                                topic.partitions(),
                                partition -> new OffsetForLeaderEpochResponse.EpochEndOffset()
                                        .setPartition(partition.partition())
                                        .setErrorCode(error.code()))));
    }

    public static AuthorizationRule<DescribeProducersRequest, DescribeProducersResponse> describeProducers() {
        return perItem(
                DescribeProducersRequest::topics,
                DescribeProducersRequest::setTopics,
                DescribeProducersResponse::topics,
                DescribeProducersResponse::setTopics,
                (access, topic) -> checkTopic(access, READ, topic.name()),
                (topic, error) -> new DescribeProducersResponse.TopicResponse()
                        .setName(topic.name())
                        .setPartitions(map(
                                topic.partitionIndexes(),
                                index -> new DescribeProducersResponse.PartitionResponse()
                                        .setPartitionIndex(index)
                                        .setErrorCode(error.code())
                                        .setErrorMessage(error.defaultMessage()))));
    }
}
