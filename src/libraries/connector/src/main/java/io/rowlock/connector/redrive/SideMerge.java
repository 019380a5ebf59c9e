package io.rowlock.connector.redrive;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Inserts occasional items into a stream, for one subscriber. An ordinary merge requests ahead, and a channel would then lock or deliver a record
 * that the application has not asked for. Here the stream receives exactly the subscriber's demand, less the inserted items. Thread-safe.
 */
final class SideMerge<T> implements Flow.Subscriber<T>, Flow.Subscription {

    private record Waiting<T>(T item, @Nullable CompletableFuture<Void> emitted) {}

    private final Flow.Subscriber<? super T> target;
    private volatile Flow.@Nullable Subscription main;

    // These are guarded by this.
    private final Deque<Waiting<T>> waiting = new ArrayDeque<>();
    private long demand;

    /** The demand that inserted items have used, although the stream has received it too. */
    private long debt;

    private boolean isEmitting;
    private boolean isCancelled;
    private @Nullable Runnable end;

    SideMerge(Flow.Subscriber<? super T> target) {
        this.target = target;
    }

    /** Completes when the subscriber has received the item, and never after the stream has ended. */
    CompletionStage<Void> insert(T item) {
        CompletableFuture<Void> emitted = new CompletableFuture<>();
        add(new Waiting<>(item, emitted));
        return emitted;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        main = subscription;
        target.onSubscribe(this);
    }

    @Override
    public void onNext(T item) {
        add(new Waiting<>(item, null));
    }

    private void add(Waiting<T> next) {
        synchronized (this) {
            waiting.add(next);
        }
        emit();
    }

    @Override
    public void onError(Throwable failure) {
        synchronized (this) {
            waiting.clear();
            end = () -> target.onError(failure);
        }
        emit();
    }

    @Override
    public void onComplete() {
        synchronized (this) {
            waiting.removeIf(each -> each.emitted() != null);
            end = target::onComplete;
        }
        emit();
    }

    @Override
    public void request(long count) {
        long repaid = 0;
        if (count > 0) {
            synchronized (this) {
                demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
            }
            emit();
            synchronized (this) {
                repaid = count == Long.MAX_VALUE ? 0 : Math.min(debt, count);
                debt -= repaid;
            }
        }
        // The stream rejects an invalid count.
        Flow.Subscription source = main;
        if (source != null && (count <= 0 || count > repaid)) {
            source.request(count - repaid);
        }
    }

    @Override
    public void cancel() {
        synchronized (this) {
            isCancelled = true;
        }
        Flow.Subscription source = main;
        if (source != null) {
            source.cancel();
        }
    }

    /** One thread emits at a time, and also takes over the signals that others have added meanwhile. */
    private void emit() {
        synchronized (this) {
            if (isEmitting) {
                return;
            }
            isEmitting = true;
        }
        for (Runnable signal = nextSignal(); signal != null; signal = nextSignal()) {
            signal.run();
        }
    }

    private synchronized @Nullable Runnable nextSignal() {
        if (!isCancelled && waiting.isEmpty() && end != null) {
            isCancelled = true;
            return end;
        }
        if (isCancelled || waiting.isEmpty() || demand == 0) {
            isEmitting = false;
            return null;
        }
        Waiting<T> next = waiting.remove();
        CompletableFuture<Void> emitted = next.emitted();
        demand -= demand == Long.MAX_VALUE ? 0 : 1;
        debt += emitted == null ? 0 : 1;
        return () -> {
            target.onNext(next.item());
            if (emitted != null) {
                emitted.complete(null);
            }
        };
    }
}
