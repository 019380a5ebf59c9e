package io.rowlock.connector.incoming;

import io.rowlock.connector.config.Receivers;
import io.rowlock.connector.support.KeyedStreams;
import io.rowlock.ports.SystemClock;
import io.smallrye.mutiny.Multi;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Connects the channels whose records are acknowledged early with the channels that their results pass. Thread-safe. */
public final class EarlyAcks {

    private final Set<String> declared = ConcurrentHashMap.newKeySet();
    private final Map<String, List<StreamResults>> byResultChannel = new ConcurrentHashMap<>();

    /** Declares a channel whose records the runtime acknowledges early, although its signatures do not show that. */
    public void declare(String channel) {
        declared.add(channel);
    }

    /** Whether the channel's records are acknowledged early. */
    public boolean appliesTo(String channel, Receivers receivers) {
        return declared.contains(channel) || receivers.acknowledgeEarly();
    }

    /** Returns null unless the channel's records are acknowledged early. The runtime creates the later channels after this call. */
    @Nullable
    StreamResults resultsOf(String channel, Receivers receivers, KeyedStreams keyed, Consumer<Throwable> onFailure) {
        if (!appliesTo(channel, receivers)) {
            return null;
        }
        Set<String> watched = receivers.resultChannels(declared.contains(channel));
        StreamResults results = new StreamResults(
                receivers.lastOf(watched), new SystemClock(), () -> keyed.waitingSinceNanos(channel), onFailure);
        watched.forEach(name -> byResultChannel
                .computeIfAbsent(name, any -> new CopyOnWriteArrayList<>())
                .add(results));
        return results;
    }

    /** Returns the messages of a channel, which report their end and their acks if they are results of early acknowledged records. */
    public Multi<? extends Message<?>> watch(String channel, Multi<? extends Message<?>> messages) {
        Multi<? extends Message<?>> watched = messages;
        for (StreamResults results : byResultChannel.getOrDefault(channel, List.of())) {
            watched = results.watch(channel, watched);
        }
        return watched;
    }

    /** Like {@link #watch}, for a server that shows only the subscriber. It may create that before the incoming channels. */
    public Flow.Subscriber<Message<?>> watchSubscriber(String channel, Flow.Subscriber<Message<?>> subscriber) {
        return new Flow.Subscriber<>() {
            private volatile Flow.Subscriber<? super Message<?>> target = subscriber;

            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                if (target == subscriber && byResultChannel.containsKey(channel)) {
                    watch(channel, Multi.createFrom().<Message<?>>publisher(first -> target = first))
                            .subscribe(subscriber);
                }
                target.onSubscribe(subscription);
            }

            @Override
            public void onNext(Message<?> message) {
                target.onNext(message);
            }

            @Override
            public void onError(Throwable failure) {
                target.onError(failure);
            }

            @Override
            public void onComplete() {
                target.onComplete();
            }
        };
    }
}
