package io.rowlock.client;

import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.consumer.AssignmentReconciler;
import io.rowlock.client.internal.consumer.ConsumerLoop;
import io.rowlock.client.internal.consumer.RecordQueue;
import io.rowlock.client.internal.consumer.RecordSubscription;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads records as a reactive stream with backpressure. A slow subscriber does not affect other consumers or the
 * group's heartbeats.
 *
 * <p>Records and results arrive on the client's event loop, which must not be blocked. A pause or seek that the
 * subscriber calls while it handles a record takes effect before the next record. Thread-safe and non-blocking.
 */
public final class Consumer {

    private final ConsumerLoop consumerLoop;
    private final AtomicBoolean subscribed = new AtomicBoolean();

    Consumer(
            ConsumerConfig config,
            Subscription subscription,
            RebalanceListener listener,
            GroupProtocol protocol,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop) {
        AssignmentReconciler.Listener adapter = new AssignmentReconciler.Listener() {
            @Override
            public Uni<Void> assigned(Set<TopicPartition> partitions) {
                return listener.assigned(Consumer.this, partitions);
            }

            @Override
            public Uni<Void> revoked(Set<TopicPartition> partitions) {
                return listener.revoked(Consumer.this, partitions);
            }

            @Override
            public Uni<Void> lost(Set<TopicPartition> partitions) {
                return listener.lost(Consumer.this, partitions);
            }
        };
        this.consumerLoop = new ConsumerLoop(config, subscription, protocol, adapter, client, cluster, loop);
    }

    /**
     * Returns the stream of records, in order within each partition.
     *
     * <p>The consumer fetches only while the subscriber has demand, and {@link FetchConfig#bufferBytes} limits the
     * prefetched data. A consumer allows one subscription, either to this stream or to {@link #batches}. Cancelling it
     * stops the fetching, but the partitions stay assigned until the consumer is closed. The stream completes when the
     * consumer is closed.
     *
     * <p>The stream fails only with errors that a retry cannot fix: {@link RefusedException}, {@link NoOffsetException}
     * or {@link CorruptRecordException}. The consumer then closes itself.
     */
    public Multi<IncomingRecord> records() {
        return stream(RecordQueue::poll);
    }

    /**
     * Like {@link #records}, but emits lists of the records that are available at each request. A list has 1 to
     * {@code recordsMax} records, ends once they have 8 MiB, and may mix partitions.
     */
    public Multi<List<IncomingRecord>> batches(int recordsMax) {
        if (recordsMax < 1) {
            throw new IllegalArgumentException("recordsMax must be at least 1, not " + recordsMax);
        }
        return stream(queue -> queue.poll(recordsMax));
    }

    private <T> Multi<T> stream(Function<RecordQueue, @Nullable T> next) {
        return RecordSubscription.once(subscribed, subscriber -> consumerLoop.subscribe(subscriber, next));
    }

