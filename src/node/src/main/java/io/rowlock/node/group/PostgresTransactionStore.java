package io.rowlock.node.group;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.cluster.store.WriteMark;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupWriteValidator;
import io.rowlock.broker.group.store.RestoredTransaction;
import io.rowlock.broker.group.store.TransactionSnapshot;
import io.rowlock.broker.group.store.TransactionStore;
import io.rowlock.broker.group.store.TransactionalOffsets;
import io.rowlock.node.metadata.StoreThreads;
import io.rowlock.node.metadata.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The {@link TransactionStore} in PostgreSQL, on the connections and threads of {@link PostgresGroupStore}. */
record PostgresTransactionStore(AgroalDataSource source, StoreThreads writer, StoreThreads others)
        implements TransactionStore {

    @Override
    public CompletionStage<List<TransactionSnapshot>> load(Set<Integer> slots) {
        return others.call(() -> TransactionRows.load(source, slots));
    }

    @Override
    public CompletionStage<List<TransactionSnapshot>> findByProducerIds(Set<Long> producerIds) {
        return others.call(() -> statement(connection -> TransactionRows.findByProducerIds(connection, producerIds)));
    }

    @Override
    public CompletionStage<List<TransactionSnapshot>> findAbortRequests() {
        return others.call(() -> statement(TransactionRows::findAbortRequests));
    }

    @Override
    public CompletionStage<Set<Integer>> write(
            Map<Integer, Long> held, List<TransactionSnapshot> transactions, WriteMark mark, long confirmed) {
        return writer.callOnce(() -> {
            transactions.forEach(each -> GroupWriteValidator.checkGroup(held, each.transactionalId()));
            if (transactions.stream().noneMatch(each -> each.state().isPrepared())) {
                return statement(connection -> TransactionRows.write(connection, held, transactions, mark, confirmed));
            }
            return Transaction.run(source, connection -> {
                Set<Integer> lost = TransactionRows.write(connection, held, transactions, mark, confirmed);
                PendingOffsetRows.resolve(
                        connection,
                        transactions.stream()
                                .filter(each -> each.state().isPrepared()
                                        && !lost.contains(GroupSlots.of(each.transactionalId(), lost)))
                                .toList());
                return lost;
            });
        });
    }

    @Override
    public CompletionStage<List<RestoredTransaction>> recordRestored(List<RestoredTransaction> found) {
        return others.call(() -> statement(connection -> RestoredTransactionRows.record(connection, found)));
    }

    @Override
    public CompletionStage<PendingResult> addPendingOffsets(
            Map<Integer, Long> held, List<TransactionalOffsets> requests) {
        return writer.callOnce(() -> {
            GroupWriteValidator.checkOffsets(held, requests);
            return statement(connection -> PendingOffsetRows.add(connection, held, requests));
        });
    }

    /** Runs {@code work} in auto-commit mode. */
    private <T> T statement(Transaction.Work<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return work.on(connection);
        }
    }
}
