package io.rowlock.connector.incoming;

import io.rowlock.connector.IncomingKafkaRecord;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.connector.support.StrictStreams;
import io.rowlock.connector.support.Timers;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.helpers.Subscriptions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Delivers each message of a channel to all its subscribers, at the pace of the slowest. A message is acknowledged when all have
 * acknowledged it, and nacked when the first one nacks it. Without a subscriber, records wait in their topic. Thread-safe.
 */
public final class Broadcast {

    private static final System.Logger LOG = System.getLogger(Broadcast.class.getName());

    /** Makes one thread at a time run the steps, which call the subscribers without the lock. */
    private final AtomicInteger drains = new AtomicInteger();

    // Guarded by this, like the state of receivers and shared messages.
    private final List<Receiver> receivers = new ArrayList<>();
    private final Queue<Receiver> rejected = new ArrayDeque<>();
    private final Queue<Shared> undelivered = new PriorityQueue<>(Comparator.comparingLong(each -> each.number));
    private Flow.@Nullable Subscription upstream;
    private boolean isRequested;
    private long received;
    private boolean isComplete;
    private @Nullable Throwable failure;

    private Broadcast() {}

    /**
     * Returns a stream for several subscribers. It starts when all {@code methods} have subscribed, because a late
     * method would miss the messages that were already acknowledged. Further subscribers may come and go.
     *
     * @param subscribeTimeout how long to wait for all methods. A processor subscribes only when its own output is
     *     requested
     */
    public static Multi<? extends Message<?>> of(
            Multi<? extends Message<?>> messages, int methods, Duration subscribeTimeout) {
        Broadcast broadcast = new Broadcast();
        CompletableFuture<Void> begin = new CompletableFuture<>();
        var unused = begin.thenRun(() -> broadcast.subscribeTo(messages));
        AtomicLong subscribers = new AtomicLong();
        return StrictStreams.<Message<?>>publisher(subscriber -> {
            long count = subscribers.incrementAndGet();
            broadcast.new Receiver(subscriber, count <= methods).join();
            if (count >= methods) {
                begin.complete(null);
            } else if (count == 1) {
                var timer = Timers.SCHEDULER.schedule(
                        () -> begin.complete(null), subscribeTimeout.toNanos(), TimeUnit.NANOSECONDS);
                var ignored = begin.thenRun(() -> timer.cancel(false));
            }
        });
    }

    private void subscribeTo(Multi<? extends Message<?>> messages) {
        messages.subscribe()
                .with(
                        subscription -> change(() -> upstream = subscription),
                        message -> change(() -> {
                            isRequested = false;
                            undelivered.add(new Shared(message, received++));
                        }),
                        cause -> change(() -> failure = cause),
                        () -> change(() -> isComplete = true));
    }

    /** Changes the state under the lock, and then takes the steps that this allows. */
    private void change(Runnable change) {
        synchronized (this) {
            change.run();
        }
        if (drains.getAndIncrement() == 0) {
            do {
                for (Runnable step = nextStep(); step != null; step = nextStep()) {
                    step.run();
                }
            } while (drains.decrementAndGet() != 0);
        }
    }

    private synchronized @Nullable Runnable nextStep() {
        Receiver invalid = rejected.poll();
        if (invalid != null) {
            return () -> invalid.end(Subscriptions.getInvalidRequestException());
        }
        if (receivers.isEmpty()) {
            return null;
        }
        List<Receiver> all = List.copyOf(receivers);
        Throwable cause = failure;
        if (cause != null || (isComplete && undelivered.isEmpty())) {
            receivers.clear();
            return () -> all.forEach(each -> each.end(cause));
        }
        if (all.stream().anyMatch(each -> each.demand == 0)) {
            return null;
        }
        Shared next = undelivered.poll();
        if (next != null) {
            all.forEach(next::awaitAckOf);
            return () -> all.forEach(each -> each.subscriber.onNext(next.copyFor(each)));
        }
        Flow.Subscription source = upstream;
        if (source == null || isRequested) {
            return null;
        }
        isRequested = true;
        return () -> source.request(1);
    }

