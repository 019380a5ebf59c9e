package io.rowlock.connector.support;

import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that wait for the {@link KeyedMulti} of their key. Thread-safe.
 *
 * <p>The runtime reads a limited number of streams at a time. It acknowledges the payloads of a further key and queues them, but calls the
 * method only when another stream has ended. If the channel committed those payloads, a crash would lose them.
 */
@ApplicationScoped
public class KeyedStreams {

    /** Limits the memory for a method that the container cannot intercept. */
    private static final int UNOBSERVED_MAX = 1_000;

    /** @param channel each concurrent copy of a channel has its own streams. Null if it is unknown */
    private record Stream(
            @Nullable String channel, @Nullable Object key) {}

    /** Stands for a key without {@code equals}, such as an array. Each of its records has its own stream. */
    private static final class UniqueKey {}

    private static final class MethodStreams {
        final Set<Stream> open = new HashSet<>();
        /** When the first record of each arrived, oldest first. */
        final Map<Stream, Long> waiting = new LinkedHashMap<>();

        boolean isObserved;
    }

    private final Clock clock;
    private final Map<Method, MethodStreams> methods = new HashMap<>();

    public KeyedStreams() {
        this(new SystemClock());
    }

    public KeyedStreams(Clock clock) {
        this.clock = clock;
    }

    /** Whether the method's parameter is a {@link KeyedMulti}. */
    public static boolean areTakenBy(Method method) {
        return method.getParameterCount() == 1 && method.getParameterTypes()[0] == KeyedMulti.class;
    }

    /**
     * Notes a record on its way to the method, before the runtime acknowledges it.
     *
     * @param hasEquals whether the key equals the one that the runtime extracts
     */
    public synchronized void arrived(Method method, String channel, @Nullable Object key, boolean hasEquals) {
        MethodStreams streams = methods.computeIfAbsent(method, any -> new MethodStreams());
        Stream stream = new Stream(channel, hasEquals ? key : new UniqueKey());
        boolean isOpen = streams.open.contains(stream) || streams.open.contains(new Stream(null, key));
        if (!isOpen && (streams.isObserved || streams.waiting.size() < UNOBSERVED_MAX)) {
            streams.waiting.putIfAbsent(stream, clock.monotonicNanos());
        }
    }

    /** Notes that the runtime calls the method for a key. Returns what to run when the method cancels that stream. */
    public synchronized Runnable opened(Method method, @Nullable Object key) {
        MethodStreams streams = methods.get(method);
        if (streams == null) {
            return () -> {};
        }
        // The runtime opens streams in the order of their first records. None matches if the key's previous stream was
        // cancelled after the record's arrival.
        Stream stream = streams.waiting.keySet().stream()
                .filter(each -> each.key() instanceof UniqueKey || Objects.equals(each.key(), key))
                .findFirst()
                .orElseGet(() -> new Stream(null, key));
        streams.isObserved = true;
        streams.waiting.remove(stream);
        streams.open.add(stream);
        return () -> closed(streams, stream);
    }

    private synchronized void closed(MethodStreams streams, Stream stream) {
        streams.open.remove(stream);
    }

    /** Whether a record of the channel has waited for this long. */
    public boolean hasWaited(String channel, Duration age) {
        Long since = waitingSinceNanos(channel);
        return since != null && clock.monotonicNanos() - since >= age.toNanos();
    }

    /** Returns the monotonic time at which the channel's oldest waiting record arrived, or null. */
    public synchronized @Nullable Long waitingSinceNanos(String channel) {
        return methods.values().stream()
                .filter(streams -> streams.isObserved)
                .flatMap(streams -> streams.waiting.entrySet().stream())
                .filter(each -> channel.equals(each.getKey().channel()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }
}
