package io.rowlock.connector.incoming;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.Subscriptions;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Has what belongs together processed one after the other, and the rest beside it: each record has a lane, and comes when the one before it
 * there is over. What waits is bounded, so that one lane which never goes on stops all others in the end, but not before.
 *
 * @param <T> what comes, in lists
 * @param <M> what is made of it when its turn comes
 */
final class KeyOrderedDispatcher<T, M> {

    /** What to do with a record, and what to run when that is over, in any thread; null for nothing, which is over at once. */
    interface MessageFactory<T, M> extends BiFunction<T, Runnable, Uni<@Nullable M>> {}

    /** A record that is the first of its lane. */
    private record Ready<T>(Object key, T record) {}

    private final Function<T, Object> keyOf;
    private final MessageFactory<T, M> factory;
    private final int maxConcurrency;
    private final int maxQueued;
    private final Executor loop;

    /**
     * @param lanesMax how many lanes may have something in process
     * @param waitingMax how many records may wait when further ones are asked for
     * @param loop runs one thing after the other; lists have to come there
     */
    KeyOrderedDispatcher(
            Function<T, Object> laneOf, MessageFactory<T, M> maker, int lanesMax, int waitingMax, Executor loop) {
        this.keyOf = laneOf;
        this.factory = maker;
        this.maxConcurrency = lanesMax;
        this.maxQueued = waitingMax;
        this.loop = loop;
    }

    Multi<M> dispatch(Multi<List<T>> records) {
        return Multi.createFrom().publisher(subscriber -> {
            Dispatch traffic = new Dispatch(subscriber);
            subscriber.onSubscribe(traffic);
            records.subscribe().withSubscriber(traffic);
        });
    }

    /** Confined to the loop but for what comes from outside. */
    private final class Dispatch implements MultiSubscriber<List<T>>, Flow.Subscription {

        private final Flow.Subscriber<? super M> downstream;
        /** What waits behind the one that is in process, or is next. */
        private final Map<Object, Deque<T>> queues = new HashMap<>();
        /** The next one of each lane where nothing is in process. */
        private final Deque<Ready<T>> ready = new ArrayDeque<>();

        private Flow.@Nullable Subscription upstream;
        private long demand;
        private int queued;
        private int inProcess;
        private boolean isRequested;

        Dispatch(Flow.Subscriber<? super M> to) {
            this.downstream = to;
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
                Object lane = keyOf.apply(record);
                Deque<T> behind = queues.get(lane);
                if (behind == null) {
                    queues.put(lane, new ArrayDeque<>(0));
                    ready.add(new Ready<>(lane, record));
                } else {
                    behind.add(record);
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

        private void emit(Ready<T> turn) {
            AtomicBoolean isOver = new AtomicBoolean();
            Runnable over = () -> {
                if (isOver.compareAndSet(false, true)) {
                    loop.execute(() -> onProcessed(turn.key()));
                }
            };
            factory.apply(turn.record(), over)
                    .subscribe()
                    .with(
                            made -> {
                                if (made == null) {
                                    demand++;
                                    over.run();
                                } else {
                                    downstream.onNext(made);
                                }
                            },
                            downstream::onError);
        }

        private void onProcessed(Object lane) {
            inProcess--;
            Deque<T> behind = Objects.requireNonNull(queues.get(lane));
            if (behind.isEmpty()) {
                queues.remove(lane);
            } else {
                ready.add(new Ready<>(lane, behind.remove()));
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
