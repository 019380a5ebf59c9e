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
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** DescribeConsumers, Rowlock's own API: surveys one topic or all, and returns the consumers whose group the user may describe. */
record DescribeConsumersHandler(ConsumerSurvey survey, WholeSurvey whole, Scheduler scheduler)
        implements ApiHandler<DescribeConsumersRequest, DescribeConsumersResponse> {

    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    @Override
    public void handle(
            RequestContext context, DescribeConsumersRequest request, Consumer<DescribeConsumersResponse> reply) {
        TopicInfo topic = survey.image().get().topic(request.topic());
        if (request.allTopics()) {
            respond(context, whole::run, reply);
        } else if (!context.access().authorize(AclOperation.DESCRIBE, ResourceType.TOPIC, request.topic())) {
            reply.accept(failed(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null));
        } else if (topic == null) {
            reply.accept(failed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
        } else {
            respond(context, () -> survey.run(List.of(topic), 0).thenApply(List::of), reply);
        }
    }

    private void respond(
            RequestContext context,
            Supplier<CompletionStage<List<ConsumerSurvey.Findings>>> run,
            Consumer<DescribeConsumersResponse> reply) {
        Stages.limit(
                        Stages.call(run).thenApply(Optional::of),
                        scheduler,
                        TIMEOUT,
                        Optional::<List<ConsumerSurvey.Findings>>empty)
                .whenComplete((findings, failure) -> context.execute(() -> reply.accept(
                        failure == null && findings.isPresent()
                                ? describe(context, findings.get())
                                : failed(ErrorCode.REQUEST_TIMED_OUT, reason(failure)))));
    }

    /** PostgreSQL's error may name other topics. The monitor meets the same one, and reports it. */
    private static String reason(@Nullable Throwable failure) {
        return (failure == null ? "PostgreSQL has not responded in time" : "a query in PostgreSQL has failed")
                + ". Run rowlock doctor";
    }

    private static DescribeConsumersResponse failed(ErrorCode error, @Nullable String message) {
        return new DescribeConsumersResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    private DescribeConsumersResponse describe(RequestContext context, List<ConsumerSurvey.Findings> parts) {
        MetadataImage image = survey.image().get();
        Function<UUID, Stream<String>> visibleName = id -> Stream.ofNullable(image.topic(id))
                .map(TopicInfo::name)
                .filter(name -> context.access().permits(AclOperation.DESCRIBE, ResourceType.TOPIC, name));
        long now = survey.clock().wallMillis();
        List<DescribedConsumer> all = parts.stream()
                .flatMap(part -> part.consumers().stream())
                .flatMap(each -> visibleName
                        .apply(each.status().id().topicId())
                        .map(topic -> describe(context, each.status(), now)
                                .setTopic(topic)
                                .setBacklogs(each.backlogs())))
                .toList();
        List<DescribedConsumer> shown = all.stream()
                .filter(each -> context.access().permits(AclOperation.DESCRIBE, ResourceType.GROUP, each.group()))
                .map(each -> context.access().permits(AclOperation.READ, ResourceType.TOPIC, each.topic())
                        ? each
                        : withoutContent(each))
                .sorted(Comparator.comparing(DescribedConsumer::name).thenComparing(DescribedConsumer::kind))
                .toList();
        return new DescribeConsumersResponse()
                .setConsumers(shown)
                .setHiddenConsumers(all.size() - shown.size())
                .setUnreadDatabases(parts.stream()
                        .flatMap(part -> part.unreadDatabases().keySet().stream())
                        .distinct()
                        .toList())
                .setUnmeasuredTopics(parts.stream()
                        .flatMap(part -> part.unreadTopics().stream())
                        .flatMap(visibleName)
                        .toList());
    }

    /** The times reveal the timestamp of a record, and an exception can quote its value. */
    private static DescribedConsumer withoutContent(DescribedConsumer consumer) {
        consumer.backlogs().forEach(each -> each.setFailure("").setLagMs(each.lagMs() == 0 ? 0 : -1));
        return consumer.lagMs() == 0 ? consumer : consumer.setLagMs(-1).setExpiresAtMs(-1);
    }

    private static DescribedConsumer describe(RequestContext context, ConsumerStatus consumer, long now) {
        String deadLetters = consumer.deadLetterTopic();
        return new DescribedConsumer()
                .setName(consumer.id().name())
                .setGroup(consumer.group())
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
