package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.ports.SystemClock;
import io.rowlock.testkit.oauth.MockIssuer;
import io.rowlock.testkit.oauth.SigningKey;
import io.rowlock.testkit.oauth.TokenFormat;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tokens and key sets in the formats of Keycloak, Entra ID, Okta and Auth0. HTTP's Bearer login runs the same exchange. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProviderTokensTest {

    private final MockIssuer issuer = new MockIssuer();
    private final SigningKey key = issuer.key();
    private final SigningKey next = SigningKey.generate("next");

    ProviderTokensTest() throws Exception {}

    @AfterAll
    void stop() {
        issuer.close();
    }

    private static Login login(TokenFormat format, String jwksUrl) {
        Map<String, String> settings = new HashMap<>(format.settings(jwksUrl));
        settings.put("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms", "1");
        settings.put("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "1");
        JwtValidator validator =
                new JwtValidator(BrokerSettings.of(settings).sasl().oauth(), new SystemClock(), Runnable::run);
        LoginPool pool = new LoginPool(Runnable::run);
        return new OAuthBearerLogin(token -> validator.validate(token, pool));
    }

    private Login login(TokenFormat format) throws Exception {
        issuer.publish(List.of(format.jwk(key)));
        return login(format, issuer.jwksUrl());
    }

    private static LoginStep present(Login login, String token) {
        return Wait.result(login.evaluate(("n,,\1auth=Bearer " + token + "\1\1").getBytes(UTF_8)));
    }

    private static void assertAccepted(Login login, String token, TokenFormat format) {
        assertThat(present(login, token))
                .isInstanceOfSatisfying(
                        LoginStep.Success.class,
                        success -> assertThat(success.principal()).isEqualTo(Principal.user(format.user())));
    }

    private static void assertRejected(Login login, String token, String reason) {
        assertThat(present(login, token))
                .isInstanceOfSatisfying(
                        LoginStep.Failure.class,
                        failure -> assertThat(failure.reason()).contains(reason));
    }

    @ParameterizedTest
    @EnumSource(TokenFormat.class)
    void anAccessTokenIsAcceptedThroughARotation(TokenFormat format) throws Exception {
        Login login = login(format);
        assertAccepted(login, format.token(key), format);

        issuer.publish(List.of(format.jwk(next), format.jwk(key)));
        String signedByNext = format.token(next);

        Wait.await("the new key").ignoreExceptions().untilAsserted(() -> assertAccepted(login, signedByNext, format));
        assertAccepted(login, format.token(key), format);
    }

    @ParameterizedTest
    @EnumSource(TokenFormat.class)
    void anIdTokenOfAnApplicationIsRejected(TokenFormat format) throws Exception {
        String token = format.token(key, claims -> claims.putAll(Map.of("aud", "web-shop", "nonce", "1")));

        assertRejected(login(format), token, "audience is not an expected one: [web-shop]");
    }

    @Test
    void refreshAndLogoutTokensAreRejectedEvenWithTheAudience() throws Exception {
        TokenFormat format = TokenFormat.KEYCLOAK;
        Login login = login(format);
        Map<String, Object> logout = Map.of("http://schemas.openid.net/event/backchannel-logout", Map.of());

        for (String type : List.of("Refresh", "Offline", "Logout")) {
            assertRejected(login, format.token(key, claims -> claims.put("typ", type)), "not an access token");
        }
        assertRejected(login, format.token(key, claims -> claims.put("events", logout)), "not an access token");
        assertRejected(login, key.sign(Map.of("typ", "Refresh"), "alg", "HS512"), "not a JWT with an RSA");
    }

    @Test
    void opaqueAndEncryptedTokensAreRejected() throws Exception {
        Login login = login(TokenFormat.AUTH0);
        String header = key.sign(Map.of(), "alg", "dir", "enc", "A256GCM").replaceFirst("\\..*", "");

        for (String token : List.of("Xk3-opaque_token", "1.AQIA.refresh", header + "..aXY.Y2lwaGVy.dGFn")) {
            assertRejected(login, token, "not a JWT with an RSA");
        }
    }

    @Test
    void aWrongIssuerIsNamed() throws Exception {
        String versionOne = TokenFormat.ENTRA_V1.token(key);
        String withoutSlash = TokenFormat.AUTH0.token(key, claims -> claims.put("iss", "https://shop.auth0.example"));

        assertRejected(
                login(TokenFormat.ENTRA_V2), versionOne, "not the expected one: " + TokenFormat.ENTRA_V1.issuer());
        assertRejected(login(TokenFormat.AUTH0), withoutSlash, "not the expected one: https://shop.auth0.example");
    }

    @Test
    void aLightweightTokenOfKeycloakLacksTheClaims() throws Exception {
        TokenFormat format = TokenFormat.KEYCLOAK;

        assertRejected(login(format), format.token(key, claims -> claims.remove("aud")), "audience");
        assertRejected(
                login(format),
                format.token(key, claims -> claims.remove("preferred_username")),
                "no valid preferred_username claim");
    }

    @Test
    void aLargeKeySetMayHaveKeysForOtherPurposes() throws Exception {
        TokenFormat format = TokenFormat.ENTRA_V2;
        SigningKey encryption = new SigningKey("encryption", next.pair());
        List<Map<String, Object>> keys = new ArrayList<>();
        keys.add(encryption.jwk("use", "enc", "alg", "RSA-OAEP", "x5c", next.chain()));
        keys.add(Map.of("kid", "future", "kty", "AKP", "alg", "ML-DSA-44", "pub", "AAAA"));
        for (int i = 0; i < 100; i++) {
            keys.add(format.jwk(new SigningKey("other-" + i, next.pair())));
        }
        keys.add(format.jwk(key));
        issuer.publish(keys);
        Login login = login(format, issuer.jwksUrl());

        assertAccepted(login, format.token(key), format);
        assertRejected(login, format.token(encryption), "no key of the JWKS");
    }

    @Test
    void theUrlOfADiscoveryDocumentIsExplained() throws Exception {
        Login login = login(TokenFormat.OKTA, issuer.url() + ".well-known/openid-configuration");
        String token = TokenFormat.OKTA.token(key);

        assertThatThrownBy(() -> present(login, token)).hasStackTraceContaining("use its jwks_uri");
    }
}
