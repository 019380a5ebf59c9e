package io.rowlock.admin.result;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.GroupDescription;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.json.Schema;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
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
     * Sums what a survey has found.
     *
     * @param consumers the group in each of its topics
     * @param counted the part of them that the lag covers
     */
    public static GroupSummary of(
            GroupAdmin.Listed listed,
            Collection<DescribedConsumer> consumers,
            List<DescribedConsumer> counted,
            boolean withTime) {
        return new GroupSummary(
                listed.id(),
                listed.type(),
                listed.state(),
                listed.coordinator(),
                null,
                consumers.stream().map(DescribedConsumer::topic).toList(),
                combine(counted, each -> each.lag() < 0 ? null : each.lag() - each.inboxRecords(), Long::sum),
                counted.stream()
                        .mapToInt(DescribedConsumer::partitionsBeyondEnd)
                        .sum(),
                withTime ? combine(counted, each -> each.lagMs() < 0 ? null : each.lagMs(), Math::max) : null);
    }

    public static GroupSummary of(
            GroupAdmin.Listed listed,
            GroupDescription group,
            Map<TopicPartition, Offsets.Range> ranges,
            boolean withTime) {
        List<GroupDescription.Partition> counted = group.partitions(ranges).stream()
                .filter(each -> group.countsLagIn(each.id()))
                .toList();
        return new GroupSummary(
                listed.id(),
                listed.type(),
                listed.state(),
                listed.coordinator(),
                group.members().size(),
                List.copyOf(group.topics()),
                combine(counted, GroupDescription.Partition::lag, Long::sum),
                group.beyondEnd(ranges).size(),
                withTime ? combine(counted, GroupDescription.Partition::lagMs, Math::max) : null);
    }

    /** Returns null if a value is unknown. */
    private static <T> @Nullable Long combine(
            List<T> parts, Function<T, @Nullable Long> value, LongBinaryOperator operator) {
        long result = 0;
        for (T part : parts) {
            Long next = value.apply(part);
            if (next == null) {
                return null;
            }
            result = operator.applyAsLong(result, next);
        }
        return result;
    }

    public GroupSummary withMembers(@Nullable Integer count) {
        return new GroupSummary(id, type, state, coordinator, count, topics, lag, partitionsBeyondEnd, lagMs);
    }
}
