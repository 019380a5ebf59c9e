package io.rowlock.admin.result;

import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Schema;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A topic, with the sums over its partitions. */
@Schema(name = "Topic")
public record TopicSummary(
        String name,
        String id,
        int partitions,
        int replicationFactor,
        long underReplicatedPartitions,
        long offlinePartitions,

        @Schema("End offsets minus start offsets. This includes transaction markers and compacted records.") @Nullable
        Long records,

        @Schema("The size of one copy. Needs Describe on the cluster.") @Nullable
        Long sizeBytes)
        implements Result {

    public static TopicSummary of(List<Topics.Partition> partitions, PartitionLogs logs) {
        Topics.Summary summary = Topics.Summary.of(partitions);
        return new TopicSummary(
                partitions.get(0).id().topic(),
                Topics.idText(partitions.get(0).topicId()),
                summary.partitions(),
                summary.replicationFactor(),
                summary.underReplicated(),
                summary.leaderless(),
                sum(partitions, logs::records),
                sum(partitions, logs::size));
    }

    /** Returns null if a part is unknown. */
    private static @Nullable Long sum(
            List<Topics.Partition> partitions, Function<Topics.Partition, @Nullable Long> part) {
        long sum = 0;
        for (Topics.Partition partition : partitions) {
            Long value = part.apply(partition);
            if (value == null) {
                return null;
            }
            sum += value;
        }
        return sum;
    }
}
