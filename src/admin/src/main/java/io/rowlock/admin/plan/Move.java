package io.rowlock.admin.plan;

import io.rowlock.client.TopicPartition;
import java.util.List;

/** A change of a partition's replicas, or only of their order. */
public record Move(TopicPartition partition, List<Integer> from, List<Integer> to) {

    /** Returns the nodes that must copy the partition. */
    public List<Integer> added() {
        return to.stream().filter(node -> !from.contains(node)).toList();
    }
}
