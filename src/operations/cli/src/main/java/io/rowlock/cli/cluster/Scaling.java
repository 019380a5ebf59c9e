package io.rowlock.cli.cluster;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.AutomaticFactors;
import io.rowlock.admin.BalancerStatus;
import io.rowlock.admin.ClusterState;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.LogSizes;
import io.rowlock.admin.Reassignments;
import io.rowlock.admin.Topics;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.TopicPartition;
import io.rowlock.planner.Assignment;
import io.rowlock.planner.ImpossiblePlanException;
import io.rowlock.planner.Move;
import io.rowlock.planner.PlanRequest;
import io.rowlock.planner.Planner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Retires the nodes from a given id on, and waits until the balancer has emptied them. The process may end at any time. */
final class Scaling {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final AdminSession session;
    private final Terminal terminal;
    private final int count;
    private String lastNote = "";

    /** @param count the nodes 0 to {@code count - 1} stay */
    Scaling(AdminSession session, Terminal terminal, int count) {
        this.session = session;
        this.terminal = terminal;
        this.count = count;
    }

    /** Returns the retired nodes. */
    Set<Integer> run(boolean allowFewerRacks, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        ClusterState state = ClusterState.read(session);
        List<Topics.Partition> partitions = allPartitions(state);
        Set<Integer> leaving = new TreeSet<>(state.nodes().keySet());
        partitions.forEach(partition -> leaving.addAll(partition.replicas()));
        leaving.removeIf(id -> id < count);
        Set<Integer> returning = new TreeSet<>(state.retiring());
        returning.removeIf(id -> id >= count);
        if (!leaving.isEmpty()) {
            check(state, partitions, leaving, returning, allowFewerRacks);
        }
        Reassignments reassignments = new Reassignments(session);
        if (!returning.isEmpty()) {
            reassignments.retire(returning, false);
        }
        if (!leaving.isEmpty()) {
            reassignments.retire(leaving, true);
            awaitEmpty(leaving, deadline);
        }
        return leaving;
    }

    private List<Topics.Partition> allPartitions(ClusterState state) {
        Map<String, List<Topics.Partition>> topics = Topics.all(session);
        LogSizes sizes = new LogSizes(session);
        sizes.update(state.live(), null);
        MovePlan.requireAllVisible(session, sizes.topics(), topics.keySet());
        return Topics.flatten(topics);
    }

    private void check(
            ClusterState state,
            List<Topics.Partition> partitions,
            Set<Integer> leaving,
            Set<Integer> returning,
            boolean allowFewerRacks) {
        if (!state.nodes().containsKey(0)) {
            throw CommandException.failed("The nodes are " + state.nodes().keySet()
                    + ", but scale needs ids from 0, as in Kubernetes. Use rowlock cluster drain.");
        }
        Set<Integer> targets = state.nodes().keySet().stream()
                .filter(id ->
                        id < count && state.isUp(id) && (!state.cordoned().contains(id) || returning.contains(id)))
                .collect(Collectors.toSet());
        List<Assignment<TopicPartition>> assignments = partitions.stream()
                .map(each -> {
                    Move<TopicPartition> ongoing = state.ongoing().get(each.id());
                    return new Assignment<>(
                            each.id(), each.id().topic(), ongoing == null ? each.replicas() : ongoing.to());
                })
                .toList();
        try {
            Planner.plan(
                    AutomaticFactors.shrink(session, state, assignments, leaving, returning),
                    new PlanRequest(state.racks(), targets, leaving, false, allowFewerRacks));
        } catch (ImpossiblePlanException e) {
            List<Integer> down = state.nodes().keySet().stream()
                    .filter(id -> id < count && !state.isUp(id))
                    .toList();
            throw new CommandException(
                    CommandException.Reason.FAILED,
                    "Cannot scale to " + Output.count(count, "node")
                            + (down.isEmpty() ? "" : " while the nodes " + down + " are down") + ". " + e.getMessage(),
                    e);
        }
    }

    /** Two polls must agree, because a topic that was placed just before the nodes began to retire may be committed later. */
    private void awaitEmpty(Set<Integer> leaving, long deadlineNanos) {
        boolean wasEmpty = false;
        while (true) {
            boolean empty = poll(leaving);
            if (empty && wasEmpty) {
                return;
            }
            if (!empty && System.nanoTime() - deadlineNanos > 0) {
                throw new CommandException(
                        CommandException.Reason.UNAVAILABLE,
                        "The nodes " + leaving
                                + " are not empty yet, so do not remove them. The moves continue: run the command again.",
                        null);
            }
            wasEmpty = empty;
            AdminSession.pause(POLL_INTERVAL);
        }
    }

    /** Returns whether the nodes are empty. */
    private boolean poll(Set<Integer> leaving) {
        try {
            ClusterState state = ClusterState.read(session);
            long left = Topics.flatten(Topics.all(session)).stream()
                    .flatMap(partition -> partition.replicas().stream())
                    .filter(leaving::contains)
                    .count();
            if (leaving.stream()
                    .anyMatch(id ->
                            state.nodes().containsKey(id) && !state.retiring().contains(id))) {
                throw CommandException.failed(
                        "Another command has ended the retirement of the nodes " + leaving + ". Do not remove them.");
            }
            if (left > 0) {
                note(Output.count(left, "replica") + " left on the nodes " + leaving + "." + refusals());
            }
            return left == 0;
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.UNAVAILABLE) {
                throw e;
            }
            note("Waiting: " + e.getMessage());
            return false;
        }
    }

    private String refusals() {
        return BalancerStatus.describe(session, false).refusals().stream()
                .filter(refusal -> refusal.reason().equals("retiring-node"))
                .map(refusal ->
                        (refusal.partitions() == 0 ? " " : " " + refusal.topic() + "-" + refusal.partition() + ": ")
                                + refusal.explanation())
                .collect(Collectors.joining());
    }

    private void note(String line) {
        if (!line.equals(lastNote)) {
            terminal.note(line);
            lastNote = line;
        }
    }
}
