package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.ElectionOutcome;
import io.rowlock.broker.cluster.ElectionType;
import io.rowlock.broker.cluster.InSyncChange;
import io.rowlock.broker.cluster.InSyncResult;
import io.rowlock.broker.cluster.InSyncResult.Altered;
import io.rowlock.broker.cluster.LeadershipDecisions;
import io.rowlock.broker.cluster.LeadershipDecisions.Election;
import io.rowlock.broker.cluster.LeadershipStore;
import io.rowlock.broker.cluster.NodeState;
import io.rowlock.broker.cluster.PartitionId;
import io.rowlock.broker.cluster.PartitionInfo;
import io.rowlock.broker.cluster.Reassignment;
import io.rowlock.broker.cluster.ReassignmentDecisions;
import io.rowlock.broker.cluster.ReassignmentOutcome;
import io.rowlock.broker.cluster.ReassignmentResult;
import io.rowlock.broker.cluster.ReplicaCondition;
import io.rowlock.broker.cluster.Silence;
import io.rowlock.node.metadata.PartitionUpdates.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** What leaders, operators and nodes that stop change of partitions. Blocks; thread-safe. */
final class Leadership {

    private final DataSource dataSource;

    Leadership(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    List<InSyncResult> alterInSync(int nodeId, long brokerEpoch, List<InSyncChange> changes) throws SQLException {
        changes.forEach(change -> change.check(nodeId));
        if (changes.isEmpty()) {
            return List.of();
        }
        return MetadataTransaction.run(dataSource, (connection, cluster) -> {
            LeadershipDecisions decisions = new LeadershipDecisions(NodeStandings.read(connection));
            Map<PartitionId, Row> now = PartitionUpdates.read(
                    connection, changes.stream().map(InSyncChange::partition).toList());
            List<InSyncResult> results = new ArrayList<>(changes.size());
            Map<PartitionId, PartitionInfo> changed = new HashMap<>();
            for (InSyncChange change : changes) {
                Row row = now.get(change.partition());
                InSyncResult result =
                        decisions.alter(nodeId, brokerEpoch, change, row == null ? null : row.partition());
                if (result instanceof Altered altered) {
                    changed.put(change.partition(), altered.now());
                }
                results.add(result);
            }
            replace(connection, cluster, changed);
            return results;
        });
    }

    static Map<PartitionId, ElectionOutcome> elect(
            Connection connection, ClusterLock cluster, ElectionType type, Set<PartitionId> partitions)
            throws SQLException {
        LeadershipDecisions decisions = new LeadershipDecisions(NodeStandings.readWithSilences(connection));
        Map<PartitionId, Row> now = PartitionUpdates.read(connection, partitions);
        Map<PartitionId, ElectionOutcome> outcomes = new HashMap<>();
        Map<PartitionId, PartitionInfo> changed = new HashMap<>();
        Set<PartitionId> recovering = type == ElectionType.UNCLEAN ? Recovery.among(connection, partitions) : Set.of();
        for (PartitionId id : partitions) {
            if (recovering.contains(id)) {
                outcomes.put(id, ElectionOutcome.NONE_ELIGIBLE);
                continue;
            }
            Row row = now.get(id);
            Election election = decisions.elect(
                    type,
                    row == null ? null : row.partition(),
                    row == null ? PartitionInfo.NO_LEADER : row.lastInSync());
            outcomes.put(id, election.outcome());
            PartitionInfo next = election.next();
            if (next != null) {
                changed.put(id, next);
            }
        }
        replace(connection, cluster, changed);
        return outcomes;
    }

    /** See {@link LeadershipStore#testifySilent}. As long as nothing comes of it this holds up nobody. */
    int testifySilent(SilenceRows.Testimony testimony) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            if (!SilenceRows.keep(connection, testimony)
                    || relieved(connection, testimony.silent()).isEmpty()) {
                return 0;
            }
        }
        return MetadataTransaction.run(dataSource, (connection, cluster) -> {
            Map<PartitionId, PartitionInfo> changed = relieved(connection, testimony.silent());
            replace(connection, cluster, changed);
            return changed.size();
        });
    }

    private static Map<PartitionId, PartitionInfo> relieved(Connection connection, int silent) throws SQLException {
        NodeStandings nodes = NodeStandings.readWithSilences(connection);
        Silence silence = nodes.silenceOf(silent);
        if (silence == null || !silence.isAnyTogether()) {
            return Map.of();
        }
        LeadershipDecisions decisions = new LeadershipDecisions(nodes);
        Map<PartitionId, PartitionInfo> changed = new HashMap<>();
        PartitionUpdates.forsaken(connection, silence).forEach((id, p) -> {
            PartitionInfo next = decisions.relieved(p);
            if (!next.equals(p)) {
                changed.put(id, next);
            }
        });
        return changed;
    }

    /** See {@link LeadershipStore#reportReplicas}. */
    boolean report(int nodeId, long brokerEpoch, Map<PartitionId, ReplicaCondition> conditions) throws SQLException {
        return MetadataTransaction.run(dataSource, (connection, cluster) -> {
            NodeStandings nodes = NodeStandings.read(connection);
            if (!nodes.isServing(nodeId, brokerEpoch)) {
                return false;
            }
            LeadershipDecisions decisions = new LeadershipDecisions(nodes);
            Map<PartitionId, PartitionInfo> changed = new HashMap<>();
            PartitionUpdates.read(connection, conditions.keySet()).forEach((id, row) -> {
                PartitionInfo next =
                        decisions.reported(nodeId, Objects.requireNonNull(conditions.get(id)), row.partition());
                if (!next.equals(row.partition())) {
                    changed.put(id, next);
                }
            });
            replace(connection, cluster, changed);
            return true;
        });
    }

    static ReassignmentResult reassign(
            Connection connection, ClusterLock cluster, Map<PartitionId, Reassignment> wanted) throws SQLException {
        ReassignmentDecisions decisions = new ReassignmentDecisions(NodeStandings.read(connection));
        Map<PartitionId, Row> now = PartitionUpdates.read(connection, wanted.keySet());
        Map<PartitionId, ReassignmentOutcome> outcomes = new HashMap<>();
        Map<PartitionId, PartitionInfo> changed = new HashMap<>();
        wanted.forEach((id, asked) -> {
            Row row = now.get(id);
            ReassignmentDecisions.Decision decision = decisions.decide(asked, row == null ? null : row.partition());
            outcomes.put(id, decision.outcome());
            PartitionInfo next = decision.next();
            if (next != null) {
                changed.put(id, next);
            }
        });
        replace(connection, cluster, changed);
        return new ReassignmentResult(outcomes, changed.isEmpty() ? cluster.version() : cluster.nextVersion());
    }

    private static void replace(Connection connection, ClusterLock cluster, Map<PartitionId, PartitionInfo> changed)
            throws SQLException {
        if (!changed.isEmpty()) {
            PartitionUpdates.replace(connection, cluster, changed);
            cluster.commit(
                    connection,
                    new ChangedRows()
                            .partitionsOf(changed.keySet().stream()
                                    .map(PartitionId::topicId)
                                    .collect(Collectors.toSet())));
        }
    }

    /** Begins a stop by plan; returns the version of the metadata that contains it. */
    long handOver(int nodeId, long brokerEpoch) throws SQLException {
        return MetadataTransaction.run(dataSource, (connection, cluster) -> {
            NodeStandings nodes = NodeStandings.read(connection);
            if (!nodes.isServing(nodeId, brokerEpoch)) {
                return cluster.version();
            }
            MembershipRows partitions = new MembershipRows(connection, cluster);
            partitions.handOver(nodeId, nodes.liveWithout(nodeId));
            ChangedRows changed = new ChangedRows().partitionsOf(partitions.topics());
            if (NodeStandings.set(connection, Set.of(nodeId), NodeState.STOPPING)) {
                changed.node(nodeId);
            }
            if (changed.isEmpty()) {
                return cluster.version();
            }
            cluster.commit(connection, changed);
            return cluster.nextVersion();
        });
    }

    /** Ends a stop by plan. */
    boolean release(int nodeId, long brokerEpoch) throws SQLException {
        return MetadataTransaction.run(dataSource, (connection, cluster) -> {
            NodeStandings nodes = NodeStandings.read(connection);
            if (!nodes.isServing(nodeId, brokerEpoch)) {
                return false;
            }
            Set<Integer> leaving = Set.of(nodeId);
            Leases.end(connection, leaving);
            NodeStandings.set(connection, leaving, NodeState.STOPPED);
            MembershipRows partitions = new MembershipRows(connection, cluster);
            partitions.leave(leaving, nodes.activeWithout(leaving));
            cluster.commit(connection, new ChangedRows().node(nodeId).partitionsOf(partitions.topics()));
            return true;
        });
    }
}
