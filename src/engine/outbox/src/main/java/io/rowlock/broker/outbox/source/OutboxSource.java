package io.rowlock.broker.outbox.source;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A database with an outbox. The relay makes one call at a time, on a thread that serves only this source, so calls may block.
 * Each call is atomic. A failed call may still take effect, even later.
 *
 * <p>Rows are in the main queue until the relay holds them in the lane of a partition, or in a waiting lane, whose index is -1.
 */
public interface OutboxSource {
    /** The name of the source in the cluster's own database. */
    String CLUSTER = "cluster";

    /** The limit of {@link OutboxRow#memoryBytes} for all parts of a read. */
    long READ_MEMORY_MAX = 16L << 20;

    /** The relay reads no more rows while its unconfirmed batches need more heap than this. */
    long PENDING_MEMORY_MAX = 64L << 20;

    /** The settings of a published table's topic. It keeps each key's last record, and has room for the largest row of an outbox. */
    Map<String, String> PUBLISHED_TOPIC_CONFIGS =
            Map.of("cleanup.policy", "compact", "max.message.bytes", Integer.toString((8 << 20) + 1024));

    /** Says why a table is not published to a topic with a limited retention, and what to do. */
    static String expiryProblem(String topic) {
        return "Retention would delete the rows that do not change from the topic " + topic
                + ". Run rowlock topic alter " + topic + " --config cleanup.policy=compact, or set its"
                + " retention.ms and retention.bytes to -1 to keep every change";
    }

    /**
     * The work that earlier relays left.
     *
     * @param lanes the lanes that have rows
     */
    record Unfinished(List<StoredBatch> batches, List<PartitionId> lanes) {}

    /**
     * The state of the outbox, for metrics.
     *
     * @param rows the rows that are neither confirmed nor parked. The source may stop counting at a limit
     * @param age the age of the oldest of them
     * @param exposedFunctions the names of the functions that any role may call although they need a grant, or empty
     */
    record Backlog(long rows, Duration age, long parkedRows, String exposedFunctions) {
        public static final Backlog NONE = new Backlog(0, Duration.ZERO, 0, "");
    }

    /**
     * The result of {@link #poll}.
     *
     * @param hasRows false if a read would certainly find nothing in the main queue
     * @param untilDue the time until the next scheduled record is due, or null if none is due within 1 s
     */
    record Poll(boolean hasRows, @Nullable Duration untilDue, boolean hasSinks) {}

    /**
     * The result of {@link #readOthers}.
     *
     * @param endId the search of the main queue has ended before this id, and continues at the next call
     */
    record Others(List<OutboxRow> rows, long endId) {}

    /** Takes the lease and sets the token, unless another node's lease is still valid. Returns whether it did. */
    CompletionStage<Boolean> claim(String clusterId, int nodeId, long token, Duration lease);

    /** @param mayHavePredecessor false if the claim must fail for a copied server that has the rows of another cluster */
    default CompletionStage<Boolean> claim(
            String clusterId, int nodeId, long token, Duration lease, boolean mayHavePredecessor) {
        return claim(clusterId, nodeId, token, lease);
    }

    CompletionStage<Unfinished> unfinished();

    /** Moves due records into the main queue, in the order of their due times. It stops after the one that reaches a limit. */
    CompletionStage<Poll> poll(int rowsMax, int bytesMax);

    /**
     * Also leaves each record of an intake whose cancellation may be unread, if the source's SQL can do that.
     *
     * @param intakeLags by sink id, the time since which an intake's records may be unread. A missing intake may have unread records of any age
     */
    default CompletionStage<Poll> poll(int rowsMax, int bytesMax, Map<Long, Duration> intakeLags) {
        return poll(rowsMax, bytesMax);
    }

    /**
     * Returns the first rows of each lane and then of the main queue, each in id order. Each of these parts ends with the row that
     * reaches one of the limits. The whole result ends with the row that reaches {@link #READ_MEMORY_MAX}.
     */
    CompletionStage<List<OutboxRow>> read(List<PartitionId> lanes, int rowsMax, int bytesMax);

    /** Like {@link #read}, without the main queue's rows of these topics. Call it only after a read. */
    CompletionStage<Others> readOthers(List<PartitionId> lanes, Set<String> topics, int rowsMax, int bytesMax);

    /**
     * Applies the changes, renews the lease and increments the token. New batches are durable when it completes.
     *
     * @return false, with nothing changed, if the token differs or the database may have lost data since the claim
     */
    CompletionStage<Boolean> write(long token, Duration lease, OutboxChanges changes);

    /** The relay calls it before its first poll, and then regularly. */
    CompletionStage<Backlog> backlog();

    /** The next positions in the order of their keys. Empty at the end, and for the cluster's own database, whose positions a restore sets. */
    CompletionStage<List<ConsumerPosition>> positionsAfter(@Nullable ConsumerPosition last);

    /** Finds the consumers of topics that are about to be deleted. It may be called between any two other calls, also without the lease. */
    CompletionStage<TopicConsumers> consumersOf(Set<String> topics);

    /**
     * Reads the progress of these topics' sinks, and of their positions in an attached database. It may be called like {@link #consumersOf}.
     *
     * @param name of this source
     */
    CompletionStage<List<ConsumerProgress>> progress(String name, List<TopicInfo> topics);

    /** Stores what {@code rowlock.rewind} must know about deleted records. It may be called like {@link #consumersOf}. */
    default CompletionStage<Void> storeLogStarts(String clusterId, List<LogStart> starts) {
        return CompletableFuture.completedFuture(null);
    }

    /** Returns those of the topics for which a published table has rows in the outbox. It may be called like {@link #consumersOf}, and completes on the calling thread. */
    default CompletionStage<Set<String>> publishedTopics(Set<String> topics) {
        return CompletableFuture.completedFuture(Set.of());
    }

    /** Sets each position to an offset, unless it has changed since it was read. */
    CompletionStage<Void> resetPositions(Map<ConsumerPosition, Long> offsets);

    /** The relay calls it between the calls of this source. */
    ParkedStore parked();

    /** The sinks of the same database. Another thread uses them. */
    SinkStore sinks();

    /** Checks the connection that the source keeps between calls, if it has one. Closes it if the server is shutting down. */
    default void reconnect() {}

    /** Whether {@link #awaitWakeUp} can be called. That needs a poll on the current connection. */
    default boolean isListening() {
        return false;
    }

    /** Blocks until an application announces a commit, or for that time. Returns whether the relay should poll. */
    default boolean awaitWakeUp(Duration limit) {
        return false;
    }

    /** Fails the current call and all later ones, also those of {@link #sinks}. Any thread. */
    void close();
}
