package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.planner.FactorPlanner;
import io.rowlock.planner.ImpossiblePlanException;
import io.rowlock.planner.Move;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Changes a topic's replication factor by reassignments. All state is in the cluster, and all moves start at once, so they complete
 * without the caller. The nodes copy the new replicas at the balancer's rate. Not thread-safe.
 */
public final class FactorChange {

    private static final String MIN_ISR = "min.insync.replicas";

    /** Kafka's code for a value that nobody has set. */
    private static final byte DEFAULT_SOURCE = 5;

    /**
     * The moves that have not completed.
     *
     * @param bytes what their new replicas still lack
     * @param nodesDown the nodes that they wait for
     */
    public record Remainder(List<Move<TopicPartition>> moves, long bytes, Set<Integer> nodesDown) {

        /** Whether a partition loses a copy. */
        public boolean lowers() {
            return moves.stream()
                    .anyMatch(move -> move.to().size() < move.from().size());
        }
    }

    /** @param unstarted the part of {@code moves} that no reassignment covers */
    private record Plan(ClusterState state, List<Move<TopicPartition>> moves, List<Move<TopicPartition>> unstarted) {}

    private final AdminSession session;
    private final String topic;
    private final int factor;

    /** From the first plan. */
    private @Nullable UUID topicId;

    public FactorChange(AdminSession session, String topic, int factor) {
        this.session = session;
        this.topic = topic;
        this.factor = factor;
    }

    public String topic() {
        return topic;
    }

    public int factor() {
        return factor;
    }

    /**
     * Checks that the change is possible, and changes nothing.
     *
     * @param settings the topic settings that the caller sets before it advances
     */
    public Remainder preview(Map<String, String> settings) {
        return remainder(session.retrying(() -> plan(settings)));
    }

    /** Starts the missing moves. */
    public Remainder advance() {
        Plan plan = session.retrying(() -> plan(Map.of()));
        new Reassignments(session).start(plan.unstarted(), true);
        return remainder(plan);
    }

    private Plan plan(Map<String, String> settings) {
        ClusterState state = ClusterState.read(session);
        List<Topics.Partition> partitions = partitions();
        Map<TopicPartition, Move<TopicPartition>> later = new Reassignments(session).list();
        Map<Topics.Partition, List<Integer>> current = new LinkedHashMap<>();
        List<Move<TopicPartition>> moves = new ArrayList<>();
        for (Topics.Partition partition : partitions) {
            Move<TopicPartition> running = state.ongoing().get(partition.id());
            if (running == null && later.containsKey(partition.id())) {
                // The partition may list both its old and its new replicas.
                throw new CommandException(
                        CommandException.Reason.UNAVAILABLE,
                        "The partition " + partition.id() + " has begun to move.",
                        null);
            }
            current.put(partition, running == null ? partition.replicas() : running.to());
            if (running != null
                    && running.to().size() == factor
                    && running.from().size() != factor) {
                moves.add(running);
            }
        }
        List<Move<TopicPartition>> unstarted = resize(state, current);
        if (current.values().stream().anyMatch(replicas -> replicas.size() > factor)) {
            requireMinIsr(settings);
        }
        moves.addAll(unstarted);
        return new Plan(state, moves, unstarted);
    }

    private List<Topics.Partition> partitions() {
        if (topicId == null) {
            List<Topics.Partition> first = Topics.of(session, topic);
            first.forEach(partition -> topicId = partition.topicId());
            return first;
        }
        List<Topics.Partition> partitions = Topics.flatten(Topics.existing(session, List.of(topic)));
        if (partitions.stream().noneMatch(partition -> partition.topicId().equals(topicId))) {
            throw CommandException.failed("The topic " + topic + " was deleted during the change."
                    + (partitions.isEmpty() ? "" : " The new topic of that name keeps its replicas."));
        }
        return partitions;
    }

    private List<Move<TopicPartition>> resize(ClusterState state, Map<Topics.Partition, List<Integer>> current) {
        if (current.values().stream().allMatch(replicas -> replicas.size() == factor)) {
            return List.of();
        }
        List<List<Integer>> others = Topics.flatten(Topics.all(session)).stream()
                .filter(each -> !each.id().topic().equals(topic))
                .map(Topics.Partition::replicas)
                .toList();
        FactorPlanner planner = new FactorPlanner(
                state.racks(), state.targets(ClusterState.demoted(session)), current.values(), others);
        try {
            return current.entrySet().stream()
                    .filter(each -> each.getValue().size() != factor)
                    .map(each -> new Move<>(
                            each.getKey().id(),
                            each.getValue(),
                            planner.resize(each.getValue(), each.getKey().isr(), factor)))
                    .toList();
        } catch (ImpossiblePlanException e) {
            throw AdminErrors.failure(ErrorCode.INVALID_REPLICATION_FACTOR, String.valueOf(e.getMessage()));
        }
    }

    /** A leader requires no more replicas than it has, so the setting would silently cease to hold. */
    private void requireMinIsr(Map<String, String> settings) {
        String required = settings.containsKey(MIN_ISR)
                ? settings.get(MIN_ISR)
                : Configs.ofTopic(session, topic).describe().stream()
                        .filter(config -> config.name().equals(MIN_ISR) && config.configSource() != DEFAULT_SOURCE)
                        .map(config -> String.valueOf(config.value()))
                        .findFirst()
                        .orElse(null);
        if (required != null && required.matches("\\d{1,9}") && Integer.parseInt(required) > factor) {
            throw AdminErrors.failure(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "The topic " + topic + " has " + MIN_ISR + "=" + required + ", which a replication factor of "
                            + factor + " cannot meet. Lower that setting too.");
        }
    }

    private Remainder remainder(Plan plan) {
        ClusterState state = plan.state();
        LogSizes sizes = new LogSizes(session);
        if (!plan.moves().isEmpty()) {
            sizes.update(
                    state.live(), plan.moves().stream().map(Move::partition).toList());
        }
        return new Remainder(
                plan.moves(), plan.moves().stream().mapToLong(sizes::bytesLeft).sum(), state.awaitedBy(plan.moves()));
    }
}
