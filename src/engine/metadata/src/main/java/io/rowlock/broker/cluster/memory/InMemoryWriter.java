package io.rowlock.broker.cluster.memory;

import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.rules.Lease;
import io.rowlock.broker.cluster.rules.MetadataChange;
import io.rowlock.broker.cluster.rules.MetadataChange.BrokerConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectoriesReported;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectorySearchStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.FencingRecorded;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeRegistered;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeStopping;
import io.rowlock.broker.cluster.rules.MetadataChange.NodesLeft;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsRecovered;
import io.rowlock.broker.cluster.rules.MetadataChange.ProducerIdsAllocated;
import io.rowlock.broker.cluster.rules.MetadataChange.RefusalReported;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasDisplaced;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasReported;
import io.rowlock.broker.cluster.rules.MetadataChange.SilenceReported;
import io.rowlock.broker.cluster.rules.MetadataChange.TimelineStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsDeleted;
import io.rowlock.broker.cluster.rules.MetadataWriter;
import io.rowlock.broker.cluster.rules.PeerReport;
import io.rowlock.broker.cluster.rules.StoredReport;
import io.rowlock.broker.cluster.rules.StoredTopic;
import io.rowlock.broker.cluster.store.ReplicaReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes changes to {@link InMemoryRows}.
 *
 * @param newId gives an id that was never used, also not before a restore
 */
record InMemoryWriter(InMemoryRows rows, long nowNanos, Supplier<UUID> newId) implements MetadataWriter {

    @Override
    public void write(NodeRegistered change) {
        int id = change.node().id();
        rows.nodes.put(id, change.node());
        rows.leases.put(id, new Lease(nowNanos, nowNanos + change.leaseTtl().toNanos(), nowNanos));
    }

    @Override
    public void write(NodeStopping change) {
        rows.nodes.computeIfPresent(change.nodeId(), (id, node) -> node.withState(NodeState.STOPPING));
    }

    @Override
    public void write(NodesLeft change) {
        for (int nodeId : change.nodeIds()) {
            rows.nodes.computeIfPresent(nodeId, (id, node) -> node.withState(change.state()));
            rows.leases.computeIfPresent(
                    nodeId,
                    (id, lease) -> new Lease(
                            lease.renewedAtNanos(), Math.min(lease.untilNanos(), nowNanos), lease.steadySinceNanos()));
        }
    }

    /** Only PostgreSQL's views show the fencing history. */
    @Override
    public void write(FencingRecorded change) {}

    @Override
    public void write(RefusalReported change) {
        replace(rows.refusals, change.report());
    }

    @Override
    public void write(SilenceReported change) {
        replace(rows.silences, change.report());
    }

    private static void replace(List<PeerReport> reports, PeerReport report) {
        reports.removeIf(old -> old.peer() == report.peer() && old.reporter() == report.reporter());
        reports.add(report);
    }

    @Override
    public void write(TopicsCreated change) {
        change.topics()
                .forEach(topic -> rows.put(
                        new TopicInfo(topic.id(), topic.name(), topic.internal(), List.of(), topic.configs())));
    }

    @Override
    public void write(TopicsDeleted change) {
        Set<UUID> ids = change.topicIds();
        for (UUID id : ids) {
            rows.topicEvents.add(new TopicEvent.Deleted(
                    id, topic(id).name(), change.continued().contains(id)));
            rows.topicsByCollisionKey.remove(TopicInfo.collisionKey(topic(id).name()));
            rows.topics.remove(id);
        }
        rows.lastIsrMembers.keySet().removeIf(partition -> ids.contains(partition.topicId()));
        rows.recovering.removeIf(partition -> ids.contains(partition.topicId()));
        rows.displaced
                .keySet()
                .removeIf(replica -> ids.contains(replica.getKey().topicId()));
        rows.replicaReports
                .keySet()
                .removeIf(replica -> ids.contains(replica.getKey().topicId()));
    }

    @Override
    public void write(TopicConfigsChanged change) {
        for (StoredTopic next : change.topics()) {
            rows.put(new TopicInfo(
                    next.id(), next.name(), next.internal(), topic(next.id()).partitions(), next.configs()));
        }
    }

    @Override
    public void write(BrokerConfigsChanged change) {
        rows.brokerConfigs = change.configs();
    }

    @Override
    public void write(PartitionsCreated change) {
        edit(change.partitions(), List::add);
    }

