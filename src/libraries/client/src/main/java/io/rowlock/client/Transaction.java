package io.rowlock.client;

import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.consumer.CommitMarks;
import io.rowlock.client.internal.transaction.OngoingTransaction;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.Map;

/**
 * Records and consumer offsets that are committed or aborted together. After one failed operation the transaction can
 * only abort. Thread-safe and non-blocking. Results are emitted on the client's event loop.
 */
public final class Transaction {

    private final OngoingTransaction state;
    private final ClientLoop loop;

    Transaction(OngoingTransaction state, ClientLoop loop) {
        this.state = state;
        this.loop = loop;
    }

    /**
     * Sends a record each time the returned {@link Uni} is subscribed to. Fails like {@link Producer#send}, and with an
     * {@link IllegalStateException} after {@link #commit} or {@link #abort}.
     */
    public Uni<SentRecord> send(OutgoingRecord record) {
        return Uni.createFrom().completionStage(() -> loop.call(() -> state.send(record)));
    }

    /** Sends a stream of records with backpressure, like {@link Producer#sendAll}. */
    public Multi<SentRecord> sendAll(Multi<OutgoingRecord> records) {
        return records.onItem().transformToUni(this::send).merge(Producer.IN_FLIGHT);
    }

    /**
     * Adds a group's offsets to the transaction. Fails with a {@link RefusedException} if the group has rebalanced since
     * {@code group} was taken, and with a {@link NotAssignedException} if the consumer no longer has one of the partitions.
     *
     * @param group the result of {@link Consumer#groupMetadata} when the records were delivered
     */
    public Uni<Void> sendOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, GroupMetadata group) {
        Map<TopicPartition, OffsetAndMetadata> copy = Map.copyOf(CommitMarks.add(group.groupId(), offsets));
        return Uni.createFrom().completionStage(() -> loop.call(() -> state.sendOffsets(copy, group)));
    }

    /**
     * Waits for all sends, and commits. Aborts instead if one of them has failed. May be called again.
     *
     * <p>Fails with {@link TransactionAbortedException}, {@link CommitUnknownException} or {@link ProducerFencedException}.
     */
    public Uni<Void> commit() {
        return Uni.createFrom().completionStage(() -> loop.call(state::commit));
    }

    /**
     * Fails the unsent records, and aborts. Does nothing if the transaction is already aborted.
     *
     * <p>Fails with a {@link ProducerFencedException}, or with an {@link IllegalStateException} while a commit is possible
     * or done. After a {@link TimedOutException}, the producer completes the abort before its next transaction.
     */
    public Uni<Void> abort() {
        return Uni.createFrom().completionStage(() -> loop.call(state::abort));
    }
}
