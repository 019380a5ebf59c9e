package io.rowlock.connector;

import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.EmitterType;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Writes messages in transactions, one transaction at a time. Inject it with {@code @Channel}, like an emitter, for a channel that has
 * a {@code transactional.id}. Thread-safe and non-blocking.
 *
 * <p>The work runs, and the result is emitted, on the caller's event loop. For any other caller, both happen on a worker thread.
 *
 * @param <T> the payload type
 */
public interface KafkaTransactions<T extends @Nullable Object> extends EmitterType {

    /**
     * Runs {@code work} in a transaction, and commits when its {@link Uni} has emitted an item and all messages are written. Aborts
     * if the work or a write fails, after {@link TransactionalEmitter#markForAbort}, or when the subscriber cancels.
     *
     * @return the item of {@code work}. Fails with the reason for the abort, or like {@link io.rowlock.client.Transaction#commit}
     * @throws IllegalStateException if a transaction is in progress
     */
    <R extends @Nullable Object> Uni<R> withTransaction(Function<TransactionalEmitter<T>, Uni<R>> work);

    /**
     * Like {@link #withTransaction(Function)}, and commits the offsets of a consumed message or batch in the same transaction.
     *
     * <p>After a failure, the incoming channel delivers the message's partitions again from their committed offsets. A message from
     * before that, or from a partition that has moved, fails with a {@link io.rowlock.client.TransactionAbortedException}.
     *
     * @throws IllegalArgumentException if the message is not from an incoming channel of this connector
     * @throws IllegalStateException if a transaction is in progress, or if the incoming channel's attributes rule out exactly-once
     *     processing. The incoming channel then stops, because it would skip the message
     */
    <R extends @Nullable Object> Uni<R> withTransaction(
            Message<?> message, Function<TransactionalEmitter<T>, Uni<R>> work);

    /**
     * Like {@link #withTransaction(Message, Function)}, then acks the message after a commit and nacks it after a failure. A message
     * that is only outdated, by a rebalance or an earlier abort, is not nacked.
     */
    Uni<Void> withTransactionAndAck(Message<?> message, Function<TransactionalEmitter<T>, Uni<Void>> work);

    boolean isTransactionInProgress();
}
