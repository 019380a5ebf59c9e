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
import io.rowlock.broker.cluster.WriteBatches;
import io.rowlock.broker.cluster.WritePriority;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The cluster's metadata in PostgreSQL. Leases have a thread and a connection of their own, so that no slow query can
 * make one lapse. Hints come from the changes of this node alone; of other nodes' {@link ChangeAnnouncements} tells.
 *
 * <p>{@linkplain WritePriority#BULK Bulk} writes share one thread, and so one connection. The other threads stay free for
 * elections and for reading changes. {@link ClusterLock} orders the two priorities across nodes.
 */
@Singleton
public class PostgresMetadataStore implements MetadataStore, LeadershipStore {

    private static final int THREADS = 3;
    private static final int QUEUED = 1_000;
    private static final int ATTEMPTS = 5;
    private static final int LEASES_QUEUED = 4;

    /** Attempts of a bulk transaction that meets a locked row. At 100 ms each, they last as long as the statement timeout. */
    private static final int LOCK_ATTEMPTS = 100;

    /** Estimated rows for one config change, which is decided only inside the transaction. */
    private static final int CONFIG_CHANGE_ROWS = 4;

    private static final String ALLOCATE_PRODUCER_IDS = """
            UPDATE rowlock.producer_id SET next_id = next_id + ? RETURNING next_id
            """;

    private final AgroalDataSource dataSource;
    private final AgroalDataSource leaseSource;
    private final MetadataAdministration administration;
    private final Leadership leadership;
    private final Depositions depositions;
    private final StoreThreads threads;
    private final StoreThreads bulkThread;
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
        this.bulkThread =
                new StoreThreads("metadata-bulk", 1, QUEUED, ATTEMPTS, () -> dataSource.flush(FlushMode.IDLE));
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

    /** Queues a bulk transaction that is safe to repeat. */
    private <T> CompletionStage<T> bulk(MetadataTransaction.Change<T> change) {
        return retryWhileLocked(() -> bulkThread.call(() -> write(WritePriority.BULK, change)), LOCK_ATTEMPTS);
    }

    /** Queues a bulk transaction that is repeated only after a certain rollback. */
    private <T> CompletionStage<T> bulkOnce(MetadataTransaction.Change<T> change) {
        return retryWhileLocked(() -> bulkThread.callOnce(() -> write(WritePriority.BULK, change)), LOCK_ATTEMPTS);
    }

    private <T> T write(WritePriority priority, MetadataTransaction.Change<T> change) throws Exception {
        return history.guard(() -> hinting(MetadataTransaction.run(dataSource, priority, change)));
    }

    /** Queues a transaction again after a lock timeout, so that other writers run between its attempts. */
    private static <T> CompletionStage<T> retryWhileLocked(Supplier<CompletionStage<T>> transaction, int attempts) {
        return transaction
                .get()
                .exceptionallyCompose(failure -> attempts > 1 && StoreFailures.isLockTimeout(failure)
                        ? retryWhileLocked(transaction, attempts - 1)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Queues bulk work that does not need the cluster lock. */
    private <T> CompletionStage<T> bulkWithoutLock(Transaction.Work<T> work) {
        return bulkThread.call(() -> {
            try (Connection connection = dataSource.getConnection()) {
                return work.on(connection);
            }
        });
    }

    /** Tells how PostgreSQL does for metadata and for the lease. */
    public void read(MetricSink sink) {
        threads.read(sink);
        bulkThread.read(sink);
        leaseThread.read(sink);
        SqlPool.read(sink, "metadata", dataSource);
        SqlPool.read(sink, "lease", leaseSource);
    }

    @PreDestroy
    void close() {
        threads.close();
        bulkThread.close();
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
        return WriteBatches.of(
                        topics,
                        topic -> 1L + topic.replicas().size() + topic.configs().size())
                .submitForList(batch -> bulk((connection, cluster) -> TopicRows.create(connection, cluster, batch)));
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds) {
        return WriteBatches.of(topicIds)
                .submitForMap(batch -> bulkWithoutLock(connection -> TopicRows.countDependentRows(connection, batch)))
                .thenCompose(rows -> WriteBatches.of(topicIds, id -> 1L + rows.getOrDefault(id, 0))
                        .submitForList(batch ->
                                bulkOnce((connection, cluster) -> TopicRows.delete(connection, cluster, batch))));
    }

    @Override
    public CompletionStage<List<AlterConfigsResult>> alterConfigs(List<ConfigChange> changes) {
        return WriteBatches.of(changes, change -> CONFIG_CHANGE_ROWS)
                .submitForList(
                        batch -> bulk((connection, cluster) -> new ConfigRows(connection, cluster).alter(batch)));
    }

    @Override
    public CompletionStage<List<AddPartitionsResult>> addPartitions(List<NewPartitions> additions) {
        return WriteBatches.of(additions, added -> 1L + added.replicas().size())
                .submitForList(batch ->
                        bulkOnce((connection, cluster) -> TopicRows.addPartitions(connection, cluster, batch)));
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
        return WriteBatches.of(progress)
                .submit(batch -> bulkWithoutLock(connection -> {
                    ProgressRows.report(connection, batch);
                    return batch.size();
                }))
                .thenAccept(reported -> {});
    }

    @Override
    public CompletionStage<Void> reportRetention(List<RetentionReport> reports) {
        return WriteBatches.of(reports)
                .submit(batch -> bulkWithoutLock(connection -> {
                    RetentionRows.report(connection, batch);
                    return batch.size();
                }))
                .thenAccept(reported -> {});
    }

    @Override
    public CompletionStage<List<InSyncResult>> alterInSync(int nodeId, long brokerEpoch, List<InSyncChange> changes) {
        return WriteBatches.of(changes)
                .submitForList(batch -> callOnce(() -> hinting(leadership.alterInSync(nodeId, brokerEpoch, batch))));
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
        return WriteBatches.of(conditions.entrySet())
                .submit(batch -> call(() -> hinting(leadership.report(nodeId, brokerEpoch, toMap(batch)))))
                .thenApply(accepted -> !accepted.contains(false));
    }

    @Override
    public CompletionStage<Map<PartitionId, ElectionOutcome>> elect(ElectionType type, Set<PartitionId> partitions) {
        return WriteBatches.of(partitions).submitForMap(batch -> {
            MetadataTransaction.Change<Map<PartitionId, ElectionOutcome>> change =
                    (connection, cluster) -> Leadership.elect(connection, cluster, type, Set.copyOf(batch));
            // Only an unclean election gives leaders to partitions that have none.
            return type == ElectionType.UNCLEAN
                    ? threads.callOnce(() -> write(WritePriority.ELECTION, change))
                    : bulkOnce(change);
        });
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
        return WriteBatches.of(wanted.entrySet())
                .submit(batch ->
                        bulkOnce((connection, cluster) -> Leadership.reassign(connection, cluster, toMap(batch))))
                .thenApply(ReassignmentResult::merge);
    }

    private static <V> Map<PartitionId, V> toMap(List<Map.Entry<PartitionId, V>> entries) {
        return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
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