    @Override
    public void write(PartitionsChanged change) {
        edit(change.partitions(), (partitions, row) -> partitions.set(row.info().index(), row.info()));
        change.partitions().forEach((id, row) -> {
            if (row.lastIsrMember() == PartitionInfo.NO_LEADER) {
                rows.lastIsrMembers.remove(id);
            } else {
                rows.lastIsrMembers.put(id, row.lastIsrMember());
            }
        });
    }

    /** Copies each topic's list of partitions once, however many of them change. */
    private <V> void edit(Map<PartitionId, V> values, BiConsumer<List<PartitionInfo>, V> edit) {
        Map<UUID, List<PartitionInfo>> edited = new HashMap<>();
        values.forEach((id, value) -> edit.accept(
                edited.computeIfAbsent(
                        id.topicId(), topicId -> new ArrayList<>(topic(topicId).partitions())),
                value));
        edited.forEach((id, partitions) -> {
            TopicInfo topic = topic(id);
            rows.put(new TopicInfo(id, topic.name(), topic.internal(), partitions, topic.configs()));
        });
    }

    private TopicInfo topic(UUID id) {
        return Objects.requireNonNull(rows.topics.get(id), "no such topic");
    }

    @Override
    public void write(ReplicasDisplaced change) {
        rows.displaced
                .entrySet()
                .removeIf(row -> row.getKey().getValue() == change.nodeId()
                        && change.obsoleteDirectories().contains(row.getValue().directoryId()));
        change.replicas().forEach((id, replica) -> rows.displaced.put(Map.entry(id, change.nodeId()), replica));
    }

    @Override
    public void write(ProducerIdsAllocated change) {
        rows.nextProducerId = change.nextId();
    }

    @Override
    public void write(TimelineStarted change) {
        change.ended().forEach(position -> rows.formerTimelines.add(position.timeline()));
        rows.timeline = newId.get();
        rows.changes.clear();
        rows.changeIds.clear();
        rows.assignmentsKnownUntil = change.assignmentsKnownUntil();
        rows.searchedNodes.clear();
        rows.writeCounters.clear();
        rows.replicaReports.values().removeIf(stored -> stored.report() != null);
        rows.topics
                .values()
                .forEach(topic ->
                        topic.partitions().forEach(p -> rows.recovering.add(new PartitionId(topic.id(), p.index()))));
    }

    @Override
    public void write(DirectorySearchStarted change) {
        change.nodeIds().forEach(id -> rows.searchedNodes.putIfAbsent(id, false));
    }

    @Override
    public void write(DirectoriesReported change) {
        rows.searchedNodes.replace(change.nodeId(), true);
    }

    @Override
    public void write(ReplicasReported change) {
        for (ReplicaReport report : change.reports()) {
            rows.replicaReports.put(
                    Map.entry(report.partition(), change.nodeId()),
                    new StoredReport(report.partition(), change.nodeId(), change.brokerEpoch(), report));
        }
    }

    @Override
    public void write(PartitionsRecovered change) {
        rows.recovering.removeAll(change.partitions());
        rows.replicaReports.keySet().removeIf(replica -> change.partitions().contains(replica.getKey()));
    }

    @Override
    public void write(MetadataChange.NodeUnregistered change) {
        rows.nodes.remove(change.nodeId());
        rows.leases.remove(change.nodeId());
    }

    @Override
    public void write(MetadataChange.EntriesChanged change) {
        rows.entries = rows.entries.update(change.kind(), change.put(), change.removed());
    }

    @Override
    public void write(MetadataChange.RecoveryExtended change) {
        rows.recovering.addAll(
                new InMemoryReader(rows, Map.of(), nowNanos).allPartitions().keySet());
    }

    @Override
    public void write(MetadataChange.OffsetsRestored change) {
        rows.restoredOffsets.addAll(change.offsets());
    }

    @Override
    public void write(MetadataChange.OffsetsExtended change) {
        change.firstOffsets()
                .forEach((partition, first) -> rows.topicEvents.add(new TopicEvent.PartitionAdded(partition, first)));
    }

    @Override
    public void write(MetadataChange.OffsetsInherited change) {
        change.firstOffsets().entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> topic(each.getKey().topicId()).name(),
                        Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)))
                .forEach((name, firstOffsets) -> rows.topicEvents.add(new TopicEvent.Created(name, firstOffsets)));
    }
}
