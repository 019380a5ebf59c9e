package io.rowlock.store.coordinator;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSource.FlushMode;
import io.quarkus.agroal.DataSource;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupWrite;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.SystemClock;
import io.rowlock.store.consumer.PostgresConsumerStore;
import io.rowlock.store.group.EpochGroupRows;
import io.rowlock.store.group.GroupRows;
import io.rowlock.store.group.GroupUpsert;
import io.rowlock.store.group.OffsetCopyRows;
import io.rowlock.store.group.OffsetRows;
import io.rowlock.store.group.OffsetScan;
import io.rowlock.store.group.PositionRows;
import io.rowlock.store.group.RecentCommits;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.jdbc.StandbyWait;
import io.rowlock.store.jdbc.StoreThreads;
import io.rowlock.store.metrics.SqlPool;
import io.rowlock.store.share.PostgresShareStateStore;
import io.rowlock.store.slot.SlotRows;
import io.rowlock.store.slot.SlotSplit;
import io.rowlock.store.transaction.PostgresTransactionStore;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The {@link CoordinatorStore} in PostgreSQL. It has its own connection pool, so that a slow metadata query cannot delay a
 * commit. The pool has one connection by default. The threads can use up to 6: 4 for the shards' writes, and 2 for reads
 * and background work.
 *
 * <p>A write with an unknown outcome is not retried here. The lost statement may still be running, and could overwrite
 * the retry or a later write. Only a statement that was certainly rolled back runs again.
 */
@Singleton
public class PostgresCoordinatorStore implements CoordinatorStore {

    private static final int WRITE_THREADS = 4;
    private static final int OTHER_THREADS = 2;
    private static final int QUEUED = 1_000;
    /** One more than the number of pooled connections that can be broken. */
    private static final int ATTEMPTS = WRITE_THREADS + OTHER_THREADS + 1;

    private final AgroalDataSource source;
    private final StoreThreads writer;
    private final StoreThreads others;
    private final RecentCommits recent = new RecentCommits(new SystemClock());

    @Inject
    public PostgresCoordinatorStore(@DataSource("coordinator") AgroalDataSource source) {
        this.source = source;
        Runnable forget = () -> source.flush(FlushMode.IDLE);
        this.writer = new StoreThreads("group-writer", WRITE_THREADS, QUEUED, ATTEMPTS, forget);
        this.others = new StoreThreads("group-store", OTHER_THREADS, QUEUED, ATTEMPTS, forget);
    }

    /** Reports the metrics of the store's threads and connection pool. */
    public void read(MetricSink sink) {
        writer.read(sink);
        others.read(sink);
        SqlPool.read(sink, "coordinator", source);
    }

    @PreDestroy
    public void close() {
        writer.close();
        others.close();
    }

    @Override
    public ShareStateStore shares() {
        return new PostgresShareStateStore(source, writer, others);
    }

    @Override
    public ConsumerStore consumers() {
        return new PostgresConsumerStore(source, others);
    }

    @Override
    public TransactionStore transactions() {
        return new PostgresTransactionStore(source, writer, others, recent);
    }

    @Override
    public CompletionStage<Void> splitSlots(int count) {
        return others.call(() -> Sql.inTransaction(source, sql -> SlotSplit.run(sql, count)))
                .thenAccept(split -> {});
    }

    @Override
    public CompletionStage<List<SlotHolder>> slotHolders() {
        return others.call(() -> Sql.inAutoCommit(source, SlotRows::holders));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch) {
        return others.call(() -> Sql.inTransaction(source, sql -> SlotRows.acquire(sql, nodeId, brokerEpoch)));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean waitForLocks) {
        return others.callOnce(() ->
                Sql.inTransaction(source, sql -> SlotRows.takeSeen(sql, nodeId, brokerEpoch, seen, waitForLocks)));
    }

