package io.rowlock.microprofile.core;

import io.rowlock.connector.support.StrictStreams;
import io.smallrye.mutiny.helpers.Subscriptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Passes a channel's messages to the server one at a time, on worker threads, with payloads of the method's type. */
final class IncomingStream implements Flow.Subscriber<Message<?>>, Flow.Subscription {

    /** @param onStop receives the reason why the server takes no more messages */
    record Settings(String channel, UnaryOperator<Message<?>> converter, Executor workers, Consumer<String> onStop) {}

    private final Settings settings;
    private final Flow.Subscriber<? super Delivery> server;
    private final CompletableFuture<Flow.Subscription> upstream = new CompletableFuture<>();

    /** Guarded by this, like {@link #isBusy} and {@link #lastSignal}. */
    private long demand;

    /** Whether a message is requested or in delivery. */
    private boolean isBusy;

    private CompletableFuture<Void> lastSignal = CompletableFuture.completedFuture(null);

    private IncomingStream(Settings settings, Flow.Subscriber<? super Delivery> server) {
        this.settings = settings;
        this.server = server;
    }

    static Flow.Publisher<Delivery> of(Flow.Publisher<? extends Message<?>> messages, Settings settings) {
        return StrictStreams.publisher(subscriber -> {
            IncomingStream stream = new IncomingStream(settings, subscriber);
            subscriber.onSubscribe(stream);
            messages.subscribe(stream);
        });
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        upstream.complete(subscription);
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            stop("the server has requested " + count + " messages");
            onError(Subscriptions.getInvalidRequestException());
            return;
        }
        synchronized (this) {
            demand = Subscriptions.add(demand, count);
        }
        requestOne();
    }

    private void requestOne() {
        synchronized (this) {
            if (isBusy || demand == 0) {
                return;
            }
            isBusy = true;
        }
        var unused = upstream.thenAccept(subscription -> subscription.request(1));
    }

    @Override
    public void cancel() {
        stop("the server has cancelled its subscription");
    }

    private void stop(String reason) {
        settings.onStop().accept(reason);
        var unused = upstream.thenAccept(Flow.Subscription::cancel);
    }

    @Override
    public void onNext(Message<?> message) {
        signal(() -> {
            deliver(message);
            synchronized (this) {
                isBusy = false;
            }
            requestOne();
        });
    }

    /** Waits for the failure strategy after a nack, because Helidon would go on to the next record even if the channel fails. */
    private void deliver(Message<?> message) {
        Delivery delivery;
        try {
            delivery = new Delivery(settings.channel(), settings.converter().apply(message), settings.workers());
        } catch (RuntimeException | LinkageError unreadable) {
            message.nack(unreadable).toCompletableFuture().join();
            return;
        }
        synchronized (this) {
            demand--;
        }
        delivery.passTo(server::onNext);
        if (delivery.isNacked()) {
            delivery.outcome.join();
        }
    }

    @Override
    public void onError(Throwable failure) {
        signal(() -> server.onError(failure));
    }

    @Override
    public void onComplete() {
        signal(server::onComplete);
    }

    private synchronized void signal(Runnable task) {
        lastSignal = lastSignal.thenRunAsync(task, settings.workers()).whenComplete((done, failure) -> {
            if (failure != null) {
                stop(String.valueOf(failure.getCause()));
            }
        });
    }
}
