package io.rowlock.connector;

import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of one transaction of {@link KafkaTransactions}. Thread-safe and non-blocking.
 *
 * @param <T> the payload type
 */
public interface TransactionalEmitter<T extends @Nullable Object> {

    /**
     * Sends a message. It is acked when its record is written, which is before the commit. A failed write aborts the transaction.
     *
     * @throws IllegalStateException if the transaction's work has completed
     */
    <M extends Message<? extends T>> void send(M message);

    /** Like {@link #send(Message)}, for a payload. */
    void send(T payload);

    /** Makes the transaction abort when its work completes, and fail with a {@link io.rowlock.client.TransactionAbortedException}. */
    void markForAbort();

    boolean isMarkedForAbort();
}
