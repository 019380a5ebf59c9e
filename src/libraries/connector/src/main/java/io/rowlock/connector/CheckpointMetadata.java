package io.rowlock.connector;

import io.rowlock.client.TopicPartition;
import io.rowlock.connector.commit.CheckpointEntry;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to the state of a message's partition, with {@code commit-strategy=checkpoint}. The state is any value
 * that follows from the partition's records in order, such as a sum or the latest value by key.
 *
 * <p>Treat a state as immutable: {@link #transform} must return a new one. Messages must be processed one at a time,
 * which is the default.
 */
public final class CheckpointMetadata<S extends @Nullable Object> {

    private final CheckpointEntry<S> entry;

    CheckpointMetadata(CheckpointEntry<S> entry) {
        this.entry = entry;
    }

    /**
     * Returns the checkpoint metadata of a message.
     *
     * @param <S> the class that {@code checkpoint.state-type} names
     * @throws IllegalArgumentException if the message's channel uses another commit strategy
     */
    @SuppressWarnings("unchecked")
    public static <S extends @Nullable Object> CheckpointMetadata<S> fromMessage(Message<?> message) {
        return message.getMetadata(CheckpointMetadata.class)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the message has no CheckpointMetadata. Set commit-strategy=checkpoint on its channel"));
    }

    public TopicPartition getTopicPartition() {
        return entry.topicPartition();
    }

    public long getRecordOffset() {
        return entry.offset();
    }

    /** Returns the state before this message, or null if there is none yet. {@link #setNext} does not change it. */
    public @Nullable S getCurrent() {
        return entry.current();
    }

    /** Returns the state after this message, or null if it was not set. */
    public @Nullable S getNext() {
        return entry.next();
    }

    /**
     * Sets the state after this message, and returns it. It takes effect when the message is acknowledged, and is
     * discarded if the message fails. The last call wins.
     */
    public S setNext(S state) {
        return setNext(state, false);
    }

    /**
     * Like {@link #setNext(Object)}.
     *
     * @param persistOnAck true to save the state before the acknowledgment completes, false to save it periodically
     */
    public S setNext(S state, boolean persistOnAck) {
        entry.setNext(state, persistOnAck);
        return state;
    }

    /**
     * Applies {@code change} to the current state, or to {@code initial} if there is none, and sets the result as the
     * next state.
     */
    public S transform(Supplier<S> initial, UnaryOperator<S> change) {
        return transform(initial, change, false);
    }

    /**
     * Like {@link #transform(Supplier, UnaryOperator)}.
     *
     * @param persistOnAck see {@link #setNext(Object, boolean)}
     */
    public S transform(Supplier<S> initial, UnaryOperator<S> change, boolean persistOnAck) {
        S current = getCurrent();
        return setNext(change.apply(current == null ? initial.get() : current), persistOnAck);
    }
}
