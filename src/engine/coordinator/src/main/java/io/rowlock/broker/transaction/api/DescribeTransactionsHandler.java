package io.rowlock.broker.transaction.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.transaction.TransactionCoordinator;
import io.rowlock.protocol.message.DescribeTransactionsRequest;
import io.rowlock.protocol.message.DescribeTransactionsResponse;
import io.rowlock.protocol.message.DescribeTransactionsResponse.TopicData;
import io.rowlock.protocol.message.DescribeTransactionsResponse.TransactionState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Handles DescribeTransactions, version 0. It omits the partitions of deleted topics. */
record DescribeTransactionsHandler(TransactionCoordinator coordinator, Supplier<MetadataImage> image)
        implements ApiHandler<DescribeTransactionsRequest, DescribeTransactionsResponse> {

    @Override
    public void handle(
            RequestContext context, DescribeTransactionsRequest request, Consumer<DescribeTransactionsResponse> reply) {
        FanOut.<String, TransactionState>collect(
                new LinkedHashSet<>(request.transactionalIds()),
                (id, callback) -> coordinator.describe(
                        id,
                        context,
                        found -> callback.accept(
                                found.states().isEmpty()
                                        ? new TransactionState()
                                                .setTransactionalId(id)
                                                .setErrorCode(found.error().code())
                                        : describe(found.states().get(0)))),
                states -> reply.accept(new DescribeTransactionsResponse().setTransactionStates(states)));
    }

    private TransactionState describe(TransactionSnapshot state) {
        MetadataImage now = image.get();
        Map<String, List<Integer>> topics = new LinkedHashMap<>();
        for (PartitionId partition : state.partitions()) {
            TopicInfo topic = now.topic(partition.topicId());
            if (topic != null) {
                topics.computeIfAbsent(topic.name(), name -> new ArrayList<>()).add(partition.index());
            }
        }
        return new TransactionState()
                .setTransactionalId(state.transactionalId())
                .setTransactionState(state.state().displayName())
                .setTransactionTimeoutMs(state.timeoutMs())
                .setTransactionStartTimeMs(state.startedAtMs())
                .setProducerId(state.producer().producerId())
                .setProducerEpoch(state.producer().epoch())
                .setTopics(topics.entrySet().stream()
                        .map(topic -> new TopicData().setTopic(topic.getKey()).setPartitions(topic.getValue()))
                        .toList());
    }
}
