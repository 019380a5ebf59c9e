package io.rowlock.planner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Plans a rebalance or a drain. It empties the leaving nodes, evens out the replicas, and then evens out the preferred leaders. The
 * result depends only on the input, and a plan for that result is empty. So an interrupted run needs no stored plan.
 *
 * <p>A plan may have more moves than needed, especially with racks or cordoned nodes.
 */
public final class Planner<P> {

    private final List<Assignment<P>> assignments;
    private final PlanRequest request;
    private final Replicas replicas;
    private final Layout layout;

    /** Whether each replica may move. */
    private final boolean[] movable;

    /** The worst rack spread that each partition may get. */
    private final RackSpread[] spreads;

    private Planner(List<Assignment<P>> assignments, PlanRequest request) {
        this.assignments = assignments;
        this.request = request;
        this.replicas = new Replicas(assignments, request);
        this.layout = replicas.layout();
        this.spreads = IntStream.range(0, assignments.size())
                .mapToObj(replicas::spread)
                .toArray(RackSpread[]::new);
        this.movable = new boolean[layout.size()];
        for (int item = 0; item < movable.length; item++) {
            movable[item] =
                    isLeaving(item) || (request.rebalance() && mobility(replicas.partitionOf(item)) == Mobility.FREE);
        }
    }

    /**
     * Returns the moves, in the order of the assignments.
     *
     * @throws ImpossiblePlanException if the targets cannot take a leaving node's replica
     */
    public static <P> List<Move<P>> plan(List<Assignment<P>> assignments, PlanRequest request) {
        Planner<P> planner = new Planner<>(assignments, request);
        IntStream.range(0, assignments.size()).forEach(planner::evacuate);
        ReplicaSpreader.spread(planner.layout, planner::allowsReplica);
        return planner.moves(planner.spreadLeaders());
    }

    private Mobility mobility(int partition) {
        return assignments.get(partition).mobility();
    }

    private boolean isLeaving(int item) {
        return request.leaving().contains(replicas.id(layout.nodeOf(item)));
    }

    private void evacuate(int partition) {
        for (int item = replicas.first(partition); item < replicas.end(partition); item++) {
            if (isLeaving(item)) {
                layout.move(item, bestTarget(partition, layout.topicOf(item)));
            }
        }
        RackSpread now = replicas.spread(partition);
        if (now.isWorseThan(spreads[partition])) {
            if (!request.allowFewerRacks()) {
                Assignment<P> assignment = assignments.get(partition);
                throw new ImpossiblePlanException("Partition " + assignment.partition() + " on the nodes "
                        + assignment.replicas() + " would be spread worse over racks on the remaining nodes "
                        + new TreeSet<>(request.targets())
                        + ". Add a node in the same rack, or accept this with --allow-fewer-racks.");
            }
            spreads[partition] = now;
        }
    }

    private int bestTarget(int partition, int topic) {
        int[] staying = IntStream.range(replicas.first(partition), replicas.end(partition))
                .filter(item -> !isLeaving(item))
                .map(layout::nodeOf)
                .toArray();
        Assignment<P> assignment = assignments.get(partition);
        return IntStream.range(0, layout.nodes())
                .filter(node -> !replicas.isOn(partition, node))
                .boxed()
                .min(Comparator.<Integer>comparingInt(node -> countInRack(staying, node))
                        .thenComparingInt(node -> layout.count(topic, node))
                        .thenComparingInt(layout::total))
                .orElseThrow(() -> new ImpossiblePlanException("Topic " + assignment.topic()
                        + " has a replication factor of "
                        + assignment.replicas().size() + ", but only the nodes "
                        + new TreeSet<>(request.targets())
                        + " can take replicas. Add a node, or lower the replication factor."));
    }

    private int countInRack(int[] nodes, int rackOfNode) {
        int count = 0;
        for (int node : nodes) {
            count += replicas.inSameRack(node, rackOfNode) ? 1 : 0;
        }
        return count;
    }

    private boolean allowsReplica(int item, int node) {
        int partition = replicas.partitionOf(item);
        return movable[item]
                && !request.full().contains(replicas.id(node))
                && !replicas.isOn(partition, node)
                && (replicas.inSameRack(layout.nodeOf(item), node)
                        || !replicas.spreadAfter(item, node).isWorseThan(spreads[partition]));
    }

    /** Returns the node of each partition's preferred leader. */
    private int[] spreadLeaders() {
        int[] topics = new int[assignments.size()];
        int[] leaders = new int[assignments.size()];
        for (int partition = 0; partition < leaders.length; partition++) {
            int before = replicas.number(assignments.get(partition).replicas().get(0));
            topics[partition] = layout.topicOf(replicas.first(partition));
            leaders[partition] = replicas.isOn(partition, before) ? before : layout.nodeOf(replicas.first(partition));
        }
        ReplicaSpreader.spread(
                new Layout(layout.nodes(), layout.topics(), topics, leaders),
                (partition, node) -> replicas.isOn(partition, node)
                        && leaders[partition] != node
                        && (movable[replicas.first(partition)]
                                || (request.rebalance() && mobility(partition) != Mobility.FIXED)));
        return leaders;
    }

    private List<Move<P>> moves(int[] leaders) {
        List<Move<P>> moves = new ArrayList<>();
        for (int partition = 0; partition < leaders.length; partition++) {
            List<Integer> from = assignments.get(partition).replicas();
            List<Integer> to = replicas.ids(partition);
            Integer leader = replicas.id(leaders[partition]);
            if (!leader.equals(from.get(0)) || !from.containsAll(to)) {
                to.remove(leader);
                to.add(0, leader);
                moves.add(new Move<>(assignments.get(partition).partition(), from, List.copyOf(to)));
            }
        }
        return moves;
    }
}
