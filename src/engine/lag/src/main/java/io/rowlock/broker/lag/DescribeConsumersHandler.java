package io.rowlock.broker.lag;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.DescribeConsumersResponse;
import io.rowlock.protocol.message.DescribeConsumersResponse.ConsumedPartition;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** DescribeConsumers, Rowlock's own API: surveys one topic, and returns the consumers whose group the user may describe. */
public record DescribeConsumersHandler(ConsumerSurvey survey, Scheduler scheduler)
        implements ApiHandler<DescribeConsumersRequest, DescribeConsumersResponse> {

    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    @Override
    public void handle(
            RequestContext context, DescribeConsumersRequest request, Consumer<DescribeConsumersResponse> reply) {
        MetadataImage image = survey.image().get();
        TopicInfo topic = image.topic(request.topic());
        if (!context.access().authorize(AclOperation.DESCRIBE, ResourceType.TOPIC, request.topic())) {
            reply.accept(failed(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null));
        } else if (topic == null) {
            reply.accept(failed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
        } else {
            Stages.limit(
                            Stages.call(() -> survey.run(List.of(topic), 0)).thenApply(Optional::of),
                            scheduler,
                            TIMEOUT,
                            Optional::<ConsumerSurvey.Findings>empty)
                    .whenComplete((findings, failure) -> context.execute(() -> reply.accept(
                            failure == null && findings.isPresent()
                                    ? describe(context, topic.name(), findings.get())
                                    : failed(ErrorCode.REQUEST_TIMED_OUT, reason(failure)))));
        }
    }

    /** PostgreSQL's error may name other topics. The monitor meets the same one, and reports it. */
    private static String reason(@Nullable Throwable failure) {
        return (failure == null ? "PostgreSQL has not responded in time" : "a query in PostgreSQL has failed")
                + ". Run rowlock doctor";
    }

    private static DescribeConsumersResponse failed(ErrorCode error, @Nullable String message) {
        return new DescribeConsumersResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    private DescribeConsumersResponse describe(RequestContext context, String topic, ConsumerSurvey.Findings findings) {
        boolean mayRead = context.access().permits(AclOperation.READ, ResourceType.TOPIC, topic);
        long now = survey.clock().wallMillis();
        List<DescribedConsumer> shown = findings.consumers().stream()
                .map(Assessment.Result::status)
                .filter(each -> context.access().permits(AclOperation.DESCRIBE, ResourceType.GROUP, each.group()))
                .map(each -> describe(context, each, now))
                // These times reveal the timestamp of a record.
                .map(each ->
                        mayRead || each.lagMs() == 0 ? each : each.setLagMs(-1).setExpiresAtMs(-1))
                .sorted(Comparator.comparing(DescribedConsumer::name).thenComparing(DescribedConsumer::kind))
                .toList();
        return new DescribeConsumersResponse()
                .setConsumers(shown)
                .setHiddenConsumers(findings.consumers().size() - shown.size())
                .setUnreadDatabases(List.copyOf(findings.unreadDatabases().keySet()));
    }

    private static DescribedConsumer describe(RequestContext context, ConsumerStatus consumer, long now) {
        String deadLetters = consumer.deadLetterTopic();
        return new DescribedConsumer()
                .setName(consumer.id().name())
                .setKind(consumer.id().kind().label())
                .setDatabase(consumer.id().database())
                .setRunning(consumer.activity().isRunning(now))
                .setNamed(consumer.named())
                .setLag(consumer.lag().records())
                .setInboxRecords(consumer.lag().inboxRecords())
                .setLagMs(consumer.lagMillis(now))
                .setProgressAtMs(consumer.activity().progressMillis())
                .setExpiresAtMs(consumer.lag().expiresAtMillis())
                .setRecordsPerSecond(consumer.activity().recordsPerSecond())
                .setLostRecords(consumer.lostRecords())
                .setPartitionsBeyondEnd(consumer.lag().partitionsBeyondEnd())
                .setDeadLetterTopic(
                        context.access().permits(AclOperation.DESCRIBE, ResourceType.TOPIC, deadLetters)
                                ? deadLetters
                                : "")
                .setPartitions(consumer.marks().entrySet().stream()
                        .filter(each -> each.getValue().isCommitted())
                        .map(each -> new ConsumedPartition()
                                .setIndex(each.getKey())
                                .setNextRecord(each.getValue().nextRecord()))
                        .toList());
    }
}
