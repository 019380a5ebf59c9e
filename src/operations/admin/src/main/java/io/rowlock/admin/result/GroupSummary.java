package io.rowlock.admin.result;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.GroupDescription;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.json.Schema;
import io.rowlock.client.TopicPartition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A group, with the sums over its partitions. */
@Schema(name = "Group")
public record GroupSummary(
        String id,

        @Schema(
                name = "GroupType",
                oneOf = {GroupAdmin.CLASSIC, GroupAdmin.CONSUMER, GroupAdmin.SHARE, GroupAdmin.STREAMS})
        String type,

        @Schema("Kafka's name, such as Stable or Empty.") String state,

        int coordinator,
        @Nullable Integer members,

        @Schema("The topics with an offset or an assignment.") @Nullable
        List<String> topics,

        @Schema("The sum over all partitions of its topics. Null if an end offset is unknown.") @Nullable
        Long lag,

        @Schema("The number of partitions in which the offset is known to be beyond the end offset.") @Nullable
        Integer partitionsBeyondEnd,

        @Schema("The highest lagMs of all partitions of its topics. Absent if one is unknown.")
        @JsonInclude(NON_NULL)
        @Nullable
        Long lagMs)
        implements Result {

    /** Leaves out what only a description of the group shows. */
    public static GroupSummary of(GroupAdmin.Listed listed) {
        return new GroupSummary(
                listed.id(), listed.type(), listed.state(), listed.coordinator(), null, null, null, null, null);
    }

    /**
     * @param ranges the lag covers no other partitions
     * @param counted the partitions whose end offsets the lag needs
     */
    public static GroupSummary of(
            GroupAdmin.Listed listed,
            GroupDescription group,
            Map<TopicPartition, Offsets.Range> ranges,
            List<GroupDescription.Partition> counted,
            @Nullable Long lagMs) {
        return new GroupSummary(
                listed.id(),
                listed.type(),
                listed.state(),
                listed.coordinator(),
                group.members().size(),
                group.partitionIds().stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList(),
                counted.stream().allMatch(each -> each.endOffset() != null) ? group.totalLag(ranges) : null,
                group.beyondEnd(ranges).size(),
                lagMs);
    }
}
