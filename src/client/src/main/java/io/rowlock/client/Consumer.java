package io.rowlock.client;

import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.consumer.AssignmentReconciler;
import io.rowlock.client.internal.consumer.ConsumerLoop;
import io.rowlock.client.internal.consumer.RecordQueue;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads records. A slow subscriber slows nothing but itself. Everything comes on the client's event loop, which must not be held up;
 * what a subscriber asks for while it gets a record takes effect before the next one. Thread-safe, never blocks.
 */
public final class Consumer {

    private final ConsumerLoop consumerLoop;
    private final AtomicBoolean subscribed = new AtomicBoolean();

    Consumer(
            ConsumerConfig config,
            Subscription subscription,
            RebalanceListener listener,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop) {
        AssignmentReconciler.Listener telling = new AssignmentReconciler.Listener() {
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
        this.consumerLoop = new ConsumerLoop(config, subscription, telling, client, cluster, loop);
    }

    /**
     * The records, in order within each partition. Only what the subscriber asks for makes the consumer fetch, and what is fetched and
     * not delivered is bounded by {@link FetchConfig#bufferBytes}. May be subscribed to once, in this form or as {@link #batches}.
     * Cancelling ends the fetching; the partitions stay assigned until the consumer is closed. Completes once it is.
     *
     * <p>Fails, once and for good, only with what no further attempt mends: {@link RefusedException}, {@link NoOffsetException}, {@link
     * CorruptRecordException}. Then the consumer closes itself.
     */
    public Multi<IncomingRecord> records() {
        return stream(RecordQueue::poll);
    }

    /**
     * The same as lists of the records that are there when one is asked for: between one and {@code recordsMax}, maybe of several
     * partitions.
     */
    public Multi<List<IncomingRecord>> batches(int recordsMax) {
        if (recordsMax < 1) {
            throw new IllegalArgumentException("a batch has at least one record, not " + recordsMax);
        }
        return stream(queue -> queue.poll(recordsMax));
    }

    private <T> Multi<T> stream(Function<RecordQueue, @Nullable T> next) {
        return Multi.createFrom().deferred(() -> {
            if (!subscribed.compareAndSet(false, true)) {
                return Multi.createFrom()
                        .failure(new IllegalStateException("a consumer's records can be subscribed to once"));
            }
            return Multi.createFrom().publisher(subscriber -> consumerLoop.subscribe(subscriber, next));
        });
    }

    /**
     * Commits for the group. Later commits never come to be undone by earlier ones. Tried again while the coordinator moves, the group
     * rebalances or a connection is lost. Fails with {@link NotAssignedException} if this consumer has not all of the partitions, or
     * lost one since it was asked; with {@link RefusedException}; or with {@link TimedOutException} after {@link
     * ConsumerConfig#apiTimeout}, when it may have been committed or not.
     *
     * @throws IllegalStateException by the {@link Uni}, for a consumer without a group
     */
    public Uni<Void> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> copy = Map.copyOf(offsets);
        return Uni.createFrom().completionStage(() -> consumerLoop.call(() -> consumerLoop.commit(copy)));
    }

    /** What the group has committed; partitions for which that is nothing are missing. Fails as {@link #commit} does. */
    public Uni<Map<TopicPartition, OffsetAndMetadata>> committed(Set<TopicPartition> partitions) {
        Set<TopicPartition> copy = Set.copyOf(partitions);
        return Uni.createFrom().completionStage(() -> consumerLoop.call(() -> consumerLoop.committed(copy)));
    }

    /** Offset of the next record to be delivered, for each assigned partition whose start is known already. */
    public Uni<Map<TopicPartition, Long>> positions() {
        return Uni.createFrom()
                .completionStage(() -> consumerLoop.call(() -> CompletableFuture.completedFuture(
                        consumerLoop.assignment().positions())));
    }

    /**
     * Delivers nothing of these partitions until they are resumed or revoked. Those that are not assigned are ignored, here and in the
     * following methods.
     */
    public void pause(Collection<TopicPartition> partitions) {
        List<TopicPartition> some = List.copyOf(partitions);
        consumerLoop.run(() -> consumerLoop.pause(some));
    }

    public void resume(Collection<TopicPartition> partitions) {
        List<TopicPartition> some = List.copyOf(partitions);
        consumerLoop.run(() -> consumerLoop.resume(some));
    }

    /** Goes on there; what was fetched is dropped. */
    public void seek(TopicPartition partition, StartOffset where) {
        consumerLoop.run(() -> consumerLoop.seek(partition, where));
    }

    /** The partitions that this consumer has now; never changes. */
    public Set<TopicPartition> assignment() {
        return consumerLoop.assignment().ids();
    }

    /** Those of them that are paused; never changes. */
    public Set<TopicPartition> paused() {
        return consumerLoop.assignment().paused();
    }

    /**
     * Delivers nothing more, gives up all partitions ({@link RebalanceListener#revoked}), leaves the group, and completes the records.
     * Ends after {@code limit} at the latest. Closing again waits for the same. A static member ({@link GroupConfig#instanceId}) does
     * not leave: its place is kept until its session times out.
     */
    public Uni<Void> close(Duration limit) {
        return Uni.createFrom().completionStage(() -> consumerLoop.call(() -> consumerLoop.close(limit)));
    }
}
