package io.rowlock.store.transaction;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.transaction.RestoredTransaction;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.store.group.RecentCommits;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.jdbc.StandbyWait;
import io.rowlock.store.jdbc.StoreThreads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The {@link TransactionStore} in PostgreSQL, on the connections and threads of the coordinator store. */
public record PostgresTransactionStore(
        AgroalDataSource source, StoreThreads writer, StoreThreads others, RecentCommits recent)
        implements TransactionStore {

    @Override
    public CompletionStage<List<TransactionSnapshot>> load(Set<Integer> slots) {
        return others.call(() -> TransactionRows.load(source, slots));
    }

    @Override
    public CompletionStage<List<TransactionSnapshot>> findByProducerIds(Set<Long> producerIds) {
        return others.call(() -> StandbyWait.read(source, sql -> TransactionRows.findByProducerIds(sql, producerIds)));
    }

    @Override
    public CompletionStage<List<TransactionSnapshot>> findAbortRequests() {
        return others.call(() -> Sql.inAutoCommit(source, TransactionRows::findAbortRequests));
    }

    @Override
    public CompletionStage<Set<Integer>> write(
            Map<Integer, Long> held, List<TransactionSnapshot> transactions, WriteSequence mark, long confirmed) {
        return writer.callOnce(() -> {
            transactions.forEach(each -> WriteValidator.checkGroup(held, each.transactionalId()));
            if (transactions.stream().noneMatch(each -> each.state().isPrepared())) {
                return Sql.inAutoCommit(source, sql -> TransactionRows.write(sql, held, transactions, mark, confirmed));
            }
            return Sql.inTransaction(source, sql -> TransactionRows.decide(sql, held, transactions, mark, confirmed));
        });
    }

    @Override
    public CompletionStage<List<RestoredTransaction>> recordRestored(List<RestoredTransaction> found) {
        return others.call(() -> Sql.inAutoCommit(source, sql -> RestoredTransactionRows.record(sql, found)));
    }

    @Override
    public CompletionStage<PendingResult> addPendingOffsets(
            Map<Integer, Long> held, List<TransactionalOffsets> requests) {
        requests.forEach(request -> recent.forget(request.offsets()));
        return writer.callOnce(() -> {
            WriteValidator.checkOffsets(held, requests);
            return Sql.inAutoCommit(source, sql -> PendingOffsetRows.add(sql, held, requests));
        });
    }
}
