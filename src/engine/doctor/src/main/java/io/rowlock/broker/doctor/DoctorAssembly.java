package io.rowlock.broker.doctor;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.BrokerLease;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.stats.TrafficHistory;
import io.rowlock.broker.telemetry.PushingClients;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.AcknowledgeLossesRequest;
import io.rowlock.protocol.message.AcknowledgeLossesResponse;
import io.rowlock.protocol.message.DescribeProblemsRequest;
import io.rowlock.protocol.message.DescribeProblemsResponse;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The APIs of {@code rowlock doctor}, and the metrics that other nodes read from this one. */
public final class DoctorAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final BrokerLease lease;
    private final NodeStats stats;

    /**
     * @param metrics writes the metrics of the whole broker
     * @param alerts reports the problems of the whole broker
     */
    public DoctorAssembly(
            BrokerContext node,
            BrokerLease lease,
            Consumer<MetricSink> metrics,
            Consumer<AlertSink> alerts,
            PushingClients clients) {
        this.node = node;
        this.lease = lease;
        this.stats = new NodeStats(
                node::image,
                node.settings(),
                node.peers(),
                node.clock(),
                node.threads().readers(),
                metrics,
                alerts,
                new TrafficHistory(node.clock(), node.partitions().traffic()),
                clients);
    }

    public NodeStats stats() {
        return stats;
    }

    @Override
    public void start() {
        stats.traffic().start(node.scheduler());
    }

    @Override
    public void serve(ApiRegistry apis) {
        apis.<DescribeProblemsRequest, DescribeProblemsResponse>serve(
                ApiKey.DESCRIBE_PROBLEMS,
                AuthorizationRule.cluster(
                        AclOperation.DESCRIBE,
                        (request, error) -> new DescribeProblemsResponse().setErrorCode(error.code())),
                new DescribeProblemsHandler(node.id(), node::image, node.settings(), stats, node.scheduler()));
        apis.<AcknowledgeLossesRequest, AcknowledgeLossesResponse>serveAudited(
                ApiKey.ACKNOWLEDGE_LOSSES,
                AuthorizationRule.cluster(
                        AclOperation.ALTER,
                        (request, error) -> new AcknowledgeLossesResponse().setErrorCode(error.code())),
                (request, response, attempts) ->
                        attempts.add(response.errorCode(), () -> "acknowledge losses " + request.ids()),
                (context, request, reply) -> acknowledge(request).thenAccept(reply));
    }

    private CompletionStage<AcknowledgeLossesResponse> acknowledge(AcknowledgeLossesRequest request) {
        return node.access()
                .updateEntries(entries -> Loss.acknowledge(entries, request.ids()))
                .handle((done, failure) -> failure == null
                        ? new AcknowledgeLossesResponse()
                        : new AcknowledgeLossesResponse()
                                .setErrorCode(ErrorCode.REQUEST_TIMED_OUT.code())
                                .setErrorMessage(
                                        Stages.cause(failure) instanceof RollCallException rollCall
                                                ? rollCall.clientMessage()
                                                : "PostgreSQL is unavailable"));
    }

    @Override
    public void report(AlertSink alerts) {
        node.stores().metadata().report(alerts);
        String error = node.stores().metadata().recentError();
        if (error != null && !lease.leaseHeld().test(lease.brokerEpoch().getAsLong())) {
            alerts.report(
                    AlertKind.LEASE_LOST,
                    "",
                    "Node " + node.id() + " cannot renew its lease: check PostgreSQL.",
                    List.of(AlertSink.Detail.ofError("Its latest error: " + error)));
        }
        node.partitionServices().producerExpiry().report(alerts);
        if (node.config().durability() != Durability.FSYNC) {
            alerts.report(
                    AlertKind.RISKY_SETTING,
                    "",
                    "Node " + node.id()
                            + " acknowledges records that a power loss can lose. Set rowlock.log.durability=fsync.");
        }
    }
}
