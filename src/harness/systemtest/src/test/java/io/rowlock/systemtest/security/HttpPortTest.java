package io.rowlock.systemtest.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Login;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The HTTP ports of a node whose settings secure only its clients' listener. A proxy's header makes a request count as remote. */
@SafetyTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpPortTest {

    private static final String TOPIC = "confidential-topic";
    private static final String GROUP = "confidential-group";
    private static final String PASSWORD = "password-of-admin";
    private static final String BASIC =
            "Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(UTF_8));

    private final Path files = TestServers.freshHome("http-port-files");
    private final TestCertificate authority = TestCertificate.authority("CN=authority");
    private final PemFiles pem = PemFiles.write(files, authority, authority.issue("CN=first"));
    private final HttpClient client = HttpClient.newBuilder().sslContext(tls()).build();
    private final RowlockProcess node = TestServers.node(
            "http-port",
            Map.of(
                    "rowlock.listeners.client.protocol",
                    "SASL_SSL",
                    "rowlock.listeners.client.tls-configuration-name",
                    "kafka",
                    "quarkus.tls.kafka.key-store.pem.0.cert",
                    pem.certificate().toString(),
                    "quarkus.tls.kafka.key-store.pem.0.key",
                    pem.key().toString(),
                    "rowlock.security.admin.username",
                    "admin",
                    "rowlock.security.admin.password",
                    PASSWORD));

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node);

    HttpPortTest() throws Exception {}

    @BeforeAll
    void startWithALaggingGroup() {
        node.launch();
        new NodeHttp(node).awaitPass("ready");
        Login login = new Login(node.bootstrap(), "SASL_SSL", "SCRAM-SHA-512", "admin", PASSWORD, pem);
        try (Admin admin = login.admin()) {
            Clients.done(admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                    .all());
            Clients.get(login.send(TOPIC, 0, "a record".getBytes(UTF_8)));
            Clients.done(admin.alterConsumerGroupOffsets(
                            GROUP, Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                    .all());
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private SSLContext tls() throws GeneralSecurityException, IOException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, authority.trustManagers().getTrustManagers(), null);
        return tls;
    }

    private HttpRequest.Builder https(String path) {
        return remote("https://localhost:" + node.httpsPort() + path);
    }

    private HttpRequest.Builder plain(String path) {
        return remote("http://127.0.0.1:" + node.httpPort() + path);
    }

    private static HttpRequest.Builder remote(String url) {
        return HttpRequest.newBuilder(URI.create(url))
                .header("X-Forwarded-For", "192.0.2.1")
                .header("Accept", "text/plain, */*");
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return Wait.result(client.sendAsync(request.build(), BodyHandlers.ofString()));
    }

    /** A wildcard would also accept the second loopback address. */
    @Test
    void bothPortsBindOnlyTheListenersAddress() {
        for (int port : List.of(node.httpPort(), node.httpsPort())) {
            assertThatThrownBy(() -> new Socket("127.0.0.2", port).close()).isInstanceOf(ConnectException.class);
        }
        assertThat(node.standardOutput()).contains("console on https://localhost:" + node.httpsPort() + "/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/api/v1/session",
                "/api/v1/topics",
                "/api/v1/topics/" + TOPIC + "/records",
                "/api/v1/topics/" + TOPIC + "/tail",
                "/registry/subjects",
                "/q/openapi",
                "/q/metrics"
            })
    void plainHttpAcceptsNoLogin(String path) {
        HttpResponse<String> response = send(plain(path).header("Authorization", BASIC));

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.headers().firstValue("WWW-Authenticate")).isEmpty();
        assertThat(response.body()).contains("HTTPS", "rowlock.http.tls-proxy=true");
    }

    @Test
    void aSessionWorksOnlyOverHttps() {
        HttpRequest.BodyPublisher login =
                BodyPublishers.ofString("{\"username\":\"admin\",\"password\":\"" + PASSWORD + "\"}");
        String setCookie = send(https("/api/v1/session").POST(login))
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        String cookie = setCookie.replaceFirst(";.*", "");

        assertThat(setCookie).contains("; Secure");
        assertThat(send(https("/api/v1/topics/" + TOPIC + "/records").header("Cookie", cookie))
                        .body())
                .contains("a record");
        assertThat(send(plain("/api/v1/topics").header("Cookie", cookie)).statusCode())
                .isEqualTo(403);
        assertThat(send(plain("/api/v1/session").POST(login)).statusCode()).isEqualTo(403);
    }

    @Test
    void metricsWithoutALoginKeepTheLagButNotTheNames() {
        Wait.await("the group's lag")
                .untilAsserted(() -> assertThat(send(https("/q/metrics").header("Authorization", BASIC))
                                .body())
                        .contains("rowlock_group_lag_records{group=\"" + GROUP, "rowlock_metrics_names_hidden 0.0"));

        for (String metrics : List.of(
                send(plain("/q/metrics")).body(), send(https("/q/metrics")).body(), new NodeHttp(node).metrics())) {
            assertThat(metrics)
                    .doesNotContain("confidential", "admin")
                    .contains(
                            "rowlock_group_lag_records{group=\"(hidden)\",topic=\"(hidden)\",} 1.0",
                            "rowlock_metrics_names_hidden 1.0")
                    .doesNotContainPattern("(?m)^(?!rowlock_).*\\(hidden\\)");
        }
        assertThat(send(plain("/q/health")).statusCode()).isEqualTo(200);
    }

    @Test
    void httpsFollowsTheRenewalOfTheListenersCertificate() throws Exception {
        TestCertificate second = authority.issue("CN=second");

        PemFiles.write(files, authority, second);

        Wait.until("the renewal", () -> {
            try (SSLSocket socket = (SSLSocket) tls().getSocketFactory().createSocket("127.0.0.1", node.httpsPort())) {
                return socket.getSession().getPeerCertificates()[0].equals(second.certificate());
            }
        });
    }
}
