package io.rowlock.broker.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.Credential;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.broker.security.sasl.LoginStep;
import io.rowlock.broker.security.sasl.ScramChanges;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates callers with the SASL mechanisms PLAIN and OAUTHBEARER, and with session tokens. Thread-safe and non-blocking.
 *
 * <p>A stage fails with {@link LoginFailedException} after the delay for failed logins. It fails with another exception if the node
 * cannot decide at the moment.
 */
public final class CallerLogins {

    /** Far below the bound of the login pool, so that a flood of HTTP logins leaves room for Kafka clients. */
    public static final int CHECKS_MAX = 64;

    private static final Duration CACHE_TIME = Duration.ofSeconds(30);
    private static final int CACHE_SIZE = 1024;
    private static final String LISTENER = "http";

    /** A logout is kept this long after its session expires, for nodes whose clocks are behind. */
    private static final Duration CLOCK_SKEW_MAX = Duration.ofHours(1);

    /** A successful login. A stream checks its credential again before each event. */
    public record Accepted(Principal principal, Credential credential) {}

    /** A running or successful check. Requests with the same credentials share it. */
    private record Check(CompletableFuture<LoginStep> step, long startedAtNanos) {
        boolean isUsable(long nowNanos) {
            if (!step.isDone()) {
                return true;
            }
            return !step.isCompletedExceptionally()
                    && step.join() instanceof LoginStep.Success success
                    && ageMillis(nowNanos) < Math.min(CACHE_TIME.toMillis(), success.validForMillis());
        }

        long ageMillis(long nowNanos) {
            return TimeUnit.NANOSECONDS.toMillis(nowNanos - startedAtNanos);
        }
    }

    private final Authenticator authenticator;
    private final Supplier<MetadataImage> image;
    private final Function<Consumer<EntryEditor>, CompletionStage<Void>> metadata;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Semaphore checkSlots = new Semaphore(CHECKS_MAX);

    /** By a keyed hash of the credentials. Guarded by this object's lock. */
    private final Map<String, Check> checks = new HashMap<>();

    /** @param metadata commits a change, and completes when {@code image} has it */
    public CallerLogins(
            Authenticator authenticator,
            Supplier<MetadataImage> image,
            Function<Consumer<EntryEditor>, CompletionStage<Void>> metadata,
            Scheduler scheduler) {
        this.authenticator = authenticator;
        this.image = image;
        this.metadata = metadata;
        this.clock = authenticator.clock();
        this.scheduler = scheduler;
    }

    /** Checks a password against the user's SCRAM credentials. */
    public CompletionStage<Accepted> withPassword(String user, String password, @Nullable InetSocketAddress client) {
        String stored = ScramUsers.in(image.get()).fingerprint(user);
        return logIn(SaslMechanism.PLAIN, "\0" + user + "\0" + password, stored, client);
    }

    /** Whether a listener of this node offers OAUTHBEARER. */
    public boolean acceptsBearerTokens() {
        return authenticator.acceptsTokens();
    }

    /** Checks a token. Call it only if {@link #acceptsBearerTokens}. */
    public CompletionStage<Accepted> withBearerToken(String token, @Nullable InetSocketAddress client) {
        return logIn(SaslMechanism.OAUTHBEARER, "n,,\u0001auth=Bearer " + token + "\u0001\u0001", "", client);
    }

    /** Checks a password, and returns a session token. */
    public CompletionStage<String> startSession(
            String user, String password, @Nullable InetSocketAddress client, Duration lifetime) {
        // If the password changes during the check, the token is bound to the old one.
        MetadataImage before = image.get();
        return withPassword(user, password, client)
                .thenApply(accepted -> SessionTokens.issue(before, user, clock.wallMillis() + lifetime.toMillis()));
    }

    /**
     * Returns a session token for a user whom an identity provider has authenticated.
     *
     * @param provider names that provider, and is not empty
     * @throws LoginFailedException if the name is invalid, or belongs to another kind of user; the caller reports that to {@link
     *     #externalLoginFailed}
     */
    public String startExternalSession(String provider, String user, Duration lifetime) {
        MetadataImage now = image.get();
        if (!ScramChanges.isValidName(user) || !UTF_8.newEncoder().canEncode(user)) {
            throw new LoginFailedException("the name is too long, or has an invalid character");
        }
        if (ScramUsers.in(now).names().contains(user) || Principal.user(user).equals(Principal.ANONYMOUS)) {
            throw new LoginFailedException("the name is ANONYMOUS, or belongs to a user with a password");
        }
        authenticator.succeeded(SaslMechanism.OAUTHBEARER);
        return SessionTokens.issueExternal(now, provider, user, clock.wallMillis() + lifetime.toMillis());
    }

