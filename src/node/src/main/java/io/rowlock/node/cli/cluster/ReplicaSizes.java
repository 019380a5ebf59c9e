package io.rowlock.node.cli.cluster;

import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.plan.Move;
import io.rowlock.node.cli.session.Errors;
import io.rowlock.node.cli.session.Node;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.session.Topics;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.protocol.message.DescribeLogDirsRequest;
import io.rowlock.protocol.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.rowlock.protocol.message.DescribeLogDirsResponse;
import io.rowlock.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.rowlock.protocol.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The last known size of each replica, from DescribeLogDirs. A node that does not respond retains its earlier sizes. */
final class ReplicaSizes {

    private final Session session;
    private final Map<TopicPartition, Map<Integer, Long>> sizes = new HashMap<>();

    ReplicaSizes(Session session) {
        this.session = session;
    }

    /** @param partitions null for all */
    void update(Collection<Node> nodes, @Nullable Collection<TopicPartition> partitions) {
        DescribeLogDirsRequest request = new DescribeLogDirsRequest()
                .setTopics(
                        partitions == null
                                ? null
                                : Topics.byTopic(
                                        partitions,
                                        (topic, indexes) -> new DescribableLogDirTopic()
                                                .setTopic(topic)
                                                .setPartitions(indexes)));
        Map<Integer, CompletionStage<DescribeLogDirsResponse>> responses = new TreeMap<>();
        nodes.stream()
                .filter(Node::up)
                .forEach(node -> responses.put(
                        node.id(), session.sendAsync(node.address(), request, DescribeLogDirsResponse.class)));
        responses.forEach((node, response) -> {
            try {
                store(node, Session.await(response, "get the sizes on node " + node));
            } catch (CommandException e) {
                if (e.reason() != CommandException.Reason.UNAVAILABLE) {
                    throw e;
                }
            }
        });
    }

    private void store(int node, DescribeLogDirsResponse response) {
        Errors.check(response.errorCode(), null, "get the sizes on node " + node);
        for (DescribeLogDirsResult directory : response.results()) {
            for (DescribeLogDirsTopic topic : directory.topics()) {
                topic.partitions()
                        .forEach(partition -> sizes.computeIfAbsent(
                                        new TopicPartition(topic.name(), partition.partitionIndex()),
                                        any -> new HashMap<>())
                                .put(node, partition.partitionSize()));
            }
        }
    }

    Set<String> topics() {
        return sizes.keySet().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the bytes that the move's new replicas still lack. */
    long left(Move move) {
        Map<Integer, Long> known = sizes.getOrDefault(move.partition(), Map.of());
        long size = move.from().stream()
                .mapToLong(node -> known.getOrDefault(node, 0L))
                .max()
                .orElse(0);
        return move.added().stream()
                .mapToLong(node -> Math.max(0, size - known.getOrDefault(node, 0L)))
                .sum();
    }
}
