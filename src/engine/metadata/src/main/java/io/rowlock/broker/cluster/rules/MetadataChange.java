package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.config.BrokerOverrides;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** A change that a rule has decided on. A change of many rows is one value, so that a store writes it with one statement. */
public sealed interface MetadataChange {

    /** Calls the writer's method for this kind. A kind that a store does not map therefore fails to compile. */
    void writeTo(MetadataWriter writer);

    /** Notes what nodes have to read again. A change that notes nothing needs no new version. */
    default void addTo(ChangeSummary summary) {}

    /** Starts the node's lease too. */
    record NodeRegistered(NodeInfo node, Duration leaseTtl) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.nodes.add(node.id());
        }
    }

    /** The start of a controlled shutdown. */
    record NodeStopping(int nodeId) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.nodes.add(nodeId);
        }
    }

    /** Nodes are fenced or stopped. Ends their leases, which cannot be renewed afterwards. */
    record NodesLeft(Set<Integer> nodeIds, NodeState state) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.nodes.addAll(nodeIds);
        }
    }

    /** An entry in the fencing history that operators can query. */
    record FencingRecorded(Set<Integer> nodeIds, int fencedBy, Cause cause, int changedPartitions)
            implements MetadataChange {
        /** The names are stored. */
        public enum Cause {
            LEASE,
            REFUSED
        }

        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** Replaces the reporter's previous report that the peer refuses connections. */
    record RefusalReported(PeerReport report) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** Replaces the reporter's previous report that the peer does not respond. */
    record SilenceReported(PeerReport report) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** Topics with their configs. {@link PartitionsCreated} follows. */
    record TopicsCreated(List<StoredTopic> topics) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            topics.forEach(topic -> summary.topics.add(topic.id()));
        }
    }

    /**
     * Also deletes their partitions, configs and committed offsets. A store may keep the offsets of a {@code PendingDeletion}.
     *
     * @param continued the topics whose offsets a new topic of the same name continues
     */
    record TopicsDeleted(Set<UUID> topicIds, Set<UUID> continued) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.deletedTopics.addAll(topicIds);
        }
    }

    /** Replaces all configs of these topics. */
    record TopicConfigsChanged(List<StoredTopic> topics) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            topics.forEach(topic -> summary.topics.add(topic.id()));
        }
    }

    /** Replaces all dynamic broker configs. */
    record BrokerConfigsChanged(BrokerOverrides configs) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.brokerConfigs = true;
        }
    }

    /** Appends partitions to their topics, in order of their indexes. */
    record PartitionsCreated(Map<PartitionId, PartitionInfo> partitions) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            partitions.keySet().forEach(id -> summary.topics.add(id.topicId()));
        }
    }

    /** Replaces the rows of existing partitions. */
    record PartitionsChanged(Map<PartitionId, StoredPartition> partitions) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            partitions.keySet().forEach(id -> summary.partitionsOf(id.topicId()).add(id.index()));
        }
    }

    /** Forgets the node's displaced replicas in {@code obsoleteDirectories}, then stores {@code replicas}. */
    record ReplicasDisplaced(int nodeId, Set<UUID> obsoleteDirectories, Map<PartitionId, DisplacedReplica> replicas)
            implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** The offsets of a topic that the same transaction creates. It also creates their groups. */
    record OffsetsRestored(List<SavedOffset> offsets) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.other = true;
        }
    }

    /** Gives the first offsets of added partitions to each group with offsets in their topic. */
    record OffsetsExtended(Map<PartitionId, Long> firstOffsets) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.other = true;
        }
    }

    /** Gives the first offsets of new topics to the groups that read deleted topics of those names. */
    record OffsetsInherited(Map<PartitionId, Long> firstOffsets) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.other = true;
        }
    }

    /** All producer ids below {@code nextId} are taken. */
    record ProducerIdsAllocated(long nextId) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.other = true;
        }
    }

    /**
     * Ends these timelines and starts a new one. All partitions become recovering. Replica reports and the directory
     * search start over, but the operator's choices to continue without a replica stay. Coordinators lose their slots,
     * so that they reload their groups.
     */
    record TimelineStarted(List<TimelinePosition> ended, long assignmentsKnownUntil) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.other = true;
        }
    }

    /** The partitions that were written back after {@link TimelineStarted} become recovering too. All others still are. */
    record RecoveryExtended() implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** These nodes have to list their partition directories, unless they already did in this timeline. */
    record DirectorySearchStarted(Set<Integer> nodeIds) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** The node has listed its partition directories. */
    record DirectoriesReported(int nodeId) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** Replaces the node's reports about these recovering partitions. */
    record ReplicasReported(int nodeId, long brokerEpoch, List<ReplicaReport> reports) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** These partitions have leaders again. Deletes their reports. */
    record PartitionsRecovered(Set<PartitionId> partitions) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }
    }

    /** Deletes a node with its endpoints and its lease. */
    record NodeUnregistered(int nodeId) implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        /** Only a complete delta removes a node from an image. */
        @Override
        public void addTo(ChangeSummary summary) {
            summary.everything = true;
        }
    }

    /** Adds, replaces and removes entries of one kind. */
    record EntriesChanged(String kind, Map<List<String>, List<String>> put, Set<List<String>> removed)
            implements MetadataChange {
        @Override
        public void writeTo(MetadataWriter writer) {
            writer.write(this);
        }

        @Override
        public void addTo(ChangeSummary summary) {
            summary.keysOf(kind).addAll(put.keySet());
            summary.keysOf(kind).addAll(removed);
        }
    }
}