    private final class Receiver implements Flow.Subscription {

        private final Flow.Subscriber<? super Message<?>> subscriber;
        private final boolean isMethod;
        private final Set<Shared> unacknowledged = new HashSet<>();
        private long demand;
        private boolean hasLeft;

        Receiver(Flow.Subscriber<? super Message<?>> subscriber, boolean isMethod) {
            this.subscriber = subscriber;
            this.isMethod = isMethod;
        }

        void join() {
            subscriber.onSubscribe(this);
            change(() -> {
                if (!hasLeft) {
                    receivers.add(this);
                }
            });
        }

        @Override
        public void request(long count) {
            if (count > 0) {
                change(() -> demand = Subscriptions.add(demand, count));
            } else {
                cancel();
                change(() -> rejected.add(this));
            }
        }

        /** A method stays responsible for its messages, because it cancels only when it has failed. */
        @Override
        public void cancel() {
            List<Shared> finished = new ArrayList<>();
            change(() -> {
                hasLeft = true;
                receivers.remove(this);
                if (!isMethod) {
                    List.copyOf(unacknowledged).stream()
                            .filter(each -> each.release(this))
                            .forEach(finished::add);
                }
            });
            finished.forEach(each -> each.message.ack());
        }

        void end(@Nullable Throwable cause) {
            if (cause == null) {
                subscriber.onComplete();
            } else {
                subscriber.onError(cause);
            }
        }
    }

    private final class Shared {

        private final Message<?> message;
        private final long number;
        private final Set<Receiver> awaited = new HashSet<>();
        private final AtomicBoolean hasFailed = new AtomicBoolean();
        private final CompletableFuture<Void> nacked = new CompletableFuture<>();
        private boolean hasAck;
        private boolean isDecided;

        Shared(Message<?> message, long number) {
            this.message = message;
            this.number = number;
        }

        void awaitAckOf(Receiver receiver) {
            receiver.demand--;
            receiver.unacknowledged.add(this);
            awaited.add(receiver);
        }

        /** Returns whether to acknowledge the message now. If all its receivers have left without an ack, the next one gets it. */
        boolean release(Receiver receiver) {
            receiver.unacknowledged.remove(this);
            awaited.remove(receiver);
            if (isDecided || !awaited.isEmpty()) {
                return false;
            }
            if (hasAck) {
                decide();
            } else {
                undelivered.add(this);
            }
            return hasAck;
        }

        private void decide() {
            isDecided = true;
            undelivered.remove(this);
            awaited.forEach(each -> each.unacknowledged.remove(this));
        }

        Message<?> copyFor(Receiver receiver) {
            Function<Metadata, CompletionStage<Void>> ack = with -> ack(receiver, with);
            ApiAccess api = ApiAccess.get();
            return message instanceof IncomingKafkaRecord<?, ?> record
                    ? api.message(api.metadataOf(record), record.getMetadata(), ack, this::fail)
                    : Message.of(message.getPayload(), message.getMetadata(), ack, this::fail);
        }

        private CompletionStage<Void> ack(Receiver receiver, Metadata with) {
            boolean isLast;
            synchronized (Broadcast.this) {
                hasAck = true;
                isLast = release(receiver);
            }
            return isLast ? message.ack(with) : CompletableFuture.completedStage(null);
        }

        private CompletionStage<Void> fail(Throwable reason, Metadata with) {
            if (hasFailed.compareAndSet(false, true)) {
                synchronized (Broadcast.this) {
                    decide();
                }
                message.nack(reason, with).whenComplete((done, thrown) -> {
                    if (thrown == null) {
                        nacked.complete(null);
                    } else {
                        nacked.completeExceptionally(thrown);
                    }
                });
            } else {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Ignoring a nack of a broadcast message that another method has already nacked",
                        reason);
            }
            return nacked;
        }
    }
}
