package io.rowlock.admin.result;

import io.rowlock.admin.LogSizes;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.client.TopicPartition;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The offsets and sizes of some partitions, as far as they were read.
 *
 * @param sizes null if none was read
 */
public record PartitionLogs(
        Map<TopicPartition, Offsets.Range> ranges, @Nullable LogSizes sizes) {

    public static final PartitionLogs UNREAD = new PartitionLogs(Map.of(), null);

    @Nullable
    Long records(Topics.Partition partition) {
        Offsets.Range range = ranges.get(partition.id());
        return range == null ? null : range.end() - range.start();
    }

    @Nullable
    Long size(Topics.Partition partition) {
        return sizes == null || partition.leader() == null
                ? null
                : sizes.of(partition.id()).get(partition.leader());
    }
}
