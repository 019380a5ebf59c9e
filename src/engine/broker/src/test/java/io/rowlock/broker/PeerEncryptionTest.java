package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.security.peer.AuthenticatedNetwork;
import io.rowlock.broker.security.peer.PeerAuthenticator;
import io.rowlock.broker.security.tls.RegisteredProtocolNetwork;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.PeerUnreachableException;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.net.tls.SelfSignedKey;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer listener with a key of its own, and node 3, which connects to it. */
@Timeout(180)
class PeerEncryptionTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path data;

    private final SystemClock clock = new SystemClock();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(clock, new SystemRandom());
    private final LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY);
    private final AtomicReference<MetadataImage> known = new AtomicReference<>(MetadataImage.EMPTY);
    private final PeerAuthenticator authenticator = new PeerAuthenticator(3, this::image, clock);

    @AfterEach
    void stopListening() {
        audit.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {Endpoint.SELF_SIGNED_SSL, "SSL"})
    void aNodeWithoutCertificatesConnectsWithTls(String protocol) throws Exception {
        try (BrokerInProcess broker = start(120_000)) {
            int port = listen(broker, protocol.equals(Endpoint.SELF_SIGNED_SSL));
            PeerConnection connection = connect(broker, port, protocol);

            assertThat(connection.isEncrypted()).isTrue();
            assertServed(connection);
            assertThat(audit.messages()).isEmpty();
        }
    }

    /** The listener still accepts plaintext, so only the proof protects the connection. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aProxyThatTerminatesTlsGetsNoRequest(boolean encryptsAgain) throws Exception {
        registerPreviousRelease("PLAINTEXT");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                TestCertificate.authority("CN=proxy").keyManagers().getKeyManagers(),
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
                null);
        SocketFactory onward = encryptsAgain ? tls.getSocketFactory() : SocketFactory.getDefault();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (BrokerInProcess broker = start(120_000);
                ServerSocket proxy =
                        tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket listener = onward.createSocket(HOST, listen(broker, true))) {
            Future<Long> relayed = threads.submit(() -> {
                try (Socket client = proxy.accept()) {
                    Future<Long> requests =
                            threads.submit(() -> client.getInputStream().transferTo(listener.getOutputStream()));
                    listener.getInputStream().transferTo(client.getOutputStream());
                    return requests.get();
                }
            });

            assertThatThrownBy(() -> connect(broker, proxy.getLocalPort(), Endpoint.SELF_SIGNED_SSL))
                    .hasCauseInstanceOf(PeerUnreachableException.class)
                    .hasMessageContaining("no proxy terminates their TLS");
            assertThat(relayed.get()).isPositive();
            assertThat(audit.messages())
                    .anyMatch(line -> line.contains(encryptsAgain ? "does not match" : "a proxy has terminated it"));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void plaintextEndsWhenTheLastNodeIsUpgraded() throws Exception {
        registerPreviousRelease("PLAINTEXT");
        try (BrokerInProcess broker = start(120_000)) {
            int port = listen(broker, true);
            PeerConnection plain = connect(broker, port, "PLAINTEXT");
            PeerConnection encrypted = connect(broker, port, Endpoint.SELF_SIGNED_SSL);
            assertServed(plain);

            broker.awaitServed(register(NodeFeatures.DEFAULT, "PLAINTEXT"));

            assertThatThrownBy(() -> assertServed(plain)).hasCauseInstanceOf(PeerUnreachableException.class);
            assertServed(encrypted);
            assertThatThrownBy(() -> connect(broker, port, "PLAINTEXT"))
                    .hasCauseInstanceOf(PeerUnreachableException.class);
            assertThat(audit.messages()).anyMatch(line -> line.contains("does not encrypt the connection"));
        }
    }

    @Test
    void anIdlePlaintextConnectionEndsToo() throws Exception {
        registerPreviousRelease("PLAINTEXT");
        try (BrokerInProcess broker = start(500)) {
            int port = listen(broker, true);
            // A stalled machine can make a login miss the short deadline.
            PeerConnection idle = Wait.await("a login succeeds")
                    .ignoreExceptionsMatching(e -> e.getCause() instanceof PeerUnreachableException)
                    .until(() -> connect(broker, port, "PLAINTEXT"), Objects::nonNull);
            assertServed(idle);

            register(NodeFeatures.DEFAULT, "PLAINTEXT");

            Wait.result(idle.closed());
        }
    }

    @Test
    void aNodeClosesItsPlaintextConnectionWhenThePeerRegistersWithTls() throws Exception {
        try (BrokerInProcess broker = start(120_000)) {
            int port = broker.openPeerListener();
            PeerConnection plain = connect(broker, port, "PLAINTEXT");
            MetadataImage before = image();
            MetadataImage after = PeerLogins.withPeerPort(before, 1, port, Endpoint.SELF_SIGNED_SSL);

            authenticator.onChange(
                    before,
                    after,
                    new MetadataDelta(
                            after.version(),
                            false,
                            after.clusterId(),
                            List.copyOf(after.nodes()),
                            List.of(),
                            Set.of()));

            Wait.result(plain.closed());
        }
    }

    @Test
    void aRestoreDoesNotAllowPlaintextAgain() {
        registerPreviousRelease("PLAINTEXT");
        MetadataImage backup = PeerLogins.image(store);
        known.set(backup);
        assertThat(authenticator.requiresEncryption()).isFalse();

        register(NodeFeatures.DEFAULT, "PLAINTEXT");
        known.set(PeerLogins.image(store));
        assertThat(authenticator.requiresEncryption()).isTrue();

        known.set(backup);
        assertThat(authenticator.requiresEncryption()).isTrue();
    }

    @Test
    void onlyThePreviousReleaseWithTlsNeedsCertificates() {
        registerPreviousRelease("PLAINTEXT");
        assertThat(RegisteredProtocolNetwork.needingCertificates(PeerLogins.image(store)))
                .isEmpty();
        registerPreviousRelease("SSL");
        assertThat(RegisteredProtocolNetwork.needingCertificates(PeerLogins.image(store)))
                .isPresent();
        register(NodeFeatures.DEFAULT, "SSL");
        assertThat(RegisteredProtocolNetwork.needingCertificates(PeerLogins.image(store)))
                .isEmpty();
    }

    private MetadataImage image() {
        return Objects.requireNonNull(known.get());
    }

    private BrokerInProcess start(int loginTimeoutMs) throws IOException {
        return new BrokerInProcess(
                data, store, Durability.ASYNC, Map.of("connection.authentication.timeout.ms", "" + loginTimeoutMs));
    }

    private static int listen(BrokerInProcess broker, boolean selfSigned) throws Exception {
        SelfSignedKey own = SelfSignedKey.generate("CN=node");
        SslContext context =
                SslContextBuilder.forServer(own.key(), own.certificate()).build();
        ServerTls tls = new ServerTls(() -> context, ClientAuth.NONE, LIMIT, selfSigned, () -> null);
        return broker.openPeerListener(0, new ListenerSecurity(SecurityProtocol.SSL, List.of(), tls));
    }

    /** @param protocol with which node 3 believes that the listener is registered */
    private PeerConnection connect(BrokerInProcess broker, int port, String protocol) throws IOException {
        known.set(PeerLogins.withPeerPort(PeerLogins.image(store), 1, port, protocol));
        SslContext context = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .build();
        TcpPeerNetwork tcp = new TcpPeerNetwork(broker.vertx(), clock, 1 << 20, "node-3");
        PeerNetwork unverified = tcp.withTls(new ClientTls(() -> context, ClientTls.Verification.KEY));
        PeerNetwork network = new RegisteredProtocolNetwork(tcp, null, unverified, this::image);
        return Wait.result(new AuthenticatedNetwork(network, authenticator, clock).connect(HOST, port, LIMIT));
    }

    private static void assertServed(PeerConnection connection) {
        assertThat(Wait.result(connection.send(ApiKey.API_VERSIONS, (short) 0, new ApiVersionsRequest(), LIMIT)))
                .isInstanceOf(ApiVersionsResponse.class);
    }

    private void registerPreviousRelease(String protocol) {
        Map<String, Integer> levels = new HashMap<>(FeatureLevels.SUPPORTED.byName());
        levels.remove(Feature.SAFE_DEFAULTS.featureName());
        register(new NodeFeatures(new FeatureLevels(levels), FeatureUpgrade.AUTO), protocol);
    }

    /** Registers node 2, and returns the metadata version. */
    private long register(NodeFeatures features, String protocol) {
        NodeRegistration node = new NodeRegistration(
                2, new UUID(2, 2), null, Map.of("peer", new Endpoint(HOST, 2, protocol)), Duration.ofMinutes(10));
        return ((Registered) Wait.result(store.register(node.with(features)))).version();
    }
}
