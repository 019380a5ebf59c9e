package io.rowlock.node.share;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.group.store.SharePartitionKey;
import io.rowlock.broker.group.store.ShareStateStore;
import io.rowlock.node.metadata.StoreThreads;
import io.rowlock.node.metadata.Transaction;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

/** The {@link ShareStateStore} in PostgreSQL, on the connections and threads of the group store. */
public record PostgresShareStateStore(AgroalDataSource source, StoreThreads writer, StoreThreads others)
        implements ShareStateStore {

    @Override
    public CompletionStage<Set<Integer>> initialize(
            Map<Integer, Long> held, Map<SharePartitionKey, Long> startOffsets) {
        return writer.callOnce(
                statement(connection -> ShareCoordinatorRows.initialize(connection, held, startOffsets)));
    }

    @Override
    public CompletionStage<Set<Integer>> setStartOffsets(
            Map<Integer, Long> held, Map<SharePartitionKey, Long> startOffsets) {
        return writer.callOnce(statement(connection -> ShareCoordinatorRows.reset(connection, held, startOffsets)));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteTopics(Map<Integer, Long> held, String groupId, Set<UUID> topicIds) {
        return writer.callOnce(
                statement(connection -> ShareCoordinatorRows.delete(connection, held, Set.of(groupId), topicIds)));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return writer.callOnce(statement(connection -> ShareCoordinatorRows.delete(connection, held, groupIds, null)));
    }

    @Override
    public CompletionStage<List<Stored>> readGroups(Set<String> groupIds) {
        return others.call(statement(connection -> ShareStateRows.readGroups(connection, groupIds)));
    }

    @Override
    public CompletionStage<List<Stored>> read(Set<SharePartitionKey> keys) {
        return others.call(statement(connection -> ShareStateRows.read(connection, keys)));
    }

    @Override
    public CompletionStage<List<Stored>> takeOver(Map<SharePartitionKey, Integer> leaderEpochs) {
        return others.call(statement(connection -> ShareStateRows.takeOver(connection, leaderEpochs)));
    }

    @Override
    public CompletionStage<List<Outcome>> write(List<Write> writes) {
        return writer.call(statement(connection -> ShareStateRows.write(connection, writes)));
    }

    /** Returns a call that runs {@code work} in auto-commit mode. */
    private <T> Callable<T> statement(Transaction.Work<T> work) {
        return () -> {
            try (Connection connection = source.getConnection()) {
                return work.on(connection);
            }
        };
    }
}
