package io.rowlock.broker.transaction.api;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.transaction.TransactionCommands;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.AddPartitionsToTxnRequest;
import io.rowlock.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.rowlock.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.rowlock.protocol.message.AddPartitionsToTxnResponse;
import io.rowlock.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.rowlock.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import io.rowlock.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Handles AddPartitionsToTxn, versions 0 to 5, with its authorization. The partitions of a transaction are added all or
 * none. Versions 4 and later are those of Kafka's brokers, and need ClusterAction instead of rights on the resources.
 */
record AddPartitionsToTxnHandler(TransactionCommands transactions, Supplier<MetadataImage> image)
        implements ApiHandler<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse> {

    private static final int FENCED_VERSION = 2;
    private static final int BATCH_VERSION = 4;

    @Override
    public void handle(
            RequestContext context, AddPartitionsToTxnRequest request, Consumer<AddPartitionsToTxnResponse> reply) {
        if (context.apiVersion() < BATCH_VERSION) {
            AddPartitionsToTxnTransaction only = new AddPartitionsToTxnTransaction()
                    .setTransactionalId(request.v3AndBelowTransactionalId())
                    .setProducerId(request.v3AndBelowProducerId())
                    .setProducerEpoch(request.v3AndBelowProducerEpoch())
                    .setTopics(request.v3AndBelowTopics());
            add(
                    context,
                    context.access(),
                    only,
                    result -> reply.accept(
                            new AddPartitionsToTxnResponse().setResultsByTopicV3AndBelow(result.topicResults())));
        } else if (context.access().authorizeCluster(AclOperation.CLUSTER_ACTION)) {
            FanOut.<AddPartitionsToTxnTransaction, AddPartitionsToTxnResult>collect(
                    request.transactions(),
                    (each, callback) -> add(context, Access.UNRESTRICTED, each, callback),
                    results -> reply.accept(new AddPartitionsToTxnResponse().setResultsByTransaction(results)));
        } else {
            reply.accept(new AddPartitionsToTxnResponse().setErrorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
        }
    }

    private void add(
            RequestContext context,
            Access access,
            AddPartitionsToTxnTransaction request,
            Consumer<AddPartitionsToTxnResult> callback) {
        boolean authorized =
                access.authorize(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId());
        MetadataImage now = image.get();
        Map<PartitionId, List<AddPartitionsToTxnPartitionResult>> valid = new LinkedHashMap<>();
        List<AddPartitionsToTxnTopicResult> topics = new ArrayList<>();
        boolean allValid = authorized;
        for (AddPartitionsToTxnTopic requested : request.topics()) {
            ErrorCode denial =
                    authorized ? checkTopic(access, requested.name()) : ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            TopicInfo topic = denial == ErrorCode.NONE ? now.topic(requested.name()) : null;
            LinkedTopic link = topic == null ? null : LinkedTopic.of(topic.configs());
            if (link != null && link.state() == LinkedTopic.State.COPYING) {
                // The transaction could not write its commit marker there.
                denial = ErrorCode.POLICY_VIOLATION;
                topic = null;
            }
            List<AddPartitionsToTxnPartitionResult> partitions = new ArrayList<>();
            for (int index : requested.partitions()) {
                AddPartitionsToTxnPartitionResult result =
                        new AddPartitionsToTxnPartitionResult().setPartitionIndex(index);
                ErrorCode error = ErrorCode.OPERATION_NOT_ATTEMPTED;
                if (topic != null && topic.partition(index) != null) {
                    valid.computeIfAbsent(new PartitionId(topic.id(), index), id -> new ArrayList<>(1))
                            .add(result);
                } else {
                    error = denial == ErrorCode.NONE ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : denial;
                    allValid = false;
                }
                partitions.add(result.setPartitionErrorCode(error.code()));
            }
            topics.add(new AddPartitionsToTxnTopicResult()
                    .setName(requested.name())
                    .setResultsByPartition(partitions));
        }
        AddPartitionsToTxnResult response = new AddPartitionsToTxnResult()
                .setTransactionalId(request.transactionalId())
                .setTopicResults(topics);
        if (!allValid) {
            callback.accept(response);
            return;
        }
        List<PartitionId> all = List.copyOf(valid.keySet());
        // Each partition has its own result of a verification.
        List<List<PartitionId>> parts =
                request.verifyOnly() ? all.stream().map(List::of).toList() : List.of(all);
        FanOut.<List<PartitionId>, ErrorCode>collect(
                parts,
                (part, done) ->
                        transactions.submit(request.transactionalId(), command(request, part), context, result -> {
                            short code = TransactionErrors.code(result.error(), context.apiVersion(), FENCED_VERSION);
                            part.forEach(id -> valid.getOrDefault(id, List.of())
                                    .forEach(each -> each.setPartitionErrorCode(code)));
                            done.accept(result.error());
                        }),
                errors -> callback.accept(response));
    }

    private static ErrorCode checkTopic(Access access, String name) {
        return access.authorize(AclOperation.WRITE, ResourceType.TOPIC, name)
                ? ErrorCode.NONE
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    private static TransactionCommand command(AddPartitionsToTxnTransaction request, List<PartitionId> partitions) {
        return request.verifyOnly()
                ? new TransactionCommand.Verify(request.producerId(), request.producerEpoch(), partitions)
                : new TransactionCommand.Add(request.producerId(), request.producerEpoch(), partitions);
    }
}
