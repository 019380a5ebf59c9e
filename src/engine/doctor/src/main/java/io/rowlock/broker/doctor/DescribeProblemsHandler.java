package io.rowlock.broker.doctor;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DescribeProblemsRequest;
import io.rowlock.protocol.message.DescribeProblemsResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** DescribeProblems, Rowlock's own API: queries every running node, and returns the {@link ClusterAlerts}. */
public record DescribeProblemsHandler(
        int nodeId,
        Supplier<MetadataImage> image,
        Supplier<BrokerSettings> settings,
        NodeStats stats,
        Scheduler scheduler)
        implements ApiHandler<DescribeProblemsRequest, DescribeProblemsResponse> {

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public void handle(
            RequestContext context, DescribeProblemsRequest request, Consumer<DescribeProblemsResponse> reply) {
        MetadataImage now = image.get();
        List<Integer> running = now.nodes().stream()
                .filter(NodeInfo::isServing)
                .map(NodeInfo::id)
                .sorted()
                .toList();
        Stages.forEach(running, this::query)
                .thenAccept(results -> context.execute(() -> {
                    ClusterAlerts alerts = new ClusterAlerts(
                            now,
                            topic -> context.access().permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic),
                            topic -> context.access().permits(AclOperation.READ, ResourceType.TOPIC, topic),
                            (type, name) -> context.access().permits(AclOperation.DESCRIBE, type, name));
                    results.forEach(result -> result.accept(alerts));
                    if (request.includeRisks()) {
                        alerts.addRisks(settings.get());
                    }
                    reply.accept(new DescribeProblemsResponse().setProblems(alerts.list(request.includeRisks())));
                }));
    }

    /** Never fails. The result adds what the node has reported. */
    private CompletionStage<Consumer<ClusterAlerts>> query(int node) {
        CompletionStage<Consumer<ClusterAlerts>> result = Stages.call(
                        () -> stats.readWithAlerts(node, ClusterAlerts.METRICS))
                .handle((reading, failure) -> failure == null
                        ? alerts -> alerts.addNode(node, reading)
                        : alerts -> alerts.addUnreachable(node, OutageLogger.reason(failure)));
        return node == nodeId
                ? result
                : Stages.limit(
                        result,
                        scheduler,
                        PEER_TIMEOUT,
                        () -> alerts -> alerts.addUnreachable(node, "the request timed out"));
    }
}
