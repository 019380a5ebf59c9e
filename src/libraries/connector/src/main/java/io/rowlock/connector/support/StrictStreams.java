package io.rowlock.connector.support;

import io.smallrye.mutiny.Multi;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;

/** Adds the checks of arguments that Reactive Streams requires. */
public final class StrictStreams {

    private StrictStreams() {}

    /** Rejects a null subscriber. Mutiny does that for its own operators, but not for a foreign publisher. */
    public static <T> Multi<T> publisher(Flow.Publisher<T> publisher) {
        return Multi.createFrom().deferred(() -> Multi.createFrom().publisher(publisher));
    }

    /** Rejects null and a second subscription, which SmallRye's subscribers accept. */
    public static <T> Flow.Subscriber<T> subscriber(Flow.Subscriber<T> subscriber) {
        AtomicBoolean isSubscribed = new AtomicBoolean();
        return new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                Objects.requireNonNull(subscription, "subscription");
                if (isSubscribed.getAndSet(true)) {
                    subscription.cancel();
                } else {
                    subscriber.onSubscribe(subscription);
                }
            }

            @Override
            public void onNext(T item) {
                subscriber.onNext(Objects.requireNonNull(item, "item"));
            }

            @Override
            public void onError(Throwable failure) {
                subscriber.onError(Objects.requireNonNull(failure, "failure"));
            }

            @Override
            public void onComplete() {
                subscriber.onComplete();
            }
        };
    }
}
