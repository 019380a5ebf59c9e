package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.sasl.LoginStep.Failure;
import io.rowlock.broker.security.sasl.LoginStep.Success;
import io.rowlock.broker.security.token.DelegationToken;
import io.rowlock.broker.security.token.DelegationTokens;
import io.rowlock.broker.security.token.TokenKey;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks SCRAM logins with the extension {@code tokenauth=true}, whose username is a token's id and whose password is its HMAC.
 * Ids are random, so a failure may reveal whether a token exists. Thread-safe.
 */
public final class DelegationTokenLogins {

    static final int ITERATIONS = ScramCredential.MIN_ITERATIONS;

    /** Clients and timers convert a session's lifetime to nanoseconds, which must not overflow. */
    private static final Duration SESSION_MAX = Duration.ofDays(3650);

    private final @Nullable TokenKey key;
    private final Supplier<MetadataImage> image;
    private final Supplier<CompletionStage<Void>> catchUp;
    private final Clock clock;

    /** Has its own bound, so that logins that wait for PostgreSQL do not keep out any others. */
    private final LoginPool waitingForStore = new LoginPool(Runnable::run);

    private CompletableFuture<Void> latestCatchUp = CompletableFuture.completedFuture(null);
    private boolean latestHasStarted = true;

    /**
     * @param key null if delegation tokens are off
     * @param catchUp completes when {@code image} has every change that was committed before the call
     */
    public DelegationTokenLogins(
            @Nullable TokenKey key,
            Supplier<MetadataImage> image,
            Supplier<CompletionStage<Void>> catchUp,
            Clock clock) {
        this.key = key;
        this.image = image;
        this.catchUp = catchUp;
        this.clock = clock;
    }

    static byte[] salt(String id) {
        return id.getBytes(UTF_8);
    }

    /**
     * Completes with {@code challenge} if the token is valid. Another node may just have created or renewed it, so the image
     * catches up before a login is rejected.
     */
    CompletionStage<LoginStep> start(String id, LoginStep challenge) {
        if (key == null) {
            return CompletableFuture.completedFuture(
                    Failure.of(id, "delegation tokens are off, because this node has no delegation.token.secret.key"));
        }
        if (valid(id, clock.wallMillis()) != null) {
            return CompletableFuture.completedFuture(challenge);
        }
        return waitingForStore
                .submitSteps(0, unused -> nextCatchUp())
                .thenApply(caughtUp -> valid(id, clock.wallMillis()) == null ? notValid(id) : challenge);
    }

    /** Logins share a catch-up that has not started yet. So unauthenticated clients cause only one query at a time. */
    private synchronized CompletionStage<Void> nextCatchUp() {
        if (latestHasStarted) {
            latestHasStarted = false;
            // The logins that waited for the previous catch-up report its failure.
            latestCatchUp = latestCatchUp.handle((done, failure) -> true).thenCompose(ended -> startCatchUp());
        }
        return latestCatchUp;
    }

    private synchronized CompletionStage<Void> startCatchUp() {
        latestHasStarted = true;
        return catchUp.get();
    }

    /** Checks the client's proof. Derives a key, so it must not run on an event loop. */
    LoginStep finish(ScramAlgorithm algorithm, String id, byte[] authMessage, byte[] proof) {
        ScramCredential credential = ScramCredential.ofPassword(
                algorithm, ITERATIONS, salt(id), Objects.requireNonNull(key).password(id));
        if (!credential.matchesProof(authMessage, proof)) {
            return new Failure(
                    id,
                    "Authentication failed: Invalid HMAC for this delegation token",
                    "wrong HMAC, or the token was created with another delegation.token.secret.key");
        }
        // Read again, so that a token that was removed during the login does not count.
        long now = clock.wallMillis();
        DelegationToken token = valid(id, now);
        return token == null
                ? notValid(id)
                : new Success(
                        Principal.user(token.owner()),
                        ScramLogin.serverFinal(credential, authMessage),
                        Math.min(token.expiryMillis() - now, SESSION_MAX.toMillis()),
                        true,
                        () -> valid(id, clock.wallMillis()) != null);
    }

    private @Nullable DelegationToken valid(String id, long nowMillis) {
        DelegationToken token = DelegationTokens.in(image.get()).find(id);
        return token == null || token.isExpired(nowMillis) ? null : token;
    }

    private static Failure notValid(String id) {
        return Failure.of(id, "the delegation token does not exist or has expired");
    }
}
