package io.rowlock.admin.result;

import io.rowlock.admin.Topics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nodes that have a partition. */
public record PartitionPlacement(
        int partition,
        @Nullable Integer leader,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> offlineReplicas)
        implements Result {

    public static PartitionPlacement of(Topics.Partition partition) {
        return new PartitionPlacement(
                partition.id().partition(),
                partition.leader(),
                partition.replicas(),
                partition.isr(),
                partition.offline());
    }
}
