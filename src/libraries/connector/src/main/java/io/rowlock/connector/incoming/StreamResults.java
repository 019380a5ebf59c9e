package io.rowlock.connector.incoming;

import io.rowlock.ports.Clock;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Tells which early acks of a channel may be committed. The runtime acknowledges a payload when it enters a stream, which may buffer it,
 * and no result names its records. Commits therefore trail the acks, until the stream has ended and all its results are acknowledged.
 * Thread-safe.
 */
final class StreamResults {

    /** How long a stream may buffer a record. */
    private static final Duration TRAIL = Duration.ofMinutes(1);

    /** Limits the memory if the last method never acknowledges. */
    private static final int PENDING_MAX = 100_000;

    private final Clock clock;
    private final Supplier<@Nullable Long> waitingSinceNanos;
    private final Consumer<Throwable> onFailure;
    private final boolean hasLastChannels;
    private final Set<String> unwatched;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    /** When each unacknowledged result was emitted, oldest first. */
    private final Map<Object, Long> pending = new LinkedHashMap<>();

    private int openStreams;
    private @Nullable Long brokenAtNanos;

    /**
     * @param waitingSinceNanos returns when the oldest record arrived that is acknowledged but has no stream yet, or null
     * @param onFailure receives the reason of a result's nack
     */
    StreamResults(
            Set<String> lastChannels,
            Clock clock,
            Supplier<@Nullable Long> waitingSinceNanos,
            Consumer<Throwable> onFailure) {
        this.unwatched = new HashSet<>(lastChannels);
        this.hasLastChannels = !lastChannels.isEmpty();
        this.clock = clock;
        this.waitingSinceNanos = waitingSinceNanos;
        this.onFailure = onFailure;
    }

    synchronized Multi<? extends Message<?>> watch(String channel, Multi<? extends Message<?>> results) {
        unwatched.remove(channel);
        openStreams++;
        return results.<Message<?>>map(this::track).onTermination().invoke(this::ended);
    }

    private synchronized <T> Message<T> track(Message<T> result) {
        Object key = new Object();
        if (pending.size() < PENDING_MAX) {
            pending.put(key, clock.monotonicNanos());
        }
        return result.withAckWithMetadata(with -> {
                    settled(key);
                    return result.ack(with);
                })
                .withNackWithMetadata((reason, with) -> {
                    onFailure.accept(reason);
                    settled(key);
                    return result.nack(reason, with);
                });
    }

    private synchronized void settled(Object key) {
        pending.remove(key);
        checkFinished();
    }

    private synchronized void ended(@Nullable Throwable failure, boolean isCancelled) {
        if (failure != null || isCancelled) {
            broken();
        }
        openStreams--;
        checkFinished();
    }

    private void checkFinished() {
        if (openStreams == 0 && pending.isEmpty()) {
            finished.complete(null);
        }
    }

    /** Notes that the stream has dropped what it buffered, so that no later ack is committed. */
    synchronized void broken() {
        if (brokenAtNanos == null) {
            brokenAtNanos = clock.monotonicNanos();
        }
    }

    /** Returns the time up to which acks may be committed. A result that waits for a broker holds it back, and so does a record that waits for its stream. */
    synchronized long horizonNanos() {
        long limit = brokenAtNanos == null ? clock.monotonicNanos() : brokenAtNanos;
        long oldest = pending.values().stream().findFirst().orElse(limit);
        long waiting = Objects.requireNonNullElse(waitingSinceNanos.get(), limit);
        return earlier(limit, earlier(oldest, waiting)) - TRAIL.toNanos();
    }

    private static long earlier(long nanos, long otherNanos) {
        return otherNanos - nanos < 0 ? otherNanos : nanos;
    }

    /** Whether a result has been unacknowledged for this long. It holds back all commits. */
    synchronized boolean hasResultOlderThan(Duration age) {
        return pending.values().stream().limit(1).anyMatch(since -> clock.monotonicNanos() - since >= age.toNanos());
    }

    /** Whether the end of the stream can show that all records are processed. */
    synchronized boolean canFinish() {
        return hasLastChannels && unwatched.isEmpty() && brokenAtNanos == null;
    }

    /** Completes when the stream has ended, and no result is pending. Yields whether it has lost no result. */
    Uni<Boolean> finished() {
        return Uni.createFrom()
                .completionStage(finished.minimalCompletionStage())
                .map(done -> canFinish());
    }
}
