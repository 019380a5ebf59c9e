package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.directory.MissingLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A node's request to join the cluster.
 *
 * @param nodeId 0 or more, as configured
 * @param directoryId the persistent id of the data directory, whose lock the caller holds
 * @param rack the failure domain, or null
 * @param endpoints the advertised address of each listener, by listener name
 * @param leaseTtl the lease period
 * @param mayLackAcknowledged whether any log may lack acknowledged records, because unsynced writes were lost or the
 *     directory is an older copy
 * @param topicsThatMayLack the topics that may lack acknowledged records, if the others were synced
 * @param missingLogs the logs whose files were removed from the directory
 * @param lastBrokerEpoch the epoch of the directory's last registration, if the node has had another directory since;
 *     or {@link #UNKNOWN_EPOCH}
 */
public record NodeRegistration(
        int nodeId,
        UUID directoryId,
        @Nullable String rack,
        Map<String, Endpoint> endpoints,
        Duration leaseTtl,
        boolean mayLackAcknowledged,
        Set<UUID> topicsThatMayLack,
        List<MissingLog> missingLogs,
        long lastBrokerEpoch) {

    public static final long UNKNOWN_EPOCH = -1;

    public NodeRegistration {
        endpoints = Map.copyOf(endpoints);
        topicsThatMayLack = Set.copyOf(topicsThatMayLack);
        missingLogs = List.copyOf(missingLogs);
    }

    /** A registration without missing logs. */
    public NodeRegistration(
            int nodeId,
            UUID directoryId,
            @Nullable String rack,
            Map<String, Endpoint> endpoints,
            Duration leaseTtl,
            boolean mayLackAcknowledged,
            Set<UUID> topicsThatMayLack) {
        this(
                nodeId,
                directoryId,
                rack,
                endpoints,
                leaseTtl,
                mayLackAcknowledged,
                topicsThatMayLack,
                List.of(),
                UNKNOWN_EPOCH);
    }

    /** A registration in which either all topics or none may lack acknowledged records. */
    public NodeRegistration(
            int nodeId,
            UUID directoryId,
            @Nullable String rack,
            Map<String, Endpoint> endpoints,
            Duration leaseTtl,
            boolean mayLackAcknowledged) {
        this(nodeId, directoryId, rack, endpoints, leaseTtl, mayLackAcknowledged, Set.of());
    }

    /** A registration with an intact directory. */
    public NodeRegistration(
            int nodeId, UUID directoryId, @Nullable String rack, Map<String, Endpoint> endpoints, Duration leaseTtl) {
        this(nodeId, directoryId, rack, endpoints, leaseTtl, false);
    }

    /** The same node, whose directory was restored from an older copy. */
    public NodeRegistration asOlderCopy() {
        return new NodeRegistration(
                nodeId, directoryId, rack, endpoints, leaseTtl, true, topicsThatMayLack, missingLogs, lastBrokerEpoch);
    }

    /** The same node, whose directory lacks these logs. */
    public NodeRegistration withMissingLogs(List<MissingLog> missing) {
        return new NodeRegistration(
                nodeId,
                directoryId,
                rack,
                endpoints,
                leaseTtl,
                mayLackAcknowledged,
                topicsThatMayLack,
                missing,
                lastBrokerEpoch);
    }

    /** The same node, whose directory returns and was last registered under this broker epoch. */
    public NodeRegistration returningFrom(long brokerEpoch) {
        return new NodeRegistration(
                nodeId,
                directoryId,
                rack,
                endpoints,
                leaseTtl,
                mayLackAcknowledged,
                topicsThatMayLack,
                missingLogs,
                brokerEpoch);
    }

    /** The partitions of the missing logs, without those of deleted topics. {@code topicIds} has the current ids by name. */
    public Set<PartitionId> missingPartitions(Map<String, UUID> topicIds) {
        Set<PartitionId> partitions = new HashSet<>();
        for (MissingLog log : missingLogs) {
            UUID topicId = topicIds.get(log.partition().topic());
            if (topicId != null && log.belongsTo(topicId)) {
                partitions.add(new PartitionId(topicId, log.partition().partition()));
            }
        }
        return partitions;
    }

    /** Whether the directory may lack acknowledged records of this topic. */
    public boolean mayLackRecordsOf(UUID topic) {
        return mayLackAcknowledged || topicsThatMayLack.contains(topic);
    }
}
