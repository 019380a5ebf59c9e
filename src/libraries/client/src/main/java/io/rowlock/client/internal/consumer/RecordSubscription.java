package io.rowlock.client.internal.consumer;

import io.smallrye.mutiny.Multi;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Delivers items to a subscriber according to its demand. Confined to the client's event loop, except for the methods
 * of {@link Flow.Subscription}.
 */
public final class RecordSubscription<T> implements Flow.Subscription {

    /** Yields the event loop to other tasks after this many items. */
    private static final int ITEMS_PER_RUN_MAX = 1_000;

    /** Supplies the items. */
    public interface Source<T> {
        /** Returns null if no item is available. */
        @Nullable
        T next();
    }

    private final Source<T> source;
    private final Runnable wake;
    private final AtomicLong requested = new AtomicLong();

    /** Null once the stream has ended or is cancelled. */
    private volatile Flow.@Nullable Subscriber<? super T> subscriber;

    private @Nullable IllegalArgumentException badRequest;

    /** @param wake schedules a call of {@link #deliver}; may run on any thread */
    public RecordSubscription(Flow.Subscriber<? super T> subscriber, Source<T> source, Runnable wake) {
        this.subscriber = subscriber;
        this.source = source;
        this.wake = wake;
    }

    /** Returns a stream that fails for every subscriber but the first. */
    public static <T> Multi<T> once(AtomicBoolean subscribed, Flow.Publisher<T> publisher) {
        return Multi.createFrom()
                .deferred(() -> subscribed.compareAndSet(false, true)
                        ? Multi.createFrom().publisher(publisher)
                        : Multi.createFrom()
                                .failure(new IllegalStateException(
                                        "a consumer allows only one subscription: create another consumer")));
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            badRequest = new IllegalArgumentException("a subscriber must request at least 1 record, not " + count);
            wake.run();
        } else if (requested.getAndAccumulate(count, RecordSubscription::sum) == 0) {
            wake.run();
        }
    }

    private static long sum(long before, long count) {
        return before + count < 0 ? Long.MAX_VALUE : before + count;
    }

    @Override
    public void cancel() {
        subscriber = null;
        wake.run();
    }

    /** Returns whether the stream has ended, or the subscriber has cancelled it. */
    public boolean isDone() {
        return subscriber == null;
    }

    /** Returns the number of items that are requested and not delivered. */
    public long demand() {
        return isDone() ? 0 : requested.get();
    }

    boolean hasDemand() {
        return demand() > 0;
    }

    /** Delivers available items. Returns whether more may be available right away. */
    public boolean deliver() {
        if (badRequest != null) {
            fail(badRequest);
        }
        for (int i = 0; i < ITEMS_PER_RUN_MAX; i++) {
            Flow.Subscriber<? super T> to = subscriber;
            T item = hasDemand() ? source.next() : null;
            if (to == null || item == null) {
                return false;
            }
            if (requested.get() != Long.MAX_VALUE) {
                requested.decrementAndGet();
            }
            to.onNext(item);
        }
        return true;
    }

    public void complete() {
        Flow.Subscriber<? super T> to = subscriber;
        subscriber = null;
        if (to != null) {
            to.onComplete();
        }
    }

    public void fail(Throwable failure) {
        Flow.Subscriber<? super T> to = subscriber;
        subscriber = null;
        if (to != null) {
            to.onError(failure);
        }
    }
}
