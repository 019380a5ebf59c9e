package io.rowlock.broker.group.consumer;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.CurrentAssignment;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupState;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.group.epoch.SubscribedTopics;
import io.rowlock.broker.group.model.GroupContext;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ConsumerProtocolAssignment;
import io.rowlock.protocol.message.ConsumerProtocolSubscription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts the state of a group with members between the classic and the consumer protocol.
 *
 * <p>The first member with the consumer protocol upgrades a classic group. A classic member holds its partitions by
 * topic name, including those that this node's metadata lacks. A new partition or a re-created topic could otherwise
 * get a second owner.
 */
final class Migration {

    /** Bounds the memory of partitions that only the members name. */
    private static final int UNKNOWN_PARTITIONS_MAX = 20_000;

    private Migration() {}

    /**
     * Returns the consumer group in which each classic member has its generation as epoch, and keeps its partitions.
     *
     * @throws GroupException GROUP_ID_NOT_FOUND if the group cannot be converted
     */
    static EpochGroupSnapshot upgrade(GroupSnapshot classic, GroupContext context) {
        GroupSettings.Consumer settings = context.settings(classic.groupId()).consumer();
        require(settings.upgradeAllowed(), classic, "group.consumer.migration.policy does not allow it");
        require(
                GroupSnapshot.CONSUMER_PROTOCOL_TYPE.equals(classic.protocolType()),
                classic,
                "its members are not consumers");
        require(
                classic.members().size() <= settings.membership().maxSize(),
                classic,
                "it exceeds group.consumer.max.size");
        MetadataImage image = context.image();
        PartitionResolver resolver = new PartitionResolver(classic, image);
        int generation = classic.generation();
        List<SortedMap<AssignedPartition, Integer>> assignments = new ArrayList<>();
        Set<AssignedPartition> allAssigned = new HashSet<>();
        for (MemberSnapshot member : classic.members()) {
            SortedMap<AssignedPartition, Integer> assigned = assigned(classic, member, resolver);
            assignments.add(assigned);
            allAssigned.addAll(assigned.keySet());
        }
        List<EpochMemberSnapshot> members = new ArrayList<>();
        Set<String> topics = new TreeSet<>();
        for (MemberSnapshot member : classic.members()) {
            ConsumerProtocolSubscription subscription = EmbeddedProtocol.subscription(member.protocols());
            if (subscription == null) {
                throw rejection(classic, "the subscription of member " + member.memberId() + " is malformed");
            }
            // During a rebalance, a cooperative member can own partitions that no stored assignment has.
            SortedMap<AssignedPartition, Integer> revoking = new TreeMap<>();
            subscription.ownedPartitions().forEach(topic -> resolver.add(revoking, topic.topic(), topic.partitions()));
            revoking.keySet().removeIf(allAssigned::contains);
            SortedMap<AssignedPartition, Integer> assigned = assignments.get(members.size());
            members.add(new EpochMemberSnapshot(
                    members.size(),
                    EmbeddedProtocol.metadata(member, subscription),
                    new CurrentAssignment(generation, generation, assigned, revoking, false),
                    assigned.keySet().stream()
                            .filter(resolver::exists)
                            .collect(Collectors.toCollection(TreeSet::new))));
            topics.addAll(subscription.topics());
        }
        int epoch = Math.max(1, generation);
        return new EpochGroupSnapshot(
                classic.groupId(),
                GroupType.CONSUMER,
                EpochGroupState.RECONCILING,
                // A rebalance that was in progress continues as one of the consumer group.
                classic.isStable() ? epoch : epoch + 1,
                epoch,
                null,
                topics,
                SubscribedTopics.hash(image, topics),
                image.version(),
                Bytes.EMPTY,
                members);
    }

