package io.rowlock.node.metadata;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSource.FlushMode;
import io.quarkus.agroal.DataSource;
import io.rowlock.broker.cluster.AddPartitionsResult;
import io.rowlock.broker.cluster.AlterConfigsResult;
import io.rowlock.broker.cluster.ConfigChange;
import io.rowlock.broker.cluster.CreateTopicResult;
import io.rowlock.broker.cluster.DeleteTopicResult;
import io.rowlock.broker.cluster.ElectionOutcome;
import io.rowlock.broker.cluster.ElectionType;
import io.rowlock.broker.cluster.HistoryWitness;
import io.rowlock.broker.cluster.InSyncChange;
import io.rowlock.broker.cluster.InSyncResult;
import io.rowlock.broker.cluster.LeadershipStore;
import io.rowlock.broker.cluster.LeaseRenewal;
import io.rowlock.broker.cluster.MetadataDelta;
import io.rowlock.broker.cluster.MetadataStore;
import io.rowlock.broker.cluster.NewPartitions;
import io.rowlock.broker.cluster.NewTopic;
import io.rowlock.broker.cluster.NodeRegistration;
import io.rowlock.broker.cluster.PartitionId;
import io.rowlock.broker.cluster.PartitionProgress;
import io.rowlock.broker.cluster.Reassignment;
import io.rowlock.broker.cluster.ReassignmentResult;
import io.rowlock.broker.cluster.Recovering;
import io.rowlock.broker.cluster.RegistrationResult;
import io.rowlock.broker.cluster.ReplicaCondition;
import io.rowlock.broker.cluster.ReplicaReport;
import io.rowlock.broker.cluster.RetentionReport;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.node.metadata.RefusalRows.Testimony;
import io.rowlock.node.metrics.SqlPool;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The cluster's metadata in PostgreSQL. Leases have a thread and a connection of their own, so that no slow query can
 * make one lapse. Hints come from the changes of this node alone; of other nodes' {@link ChangeAnnouncements} tells.
 */
@Singleton
public class PostgresMetadataStore implements MetadataStore, LeadershipStore {

    private static final int THREADS = 3;
    private static final int QUEUED = 1_000;
    private static final int ATTEMPTS = 5;
    private static final int LEASES_QUEUED = 4;

    private static final String ALLOCATE_PRODUCER_IDS = """
            UPDATE rowlock.producer_id SET next_id = next_id + ? RETURNING next_id
            """;

    private final AgroalDataSource dataSource;
    private final AgroalDataSource leaseSource;
    private final MetadataAdministration administration;
    private final Leadership leadership;
    private final Depositions depositions;
    private final StoreThreads threads;
    private final StoreThreads leaseThread;
    private final List<Runnable> hints = new CopyOnWriteArrayList<>();
    private volatile StoreHistory history;

    @Inject
    PostgresMetadataStore(
            AgroalDataSource dataSource,
            @DataSource("lease") AgroalDataSource leaseSource,
            MetadataAdministration administration) {
        this.dataSource = dataSource;
        this.leaseSource = leaseSource;
        this.administration = administration;
        this.threads =
                new StoreThreads("metadata-store", THREADS, QUEUED, ATTEMPTS, () -> dataSource.flush(FlushMode.IDLE));
        this.leaseThread =
                new StoreThreads("metadata-lease", 1, LEASES_QUEUED, 2, () -> leaseSource.flush(FlushMode.IDLE));
        this.leadership = new Leadership(dataSource);
        this.depositions = new Depositions(dataSource);
        this.history = new StoreHistory(dataSource, HistoryWitness.NONE);
    }

    /** From now on PostgreSQL is held against what {@code witness} has seen; to be called before anything is asked. */
    public void heed(HistoryWitness witness) {
        history = new StoreHistory(dataSource, witness);
    }

