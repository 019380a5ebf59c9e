package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.client.admin.GroupMember;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import io.rowlock.protocol.message.DescribeConsumersResponse.PartitionBacklog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A group's members and offsets.
 *
 * @param uncommitted the partitions without an offset, in the topics where the group has an offset or an assignment. All their records
 *     count as lag. A share group has none, because its start offsets do not depend on commits.
 * @param surveyed the group as a consumer of each of its topics. Only a survey knows which offsets have no record
 */
public record GroupDescription(
        List<GroupMember> members,
        Map<TopicPartition, GroupAdmin.Progress> offsets,
        Set<TopicPartition> uncommitted,
        List<DescribedConsumer> surveyed) {
    /**
     * A partition of one of the group's topics.
     *
     * @param lagMs the age of the oldest record in the lag
     * @param members the ids of the members that are assigned the partition
     */
    public record Partition(
            TopicPartition id,
            @Nullable Long offset,
            @Nullable Long endOffset,
            @Nullable Long lag,
            @Nullable Long lagMs,
            List<String> members) {

        /** Whether the group skips the records that will be written below its offset. The lag is then 0. */
        public boolean beyondEnd() {
            return offset != null && endOffset != null && offset > endOffset;
        }
    }

    public static GroupDescription read(AdminSession session, GroupAdmin.Listed listed) {
        GroupAdmin group = new GroupAdmin(session, listed.id());
        GroupDescription stored =
                new GroupDescription(group.members(listed.type()), group.offsets(listed.type()), Set.of(), List.of());
        Set<String> topics = stored.topics();
        if (topics.isEmpty() || listed.type().equals(GroupAdmin.SHARE)) {
            return stored;
        }
        Set<TopicPartition> uncommitted = Topics.visible(session, topics).stream()
                .map(Topics.Partition::id)
                .filter(id -> !stored.offsets.containsKey(id))
                .collect(Collectors.toSet());
        return new GroupDescription(stored.members, stored.offsets, uncommitted, List.of());
    }

    /** Surveys the group's topics. Without a result, as from Apache Kafka, the lag includes offsets that have no record. */
    public GroupDescription withSurvey(AdminSession session, String id) {
        List<DescribedConsumer> found = new ArrayList<>();
        for (String topic : topics()) {
            TopicConsumers consumers = TopicConsumers.of(session, topic);
            found.addAll(consumers.byGroup().getOrDefault(id, List.of()));
            if (!consumers.complete() && consumers.consumers().isEmpty()) {
                // Each further attempt could wait for the same database.
                break;
            }
        }
        return new GroupDescription(members, offsets, uncommitted, found);
    }

    /** Returns the topics with an offset or an assignment, in order. */
    public Set<String> topics() {
        return partitionIds().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the partition is part of the group's total lag. */
    public boolean countsLagIn(TopicPartition partition) {
        return offsets.containsKey(partition) || uncommitted.contains(partition);
    }

    /** Returns the group's partitions, in order. */
    public Set<TopicPartition> partitionIds() {
        return owners().keySet();
    }

    /** @param ranges those that are known */
    public List<Partition> partitions(Map<TopicPartition, Offsets.Range> ranges) {
        Map<TopicPartition, PartitionBacklog> backlogs = new HashMap<>();
        surveyed.forEach(consumer -> consumer.backlogs()
                .forEach(each -> backlogs.put(new TopicPartition(consumer.topic(), each.index()), each)));
        List<Partition> partitions = new ArrayList<>();
        owners().forEach((id, owners) -> {
            GroupAdmin.Progress progress = offsets.get(id);
            Offsets.Range range = ranges.get(id);
            GroupAdmin.Progress start =
                    range != null && uncommitted.contains(id) ? new GroupAdmin.Progress(range.start(), null) : progress;
            PartitionBacklog backlog = backlogs.get(id);
            partitions.add(new Partition(
                    id,
                    progress == null ? null : progress.offset(),
                    range == null ? null : range.end(),
                    start == null || range == null ? null : lag(start, range, backlog),
                    backlog == null || backlog.lagMs() < 0 ? null : backlog.lagMs(),
                    owners));
        });
        return partitions;
    }

    /** Returns the sum of the known lags. */
    public long totalLag(Map<TopicPartition, Offsets.Range> ranges) {
        return partitions(ranges).stream()
                .map(Partition::lag)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .sum();
    }

    /** @param ranges read after the offsets, so that no consumer has read beyond them */
    public List<Partition> beyondEnd(Map<TopicPartition, Offsets.Range> ranges) {
        return partitions(ranges).stream().filter(Partition::beyondEnd).toList();
    }

    private Map<TopicPartition, List<String>> owners() {
        Map<TopicPartition, List<String>> owners = new TreeMap<>(Topics.ORDER);
        offsets.keySet().forEach(partition -> owners.put(partition, new ArrayList<>()));
        uncommitted.forEach(partition -> owners.put(partition, new ArrayList<>()));
        members.forEach(member -> member.partitions()
                .forEach(partition -> owners.computeIfAbsent(partition, any -> new ArrayList<>())
                        .add(member.id())));
        return owners;
    }

    /** Deleted records do not count. Neither do the records of a queue that its coordinator knows to be completed. */
    private static long lag(GroupAdmin.Progress progress, Offsets.Range range, @Nullable PartitionBacklog backlog) {
        long first = range.limit(backlog == null ? progress.offset() : backlog.firstOffset());
        long fromOffset = Objects.requireNonNullElse(progress.lag(), range.end() - progress.offset());
        return Math.max(0, fromOffset - (first - progress.offset()));
    }
}
