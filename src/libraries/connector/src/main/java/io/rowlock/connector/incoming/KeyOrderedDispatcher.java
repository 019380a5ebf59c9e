package io.rowlock.connector.incoming;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.Subscriptions;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Emits records with the same ordering key one at a time, and records with different keys concurrently. The number of
 * queued records is bounded, so a stuck key stalls the other keys only when the queue is full.
 *
 * @param <T> the record type
 * @param <M> the message type
 */
final class KeyOrderedDispatcher<T, M> {

    interface MessageFactory<T, M> {
        /**
         * Creates a record's message, or null to skip it.
         *
         * @param behind the queued records of the same key. It is valid only during the call
         * @param onProcessed must be called, on any thread, when processing ends. It takes the number of finished records, which is 0 to
         *     emit the record again, and more than 1 if the first ones behind it are finished too
         */
        Uni<@Nullable M> create(T record, Collection<T> behind, IntConsumer onProcessed);
    }

    /** The next record of a key that has no record in process. */
    private record Ready<T>(Object key, T record) {}

    private final Function<T, Object> keyOf;
    private final MessageFactory<T, M> factory;
    private final int maxConcurrency;
    private final int maxQueued;
    private final Executor loop;

    /**
     * @param maxConcurrency the maximum number of keys with a record in process
     * @param maxQueued no more records are requested while this many are queued
     * @param loop a serial executor, on which the lists of records must arrive
     */
    KeyOrderedDispatcher(
            Function<T, Object> keyOf, MessageFactory<T, M> factory, int maxConcurrency, int maxQueued, Executor loop) {
        this.keyOf = keyOf;
        this.factory = factory;
        this.maxConcurrency = maxConcurrency;
        this.maxQueued = maxQueued;
        this.loop = loop;
    }

    Multi<M> dispatch(Multi<List<T>> records) {
        return Multi.createFrom().publisher(subscriber -> {
            Dispatch dispatch = new Dispatch(subscriber);
            subscriber.onSubscribe(dispatch);
            records.subscribe().withSubscriber(dispatch);
        });
    }

    /** The state of one subscription. Confined to the loop; signals from other threads are passed to it. */
    private final class Dispatch implements MultiSubscriber<List<T>>, Flow.Subscription {

        private final Flow.Subscriber<? super M> downstream;
        /** The records of each key that wait behind the one that is ready or in process. */
        private final Map<Object, Deque<T>> queues = new HashMap<>();
        /** The records that can be emitted now. */
        private final Deque<Ready<T>> ready = new ArrayDeque<>();

        private Flow.@Nullable Subscription upstream;
        private long demand;
        private int queued;
        private int inProcess;
        private boolean isRequested;

        Dispatch(Flow.Subscriber<? super M> downstream) {
            this.downstream = downstream;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            loop.execute(() -> {
                upstream = subscription;
                drain();
            });
        }

        @Override
        public void request(long count) {
            loop.execute(() -> {
                demand = Subscriptions.add(demand, count);
                drain();
            });
        }

        @Override
        public void cancel() {
            loop.execute(() -> {
                demand = 0;
                if (upstream != null) {
                    upstream.cancel();
                }
            });
        }

        @Override
        public void onItem(List<T> records) {
            isRequested = false;
            queued += records.size();
            for (T record : records) {
                Object key = keyOf.apply(record);
                Deque<T> queue = queues.get(key);
                if (queue == null) {
                    queues.put(key, new ArrayDeque<>(0));
                    ready.add(new Ready<>(key, record));
                } else {
                    queue.add(record);
                }
            }
            drain();
        }

        private void drain() {
            while (demand > 0 && inProcess < maxConcurrency && !ready.isEmpty()) {
                demand--;
                queued--;
                inProcess++;
                emit(ready.remove());
            }
            if (demand > 0 && !isRequested && queued < maxQueued && upstream != null) {
                isRequested = true;
                upstream.request(1);
            }
        }

        private void emit(Ready<T> head) {
            AtomicBoolean isDone = new AtomicBoolean();
            IntConsumer onDone = finished -> {
                if (isDone.compareAndSet(false, true)) {
                    loop.execute(() -> onProcessed(head, finished));
                }
            };
            factory.create(head.record(), Objects.requireNonNull(queues.get(head.key())), onDone)
                    .subscribe()
                    .with(
                            message -> {
                                if (message == null) {
                                    demand++;
                                    onDone.accept(1);
                                } else {
                                    downstream.onNext(message);
                                }
                            },
                            downstream::onError);
        }

        private void onProcessed(Ready<T> head, int finished) {
            inProcess--;
            Deque<T> queue = Objects.requireNonNull(queues.get(head.key()));
            queue.addFirst(head.record());
            queued += 1 - finished;
            for (int i = 0; i < finished; i++) {
                queue.remove();
            }
            if (queue.isEmpty()) {
                queues.remove(head.key());
            } else {
                ready.add(new Ready<>(head.key(), queue.remove()));
            }
            drain();
        }

        @Override
        public void onFailure(Throwable failure) {
            downstream.onError(failure);
        }

        @Override
        public void onCompletion() {
            downstream.onComplete();
        }
    }
}
