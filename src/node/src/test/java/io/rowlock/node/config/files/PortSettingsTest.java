package io.rowlock.node.config.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.node.config.HttpServerSettings;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.SecurityRisks;
import io.rowlock.ports.settings.InvalidConfigException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows from the clients' listeners: whether the node starts, and where and how it serves HTTP. Nothing binds the addresses. */
class PortSettingsTest {

    private static final String TLS =
            "client.protocol=SASL_SSL client.tls-configuration-name=kafka quarkus.tls.kafka.key-store.p12.path=keys.p12";

    private final WorkingDirectory node;

    PortSettingsTest(@TempDir Path root) {
        node = new WorkingDirectory(root);
    }

    /** @param settings separated by spaces; those of a listener start with its name */
    private NodeSettings read(String settings) {
        return node.read(settings.replaceAll("(^| )(client|other|peer)\\.", "$1rowlock.listeners.$2.")
                        .split(" "))
                .settings();
    }

    @ParameterizedTest
    @CsvSource({
        "client.host=0.0.0.0, client",
        "client.host=::, client",
        "client.host=node-1, client",
        "client.host=192.0.2.1 client.protocol=SSL, client",
        "client.host=192.0.2.1 client.protocol=SSL client.client-auth=requested, client",
        "client.protocol=SASL_SSL other.host=192.0.2.1 other.port=9095, other"
    })
    void aListenerBeyondLoopbackNeedsALoginOrTheChoiceToBeOpen(String settings, String listener) {
        NodeSettings forCommands = read(settings);

        assertThatThrownBy(forCommands::checkLogins)
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(
                        listener + ".protocol=SASL_SSL", listener + ".host=127.0.0.1", "rowlock.security.open=true");
        node.environment.put("ROWLOCK_SECURITY_OPEN", "true");
        assertThatCode(read(settings)::checkLogins).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peer.host=0.0.0.0",
                "client.host=::1",
                "client.host=0.0.0.0 client.protocol=SASL_PLAINTEXT",
                "client.host=0.0.0.0 client.protocol=SSL client.client-auth=required"
            })
    void otherListenersStart(String settings) {
        assertThatCode(read(settings)::checkLogins).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "peer.host=0.0.0.0, 127.0.0.1",
        "client.host=[::1], ::1",
        "client.host=192.0.2.1 other.host=192.0.2.2 other.port=1, 192.0.2.1",
        "other.host=192.0.2.2 other.port=1, 192.0.2.2",
        "client.host=192.0.2.1 other.host=:: other.port=1, ::",
        "rowlock.http.allow-remote=true, 0.0.0.0",
        "client.host=0.0.0.0 rowlock.http.allow-remote=true quarkus.http.host=192.0.2.3, 192.0.2.3"
    })
    void httpBindsTheWidestAddressOfTheClients(String settings, String host) {
        assertThat(read(settings).httpServer().forQuarkus()).isEqualTo(Map.of("quarkus.http.host", host));
    }

    @ParameterizedTest
    @CsvSource({"'', 8443", "quarkus.http.port=18080, 18443", "quarkus.http.port=0, 0", "quarkus.http.ssl-port=443, 443"
    })
    void httpsHasTheListenersCertificateAndAPortForEachNode(String setting, String port) {
        assertThat(read(TLS + " " + setting).httpServer().forQuarkus())
                .containsEntry("quarkus.http.tls-configuration-name", "kafka")
                .containsEntry("quarkus.http.ssl-port", port);
    }

    @Test
    void theListenersCertificateMayBeInTheEnvironment() {
        node.environment.put("QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_KEY", "tls.key");

        assertThat(read("client.protocol=SASL_SSL client.tls-configuration-name=kafka")
                        .httpServer()
                        .forQuarkus())
                .containsEntry("quarkus.http.tls-configuration-name", "kafka");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quarkus.http.tls-configuration-name=http",
                "quarkus.http.ssl.certificate.key-files=http.key",
                "quarkus.tls.key-store.p12.path=http.p12"
            })
    void httpsKeepsACertificateOfItsOwnAndItsPort(String setting) {
        NodeSettings settings = read(TLS + " quarkus.http.port=18080 " + setting);

        assertThat(settings.httpServer().forQuarkus()).containsOnlyKeys("quarkus.http.host");
        assertThat(settings.http().transport().httpsPort()).isEqualTo(8443);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TLS + " quarkus.http.tls-configuration-name=kafka",
                "client.protocol=SSL quarkus.tls.key-store.p12.path=keys.p12"
            })
    void httpsThatIsConfiguredWithTheListenersCertificateFollowsItsRenewals(String settings) {
        HttpServerSettings server = read(settings + " quarkus.http.port=18080").httpServer();

        assertThat(server.certified()).extracting(ListenerSettings::name).isEqualTo("client");
        assertThat(server.httpsPort()).isEqualTo(8443);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client.port=8443", "quarkus.http.port=65173"})
    void anImpossibleHttpsPortIsNamed(String setting) {
        assertThatThrownBy(() -> read(TLS + " " + setting)).hasMessageContaining("quarkus.http.ssl-port");
    }

    @ParameterizedTest
    @CsvSource({
        TLS + ", true",
        TLS + " rowlock.http.tls-proxy=true, false",
        "client.protocol=SASL_PLAINTEXT peer.protocol=SSL, false"
    })
    void remoteLoginsNeedTlsIfClientsUseIt(String settings, boolean needsTls) {
        assertThat(read(settings).http().transport().needsTls()).isEqualTo(needsTls);
    }

    @ParameterizedTest
    @CsvSource({
        "other.port=1 other.host=0.0.0.0, Listener other of node 1 admits other machines",
        "other.port=1 other.host=0.0.0.0 other.protocol=SASL_PLAINTEXT, clear text",
        "rowlock.http.metrics-login=false, Remove rowlock.http.metrics-login"
    })
    void anUnprotectedPortOfASecuredNodeIsARisk(String settings, String risk) {
        assertThat(SecurityRisks.of(read(TLS + " client.host=0.0.0.0"))).isEmpty();
        assertThat(SecurityRisks.of(read(TLS + " " + settings)))
                .singleElement()
                .asString()
                .contains(risk);
    }
}
