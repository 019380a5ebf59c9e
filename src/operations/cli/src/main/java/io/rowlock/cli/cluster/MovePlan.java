package io.rowlock.cli.cluster;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.AutomaticFactors;
import io.rowlock.admin.ClusterState;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.LogSizes;
import io.rowlock.admin.Topics;
import io.rowlock.cli.terminal.Row;
import io.rowlock.client.TopicPartition;
import io.rowlock.planner.Assignment;
import io.rowlock.planner.ImpossiblePlanException;
import io.rowlock.planner.Move;
import io.rowlock.planner.PlanRequest;
import io.rowlock.planner.Planner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The moves that lead from the cluster's state to the goal. A running reassignment counts as complete, so a new run continues it.
 *
 * @param stranded the partitions that cannot move, because they have no leader while a leaving node is down
 */
record MovePlan(
        ClusterState state,
        List<Assignment<TopicPartition>> assignments,
        List<Move<TopicPartition>> moves,
        Set<TopicPartition> stranded,
        LogSizes sizes) {

    /** @param drained the nodes to drain, or none for a rebalance */
    static MovePlan make(AdminSession session, Set<Integer> drained, boolean allowFewerRacks) {
        ClusterState state = ClusterState.read(session);
        Map<String, List<Topics.Partition>> topics = Topics.all(session);
        LogSizes sizes = new LogSizes(session);
        sizes.update(state.live(), null);
        requireAllVisible(session, sizes.topics(), topics.keySet());

        Set<Integer> leaving = drained.isEmpty() ? state.cordoned() : drained;
        List<Assignment<TopicPartition>> assignments = new ArrayList<>();
        Set<TopicPartition> stranded = new LinkedHashSet<>();
        Set<Integer> holders = new TreeSet<>();
        for (Topics.Partition partition : Topics.flatten(topics)) {
            Move<TopicPartition> ongoing = state.ongoing().get(partition.id());
            List<Integer> replicas = ongoing == null ? partition.replicas() : ongoing.to();
            holders.addAll(replicas);
            if (partition.leader() == null
                    && partition.replicas().stream().anyMatch(id -> leaving.contains(id) && !state.isUp(id))) {
                stranded.add(partition.id());
            } else {
                assignments.add(new Assignment<>(partition.id(), partition.id().topic(), replicas));
            }
        }
        checkNodes(state, drained, holders);
        try {
            Set<Integer> demoted = ClusterState.demoted(session);
            Set<Integer> targets = new TreeSet<>(state.targets(leaving));
            if (!drained.isEmpty()) {
                targets.removeAll(demoted);
            }
            PlanRequest request =
                    new PlanRequest(state.racks(), targets, leaving, drained.isEmpty(), allowFewerRacks, demoted);
            List<Assignment<TopicPartition>> shrunk =
                    AutomaticFactors.shrink(session, state, assignments, leaving, Set.of());
            return new MovePlan(state, assignments, moves(assignments, shrunk, request), stranded, sizes);
        } catch (ImpossiblePlanException e) {
            throw new CommandException(CommandException.Reason.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** @param shrunk the assignments in the same order, without the replicas that are dropped */
    private static List<Move<TopicPartition>> moves(
            List<Assignment<TopicPartition>> assignments,
            List<Assignment<TopicPartition>> shrunk,
            PlanRequest request) {
        Map<TopicPartition, List<Integer>> planned = new HashMap<>();
        shrunk.forEach(each -> planned.put(each.partition(), each.replicas()));
        Planner.plan(shrunk, request).forEach(move -> planned.put(move.partition(), move.to()));
        return assignments.stream()
                .map(each -> new Move<>(
                        each.partition(), each.replicas(), Objects.requireNonNull(planned.get(each.partition()))))
                .filter(move -> !move.to().equals(move.from()))
                .toList();
    }

    /** Metadata omits the topics that the user may not describe. A request by name fails for them, so that a drain cannot miss one. */
    static void requireAllVisible(AdminSession session, Set<String> onDisk, Set<String> visible) {
        List<String> hidden =
                onDisk.stream().filter(topic -> !visible.contains(topic)).toList();
        if (!hidden.isEmpty()) {
            Topics.existing(session, hidden);
        }
    }

    private static void checkNodes(ClusterState state, Set<Integer> drained, Set<Integer> holders) {
        for (int id : drained) {
            if (!state.nodes().containsKey(id) && !holders.contains(id)) {
                throw CommandException.failed("There is no node " + id + ". The nodes are "
                        + state.nodes().keySet() + ".");
            }
        }
        for (int id : holders) {
            if (drained.isEmpty() && !state.isUp(id) && !state.cordoned().contains(id)) {
                throw new CommandException(
                        CommandException.Reason.UNAVAILABLE,
                        "Node " + id + " has replicas and is down. Start it, or run rowlock cluster drain " + id + ".",
                        null);
            }
        }
    }

    /** Returns the running reassignments that can complete, and the planned moves. A planned move replaces a running one. */
    Collection<Move<TopicPartition>> remaining(ClusterState now, Collection<Move<TopicPartition>> planned) {
        Map<TopicPartition, Move<TopicPartition>> all = new LinkedHashMap<>(now.ongoing());
        all.keySet().removeAll(stranded);
        planned.forEach(move -> all.merge(
                move.partition(), move, (running, next) -> new Move<>(next.partition(), running.from(), next.to())));
        return all.values();
    }

    /** Describes the plan: its size, optionally each move, and each node before and after. */
    Row describe(boolean withMoves) {
        Collection<Move<TopicPartition>> all = remaining(state, moves);
        Row row = new Row()
                .with("partitionsToChange", all.size())
                .with(
                        "replicasToCopy",
                        all.stream().mapToInt(move -> move.added().size()).sum())
                .with("bytesToCopy", all.stream().mapToLong(sizes::bytesLeft).sum());
        if (withMoves) {
            row.with(
                    "moves",
                    all.stream()
                            .map(move -> describe(move).with("bytes", sizes.bytesLeft(move)))
                            .toList());
        }
        return row.with("nodes", describeNodes(all));
    }

    static Row describe(Move<TopicPartition> move) {
        return new Row()
                .with("topic", move.partition().topic())
                .with("partition", move.partition().partition())
                .with("from", move.from())
                .with("to", move.to());
    }

    private List<Row> describeNodes(Collection<Move<TopicPartition>> all) {
        Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
        assignments.forEach(each -> replicas.put(each.partition(), each.replicas()));
        all.forEach(move -> replicas.put(move.partition(), move.from()));
        NodeCounts before = NodeCounts.of(replicas.values());
        all.forEach(move -> replicas.put(move.partition(), move.to()));
        NodeCounts after = NodeCounts.of(replicas.values());
        Set<Integer> ids = new TreeSet<>(state.nodes().keySet());
        ids.addAll(before.nodes());
        return ids.stream()
                .map(id -> new Row()
                        .with("node", id)
                        .with("replicasBefore", before.replicas(id))
                        .with("replicasAfter", after.replicas(id))
                        .with("leadersBefore", before.preferred(id))
                        .with("leadersAfter", after.preferred(id)))
                .toList();
    }
}
