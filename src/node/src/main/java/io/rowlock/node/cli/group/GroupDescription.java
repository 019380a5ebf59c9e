package io.rowlock.node.cli.group;

import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.session.Offsets;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.session.Topics;
import io.rowlock.node.cli.terminal.Row;
import io.rowlock.protocol.message.ListGroupsResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A group's members, and its lag in each partition. */
final class GroupDescription {

    static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private GroupDescription() {}

    static Row read(Session session, String id) {
        Group group = new Group(session, id);
        ListGroupsResponse.ListedGroup listed = group.require();
        List<GroupMembers.Member> members = group.members(Group.type(listed));
        Map<TopicPartition, Group.Progress> offsets = group.offsets(Group.type(listed));
        Map<TopicPartition, List<String>> owners = new TreeMap<>(ORDER);
        offsets.keySet().forEach(partition -> owners.put(partition, new ArrayList<>()));
        members.forEach(member -> member.partitions()
                .forEach(partition -> owners.computeIfAbsent(partition, any -> new ArrayList<>())
                        .add(member.id())));
        Set<String> topics = owners.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Map<TopicPartition, Long> ends = Offsets.ends(session, Topics.flatten(Topics.existing(session, topics)));

        List<Row> partitions = new ArrayList<>();
        owners.forEach((partition, owner) -> {
            Group.Progress progress = offsets.get(partition);
            partitions.add(new Row()
                    .with("topic", partition.topic())
                    .with("partition", partition.partition())
                    .with("offset", progress == null ? null : progress.offset())
                    .with("endOffset", ends.get(partition))
                    .with("lag", lag(progress, ends.get(partition)))
                    .with("members", owner));
        });
        return summary(listed)
                .with(
                        "totalLag",
                        offsets.entrySet().stream()
                                .map(each -> lag(each.getValue(), ends.get(each.getKey())))
                                .filter(Objects::nonNull)
                                .mapToLong(Long::longValue)
                                .sum())
                .with("partitions", partitions)
                .with(
                        "members",
                        members.stream().map(GroupDescription::describe).toList());
    }

    static Row summary(ListGroupsResponse.ListedGroup group) {
        return new Row()
                .with("group", group.groupId())
                .with("type", Group.type(group))
                .with("state", group.groupState());
    }

    private static @Nullable Long lag(Group.@Nullable Progress progress, @Nullable Long end) {
        if (progress == null || end == null) {
            return null;
        }
        return Objects.requireNonNullElse(progress.lag(), Math.max(0, end - progress.offset()));
    }

    private static Row describe(GroupMembers.Member member) {
        return new Row()
                .with("member", member.id())
                .with("instanceId", member.instanceId())
                .with("clientId", member.clientId())
                .with("host", member.host())
                .with("partitions", member.partitions().size());
    }
}
