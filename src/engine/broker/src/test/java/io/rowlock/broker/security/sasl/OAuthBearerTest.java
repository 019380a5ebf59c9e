package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.JoinGroupRequest;
import io.rowlock.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.wait.Wait;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.keys.HmacKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** OAUTHBEARER against an identity provider on the loopback interface. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OAuthBearerTest {

    private static final List<SaslMechanism> OAUTH = List.of(SaslMechanism.OAUTHBEARER);

    private HttpServer provider;
    private SaslBroker broker;
    private PublicJsonWebKey key;
    private volatile String jwks;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        key = RsaJwkGenerator.generateJwk(2048);
        key.setKeyId("first");
        jwks = new JsonWebKeySet(key).toJson();
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/jwks", exchange -> {
            byte[] body = jwks.getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        provider.start();
        Map<String, String> settings = settings(url("/jwks"));
        settings.put("group.initial.rebalance.delay.ms", "8000");
        broker = new SaslBroker(data, OAUTH, settings);
    }

    @AfterAll
    void stop() throws Exception {
        broker.close();
        provider.stop(0);
    }

    private String url(String path) {
        return "http://127.0.0.1:" + provider.getAddress().getPort() + path;
    }

    static Map<String, String> settings(String jwksUrl) {
        return new HashMap<>(Map.of(
                "connection.failed.authentication.delay.ms", "0",
                "sasl.oauthbearer.jwks.endpoint.url", jwksUrl,
                "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "100",
                "sasl.oauthbearer.expected.issuer", "https://issuer.example",
                "sasl.oauthbearer.expected.audience", "other,rowlock"));
    }

    static String token(PublicJsonWebKey signer, Consumer<JwtClaims> change) throws Exception {
        JsonWebSignature jws = unsigned(change);
        jws.setAlgorithmHeaderValue(signer.getKeyType().equals("RSA") ? "RS256" : "ES256");
        jws.setKeyIdHeaderValue(signer.getKeyId());
        jws.setKey(signer.getPrivateKey());
        return jws.getCompactSerialization();
    }

    private static JsonWebSignature unsigned(Consumer<JwtClaims> change) {
        JwtClaims claims = new JwtClaims();
        claims.setSubject("alice");
        claims.setIssuer("https://issuer.example");
        claims.setAudience("rowlock");
        claims.setIssuedAtToNow();
        claims.setExpirationTime(inSeconds(600));
        change.accept(claims);
        JsonWebSignature jws = new JsonWebSignature();
        jws.setPayload(claims.toJson());
        return jws;
    }

    static PublicJsonWebKey ecKey(String id) throws Exception {
        PublicJsonWebKey generated = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        generated.setKeyId(id);
        return generated;
    }

    private static NumericDate inSeconds(int seconds) {
        NumericDate date = NumericDate.now();
        date.addSeconds(seconds);
        return date;
    }

    private static SaslAuthenticateResponse login(SaslConnection connection, String token) throws Exception {
        assertThat(connection.handshake(1, "OAUTHBEARER").errorCode()).isZero();
        return connection.authenticate("n,,\1auth=Bearer " + token + "\1extension=ignored\1\1");
    }

    private SaslAuthenticateResponse login(String token) throws Exception {
        try (SaslConnection connection = new SaslConnection(broker.port())) {
            return login(connection, token);
        }
    }

    private void assertRejected(String token, String reason) throws Exception {
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY)) {
            SaslAuthenticateResponse response = login(token);
            assertThat(response.errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
            assertThat(response.errorMessage()).contains(reason);
            assertThat(audit.messages())
                    .anyMatch(line -> line.contains(reason))
                    .noneMatch(line -> line.contains("eyJ"));
        }
    }

    @Test
    void aHeaderWithManyValuesIsNotParsed() throws Exception {
        JsonWebSignature jws = unsigned(claims -> {});
        jws.setAlgorithmHeaderValue("RS256");
        jws.setKeyIdHeaderValue(key.getKeyId());
        jws.setKey(key.getPrivateKey());
        jws.getHeaders().setObjectHeaderValue("chain", Collections.nCopies(4, "A".repeat(2_000)));
        assertThat(login(jws.getCompactSerialization()).errorCode()).isZero();

        jws.getHeaders().setObjectHeaderValue("chain", Collections.nCopies(1_000, Map.of()));
        assertRejected(jws.getCompactSerialization(), "not a JWT");
    }

    /** Gives Kafka's client the token in its JAAS options. */
    public static final class TokenFromOptions implements AuthenticateCallbackHandler {
        private String token = "";

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> jaas) {
            token = String.valueOf(jaas.get(0).getOptions().get("token"));
        }

        @Override
        public void handle(Callback[] callbacks) {
            if (callbacks[0] instanceof OAuthBearerTokenCallback callback) {
                callback.token(new BasicOAuthBearerToken(
                        token, Set.of(), inSeconds(600).getValueInMillis(), "alice", null));
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void theJavaClientLogsInWithAToken() throws Exception {
        Map<String, Object> client = broker.clientSettings("OAUTHBEARER", "", "");
        client.put("sasl.login.callback.handler.class", TokenFromOptions.class);
        client.put(
                "sasl.jaas.config",
                OAuthBearerLoginModule.class.getName() + " required token=\"" + token(key, any -> {}) + "\";");
        try (Admin admin = Admin.create(client)) {
            assertThat(admin.describeCluster().nodes().get()).hasSize(1);
        }
    }

    @Test
    void theClaimsMustMatchTheSettings() throws Exception {
        assertRejected(token(key, claims -> claims.setIssuer("https://elsewhere.example")), "issuer");
        assertRejected(token(key, claims -> claims.unsetClaim("iss")), "issuer");
        assertRejected(token(key, claims -> claims.setAudience("third")), "audience");
        assertRejected(token(key, claims -> claims.unsetClaim("aud")), "audience");
        assertRejected(token(key, claims -> claims.unsetClaim("sub")), "no valid sub claim");
        assertRejected(token(key, claims -> claims.setClaim("sub", 7)), "cannot be verified");
        assertRejected(token(key, claims -> claims.unsetClaim("exp")), "no exp claim");
        assertRejected(token(key, claims -> claims.setExpirationTime(inSeconds(-31))), "has expired");
        assertRejected(token(key, claims -> claims.setNotBefore(inSeconds(300))), "not valid yet");
    }

    @Test
    void theSessionLastsUntilTheTokenExpiresWithinTheClockSkew() throws Exception {
        assertThat(login(token(key, any -> {})).sessionLifetimeMs()).isBetween(300_000L, 600_000L);
        assertThat(login(token(key, claims -> claims.setExpirationTime(inSeconds(-1))))
                        .sessionLifetimeMs())
                .isBetween(1L, 29_000L);
        assertThat(login(token(key, claims -> claims.setNotBefore(inSeconds(20))))
                        .errorCode())
                .isZero();
    }

    @Test
    void aJoinGroupOutlastsItsToken() throws Exception {
        JoinGroupRequest join = new JoinGroupRequest()
                .setGroupId("slow")
                .setProtocolType("connect")
                .setSessionTimeoutMs(30_000)
                .setRebalanceTimeoutMs(30_000)
                .setProtocols(List.of(new JoinGroupRequestProtocol().setName("any")));
        Wait.await("the coordinator completes the join").untilAsserted(() -> {
            try (SaslConnection connection = new SaslConnection(broker.port())) {
                login(connection, token(key, claims -> claims.setExpirationTime(inSeconds(2))));
                JoinGroupResponse joined = (JoinGroupResponse) connection.call(ApiKey.JOIN_GROUP, 3, join);
                assertThat(joined.errorCode()).isZero();

                login(connection, token(key, any -> {}));
                assertThat(connection.isServed()).isTrue();
            }
        });
    }

    @Test
    void onlyAnAsymmetricSignatureOfAKnownKeyCounts() throws Exception {
        JsonWebSignature none = unsigned(any -> {});
        none.setAlgorithmConstraints(AlgorithmConstraints.NO_CONSTRAINTS);
        none.setAlgorithmHeaderValue("none");
        assertRejected(none.getCompactSerialization(), "not a JWT with");

        JsonWebSignature hmac = unsigned(any -> {});
        hmac.setAlgorithmHeaderValue("HS256");
        hmac.setKeyIdHeaderValue("first");
        hmac.setKey(new HmacKey(key.getPublicKey().getEncoded()));
        assertRejected(hmac.getCompactSerialization(), "not a JWT with");

        String[] alice = token(key, any -> {}).split("\\.", -1);
        String[] admin = token(key, claims -> claims.setSubject("admin")).split("\\.", -1);
        assertRejected(alice[0] + "." + admin[1] + "." + alice[2], "no key of the JWKS");
        assertRejected(token(ecKey("first"), any -> {}), "no key of the JWKS");
    }

    @Test
    void aNewKeyIsFetchedWhenATokenNamesIt() throws Exception {
        PublicJsonWebKey next = ecKey("second");
        String token = token(next, any -> {});
        Wait.until("the unknown key is rejected", () -> loginEndsWith(token, ErrorCode.SASL_AUTHENTICATION_FAILED));
        jwks = new JsonWebKeySet(key, next).toJson();
        Wait.until("the new key is accepted", () -> loginEndsWith(token, ErrorCode.NONE));
    }

    /** False after a disconnect too, which is the response while the backoff delays a fetch. */
    private boolean loginEndsWith(String token, ErrorCode expected) throws Exception {
        try {
            return login(token).errorCode() == expected.code();
        } catch (IOException disconnected) {
            return false;
        }
    }

    @Test
    void theSubjectClaimNamesThePrincipal(@TempDir Path data, @TempDir Path keys) throws Exception {
        Map<String, String> settings =
                settings(Files.writeString(keys.resolve("jwks"), jwks).toUri().toString());
        settings.put("sasl.oauthbearer.sub.claim.name", "client_id");
        try (SaslBroker other = new SaslBroker(data, OAUTH, settings);
                SaslConnection connection = new SaslConnection(other.port())) {
            login(connection, token(key, claims -> claims.setClaim("client_id", "billing")));
            assertThat(login(connection, token(key, claims -> claims.setClaim("client_id", "shipping")))
                            .errorMessage())
                    .endsWith("cannot change the principal User:billing");
        }
    }

    @Test
    void withoutKeysTheClientIsDisconnectedSoThatItRetries(@TempDir Path data) throws Exception {
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY);
                SaslBroker other = new SaslBroker(data, OAUTH, settings(url("/missing")));
                SaslConnection connection = new SaslConnection(other.port())) {
            assertThatThrownBy(() -> login(connection, token(key, any -> {}))).isInstanceOf(EOFException.class);
            assertThat(audit.messages()).anyMatch(line -> line.contains("HTTP status 404"));
        }
    }

    @Test
    void theProvidersAuthorityAndTokenNeedHttps() {
        for (String name : List.of("jwks.endpoint.ca.file", "jwks.endpoint.token.file")) {
            Map<String, String> settings = settings(url("/jwks"));
            settings.put("sasl.oauthbearer." + name, "/run/file");
            assertThatThrownBy(BrokerSettings.of(settings).sasl().oauth()::requireComplete)
                    .hasMessageContaining(name + " needs an https URL");
        }
    }

    @Test
    void theUrlTheIssuerAndTheAudienceAreRequired() {
        for (String name : List.of("jwks.endpoint.url", "expected.issuer", "expected.audience")) {
            Map<String, String> settings = settings(url("/jwks"));
            settings.remove("sasl.oauthbearer." + name);
            assertThatThrownBy(BrokerSettings.of(settings).sasl().oauth()::requireComplete)
                    .hasMessageContaining(name);
        }
    }
}
