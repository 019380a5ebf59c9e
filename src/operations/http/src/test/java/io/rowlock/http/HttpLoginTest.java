package io.rowlock.http;

import static io.rowlock.http.HttpFixture.basic;
import static io.rowlock.http.HttpGuardsTest.assertProblem;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.CallerLogins;
import io.rowlock.http.HttpFixture.Server;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins on a secured cluster of 2 nodes. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class HttpLoginTest {

    private static final String PASSWORD = "pass:wörd";
    private static final String SESSION = "/api/v1/session";

    private HttpFixture fixture;
    private Server server;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        fixture = new HttpFixture(data, 2, Map.of("connection.failed.authentication.delay.ms", "0"));
        fixture.secure();
        fixture.cluster().setPassword("ada", PASSWORD);
        server = fixture.serve(1, new EchoFeature("/", true), new EchoFeature("/api/v1", false));
    }

    @AfterAll
    void stop() throws IOException {
        fixture.close();
    }

    private static HttpResponse<String> user(Server target, String header, String value) {
        return target.send(target.request("/api/v1/user").header(header, value));
    }

    private HttpRequest.Builder login(String user, String password) {
        return server.request(SESSION)
                .POST(ofString(new JsonObject()
                        .put("username", user)
                        .put("password", password)
                        .encode()));
    }

    private static String setCookie(HttpResponse<String> response) {
        return response.headers().firstValue("Set-Cookie").orElseThrow();
    }

    private String cookieOf(String user, String password) {
        return setCookie(server.send(login(user, password))).replaceFirst(";.*", "");
    }

    @Test
    void onlyPublicRoutesNeedNoLogin() {
        HttpResponse<String> program = server.send(server.request("/api/v1/nothing"));
        HttpResponse<String> browser = user(server, "Sec-Fetch-Mode", "cors");

        assertProblem(program, 401, "Log in");
        assertThat(program.headers().firstValue("WWW-Authenticate").orElseThrow())
                .startsWith("Basic");
        assertProblem(browser, 401, "Log in");
        assertThat(browser.headers().allValues("WWW-Authenticate")).containsExactly("Session realm=\"Rowlock\"");
        assertThat(server.send(server.request("/").header("X-Forwarded-For", "192.0.2.1"))
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.send(server.request(SESSION)).body())
                .isEqualTo("{\"secured\":true,\"authenticated\":false,\"user\":null,\"oidcLoginUrl\":null}");
    }

    @Test
    void metricsCanRequireAUserWhoMayDescribeTheCluster() {
        HttpSettings settings = new HttpSettings(
                false, false, Set.of(), Set.of(), 1024, 1, Duration.ofHours(1), true, HttpFixture.PLAIN);
        Server guarded = fixture.serve(() -> fixture.gateway(1), settings);
        fixture.cluster().setPassword("prometheus", PASSWORD);
        fixture.cluster().allow("prometheus", AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        Function<String, HttpResponse<String>> scrape = user ->
                guarded.send(guarded.request("/q/metrics").header("Authorization", HttpFixture.basic(user, PASSWORD)));

        assertThat(guarded.send(guarded.request("/q/health")).body()).isEqualTo("UP");
        for (String path : List.of("/q/metrics", "/q//metrics/", "/q/%6detrics", "/q/health/../metrics")) {
            assertProblem(guarded.send(guarded.request(path)), 401, "Log in");
        }
        assertProblem(scrape.apply("ada"), 403, "Describe permission on the cluster");
        assertThat(scrape.apply("prometheus").body()).isEqualTo("metrics");
    }

    private static HttpSettings settings(@Nullable Boolean metricsLogin, boolean needsTls) {
        return new HttpSettings(
                true,
                false,
                Set.of(),
                Set.of(),
                1024,
                8,
                Duration.ofHours(1),
                metricsLogin,
                new HttpTransport(needsTls, 8443, true));
    }

    @Test
    void metricsHaveNamesOnlyWithALoginOrByChoice() {
        Function<String, HttpRequest.Builder> as =
                login -> server.request("/q/metrics").header("Authorization", login);
        Server revealing = fixture.serve(() -> fixture.gateway(1), settings(false, true));
        Server starting = fixture.serve(() -> null, HttpFixture.DEFAULTS);

        for (String path : List.of("/q/metrics", "/q//metrics/", "/q/%6detrics", "/q/health/../metrics")) {
            assertThat(server.send(server.request(path)).body()).isEqualTo("unnamed");
        }
        assertThat(starting.send(starting.request("/q/metrics")).body()).isEqualTo("unnamed");
        assertThat(server.send(as.apply(basic(HttpFixture.ADMIN, HttpFixture.ADMIN_PASSWORD)))
                        .body())
                .isEqualTo("metrics");
        assertProblem(server.send(as.apply(basic("ada", PASSWORD))), 403, "Describe permission on the cluster");
        assertProblem(server.send(as.apply("Basic")), 401, "Authorization header");
        assertThat(revealing
                        .send(revealing.request("/q/metrics").header("Via", "proxy"))
                        .body())
                .isEqualTo("metrics");
    }

    @Test
    void withTlsPlainHttpFromElsewhereAcceptsNoLoginAndAsksForNone() {
        Server plain = fixture.serve(
                () -> fixture.gateway(1),
                settings(null, true),
                new EchoFeature("/api/v1", false),
                new EchoFeature("/", true));
        Function<String, HttpRequest.Builder> remote =
                path -> plain.request(path).header("X-Forwarded-Proto", "https");
        String admin = basic(HttpFixture.ADMIN, HttpFixture.ADMIN_PASSWORD);
        String cookie = cookieOf(HttpFixture.ADMIN, HttpFixture.ADMIN_PASSWORD);

        for (HttpRequest.Builder request : List.of(
                remote.apply("/"),
                remote.apply("/api/v1/user"),
                remote.apply("/api/v1/user").header("Authorization", admin),
                remote.apply("/api/v1/user").header("Cookie", cookie),
                remote.apply("/q/metrics").header("Authorization", admin),
                remote.apply(SESSION).POST(ofString("{\"username\":\"ada\",\"password\":\"" + PASSWORD + "\"}")))) {
            HttpResponse<String> response = plain.send(request);
            assertProblem(response, 403, "rowlock.http.tls-proxy=true");
            assertThat(response.headers().map()).doesNotContainKeys("WWW-Authenticate", "Set-Cookie");
        }
        assertThat(plain.send(remote.apply("/q/health")).body()).isEqualTo("UP");
        assertThat(plain.send(remote.apply("/q/metrics").header("Cookie", cookie))
                        .body())
                .isEqualTo("unnamed");
        assertThat(user(plain, "Authorization", admin).body()).isEqualTo("User:admin");
    }

    @Test
    void aBodyIsReadAfterTheLogin() {
        var post = server.request("/api/v1/length/a").POST(ofString("x".repeat(300_000)));

        assertProblem(server.send(post), 401, "Log in");
        assertThat(server.send(post.header("Authorization", basic("ada", PASSWORD)))
                        .body())
                .isEqualTo("a300000");
        assertProblem(server.send(post.header("Origin", "https://evil.example")), 403, "evil.example");
    }

    @Test
    void failedLoginsAreAuditedAndDoNotRevealUsers() {
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY)) {
            HttpResponse<String> wrong = user(server, "Authorization", basic("ada", "guess"));
            HttpResponse<String> unknown = server.send(login("nobody", "guess"));

            assertProblem(wrong, 401, "Invalid username or password");
            assertThat(unknown.body()).isEqualTo(wrong.body());
            assertThat(audit.messages())
                    .hasSize(2)
                    .allMatch(line -> line.contains("event=login-failed listener=http client=127.0.0.1"))
                    .noneMatch(line -> line.contains("guess"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Basic, must be Basic",
        "Basic !!!, must be Basic",
        "Basic YWRh, must be Basic",
        "Basic YWRhOg==, must have a username and a password",
        "Digest x, must be Basic",
        "Bearer x, OAUTHBEARER"
    })
    void unusableCredentialsAreExplained(String header, String detail) {
        assertProblem(user(server, "Authorization", header), 401, detail);
    }

    @ParameterizedTest
    @CsvSource({"''", "[]", "{", "{\"username\":1}"})
    void aMalformedLoginIsABadRequest(String body) {
        assertProblem(server.send(server.request(SESSION).POST(ofString(body))), 400, "username and password");
    }

    @Test
    void everyNodeAcceptsASession() {
        Server other = fixture.serve(2, new EchoFeature("/api/v1", false));
        String cookie = cookieOf("ada", PASSWORD);

        assertThat(user(other, "Cookie", cookie).body()).isEqualTo("User:ada");
        assertThat(other.send(other.request(SESSION).header("Cookie", cookie)).body())
                .isEqualTo("{\"secured\":true,\"authenticated\":true,\"user\":\"User:ada\",\"oidcLoginUrl\":null}");
        assertThat(setCookie(other.send(other.request(SESSION).DELETE()))).contains("rowlock_session=;", "Max-Age=0");
    }

    @Test
    void aLogoutEndsOnlyItsOwnSessionOnEveryNode() {
        String cookie = cookieOf("ada", PASSWORD);
        String kept = HttpLogins.SESSION_COOKIE + "=" + startSession("ada", Duration.ofHours(1));
        Server other = fixture.serve(2, new EchoFeature("/api/v1", false));

        assertThat(server.send(server.request(SESSION).header("Cookie", cookie).DELETE())
                        .statusCode())
                .isEqualTo(204);

        assertProblem(user(server, "Cookie", cookie), 401, "session has ended");
        Wait.await("the other node")
                .untilAsserted(() -> assertProblem(user(other, "Cookie", cookie), 401, "session has ended"));
        assertThat(user(other, "Cookie", kept).body()).isEqualTo("User:ada");
    }

    @Test
    void manyLogoutsReviveNoSessionAndEndNoneOfAnotherUser() {
        fixture.cluster().setPassword("grace", PASSWORD);
        CallerLogins logins = fixture.gateway(1).logins();
        String otherUser = startSession("ada", Duration.ofMinutes(10));
        String older = startSession("grace", Duration.ofMinutes(10));
        String newer = startSession("grace", Duration.ofDays(30));
        List<String> ended = IntStream.rangeClosed(1, 102)
                .mapToObj(hours -> startSession("grace", Duration.ofHours(hours)))
                .toList();

        ended.forEach(token -> Wait.result(logins.endSession("", token)));

        assertThat(ended).allMatch(token -> logins.withSession("", token) == null);
        assertThat(logins.withSession("", older)).isNull();
        assertThat(logins.withSession("", newer)).isEqualTo(Principal.user("grace"));
        assertThat(logins.withSession("", otherUser)).isEqualTo(Principal.user("ada"));
    }

    private String startSession(String user, Duration lifetime) {
        return Wait.result(fixture.gateway(1).logins().startSession(user, PASSWORD, null, lifetime));
    }

    @Test
    void theCookieIsSecureOverHttps() {
        assertThat(setCookie(server.send(login("ada", PASSWORD))))
                .containsIgnoringCase("HttpOnly")
                .contains("SameSite=Strict")
                .doesNotContain("Secure");
        assertThat(setCookie(
                        server.send(login("ada", PASSWORD).header("Origin", "https://127.0.0.1:" + server.port()))))
                .contains("; Secure");
    }

    @Test
    void alteredAndExpiredSessionsAreRejected() {
        String[] parts = cookieOf("ada", PASSWORD).split("[=.]", -1);
        String admin = Base64.getUrlEncoder().withoutPadding().encodeToString(HttpFixture.ADMIN.getBytes(UTF_8));
        String expired = Wait.result(fixture.gateway(1).logins().startSession("ada", PASSWORD, null, Duration.ZERO));

        for (String token : List.of(
                admin + "." + parts[2] + "." + parts[3],
                parts[1] + ".9" + parts[2] + "." + parts[3],
                "a." + parts[2] + "." + parts[3],
                "garbage",
                expired)) {
            assertProblem(user(server, "Cookie", parts[0] + "=" + token), 401, "session has ended");
        }
    }

    @Test
    void aNewPasswordEndsSessionsAndCachedLogins() {
        fixture.cluster().setPassword("bob", "first");
        String cookie = cookieOf("bob", "first");
        assertThat(user(server, "Authorization", basic("bob", "first")).body()).isEqualTo("User:bob");

        fixture.cluster().setPassword("bob", "second");

        assertProblem(user(server, "Cookie", cookie), 401, "session has ended");
        assertProblem(user(server, "Authorization", basic("bob", "first")), 401, "Invalid");
        assertThat(user(server, "Authorization", basic("bob", "second")).body()).isEqualTo("User:bob");
    }

    @Test
    void anAnonymousSuperUserIsAdmittedAsWithSecurityOff(@TempDir Path data) throws IOException {
        try (HttpFixture migrating = new HttpFixture(data, 1, Map.of("super.users", "User:ANONYMOUS"))) {
            migrating.cluster().enforceAcls();
            Server open = migrating.serve(1, new EchoFeature("/api/v1", false));

            assertThat(open.send(open.request("/api/v1/user")).body()).isEqualTo("User:ANONYMOUS");
            assertProblem(user(open, "X-Forwarded-For", "192.0.2.1"), 401, "rowlock.http.allow-remote");
        }
    }
}
