package io.rowlock.broker.balancer;

import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.planner.Mobility;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when each partition was last placed, so that the balancer neither oscillates nor undoes an operator's choice at once.
 * A placement did not consider the nodes that join or leave later, so such a change ends all rests. Thread-safe.
 *
 * <p>The times are only in memory. A restarted node therefore waits for a whole rest, unless the set of nodes has
 * changed.
 */
final class RestingPartitions {

    /** The placements of one topic's partitions. */
    private static final class Placements {
        final BitSet placed = new BitSet();
        final BitSet byBalancer = new BitSet();
        long[] atNanos = new long[0];
        long latestNanos;
    }

    private final Clock clock;
    private final long startNanos;
    private final Map<UUID, Placements> topics = new HashMap<>();

    RestingPartitions(Clock clock) {
        this.clock = clock;
        this.startNanos = clock.monotonicNanos();
    }

    /** A metadata listener. */
    synchronized void apply(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (previous.version() == 0) {
            return;
        }
        if ((!delta.nodes().isEmpty() || delta.brokerOverrides() != null) && hasOtherTargets(previous, next)) {
            topics.clear();
        }
        Stream.concat(delta.topics().stream().map(TopicInfo::id), delta.partitions().keySet().stream())
                .forEach(id -> {
                    TopicInfo topic = next.topic(id);
                    if (topic != null) {
                        record(previous.topic(id), topic, BalancerState.in(next));
                    }
                });
    }

    /** A node that returns with its replicas changes nothing. */
    private static boolean hasOtherTargets(MetadataImage previous, MetadataImage next) {
        Set<Integer> cordoned =
                ReassignmentConfigs.cordoned(next.brokerOverrides().allNodes());
        if (!cordoned.equals(
                ReassignmentConfigs.cordoned(previous.brokerOverrides().allNodes()))) {
            return true;
        }
        return next.nodes().stream()
                .filter(node -> node.isActive() && !cordoned.contains(node.id()))
                .anyMatch(node -> {
                    NodeInfo before = previous.node(node.id());
                    return (before == null || !before.isActive()) && !hasReplicas(previous, node.id());
                });
    }

    private static boolean hasReplicas(MetadataImage image, int node) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.replicas().contains(node));
    }

    private void record(@Nullable TopicInfo before, TopicInfo topic, BalancerState state) {
        for (PartitionInfo now : topic.partitions()) {
            PartitionInfo was = before == null ? null : before.partition(now.index());
            if (was != null
                    && (was.partitionEpoch() == now.partitionEpoch()
                            || was.targetReplicas().equals(now.targetReplicas()))) {
                continue;
            }
            Placements placements = topics.computeIfAbsent(topic.id(), any -> new Placements());
            if (placements.atNanos.length <= now.index()) {
                placements.atNanos =
                        Arrays.copyOf(placements.atNanos, topic.partitions().size());
            }
            BalancerMove move = state.latestMove(new PartitionId(topic.id(), now.index()));
            placements.latestNanos = clock.monotonicNanos();
            placements.atNanos[now.index()] = placements.latestNanos;
            placements.placed.set(now.index());
            placements.byBalancer.set(
                    now.index(),
                    move != null
                            && move.state() != BalancerMove.State.OVERRIDDEN
                            && move.to().equals(now.targetReplicas()));
        }
    }

    synchronized Mobility mobility(PartitionId id, Duration rest) {
        Placements placements = topics.get(id.topicId());
        if (placements == null || !placements.placed.get(id.index()) || isOver(placements.atNanos[id.index()], rest)) {
            return Mobility.FREE;
        }
        return placements.byBalancer.get(id.index()) ? Mobility.LEADER_ONLY : Mobility.FIXED;
    }

    /** Whether this process has seen all placements that still rest. */
    boolean covers(Duration rest) {
        return isOver(startNanos, rest);
    }

    synchronized void removeExpired(Duration rest) {
        topics.values().removeIf(placements -> isOver(placements.latestNanos, rest));
    }

    private boolean isOver(long sinceNanos, Duration rest) {
        return clock.monotonicNanos() - sinceNanos >= rest.toNanos();
    }
}
