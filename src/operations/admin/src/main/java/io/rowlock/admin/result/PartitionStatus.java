package io.rowlock.admin.result;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import org.jspecify.annotations.Nullable;

/** A partition, with its offsets. */
@Schema(name = "Partition")
public record PartitionStatus(
        @JsonUnwrapped PartitionPlacement placement,
        @Int64 @Nullable Long startOffset,
        @Int64 @Nullable Long endOffset,

        @Schema("The size on the leader. Needs Describe on the cluster.") @Nullable
        Long sizeBytes)
        implements Result {

    public static PartitionStatus of(Topics.Partition partition, PartitionLogs logs) {
        Offsets.Range range = logs.ranges().get(partition.id());
        return new PartitionStatus(
                PartitionPlacement.of(partition),
                range == null ? null : range.start(),
                range == null ? null : range.end(),
                logs.size(partition));
    }
}
