package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.client.admin.GroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A group's members and offsets. */
public record GroupDescription(List<GroupMember> members, Map<TopicPartition, GroupAdmin.Progress> offsets) {

    /**
     * A partition in which the group has an offset or a member.
     *
     * @param members the ids of the members that are assigned the partition
     */
    public record Partition(
            TopicPartition id,
            @Nullable Long offset,
            @Nullable Long endOffset,
            @Nullable Long lag,
            List<String> members) {

        /** Whether the group skips the records that will be written below its offset. The lag is then 0. */
        public boolean beyondEnd() {
            return offset != null && endOffset != null && offset > endOffset;
        }
    }

    public static GroupDescription read(AdminSession session, GroupAdmin.Listed listed) {
        GroupAdmin group = new GroupAdmin(session, listed.id());
        return new GroupDescription(group.members(listed.type()), group.offsets(listed.type()));
    }

    /** Returns the partitions with an offset or a member, in order. */
    public Set<TopicPartition> partitionIds() {
        return owners().keySet();
    }

    /** @param ends the known end offsets */
    public List<Partition> partitions(Map<TopicPartition, Long> ends) {
        List<Partition> partitions = new ArrayList<>();
        owners().forEach((id, owners) -> {
            GroupAdmin.Progress progress = offsets.get(id);
            Long end = ends.get(id);
            partitions.add(
                    new Partition(id, progress == null ? null : progress.offset(), end, lag(progress, end), owners));
        });
        return partitions;
    }

    /** Returns the sum of the known lags. */
    public long totalLag(Map<TopicPartition, Long> ends) {
        return offsets.entrySet().stream()
                .map(each -> lag(each.getValue(), ends.get(each.getKey())))
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .sum();
    }

    /** @param ends read after the offsets, so that no consumer has read beyond them */
    public List<Partition> beyondEnd(Map<TopicPartition, Long> ends) {
        return partitions(ends).stream().filter(Partition::beyondEnd).toList();
    }

    private Map<TopicPartition, List<String>> owners() {
        Map<TopicPartition, List<String>> owners = new TreeMap<>(Topics.ORDER);
        offsets.keySet().forEach(partition -> owners.put(partition, new ArrayList<>()));
        members.forEach(member -> member.partitions()
                .forEach(partition -> owners.computeIfAbsent(partition, any -> new ArrayList<>())
                        .add(member.id())));
        return owners;
    }

    private static @Nullable Long lag(GroupAdmin.@Nullable Progress progress, @Nullable Long end) {
        if (progress == null || end == null) {
            return null;
        }
        return Objects.requireNonNullElse(progress.lag(), Math.max(0, end - progress.offset()));
    }
}
