package io.rowlock.connector;

import io.rowlock.client.TopicPartition;
import io.rowlock.connector.commit.CheckpointedPartition;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * With {@code commit-strategy=checkpoint}, what the application has made of a partition until a message, and what that is with it: a sum, the
 * latest by key, or whatever follows from the records in their order. A state is a value: {@link #transform} returns another one, and does not
 * change the one that it gets. Messages have to be processed one after the other, as they are unless a method asks for something else.
 */
public final class CheckpointMetadata<S> {

    private final CheckpointedPartition<S> partition;
    private final long offset;
    private volatile @Nullable S next;
    private volatile boolean persists;
    private volatile boolean isDone;
    /** What the partition had when this message first asked, or said something; guarded by the partition, as the next one is. */
    private @Nullable S before;

    private boolean isBegun;

    public CheckpointMetadata(CheckpointedPartition<S> partition, long offset) {
        this.partition = partition;
        this.offset = offset;
    }

    /**
     * That of a message.
     *
     * @param <S> what {@code checkpoint.state-type} names
     * @throws IllegalArgumentException if the message comes from a channel with another strategy
     */
    @SuppressWarnings("unchecked")
    public static <S> CheckpointMetadata<S> fromMessage(Message<?> message) {
        return message.getMetadata(CheckpointMetadata.class)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the message comes from no channel with commit-strategy=checkpoint"));
    }

    public TopicPartition getTopicPartition() {
        return partition.id();
    }

    public long getRecordOffset() {
        return offset;
    }

    /** What the messages before this one led to, whatever this one has said already; null if there is no state yet. */
    public @Nullable S getCurrent() {
        synchronized (partition) {
            if (!isBegun) {
                isBegun = true;
                before = partition.latest();
            }
            return before;
        }
    }

    /** What this message led to; null if that was not said. */
    public @Nullable S getNext() {
        return next;
    }

    /** Says what this message leads to; it counts once the message is acknowledged, and not at all if it fails. The last time counts. */
    public S setNext(S state) {
        return setNext(state, false);
    }

    /** @param persistOnAck whether this is kept with the acknowledgment, which then waits for it, and not some time later */
    public S setNext(S state, boolean persistOnAck) {
        synchronized (partition) {
            getCurrent();
            next = state;
            persists = persistOnAck;
            partition.setLatest(state);
        }
        return state;
    }

    /** {@link #setNext} with what {@code change} makes of the current state, or of the initial one. */
    public S transform(Supplier<S> initial, UnaryOperator<S> change) {
        return transform(initial, change, false);
    }

    /** @param persistOnAck as for {@link #setNext(Object, boolean)} */
    public S transform(Supplier<S> initial, UnaryOperator<S> change, boolean persistOnAck) {
        S current = getCurrent();
        return setNext(change.apply(current == null ? initial.get() : current), persistOnAck);
    }

    /** The message has failed: it leads to nothing. */
    public void forget() {
        synchronized (partition) {
            if (next != null) {
                next = null;
                partition.setLatest(before);
            }
        }
    }

    public boolean isDone() {
        return isDone;
    }

    public void done() {
        isDone = true;
    }

    /** Whether somebody waits for this to be kept. */
    public boolean persists() {
        return persists;
    }
}