    /** Counts a failed login at an identity provider, and writes it to the audit log. */
    public void externalLoginFailed(@Nullable String user, String reason, @Nullable InetSocketAddress client) {
        authenticator.failed(LISTENER, client, SaslMechanism.OAUTHBEARER, user, reason);
    }

    /** The key that encrypts the state of a login at an identity provider. All nodes derive it from the cluster secret. */
    public String externalLoginKey() {
        return SessionTokens.sign(image.get(), "external login", "state");
    }

    /**
     * Returns the user of a session, or null if the token is invalid or has expired.
     *
     * @param provider the identity provider that this node trusts, or empty
     */
    public @Nullable Principal withSession(String provider, String token) {
        SessionTokens.Session session = SessionTokens.verify(image.get(), provider, token, clock.wallMillis());
        return session == null ? null : Principal.user(session.user());
    }

    /** Makes all nodes reject a session token. Completes when this node does, and fails if the logout cannot be stored. */
    public CompletionStage<Void> endSession(String provider, String token) {
        long nowMillis = clock.wallMillis();
        SessionTokens.Session session = SessionTokens.verify(image.get(), provider, token, nowMillis);
        if (session == null) {
            return CompletableFuture.completedFuture(null);
        }
        return metadata.apply(entries -> EndedSessions.add(entries, session, nowMillis - CLOCK_SKEW_MAX.toMillis()));
    }

    private CompletionStage<Accepted> logIn(
            SaslMechanism mechanism, String message, String stored, @Nullable InetSocketAddress client) {
        long receivedAtNanos = clock.monotonicNanos();
        String key = SessionTokens.sign(image.get(), "login cache", stored + "\0" + message);
        Check check = check(key, mechanism, message);
        return check.step()
                .whenComplete((step, failure) -> {
                    if (failure != null) {
                        String reason = "the login could not be checked: " + failure.getMessage();
                        authenticator.failed(LISTENER, client, mechanism, null, reason);
                    }
                })
                .thenCompose(step -> step instanceof LoginStep.Success success
                        ? CompletableFuture.completedFuture(accepted(check, success))
                        : reject(mechanism, (LoginStep.Failure) step, client, receivedAtNanos));
    }

    private Accepted accepted(Check check, LoginStep.Success success) {
        return new Accepted(
                success.principal(),
                () -> success.credential().isValid()
                        && check.ageMillis(clock.monotonicNanos()) < success.validForMillis());
    }

    private synchronized Check check(String key, SaslMechanism mechanism, String message) {
        long now = clock.monotonicNanos();
        Check known = checks.get(key);
        if (known != null && known.isUsable(now)) {
            return known;
        }
        if (!checkSlots.tryAcquire()) {
            return new Check(
                    CompletableFuture.failedFuture(
                            new RejectedExecutionException("too many logins are already waiting")),
                    now);
        }
        CompletableFuture<LoginStep> step = authenticator
                .start(mechanism, false)
                .evaluate(message.getBytes(UTF_8))
                .whenComplete((outcome, failure) -> {
                    checkSlots.release();
                    if (outcome instanceof LoginStep.Success) {
                        authenticator.succeeded(mechanism);
                    }
                })
                .toCompletableFuture();
        if (checks.size() >= CACHE_SIZE) {
            checks.values().removeIf(check -> !check.isUsable(now));
        }
        Check started = new Check(step, now);
        if (checks.size() < CACHE_SIZE) {
            checks.put(key, started);
        }
        return started;
    }

    /** The delay starts at the request's arrival, so it hides how long the check took. */
    private CompletionStage<Accepted> reject(
            SaslMechanism mechanism, LoginStep.Failure failure, @Nullable InetSocketAddress client, long sinceNanos) {
        authenticator.failed(LISTENER, client, mechanism, failure.user(), failure.reason());
        CompletableFuture<Accepted> rejected = new CompletableFuture<>();
        scheduler.schedule(
                authenticator.settings().failureDelay().minusNanos(clock.monotonicNanos() - sinceNanos),
                () -> rejected.completeExceptionally(new LoginFailedException(failure.message())));
        return rejected;
    }
}
