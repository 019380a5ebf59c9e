package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.planner.Move;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.rowlock.protocol.message.ElectLeadersRequest;
import io.rowlock.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.rowlock.protocol.message.ElectLeadersResponse;
import io.rowlock.protocol.message.ElectLeadersResponse.PartitionResult;
import io.rowlock.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The requests that move partitions: reassignments, elections, cordons and the throttle. */
public final class Reassignments {

    private static final int PARTITIONS_PER_REQUEST = 1_000;

    /** The partition has changed since the plan was made. The next plan covers it. */
    private static final Set<ErrorCode> OUTDATED = Set.of(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.INVALID_REPLICATION_FACTOR,
            ErrorCode.NO_REASSIGNMENT_IN_PROGRESS);

    private static final Set<ErrorCode> NO_ELECTION =
            Set.of(ErrorCode.ELECTION_NOT_NEEDED, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);

    private final AdminSession session;

    public Reassignments(AdminSession session) {
        this.session = session;
    }

    public Map<TopicPartition, Move<TopicPartition>> list() {
        ListPartitionReassignmentsRequest request = new ListPartitionReassignmentsRequest().setTopics(null);
        return session.call(request, ListPartitionReassignmentsResponse.class, response -> {
            AdminErrors.check(response.errorCode(), response.errorMessage(), "list the reassignments");
            Map<TopicPartition, Move<TopicPartition>> moves = new LinkedHashMap<>();
            for (OngoingTopicReassignment topic : response.topics()) {
                for (OngoingPartitionReassignment each : topic.partitions()) {
                    TopicPartition id = new TopicPartition(topic.name(), each.partitionIndex());
                    moves.put(
                            id,
                            new Move<>(
                                    id,
                                    without(each.replicas(), each.addingReplicas()),
                                    without(each.replicas(), each.removingReplicas())));
                }
            }
            return moves;
        });
    }

    private static List<Integer> without(List<Integer> replicas, List<Integer> others) {
        return replicas.stream().filter(id -> !others.contains(id)).toList();
    }

    public void start(List<Move<TopicPartition>> moves) {
        start(
                moves.stream()
                        .filter(move -> move.to().size() == move.from().size())
                        .toList(),
                false);
        start(
                moves.stream()
                        .filter(move -> move.to().size() != move.from().size())
                        .toList(),
                true);
    }

    /** @param resizes whether a move may change the replication factor */
    void start(List<Move<TopicPartition>> moves, boolean resizes) {
        Map<TopicPartition, List<Integer>> targets = new LinkedHashMap<>();
        moves.forEach(move -> targets.put(move.partition(), move.to()));
        alter(targets.keySet(), targets, resizes);
    }

    public void cancel(Collection<TopicPartition> partitions) {
        alter(partitions, Map.of(), false);
    }

    /** A partition without a target is cancelled. */
    private void alter(
            Collection<TopicPartition> partitions, Map<TopicPartition, List<Integer>> targets, boolean resizes) {
        for (List<TopicPartition> batch : batches(partitions)) {
            AlterPartitionReassignmentsRequest request = new AlterPartitionReassignmentsRequest()
                    .setTimeoutMs(session.requestTimeoutMs())
                    .setAllowReplicationFactorChange(resizes)
                    .setTopics(Topics.byTopic(
                            batch,
                            (topic, indexes) -> new ReassignableTopic()
                                    .setName(topic)
                                    .setPartitions(indexes.stream()
                                            .map(index -> new ReassignablePartition()
                                                    .setPartitionIndex(index)
                                                    .setReplicas(targets.get(new TopicPartition(topic, index))))
                                            .toList())));
            session.execute(request, AlterPartitionReassignmentsResponse.class, Reassignments::checkAltered);
        }
    }

    private static void checkAltered(AlterPartitionReassignmentsResponse response) {
        AdminErrors.check(response.errorCode(), response.errorMessage(), "reassign partitions");
        for (ReassignableTopicResponse topic : response.responses()) {
            for (ReassignablePartitionResponse each : topic.partitions()) {
                if (!OUTDATED.contains(ErrorCode.forCode(each.errorCode()))) {
                    AdminErrors.check(
                            each.errorCode(),
                            each.errorMessage(),
                            "reassign " + topic.name() + "-" + each.partitionIndex());
                }
            }
        }
    }

    /** Elects every preferred leader that is in the ISR and does not lead. Returns their number. */
    public int electPreferredLeaders() {
        return session.retrying(() -> {
            List<TopicPartition> partitions = Topics.flatten(Topics.all(session)).stream()
                    .filter(Reassignments::canElect)
                    .map(Topics.Partition::id)
                    .toList();
            batches(partitions).forEach(this::elect);
            return partitions.size();
        });
    }

    private static boolean canElect(Topics.Partition partition) {
        Integer preferred = partition.replicas().get(0);
        return !preferred.equals(partition.leader())
                && partition.isr().contains(preferred)
                && !partition.offline().contains(preferred);
    }

    private void elect(List<TopicPartition> partitions) {
        ElectLeadersRequest request = new ElectLeadersRequest()
                .setTimeoutMs(session.requestTimeoutMs())
                .setTopicPartitions(Topics.byTopic(
                        partitions,
                        (topic, indexes) ->
                                new TopicPartitions().setTopic(topic).setPartitions(indexes)));
        ElectLeadersResponse response = session.sendToAny(request, ElectLeadersResponse.class);
        AdminErrors.check(response.errorCode(), null, "elect the preferred leaders");
        for (ReplicaElectionResult topic : response.replicaElectionResults()) {
            for (PartitionResult each : topic.partitionResult()) {
                if (!NO_ELECTION.contains(ErrorCode.forCode(each.errorCode()))) {
                    AdminErrors.check(
                            each.errorCode(),
                            each.errorMessage(),
                            "elect the preferred leader of " + topic.topic() + "-" + each.partitionId());
                }
            }
        }
    }

    private static List<List<TopicPartition>> batches(Collection<TopicPartition> partitions) {
        List<TopicPartition> all = List.copyOf(partitions);
        return IntStream.iterate(0, from -> from < all.size(), from -> from + PARTITIONS_PER_REQUEST)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + PARTITIONS_PER_REQUEST)))
                .toList();
    }

    /** @param rate in bytes per second, or {@link Long#MAX_VALUE} to remove the throttle */
    public void throttle(long rate) {
        String name = ClusterState.THROTTLED_RATE;
        Configs.ofAllNodes(session)
                .alter(List.of(
                        rate == Long.MAX_VALUE
                                ? Configs.Operation.DELETE.of(name, null)
                                : Configs.Operation.SET.of(name, Long.toString(rate))));
    }

    public void cordon(Set<Integer> nodes, boolean cordoned) {
        mark(ClusterState.CORDONED_NODE_IDS, nodes, cordoned);
    }

    public void retire(Set<Integer> nodes, boolean retiring) {
        mark(ClusterState.RETIRING_NODE_IDS, nodes, retiring);
    }

    private void mark(String list, Set<Integer> nodes, boolean listed) {
        String ids = nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
        Configs.Operation operation = listed ? Configs.Operation.APPEND : Configs.Operation.SUBTRACT;
        Configs.ofAllNodes(session).alter(List.of(operation.of(list, ids)));
    }
}
