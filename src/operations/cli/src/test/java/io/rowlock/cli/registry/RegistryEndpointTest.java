package io.rowlock.cli.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.cli.session.Connection;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryEndpointTest {

    private static String url(String servers, String protocol) {
        return RegistryEndpoint.url(new Connection(
                Map.of(Connection.BOOTSTRAP_SERVERS, servers, Connection.PROTOCOL, protocol), Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource({
        "'a.example:9092,b.example:9092', PLAINTEXT, http://a.example:8080/registry",
        "a.example:9092, SASL_SSL, https://a.example:8443/registry",
        "localhost:9092, SASL_SSL, http://localhost:8080/registry",
        "[::1]:9092, SASL_PLAINTEXT, http://[::1]:8080/registry"
    })
    void theDefaultIsOnTheFirstBootstrapServer(String servers, String protocol, String url) {
        assertThat(url(servers, protocol)).isEqualTo(url);
    }

    @ParameterizedTest
    @CsvSource({"localhost:9093, PLAINTEXT", "a.example:9092, SASL_PLAINTEXT", "a.example:9093, SSL"})
    void hasNoDefaultThatCouldBeAnotherClusterOrExposeALogin(String servers, String protocol) {
        assertThatThrownBy(() -> url(servers, protocol)).hasMessageContaining("pass --registry-url");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:9092, PLAINTEXT, '', true",
        "localhost:9093, PLAINTEXT, '', false",
        "localhost:9092, SASL_SSL, '', false",
        "a.example:9092, SASL_SSL, '', true",
        "a.example:9093, SASL_SSL, https://a.example:8443/registry, true"
    })
    void aDefaultAddressReceivesALoginOnlyOnRequest(String servers, String protocol, String url, boolean isUsable) {
        Map<String, String> properties = Map.of(
                Connection.BOOTSTRAP_SERVERS, servers, Connection.PROTOCOL, protocol, Connection.REGISTRY_URL, url);

        assertThat(RegistryEndpoint.isUsableByDefault(new Connection(properties, Duration.ofSeconds(1))))
                .isEqualTo(isUsable);
    }

    @ParameterizedTest
    @CsvSource({
        "SASL_SSL, http://a.example:8080/registry, false",
        "SASL_SSL, http://127.0.0.1.example/registry, false",
        "SASL_SSL, https://a.example:8443/registry, true",
        "SASL_SSL, http://[::1]:8080/registry, true",
        "SASL_PLAINTEXT, http://a.example:8080/registry, true"
    })
    void aPasswordForTlsReachesAnotherHostInClearTextOnlyOnRequest(String protocol, String url, boolean isSent) {
        Map<String, String> properties = new HashMap<>(Map.of(
                Connection.PROTOCOL,
                protocol,
                Connection.JAAS_CONFIG,
                "ScramLoginModule required username=\"a\" password=\"b\";"));

        assertThat(RegistryEndpoint.authorization(properties, url)).isEqualTo(isSent ? basic("a:b") : null);
        properties.put("basic.auth.user.info", "c:d");
        assertThat(RegistryEndpoint.authorization(properties, url)).isEqualTo(basic("c:d"));
    }

    @Test
    void logsInAsTheKafkaUserUnlessTheRegistryHasItsOwnLogin() {
        Map<String, String> properties = new HashMap<>(Map.of(
                Connection.JAAS_CONFIG,
                "a.b.ScramLoginModule required password = \"p\u00e4 \\\"username=x\\\\\" username=ada_1;"));
        assertThat(RegistryEndpoint.authorization(properties)).isNull();

        properties.put(Connection.PROTOCOL, "sasl_ssl");
        assertThat(RegistryEndpoint.authorization(properties)).isEqualTo(basic("ada_1:p\u00e4 \"username=x\\"));
        properties.put("basic.auth.user.info", "bob:other");
        assertThat(RegistryEndpoint.authorization(properties)).isEqualTo(basic("bob:other"));
        properties.put("bearer.auth.token", "a.b.c");
        assertThat(RegistryEndpoint.authorization(properties)).isEqualTo("Bearer a.b.c");
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }
}