    @Override
    public CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held) {
        return others.callOnce(() -> Sql.inTransaction(source, sql -> SlotRows.release(sql, held)));
    }

    @Override
    public CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> slots) {
        return others.call(() -> GroupRows.load(source, slots));
    }

    @Override
    public CompletionStage<Set<String>> positionOnlyGroups() {
        return others.call(() -> Sql.inAutoCommit(source, PositionRows::groupIds));
    }

    @Override
    public CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> groups) {
        return writer.callOnce(() -> {
            WriteValidator.checkGroups(held, groups);
            List<GroupSnapshot> classic = only(GroupSnapshot.class, groups);
            List<EpochGroupWrite> epochBased = only(EpochGroupWrite.class, groups);
            if (epochBased.isEmpty()) {
                return Sql.inAutoCommit(source, sql -> new GroupUpsert(classic).run(sql, held));
            }
            if (classic.isEmpty()) {
                return Sql.inAutoCommit(source, sql -> EpochGroupRows.write(sql, held, epochBased));
            }
            // The first statement locks the slots, so both find the same ones lost.
            return Sql.inTransaction(source, sql -> {
                new GroupUpsert(classic).run(sql, held);
                return EpochGroupRows.write(sql, held, epochBased);
            });
        });
    }

    @Override
    public CompletionStage<OffsetCopy.Result> copyOffsets(Map<Integer, Long> held, List<OffsetCopy> copies) {
        copies.forEach(copy -> recent.forget(copy.offsets()));
        return writer.callOnce(() -> Sql.inAutoCommit(source, sql -> OffsetCopyRows.write(sql, held, copies)));
    }

    @Override
    public CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits) {
        return writer.callOnce(() -> {
            try (Connection connection = source.getConnection()) {
                return recent.write(connection, held, commits);
            }
        });
    }

    @Override
    public CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries) {
        return others.call(() -> StandbyWait.read(source, sql -> OffsetRows.fetch(sql, queries)));
    }

    @Override
    public CompletionStage<OffsetPage> scanOffsets(@Nullable OffsetKey after, int limit) {
        return others.call(() -> Sql.inTransaction(source, sql -> OffsetScan.page(sql, after, limit)));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> offsets) {
        recent.forgetAll();
        return writer.callOnce(() -> {
            offsets.forEach(key -> WriteValidator.checkGroup(held, key.groupId()));
            return Sql.inAutoCommit(source, sql -> OffsetRows.delete(sql, held, offsets));
        });
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        recent.forgetAll();
        return writer.callOnce(() -> {
            groupIds.forEach(id -> WriteValidator.checkGroup(held, id));
            return Sql.inAutoCommit(source, sql -> GroupRows.delete(sql, held, groupIds));
        });
    }

    @Override
    public CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, OffsetRetention retention) {
        recent.forgetAll();
        return others.callOnce(() -> {
            // Positions have no slot, so the holder of one slot purges them all.
            if (held.containsKey(CoordinatorSlots.first(CoordinatorSlots.countOf(held.keySet())))) {
                Sql.inAutoCommit(source, PositionRows::purge);
            }
            Set<String> deleted = new HashSet<>();
            for (Map.Entry<Integer, Long> slot : held.entrySet()) {
                deleted.addAll(expire(slot.getKey(), slot.getValue(), retention));
            }
            return deleted;
        });
    }

    /** Expires one slot, so that commits wait only briefly. */
    private List<String> expire(int slot, long epoch, OffsetRetention retention) throws SQLException {
        boolean hasUnused = Sql.inAutoCommit(source, sql -> {
            OffsetRows.expire(sql, slot, epoch, retention);
            return GroupRows.hasUnused(sql, slot);
        });
        if (!hasUnused) {
            return List.of();
        }
        return Sql.inTransaction(
                source,
                sql -> SlotRows.lockExclusively(sql, slot, epoch) ? GroupRows.deleteUnused(sql, slot) : List.of());
    }

    private static <T> List<T> only(Class<T> type, List<?> all) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
