package io.rowlock.http;

import static io.rowlock.http.HttpFixture.DEFAULTS;
import static java.net.http.HttpRequest.BodyPublishers.ofByteArray;
import static java.net.http.HttpRequest.BodyPublishers.ofInputStream;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.http.HttpFixture.Server;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mounting, errors and limits, with security off. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpGuardsTest {

    private static final int BODY_LIMIT = 2 * RequestSlots.SLOT_BYTES;

    private HttpFixture fixture;
    private Server server;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        fixture = new HttpFixture(data, 1);
        server = serve(
                true,
                256,
                new EchoFeature("/", true),
                new EchoFeature("/api/v1", false),
                new EchoFeature("/q/openapi", false),
                new EchoFeature.WithErrorCodes("/registry"));
    }

    @AfterAll
    void stop() throws IOException {
        fixture.close();
    }

    private Server serve(boolean enabled, int maxRequests, HttpFeature... features) {
        return fixture.serve(
                () -> fixture.gateway(1),
                new HttpSettings(
                        enabled,
                        false,
                        Set.of(),
                        Set.of(),
                        BODY_LIMIT,
                        maxRequests,
                        DEFAULTS.sessionLifetime(),
                        null,
                        HttpFixture.PLAIN),
                features);
    }

    private static HttpResponse<String> get(Server target, String path) {
        return target.send(target.request(path));
    }

    static void assertProblem(HttpResponse<String> response, int status, String detail) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        JsonObject problem = new JsonObject(response.body());
        assertThat(problem.getInteger("status")).isEqualTo(status);
        assertThat(problem.getString("detail")).contains(detail);
    }

    /** Sends a request that Java's client would not. */
    private static Socket open(Server target, String requestLine, String... headers) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), target.port());
        socket.getOutputStream()
                .write((requestLine + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\n\r\n").getBytes(US_ASCII));
        return socket;
    }

    private static String statusLine(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
    }

    @ParameterizedTest
    @CsvSource({
        "/, /",
        "/api/v1, /api/v1",
        "/api/v1/, /api/v1",
        "/q/openapi, /q/openapi",
        "/q/health, UP",
        "/api/v1/user, User:ANONYMOUS",
        "/registry/../api/v1/user, User:ANONYMOUS"
    })
    void aRequestReachesTheFeatureWithTheLongestPath(String path, String body) {
        assertThat(get(server, path).body()).isEqualTo(body);
    }

    @Test
    void aRouterIsCreatedOnceByTheFirstAdmittedRequest() {
        EchoFeature feature = new EchoFeature("/api/v1", false);
        Server fresh = fixture.serve(1, feature);
        assertProblem(fresh.send(fresh.request("/api/v1").header("Origin", "null")), 403, "page of null");
        assertProblem(get(fresh, "/api/v1x"), 404, "/api/v1x");
        assertThat(feature.routersCreatedOffTheEventLoop).hasValue(0);

        assertThat(get(fresh, "/api/v1").statusCode()).isEqualTo(200);
        assertThat(get(fresh, "/api/v1").statusCode()).isEqualTo(200);

        assertThat(feature.routersCreatedOffTheEventLoop).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({
        "/api/v1/nothing, 404, There is no resource at /api/v1/nothing.",
        "/api/v1/length/a, 405, does not support the method GET",
        "/api/v1/conflict, 409, It exists.",
        "/api/v1/unavailable, 503, Node 2 is unavailable: it is down.",
        "/api/v1/bug, 500, log has the cause"
    })
    void errorsAreProblemDetails(String path, int status, String detail) {
        HttpResponse<String> response = get(server, path);

        assertProblem(response, status, detail);
        assertThat(response.body()).doesNotContain("internal detail");
        assertThat(response.headers().firstValue("Allow").orElse("")).isEqualTo(status == 405 ? "POST" : "");
    }

    @Test
    void aFeatureFormatsTheErrorsOfTheGuardsToo() {
        assertThat(server.send(server.request("/registry").header("Origin", "http://elsewhere.example"))
                        .body())
                .isEqualTo("{\"error_code\":403}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/api/v1/nothing"})
    void responsesHaveTheSecurityHeaders(String path) {
        var headers = get(server, path).headers();

        assertThat(headers.firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        assertThat(headers.firstValue("X-Content-Type-Options")).hasValue("nosniff");
    }

    @ParameterizedTest
    @CsvSource({
        "/, Host: rebound.example, 403",
        "/api/v1/user, Host: rebound.example, 403",
        "/api/v1/session, Host: rebound.example, 403",
        "/q/health, Host: rebound.example, 200",
        "/api/v1/user, Host: localhost:18080, 200",
        "/api/v1/%zz, Host: localhost, 400"
    })
    void theHostAndThePathAreChecked(String path, String host, String status) throws IOException {
        try (Socket socket = open(server, "GET " + path, host)) {
            assertThat(statusLine(socket)).contains(status);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Forwarded-For", "Forwarded"})
    void aForwardedRequestIsNotLocal(String header) {
        assertProblem(
                server.send(server.request("/api/v1/user").header(header, "127.0.0.1")),
                403,
                "rowlock.http.allow-remote=true");
    }

    @Test
    void aPageOfThisNodeMayChangeStateOverBothHttpVersions() {
        for (HttpClient.Version version : HttpClient.Version.values()) {
            Server target = new Server(
                    server.port(),
                    server.routes(),
                    HttpClient.newBuilder().version(version).build());
            assertThat(get(target, "/api/v1/user").version()).isEqualTo(version);
            var post = target.request("/api/v1/length/a").POST(ofByteArray(new byte[3]));

            assertThat(target.send(post.copy().header("Origin", "http://127.0.0.1:" + server.port()))
                            .body())
                    .isEqualTo("a3");
            assertProblem(target.send(post.header("Origin", "http://127.0.0.1:1")), 403, "rowlock.http.allowed-hosts");
        }
    }

    @Test
    void aRequestThatUpgradesToHttp2MayHaveALargeBody() {
        Server upgrading = new Server(server.port(), server.routes(), HttpClient.newHttpClient());
        HttpResponse<String> response =
                upgrading.send(upgrading.request("/api/v1/length/a").POST(ofByteArray(new byte[BODY_LIMIT])));
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(response.body()).isEqualTo("a" + BODY_LIMIT);
    }

    @Test
    void aBodyOverTheLimitIsRejected() throws IOException {
        var post = server.request("/api/v1/length/a");
        byte[] tooLarge = new byte[BODY_LIMIT + 1];

        assertProblem(server.send(post.POST(ofByteArray(tooLarge))), 413, "rowlock.http.max-body-size");
        assertProblem(
                server.send(post.POST(ofInputStream(() -> new ByteArrayInputStream(tooLarge)))), 413, "524288 bytes");
        assertProblem(server.send(server.request("/length/a").POST(ofByteArray(new byte[9000]))), 413, "8192 bytes");
        assertThat(server.send(post.POST(ofByteArray(new byte[BODY_LIMIT]))).body())
                .isEqualTo("a" + BODY_LIMIT);
        try (Socket unsent = open(server, "POST /api/v1/length/a", "Host: localhost", "Content-Length: 9999999999")) {
            assertThat(statusLine(unsent)).contains("413");
        }
    }

    @Test
    void openStreamsAndLargeBodiesCountTowardsTheLimit() throws IOException {
        Server limited = serve(true, 2, new EchoFeature("/api/v1", false));
        try (Socket first = open(limited, "GET /api/v1/stream", "Host: localhost")) {
            assertThat(statusLine(first)).contains("200");
            assertProblem(
                    limited.send(
                            limited.request("/api/v1/length/a").POST(ofByteArray(new byte[RequestSlots.SLOT_BYTES]))),
                    503,
                    "rowlock.http.max-requests");
            try (Socket second = open(limited, "GET /api/v1/stream", "Host: localhost")) {
                assertThat(statusLine(second)).contains("200");
                assertProblem(get(limited, "/api/v1"), 503, "limit of 2");
                assertThat(get(limited, "/q/health").body()).isEqualTo("UP");
            }
            Wait.until("a slot is free", () -> get(limited, "/api/v1").statusCode() == 200);
        }
    }

    @Test
    void stoppingEndsStreamsAndRejectsRequests() throws IOException {
        Server stopping = fixture.serve(1, new EchoFeature("/api/v1", false));
        try (Socket stream = open(stopping, "GET /api/v1/stream", "Host: localhost")) {
            assertThat(statusLine(stream)).contains("200");

            stopping.routes().stop();

            stream.getInputStream().readAllBytes();
        }
        assertProblem(get(stopping, "/api/v1"), 503, "stopping");
    }

    @Test
    void aStartingNodeRespondsWith503() {
        HttpResponse<String> response = get(fixture.serve(() -> null, DEFAULTS, new EchoFeature("/", true)), "/");

        assertProblem(response, 503, "starting");
        assertThat(response.headers().firstValue("Retry-After")).isPresent();
    }

    @Test
    void theRoutesCanBeTurnedOff() {
        Server off = serve(false, 1, new EchoFeature("/", true), new EchoFeature("/q/openapi", false));

        assertProblem(get(off, "/"), 404, "rowlock.http.enabled");
        assertProblem(get(off, "/q/openapi"), 404, "rowlock.http.enabled");
        assertProblem(get(off, "/api/v1/session"), 404, "rowlock.http.enabled");
        assertThat(get(off, "/q/health").body()).isEqualTo("UP");
    }

    @Test
    void theSessionSaysThatSecurityIsOff() {
        assertThat(get(server, "/api/v1/session").body())
                .isEqualTo(
                        "{\"secured\":false,\"authenticated\":false,\"user\":\"User:ANONYMOUS\",\"oidcLoginUrl\":null}");
    }
}
