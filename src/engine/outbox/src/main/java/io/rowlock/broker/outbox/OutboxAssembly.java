package io.rowlock.broker.outbox;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.config.topic.SchemaConfigs;
import io.rowlock.broker.outbox.leader.OutboxAppendService;
import io.rowlock.broker.outbox.leader.SinkReadService;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.topic.AutoTopicCreation;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.SinkWakeUpRequest;
import io.rowlock.protocol.message.SinkWakeUpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;

/** The outbox relays, and the peer APIs with which they append and their sinks read. */
public final class OutboxAssembly implements FeatureAssembly {

    private final RelayEnvironment environment;
    private final Map<String, OutboxRelay> relays = new ConcurrentSkipListMap<>();

    public OutboxAssembly(BrokerContext node, AutoTopicCreation autoCreation) {
        node.peers()
                .serve(
                        ApiKey.OUTBOX_APPEND,
                        new OutboxAppendService(
                                node.partitions(), node.threads().readers(), node.clock(), node.scheduler()));
        node.peers()
                .serve(
                        ApiKey.SINK_READ,
                        new SinkReadService(node.partitions(), node.threads().readers(), node.peers()));
        node.peers().serve(ApiKey.SINK_WAKE_UP, this::wakeSinks);
        this.environment = new RelayEnvironment(
                node.id(),
                node::image,
                node.metadata().hints(),
                () -> catchUp(node),
                node.partitionServices()::settingsOf,
                node.authorizer(),
                node.quotas(),
                autoCreation,
                node.peers(),
                node.isolated(),
                node.clock(),
                node.scheduler(),
                node.random(),
                node.ports().schemas(),
                losses -> node.access().updateEntries(entries -> Loss.report(entries, losses)),
                change -> node.access()
                        .store()
                        .alterConfigs(List.of(change))
                        .thenCompose(results -> node.access().catchUp()));
    }

    private CompletionStage<SinkWakeUpResponse> wakeSinks(SinkWakeUpRequest request) {
        relays.values().forEach(relay -> relay.wakeSinks(request.topicId()));
        return CompletableFuture.completedFuture(new SinkWakeUpResponse());
    }

    /** A row is parked only if it is invalid with the latest metadata and the latest schemas. */
    private static CompletionStage<Void> catchUp(BrokerContext node) {
        return node.access()
                .catchUp()
                .thenCompose(any -> validatesSchemas(node.image())
                        ? node.ports().schemas().refresh()
                        : CompletableFuture.completedFuture(true))
                .thenAccept(refreshed -> {
                    if (!refreshed) {
                        throw new IllegalStateException("the schema registry's database is unavailable");
                    }
                });
    }

    /** An outbox must not depend on the registry in a cluster that does not use it. */
    private static boolean validatesSchemas(MetadataImage image) {
        return image.topics().stream()
                .anyMatch(topic -> topic.configs().keySet().stream().anyMatch(SchemaConfigs::contains));
    }

    public OutboxRelay newRelay(String name, OutboxSource source, Executor thread, Executor sinkThread) {
        OutboxRelay relay = new OutboxRelay(name, source, environment, thread, sinkThread);
        relays.put(name, relay);
        return relay;
    }

    /** Stops waking and reporting a relay, which the caller stops. */
    public void removeRelay(String name) {
        relays.remove(name);
    }

    @Override
    public void report(AlertSink alerts) {
        relays.values().forEach(relay -> relay.report(alerts));
    }
}
