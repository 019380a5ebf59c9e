package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.balance.MoveReason;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks each commit of the balancer against invariant 15, and that the balancer reaches its goals. */
public final class BalancerInvariants implements Invariant {

    public static final int RULE = 15;

    /** The polls see a node's state up to a step late. */
    private static final long TOLERANCE_MILLIS = 100;

    /** A plan may be this old at its commit: the store stalls, or runs the request late. */
    private static final long PLAN_AGE_MILLIS_MAX = 15_000;

    private final SimCluster cluster;
    private final SimWorld world;

    /** The targets that the balancer has given each partition. */
    private final Map<PartitionId, Set<List<Integer>>> ownTargets = new HashMap<>();

    private final Map<Integer, Long> downSince = new HashMap<>();
    private final Map<Integer, Long> lastDead = new HashMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private String missing = "";

    BalancerInvariants(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
    }

    static ClientHistory.Violation violation(String message) {
        return new ClientHistory.Violation(RULE, message);
    }

    @Override
    public void check(TopicInfo topic) {
        if (image.version() != cluster.version()) {
            image = cluster.image();
        }
        long now = world.nowMillis();
        for (SimNode node : cluster.nodes) {
            NodeInfo info = image.node(node.id);
            if (info != null
                    && info.isServing()
                    && Demotion.causeOf(image, node.id) != Demotion.Cause.RESTARTS
                    && !cluster.isStoreRolledBack()) {
                downSince.remove(node.id);
            } else if (now - downSince.computeIfAbsent(node.id, any -> now)
                    >= BalancerSimulation.DEAD_AFTER.toMillis() - TOLERANCE_MILLIS) {
                lastDead.put(node.id, now);
            }
        }
    }

    /** Runs a commit of the balancer, which the in-memory store completes at once. */
    CompletionStage<Committed<Boolean>> observe(Supplier<CompletionStage<Committed<Boolean>>> commit) {
        MetadataImage before = cluster.image();
        return commit.get().thenApply(committed -> {
            world.events.count(committed.result() ? "commits of the balancer" : "rejected commits of the balancer");
            if (committed.result()) {
                world.watched(() -> compare(before, cluster.image()));
            }
            return committed;
        });
    }

    private void compare(MetadataImage before, MetadataImage after) {
        if (after.nodes().size() < before.nodes().size()) {
            world.events.count("unregistered nodes");
        }
        partitions(after).forEach((id, now) -> {
            PartitionInfo was = before.partition(id);
            if (was != null && !was.equals(now)) {
                BalancerMove move = BalancerState.in(after).latestMove(id);
                if (move == null) {
                    throw violation("the balancer changes " + was + " without an explanation");
                }
                world.trace(move::toString);
                boolean cancels = move.state() == BalancerMove.State.CANCELLED;
                world.events.count(cancels ? "cancelled moves" : move.reason().label() + " moves");
                String fault = fault(before, id, was, now, cancels ? null : move.reason());
                if (fault != null) {
                    throw violation("the balancer " + fault + ": " + was + " became " + now + " by " + move);
                }
                ownTargets.computeIfAbsent(id, any -> new HashSet<>()).add(now.targetReplicas());
            }
        });
    }

    private @Nullable String fault(
            MetadataImage before, PartitionId id, PartitionInfo was, PartitionInfo now, @Nullable MoveReason reason) {
        if (now.targetReplicas().size() != was.targetReplicas().size()) {
            return "changes a replication factor";
        }
        if (!now.inSyncReplicas().containsAll(was.inSyncReplicas())
                && !now.inSyncReplicas().containsAll(now.replicas())) {
            return "removes an in-sync replica before its replacement is in sync";
        }
        if (!was.inSyncReplicas().containsAll(now.inSyncReplicas())) {
            return "elects uncleanly";
        }
        if (was.isReassigning() && !ownTargets.getOrDefault(id, Set.of()).contains(was.targetReplicas())) {
            return "changes an operator's reassignment";
        }
        if (retiring(before).stream()
                .anyMatch(
                        node -> now.replicas().contains(node) && !was.replicas().contains(node))) {
            return "fills a retiring node";
        }
        boolean anyDead = was.replicas().stream()
                .anyMatch(node ->
                        lastDead.containsKey(node) && world.nowMillis() - lastDead.get(node) < PLAN_AGE_MILLIS_MAX);
        return reason == MoveReason.DEAD_NODE && !anyDead && !was.isReassigning()
                ? "replaces a node that is not dead"
                : null;
    }

