package io.rowlock.systemtest.security;

import static io.rowlock.systemtest.security.SecuredNode.PASSWORD;
import static io.rowlock.systemtest.security.SecuredNode.USER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP guards inside Quarkus, on a secured node whose HTTPS has a certificate of its own. */
@SafetyTier
class SecuredHttpTest {

    private final SecuredNode node = new SecuredNode();
    private final TestCertificate authority = TestCertificate.authority("CN=http");
    private final HttpClient client = trusting(authority);
    private final int port = node.process().httpsPort();

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node.process());

    SecuredHttpTest() throws Exception {}

    private static HttpClient trusting(TestCertificate authority) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, authority.trustManagers().getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(tls).build();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://localhost:" + port + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return Wait.result(client.sendAsync(request.build(), BodyHandlers.ofString()));
    }

    private HttpResponse<String> topics(String header, String value) {
        return send(request("/api/v1/topics").header(header, value));
    }

    private static String basic(String password) {
        return "Basic " + Base64.getEncoder().encodeToString((USER + ":" + password).getBytes(UTF_8));
    }

    @Test
    void aUserLogsInOverHttpsAndAclsApply(@TempDir Path files) throws Exception {
        try (node) {
            RowlockProcess process = node.process();
            PemFiles pem = PemFiles.write(files, authority, authority.issue("CN=node"));
            // On a busy machine, Vert.x would log a slow start with an exception.
            process.set("quarkus.vertx.warning-exception-time", "1H");
            process.setEnvironment("QUARKUS_HTTP_TLS_CONFIGURATION_NAME", "http");
            process.setEnvironment(
                    "QUARKUS_TLS_HTTP_KEY_STORE_PEM_NODE_CERT",
                    pem.certificate().toString());
            process.setEnvironment(
                    "QUARKUS_TLS_HTTP_KEY_STORE_PEM_NODE_KEY", pem.key().toString());
            process.setEnvironment("QUARKUS_TLS_HTTP_RELOAD_PERIOD", "1m");
            process.setEnvironment("ROWLOCK_HTTP_MAX_BODY_SIZE", "1K");
            process.setEnvironment("ROWLOCK_HTTP_METRICS_LOGIN", "false");
            node.start();
            String topic = node.grantedTopic();

            String cookie = logIn(topic);
            assertErrorsAreProblems(cookie);
            new NodeHttp(process).assertWell();
            assertThat(new NodeHttp(process).metrics())
                    .contains("rowlock_logins_total{mechanism=\"PLAIN\",result=\"failure\",} 1.0");
            assertThat(new NodeHttp(process).metrics()).contains("rowlock_metrics_names_hidden 0.0");
            Wait.await("the audit lines")
                    .untilAsserted(() -> assertThat(node.auditLog())
                            .contains(
                                    "event=login-failed listener=http client=127.0.0.1",
                                    "event=denied principal=\"User:alice\" client=127.0.0.1 api=CreateTopics"));

            HttpRequest tail = request("/api/v1/topics/" + topic + "/tail")
                    .header("Cookie", cookie)
                    .build();
            HttpResponse<InputStream> stream = Wait.result(client.sendAsync(tail, BodyHandlers.ofInputStream()));
            assertThat(stream.statusCode()).isEqualTo(200);
            process.stop();
            assertThat(process.standardOutput()).doesNotContain("ERROR", "Exception", "Unrecognized", PASSWORD);

            process.start();
            logOut(process, cookie);
        }
    }

    private void logOut(RowlockProcess process, String cookie) throws SQLException {
        HttpRequest.Builder logout =
                request("/api/v1/session").header("Cookie", cookie).DELETE();
        assertThat(topics("Cookie", cookie).statusCode()).isEqualTo(200);
        try (Connection blocker = process.postgres().connect();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("LOCK TABLE rowlock.entry IN SHARE MODE");
            HttpResponse<String> unstored = send(logout);
            assertThat(unstored.statusCode()).isEqualTo(503);
            assertThat(unstored.headers().firstValue("Set-Cookie").orElseThrow())
                    .contains("Max-Age=0");
        }
        Wait.await("the logout").until(() -> send(logout).statusCode() == 204);

        process.kill();
        process.start();
        assertThat(topics("Cookie", cookie).statusCode()).isEqualTo(401);
    }

    /** Logs in with each method, and returns a session's cookie. */
    private String logIn(String topic) throws Exception {
        assertThat(send(request("/api/v1/topics")).statusCode()).isEqualTo(401);
        assertThat(topics("Authorization", basic("wrong")).statusCode()).isEqualTo(401);
        assertThat(topics("Authorization", "Bearer forged").statusCode()).isEqualTo(401);
        assertThat(topics("Authorization", basic(PASSWORD)).body()).contains(topic);
        assertThat(topics("Authorization", "Bearer " + node.issuer().token(USER, Duration.ofHours(1)))
                        .body())
                .contains(topic);
        String credentials = "{\"username\":\"%s\",\"password\":\"%s\"}".formatted(USER, PASSWORD);
        String setCookie = send(request("/api/v1/session")
                        .header("Origin", "https://localhost:" + port)
                        .POST(BodyPublishers.ofString(credentials)))
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        assertThat(setCookie).contains("; Secure");
        String cookie = setCookie.replaceFirst(";.*", "");
        assertThat(topics("Cookie", cookie).body()).contains(topic);
        return cookie;
    }

    private void assertErrorsAreProblems(String cookie) {
        HttpRequest.Builder topics =
                request("/api/v1/topics").header("Cookie", cookie).header("Content-Type", "application/json");
        assertProblem(topics.copy().POST(BodyPublishers.ofString("{\"name\":\"forbidden\"}")), 403);
        assertProblem(topics.copy().POST(BodyPublishers.ofString(" ".repeat(2000))), 413);
        assertProblem(topics.copy().method("PATCH", BodyPublishers.noBody()), 405);
        assertProblem(request("/api/v1/nothing").header("Cookie", cookie), 404);
        assertProblem(request("/q/openapi"), 401);
    }

    private void assertProblem(HttpRequest.Builder request, int status) {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
    }
}
