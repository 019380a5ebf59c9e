package io.rowlock.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.broker.wire.RawClient;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslHandshakeRequest;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that connections which never log in are bounded, and block neither authenticated clients nor new ones. */
@SuppressWarnings("NullAway.Init") // each test calls start()
@SafetyTier
class LoginFloodTest {
    private static final int PENDING_MAX = 1_000;
    private static final int PENDING_BYTES_MAX = 8 << 20;
    private static final int FRAME_BYTES = 60_000;
    /** Longer than any test, so that only a limit closes a connection. */
    private static final Duration DEADLINE = Duration.ofHours(1);

    private final TestCertificate authority = TestCertificate.authority("CN=authority");
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<SocketChannel> stalled = new ArrayList<>();

    @TempDir
    Path data;

    private BrokerInProcess broker;
    private SecurityProtocol protocol;
    private Client established;

    LoginFloodTest() throws Exception {}

    @AfterEach
    void stop() throws Exception {
        broker.logins().letGo();
        for (AutoCloseable resource : resources) {
            resource.close();
        }
        Wait.until("the request memory is released", () -> broker.requestBytes() == 0);
        broker.close();
        assertThat(broker.uncaught()).isEmpty();
    }

    @Test
    @LongTier
    void silentConnectionsAreBounded() throws Exception {
        start(SecurityProtocol.SASL_PLAINTEXT);
        stall(PENDING_MAX + 50, new byte[0]);
        awaitAtMostOpen(PENDING_MAX);
        assertClientsAreServed("PLAIN");
    }

    @Test
    void partialFramesAreBoundedAndUseNoRequestMemory() throws Exception {
        start(SecurityProtocol.SASL_PLAINTEXT);
        stall(300, ByteBuffer.allocate(FRAME_BYTES).putInt(FRAME_BYTES).array());
        awaitAtMostOpen(PENDING_BYTES_MAX / FRAME_BYTES);
        Wait.until("no request memory is used", () -> broker.requestBytes() == 0);
        assertClientsAreServed("PLAIN");
    }

    @LongTier
    @ParameterizedTest
    @EnumSource(names = {"SSL", "SASL_SSL"})
    void stalledHandshakesAreBounded(SecurityProtocol withTls) throws Exception {
        start(withTls);
        byte[] startOfClientHello = {22, 3, 1, 2, 0, 1, 0, 1, (byte) 252, 3, 3};
        stall(PENDING_MAX + 50, startOfClientHello);
        awaitAtMostOpen(PENDING_MAX);
        assertClientsAreServed("PLAIN");
    }

    /** SCRAM needs no thread of the pool. */
    @Test
    void aSaturatedLoginPoolRejectsOnlyFurtherChecks() throws Exception {
        start(SecurityProtocol.SASL_PLAINTEXT);
        broker.logins().hold();
        byte[] token = ("\0bob\0" + "x".repeat(FRAME_BYTES)).getBytes(UTF_8);
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY)) {
            // Each token takes 8 of the 512 slots.
            for (int i = 0; i < 65; i++) {
                RawClient client = new RawClient(broker.port());
                resources.add(client);
                client.send(ApiKey.SASL_HANDSHAKE, 1, 0, new SaslHandshakeRequest().setMechanism("PLAIN"));
                client.send(ApiKey.SASL_AUTHENTICATE, 2, 1, new SaslAuthenticateRequest().setAuthBytes(token));
            }
            Wait.until("a login is rejected", () -> audit.messages().toString().contains("too many logins"));
            assertClientsAreServed("SCRAM-SHA-256");

            broker.logins().letGo();
            new Client("PLAIN").assertRoundTrip();
        }
    }

    private void start(SecurityProtocol chosen) throws Exception {
        protocol = chosen;
        ServerTls tls = ServerTls.of(authority.issue("CN=broker").keyManagers(), null, ClientAuth.NONE);
        InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
        broker = new BrokerInProcess(
                data,
                store,
                Map.of(
                        "super.users", "User:alice",
                        "queued.max.request.bytes", "1048576",
                        "socket.request.max.bytes", "1048576",
                        "connection.authentication.timeout.ms", Long.toString(DEADLINE.toMillis())),
                new ListenerSecurity(
                        protocol,
                        protocol.usesSasl() ? List.of(SaslMechanism.PLAIN, SaslMechanism.SCRAM_SHA_256) : List.of(),
                        protocol.usesTls() ? new ServerTls(tls.context(), ClientAuth.NONE, DEADLINE) : null));
        broker.awaitServed(Wait.result(new InitialUser("alice", "secret").createIfMissing(store)));
        established = new Client("PLAIN");
        established.assertRoundTrip();
    }

    /** Opens connections that send {@code bytes} and then nothing more. */
    private void stall(int connections, byte[] bytes) throws IOException {
        for (int i = 0; i < connections; i++) {
            SocketChannel socket =
                    SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), broker.port()));
            resources.add(socket);
            stalled.add(socket);
            socket.write(ByteBuffer.wrap(bytes));
            socket.configureBlocking(false);
        }
    }

    private void awaitAtMostOpen(int limit) {
        Wait.until("at most " + limit + " stalled connections are open", () -> openConnections() <= limit);
    }

    private int openConnections() {
        stalled.removeIf(socket -> {
            try {
                return socket.read(ByteBuffer.allocate(64)) < 0;
            } catch (IOException reset) {
                return true;
            }
        });
        return stalled.size();
    }

    private void assertClientsAreServed(String mechanismOfNewClient) throws Exception {
        int before = openConnections();
        established.assertRoundTrip();
        new Client(mechanismOfNewClient).assertRoundTrip();
        assertThat(openConnections()).as("connections that are still stalled").isGreaterThanOrEqualTo(before / 2);
    }

    /** A stock producer and consumer. */
    private final class Client {
        private final TopicPartition partition = new TopicPartition("topic", 0);
        private final KafkaProducer<byte[], byte[]> producer;
        private final KafkaConsumer<byte[], byte[]> consumer;

        Client(String mechanism) throws Exception {
            String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
            Map<String, Object> config = new HashMap<>();
            config.put("bootstrap.servers", broker.bootstrap());
            config.put("security.protocol", protocol.name());
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.certificates", authority.certificatePem());
            config.put("sasl.mechanism", mechanism);
            config.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security." + module + " required username=alice password=secret;");
            config.put("fetch.max.wait.ms", 10);
            producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
            consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            resources.addAll(List.of(producer, consumer));
            consumer.assign(List.of(partition));
        }

        /** The record is too large to be read while the request memory is exhausted. */
        void assertRoundTrip() throws Exception {
            byte[] value = new byte[300_000];
            long offset = producer.send(new ProducerRecord<>(partition.topic(), 0, null, value))
                    .get()
                    .offset();
            consumer.seek(partition, offset);
            List<byte[]> received = new ArrayList<>();
            Wait.until("the record is consumed", () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> received.add(record.value()));
                return !received.isEmpty();
            });
            assertThat(received).containsExactly(value);
        }
    }
}
