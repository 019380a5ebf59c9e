package io.rowlock.client.internal.consumer;

import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Hands a subscriber what it asked for. Confined but for the methods of {@link Flow.Subscription}. */
final class RecordSubscription<T> implements Flow.Subscription {

    /** Others have their turn on the loop after so many. */
    private static final int ITEMS_PER_RUN_MAX = 1_000;

    /** Where items come from. */
    interface Source<T> {
        /** Null if there is none now. */
        @Nullable
        T next();
    }

    private final Flow.Subscriber<? super T> subscriber;
    private final Source<T> source;
    private final Runnable wake;
    private final AtomicLong requested = new AtomicLong();
    private volatile boolean done;
    private @Nullable IllegalArgumentException badRequest;

    /** @param wake any thread; has somebody call {@link #deliver} */
    RecordSubscription(Flow.Subscriber<? super T> subscriber, Source<T> source, Runnable wake) {
        this.subscriber = subscriber;
        this.source = source;
        this.wake = wake;
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            badRequest = new IllegalArgumentException("a subscriber asked for " + count + " records");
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
        done = true;
    }

    /** Whether the subscriber waits for something. */
    boolean hasDemand() {
        return !done && requested.get() > 0;
    }

    /** Returns whether there may be more to deliver at once. */
    boolean deliver() {
        if (badRequest != null) {
            fail(badRequest);
        }
        for (int i = 0; i < ITEMS_PER_RUN_MAX; i++) {
            T item = hasDemand() ? source.next() : null;
            if (item == null) {
                return false;
            }
            if (requested.get() != Long.MAX_VALUE) {
                requested.decrementAndGet();
            }
            subscriber.onNext(item);
        }
        return true;
    }

    /** There will be no more. */
    void complete() {
        if (!done) {
            done = true;
            subscriber.onComplete();
        }
    }

    void fail(Throwable failure) {
        if (!done) {
            done = true;
            subscriber.onError(failure);
        }
    }
}
