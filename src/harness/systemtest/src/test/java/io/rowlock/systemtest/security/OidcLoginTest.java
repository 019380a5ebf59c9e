package io.rowlock.systemtest.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.oauth.MockIssuer;
import io.rowlock.testkit.oauth.MockIssuer.IdTokens;
import io.rowlock.testkit.oauth.SigningKey;
import io.rowlock.testkit.oauth.TokenFormat;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The console's login by OpenID Connect behind a load balancer: it starts on node 1, and its callback reaches node 2. */
@SafetyTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OidcLoginTest {

    /** Nothing connects to this address. */
    private static final String CONSOLE = "https://rowlock.example/";

    private static final String LOGIN = "/api/v1/session/oidc";
    private static final String PASSWORD = "password-of-admin";

    /** Of a node to the provider. */
    private static final int POOLED_CONNECTIONS = 5;

    private final HttpClient client = HttpClient.newHttpClient();
    private MockIssuer issuer;
    private MockIssuer bearerIssuer;
    private RowlockCluster cluster;

    /** A login that has reached the provider. */
    private record Started(URI authorization, String cookie) {}

    @BeforeAll
    void start(@TempDir Path files) throws Exception {
        assumeTrue(Target.current() == Target.ROWLOCK);
        TestCertificate authority = TestCertificate.authority("CN=authority");
        issuer = MockIssuer.withTls(authority);
        bearerIssuer = new MockIssuer();
        issuer.setDown(true);
        Map<String, String> settings = new HashMap<>(issuer.consoleSettings(CONSOLE));
        Path trusted = Files.writeString(files.resolve("ca.crt"), authority.certificatePem());
        settings.put("quarkus.tls.provider.trust-store.pem.certs", trusted.toString());
        settings.put("rowlock.http.oidc.tls-configuration-name", "provider");
        settings.put("rowlock.http.oidc.user-claim", "email");
        settings.put("rowlock.listeners.client.protocol", "SASL_PLAINTEXT");
        settings.put("rowlock.listeners.client.sasl-mechanisms", "SCRAM-SHA-512,OAUTHBEARER");
        TokenFormat.ENTRA_V2
                .settings(bearerIssuer.jwksUrl())
                .forEach((name, value) -> settings.put("rowlock.broker." + name, value));
        settings.put("rowlock.security.admin.username", "admin");
        settings.put("rowlock.security.admin.password", PASSWORD);
        cluster = RowlockCluster.direct(TestServers.freshHome("oidc"), 2, TestServers.nodeOptions(), id -> settings);
        cluster.start();
    }

    @AfterEach
    void theLogHasNoSecret() {
        assertThat(cluster.output()).doesNotContain(MockIssuer.CLIENT_SECRET, "eyJ", "Unrecognized");
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
            issuer.close();
            bearerIssuer.close();
        }
    }

    private Admin admin() {
        return Admin.create(Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=admin password=\"" + PASSWORD
                        + "\";"));
    }

    private HttpRequest.Builder request(int node, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + cluster.node(node).httpPort() + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return Wait.result(client.sendAsync(request.build(), BodyHandlers.ofString()));
    }

    private HttpResponse<String> get(int node, String path, String cookie) {
        return send(request(node, path).header("Cookie", cookie));
    }

    private static String location(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    /** Returns the cookies that a response stores in the browser. */
    private static List<String> cookies(HttpResponse<String> response) {
        return response.headers().allValues("Set-Cookie").stream()
                .filter(cookie -> !cookie.contains("Max-Age=0"))
                .map(cookie -> cookie.replaceFirst(";.*", ""))
                .toList();
    }

    private Started begin() {
        HttpResponse<String> response = send(request(1, LOGIN));
        assertThat(location(response)).as(cluster::output).startsWith(issuer.url() + "authorize?");
        return new Started(URI.create(location(response)), String.join("; ", cookies(response)));
    }

    private HttpResponse<String> callBack(String query, String cookie) {
        return get(2, LOGIN + "/callback?" + query, cookie);
    }

    private HttpResponse<String> logIn(IdTokens tokens) throws Exception {
        Started started = begin();
        return callBack(issuer.approve(started.authorization(), tokens).getRawQuery(), started.cookie());
    }

    private IdTokens token(SigningKey key, Consumer<Map<String, Object>> change) {
        return claims -> {
            claims.put("email", "ada@example.com");
            change.accept(claims);
            return key.sign(claims);
        };
    }

    private IdTokens valid() {
        return token(issuer.key(), claims -> claims.put("email_verified", true));
    }

    private HttpResponse<String> logInWith(String claim, Object value) throws Exception {
        return logIn(token(issuer.key(), claims -> claims.put(claim, value)));
    }

    private String session(HttpResponse<String> callback) {
        assertThat(location(callback)).as(cluster::output).isEqualTo(CONSOLE);
        assertThat(cookies(callback)).singleElement().asString().startsWith("rowlock_session=");
        return cookies(callback).get(0);
    }

    private void assertFails(HttpResponse<String> response, String kind, String reason) {
        assertThat(location(response)).as(cluster::output).isEqualTo(CONSOLE + "?login-failure=" + kind);
        assertThat(cookies(response)).isEmpty();
        assertAudited("reason=\"OIDC: " + reason);
    }

    private void assertAudited(String text) {
        Wait.await("the audit line")
                .untilAsserted(() -> assertThat(cluster.output()).contains(text));
    }

    @Test
    @Order(1)
    void theNodesServeWhileTheProviderIsDown() throws Exception {
        try (Admin admin = admin()) {
            Clients.done(admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all());
            ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
            assertThat(Wait.result(admin.describeConfigs(List.of(node)).all().toCompletionStage())
                            .toString())
                    .contains("num.partitions")
                    .doesNotContain(MockIssuer.CLIENT_SECRET);
        }
        String basic = "Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(UTF_8));
        assertThat(send(request(1, "/api/v1/topics").header("Authorization", basic))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(request(1, "/q/metrics").header("Cookie", "q_session=forged; q_auth=forged"))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(request(1, "/q/metrics").header("Authorization", "Bearer forged"))
                        .statusCode())
                .isEqualTo(401);
        for (String path : List.of("/q/health/live", "/")) {
            assertThat(send(request(1, path)
                                    .header("Authorization", "Bearer forged")
                                    .header("Cookie", "q_session=forged; q_auth=forged"))
                            .statusCode())
                    .isEqualTo(200);
        }
        assertThat(issuer.requests()).isZero();

        HttpResponse<String> unavailable = send(request(1, LOGIN));
        issuer.setDown(false);

        assertFails(unavailable, "unavailable", "the request to the provider failed");
        session(logIn(valid()));
    }

    @Test
    void aclsAndLogoutApplyOnEachNode() throws Exception {
        // A token with many groups exceeds the size of a cookie.
        String cookie = session(logInWith(
                "groups",
                Stream.generate(() -> UUID.randomUUID().toString()).limit(200).toList()));
        for (int node : new int[] {1, 2}) {
            assertThat(get(node, "/api/v1/session", cookie).body()).contains("\"User:oidc/ada@example.com\"");
        }
        HttpRequest.Builder create = request(1, "/api/v1/topics")
                .header("Cookie", cookie)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"name\":\"denied\"}"));
        assertThat(send(create).statusCode()).isEqualTo(403);
        assertAudited("event=denied principal=\"User:oidc/ada@example.com\"");
        assertThat(get(1, "/api/v1/topics", cookie).body()).doesNotContain("orders");

        try (Admin admin = admin()) {
            Rights.grant(admin, Rights.produceAndConsume("oidc/ada@example.com", "orders"));
        }
        Wait.until(
                "the ACL applies", () -> get(1, "/api/v1/topics", cookie).body().contains("orders"));

        assertThat(send(request(1, "/api/v1/session").header("Cookie", cookie).DELETE())
                        .statusCode())
                .isEqualTo(204);
        Wait.until("the logout applies", () -> get(2, "/api/v1/topics", cookie).statusCode() == 401);
    }

    @Test
    void aRequestCannotChooseWhereTheLoginEnds() throws Exception {
        HttpResponse<String> response =
                send(request(1, LOGIN + "?redirect_uri=https://other.example&next=//other.example")
                        .header("X-Forwarded-Host", "other.example"));
        URI authorization = URI.create(location(response));

        assertThat(authorization.getQuery())
                .contains("redirect_uri=" + CONSOLE + "api/v1/session/oidc/callback&", "code_challenge_method=S256")
                .doesNotContain("other.example");
        assertThat(response.headers().allValues("Set-Cookie"))
                .singleElement()
                .asString()
                .contains("Secure", "HTTPOnly", "SameSite=Lax", "Max-Age=600", "Path=" + LOGIN);
        String query = issuer.approve(authorization, valid()).getRawQuery();
        session(callBack(query + "&next=//other.example", cookies(response).get(0)));
    }

    @Test
    void aCallbackNeedsTheBrowserThatStartedTheLogin() throws Exception {
        Started own = begin();
        Started other = begin();
        String query = issuer.approve(other.authorization(), valid()).getRawQuery();
        String code = query.replaceFirst("&state=.*", "");
        String ownState =
                issuer.approve(own.authorization(), valid()).getRawQuery().replaceFirst(".*&", "&");

        assertFails(callBack(query, "none=1"), "state", "the browser sent no cookie");
        assertFails(callBack(query, own.cookie()), "state", "the callback has no code, or its state");
        assertFails(callBack(code, other.cookie()), "state", "the browser sent no cookie");
        String cookie = other.cookie();
        assertFails(callBack(query, cookie.replaceFirst("\\.[^.]*$", ".AAAA")), "state", "the login's cookie cannot");
        String name = cookie.substring(0, cookie.indexOf('=')).replace("q_auth", "q_session");
        assertFails(callBack(query, name + "_chunk_x=1; " + name + "_chunk_y=1"), "state", "the browser sent no");
        assertFails(
                callBack(code + ownState, own.cookie()), "token", "the token endpoint responded with invalid_grant");
        assertFails(
                callBack("error=access_denied&error_description=a%0Ab" + ownState, own.cookie()),
                "denied",
                "the provider responded with access_denied: a\\u000ab");
    }

    @Test
    void aBearerTokenWithManyGroupsWorksInBothVersionsOfHttp() throws Exception {
        String token = TokenFormat.ENTRA_V2.token(bearerIssuer.key());
        assertThat(token.length()).isGreaterThan(8 << 10);
        // This request upgrades the connection to HTTP/2.
        send(request(1, "/api/v1/session"));

        for (HttpClient.Version version : HttpClient.Version.values()) {
            HttpResponse<String> response =
                    send(request(1, "/api/v1/session").version(version).header("Authorization", "Bearer " + token));
            assertThat(response.version()).isEqualTo(version);
            assertThat(response.body()).contains("User:" + TokenFormat.ENTRA_V2.user());
        }
    }

    @Test
    void aCodeWorksOnce() throws Exception {
        Started started = begin();
        String query = issuer.approve(started.authorization(), valid()).getRawQuery();

        session(callBack(query, started.cookie()));
        assertFails(callBack(query, started.cookie()), "token", "the token endpoint responded with invalid_grant");
    }

    @Test
    void anInvalidIdTokenIsRejected() throws Exception {
        assertFails(logInWith("nonce", "other"), "token", "the ID token does not have the login's nonce");
        assertFails(logIn(token(issuer.key(), claims -> claims.remove("nonce"))), "token", "the ID token does not");
        assertFails(logInWith("aud", "other"), "token", "the ID token has another audience");
        assertFails(logInWith("iss", issuer.url() + "other"), "token", "the ID token has another issuer");
        assertFails(logInWith("exp", 1_700_000_000), "token", "the ID token has expired");
        IdTokens forged = token(SigningKey.generate(issuer.key().id()), claims -> {});
        assertFails(logIn(forged), "token", "the ID token has no signature of the provider's keys");
        assertFails(
                logIn(claims -> issuer.key().sign(claims, "alg", "none").replaceFirst("[^.]*$", "")),
                "token",
                "the ID token ");
    }

    @Test
    void theTokenNeedsAUsableName() throws Exception {
        assertFails(logIn(issuer.key()::sign), "name", "the ID token has no email claim");
        assertFails(logInWith("email", List.of("admin")), "name", "the ID token has no email claim");
        assertFails(logInWith("email_verified", false), "name", "the provider has not verified");

        String namesake = session(logInWith("email", "admin"));
        assertThat(get(1, "/api/v1/acls", namesake).statusCode()).isEqualTo(403);
    }

    @Test
    void aNewKeyOfTheProviderIsFetched() throws Exception {
        session(logIn(valid()));
        SigningKey next = SigningKey.generate("next");
        issuer.publish(List.of(issuer.key().jwk(), SigningKey.generate("enc").jwk("use", "enc"), next.jwk()));

        session(logIn(token(next, claims -> {})));
    }

    @Test
    void theProviderFailsDuringALogin() throws Exception {
        Started started = begin();
        String query = issuer.approve(started.authorization(), valid()).getRawQuery();
        issuer.setDown(true);
        HttpResponse<String> callback = callBack(query, started.cookie());
        issuer.setDown(false);

        assertFails(callback, "unavailable", "the request to the provider failed");
    }

    @Test
    void aSilentProviderKeepsNoConnection() throws Exception {
        session(logIn(valid()));
        Started started = begin();
        HttpRequest callback = request(
                        2,
                        LOGIN + "/callback?"
                                + issuer.approve(started.authorization(), valid())
                                        .getRawQuery())
                .header("Cookie", started.cookie())
                .build();
        issuer.setSilent(true);

        List<HttpResponse<String>> responses = Stream.generate(
                        () -> client.sendAsync(callback, BodyHandlers.ofString()))
                .limit(POOLED_CONNECTIONS)
                .toList()
                .stream()
                .map(Wait::result)
                .toList();
        issuer.setSilent(false);

        responses.forEach(response -> assertFails(response, "unavailable", "the request to the provider failed"));
        session(logIn(valid()));
    }

    @Test
    void aRotatedSecretEndsSessionsAndLoginsContinue() throws Exception {
        String cookie = session(logIn(valid()));
        Path client = Files.writeString(cluster.home().resolve("admin.properties"), """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=admin password="%s";
                """.formatted(PASSWORD));

        cluster.node(1)
                .run(
                        "cluster",
                        "rotate-secret",
                        "--yes",
                        "--timeout=2m",
                        "-b",
                        cluster.bootstrap(),
                        "--command-config",
                        client.toString())
                .expectSuccess();

        for (int node : new int[] {1, 2}) {
            Wait.until(
                    "the session ends",
                    () -> get(node, "/api/v1/topics", cookie).statusCode() == 401);
        }
        // Node 1 has derived a key from each secret, and node 2 only from the new one.
        cluster.node(2).stop();
        cluster.node(2).start();
        session(logIn(valid()));
    }
}