    /** As {@link StoreThreads#call}, with an eye on what was seen before. */
    private <T> CompletionStage<T> call(Callable<T> transaction) {
        return threads.call(() -> history.guard(transaction));
    }

    private <T> CompletionStage<T> callOnce(Callable<T> transaction) {
        return threads.callOnce(() -> history.guard(transaction));
    }

    /** Tells how PostgreSQL does for metadata and for the lease. */
    public void read(MetricSink sink) {
        threads.read(sink);
        leaseThread.read(sink);
        SqlPool.read(sink, "metadata", dataSource);
        SqlPool.read(sink, "lease", leaseSource);
    }

    @PreDestroy
    void close() {
        threads.close();
        leaseThread.close();
    }

    @Override
    public CompletionStage<RegistrationResult> register(NodeRegistration node) {
        return threads.call(() -> history.guardBefore(() -> hinting(administration.register(node))));
    }

    @Override
    public CompletionStage<LeaseRenewal> renewLease(int nodeId, long brokerEpoch, Duration ttl) {
        return leaseThread.call(() -> {
            try (Connection connection = leaseSource.getConnection()) {
                LeaseRenewal renewal = Leases.renew(connection, nodeId, brokerEpoch, ttl);
                if (renewal != LeaseRenewal.CONFIRMED) {
                    // Another cluster's database cannot fence this node. It counts as unreachable.
                    history.requireSameCluster(connection);
                }
                return renewal;
            }
        });
    }

    @Override
    public CompletionStage<Void> releaseLease(int nodeId, long brokerEpoch) {
        return call(() -> hinting(leadership.release(nodeId, brokerEpoch))).thenAccept(changed -> {});
    }

    @Override
    public CompletionStage<MetadataDelta> changesSince(long version) {
        return threads.call(() -> history.changesSince(version));
    }

    @Override
    public CompletionStage<List<CreateTopicResult>> createTopics(List<NewTopic> topics) {
        return call(() -> hinting(administration.create(topics)));
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds) {
        return callOnce(() -> hinting(administration.delete(topicIds)));
    }

    @Override
    public CompletionStage<List<AlterConfigsResult>> alterConfigs(List<ConfigChange> changes) {
        return call(() -> hinting(administration.alter(changes)));
    }

    @Override
    public CompletionStage<List<AddPartitionsResult>> addPartitions(List<NewPartitions> additions) {
        return callOnce(() -> hinting(administration.addPartitions(additions)));
    }

    @Override
    public CompletionStage<Long> allocateProducerIds(int count) {
        return call(() -> hinting(MetadataTransaction.run(dataSource, (connection, cluster) -> {
            long first = allocate(connection, count);
            cluster.commit(connection, new ChangedRows());
            return first;
        })));
    }

    private static long allocate(Connection connection, int count) throws SQLException {
        try (PreparedStatement allocate = connection.prepareStatement(ALLOCATE_PRODUCER_IDS)) {
            allocate.setInt(1, count);
            try (ResultSet row = allocate.executeQuery()) {
                if (!row.next()) {
                    throw new SQLException("rowlock.producer_id has lost its row");
                }
                return row.getLong(1) - count;
            }
        }
    }

    @Override
    public CompletionStage<Void> reportProgress(List<PartitionProgress> progress) {
        return threads.call(() -> {
                    try (Connection connection = dataSource.getConnection()) {
                        ProgressRows.report(connection, progress);
                        return progress.size();
                    }
                })
                .thenAccept(reported -> {});
    }

    @Override
    public CompletionStage<Void> reportRetention(List<RetentionReport> reports) {
        return threads.call(() -> {
                    try (Connection connection = dataSource.getConnection()) {
                        RetentionRows.report(connection, reports);
                        return reports.size();
                    }
                })
                .thenAccept(reported -> {});
    }

    @Override
    public CompletionStage<List<InSyncResult>> alterInSync(int nodeId, long brokerEpoch, List<InSyncChange> changes) {
        return callOnce(() -> hinting(leadership.alterInSync(nodeId, brokerEpoch, changes)));
    }

