package io.rowlock.broker.coordinator.store.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * The unit of assignment in an epoch-based group: a topic partition, or a task of a streams group.
 *
 * @param name the topic's name, or the role and subtopology of a task. The SQL views show it
 * @param topicId tells a topic from an earlier one of the same name; zero for a task, and if only the name is known
 */
public record AssignedPartition(String name, UUID topicId, int index) implements Comparable<AssignedPartition> {

    private static final Comparator<AssignedPartition> ORDER = Comparator.comparing(AssignedPartition::name)
            .thenComparing(AssignedPartition::topicId)
            .thenComparingInt(AssignedPartition::index);

    private static final UUID NO_TOPIC_ID = new UUID(0, 0);

    /** Returns a task, or a partition as the classic protocol identifies it. */
    public static AssignedPartition withoutTopicId(String name, int index) {
        return new AssignedPartition(name, NO_TOPIC_ID, index);
    }

    @Override
    public int compareTo(AssignedPartition other) {
        return ORDER.compare(this, other);
    }

    /** Splits sorted partitions into one list for each topic. */
    public static List<List<AssignedPartition>> byTopic(Collection<AssignedPartition> sorted) {
        List<List<AssignedPartition>> topics = new ArrayList<>();
        AssignedPartition last = null;
        for (AssignedPartition partition : sorted) {
            if (last == null || !last.topicId.equals(partition.topicId) || !last.name.equals(partition.name)) {
                topics.add(new ArrayList<>());
            }
            topics.get(topics.size() - 1).add(partition);
            last = partition;
        }
        return topics;
    }

    public static List<Integer> indexes(List<AssignedPartition> partitions) {
        return partitions.stream().map(AssignedPartition::index).toList();
    }
}
