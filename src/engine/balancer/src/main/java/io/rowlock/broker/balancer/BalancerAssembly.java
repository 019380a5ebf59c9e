package io.rowlock.broker.balancer;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.PeerContext;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.DescribeBalancerRequest;
import io.rowlock.protocol.message.DescribeBalancerResponse;
import org.jspecify.annotations.Nullable;

/** The balancer, and the APIs that describe it and the disks. */
public final class BalancerAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final DiskReports disks;
    private volatile @Nullable Balancer balancer;

    public BalancerAssembly(BrokerContext node) {
        this.node = node;
        this.disks = new DiskReports(
                node.peers(),
                node.partitionServices().contents(),
                node.threads().readers());
    }

    @Override
    public void serve(ApiRegistry apis) {
        apis.<DescribeBalancerRequest, DescribeBalancerResponse>serve(
                ApiKey.DESCRIBE_BALANCER,
                AuthorizationRule.cluster(
                        AclOperation.DESCRIBE,
                        (request, error) -> new DescribeBalancerResponse().setErrorCode(error.code())),
                new DescribeBalancerHandler(node::image, node.settings()));
    }

    @Override
    public void joinPeers(PeerContext peers) {
        Balancer started = new Balancer(
                new BalancerContext(
                        node.metadata(),
                        node.stores().leadership(),
                        node.settings(),
                        disks,
                        node.clock(),
                        node.scheduler(),
                        node.threads().readers(),
                        node::applied),
                peers.membership());
        balancer = started;
        started.start();
    }

    /** Only the node in charge reports more than 0, so that a sum over the nodes is right. */
    @Override
    public void read(MetricSink sink) {
        Balancer running = balancer;
        MetadataImage image = node.image();
        BalancerState state =
                running != null && running.isInCharge(image) ? BalancerState.in(image) : BalancerState.NONE;
        sink.value(BrokerMetrics.BALANCER_MOVES, state.runningCount());
        sink.value(BrokerMetrics.BALANCER_REFUSALS, state.refusals().size());
    }

    @Override
    public void stop() {
        Balancer running = balancer;
        if (running != null) {
            running.stop();
        }
    }
}