    /**
     * Commits offsets for the group. An earlier commit never overwrites a later one. The commit is retried while the
     * coordinator moves, the group rebalances or a connection is lost.
     *
     * <p>The returned {@link Uni} fails with:
     *
     * <ul>
     *   <li>{@link NotAssignedException} if a partition is not assigned to this consumer, or was lost after the call;
     *   <li>{@link RefusedException} if the coordinator rejects the commit;
     *   <li>{@link TimedOutException} after {@link ConsumerConfig#apiTimeout}, in which case the offsets may have been
     *       committed;
     *   <li>{@link IllegalStateException} if the consumer has no group.
     * </ul>
     */
    public Uni<Void> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> copy = Map.copyOf(offsets);
        return Uni.createFrom().completionStage(() -> consumerLoop.call(() -> consumerLoop.commit(copy)));
    }

    /** Fetches the group's committed offsets. Partitions without one are left out. Fails like {@link #commit}. */
    public Uni<Map<TopicPartition, OffsetAndMetadata>> committed(Set<TopicPartition> partitions) {
        Set<TopicPartition> copy = Set.copyOf(partitions);
        return Uni.createFrom().completionStage(() -> consumerLoop.call(() -> consumerLoop.committed(copy)));
    }

    /**
     * Looks up the offsets at which {@link ConsumerConfig#autoOffsetReset} would start these partitions. The result is empty for
     * {@link OffsetReset#NONE}.
     */
    public Uni<Map<TopicPartition, Long>> resetOffsets(Set<TopicPartition> partitions) {
        Set<TopicPartition> copy = Set.copyOf(partitions);
        return Uni.createFrom().completionStage(() -> consumerLoop.call(() -> consumerLoop.resetOffsets(copy)));
    }

    /** Returns the offset of the next record to deliver, for each assigned partition whose position is known. */
    public Uni<Map<TopicPartition, Long>> positions() {
        return Uni.createFrom()
                .completionStage(() -> consumerLoop.call(() -> CompletableFuture.completedFuture(
                        consumerLoop.assignment().positions())));
    }

    /**
     * Stops delivering records of these partitions until they are resumed or revoked. Unassigned partitions are
     * ignored.
     */
    public void pause(Collection<TopicPartition> partitions) {
        List<TopicPartition> some = List.copyOf(partitions);
        consumerLoop.run(() -> consumerLoop.pause(some));
    }

    /** Resumes delivery of paused partitions. Unassigned partitions are ignored. */
    public void resume(Collection<TopicPartition> partitions) {
        List<TopicPartition> some = List.copyOf(partitions);
        consumerLoop.run(() -> consumerLoop.resume(some));
    }

    /**
     * Continues a partition at {@code where}, and discards its prefetched records. An unassigned partition is ignored.
     */
    public void seek(TopicPartition partition, StartOffset where) {
        consumerLoop.run(() -> consumerLoop.seek(partition, where));
    }

    /**
     * Continues all assigned partitions at their committed offsets, for example after an aborted transaction. Discards the
     * prefetched records, and waits for offsets that are pending in a transaction. See {@link StartOffset#committed}.
     *
     * @return completes when no record from the old positions is delivered any more
     */
    public Uni<Void> seekToCommitted() {
        return Uni.createFrom()
                .completionStage(() -> consumerLoop.call(() -> {
                    assignment().forEach(partition -> consumerLoop.seek(partition, StartOffset.committedAgain()));
                    return CompletableFuture.completedFuture(null);
                }));
    }

    /**
     * Returns the consumer's identity for {@link Transaction#sendOffsets}. Call it when the records are delivered, so that the
     * coordinator rejects their offsets after any later rebalance.
     *
     * @throws IllegalStateException if the consumer has no group, or has never joined it
     */
    public GroupMetadata groupMetadata() {
        return consumerLoop.groupMetadata();
    }

    /**
     * Reads from replicas in this rack, like Kafka's {@code client.rack}. The brokers need a {@code replica.selector.class}. The consumer
     * reads from the leader while the rack has no working replica.
     */
    public void preferRack(String rack) {
        Objects.requireNonNull(rack, "rack");
        consumerLoop.run(() -> consumerLoop.setRack(rack));
    }

    /**
     * Makes {@link OffsetReset#LATEST} apply only to the group's first start in a topic. Call it before you subscribe.
     *
     * <ul>
     *   <li>If the records at its offset are deleted, the consumer continues at the log start offset.
     *   <li>A first start that is committed includes the records that were written since this call.
     *   <li>Commits without metadata get a mark, for which Rowlock keeps them for a year, and across a re-creation of the topic.
     *       A group whose id contains a UUID is taken for a temporary one, and gets no mark.
     * </ul>
     *
     * @throws IllegalStateException if the consumer has no group
     */
    public void keepBacklog() {
        consumerLoop.keepBacklog();
    }

    /** Describes each open transaction that has held back the records of an assigned partition for at least 10 s. */
    public List<String> awaitedTransactions() {
        return consumerLoop.awaitedTransactions();
    }

    /**
     * Tells the cluster that the partition waits for a record whose processing keeps failing. The console and {@code rowlock group describe}
     * show the exception to users who may read the topic. Call it at least every 10 s while that lasts. It does nothing without a
     * group, or with Apache Kafka.
     */
    public void reportFailure(TopicPartition partition, long offset, Instant since, Throwable cause) {
        String text = cause.toString();
        consumerLoop.run(() -> consumerLoop.reportFailure(partition, offset, since, text));
    }

    /** Returns an immutable snapshot of the assigned partitions. */
    public Set<TopicPartition> assignment() {
        return consumerLoop.assignment().ids();
    }

    /** Returns an immutable snapshot of the paused partitions. */
    public Set<TopicPartition> paused() {
        return consumerLoop.assignment().paused();
    }

    /**
     * Stops delivery, revokes all partitions ({@link RebalanceListener#revoked}), leaves the group and completes the
     * record stream.
     *
     * <p>Completes after {@code limit} at the latest. A second call waits for the first. A static member
     * ({@link GroupConfig#instanceId}) does not leave the group: it keeps its partitions until its session times out.
     */
    public Uni<Void> close(Duration limit) {
        return Uni.createFrom().completionStage(() -> consumerLoop.call(() -> consumerLoop.close(limit)));
    }
}
