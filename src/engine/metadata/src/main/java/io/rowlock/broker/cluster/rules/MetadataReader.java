package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.undo.KeptOffsets;
import io.rowlock.broker.config.BrokerOverrides;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of one transaction. It does not see that transaction's own changes, which are written afterwards.
 *
 * <p>Under the cluster lock, only leases, peer reports and the operator's {@code go_on_without} can change between two reads.
 */
public interface MetadataReader {

    /** @param version of the last committed change */
    record Cluster(String clusterId, long version, long lastBrokerEpoch) {}

    /**
     * The period in which a restored store may have lost commits, on its own clock.
     *
     * @param from null if the store cannot tell
     */
    record LostPeriod(@Nullable Instant from, Instant until) {}

    Cluster cluster();

    Nodes nodes();

    /** Waits for a renewal in progress, and holds back later ones until the transaction ends. */
    void lockLease(int nodeId);

    /** Like {@link #lockLease}, but skips the leases that are being renewed. Returns the nodes whose leases it locked. */
    Set<Integer> tryLockLeases(Set<Integer> nodeIds);

    /** The reports of refused connections. */
    List<PeerReport> refusals();

    /** The reports of peers that do not respond. */
    List<PeerReport> silences();

    /** The reports about one such peer. */
    List<PeerReport> silences(int peer);

    /** The topics that have one of these ids, or a name that equals or collides with one of these names. */
    List<StoredTopic> topics(Collection<UUID> ids, Collection<String> names);

    BrokerOverrides brokerConfigs();

    /** The names of the kinds that have entries. */
    Set<String> entryKinds();

    MetadataEntries entries(Set<String> kinds);

    long nextProducerId();

    /** Null unless the store has kept the offsets of this deleted topic. */
    @Nullable
    KeptOffsets keptOffsets(UUID topicId);

    /** The number of groups with offsets in each topic. A store may leave them out if offsets cost it no time. */
    Map<UUID, Integer> groupCounts(Collection<UUID> topicIds);

    /** The high watermarks that the leaders last reported. Leaves out partitions without a report. */
    Map<PartitionId, Long> reportedHighWatermarks(Collection<PartitionId> ids);

    /** Leaves out partitions that do not exist. */
    Map<PartitionId, StoredPartition> partitions(Collection<PartitionId> ids);

    /** The partitions that have a replica on one of these nodes. */
    Map<PartitionId, StoredPartition> partitionsOn(Set<Integer> nodeIds);

    /** The partitions that {@code leader} leads and that have replicas on at least {@code followersMin} of {@code followers}. */
    Map<PartitionId, StoredPartition> partitionsLedBy(int leader, Set<Integer> followers, int followersMin);

    Map<PartitionId, StoredPartition> allPartitions();

    Map<PartitionId, DisplacedReplica> displacedReplicas(int nodeId, UUID directoryId);

    /** Valid before a new timeline is written. */
    LostPeriod lostPeriod();

    /** The groups that have offsets or queue state, the most recently active first. Empty if the store does not hold groups. */
    List<String> groupsWithOffsets();

    RecoveryStatus recoveryStatus();

    /** The recovering partitions among {@code ids}. */
    Set<PartitionId> recovering(Collection<PartitionId> ids);

    /** The recovering partitions that have a replica on this node. */
    Map<PartitionId, StoredPartition> recoveringOn(int nodeId);

    List<StoredReport> replicaReportsOf(int nodeId);

    /** The reports of at least those recovering partitions that have a report for each replica. */
    List<StoredReport> completeReplicaReports();
}