    @Override
    public boolean hasConverged(TopicInfo topic) {
        check(topic);
        actAsOperator();
        missing = missing();
        return missing.isEmpty();
    }

    /** Removes the retired node. Brings the dead one back where only it can help. */
    private void actAsOperator() {
        Map<PartitionId, PartitionInfo> partitions = partitions(image);
        BalancerState state = BalancerState.in(image);
        boolean needsAll = partitions.entrySet().stream()
                .anyMatch(each -> each.getValue().leader() == PartitionInfo.NO_LEADER
                        || (each.getValue().isReassigning() && !state.owns(each.getKey(), each.getValue())));
        if (needsAll) {
            cluster.nodes.stream().filter(SimNode::isAbsent).forEach(SimNode::add);
        } else if (retiring(image).contains(BalancerSimulation.RETIRING_NODE)
                && replicasOn(BalancerSimulation.RETIRING_NODE) == 0) {
            cluster.node(BalancerSimulation.RETIRING_NODE).remove();
        }
    }

    /** Returns the first goal that is not reached, or nothing. */
    private String missing() {
        Collection<PartitionInfo> partitions = partitions(image).values();
        if (world.store.rollCall().blocksChanges()) {
            return "the end of the roll call";
        }
        if (partitions.stream().anyMatch(each -> each.leader() == PartitionInfo.NO_LEADER)) {
            boolean allLost = partitions.stream()
                    .allMatch(each -> each.leader() != PartitionInfo.NO_LEADER || cluster.waitsForOperator(each));
            return allLost ? "" : "leaders";
        }
        if (partitions.stream().anyMatch(PartitionInfo::isReassigning)) {
            return "the end of all moves";
        }
        List<Integer> members = new ArrayList<>();
        for (SimNode node : cluster.nodes) {
            if (!node.isAbsent() && !retiring(image).contains(node.id)) {
                members.add(node.id);
            } else if (replicasOn(node.id) > 0 || (retiring(image).contains(node.id) && image.node(node.id) != null)) {
                return "the removal of node " + node.id;
            }
        }
        if (world.racks.isEmpty()) {
            LongSummaryStatistics counts =
                    members.stream().mapToLong(this::replicasOn).summaryStatistics();
            return counts.getMax() - counts.getMin() > 1 ? "even counts" : "";
        }
        return partitions.stream()
                        .allMatch(each -> racks(each.replicas())
                                == Math.min(racks(members), each.replicas().size()))
                ? ""
                : "the spread over racks";
    }

    private long racks(List<Integer> nodes) {
        return nodes.stream().map(world.racks::get).distinct().count();
    }

    private long replicasOn(int node) {
        return partitions(image).values().stream()
                .filter(each -> each.replicas().contains(node))
                .count();
    }

    private static Set<Integer> retiring(MetadataImage image) {
        return ReassignmentConfigs.retiring(image.brokerOverrides().allNodes());
    }

    private static Map<PartitionId, PartitionInfo> partitions(MetadataImage image) {
        Map<PartitionId, PartitionInfo> all = new LinkedHashMap<>();
        image.topics()
                .forEach(topic ->
                        topic.partitions().forEach(each -> all.put(new PartitionId(topic.id(), each.index()), each)));
        return all;
    }

    @Override
    public String toString() {
        BalancerState state = BalancerState.in(image);
        List<BalancerMove> moves = state.moves();
        return "rule " + RULE + ", which waits for " + missing + ": " + state.refusals() + " "
                + moves.subList(Math.max(0, moves.size() - 5), moves.size()) + " "
                + partitions(image).values();
    }
}
