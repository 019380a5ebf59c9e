package io.rowlock.broker.cluster.memory;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.rollcall.Incarnation;
import io.rowlock.broker.cluster.rollcall.RollCall;
import io.rowlock.broker.cluster.rules.ChangeSummary;
import io.rowlock.broker.cluster.rules.DisplacedReplica;
import io.rowlock.broker.cluster.rules.Lease;
import io.rowlock.broker.cluster.rules.MetadataReader;
import io.rowlock.broker.cluster.rules.PeerReport;
import io.rowlock.broker.cluster.rules.StoredReport;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.config.BrokerOverrides;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The rows of an {@link InMemoryMetadataStore}, laid out like the tables in PostgreSQL. Not thread-safe. */
final class InMemoryRows {

    MetadataReader.Cluster cluster;
    long nextProducerId;
    BrokerOverrides brokerConfigs = BrokerOverrides.NONE;
    MetadataEntries entries = MetadataEntries.NONE;

    final Map<Integer, NodeInfo> nodes = new TreeMap<>();
    final Map<Integer, Lease> leases = new HashMap<>();
    final List<PeerReport> refusals = new ArrayList<>();
    final List<PeerReport> silences = new ArrayList<>();

    final Map<UUID, TopicInfo> topics = new TreeMap<>();
    final Map<String, UUID> topicsByCollisionKey = new HashMap<>();
    final Map<PartitionId, Integer> lastIsrMembers = new HashMap<>();

    /** By partition and node id. */
    final Map<Map.Entry<PartitionId, Integer>, DisplacedReplica> displaced = new HashMap<>();

    /** By version. */
    final NavigableMap<Long, ChangeSummary> changes = new TreeMap<>();

    RollCall rollCall = RollCall.ended(new Incarnation("memory", "1", Instant.EPOCH, false));
    UUID timeline;
    long assignmentsKnownUntil;
    final Set<UUID> formerTimelines = new HashSet<>();

    /** By version, for the versions that a node may have seen. */
    final NavigableMap<Long, UUID> changeIds = new TreeMap<>();

    final Set<PartitionId> recovering = new HashSet<>();

    /** By partition and node id. */
    final Map<Map.Entry<PartitionId, Integer>, StoredReport> replicaReports = new HashMap<>();

    /** Whether each node has listed its partition directories. */
    final Map<Integer, Boolean> searchedNodes = new HashMap<>();

    /** The counter of each writer of transactions. */
    final Map<UUID, Long> writeCounters = new HashMap<>();

    /** Until the group store takes them. */
    final List<SavedOffset> restoredOffsets = new ArrayList<>();

    /** Until the coordinator store takes them. */
    final List<TopicEvent> topicEvents = new ArrayList<>();

    InMemoryRows(String clusterId, UUID history) {
        this.cluster = new MetadataReader.Cluster(clusterId, 0, 0);
        this.timeline = history;
    }

    InMemoryRows copy() {
        InMemoryRows copy = new InMemoryRows(cluster.clusterId(), timeline);
        copy.cluster = cluster;
        copy.rollCall = rollCall;
        copy.nextProducerId = nextProducerId;
        copy.brokerConfigs = brokerConfigs;
        copy.entries = entries;
        copy.nodes.putAll(nodes);
        copy.leases.putAll(leases);
        copy.refusals.addAll(refusals);
        copy.silences.addAll(silences);
        topics.values().forEach(copy::put);
        copy.lastIsrMembers.putAll(lastIsrMembers);
        copy.displaced.putAll(displaced);
        copy.changes.putAll(changes);
        copy.assignmentsKnownUntil = assignmentsKnownUntil;
        copy.formerTimelines.addAll(formerTimelines);
        copy.changeIds.putAll(changeIds);
        copy.recovering.addAll(recovering);
        copy.replicaReports.putAll(replicaReports);
        copy.searchedNodes.putAll(searchedNodes);
        copy.writeCounters.putAll(writeCounters);
        return copy;
    }

    void put(TopicInfo topic) {
        topics.put(topic.id(), topic);
        topicsByCollisionKey.put(TopicInfo.collisionKey(topic.name()), topic.id());
    }

    @Nullable
    PartitionInfo partition(PartitionId id) {
        TopicInfo topic = topics.get(id.topicId());
        return topic == null ? null : topic.partition(id.index());
    }

    MetadataDelta changesSince(long since) {
        long version = cluster.version();
        ChangeSummary all = new ChangeSummary();
        boolean known = since > 0 && since <= version && (since == version || changes.containsKey(since + 1));
        if (known) {
            changes.tailMap(since, false).values().forEach(all::addAll);
        }
        if (!known || all.everything()) {
            return new MetadataDelta(
                    version,
                    true,
                    cluster.clusterId(),
                    List.copyOf(nodes.values()),
                    List.copyOf(topics.values()),
                    all.deletedTopics(),
                    Map.of(),
                    brokerConfigs,
                    entries);
        }
        Map<UUID, List<PartitionInfo>> partitions = new HashMap<>();
        all.partitions().forEach((id, indexes) -> {
            TopicInfo topic = topics.get(id);
            if (topic != null && !all.topics().contains(id)) {
                partitions.put(
                        id,
                        indexes.stream().sorted().map(topic.partitions()::get).toList());
            }
        });
        return new MetadataDelta(
                version,
                false,
                cluster.clusterId(),
                all.nodes().stream().map(nodes::get).toList(),
                // A topic that was deleted and created again with the same id is in both lists.
                all.topics().stream()
                        .filter(topics::containsKey)
                        .sorted()
                        .map(topics::get)
                        .toList(),
                all.deletedTopics(),
                partitions,
                all.brokerConfigs() ? brokerConfigs : null,
                entries.onlyKeys(all.entryKeys()));
    }
}