    private static SortedMap<AssignedPartition, Integer> assigned(
            GroupSnapshot classic, MemberSnapshot member, PartitionResolver resolver) {
        ConsumerProtocolAssignment assignment = EmbeddedProtocol.assignment(member.assignment());
        if (assignment == null) {
            throw rejection(classic, "the assignment of member " + member.memberId() + " is malformed");
        }
        require(
                assignment.userData() == null || assignment.userData().length == 0,
                classic,
                "its assignor sends user data");
        SortedMap<AssignedPartition, Integer> assigned = new TreeMap<>();
        assignment.assignedPartitions().forEach(topic -> resolver.add(assigned, topic.topic(), topic.partitions()));
        return assigned;
    }

    /**
     * Adds topic ids to the partitions of classic members. It keeps those that the image lacks, because the group's leader may have had
     * newer metadata than this node.
     */
    private static final class PartitionResolver {

        private final GroupSnapshot classic;
        private final MetadataImage image;
        private int unknown;

        PartitionResolver(GroupSnapshot classic, MetadataImage image) {
            this.classic = classic;
            this.image = image;
        }

        void add(Map<AssignedPartition, Integer> partitions, String name, List<Integer> indexes) {
            if (TopicNames.problem(name) != null) {
                return;
            }
            TopicInfo topic = image.topic(name);
            for (int index : indexes) {
                AssignedPartition partition = topic == null
                        ? AssignedPartition.withoutTopicId(name, index)
                        : new AssignedPartition(name, topic.id(), index);
                unknown += exists(partition) ? 0 : 1;
                require(
                        unknown <= UNKNOWN_PARTITIONS_MAX,
                        classic,
                        "its members list more than " + UNKNOWN_PARTITIONS_MAX + " unknown partitions");
                partitions.put(partition, classic.generation());
            }
        }

        boolean exists(AssignedPartition partition) {
            TopicInfo topic = image.topic(partition.name());
            return topic != null && topic.partition(partition.index()) != null;
        }
    }

    private static void require(boolean condition, GroupSnapshot classic, String reason) {
        if (!condition) {
            throw rejection(classic, reason);
        }
    }

    private static GroupException rejection(GroupSnapshot classic, String reason) {
        return new GroupException(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Cannot upgrade classic group " + classic.groupId() + " to a consumer group because " + reason
                        + ". Use group.protocol=classic, or stop all its members first.");
    }

    /**
     * Returns the classic group, which starts with a rebalance, for a group of only classic members. Returns null while
     * their epochs differ, because a member with another generation would lose its partitions.
     */
    static @Nullable GroupSnapshot downgrade(EpochGroupSnapshot group) {
        EpochMemberSnapshot first = group.members().get(0);
        if (group.members().stream()
                .anyMatch(member -> member.current().epoch() != first.current().epoch())) {
            return null;
        }
        return new GroupSnapshot(
                group.groupId(),
                ClassicGroupState.PREPARING_REBALANCE,
                GroupSnapshot.CONSUMER_PROTOCOL_TYPE,
                first.current().epoch(),
                commonProtocol(first.metadata().classicProtocols(), group.members()),
                first.metadata().memberId(),
                group.subscribedTopics(),
                group.members().stream().map(Migration::classicMember).toList());
    }

    private static MemberSnapshot classicMember(EpochMemberSnapshot member) {
        MemberMetadata metadata = member.metadata();
        return new MemberSnapshot(
                metadata.memberId(),
                metadata.instanceId(),
                metadata.clientId(),
                metadata.clientHost(),
                metadata.sessionTimeoutMs(),
                metadata.rebalanceTimeoutMs(),
                metadata.classicProtocols(),
                EmbeddedProtocol.assignment(member));
    }

    /** Returns the first of {@code protocols} that all classic members support, or null. */
    static @Nullable String commonProtocol(List<JoinProtocol> protocols, List<EpochMemberSnapshot> members) {
        return protocols.stream()
                .map(JoinProtocol::name)
                .filter(name -> members.stream()
                        .map(EpochMemberSnapshot::metadata)
                        .filter(MemberMetadata::isClassic)
                        .allMatch(member -> member.classicProtocols().stream()
                                .anyMatch(own -> own.name().equals(name))))
                .findFirst()
                .orElse(null);
    }
}
