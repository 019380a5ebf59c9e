package io.rowlock.broker.security.sasl;

import io.rowlock.broker.config.security.SaslSettings;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jose4j.jwk.JsonWebKey;
import org.jspecify.annotations.Nullable;

/**
 * The identity provider's signing keys. A login fetches them when they are old, or when its token names an unknown key. One fetch
 * runs at a time, with a backoff between fetches, so made-up key ids cannot flood the provider. While the provider is down, the last
 * keys stay in use. Thread-safe.
 */
final class JwksCache {

    private static final System.Logger LOG = System.getLogger(JwksCache.class.getName());
    private static final int MAX_DOUBLINGS = 30;

    private final Callable<List<JsonWebKey>> endpoint;
    private final SaslSettings.OAuth settings;
    private final Backoff backoff;
    private final Clock clock;
    private final Executor fetcher;
    private final OutageLogger outage;
    private List<JsonWebKey> keys = List.of();
    private long keysNanos;
    private long lastFetchNanos;
    /** Counts the fetches since the last scheduled refresh or new key, for the backoff. 0 before the first fetch. */
    private int fetches;

    private @Nullable String failure;
    private @Nullable CompletableFuture<Void> running;

    JwksCache(Callable<List<JsonWebKey>> endpoint, SaslSettings.OAuth settings, Clock clock, Executor fetcher) {
        this.endpoint = endpoint;
        this.settings = settings;
        this.backoff = new Backoff(settings.jwksBackoff(), settings.jwksMaxBackoff());
        this.clock = clock;
        this.fetcher = fetcher;
        this.outage = new OutageLogger(clock, LOG, "Fetching the JWKS from sasl.oauthbearer.jwks.endpoint.url");
    }

    /** Completes with the current keys. Fails if they lack {@code keyId} and cannot be fetched now. */
    synchronized CompletionStage<List<JsonWebKey>> keysFor(@Nullable String keyId) {
        long now = clock.monotonicNanos();
        boolean known = has(keyId);
        boolean stale = now - keysNanos >= settings.jwksRefresh().toNanos();
        if (known && !stale) {
            return CompletableFuture.completedFuture(keys);
        }
        CompletableFuture<Void> fetch = running;
        boolean routine = known && failure == null;
        if (fetch == null
                && (routine
                        || fetches == 0
                        || now - lastFetchNanos >= backoff.pause(fetches).toNanos())) {
            CompletableFuture<Void> started = new CompletableFuture<>();
            fetch = started;
            running = started;
            fetcher.execute(() -> fetch(started, routine));
        }
        if (fetch == null && !known && failure == null) {
            // The key may be new. A rejection would be final, but the client retries after a disconnect.
            return CompletableFuture.failedFuture(
                    new IllegalStateException("the token's key is unknown, and the JWKS was fetched too recently"));
        }
        if (fetch == null || (known && failure != null)) {
            return current(keyId);
        }
        return fetch.thenCompose(done -> current(keyId));
    }

    private boolean has(@Nullable String keyId) {
        return keys.stream().anyMatch(key -> keyId == null || keyId.equals(key.getKeyId()));
    }

    private synchronized CompletionStage<List<JsonWebKey>> current(@Nullable String keyId) {
        return failure == null || has(keyId)
                ? CompletableFuture.completedFuture(keys)
                : CompletableFuture.failedFuture(new IllegalStateException("the JWKS cannot be fetched: " + failure));
    }

    private void fetch(CompletableFuture<Void> done, boolean routine) {
        try {
            fetched(endpoint.call(), routine);
        } catch (Exception e) {
            failed(e);
        } finally {
            synchronized (this) {
                lastFetchNanos = clock.monotonicNanos();
                running = null;
            }
            done.complete(null);
        }
    }

    private synchronized void fetched(List<JsonWebKey> next, boolean routine) {
        boolean changed = !next.stream().allMatch(key -> has(key.getKeyId()));
        fetches = routine || changed ? 1 : Math.min(fetches + 1, MAX_DOUBLINGS);
        keys = next;
        keysNanos = clock.monotonicNanos();
        failure = null;
        outage.succeeded();
    }

    private synchronized void failed(Exception cause) {
        outage.failed(new IOException(
                cause + ". Only tokens signed with the " + keys.size() + " known keys are accepted.", cause));
        fetches = Math.min(fetches + 1, MAX_DOUBLINGS);
        failure = cause.toString();
    }
}
