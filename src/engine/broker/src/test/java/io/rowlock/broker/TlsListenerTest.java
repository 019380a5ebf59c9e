package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.PrincipalMappingRules;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SafetyTier
class TlsListenerTest {
    private final TestCertificate authority = TestCertificate.authority("CN=authority");
    private final LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY);

    @TempDir
    Path data;

    TlsListenerTest() throws Exception {}

    @AfterEach
    void stopListening() {
        audit.close();
    }

    @Test
    void stockClientsProduceAndConsumeRecordsOfAnySize() throws Exception {
        List<byte[]> sent = new ArrayList<>();
        Random random = new Random(1);
        for (int size : new int[] {0, 1, 16_384, 70_000, 900_000, 900_000, 900_000, 5}) {
            sent.add(new byte[size]);
            random.nextBytes(sent.get(sent.size() - 1));
        }
        try (BrokerInProcess broker = start(ClientAuth.NONE)) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    broker.bootstrap(),
                    "security.protocol",
                    "SSL",
                    "ssl.truststore.type",
                    "PEM",
                    "ssl.truststore.certificates",
                    authority.certificatePem(),
                    "max.partition.fetch.bytes",
                    8 << 20,
                    "fetch.max.wait.ms",
                    10);
            try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
                for (byte[] value : sent) {
                    producer.send(new ProducerRecord<>("secret", 0, null, value))
                            .get();
                }
            }
            List<byte[]> received = new ArrayList<>();
            try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.assign(List.of(new TopicPartition("secret", 0)));
                consumer.seekToBeginning(List.of());
                Wait.until("all records", () -> {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> received.add(record.value()));
                    return received.size() >= sent.size();
                });
            }
            assertThat(received).containsExactlyElementsOf(sent);
            Wait.until("released request memory", () -> broker.requestBytes() == 0);
        }
        assertThat(audit.messages()).isEmpty();
    }

    @Test
    void aRequiredCertificateMustBeValidTrustedAndMapped() throws Exception {
        try (BrokerInProcess broker = start(ClientAuth.REQUIRE)) {
            assertThat(request(broker, client(authority.issue("CN=alice")))).isInstanceOf(ApiVersionsResponse.class);

            assertRejected(broker, client(null), "the client sent no certificate");
            assertRejected(
                    broker,
                    client(authority.issue("CN=alice", "EC", Duration.ofDays(-1), "localhost")),
                    "the certificate of the client has expired");
            assertRejected(
                    broker, client(TestCertificate.authority("CN=authority").issue("CN=alice")), "ignature");
            assertRejected(broker, client(authority.issue("OU=unmapped")), "no rule in ssl.principal.mapping.rules");
            assertRejected(broker, null, "the client sent plaintext instead of TLS");
        }
    }

    @Test
    void aRequestedCertificateIsOptional() throws Exception {
        try (BrokerInProcess broker = start(ClientAuth.OPTIONAL)) {
            assertThat(request(broker, client(null))).isInstanceOf(ApiVersionsResponse.class);
        }
    }

    @Test
    void theClientVerifiesTheBrokersAuthorityAndHostName() throws Exception {
        TestCertificate elsewhere = authority.issue("CN=broker", "EC", Duration.ofDays(1), "elsewhere.invalid");
        try (BrokerInProcess broker = start(ServerTls.of(elsewhere.keyManagers(), null, ClientAuth.NONE))) {
            assertThatThrownBy(() -> request(broker, client(null)))
                    .hasMessageContaining("No subject alternative names matching IP address 127.0.0.1");
            assertThat(request(broker, ClientTls.of(null, authority.trustManagers(), false)))
                    .isInstanceOf(ApiVersionsResponse.class);
            ClientTls stranger =
                    ClientTls.of(null, TestCertificate.authority("CN=other").trustManagers(), false);
            assertThatThrownBy(() -> request(broker, stranger))
                    .hasMessageContaining(
                            "the certificate of the broker is not signed by an authority in the trust store");
        }
    }

    @Test
    void tlsOnAPlaintextPortIsNamedOnBothSides() throws Exception {
        try (LoggedWarnings log = new LoggedWarnings("io.rowlock.broker.wire");
                BrokerInProcess broker = new BrokerInProcess(data, store(), Map.of(), ListenerSecurity.PLAINTEXT)) {
            assertThatThrownBy(() -> request(broker, client(null))).hasMessageContaining("check that it uses TLS");
            assertThat(log.messages()).anyMatch(line -> line.contains("it looks like TLS"));
        }
    }

    @Test
    void aSilentClientIsDisconnectedAtTheDeadline() throws Exception {
        ServerTls tls = ServerTls.of(authority.issue("CN=broker").keyManagers(), null, ClientAuth.NONE);
        try (BrokerInProcess broker = start(new ServerTls(tls.context(), ClientAuth.NONE, Duration.ofMillis(100)));
                Socket silent = new Socket(InetAddress.getLoopbackAddress(), broker.port())) {
            silent.setSoTimeout((int) Wait.TIMEOUT.toMillis());
            silent.getInputStream().readAllBytes();
            awaitAudit("handshake timed out");
        }
    }

    private void assertRejected(BrokerInProcess broker, @Nullable ClientTls tls, String reason) {
        assertThatThrownBy(() -> request(broker, tls)).hasMessageContaining("127.0.0.1:" + broker.port());
        awaitAudit(reason);
    }

    private void awaitAudit(String reason) {
        Wait.await("an audit line")
                .untilAsserted(() -> assertThat(audit.messages())
                        .anyMatch(line -> line.contains("mechanism=\"TLS\"") && line.contains(reason)));
    }

    private ClientTls client(@Nullable TestCertificate identity) throws Exception {
        return ClientTls.of(identity == null ? null : identity.keyManagers(), authority.trustManagers(), true);
    }

    private static ApiMessage request(BrokerInProcess broker, @Nullable ClientTls tls) throws Exception {
        TcpPeerNetwork plain = new TcpPeerNetwork(broker.vertx(), new SystemClock(), 1 << 20, "test");
        CompletableFuture<PeerConnection> connecting = (tls == null ? plain : plain.withTls(tls))
                .connect("127.0.0.1", broker.port(), Wait.TIMEOUT)
                .toCompletableFuture();
        PeerConnection connection = connecting.get();
        try {
            return connection
                    .send(ApiKey.API_VERSIONS, (short) 0, new ApiVersionsRequest(), Wait.TIMEOUT)
                    .toCompletableFuture()
                    .get();
        } finally {
            connection.close();
        }
    }

    private BrokerInProcess start(ClientAuth clientAuth) throws Exception {
        return start(ServerTls.of(authority.issue("CN=broker").keyManagers(), authority.trustManagers(), clientAuth));
    }

    private BrokerInProcess start(ServerTls tls) throws Exception {
        PrincipalMappingRules rules = PrincipalMappingRules.parse("RULE:^CN=(.*)$/$1/");
        return new BrokerInProcess(
                data, store(), Map.of(), new ListenerSecurity(SecurityProtocol.SSL, List.of(), tls, rules));
    }

    private static InMemoryMetadataStore store() {
        return new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
    }
}
