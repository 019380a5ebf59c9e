package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.planner.Move;
import io.rowlock.protocol.message.DescribeLogDirsRequest;
import io.rowlock.protocol.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.rowlock.protocol.message.DescribeLogDirsResponse;
import io.rowlock.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.rowlock.protocol.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The last known size of each replica, from DescribeLogDirs. A node that does not respond retains its earlier sizes. */
public final class LogSizes {

    private final AdminSession session;
    private final Map<TopicPartition, Map<Integer, Long>> sizes = new HashMap<>();

    public LogSizes(AdminSession session) {
        this.session = session;
    }

    /** @param partitions null for all */
    public void update(Collection<Integer> nodes, @Nullable Collection<TopicPartition> partitions) {
        DescribeLogDirsRequest request = new DescribeLogDirsRequest()
                .setTopics(
                        partitions == null
                                ? null
                                : Topics.byTopic(
                                        partitions,
                                        (topic, indexes) -> new DescribableLogDirTopic()
                                                .setTopic(topic)
                                                .setPartitions(indexes)));
        session.gather(nodes, node -> request, DescribeLogDirsResponse.class, this::store);
    }

    private void store(int node, DescribeLogDirsResponse response) {
        AdminErrors.check(response.errorCode(), null, "get the sizes on node " + node);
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

    public Set<String> topics() {
        return sizes.keySet().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the bytes that the move's new replicas still lack. */
    public long bytesLeft(Move<TopicPartition> move) {
        Map<Integer, Long> known = of(move.partition());
        long size = move.from().stream()
                .mapToLong(node -> known.getOrDefault(node, 0L))
                .max()
                .orElse(0);
        return move.added().stream()
                .mapToLong(node -> Math.max(0, size - known.getOrDefault(node, 0L)))
                .sum();
    }

    /** Returns the known sizes by node. */
    public Map<Integer, Long> of(TopicPartition partition) {
        return sizes.getOrDefault(partition, Map.of());
    }
}
