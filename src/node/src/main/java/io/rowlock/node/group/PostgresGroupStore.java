package io.rowlock.node.group;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSource.FlushMode;
import io.quarkus.agroal.DataSource;
import io.rowlock.broker.group.store.CommittedOffset;
import io.rowlock.broker.group.store.CommittedOffsetQuery;
import io.rowlock.broker.group.store.EpochGroupWrite;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.GroupWrite;
import io.rowlock.broker.group.store.GroupWriteValidator;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.broker.group.store.OffsetKey;
import io.rowlock.broker.group.store.ShareStateStore;
import io.rowlock.broker.group.store.SlotGrant;
import io.rowlock.broker.group.store.SlotHolder;
import io.rowlock.broker.group.store.StoredGroup;
import io.rowlock.broker.group.store.TransactionStore;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.node.metadata.StoreThreads;
import io.rowlock.node.metadata.Transaction;
import io.rowlock.node.metrics.SqlPool;
import io.rowlock.node.share.PostgresShareStateStore;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The {@link GroupStore} in PostgreSQL. It has its own connection pool, so that a slow metadata query cannot delay a
 * commit. The pool has one connection by default. The threads can use up to 6: 4 for the shards' writes, and 2 for reads
 * and background work.
 *
 *
 * <p>A write with an unknown outcome is not retried here. The lost statement may still be running, and could overwrite
 * the retry or a later write. Only a statement that was certainly rolled back runs again.
 */
@Singleton
public class PostgresGroupStore implements GroupStore {

    private static final int WRITE_THREADS = 4;
    private static final int OTHER_THREADS = 2;
    private static final int QUEUED = 1_000;
    /** One more than the number of pooled connections that can be broken. */
    private static final int ATTEMPTS = WRITE_THREADS + OTHER_THREADS + 1;

    private final AgroalDataSource source;
    private final StoreThreads writer;
    private final StoreThreads others;

    @Inject
    public PostgresGroupStore(@DataSource("coordinator") AgroalDataSource source) {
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
    public TransactionStore transactions() {
        return new PostgresTransactionStore(source, writer, others);
    }

    @Override
    public CompletionStage<Void> splitSlots(int count) {
        return others.call(() -> transaction(connection -> SlotSplit.run(connection, count)))
                .thenAccept(split -> {});
    }

    @Override
    public CompletionStage<List<SlotHolder>> slotHolders() {
        return others.call(() -> statement(SlotRows::holders));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch) {
        return others.call(() -> transaction(connection -> SlotRows.acquire(connection, nodeId, brokerEpoch)));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean waitForLocks) {
        return others.callOnce(() ->
                transaction(connection -> SlotRows.takeSeen(connection, nodeId, brokerEpoch, seen, waitForLocks)));
    }

    @Override
    public CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held) {
        return others.callOnce(() -> transaction(connection -> SlotRows.release(connection, held)));
    }

    @Override
    public CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> slots) {
        return others.call(() -> GroupRows.load(source, slots));
    }

    @Override
    public CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> groups) {
        return writer.callOnce(() -> {
            GroupWriteValidator.checkGroups(held, groups);
            List<GroupSnapshot> classic = only(GroupSnapshot.class, groups);
            List<EpochGroupWrite> epochBased = only(EpochGroupWrite.class, groups);
            Transaction.Work<Set<Integer>> writeClassic = connection -> new GroupUpsert(classic).run(connection, held);
            Transaction.Work<Set<Integer>> writeOthers =
                    connection -> EpochGroupRows.write(connection, held, epochBased);
            if (classic.isEmpty() || epochBased.isEmpty()) {
                return statement(epochBased.isEmpty() ? writeClassic : writeOthers);
            }
            // The first statement locks the slots, so both find the same ones lost.
            return transaction(connection -> {
                writeClassic.on(connection);
                return writeOthers.on(connection);
            });
        });
    }

    @Override
    public CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits) {
        return writer.callOnce(() -> statement(connection -> OffsetCommitRows.write(connection, held, commits)));
    }

    @Override
    public CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries) {
        return others.call(() -> statement(connection -> OffsetRows.fetch(connection, queries)));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> offsets) {
        return writer.callOnce(() -> {
            offsets.forEach(key -> GroupWriteValidator.checkGroup(held, key.groupId()));
            return statement(connection -> OffsetRows.delete(connection, held, offsets));
        });
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return writer.callOnce(() -> {
            groupIds.forEach(id -> GroupWriteValidator.checkGroup(held, id));
            return statement(connection -> GroupRows.delete(connection, held, groupIds));
        });
    }

    @Override
    public CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, Duration retention) {
        return others.callOnce(() -> {
            // Positions have no slot, so the holder of one slot purges them all.
            if (held.containsKey(GroupSlots.first(GroupSlots.countOf(held.keySet())))) {
                statement(PositionRows::purge);
            }
            Set<String> deleted = new HashSet<>();
            for (Map.Entry<Integer, Long> slot : held.entrySet()) {
                deleted.addAll(expire(slot.getKey(), slot.getValue(), retention));
            }
            return deleted;
        });
    }

    /** Expires one slot, so that commits wait only briefly. */
    private List<String> expire(int slot, long epoch, Duration retention) throws SQLException {
        boolean hasUnused = statement(connection -> {
            OffsetRows.expire(connection, slot, epoch, retention);
            return GroupRows.hasUnused(connection, slot);
        });
        if (!hasUnused) {
            return List.of();
        }
        return transaction(connection -> SlotRows.lockExclusively(connection, slot, epoch)
                ? GroupRows.deleteUnused(connection, slot)
                : List.of());
    }

    private static <T> List<T> only(Class<T> type, List<?> all) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Runs {@code work} in auto-commit mode. */
    private <T> T statement(Transaction.Work<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return work.on(connection);
        }
    }

    private <T> T transaction(Transaction.Work<T> work) throws SQLException {
        return Transaction.run(source, work);
    }
}
