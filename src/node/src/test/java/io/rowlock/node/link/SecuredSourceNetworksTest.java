package io.rowlock.node.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.BrokerInProcess;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.security.sasl.SaslBroker;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SafetyTier
class SecuredSourceNetworksTest {

    private final Vertx vertx = Vertx.vertx();
    private final SecuredSourceNetworks networks = new SecuredSourceNetworks(vertx, new SystemClock());

    @AfterEach
    void close() {
        Wait.result(vertx.close().toCompletionStage());
    }

    @Test
    void logsInAndRenewsTheLogin(@TempDir Path data) throws Exception {
        Map<String, String> settings =
                Map.of("connections.max.reauth.ms", "3000", "connection.failed.authentication.delay.ms", "0");
        try (SaslBroker broker = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, settings, "link")) {
            for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")) {
                assertServed(broker.port(), login(mechanism, SaslBroker.password("link")));
                assertFails(broker.port(), login(mechanism, "mistyped"), "the " + mechanism + " login at");
            }
            assertFails(broker.port(), Map.of(), "may require a login");
            assertFails(broker.plaintextPort(), login("PLAIN", "mistyped"), "Check that the listener uses SASL");
            assertFails(broker.port(), Map.of("security.protocol", "SSL"), "check that it uses TLS");

            PeerConnection connection = Wait.result(networks.open(login("PLAIN", SaslBroker.password("link")))
                    .connect("127.0.0.1", broker.port(), Wait.TIMEOUT));
            long expired = System.nanoTime() + Duration.ofMillis(3_100).toNanos();
            Wait.until("the first session has expired", () -> System.nanoTime() - expired > 0);
            assertThat(Wait.result(connection.send(ApiKey.METADATA, (short) 9, new MetadataRequest(), Wait.TIMEOUT)))
                    .isInstanceOf(MetadataResponse.class);
        }
    }

    @Test
    void presentsAndVerifiesCertificates(@TempDir Path data) throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=authority");
        TestCertificate client = authority.issue("CN=link");
        ServerTls tls =
                ServerTls.of(authority.issue("CN=broker").keyManagers(), authority.trustManagers(), ClientAuth.REQUIRE);
        try (BrokerInProcess broker = new BrokerInProcess(
                data,
                new InMemoryMetadataStore(new SystemClock(), new SystemRandom()),
                Map.of(),
                new ListenerSecurity(SecurityProtocol.SSL, List.of(), tls))) {
            Map<String, String> settings = new HashMap<>(Map.of("security.protocol", "SSL"));
            assertFails(broker.port(), Map.of(), "may require TLS");
            assertFails(broker.port(), settings, "not signed by an authority in the trust store");
            settings.put("ssl.truststore.certificates", authority.certificatePem());
            assertThatThrownBy(() -> metadata(broker.port(), settings))
                    .hasMessageFindingMatch("TLS handshake|client certificate");
            settings.put("ssl.keystore.certificate.chain", client.certificatePem());
            settings.put("ssl.keystore.key", client.keyPem());
            assertServed(broker.port(), settings);
        }
    }

    @Test
    void rejectsSettingsThatReadAFileOrLoadAClass(@TempDir Path directory) {
        String file = directory.resolve("missing").toString();
        assertRejected("ssl.truststore.location", file, "names a file");
        assertRejected("ssl.keystore.location", file, "names a file");
        assertRejected(
                "sasl.jaas.config",
                "OAuthBearerLoginModule required ssl.truststore.location=\"" + file + "\";",
                "names a file");
        assertRejected("sasl.oauthbearer.token.endpoint.url", "file:" + file, "http or https URL");
        assertRejected("sasl.login.callback.handler.class", "com.example.Handler", "supports only");
        assertRejected("ssl.engine.factory.class", "com.example.Factory", "not supported");
    }

    private void assertRejected(String name, String value, String cause) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.oauthbearer.token.endpoint.url", "https://issuer.invalid/token",
                "sasl.oauthbearer.client.credentials.client.id", "link",
                "sasl.oauthbearer.client.credentials.client.secret", "secret"));
        assertThat(networks.open(settings)).isNotNull();
        settings.put(name, value);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> networks.open(settings))
                .withMessageContaining(cause);
    }

    private static Map<String, String> login(String mechanism, String password) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "PlainLoginModule required username=\"link\" password=\"" + password + "\";");
    }

    private void assertServed(int port, Map<String, String> security) {
        assertThat(metadata(port, security).brokers()).hasSize(1);
    }

    private void assertFails(int port, Map<String, String> security, String cause) {
        assertThatThrownBy(() -> metadata(port, security))
                .hasMessageContaining(cause)
                .hasMessageNotContaining("mistyped");
    }

    private MetadataResponse metadata(int port, Map<String, String> security) {
        SourceCluster source = new SourceCluster(networks.open(security), "127.0.0.1:" + port, null, new SystemClock());
        try {
            return Wait.result(source.metadata(List.of()));
        } finally {
            source.close();
        }
    }
}
