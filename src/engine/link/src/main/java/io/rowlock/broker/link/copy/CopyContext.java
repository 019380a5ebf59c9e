package io.rowlock.broker.link.copy;

import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What the copies of one link on one node share. Confined to {@link #executor}.
 */
final class CopyContext {

    /** The fetchers pause while the disk has not confirmed this much, so memory does not depend on the backlog. */
    private static final long UNCONFIRMED_BYTES_MAX = 16 << 20;

    private static final int RESPONSE_BYTES_MAX = 8 << 20;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** A throttled link fetches a quarter of a second's worth at a time. */
    private static final int THROTTLED_FETCHES_PER_SECOND = 4;

    private final LinkEnvironment environment;
    private final LinkClient client;
    private final HistoryWriter history;
    private final SerialExecutor executor;
    private final AtomicLong copiedBytes;
    private final Runnable wake;

    private long unconfirmedBytes;
    private long throttledUntilNanos;
    private boolean metadataStale = true;

    /** @param wake makes the fetchers look for work */
    CopyContext(
            LinkEnvironment environment,
            LinkClient client,
            HistoryWriter history,
            SerialExecutor executor,
            AtomicLong copiedBytes,
            Runnable wake) {
        this.environment = environment;
        this.client = client;
        this.history = history;
        this.executor = executor;
        this.copiedBytes = copiedBytes;
        this.wake = wake;
        this.throttledUntilNanos = nowNanos();
    }

    void assertOwned() {
        executor.assertOwned();
    }

    LinkEnvironment environment() {
        return environment;
    }

    SourceCluster source() {
        return client.source();
    }

    HistoryWriter history() {
        return history;
    }

    long nowNanos() {
        return environment.clock().monotonicNanos();
    }

    long nowMillis() {
        return environment.clock().wallMillis();
    }

    /** Passes a stage's result or its failure to {@code then} on the executor, and then wakes the fetchers. */
    <T> void whenDone(CompletionStage<T> stage, BiConsumer<T, @Nullable Throwable> then) {
        assertOwned();
        stage.whenComplete((result, failure) -> executor.execute(() -> {
            try {
                then.accept(result, failure);
            } finally {
                wake.run();
            }
        }));
    }

    void after(Duration delay, Runnable task) {
        whenDone(environment.pause(delay), (done, failure) -> task.run());
    }

    /** Counts bytes that are held in memory or written. A negative number releases them. */
    void addUnconfirmed(int bytes) {
        assertOwned();
        unconfirmedBytes += bytes;
    }

    void onCopied(int bytes) {
        copiedBytes.addAndGet(bytes);
    }

    void onReceived(long bytes) {
        long limit = client.settings().bytesPerSecond();
        if (limit > 0 && bytes > 0) {
            Duration delay =
                    Duration.ofNanos(Math.max(0, throttledUntilNanos - nowNanos()) + bytes * NANOS_PER_SECOND / limit);
            throttledUntilNanos = nowNanos() + delay.toNanos();
            after(delay, () -> {});
        }
    }

    boolean mayFetch() {
        return unconfirmedBytes < UNCONFIRMED_BYTES_MAX && nowNanos() - throttledUntilNanos >= 0;
    }

    int responseBytesMax() {
        long limit = client.settings().bytesPerSecond();
        return limit == 0
                ? RESPONSE_BYTES_MAX
                : (int) Math.min(RESPONSE_BYTES_MAX, 1 + limit / THROTTLED_FETCHES_PER_SECOND);
    }

    void markMetadataStale() {
        assertOwned();
        metadataStale = true;
    }

    /** Returns whether a request has failed since the last call. */
    boolean takeMetadataStale() {
        boolean stale = metadataStale;
        metadataStale = false;
        return stale;
    }
}
