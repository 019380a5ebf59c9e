package io.rowlock.broker;

import static io.rowlock.broker.PeerLogins.hello;
import static io.rowlock.broker.PeerLogins.proof;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.peer.AuthenticatedNetwork;
import io.rowlock.broker.security.peer.PeerAuthenticator;
import io.rowlock.broker.wire.RawClient;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.RotateClusterSecretRequest;
import io.rowlock.protocol.message.RotateClusterSecretResponse;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps of a rotation of the cluster secret, and which secret works after each. */
@Timeout(180)
class SecretRotationTest {

    private static final String HOST = "127.0.0.1";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path data;

    private final SystemClock clock = new SystemClock();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(clock, new SystemRandom());

    private BrokerInProcess start() throws IOException {
        return new BrokerInProcess(data, store, Durability.ASYNC, Map.of());
    }

    private static RotateClusterSecretResponse step(BrokerInProcess broker, long afterMs) throws IOException {
        try (RawClient client = new RawClient(broker.port())) {
            client.send(ApiKey.ROTATE_CLUSTER_SECRET, 0, 1, new RotateClusterSecretRequest().setAfterMs(afterMs));
            return (RotateClusterSecretResponse) client.receive(ApiKey.ROTATE_CLUSTER_SECRET, 0, 1);
        }
    }

    private ClusterSecrets secrets() {
        return PeerLogins.image(store).entries().get(ClusterSecrets.STORED).orElseThrow();
    }

    private static boolean logsIn(int port, ClusterSecret secret) throws IOException {
        try (RawClient client = new RawClient(port)) {
            byte[] serverHello = PeerLogins.send(client, hello(2)).authBytes();
            byte[] response = PeerLogins.send(client, proof(secret, "client", hello(2), serverHello))
                    .authBytes();
            return Arrays.equals(response, proof(secret, "server", hello(2), serverHello));
        }
    }

    /** Registers a node that never responds, because it has no peer listener. */
    private void registerSilentNode() {
        NodeRegistration node = new NodeRegistration(2, new UUID(2, 2), null, Map.of(), Duration.ofMinutes(10));
        Wait.result(store.register(node));
    }

    @Test
    void bothSecretsWorkUntilTheLastStepEndsTheOldOneAndItsConnections() throws IOException {
        try (BrokerInProcess broker = start()) {
            int port = broker.openPeerListener();
            ClusterSecret old = secrets().current();
            try (RawClient established = PeerLogins.connect(port, 2, store)) {
                assertThat(step(broker, 0).stage()).isEqualTo("PREPARED");
                ClusterSecret next = Objects.requireNonNull(secrets().other());
                assertThat(secrets().current()).isEqualTo(old).isNotEqualTo(next);
                assertThat(List.of(logsIn(port, old), logsIn(port, next))).containsOnly(true);

                assertThat(step(broker, 0).stage()).isEqualTo("SWITCHED");
                assertThat(secrets().current()).isEqualTo(next);
                assertThat(List.of(logsIn(port, old), logsIn(port, next))).containsOnly(true);
                established.send(ApiKey.API_VERSIONS, 0, 1, new ApiVersionsRequest());
                assertThat(established.receive(ApiKey.API_VERSIONS, 0, 1)).isNotNull();

                assertThat(step(broker, 0).done())
                        .as("no node has confirmed the last step")
                        .isFalse();
                assertThat(step(broker, 0).done()).isTrue();
                assertThat(secrets().accepted()).containsExactly(next);
                assertThat(logsIn(port, old)).isFalse();
                assertThat(logsIn(port, next)).isTrue();
                established.send(ApiKey.API_VERSIONS, 0, 2, new ApiVersionsRequest());
                assertThat(established.isClosedByPeer()).isTrue();
            }
        }
    }

    @Test
    void aNodeClosesItsOwnConnectionsAtTheSwitch() throws IOException {
        try (BrokerInProcess broker = start()) {
            int port = broker.openPeerListener();
            AtomicReference<MetadataImage> image =
                    new AtomicReference<>(PeerLogins.withPeerPort(PeerLogins.image(store), 1, port));
            PeerAuthenticator node = new PeerAuthenticator(3, () -> Objects.requireNonNull(image.get()), clock);
            PeerConnection connection = Wait.result(
                    new AuthenticatedNetwork(new TcpPeerNetwork(broker.vertx(), clock, 1 << 20, "node-3"), node, clock)
                            .connect(HOST, port, LIMIT));
            Runnable follow = () -> {
                MetadataImage next = PeerLogins.image(store);
                node.onChange(Objects.requireNonNull(image.getAndSet(next)), next, next.asDelta());
            };

            step(broker, 0);
            follow.run();
            assertThat(Wait.result(connection.send(ApiKey.API_VERSIONS, (short) 0, new ApiVersionsRequest(), LIMIT)))
                    .isNotNull();

            step(broker, 0);
            follow.run();
            Wait.result(connection.closed());
        }
    }

    @Test
    void aStepWaitsForEveryRunningNode() throws IOException {
        try (BrokerInProcess broker = start()) {
            step(broker, 0);
            ClusterSecrets prepared = secrets();
            registerSilentNode();

            RotateClusterSecretResponse response = step(broker, 0);

            assertThat(response.waitingFor()).containsExactly(2);
            assertThat(response.done()).isFalse();
            assertThat(secrets()).isEqualTo(prepared);
        }
    }

    @Test
    void aSecondRunAlsoReplacesTheSecretOfAnInterruptedOne() throws IOException {
        try (BrokerInProcess broker = start()) {
            long interrupted = step(broker, 0).rotatedAtMs();
            List<ClusterSecret> before = secrets().accepted();

            List<String> stages = new ArrayList<>();
            for (var last = step(broker, interrupted); !last.done(); last = step(broker, interrupted)) {
                stages.add(last.stage());
            }

            assertThat(stages).containsExactly("SWITCHED", "COMPLETE", "PREPARED", "SWITCHED", "COMPLETE");
            assertThat(secrets().accepted()).doesNotContainAnyElementsOf(before);
        }
    }
}
