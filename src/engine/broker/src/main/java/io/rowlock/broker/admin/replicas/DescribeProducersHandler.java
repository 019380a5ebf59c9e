package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeProducersRequest;
import io.rowlock.protocol.message.DescribeProducersRequest.TopicRequest;
import io.rowlock.protocol.message.DescribeProducersResponse;
import io.rowlock.protocol.message.DescribeProducersResponse.PartitionResponse;
import io.rowlock.protocol.message.DescribeProducersResponse.ProducerState;
import io.rowlock.protocol.message.DescribeProducersResponse.TopicResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * DescribeProducers, version 0 (KIP-664): returns the state of idempotent producers. Once a response has reached its
 * producer limit, the remaining partitions get {@code NOT_LEADER_OR_FOLLOWER}. Clients then retry only those.
 */
public final class DescribeProducersHandler implements ApiHandler<DescribeProducersRequest, DescribeProducersResponse> {

    /** The limit for one response. Its last partition can double that, to about 10 MB. */
    public static final int PRODUCERS_MAX = 100_000;

    private final Supplier<MetadataImage> image;
    private final ReplicaManager partitions;
    private final int producersMax;

    /** @param producersMax a response with this many producers takes no further partitions */
    public DescribeProducersHandler(Supplier<MetadataImage> image, ReplicaManager partitions, int producersMax) {
        this.image = image;
        this.partitions = partitions;
        this.producersMax = producersMax;
    }

    @Override
    public void handle(
            RequestContext context, DescribeProducersRequest request, Consumer<DescribeProducersResponse> reply) {
        ErrorMessageBudget messages = new ErrorMessageBudget();
        List<TopicResponse> topics = new ArrayList<>(request.topics().size());
        List<Pending> pending = new ArrayList<>();
        for (TopicRequest topic : request.topics()) {
            TopicError rejection = checkTopic(topic.name());
            String message = rejection == null ? null : rejection.message();
            List<PartitionResponse> responses =
                    new ArrayList<>(topic.partitionIndexes().size());
            for (int index : topic.partitionIndexes()) {
                PartitionResponse response = new PartitionResponse().setPartitionIndex(index);
                responses.add(response);
                if (rejection == null) {
                    pending.add(new Pending(topic.name(), response));
                } else {
                    response.setErrorCode(rejection.error().code()).setErrorMessage(messages.admit(message));
                }
            }
            topics.add(new TopicResponse().setName(topic.name()).setPartitions(responses));
        }
        describe(context, pending.iterator(), 0, () -> reply.accept(new DescribeProducersResponse().setTopics(topics)));
    }

    private @Nullable TopicError checkTopic(String topic) {
        String problem = TopicNames.problem(topic);
        if (problem != null) {
            return new TopicError(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
        }
        ErrorCode unknown = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        return image.get().topic(topic) == null ? new TopicError(unknown, unknown.defaultMessage()) : null;
    }

    /** Describes one partition at a time, so that no more is collected than fits into the response. */
    private void describe(RequestContext context, Iterator<Pending> rest, int producers, Runnable done) {
        while (rest.hasNext()) {
            Pending next = rest.next();
            Partition partition = producers < producersMax ? open(next) : full(next);
            if (partition != null) {
                partition
                        .activeProducers()
                        .thenAcceptAsync(
                                found -> {
                                    fillResponse(next.response(), partition, found);
                                    describe(context, rest, producers + found.size(), done);
                                },
                                context);
                return;
            }
        }
        done.run();
    }

    private @Nullable Partition open(Pending requested) {
        PartitionLookup located =
                partitions.find(requested.topic(), requested.response().partitionIndex());
        if (located.partition() == null) {
            requested.response().setErrorCode(located.error().code());
        }
        return located.partition();
    }

    private static @Nullable Partition full(Pending requested) {
        requested.response().setErrorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        return null;
    }

    private static void fillResponse(PartitionResponse response, Partition partition, List<ActiveProducer> producers) {
        PartitionView.Status status = partition.view().status();
        if (status.isOpen()) {
            response.setActiveProducers(
                    producers.stream().map(DescribeProducersHandler::state).toList());
        } else {
            response.setErrorCode(status.error().code());
        }
    }

    private static ProducerState state(ActiveProducer producer) {
        return new ProducerState()
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.epoch())
                .setLastSequence(producer.lastSequence())
                .setLastTimestamp(producer.lastTimestamp())
                .setCoordinatorEpoch(producer.coordinatorEpoch())
                .setCurrentTxnStartOffset(producer.txnFirstOffset());
    }

    /** A partition to describe, and its entry in the response. */
    private record Pending(String topic, PartitionResponse response) {}

    private record TopicError(ErrorCode error, String message) {}
}
