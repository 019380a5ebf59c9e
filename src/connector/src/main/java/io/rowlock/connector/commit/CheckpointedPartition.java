package io.rowlock.connector.commit;

import io.rowlock.client.TopicPartition;
import io.rowlock.connector.CheckpointMetadata;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How far the application is in one partition, and with which state. Thread-safe. */
public final class CheckpointedPartition<S> {

    /**
     * All records before {@code offset} are done, and led to {@code state}.
     *
     * @param state null if no message has said any yet
     */
    record Snapshot<S>(long offset, @Nullable S state) {}

    private final TopicPartition id;
    /** By offset, from the first that is not done. */
    private final NavigableMap<Long, CheckpointMetadata<S>> delivered = new TreeMap<>();

    private @Nullable S latest;
    private @Nullable Snapshot<S> completed;
    private @Nullable Snapshot<S> saved;

    /** @param begin what was saved last; null if nothing was */
    CheckpointedPartition(TopicPartition id, @Nullable Snapshot<S> begin) {
        this.id = id;
        completed = begin;
        saved = begin;
        latest = begin == null ? null : begin.state();
    }

    public TopicPartition id() {
        return id;
    }

    /** What the next message begins with. */
    public synchronized @Nullable S latest() {
        return latest;
    }

    public synchronized void setLatest(@Nullable S state) {
        latest = state;
    }

    synchronized CheckpointMetadata<S> deliver(long offset) {
        CheckpointMetadata<S> metadata = new CheckpointMetadata<>(this, offset);
        delivered.put(offset, metadata);
        return metadata;
    }

    /** What the application has made of a record does not count; it is {@link #complete} nevertheless. */
    synchronized void discardState(long offset) {
        CheckpointMetadata<S> record = delivered.get(offset);
        if (record != null) {
            record.forget();
        }
    }

    /** Returns whether somebody waits for this to be saved. */
    synchronized boolean complete(long offset) {
        CheckpointMetadata<S> record = delivered.get(offset);
        if (record == null) {
            return false;
        }
        record.done();
        while (!delivered.isEmpty() && delivered.firstEntry().getValue().isDone()) {
            CheckpointMetadata<S> first = delivered.pollFirstEntry().getValue();
            S next = first.getNext();
            completed = new Snapshot<>(
                    first.getRecordOffset() + 1, next != null || completed == null ? next : completed.state());
        }
        return record.persists();
    }

    /** Null if all is saved. */
    synchronized @Nullable Snapshot<S> unsavedSnapshot() {
        return Objects.equals(completed, saved) ? null : completed;
    }

    synchronized void saved(Snapshot<S> what) {
        saved = what;
    }
}
