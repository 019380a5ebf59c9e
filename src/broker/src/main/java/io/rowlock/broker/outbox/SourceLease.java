package io.rowlock.broker.outbox;

import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** One claim of a source. All writes go through it, because each one changes the token. Confined to the relay's thread. */
final class SourceLease {
    static final Duration DURATION = Duration.ofSeconds(6);
    private static final Duration RENEWAL_INTERVAL = DURATION.dividedBy(3);

    private final OutboxSource source;
    private final Clock clock;
    private final Executor thread;
    private long token;
    private long renewedNanos;

    SourceLease(OutboxSource source, long token, Clock clock, Executor thread) {
        this.source = source;
        this.token = token;
        this.clock = clock;
        this.thread = thread;
        this.renewedNanos = clock.monotonicNanos();
    }

    /** Writes the changes, if there are any or if the lease needs a renewal. Completes on the relay's thread. */
    CompletionStage<Void> write(OutboxChanges changes) {
        long now = clock.monotonicNanos();
        if (changes.isEmpty() && now - renewedNanos < RENEWAL_INTERVAL.toNanos()) {
            return CompletableFuture.completedFuture(null);
        }
        return source.write(token, DURATION, changes)
                .thenAcceptAsync(
                        applied -> {
                            if (!applied) {
                                throw new IllegalStateException(
                                        "another node took the lease, or the database restarted");
                            }
                            token++;
                            renewedNanos = now;
                        },
                        thread);
    }

    /** Lets another node claim the source at once. */
    CompletionStage<Boolean> release(OutboxChanges last) {
        return source.write(token, Duration.ZERO, last);
    }
}
