package io.rowlock.node.cli.group;

import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.consumer.classic.ConsumerProtocol;
import io.rowlock.node.cli.session.Errors;
import io.rowlock.protocol.MalformedMessageException;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse;
import io.rowlock.protocol.message.DescribeGroupsResponse;
import io.rowlock.protocol.message.ShareGroupDescribeResponse;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the members from the response of each group type's describe API. */
final class GroupMembers {

    /** @param partitions the assigned partitions; for a streams group, the source partitions of the active tasks */
    record Member(
            String id, @Nullable String instanceId, String clientId, String host, List<TopicPartition> partitions) {}

    private GroupMembers() {}

    static List<Member> of(DescribeGroupsResponse response) {
        DescribeGroupsResponse.DescribedGroup group = response.groups().get(0);
        check(group.errorCode(), group.errorMessage(), group.groupId());
        return group.members().stream()
                .map(member -> new Member(
                        member.memberId(),
                        member.groupInstanceId(),
                        member.clientId(),
                        member.clientHost(),
                        group.protocolType().equals("consumer") ? partitions(member.memberAssignment()) : List.of()))
                .toList();
    }

    /** The coordinator does not validate an assignment. The member is shown without an unreadable one. */
    private static List<TopicPartition> partitions(byte[] assignment) {
        try {
            return List.copyOf(ConsumerProtocol.partitions(assignment));
        } catch (MalformedMessageException unreadable) {
            return List.of();
        }
    }

    static List<Member> of(ConsumerGroupDescribeResponse response) {
        ConsumerGroupDescribeResponse.DescribedGroup group = response.groups().get(0);
        check(group.errorCode(), group.errorMessage(), group.groupId());
        return group.members().stream()
                .map(member -> new Member(
                        member.memberId(),
                        member.instanceId(),
                        member.clientId(),
                        member.clientHost(),
                        member.assignment().topicPartitions().stream()
                                .flatMap(topic -> ids(topic.topicName(), topic.partitions()))
                                .toList()))
                .toList();
    }

    static List<Member> of(ShareGroupDescribeResponse response) {
        ShareGroupDescribeResponse.DescribedGroup group = response.groups().get(0);
        check(group.errorCode(), group.errorMessage(), group.groupId());
        return group.members().stream()
                .map(member -> new Member(
                        member.memberId(),
                        null,
                        member.clientId(),
                        member.clientHost(),
                        member.assignment().topicPartitions().stream()
                                .flatMap(topic -> ids(topic.topicName(), topic.partitions()))
                                .toList()))
                .toList();
    }

    static List<Member> of(StreamsGroupDescribeResponse response) {
        StreamsGroupDescribeResponse.DescribedGroup group = response.groups().get(0);
        check(group.errorCode(), group.errorMessage(), group.groupId());
        Map<String, List<String>> sources = sourceTopics(group.topology());
        return group.members().stream()
                .map(member -> new Member(
                        member.memberId(),
                        member.instanceId(),
                        member.clientId(),
                        member.clientHost(),
                        member.assignment().activeTasks().stream()
                                .flatMap(tasks -> sources.getOrDefault(tasks.subtopologyId(), List.of()).stream()
                                        .flatMap(topic -> ids(topic, tasks.partitions())))
                                .toList()))
                .toList();
    }

    /** Returns the topics that each subtopology reads. */
    private static Map<String, List<String>> sourceTopics(StreamsGroupDescribeResponse.@Nullable Topology topology) {
        List<StreamsGroupDescribeResponse.Subtopology> parts = topology == null ? null : topology.subtopologies();
        Map<String, List<String>> sources = new HashMap<>();
        if (parts != null) {
            parts.forEach(part -> sources.put(
                    part.subtopologyId(),
                    Stream.concat(
                                    part.sourceTopics().stream(),
                                    part.repartitionSourceTopics().stream().map(topic -> topic.name()))
                            .toList()));
        }
        return sources;
    }

    private static Stream<TopicPartition> ids(String topic, List<Integer> partitions) {
        return partitions.stream().map(index -> new TopicPartition(topic, index));
    }

    private static void check(short code, @Nullable String message, String group) {
        Errors.check(code, message, "describe the group " + group);
    }
}
