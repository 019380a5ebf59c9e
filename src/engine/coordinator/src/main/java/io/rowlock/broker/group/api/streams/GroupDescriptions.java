package io.rowlock.broker.group.api.streams;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.group.streams.GroupDetails;
import io.rowlock.broker.group.streams.MemberDetails;
import io.rowlock.broker.group.streams.ResolvedTopology;
import io.rowlock.broker.group.streams.StreamsTopology;
import io.rowlock.broker.group.streams.Task;
import io.rowlock.broker.group.streams.TaskOffsets;
import io.rowlock.broker.group.streams.TaskRole;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.Assignment;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.Endpoint;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.KeyValue;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.Member;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.Subtopology;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.TaskIds;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.TaskOffset;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.Topology;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/** Converts a streams group to its entry in a StreamsGroupDescribe response. */
final class GroupDescriptions {

    /** The estimated size of a member without its variable parts. */
    private static final long MEMBER_BYTES = 256;
    /** The estimated size of a task or its offset. */
    private static final long TASK_BYTES = 16;

    private GroupDescriptions() {}

    static long bytes(EpochGroupSnapshot group, Map<String, TaskOffsets> offsets) {
        long bytes = group.details().length();
        for (EpochMemberSnapshot member : group.members()) {
            MemberMetadata metadata = member.metadata();
            TaskOffsets reported = offsets.getOrDefault(metadata.memberId(), TaskOffsets.NONE);
            int tasks = member.current().assigned().size()
                    + member.target().size()
                    + reported.offsets().size()
                    + reported.endOffsets().size();
            bytes += MEMBER_BYTES
                    + TASK_BYTES * tasks
                    + metadata.details().length()
                    + metadata.memberId().length()
                    + metadata.clientId().length()
                    + Objects.requireNonNullElse(metadata.rackId(), "").length();
        }
        return bytes;
    }

    static DescribedGroup of(EpochGroupSnapshot group, Map<String, TaskOffsets> offsets, MetadataImage image) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.stateName())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.assignor())
                .setTopology(topology(GroupDetails.decode(group.details()).topology(), image))
                .setMembers(group.members().stream()
                        .map(member -> member(
                                member, offsets.getOrDefault(member.metadata().memberId(), TaskOffsets.NONE)))
                        .toList());
    }

    private static Topology topology(StreamsTopology topology, MetadataImage image) {
        Map<String, Integer> partitions = ResolvedTopology.of(topology, image).partitions();
        return new Topology()
                .setEpoch(topology.epoch())
                .setSubtopologies(topology.subtopologies().stream()
                        .map(subtopology -> new Subtopology()
                                .setSubtopologyId(subtopology.subtopologyId())
                                .setSourceTopics(subtopology.sourceTopics())
                                .setRepartitionSinkTopics(subtopology.repartitionSinkTopics())
                                .setRepartitionSourceTopics(topics(subtopology.repartitionSourceTopics(), partitions))
                                .setStateChangelogTopics(topics(subtopology.stateChangelogTopics(), partitions)))
                        .toList());
    }

    private static List<TopicInfo> topics(
            List<StreamsGroupHeartbeatRequest.TopicInfo> topics, Map<String, Integer> partitions) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .setName(topic.name())
                        .setPartitions(partitions.getOrDefault(topic.name(), topic.partitions()))
                        .setReplicationFactor(topic.replicationFactor())
                        .setTopicConfigs(pairs(topic.topicConfigs())))
                .toList();
    }

    private static List<KeyValue> pairs(List<StreamsGroupHeartbeatRequest.KeyValue> pairs) {
        return pairs.stream()
                .map(pair -> new KeyValue().setKey(pair.key()).setValue(pair.value()))
                .toList();
    }

    private static Member member(EpochMemberSnapshot member, TaskOffsets offsets) {
        MemberMetadata metadata = member.metadata();
        MemberDetails details = MemberDetails.decode(metadata.details());
        var endpoint = details.endpoint();
        return new Member()
                .setMemberId(metadata.memberId())
                .setMemberEpoch(member.current().epoch())
                .setInstanceId(metadata.instanceId())
                .setRackId(metadata.rackId())
                .setClientId(metadata.clientId())
                .setClientHost(metadata.clientHost())
                .setTopologyEpoch(details.topologyEpoch())
                .setProcessId(details.processId())
                .setUserEndpoint(
                        endpoint == null
                                ? null
                                : new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                .setClientTags(pairs(details.tags()))
                .setTaskOffsets(offsets(offsets.offsets()))
                .setTaskEndOffsets(offsets(offsets.endOffsets()))
                .setAssignment(assignment(member.current().assigned().keySet()))
                .setTargetAssignment(assignment(member.target()));
    }

    private static List<TaskOffset> offsets(Map<Task, Long> offsets) {
        return offsets.entrySet().stream()
                .map(entry -> new TaskOffset()
                        .setSubtopologyId(entry.getKey().subtopology())
                        .setPartition(entry.getKey().partition())
                        .setOffset(entry.getValue()))
                .toList();
    }

    private static Assignment assignment(Collection<AssignedPartition> units) {
        BiFunction<String, List<Integer>, TaskIds> ids =
                (id, partitions) -> new TaskIds().setSubtopologyId(id).setPartitions(partitions);
        return new Assignment()
                .setActiveTasks(TaskRole.ACTIVE.bySubtopology(units, ids))
                .setStandbyTasks(TaskRole.STANDBY.bySubtopology(units, ids));
    }
}
