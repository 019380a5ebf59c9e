package io.rowlock.admin.result;

import io.rowlock.admin.Links;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedTopic;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A link's progress in one partition. */
public record LinkPartition(
        String topic,
        int partition,

        @Schema("The offset below which the copy is committed.") @Int64 @Nullable
        Long copiedEnd,

        @Schema("The last known high watermark of the source.") @Int64 @Nullable
        Long sourceEnd,

        @Schema("When sourceEnd was read.") @Nullable Long sourceEndAtMs,

        @Schema("After a failover, the offsets that are known to be lost.")
        long lagRecords,

        @Schema("The time since the partition last had everything that the source had.")
        long lagMs,

        @Schema("The offset of the control batch that ended the copy.") @Int64 @Nullable
        Long boundary,

        @Schema("Why the partition is not being copied.") @Nullable
        String problem)
        implements Result {

    public static Stream<LinkPartition> of(DescribedTopic topic) {
        return topic.partitions().stream()
                .map(each -> new LinkPartition(
                        topic.name(),
                        each.index(),
                        Links.known(each.copiedEnd()),
                        Links.known(each.sourceEnd()),
                        Links.known(each.sourceEndAtMs()),
                        each.lagRecords(),
                        each.lagMs(),
                        Links.known(each.boundary()),
                        each.problem()));
    }
}
