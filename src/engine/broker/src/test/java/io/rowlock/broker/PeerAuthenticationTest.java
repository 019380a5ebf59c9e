package io.rowlock.broker;

import static io.rowlock.broker.PeerLogins.hello;
import static io.rowlock.broker.PeerLogins.proof;
import static io.rowlock.broker.PeerLogins.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.peer.AuthenticatedNetwork;
import io.rowlock.broker.security.peer.PeerAuthenticator;
import io.rowlock.broker.wire.RawClient;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.PeerUnreachableException;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.ReplicaState;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.wait.Wait;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both sides of the authentication between nodes. */
@Timeout(180)
class PeerAuthenticationTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String HOST = "127.0.0.1";
    private static final Map<String, String> LONG_DEADLINE = Map.of("connection.authentication.timeout.ms", "120000");
    private static final Map<String, String> SHORT_DEADLINE = Map.of("connection.authentication.timeout.ms", "100");

    @TempDir
    Path data;

    private final SystemClock clock = new SystemClock();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(clock, new SystemRandom());
    private final LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY);

    @AfterEach
    void stopListening() {
        audit.close();
    }

    private BrokerInProcess start(Map<String, String> settings) throws IOException {
        return new BrokerInProcess(data, store, Durability.ASYNC, settings);
    }

    /** Registers a node whose peer port is its id, and returns the metadata version. */
    private long register(int id) {
        NodeRegistration node = new NodeRegistration(
                id,
                new UUID(id, id),
                null,
                Map.of("peer", new Endpoint(HOST, id, "PLAINTEXT")),
                Duration.ofMinutes(10));
        return ((Registered) Wait.result(store.register(node))).version();
    }

    private static void assertNotServed(RawClient client) throws IOException {
        client.send(ApiKey.API_VERSIONS, 0, 1, new ApiVersionsRequest());
        assertThat(client.isClosedByPeer()).isTrue();
    }

    private static void assertRejected(RawClient client, byte[] token) throws IOException {
        SaslAuthenticateResponse response = send(client, token);
        assertThat(response.errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
        assertThat(response.authBytes()).isEmpty();
        assertThat(client.isClosedByPeer()).isTrue();
    }

    @Test
    void nothingIsServedBeforeAuthentication() throws IOException {
        try (BrokerInProcess broker = start(LONG_DEADLINE)) {
            int port = broker.openPeerListener();
            try (RawClient fresh = new RawClient(port);
                    RawClient challenged = new RawClient(port);
                    RawClient malformed = new RawClient(port);
                    Socket large = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertNotServed(fresh);
                send(challenged, hello(2));
                assertNotServed(challenged);
                assertRejected(malformed, new byte[] {1, 2});
                large.setSoTimeout((int) LIMIT.toMillis());
                new DataOutputStream(large.getOutputStream()).writeInt(1 << 20);
                assertThat(large.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(audit.messages()).hasSize(3).allMatch(line -> line.contains("event=login-failed listener=peer"));
        }
    }

    @Test
    void aProofHoldsOnlyForItsSecretDirectionNodeAndNonce() throws IOException {
        try (BrokerInProcess broker = start(LONG_DEADLINE)) {
            int port = broker.openPeerListener();
            ClusterSecret secret = PeerLogins.secret(store);
            byte[] earlierHello;
            try (RawClient earlier = new RawClient(port)) {
                earlierHello = send(earlier, hello(2)).authBytes();
            }
            List<UnaryOperator<byte[]>> wrongProofs = List.of(
                    server -> proof(ClusterSecret.generate(), "client", hello(2), server),
                    server -> proof(secret, "server", hello(2), server),
                    server -> proof(secret, "client", hello(3), server),
                    server -> proof(secret, "client", hello(2), earlierHello),
                    server -> new byte[0]);
            for (UnaryOperator<byte[]> wrong : wrongProofs) {
                try (RawClient client = new RawClient(port)) {
                    assertRejected(client, wrong.apply(send(client, hello(2)).authBytes()));
                }
            }
            assertThat(audit.messages()).hasSameSizeAs(wrongProofs).allMatch(line -> line.contains("node-2"));
        }
    }

    @Test
    void aNodeCannotFetchAsAnother() throws IOException {
        try (BrokerInProcess broker = start(LONG_DEADLINE);
                RawClient client = PeerLogins.connect(broker.openPeerListener(), 2, store)) {
            client.send(ApiKey.FETCH, 15, 1, new FetchRequest().setReplicaState(new ReplicaState().setReplicaId(3)));
            assertThat(client.isClosedByPeer()).isTrue();
            assertThat(audit.messages()).singleElement().asString().contains("node 2 sent a Fetch with replica id 3");
        }
    }

    @Test
    void anIdleConnectionEndsAtTheDeadline() throws IOException {
        try (BrokerInProcess broker = start(SHORT_DEADLINE);
                RawClient idle = new RawClient(broker.openPeerListener())) {
            assertThat(idle.isClosedByPeer()).isTrue();
            assertThat(audit.messages()).singleElement().asString().contains("within 100 ms");
        }
    }

    @Test
    void aNodeWithAnOlderImageConnectsWithoutTheStore() throws IOException {
        try (BrokerInProcess broker = start(LONG_DEADLINE)) {
            int port = broker.openPeerListener();
            MetadataImage before = PeerLogins.withPeerPort(PeerLogins.image(store), 1, port);
            broker.awaitServed(register(2));

            PeerConnection connection =
                    Wait.result(network(new TcpPeerNetwork(broker.vertx(), clock, 1 << 20, "node-3"), before)
                            .connect(HOST, port, LIMIT));

            assertThat(Wait.result(connection.send(ApiKey.API_VERSIONS, (short) 0, new ApiVersionsRequest(), LIMIT)))
                    .isInstanceOf(ApiVersionsResponse.class);
            assertThat(audit.messages()).isEmpty();
        }
    }

    @Test
    void aListenerMustProveItselfAndBeTheRegisteredNode() {
        register(2);
        register(4);
        Wait.result(store.updateEntries(entries -> {
            ClusterSecrets.storeIfAbsent(entries, ClusterSecret.generate());
            return true;
        }));
        ScriptedPeer reflecting = new ScriptedPeer(2);
        ScriptedPeer otherNode = new ScriptedPeer(4);

        for (ScriptedPeer peer : List.of(reflecting, otherNode)) {
            assertThatThrownBy(() ->
                            Wait.result(network(peer, PeerLogins.image(store)).connect(HOST, 2, LIMIT)))
                    .hasCauseInstanceOf(PeerUnreachableException.class);
            assertThat(peer.closed).isDone();
        }
        assertThat(otherNode.tokens).as("it receives no proof").hasSize(1);
        assertThat(audit.messages())
                .satisfiesExactly(
                        line -> assertThat(line).contains("does not match"),
                        line -> assertThat(line).contains("not registered at that address"));
    }

    @Test
    void theChallengeOfAReachablePeerMayOutlastTheLimitOnConnecting() {
        ScriptedPeer slow = new ScriptedPeer(1);
        Duration connectLimit = Duration.ofMillis(1);

        assertThat(network(slow, PeerLogins.image(store)).connect(HOST, 2, connectLimit))
                .isCompletedExceptionally();

        assertThat(slow.limits).isNotEmpty().allMatch(limit -> limit.compareTo(connectLimit) > 0);
    }

    private PeerNetwork network(PeerNetwork transport, MetadataImage image) {
        return new AuthenticatedNetwork(transport, new PeerAuthenticator(3, () -> image, clock), clock);
    }

    /** A listener without the secret. It sends a hello, and then returns the client's own proof. */
    private static final class ScriptedPeer implements PeerNetwork, PeerConnection {
        final List<byte[]> tokens = new ArrayList<>();
        final List<Duration> limits = new ArrayList<>();
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        private final int nodeId;

        ScriptedPeer(int nodeId) {
            this.nodeId = nodeId;
        }

        @Override
        public CompletionStage<PeerConnection> connect(String host, int port, Duration limit) {
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public CompletionStage<ApiMessage> send(ApiKey api, short version, ApiMessage request, Duration limit) {
            byte[] token = ((SaslAuthenticateRequest) request).authBytes();
            tokens.add(token);
            limits.add(limit);
            return CompletableFuture.completedFuture(
                    new SaslAuthenticateResponse().setAuthBytes(tokens.size() == 1 ? hello(nodeId) : token));
        }

        @Override
        public CompletionStage<Void> closed() {
            return closed;
        }

        @Override
        public void close() {
            closed.complete(null);
        }
    }
}
