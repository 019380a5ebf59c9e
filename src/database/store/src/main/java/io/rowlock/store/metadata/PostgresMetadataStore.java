package io.rowlock.store.metadata;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSource.FlushMode;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.rules.MetadataTransaction;
import io.rowlock.broker.cluster.rules.StateMachineStore;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.store.PollHints;
import io.rowlock.broker.cluster.store.RetentionReport;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.broker.cluster.store.SeenWriteSequences;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.cluster.store.WriteBatches;
import io.rowlock.broker.cluster.store.WritePriority;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.async.Stages;
import io.rowlock.store.database.SharedPool;
import io.rowlock.store.jdbc.RecentSqlError;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.jdbc.StandbyWait;
import io.rowlock.store.jdbc.StoreFailures;
import io.rowlock.store.jdbc.StoreThreads;
import io.rowlock.store.metrics.SqlPool;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The metadata store in PostgreSQL. Lease renewals have their own thread and connection, so that no slow query can
 * expire a lease. Change hints cover only this node's commits; {@link ChangeNotifications} covers those of other nodes.
 *
 * <p>Elections, polls and {@linkplain WritePriority#BULK bulk} writes have separate threads. {@link SharedPool} keeps bulk writes from
 * blocking the connection, and {@link ClusterLock} orders the two priorities across nodes.
 */
@Singleton
public class PostgresMetadataStore extends StateMachineStore {

    private static final int THREADS = 3;
    private static final int QUEUED = 1_000;
    private static final int ATTEMPTS = 5;
    private static final int LEASES_QUEUED = 4;

    /** Attempts of a bulk transaction that meets a locked row. At 100 ms each, they last as long as the statement timeout. */
    private static final int LOCK_ATTEMPTS = 100;

    /** The waits in the bulk queue double from the shortest to the longest, so that a writer keeps its place for longer. */
    private static final int BULK_WAIT_MILLIS_MIN = 20;

    private static final int BULK_WAIT_MILLIS_MAX = 160;

    /** Together, the waits last as long as the statement timeout. */
    private static final int BULK_QUEUE_MILLIS = 10_000;

    private static final int ROLL_CALL_PAUSE_MILLIS = 200;
    /** Together, the attempts last longer than the default lease, which limits the roll call after a restart. */
    private static final int ROLL_CALL_ATTEMPTS = 40;
    /** The next renewal is soon due anyway. */
    private static final int ROLL_CALL_RENEWAL_ATTEMPTS = 3;

    private static final String COUNT_DEPENDENT_ROWS = """
            SELECT topic_id, count(*)
            FROM (
                SELECT topic_id FROM rowlock.topic_partition
                UNION ALL
                SELECT topic_id FROM rowlock.committed_offset
            ) AS dependent
            WHERE topic_id = ANY (?)
            GROUP BY topic_id
            """;

    private final AgroalDataSource dataSource;
    private final AgroalDataSource leaseSource;
    private final SharedPool sharedPool;
    private final StoreThreads threads;
    private final StoreThreads pollThread;
    private final StoreThreads bulkThread;
    private final StoreThreads leaseThread;
    private final List<Runnable> hints = new CopyOnWriteArrayList<>();
    private final PollHints pollHints = new PollHints();

    /** The elections in progress. A bulk writer then waits as briefly as possible. */
    private final AtomicInteger elections = new AtomicInteger();

    private final NodeTable nodeTable;
    private volatile RollbackGuard rollbackGuard;

    @Inject
    PostgresMetadataStore(
            AgroalDataSource dataSource, @io.quarkus.agroal.DataSource("lease") AgroalDataSource leaseSource) {
        this(dataSource, leaseSource, new PanacheNodeTable());
    }

    /** For a process without Quarkus, which cannot use Panache. */
    public PostgresMetadataStore(AgroalDataSource dataSource, AgroalDataSource leaseSource, NodeTable nodeTable) {
        this.nodeTable = nodeTable;
        this.dataSource = dataSource;
        this.leaseSource = leaseSource;
        this.threads =
                new StoreThreads("metadata-store", THREADS, QUEUED, ATTEMPTS, () -> dataSource.flush(FlushMode.IDLE));
        this.sharedPool = new SharedPool(dataSource);
        this.pollThread =
                new StoreThreads("metadata-poll", 1, QUEUED, ATTEMPTS, () -> dataSource.flush(FlushMode.IDLE));
        this.bulkThread =
                new StoreThreads("metadata-bulk", 1, QUEUED, ATTEMPTS, () -> dataSource.flush(FlushMode.IDLE));
        this.leaseThread =
                new StoreThreads("metadata-lease", 1, LEASES_QUEUED, 2, () -> leaseSource.flush(FlushMode.IDLE));
        this.rollbackGuard = new RollbackGuard(LastSeenMetadata.NONE);
    }

    /** Compares PostgreSQL with {@code lastSeen} from now on, to detect a restore. Call before any other method. */
    public void detectRollbacks(LastSeenMetadata lastSeen) {
        rollbackGuard = new RollbackGuard(lastSeen);
    }

    /** Every other user of the default datasource runs its work through this. */
    public SharedPool sharedPool() {
        return sharedPool;
    }

    @Override
    protected <T> CompletionStage<T> transact(Mode mode, Function<MetadataTransaction, T> rule) {
        return awaitRollCall(() -> attempt(mode, rule), ROLL_CALL_ATTEMPTS);
    }

    /** A roll call among running nodes is brief, so callers wait for it instead of failing. */
    private static <T> CompletionStage<T> awaitRollCall(Supplier<CompletionStage<T>> call, int attempts) {
        return call.get().exceptionallyCompose(failure -> {
            if (attempts == 1 || !(Stages.cause(failure) instanceof RollCallException)) {
                return CompletableFuture.failedFuture(failure);
            }
            Executor later =
                    CompletableFuture.delayedExecutor(ROLL_CALL_PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);
            return CompletableFuture.runAsync(() -> {}, later).thenCompose(waited -> awaitRollCall(call, attempts - 1));
        });
    }

    private <T> CompletionStage<T> attempt(Mode mode, Function<MetadataTransaction, T> rule) {
        return switch (mode) {
            case UNLOCKED, DRY_RUN ->
                threads.call(() -> sharedPool.urgent(source ->
                        rollbackGuard.unlocked(source, sql -> unlocked(sql, rule, mode == Mode.UNLOCKED))));
            case REGISTRATION -> threads.call(() -> registration(rule));
            case ELECTION -> threads.call(() -> election(rule));
            case ELECTION_ONCE -> threads.callOnce(() -> election(rule));
            case BULK -> retryWhileLocked(() -> bulkThread.call(() -> bulk(rule)), LOCK_ATTEMPTS);
            case BULK_ONCE -> retryWhileLocked(() -> bulkThread.callOnce(() -> bulk(rule)), LOCK_ATTEMPTS);
        };
    }

    private <T> T unlocked(Sql sql, Function<MetadataTransaction, T> rule, boolean write) {
        MetadataTransaction tx = new MetadataTransaction(new PostgresReader(sql, null));
        T result = rule.apply(tx);
        if (write) {
            tx.writeTo(new PostgresWriter(sql, tx, nodeTable));
        }
        return result;
    }

    private <T> T election(Function<MetadataTransaction, T> rule) throws Exception {
        elections.incrementAndGet();
        try {
            return sharedPool.urgent(source -> commit(source, sql -> {}, WritePriority.ELECTION, rule));
        } finally {
            elections.decrementAndGet();
        }
    }

    /** Returns the pool's only connection between short waits in the bulk queue, because elections and polls need it too. */
    private <T> T bulk(Function<MetadataTransaction, T> rule) throws Exception {
        boolean onlyConnection =
                dataSource.getConfiguration().connectionPoolConfiguration().maxSize() == 1;
        int waited = 0;
        while (true) {
            int millis = elections.get() > 0
                    ? BULK_WAIT_MILLIS_MIN
                    : Math.min(BULK_WAIT_MILLIS_MAX, BULK_WAIT_MILLIS_MIN + waited);
            try {
                return sharedPool.background(() -> commit(
                        dataSource,
                        sql -> {
                            if (onlyConnection) {
                                ClusterLock.joinBulkQueueBriefly(sql, millis);
                            }
                        },
                        WritePriority.BULK,
                        rule));
            } catch (ClusterLock.BulkQueueBusy e) {
                waited += millis;
                if (waited >= BULK_QUEUE_MILLIS) {
                    throw new StatementTimedOutException(
                            "Timed out waiting for the metadata changes of other nodes", e);
                }
            }
        }
    }

    private <T> T commit(
            DataSource source, Consumer<Sql> beforeLock, WritePriority priority, Function<MetadataTransaction, T> rule)
            throws SQLException {
        T result = notifyChange(rollbackGuard.locked(
                source,
                statements -> Sql.inTransaction(source, sql -> {
                    beforeLock.accept(sql);
                    return statements.apply(sql);
                }),
                priority,
                nodeTable,
                rule));
        rollbackGuard.persist();
        return result;
    }

    /** Leaves it to the next poll to persist the position, because the lease is already running and must not wait for a slow disk. */
    private <T> T registration(Function<MetadataTransaction, T> rule) throws SQLException {
        return notifyChange(
                rollbackGuard.locked(dataSource, this::inNodeTransaction, WritePriority.ELECTION, nodeTable, rule));
    }

    /** JTA hides a commit's warnings, so a second commit waits for the standby. */
    private <T> RollbackGuard.Checked<T> inNodeTransaction(Function<Sql, RollbackGuard.Checked<T>> statements)
            throws SQLException {
        RollbackGuard.Checked<T> result = nodeTable.inTransaction(connection -> statements.apply(new Sql(connection)));
        StoreCheck confirmed = StandbyWait.read(dataSource, sql -> StoreCheck.read(sql, null, List.of()));
        if (!confirmed.rollCall().current().isSameAs(result.check().rollCall().current())) {
            throw new MetadataUnavailableException(
                    "PostgreSQL has restarted or failed over during the registration.", null);
        }
        return result;
    }

    @Override
    protected LastSeenMetadata lastSeen() {
        return rollbackGuard.lastSeen();
    }

    @Override
    public void report(AlertSink alerts) {
        rollbackGuard.report(alerts);
    }

    @Override
    public @Nullable String recentError() {
        return RecentSqlError.get();
    }

    @Override
    protected CompletionStage<Map<UUID, Integer>> countDependentRows(List<UUID> topicIds) {
        return bulkWithoutLock(sql -> {
            Map<UUID, Integer> counts = new HashMap<>();
            sql.forEach(
                    COUNT_DEPENDENT_ROWS,
                    row -> counts.put(row.getObject(1, UUID.class), row.getInt(2)),
                    Sql.column("uuid", topicIds));
            return counts;
        });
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
    private <T> CompletionStage<T> bulkWithoutLock(Function<Sql, T> work) {
        return bulkThread.call(() -> sharedPool.background(() -> Sql.inAutoCommit(dataSource, work)));
    }

    /** Reports the metrics of the store's threads and connection pools. */
    public void read(MetricSink sink) {
        threads.read(sink);
        pollThread.read(sink);
        bulkThread.read(sink);
        leaseThread.read(sink);
        SqlPool.read(sink, "metadata", dataSource);
        SqlPool.read(sink, "lease", leaseSource);
    }

    @PreDestroy
    public void close() {
        threads.close();
        pollThread.close();
        bulkThread.close();
        leaseThread.close();
    }

    @Override
    public CompletionStage<LeaseRenewal> renewLease(int nodeId, long brokerEpoch, Duration ttl) {
        return awaitRollCall(() -> renew(nodeId, brokerEpoch, ttl), ROLL_CALL_RENEWAL_ATTEMPTS);
    }

    private CompletionStage<LeaseRenewal> renew(int nodeId, long brokerEpoch, Duration ttl) {
        return leaseThread.call(() -> {
            AtomicReference<PollHints.@Nullable Renewal> found = new AtomicReference<>();
            try (Connection connection = leaseSource.getConnection()) {
                LeaseRenewal renewal = Leases.renew(
                        new Sql(connection),
                        nodeId,
                        brokerEpoch,
                        ttl,
                        rollbackGuard::onRenewal,
                        row -> found.set(toRenewal(row)));
                if (renewal != LeaseRenewal.CONFIRMED) {
                    // Another cluster's database cannot fence this node. It counts as unreachable.
                    rollbackGuard.requireSameCluster(connection);
                }
                return renewal;
            } catch (RollCallException e) {
                // The poll answers the roll call.
                hints.forEach(Runnable::run);
                throw e;
            } finally {
                pollHints.onRenewal(found.get());
            }
        });
    }

    private PollHints.Renewal toRenewal(Leases.Hints row) {
        long version = rollbackGuard.isChecked(row) ? row.version() : PollHints.NONE;
        return new PollHints.Renewal(version, row.leaseOverdue(), row.relayNode());
    }

    @Override
    public PollHints pollHints() {
        return pollHints;
    }

    @Override
    public CompletionStage<MetadataDelta> changesSince(long version) {
        return pollThread.call(() -> sharedPool.urgent(source -> rollbackGuard.changesSince(source, version)));
    }

    @Override
    public CompletionStage<Void> reportProgress(List<PartitionProgress> progress) {
        return WriteBatches.of(progress)
                .submit(batch -> bulkWithoutLock(sql -> {
                    ProgressRows.report(sql, batch);
                    return batch.size();
                }))
                .thenAccept(reported -> {});
    }

    @Override
    public CompletionStage<Void> reportRetention(List<RetentionReport> reports) {
        return WriteBatches.of(reports)
                .submit(batch -> bulkWithoutLock(sql -> {
                    RetentionRows.report(sql, batch);
                    return batch.size();
                }))
                .thenAccept(reported -> {});
    }

    @Override
    public SeenWriteSequences seenSequences() {
        return lastSeen().sequences();
    }

    @Override
    public void onChangeHint(Runnable hint) {
        hints.add(hint);
    }

    /** Runs the change hints after a commit. A needless hint costs one cheap query. */
    private <T> T notifyChange(T result) {
        hints.forEach(Runnable::run);
        return result;
    }
}
