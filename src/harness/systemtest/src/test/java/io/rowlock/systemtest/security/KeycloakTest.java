package io.rowlock.systemtest.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Logs in with a real Keycloak and the settings of the manual, before and after it rotates its keys. */
@LongTier
@Timeout(1800)
class KeycloakTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String SERVICE = "User:service-account-checkout";

    /** The address on the page. Nothing connects to it. */
    private static final String CONSOLE = "https://rowlock.example.com";

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void clientsAndTheConsoleLogInAcrossARotationOfKeys() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (Keycloak keycloak = new Keycloak();
                RowlockProcess node = TestServers.node("keycloak", settings(keycloak))) {
            System.setProperty(ALLOWED_URLS, keycloak.tokenUrl());
            node.setEnvironment("OIDC_CLIENT_SECRET", Keycloak.SECRET);
            node.start();
            keycloak.createRealm(CONSOLE);
            assertLoginsWork(node, keycloak);
            assertThatThrownBy(() -> createTopic(node, keycloak, "without-audience"))
                    .hasRootCauseInstanceOf(SaslAuthenticationException.class);
            String first = keycloak.accessToken("checkout");

            keycloak.addKey(200);
            assertThat(keycloak.accessToken("checkout"))
                    .as("the header names another key")
                    .doesNotStartWith(first.substring(0, first.indexOf('.')));
            assertLoginsWork(node, keycloak);
            assertThat(status(node, first)).isEqualTo(200);

            keycloak.withdrawFirstKey();
            keycloak.addKey(300);
            assertLoginsWork(node, keycloak);
            Wait.await("the withdrawn key is rejected")
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> status(node, first) == 401);
            assertThat(node.output()).doesNotContain(Keycloak.SECRET, "eyJ");
        } finally {
            System.clearProperty(ALLOWED_URLS);
        }
    }

    private static Map<String, String> settings(Keycloak keycloak) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "rowlock.listeners.client.protocol",
                "SASL_PLAINTEXT",
                "rowlock.listeners.client.sasl-mechanisms",
                "OAUTHBEARER",
                "rowlock.broker.super.users",
                SERVICE));
        String page = Files.readString(ProjectLayout.root().resolve("docs/security/authentication.md"));
        Map<String, String> prefixes =
                Map.of("### Keycloak", "rowlock.broker.sasl.oauthbearer.", "## Single sign-on for the console", "");
        for (Map.Entry<String, String> section : prefixes.entrySet()) {
            String text = page.substring(page.indexOf(section.getKey()));
            PageRun.code(text.replaceAll("(?m)^ +", ""), "properties")
                    .replaceAll("https://[\\w.]+/realms/\\w+", keycloak.issuer())
                    .lines()
                    .map(line -> line.split("=", 2))
                    .forEach(pair -> settings.put(section.getValue() + pair[0], pair[1]));
        }
        return settings;
    }

    private void assertLoginsWork(RowlockProcess node, Keycloak keycloak) {
        String token = keycloak.accessToken("checkout");
        Wait.await("the node has the key").pollInterval(Duration.ofSeconds(1)).until(() -> status(node, token) == 200);
        createTopic(node, keycloak, "checkout");
        // The node pauses between two fetches of the keys.
        Wait.await("the console's login")
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> logInToConsole(node, keycloak));
    }

    private void logInToConsole(RowlockProcess node, Keycloak keycloak) {

        HttpResponse<String> start = get(node, "/api/v1/session/oidc", "Accept", "text/html");
        assertThat(location(start)).as(node::output).startsWith(keycloak.issuer());
        String callback = location(keycloak.logIn(location(start)));
        assertThat(callback).startsWith(CONSOLE);
        HttpResponse<String> end = get(node, callback.substring(CONSOLE.length()), "Cookie", Keycloak.cookies(start));
        assertThat(location(end)).as(node::output).isEqualTo(CONSOLE + "/");
        assertThat(get(node, "/api/v1/session", "Cookie", Keycloak.cookies(end)).body())
                .contains("User:oidc/ada@example.com");
    }

    /** Kafka's client requests the token itself. */
    private static void createTopic(RowlockProcess node, Keycloak keycloak, String clientId) {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                node.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                OAuthBearerLoginCallbackHandler.class,
                "sasl.oauthbearer.token.endpoint.url",
                keycloak.tokenUrl(),
                "sasl.jaas.config",
                "%s required clientId=\"%s\" clientSecret=\"%s\";"
                        .formatted(OAuthBearerLoginModule.class.getName(), clientId, Keycloak.SECRET)))) {
            Clients.done(admin.createTopics(List.of(new NewTopic(Clients.uniqueName("orders"), 1, (short) 1)))
                    .all());
        }
    }

    private int status(RowlockProcess node, String token) {
        return get(node, "/api/v1/acls", "Authorization", "Bearer " + token).statusCode();
    }

    private HttpResponse<String> get(RowlockProcess node, String path, String header, String value) {
        URI uri = URI.create("http://127.0.0.1:" + node.httpPort() + path);
        return Wait.result(client.sendAsync(
                HttpRequest.newBuilder(uri).header(header, value).build(), BodyHandlers.ofString()));
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseThrow(() -> new AssertionError(response.body()));
    }
}
