package io.rowlock.broker.balancer;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.balance.Refusal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.protocol.message.DescribeBalancerRequest;
import io.rowlock.protocol.message.DescribeBalancerResponse;
import io.rowlock.protocol.message.DescribeBalancerResponse.DescribedMove;
import io.rowlock.protocol.message.DescribeBalancerResponse.DescribedRefusal;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** DescribeBalancer, Rowlock's own API: returns the balancer's stored moves and refusals. */
public final class DescribeBalancerHandler implements ApiHandler<DescribeBalancerRequest, DescribeBalancerResponse> {

    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;

    public DescribeBalancerHandler(Supplier<MetadataImage> image, Supplier<BrokerSettings> settings) {
        this.image = image;
        this.settings = settings;
    }

    @Override
    public void handle(
            RequestContext context, DescribeBalancerRequest request, Consumer<DescribeBalancerResponse> reply) {
        MetadataImage now = image.get();
        BalancerState state = BalancerState.in(now);
        String mode = BalancerState.isEnabled(now, settings.get().balancer()) ? "on" : "off";
        reply.accept(new DescribeBalancerResponse()
                .setState(mode)
                .setRetiringNodes(List.copyOf(
                        ReassignmentConfigs.retiring(now.brokerOverrides().allNodes())))
                .setMoves(state.moves().stream()
                        .filter(move -> request.includeEnded() || move.state() == BalancerMove.State.RUNNING)
                        .sorted(Comparator.comparingLong(BalancerMove::number).reversed())
                        .map(DescribeBalancerHandler::describe)
                        .toList())
                .setRefusals(state.refusals().stream()
                        .map(DescribeBalancerHandler::describe)
                        .toList()));
    }

    private static DescribedMove describe(BalancerMove move) {
        return new DescribedMove()
                .setNumber(move.number())
                .setTopic(move.topic())
                .setPartition(move.partition().index())
                .setFrom(move.from())
                .setTo(move.to())
                .setBytes(move.bytes())
                .setReason(move.reason().label())
                .setExplanation(move.explanation())
                .setState(move.state().label())
                .setStartedAtMs(move.startedAtMillis())
                .setEndedAtMs(move.endedAtMillis());
    }

    private static DescribedRefusal describe(Refusal refusal) {
        return new DescribedRefusal()
                .setReason(refusal.reason().label())
                .setExplanation(refusal.explanation())
                .setPartitions(refusal.partitions())
                .setTopic(refusal.topic())
                .setPartition(refusal.partition());
    }
}
