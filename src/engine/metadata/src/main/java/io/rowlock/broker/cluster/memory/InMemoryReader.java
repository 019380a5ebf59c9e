package io.rowlock.broker.cluster.memory;

import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.rules.DisplacedReplica;
import io.rowlock.broker.cluster.rules.MetadataReader;
import io.rowlock.broker.cluster.rules.Nodes;
import io.rowlock.broker.cluster.rules.PeerReport;
import io.rowlock.broker.cluster.rules.RecoveryStatus;
import io.rowlock.broker.cluster.rules.StoredPartition;
import io.rowlock.broker.cluster.rules.StoredReport;
import io.rowlock.broker.cluster.rules.StoredTopic;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.undo.KeptOffsets;
import io.rowlock.broker.config.BrokerOverrides;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@link InMemoryRows}. The store's monitor takes the place of all row locks. */
record InMemoryReader(InMemoryRows rows, Map<PartitionId, PartitionProgress> progress, long nowNanos)
        implements MetadataReader {

    @Override
    public Cluster cluster() {
        return rows.cluster;
    }

    @Override
    public Nodes nodes() {
        return new Nodes(rows.nodes, rows.leases, nowNanos);
    }

    @Override
    public void lockLease(int nodeId) {}

    @Override
    public Set<Integer> tryLockLeases(Set<Integer> nodeIds) {
        return nodeIds;
    }

    @Override
    public List<PeerReport> refusals() {
        return rows.refusals;
    }

    @Override
    public List<PeerReport> silences() {
        return rows.silences;
    }

    @Override
    public List<PeerReport> silences(int peer) {
        return rows.silences.stream().filter(report -> report.peer() == peer).toList();
    }

    @Override
    public List<StoredTopic> topics(Collection<UUID> ids, Collection<String> names) {
        return Stream.concat(
                        ids.stream(),
                        names.stream().map(TopicInfo::collisionKey).map(rows.topicsByCollisionKey::get))
                .filter(Objects::nonNull)
                .distinct()
                .map(rows.topics::get)
                .filter(Objects::nonNull)
                .map(StoredTopic::of)
                .toList();
    }

    @Override
    public BrokerOverrides brokerConfigs() {
        return rows.brokerConfigs;
    }

    @Override
    public Set<String> entryKinds() {
        return rows.entries.kinds();
    }

    @Override
    public MetadataEntries entries(Set<String> kinds) {
        return rows.entries.only(kinds);
    }

    @Override
    public long nextProducerId() {
        return rows.nextProducerId;
    }

    @Override
    public Map<PartitionId, StoredPartition> partitions(Collection<PartitionId> ids) {
        Map<PartitionId, StoredPartition> found = new LinkedHashMap<>();
        for (PartitionId id : ids) {
            PartitionInfo p = rows.partition(id);
            if (p != null) {
                found.put(id, stored(id, p));
            }
        }
        return found;
    }

    @Override
    public Map<PartitionId, StoredPartition> partitionsOn(Set<Integer> nodeIds) {
        return partitionsWhere(p -> !Collections.disjoint(p.replicas(), nodeIds));
    }

    @Override
    public Map<PartitionId, StoredPartition> partitionsLedBy(int leader, Set<Integer> followers, int followersMin) {
        return partitionsWhere(p -> p.leader() == leader
                && p.replicas().stream().filter(followers::contains).count() >= followersMin);
    }

    @Override
    public Map<PartitionId, StoredPartition> allPartitions() {
        return partitionsWhere(p -> true);
    }

    private Map<PartitionId, StoredPartition> partitionsWhere(Predicate<PartitionInfo> wanted) {
        Map<PartitionId, StoredPartition> found = new LinkedHashMap<>();
        for (TopicInfo topic : rows.topics.values()) {
            for (PartitionInfo p : topic.partitions()) {
                if (wanted.test(p)) {
                    PartitionId id = new PartitionId(topic.id(), p.index());
                    found.put(id, stored(id, p));
                }
            }
        }
        return found;
    }

    private StoredPartition stored(PartitionId id, PartitionInfo p) {
        return new StoredPartition(p, rows.lastIsrMembers.getOrDefault(id, PartitionInfo.NO_LEADER));
    }

    @Override
    public Map<PartitionId, DisplacedReplica> displacedReplicas(int nodeId, UUID directoryId) {
        Map<PartitionId, DisplacedReplica> found = new HashMap<>();
        rows.displaced.forEach((key, replica) -> {
            if (key.getValue() == nodeId && replica.directoryId().equals(directoryId)) {
                found.put(key.getKey(), replica);
            }
        });
        return found;
    }

    @Override
    public RecoveryStatus recoveryStatus() {
        Set<Integer> unsearched = new HashSet<>(rows.searchedNodes.keySet());
        unsearched.removeIf(id -> rows.searchedNodes.getOrDefault(id, false));
        return new RecoveryStatus(!rows.recovering.isEmpty(), rows.assignmentsKnownUntil, unsearched);
    }

    @Override
    public Set<PartitionId> recovering(Collection<PartitionId> ids) {
        return ids.stream().filter(rows.recovering::contains).collect(Collectors.toSet());
    }

    @Override
    public Map<PartitionId, StoredPartition> recoveringOn(int nodeId) {
        Map<PartitionId, StoredPartition> found = partitionsOn(Set.of(nodeId));
        found.keySet().retainAll(rows.recovering);
        return found;
    }

    @Override
    public List<StoredReport> replicaReportsOf(int nodeId) {
        return rows.replicaReports.values().stream()
                .filter(report -> report.nodeId() == nodeId)
                .toList();
    }

    @Override
    public List<StoredReport> completeReplicaReports() {
        return List.copyOf(rows.replicaReports.values());
    }

    /** The offsets are in another store, so a restore takes those of the backup. */
    @Override
    public @Nullable KeptOffsets keptOffsets(UUID topicId) {
        return null;
    }

    @Override
    public Map<UUID, Integer> groupCounts(Collection<UUID> topicIds) {
        return Map.of();
    }

    @Override
    public Map<PartitionId, Long> reportedHighWatermarks(Collection<PartitionId> ids) {
        Map<PartitionId, Long> offsets = new HashMap<>();
        progress.forEach((id, report) -> offsets.put(id, report.highWatermark()));
        offsets.keySet().retainAll(Set.copyOf(ids));
        return offsets;
    }

    @Override
    public LostPeriod lostPeriod() {
        return new LostPeriod(null, Instant.EPOCH.plusNanos(nowNanos));
    }

    @Override
    public List<String> groupsWithOffsets() {
        return List.of();
    }
}
