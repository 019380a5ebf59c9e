package io.rowlock.broker.security.token;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Removes expired tokens periodically. Every node runs one, and uses the store only if its image has an expired token. */
public final class ExpiredTokenRemover {

    private static final System.Logger LOG = System.getLogger(ExpiredTokenRemover.class.getName());

    private ExpiredTokenRemover() {}

    public static PeriodicTask task(
            Supplier<MetadataImage> image, MetadataStore store, Clock clock, Scheduler scheduler, Duration interval) {
        OutageLogger outage = new OutageLogger(clock, LOG, "Removing expired delegation tokens").periodic();
        return new PeriodicTask(
                scheduler,
                () -> interval,
                () -> {
                    long now = clock.wallMillis();
                    CompletionStage<?> removed =
                            DelegationTokens.in(image.get()).all().stream().anyMatch(token -> token.isExpired(now))
                                    ? store.updateEntries(entries -> TokenRules.removeExpired(entries, now))
                                    : CompletableFuture.completedFuture(null);
                    return removed.thenRun(outage::succeeded);
                },
                outage::failed);
    }
}
