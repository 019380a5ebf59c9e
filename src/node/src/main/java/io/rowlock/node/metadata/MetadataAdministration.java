package io.rowlock.node.metadata;

import io.quarkus.hibernate.orm.panache.Panache;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.rowlock.broker.cluster.NodeRegistration;
import io.rowlock.broker.cluster.NodeState;
import io.rowlock.broker.cluster.RegistrationResult;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Set;
import org.hibernate.Session;

/** Registers nodes, each in one blocking transaction that holds the cluster lock. */
@ApplicationScoped
class MetadataAdministration {

    private static <T> T transaction(MetadataTransaction.Change<T> change) {
        return QuarkusTransaction.requiringNew()
                .call(() -> Panache.getEntityManager()
                        .unwrap(Session.class)
                        .doReturningWork(connection -> change.apply(connection, ClusterLock.take(connection))));
    }

    RegistrationResult register(NodeRegistration registration) {
        return transaction((connection, cluster) -> {
            int id = registration.nodeId();
            NodeEntity node = NodeEntity.findById(id);
            boolean sameDirectory = node == null || node.directoryId.equals(registration.directoryId());
            Duration remaining = Leases.lock(connection, id);
            if (!sameDirectory && remaining.compareTo(Duration.ZERO) > 0) {
                return new RegistrationResult.HeldByOther(remaining);
            }
            DirectoryRows directory = new DirectoryRows(connection, cluster, registration);
            if (node != null && !sameDirectory) {
                directory.displace(node.directoryId);
            }
            long brokerEpoch = cluster.nextBrokerEpoch();
            write(registration, node == null ? new NodeEntity() : node, brokerEpoch);
            Leases.give(connection, id, brokerEpoch, registration.leaseTtl());
            MembershipRows partitions = new MembershipRows(connection, cluster);
            NodeStandings nodes = NodeStandings.read(connection);
            if (sameDirectory) {
                directory.dropMissing(nodes);
            }
            if (!sameDirectory) {
                partitions.lost(id, nodes.activeWithout(Set.of(id)));
                directory.restore();
            } else if (registration.mayLackAcknowledged()) {
                partitions.mayLack(id, nodes.activeWithout(Set.of(id)));
            } else {
                if (!registration.topicsThatMayLack().isEmpty()) {
                    partitions.mayLackOf(registration.topicsThatMayLack(), id, nodes.activeWithout(Set.of(id)));
                }
                partitions.returned(id, nodes.activeWithout(Set.of()));
            }
            cluster.commitRegistration(
                    connection,
                    new ChangedRows().node(id).partitionsOf(partitions.topics()).partitionsOf(directory.topics()));
            return new RegistrationResult.Registered(cluster.clusterId(), brokerEpoch, cluster.nextVersion());
        });
    }

    private static void write(NodeRegistration registration, NodeEntity node, long brokerEpoch) {
        node.nodeId = registration.nodeId();
        node.brokerEpoch = brokerEpoch;
        node.directoryId = registration.directoryId();
        node.rack = registration.rack();
        node.state = NodeState.ACTIVE;
        node.advertise(registration.endpoints());
        node.persistAndFlush();
    }
}
