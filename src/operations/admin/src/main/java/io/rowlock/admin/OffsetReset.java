package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A planned change of a group's offsets. */
public final class OffsetReset {

    /**
     * The partitions and their new offsets.
     *
     * @param position null to move each offset by {@code shift}
     * @param topic null for all topics in which the group has an offset. A shift then omits the partitions without one
     * @param indexes null for all partitions of the topic
     */
    public record Request(
            @Nullable Position position,
            long shift,
            @Nullable String topic,
            @Nullable List<Integer> indexes) {}

    /**
     * The change in one partition.
     *
     * @param skipped the offsets that the group no longer reads, or if negative, those that it reads again
     */
    public record Change(TopicPartition partition, @Nullable Long oldOffset, long newOffset, long skipped) {}

    private final GroupAdmin group;
    private final GroupAdmin.@Nullable Listed listed;
    private final String type;
    private final Map<TopicPartition, GroupAdmin.Progress> current;
    private final Map<TopicPartition, Offsets.Range> ranges;
    private final Map<TopicPartition, Long> offsets;

    /** Plans the change. The group need not exist if the request names a topic. */
    public OffsetReset(AdminSession session, String id, Request request) {
        group = new GroupAdmin(session, id);
        listed = request.topic() == null ? group.require() : group.find().orElse(null);
        type = listed == null ? GroupAdmin.CLASSIC : listed.type();
        current = group.offsets(type);
        List<Topics.Partition> partitions = select(session, request, current.keySet());
        if (partitions.isEmpty()) {
            throw CommandException.failed("The group has no offsets: name a topic.");
        }
        ranges = Offsets.allRanges(session, partitions);
        offsets = request.position() == null
                ? shifted(ranges, current, request.shift())
                : request.position().within(session, partitions, ranges);
    }

    /** Plans exactly these offsets, unless their records are deleted or do not exist yet. */
    public OffsetReset(AdminSession session, String id, Map<TopicPartition, Long> wanted) {
        group = new GroupAdmin(session, id);
        listed = group.find().orElse(null);
        type = listed == null ? GroupAdmin.CLASSIC : listed.type();
        current = group.offsets(type);
        List<Topics.Partition> partitions = new ArrayList<>();
        wanted.keySet().stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .forEach((topic, indexes) ->
                        partitions.addAll(Topics.select(topic, Topics.of(session, topic), indexes)));
        ranges = Offsets.allRanges(session, partitions);
        offsets = new LinkedHashMap<>();
        ranges.forEach((partition, range) ->
                offsets.put(partition, range.limit(Objects.requireNonNull(wanted.get(partition)))));
    }

    private static List<Topics.Partition> select(AdminSession session, Request request, Set<TopicPartition> committed) {
        if (request.topic() != null) {
            return Topics.select(request.topic(), Topics.of(session, request.topic()), request.indexes());
        }
        return request.position() == null || committed.isEmpty()
                ? Topics.current(session, committed)
                : Topics.visible(
                        session, committed.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    }

    private static Map<TopicPartition, Long> shifted(
            Map<TopicPartition, Offsets.Range> ranges, Map<TopicPartition, GroupAdmin.Progress> current, long shift) {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        ranges.forEach((id, range) -> {
            GroupAdmin.Progress progress = current.get(id);
            if (progress == null) {
                throw CommandException.failed("The group has no offset to shift in " + id + ": give a position.");
            }
            offsets.put(id, range.limit(progress.offset() + shift));
        });
        return offsets;
    }

    public boolean createsGroup() {
        return listed == null;
    }

    /** Returns the changes, in order. */
    public List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            GroupAdmin.Progress before = current.get(partition);
            Offsets.Range range = Objects.requireNonNull(ranges.get(partition));
            long firstUnread = before == null ? range.start() : range.limit(before.offset());
            changes.add(new Change(partition, before == null ? null : before.offset(), offset, offset - firstUnread));
        });
        return changes;
    }

    public void requireNoMembers() {
        if (listed != null) {
            group.requireNoMembers(type);
        }
    }

    public void apply() {
        group.setOffsets(type, offsets);
    }
}
