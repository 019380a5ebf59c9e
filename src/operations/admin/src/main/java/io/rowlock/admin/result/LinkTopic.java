package io.rowlock.admin.result;

import io.rowlock.admin.Links;
import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedPartition;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedTopic;
import java.util.List;

/** A topic of a link, with the sums over its partitions. */
public record LinkTopic(
        String name,

        @Schema(oneOf = {"copying", "promoting", "failing-over", "promoted", "failed-over"})
        String state,

        int partitions,

        @Schema("The partitions that have a problem.") int stoppedPartitions,

        @Schema("After a failover, the offsets that are known to be lost.")
        long lagRecords,

        long lagMs)
        implements Result {

    public static LinkTopic of(DescribedTopic topic) {
        List<DescribedPartition> partitions = topic.partitions();
        int stopped =
                (int) partitions.stream().filter(each -> each.problem() != null).count();
        return new LinkTopic(
                topic.name(), topic.state(), partitions.size(), stopped, Links.lagRecords(topic), Links.lagMs(topic));
    }
}
