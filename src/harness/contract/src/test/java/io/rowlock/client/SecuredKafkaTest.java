package io.rowlock.client;

import static io.rowlock.client.BrokerContract.PATIENCE;
import static io.rowlock.client.BrokerContract.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client against a SASL_SSL listener of Apache Kafka. */
@LongTier
class SecuredKafkaTest {

    private static final String MODULES = "org.apache.kafka.common.security.";

    @Test
    void everyMechanismLogsIn(@TempDir Path home) throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=authority");
        TestCertificate server = authority.issue("CN=kafka");
        Path key = Files.writeString(home.resolve("key.pem"), server.keyPem() + server.certificatePem());
        String address = "127.0.0.1:" + FreePorts.take();
        TlsConfig tls = TlsConfig.defaults().withTrustedPem(authority.certificatePem());
        try (KafkaProcess kafka = TestServers.kafka("secured", settings(key));
                SecuredClients clients = new SecuredClients()) {
            kafka.addListener("SASL_SSL://" + address);
            kafka.start();
            createScramUser(kafka.bootstrap());
            SaslConfig oauth = SaslConfig.oauthBearer(() -> unsignedToken(0));
            for (SaslConfig sasl : List.of(
                    SaslConfig.plain("alice", "secret"),
                    oauth,
                    SaslConfig.scramSha256("alice", "secret"),
                    SaslConfig.scramSha512("alice", "secret"))) {
                SecuredClients.assertRoundTrip(
                        clients.create(address, ClientSecurity.saslSsl(tls, sasl)), "with-" + sasl);
            }
            SecuredClients.assertAllFail(
                    () -> clients.create(
                            address, ClientSecurity.saslSsl(tls, SaslConfig.scramSha512("alice", "wrong"))),
                    "with-PLAIN",
                    failure -> assertThat(failure).isInstanceOf(AuthenticationException.class));
            assertRenewsItsSession(clients, address, tls);
        }
    }

    private static void assertRenewsItsSession(SecuredClients clients, String address, TlsConfig tls) throws Exception {
        AtomicInteger logins = new AtomicInteger();
        SaslConfig sasl = SaslConfig.oauthBearer(() -> unsignedToken(logins.incrementAndGet()));
        RowlockClient client = clients.create(address, ClientSecurity.saslSsl(tls, sasl));
        Wait.until("the client has logged in again", () -> {
            assertThat(client.admin().topics().await().atMost(PATIENCE)).contains("with-PLAIN");
            assertThat(client.isConnected()).isTrue();
            return logins.get() >= 2;
        });
    }

    private static Map<String, String> settings(Path key) {
        Map<String, String> settings = new HashMap<>();
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL");
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", key.toString());
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER");
        settings.put("connections.max.reauth.ms", "4000");
        Map.of(
                        "plain", "plain.PlainLoginModule required user_alice=\"secret\";",
                        "scram-sha-256", "scram.ScramLoginModule required;",
                        "scram-sha-512", "scram.ScramLoginModule required;",
                        "oauthbearer",
                                "oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"kafka\";")
                .forEach((mechanism, entry) ->
                        settings.put("listener.name.sasl_ssl." + mechanism + ".sasl.jaas.config", MODULES + entry));
        return settings;
    }

    private static void createScramUser(String bootstrap) throws Exception {
        try (var admin = org.apache.kafka.clients.admin.Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                var credential =
                        new UserScramCredentialUpsertion("alice", new ScramCredentialInfo(mechanism, 4096), "secret");
                admin.alterUserScramCredentials(List.of(credential)).all().get();
            }
        }
    }

    /** A token for Kafka's default validator, which checks no signature. */
    private static String unsignedToken(int id) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String claims = "{\"sub\":\"alice\",\"jti\":\"" + id + "\",\"exp\":"
                + (Instant.now().getEpochSecond() + 600) + "}";
        return base64.encodeToString(bytes("{\"alg\":\"none\"}")) + "." + base64.encodeToString(bytes(claims)) + ".";
    }
}
