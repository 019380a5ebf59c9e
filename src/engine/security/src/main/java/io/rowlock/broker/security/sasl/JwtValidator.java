package io.rowlock.broker.security.sasl;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.config.security.SaslSettings;
import io.rowlock.broker.security.Credential;
import io.rowlock.broker.security.sasl.LoginStep.Failure;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jose4j.base64url.Base64Url;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.VerificationJwkSelector;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/**
 * Validates bearer tokens: JWTs signed with a key of the JWKS. The messages of jose4j's exceptions can quote the token, so they are
 * never passed on. Thread-safe.
 */
final class JwtValidator {

    /** Longer lifetimes are cut to this, which timers can represent. */
    private static final long MAX_LIFETIME_SECONDS = Duration.ofDays(10_000).toSeconds();

    /** Leaves room for a certificate chain. */
    private static final int HEADER_CHARS_MAX = 32 << 10;

    private static final int HEADER_DELIMITERS_MAX = 500;

    private static final int SHOWN_CHARS_MAX = 200;
    private static final Set<String> OTHER_TYPES = Set.of("Refresh", "Offline", "Logout");
    private static final String LOGOUT_EVENT = "http://schemas.openid.net/event/backchannel-logout";

    /** Asymmetric only: with HMAC, anyone who can read the JWKS could sign. */
    private final AlgorithmConstraints algorithms = new AlgorithmConstraints(
            AlgorithmConstraints.ConstraintType.PERMIT,
            "RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384 ES512 EdDSA".split(" "));

    private final SaslSettings.OAuth settings;
    private final Clock clock;

    private final JwksCache jwks;

    JwtValidator(SaslSettings.OAuth settings, Clock clock, Executor fetcher) {
        this.settings = settings;
        this.clock = clock;

        this.jwks = new JwksCache(new JwksEndpoint(settings, clock), settings, clock, fetcher);
        if (settings.jwksCaFile() != null || settings.jwksTokenFile() != null) {
            // Logs a wrong file at the start. It also spares a new node's first client the wait for the keys.
            var unused = jwks.keysFor(null);
        }
    }

    /** A token whose signature is not verified yet. */
    private record Unverified(
            JsonWebSignature jws, @Nullable String keyId) {}

    CompletionStage<LoginStep> validate(String token, LoginPool pool) {
        return pool.submitSteps(token.length(), threads -> validateOn(threads, token));
    }

    private CompletionStage<LoginStep> validateOn(Executor threads, String token) {
        return CompletableFuture.supplyAsync(() -> parse(token), threads)
                .thenCompose(parsed -> parsed.map(unverified -> verifyWithJwks(unverified, threads))
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                Failure.of(null, "the token is not a JWT with an RSA, EC or EdDSA signature"))));
    }

    private Optional<Unverified> parse(String token) {
        JsonWebSignature jws = new JsonWebSignature();
        jws.setAlgorithmConstraints(algorithms);
        try {
            if (hasOversizedHeader(token)) {
                return Optional.empty();
            }
            jws.setCompactSerialization(token);
            algorithms.checkConstraint(jws.getAlgorithmHeaderValue());
            return Optional.of(new Unverified(jws, jws.getKeyIdHeaderValue()));
        } catch (JoseException | RuntimeException malformed) {
            return Optional.empty();
        }
    }

    /** The header is parsed before the signature is verified, and its tree could take 50 times the size of its text. */
    private static boolean hasOversizedHeader(String token) {
        // jose4j decodes the part before the first dot.
        String header = Base64Url.decodeToUtf8String(token.substring(0, Math.max(0, token.indexOf('.'))));
        // Its parser needs no commas between values, so each quote and space counts too.
        return header.length() > HEADER_CHARS_MAX
                || header.chars()
                                .filter(c -> c <= ' ' || "{[,:\"".indexOf(c) >= 0)
                                .count()
                        > HEADER_DELIMITERS_MAX;
    }

    private CompletionStage<LoginStep> verifyWithJwks(Unverified token, Executor threads) {
        return jwks.keysFor(token.keyId()).thenApplyAsync(keys -> verify(token.jws(), keys), threads);
    }

    private LoginStep verify(JsonWebSignature jws, List<JsonWebKey> keys) {
        try {
            for (JsonWebKey key : new VerificationJwkSelector().selectList(jws, keys)) {
                jws.setKey(key.getKey());
                if (jws.verifySignature()) {
                    return check(JwtClaims.parse(jws.getPayload()));
                }
            }
            return Failure.of(null, "no key of the JWKS matches the token's signature");
        } catch (JoseException | InvalidJwtException | MalformedClaimException | RuntimeException e) {
            return Failure.of(
                    null, "the token cannot be verified (" + e.getClass().getSimpleName() + ")");
        }
    }

    private LoginStep check(JwtClaims claims) throws MalformedClaimException {
        String subject = claims.getStringClaimValue(settings.subjectClaim());
        if (subject == null || subject.isBlank() || !ScramChanges.isValidName(subject)) {
            return Failure.of(null, "the token has no valid " + settings.subjectClaim() + " claim");
        }
        if (settings.issuer() != null && !settings.issuer().equals(claims.getIssuer())) {
            return Failure.of(subject, "the token's issuer is not the expected one: " + shown(claims.getIssuer()));
        }
        if (!settings.audiences().isEmpty() && Collections.disjoint(settings.audiences(), claims.getAudience())) {
            return Failure.of(subject, "the token's audience is not an expected one: " + shown(claims.getAudience()));
        }
        if (isForAnotherPurpose(claims)) {
            return Failure.of(subject, "the token is a refresh or logout token, and not an access token");
        }
        long now = clock.wallMillis();
        long skew = settings.clockSkew().toMillis();
        NumericDate notBefore = claims.getNotBefore();
        if (notBefore != null && millisUntil(notBefore, now) > skew) {
            return Failure.of(subject, "the token is not valid yet");
        }
        NumericDate expiry = claims.getExpirationTime();
        if (expiry == null) {
            return Failure.of(subject, "the token has no exp claim");
        }
        long remaining = millisUntil(expiry, now);
        if (remaining + skew <= 0) {
            return Failure.of(subject, "the token has expired");
        }
        return new LoginStep.Success(
                Principal.user(subject),
                new byte[0],
                remaining > 0 ? remaining : remaining + skew,
                false,
                Credential.IRREVOCABLE);
    }

    /** A provider can sign these with the same key and audience. Keycloak names their kind in the claim {@code typ}. */
    private static boolean isForAnotherPurpose(JwtClaims claims) {
        return (claims.getClaimValue("typ") instanceof String type && OTHER_TYPES.contains(type))
                || (claims.getClaimValue("events") instanceof Map<?, ?> events && events.containsKey(LOGOUT_EVENT));
    }

    /** Only for a claim whose signature is verified. */
    private static String shown(@Nullable Object claim) {
        String text = String.valueOf(claim);
        return text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
    }

    private static long millisUntil(NumericDate date, long nowMillis) {
        return Math.max(0, Math.min(date.getValue(), nowMillis / 1000 + MAX_LIFETIME_SECONDS)) * 1000 - nowMillis;
    }
}
