package io.rowlock.broker.admin.configs;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ConfigChange.Decision;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.PreviewConfigsRequest;
import io.rowlock.protocol.message.PreviewConfigsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** PreviewConfigs, Rowlock's own API: counts the records that a change of settings deletes in the partitions that this node leads. */
public record PreviewConfigsHandler(
        int self,
        Supplier<MetadataImage> image,
        BrokerSettings staticSettings,
        ReplicaManager partitions,
        BiFunction<TopicInfo, RetentionConsumers, CompletionStage<ToLongFunction<Partition>>> firstHeld,
        Clock clock,
        Executor readers)
        implements ApiHandler<PreviewConfigsRequest, PreviewConfigsResponse> {

    private static final System.Logger LOG = System.getLogger(PreviewConfigsHandler.class.getName());

    @Override
    public void handle(RequestContext context, PreviewConfigsRequest request, Consumer<PreviewConfigsResponse> reply) {
        Stages.supply(readers, () -> preview(request, image.get()))
                .thenCompose(counted -> counted)
                .exceptionallyCompose(failure -> rejected(ErrorCode.UNKNOWN_SERVER_ERROR, OutageLogger.reason(failure)))
                .thenAccept(reply);
    }

    private CompletionStage<PreviewConfigsResponse> preview(PreviewConfigsRequest request, MetadataImage now) {
        String name = request.resourceName();
        ConfigAlteration alteration = new ConfigAlteration(
                request.resourceType(),
                name,
                false,
                request.configs().stream()
                        .map(each -> new ConfigOp(
                                each.value() == null ? ConfigOp.DELETE : ConfigOp.SET, each.name(), each.value()))
                        .toList());
        if (request.resourceType() == ResourceTypes.TOPIC) {
            TopicInfo topic = now.topic(name);
            return topic == null
                    ? rejected(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist.")
                    : ofTopic(topic, alteration, now);
        }
        return request.resourceType() == ResourceTypes.BROKER && (name.isEmpty() || name.equals(Integer.toString(self)))
                ? ofDefaults(alteration, now)
                : rejected(ErrorCode.INVALID_REQUEST, "The resource must be a topic, this node, or all nodes.");
    }

    private CompletionStage<PreviewConfigsResponse> ofTopic(
            TopicInfo topic, ConfigAlteration alteration, MetadataImage now) {
        Decision decision = new ConfigEdits(withNodeDefaults(), self)
                .ofTopic(alteration)
                .decide(topic.configs(), now.brokerOverrides());
        if (decision instanceof Decision.Reject rejection) {
            return rejected(rejection.error(), rejection.message());
        }
        TopicSettings after =
                TopicSettings.resolve(((Decision.Replace) decision).configs(), with(now.brokerOverrides()));
        return count(now, List.of(topic), any -> after, any -> true);
    }

    private CompletionStage<PreviewConfigsResponse> ofDefaults(ConfigAlteration alteration, MetadataImage now) {
        boolean allNodes = alteration.name().isEmpty();
        ConfigResource resource = allNodes ? new ConfigResource.AllNodes() : new ConfigResource.Node(self);
        BrokerOverrides overrides = now.brokerOverrides();
        Decision decision = new ConfigEdits(withNodeDefaults(), self)
                .ofBroker(resource, alteration)
                .decide(ConfigResource.brokerConfigs(resource, overrides), overrides);
        if (decision instanceof Decision.Reject rejection) {
            return rejected(rejection.error(), rejection.message());
        }
        BrokerSettings after =
                with(ConfigResource.withBrokerConfigs(resource, overrides, ((Decision.Replace) decision).configs()));
        return count(
                now,
                now.topics(),
                topic -> TopicSettings.resolve(topic.configs(), after),
                info -> allNodes || info.replicas().contains(self));
    }

    private BrokerSettings with(BrokerOverrides overrides) {
        return withNodeDefaults().withUsable(overrides, self, unusable -> {});
    }

    private BrokerSettings withNodeDefaults() {
        return NodeDefaults.applyTo(staticSettings, self, image.get());
    }

    private CompletionStage<PreviewConfigsResponse> count(
            MetadataImage now,
            Collection<TopicInfo> topics,
            Function<TopicInfo, TopicSettings> after,
            Predicate<PartitionInfo> selected) {
        BrokerSettings before = with(now.brokerOverrides());
        long nextCheck =
                clock.wallMillis() + staticSettings.logRetentionCheckInterval().toMillis();
        List<CompletionStage<Optional<RetentionChange.Count>>> counts = new ArrayList<>();
        for (TopicInfo topic : topics) {
            RetentionChange change =
                    new RetentionChange(TopicSettings.resolve(topic.configs(), before), after.apply(topic), nextCheck);
            if (change.canDelete() && !LinkedTopic.isLinked(topic.configs())) {
                CompletionStage<ToLongFunction<Partition>> held =
                        topic.partitions().stream().anyMatch(info -> info.leader() == self)
                                ? firstHeld.apply(topic, change.after().retentionConsumers())
                                : CompletableFuture.completedFuture(partition -> Long.MAX_VALUE);
                topic.partitions().stream()
                        .filter(selected)
                        .forEach(info -> counts.add(count(change, topic, info, held)));
            }
        }
        return Stages.forEach(counts, each -> each).thenApply(all -> {
            List<RetentionChange.Count> known =
                    all.stream().flatMap(Optional::stream).toList();
            return new PreviewConfigsResponse()
                    .setAffectedPartitions(all.size())
                    .setCountedPartitions(known.size())
                    .setRecords(known.stream()
                            .mapToLong(RetentionChange.Count::deleted)
                            .sum())
                    .setBucketRecords(known.stream()
                            .mapToLong(RetentionChange.Count::evicted)
                            .sum())
                    .setCompactedRecords(known.stream()
                            .mapToLong(RetentionChange.Count::compacted)
                            .sum());
        });
    }

    /** Empty if this node cannot count the partition. The client reports those that no node has counted. */
    private CompletionStage<Optional<RetentionChange.Count>> count(
            RetentionChange change,
            TopicInfo topic,
            PartitionInfo info,
            CompletionStage<ToLongFunction<Partition>> held) {
        Partition partition = partitions.find(topic.id(), "", info.index()).partition();
        if (partition == null || info.leader() != self) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return held.thenCompose(firstHeld ->
                        Stages.supply(readers, () -> change.count(partition, firstHeld.applyAsLong(partition))))
                .thenCompose(count -> count)
                .handle((count, failure) -> {
                    if (failure != null) {
                        LOG.log(
                                System.Logger.Level.DEBUG,
                                "Cannot count the records of partition " + partition,
                                failure);
                    }
                    return Optional.ofNullable(count);
                });
    }

    private static CompletionStage<PreviewConfigsResponse> rejected(ErrorCode error, String message) {
        return CompletableFuture.completedFuture(
                new PreviewConfigsResponse().setErrorCode(error.code()).setErrorMessage(message));
    }
}
