package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeRegistered;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasDisplaced;
import io.rowlock.broker.cluster.security.AuthenticatingNodes;
import io.rowlock.broker.cluster.store.DirectoryState;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.UnregisterResult;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Decides one {@linkplain MetadataStore#register registration}, and its effect on the node's partitions. */
final class RegistrationRules {

    private final MetadataTransaction tx;
    private final NodeRegistration node;
    private final int id;
    private final IntPredicate active;
    private final Set<PartitionId> missing;

    private RegistrationRules(MetadataTransaction tx, NodeRegistration node, Nodes nodes) {
        this.tx = tx;
        this.node = node;
        this.id = node.nodeId();
        this.active = other -> other == node.nodeId() || nodes.isActive(other);
        List<String> topics = node.directory().missingLogs().stream()
                .map(DirectoryState.MissingReplica::topic)
                .toList();
        this.missing = node.directory()
                .missingPartitions(tx.read().topics(List.of(), topics).stream()
                        .collect(Collectors.toMap(StoredTopic::name, StoredTopic::id)));
    }

    static RegistrationResult register(MetadataTransaction tx, NodeRegistration node) {
        FeatureLevels unsupported = FeatureRules.missingIn(node.features(), tx.entries());
        if (!unsupported.byName().isEmpty()) {
            return new RegistrationResult.UnsupportedFeatures(unsupported);
        }
        int id = node.nodeId();
        tx.read().lockLease(id);
        Nodes nodes = tx.read().nodes();
        NodeInfo known = nodes.node(id);
        NodeInfo replaced = known == null || known.directoryId().equals(node.directoryId()) ? null : known;
        Lease lease = nodes.leases().get(id);
        if (replaced != null && lease != null && lease.isValid(nodes.nowNanos())) {
            return new RegistrationResult.HeldByOther(Duration.ofNanos(lease.untilNanos() - nodes.nowNanos()));
        }
        FloorRules floor = new FloorRules(tx, node, nodes);
        SortedSet<Integer> older = floor.runningOlderNodes();
        if (!older.isEmpty()) {
            return new RegistrationResult.OlderNodesRunning(older);
        }
        RegistrationRules rules = new RegistrationRules(tx, node, nodes);
        if (replaced == null) {
            Map<PartitionId, StoredPartition> rows = tx.read().partitionsOn(Set.of(id));
            tx.update(rows, rules::withSameDirectory);
            RecoveryLosses.onIncompleteLogs(
                    tx,
                    id,
                    rows.keySet().stream().filter(rules::mayBeIncomplete).toList());
        } else {
            rules.replaceDirectory(replaced);
            RecoveryLosses.onDirectoryReplaced(tx, id);
        }
        floor.apply(nodes);
        long epoch = tx.newBrokerEpoch();
        FeatureRules.onRegistered(tx.entries(), id, epoch, node.features());
        node.security().store(tx.entries(), id);
        // Last, because the lease starts when it is written.

        tx.add(new NodeRegistered(
                new NodeInfo(id, epoch, node.directoryId(), node.rack(), node.endpoints(), NodeState.ACTIVE),
                node.leaseTtl()));
        return new RegistrationResult.Registered(tx.cluster().clusterId(), epoch, tx.version());
    }

    /**
     * See {@link MetadataStore#unregister}. The node leaves every ISR and ELR, because the next node with its id may have any data
     * directory.
     *
     * @param uncordon whether a node that registers with this id gets replicas again
     */
    static UnregisterResult unregister(MetadataTransaction tx, int id, boolean uncordon) {
        Nodes nodes = tx.read().nodes();
        NodeInfo node = nodes.node(id);
        if (node == null) {
            // A rebuild keeps the declarations of a node that it does not register.
            NodeDefaults.store(tx.entries(), id, Map.of());
            AuthenticatingNodes.declare(tx.entries(), id, false);
            return UnregisterResult.NOT_REGISTERED;
        }
        if (node.isServing()) {
            return UnregisterResult.RUNNING;
        }
        Map<PartitionId, StoredPartition> rows = tx.read().partitionsOn(Set.of(id));
        UnaryOperator<PartitionInfo> without = p -> PartitionRules.onDataLost(p, id, nodes::isActive);
        if (rows.values().stream()
                .map(StoredPartition::info)
                .anyMatch(p -> p.leader() == PartitionInfo.NO_LEADER
                        && !without.apply(p).equals(p))) {
            return UnregisterResult.NEEDED_AS_LEADER;
        }
        tx.update(rows, (partition, row) -> row.with(without.apply(row.info())).withoutLastIsrMember(id));
        FeatureRules.onUnregistered(tx.entries(), id);
        Demotion.forget(tx.entries(), id);
        NodeDefaults.store(tx.entries(), id, Map.of());
        AuthenticatingNodes.declare(tx.entries(), id, false);
        BrokerOverrides configs = tx.read().brokerConfigs();
        BrokerOverrides uncordoned = ReassignmentConfigs.uncordon(configs, id);
        if (uncordon && !uncordoned.equals(configs)) {
            tx.add(new MetadataChange.BrokerConfigsChanged(uncordoned));
        }
        tx.add(new MetadataChange.NodeUnregistered(id));
        return UnregisterResult.UNREGISTERED;
    }

    private boolean mayBeIncomplete(PartitionId partition) {
        return missing.contains(partition) || node.directory().mayLackRecordsOf(partition.topicId());
    }

    private StoredPartition withSameDirectory(PartitionId partition, StoredPartition row) {
        if (missing.contains(partition)) {
            return withoutData(row);
        }
        if (!node.directory().mayLackRecordsOf(partition.topicId())) {
            return row.with(PartitionRules.onNodeReturned(row.info(), id, active));
        }
        StoredPartition next = row.with(PartitionRules.onDataLost(row.info(), id, active));
        return row.info().inSyncReplicas().contains(id) ? next.withLastIsrMember(id) : next;
    }

    private StoredPartition withoutData(StoredPartition row) {
        return row.with(PartitionRules.onDataLost(row.info(), id, active)).withoutLastIsrMember(id);
    }

    /** Remembers the complete replicas of the previous directory, and restores those of this one if it was here before. */
    private void replaceDirectory(NodeInfo previous) {
        Demotion demotion = tx.entries().get(Demotion.STORED).get(id);
        if (demotion != null && demotion.cause() != Demotion.Cause.RESTARTS) {
            Demotion.forget(tx.entries(), id);
        }
        Map<PartitionId, DisplacedReplica> returning = tx.read().displacedReplicas(id, node.directoryId());
        Map<PartitionId, DisplacedReplica> displaced = new HashMap<>();
        tx.update(tx.read().partitionsOn(Set.of(id)), (partition, row) -> {
            StoredPartition next = withoutData(row);
            if (!next.info().equals(row.info()) && next.info().leader() == PartitionInfo.NO_LEADER) {
                displaced.put(
                        partition,
                        new DisplacedReplica(
                                previous.directoryId(),
                                previous.brokerEpoch(),
                                next.info().leaderEpoch()));
                return next;
            }
            DisplacedReplica replica = returning.get(partition);
            if (replica == null || missing.contains(partition) || !replica.isStillComplete(next.info(), id)) {
                return next;
            }
            return replica.isIntact(node.directory(), partition.topicId())
                    ? next.with(PartitionRules.onDirectoryReturned(next.info(), id))
                    : next.withLastIsrMember(id);
        });
        // The previous directory can have rows too, if it returned under a release that ignores them.
        tx.add(new ReplicasDisplaced(id, Set.of(previous.directoryId(), node.directoryId()), displaced));
    }
}
