package io.rowlock.client;

import static io.rowlock.client.BrokerContract.PATIENCE;
import static io.rowlock.testkit.TestCertificate.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The client and the embedded broker with TLS, SASL and ACLs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredBrokerTest {

    private static final String ALICE = "a=l,ice";
    private static final String SECRET = "pä\"ss\\word";

    private final SecuredClients clients = new SecuredClients();
    private final TestCertificate authority = TestCertificate.authority("CN=authority");
    private final TestCertificate server = authority.issue("CN=broker");
    private final TlsConfig trusting = TlsConfig.defaults().withTrustedPem(authority.certificatePem());
    private final EmbeddedBroker broker = EmbeddedBroker.builder()
            .tls(server.keyStore(), PASSWORD)
            .superUser("admin", SECRET)
            .user(ALICE, SECRET)
            .allow(ALICE, "TOPIC", "open-*", "ALL")
            .allow(ALICE, "GROUP", "*", "READ")
            .topic("closed", 1)
            .start();

    SecuredBrokerTest() throws Exception {}

    @AfterAll
    void close() {
        clients.close();
        broker.close();
    }

    private RowlockClient client(TlsConfig tls, SaslConfig sasl) {
        return clients.create(broker.bootstrapServers(), ClientSecurity.saslSsl(tls, sasl));
    }

    @Test
    void eachPasswordMechanismProducesAndConsumes() {
        for (SaslConfig sasl : List.of(
                SaslConfig.plain(ALICE, SECRET),
                SaslConfig.scramSha256(ALICE, SECRET),
                SaslConfig.scramSha512(ALICE, SECRET))) {
            SecuredClients.assertRoundTrip(client(trusting, sasl), "open-" + sasl);
            assertThat(ClientSecurity.saslSsl(trusting, sasl)).asString().doesNotContain(SECRET);
        }
    }

    @Test
    void aWrongPasswordFailsEveryOperation() {
        SecuredClients.assertAllFail(
                () -> client(trusting, SaslConfig.scramSha512(ALICE, "wrong")),
                "open-1",
                failure -> assertThat(failure)
                        .isInstanceOf(AuthenticationException.class)
                        .hasMessageContaining("SCRAM-SHA-512 login"));
    }

    @Test
    void aDeniedTopicFailsEveryOperation() {
        SecuredClients.assertAllFail(
                () -> client(trusting, SaslConfig.plain(ALICE, SECRET)),
                "closed",
                failure -> assertThat(failure)
                        .isInstanceOfSatisfying(
                                RefusedException.class,
                                denied -> assertThat(denied.errorCode())
                                        .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
    }

    @Test
    void aMismatchNamesItsCause() throws Exception {
        SaslConfig sasl = SaslConfig.plain(ALICE, SECRET);
        TlsConfig other = TlsConfig.defaults()
                .withTrustedPem(TestCertificate.authority("CN=other").certificatePem());
        assertRejected(client(other, sasl), "not signed by an authority");
        assertRejected(client(trusting, SaslConfig.oauthBearer(() -> "token")), "offers only [PLAIN");
    }

    private static void assertRejected(RowlockClient client, String reason) {
        assertThatThrownBy(() -> client.admin().topics().await().atMost(PATIENCE))
                .isInstanceOf(AuthenticationException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void theClientPropertiesWorkForAStockClient() throws Exception {
        try (var admin = org.apache.kafka.clients.admin.Admin.create(broker.clientProperties("admin"))) {
            assertThat(admin.listTopics().names().get()).contains("closed");
        }
    }

    @Test
    void mutualTlsVerifiesBothSides(@TempDir Path home) throws Exception {
        TestCertificate misnamed = authority.issue("CN=broker", "EC", Duration.ofDays(1), "other.invalid");
        TestCertificate bob = authority.issue("CN=bob");
        Path trustStore = TestCertificate.write(authority.trustStore(), home.resolve("trust.p12"));
        Path keyStore = TestCertificate.write(bob.keyStore(), home.resolve("key.p12"));
        try (EmbeddedBroker mutual = EmbeddedBroker.builder()
                        .mutualTls(misnamed.keyStore(), PASSWORD, authority.trustStore())
                        .allow("CN=bob", "TOPIC", "a", "DESCRIBE")
                        .topic("a", 1)
                        .topic("b", 1)
                        .start();
                SecuredClients own = new SecuredClients()) {
            String address = mutual.bootstrapServers();
            TlsConfig anyName =
                    TlsConfig.defaults().withTrustStore(trustStore, PASSWORD).withHostNameVerification(false);
            for (TlsConfig tls : List.of(
                    anyName.withKeyStore(keyStore, PASSWORD, null),
                    anyName.withTrustStore(
                                    TestCertificate.writeJks(authority.trustStore(), home.resolve("trust.jks")),
                                    PASSWORD)
                            .withKeyStore(
                                    TestCertificate.writeJks(bob.keyStore(), home.resolve("key.jks")), PASSWORD, null),
                    anyName.withKeyPem(bob.certificatePem(), bob.keyPem(), null))) {
                assertThat(own.create(address, ClientSecurity.ssl(tls))
                                .admin()
                                .topics()
                                .await()
                                .atMost(PATIENCE))
                        .containsExactly("a");
            }
            assertRejected(own.create(address, ClientSecurity.ssl(anyName)), "rejected the handshake");
            TlsConfig byDefault = trusting.withKeyStore(keyStore, PASSWORD, null);
            assertRejected(own.create(address, ClientSecurity.ssl(byDefault)), "subject alternative");
        }
    }
}
