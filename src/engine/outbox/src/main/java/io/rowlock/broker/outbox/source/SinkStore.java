package io.rowlock.broker.outbox.source;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The sinks of a source. One thread makes one call at a time, and calls may block. Each call is atomic. A failed call may still take
 * effect, even later.
 */
public interface SinkStore {

    CompletionStage<List<Sink>> load();

    /** Returns up to {@code limit} parked records whose retry is due, by their ids. No two have the same partition and offset. */
    CompletionStage<Map<Long, SinkRecord>> dueRetries(Sink sink, int limit);

    /**
     * Applies the changes, and replaces the sink's token.
     *
     * @return the number of records that the database has parked itself; empty, with nothing changed, if the stored token differs
     */
    CompletionStage<OptionalInt> write(Sink sink, long nextToken, SinkChanges changes);

    /** Stores the problem that operators see, or removes it. */
    CompletionStage<Void> report(Sink sink, @Nullable String problem);

    /**
     * Raises the end offsets of existing positions, so that the lag grows while writes fail. Changes nothing if the stored token differs.
     *
     * @param ends by partition index
     */
    CompletionStage<Void> reportEnds(Sink sink, Map<Integer, Long> ends);

    /** Closes the connection that the store keeps between calls, if it has one. The next call opens another. */
    default void disconnect() {}

    /** See {@link OutboxSource#reconnect}. */
    default void reconnect() {}
}
