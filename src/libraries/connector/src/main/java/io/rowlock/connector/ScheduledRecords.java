package io.rowlock.connector;

import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A bean that cancels the records which an outgoing channel has sent with a {@link ScheduledDelivery} and an id. Thread-safe.
 *
 * <p>Each method fails with an {@link IllegalArgumentException} if the channel is unknown or needs another method, or if the id is invalid.
 */
public interface ScheduledRecords {

    /**
     * Cancels a record of an outbox channel, if the caller's JTA transaction commits. Blocks.
     *
     * @return false if it is too late, or if the id is unknown
     * @throws IllegalStateException outside a transaction, or if the database fails. The transaction then rolls back
     */
    boolean cancel(String channel, String id);

    /** Like {@link #cancel}, in the subscriber's transaction of Hibernate Reactive. */
    Uni<Boolean> cancelReactive(String channel, String id);

    /**
     * Writes a cancellation to the scheduling topic of a channel without an outbox. Call it after the record's own send has completed.
     * The broker does not report whether the cancellation came in time.
     *
     * @param key the key of the record, which selects its partition. With null, each partition gets the cancellation
     * @return completes when the broker has acknowledged the cancellation
     */
    CompletionStage<Void> sendCancellation(String channel, @Nullable Object key, String id);
}