    @Override
    public CompletionStage<Set<Integer>> deposeLapsed(int nodeId, long brokerEpoch) {
        return callOnce(() -> {
            Set<Integer> deposed = depositions.lapsed(nodeId, brokerEpoch);
            return deposed.isEmpty() ? deposed : hinting(deposed);
        });
    }

    @Override
    public CompletionStage<Boolean> testifyRefused(int witness, long witnessEpoch, int refusing, long refusingEpoch) {
        Testimony testimony = new Testimony(witness, witnessEpoch, refusing, refusingEpoch);
        return call(() -> {
            boolean deposed = depositions.refused(testimony);
            return deposed ? hinting(true) : false;
        });
    }

    @Override
    public CompletionStage<Integer> testifySilent(
            int witness, long witnessEpoch, int silent, long silentEpoch, Set<Integer> heard) {
        SilenceRows.Testimony testimony = new SilenceRows.Testimony(witness, witnessEpoch, silent, silentEpoch, heard);
        return callOnce(() -> {
            int moved = leadership.testifySilent(testimony);
            return moved > 0 ? hinting(moved) : 0;
        });
    }

    @Override
    public CompletionStage<Long> handOver(int nodeId, long brokerEpoch) {
        return call(() -> hinting(leadership.handOver(nodeId, brokerEpoch)));
    }

    @Override
    public CompletionStage<Boolean> reportReplicas(
            int nodeId, long brokerEpoch, Map<PartitionId, ReplicaCondition> conditions) {
        return call(() -> hinting(leadership.report(nodeId, brokerEpoch, conditions)));
    }

    @Override
    public CompletionStage<Map<PartitionId, ElectionOutcome>> elect(ElectionType type, Set<PartitionId> partitions) {
        return callOnce(() -> hinting(leadership.elect(type, partitions)));
    }

    @Override
    public CompletionStage<Recovering> recovering(int nodeId, long brokerEpoch) {
        return call(() -> {
            try (Connection connection = dataSource.getConnection()) {
                return new Recovery(connection).recovering(nodeId, brokerEpoch);
            }
        });
    }

    @Override
    public CompletionStage<Void> reportDirectories(int nodeId, long brokerEpoch, Set<PartitionId> partitions) {
        return call(() -> hinting(MetadataTransaction.run(
                        dataSource,
                        (connection, cluster) ->
                                new DirectorySearch(connection).answer(cluster, nodeId, brokerEpoch, partitions))))
                .thenAccept(found -> {});
    }

    @Override
    public CompletionStage<Void> report(int nodeId, long brokerEpoch, List<ReplicaReport> reports) {
        return call(() -> hinting(recover(nodeId, brokerEpoch, reports))).thenAccept(reported -> {});
    }

    /** Who has no news asks each second, for hours where a node is missing: that must not hold up other changes. */
    private int recover(int nodeId, long brokerEpoch, List<ReplicaReport> reports) throws SQLException {
        if (reports.isEmpty()) {
            try (Connection connection = dataSource.getConnection()) {
                if (!new Recovery(connection).isAnyHeard()) {
                    return 0;
                }
            }
        }
        return MetadataTransaction.run(dataSource, (connection, cluster) -> {
            new Recovery(connection).report(cluster, nodeId, brokerEpoch, reports);
            return reports.size();
        });
    }

    @Override
    public CompletionStage<ReassignmentResult> reassign(Map<PartitionId, Reassignment> wanted) {
        return callOnce(() -> hinting(leadership.reassign(wanted)));
    }

    @Override
    public void onChangeHint(Runnable hint) {
        hints.add(hint);
    }

    /** After a commit: a hint too many costs one cheap question. */
    private <T> T hinting(T result) {
        hints.forEach(Runnable::run);
        return result;
    }
}
