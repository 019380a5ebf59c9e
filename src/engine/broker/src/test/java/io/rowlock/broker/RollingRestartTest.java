package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.api.MapLogLevels;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.membership.ControlledShutdownTest;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.membership.MinIsrWait;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.logging.Logger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts and stops {@link RunningBroker}s as a node does, with real sockets and one in-memory store. */
class RollingRestartTest {

    private static final String HOST = "127.0.0.1";
    private static final Duration LEASE = Duration.ofMinutes(10);

    @TempDir
    Path data;

    private final SystemClock clock = new SystemClock();
    private final SystemRandom random = new SystemRandom();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final SystemScheduler scheduler = new SystemScheduler("timers", uncaught::add);
    private final Vertx vertx = Vertx.vertx();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(clock, random);
    private final InMemoryCoordinatorStore groups = new InMemoryCoordinatorStore(store, clock);
    private final Map<Integer, TestNode> running = new ConcurrentHashMap<>();

    /** One process of a node. Each has new ports, as a replaced pod has a new address. */
    private final class TestNode {
        final int clientPort;
        final int peerPort;
        final LogDirectory directory;
        final Membership membership;
        final MetadataCache metadata = new MetadataCache(store, clock, scheduler, Duration.ofMillis(20));
        final RunningBroker broker;

        TestNode(int id, Map<String, String> settings) throws Exception {
            directory =
                    LogDirectory.open(new LogEnvironment(new RealDisk(), clock, random), data.resolve("node-" + id));
            try (Socket client = BrokerInProcess.reservePort(random, 10_000);
                    Socket peer = BrokerInProcess.reservePort(random, 21_000)) {
                clientPort = client.getLocalPort();
                peerPort = peer.getLocalPort();
            }
            Map<String, Endpoint> endpoints = Map.of(
                    "client", new Endpoint(HOST, clientPort, "PLAINTEXT"),
                    "peer", new Endpoint(HOST, peerPort, "PLAINTEXT"));
            membership = new Membership(
                    store,
                    clock,
                    scheduler,
                    new NodeRegistration(id, directory.id(), null, endpoints, LEASE)
                            .with(new NodeSecurity(false, ClusterSecret.generate())),
                    new ControlledShutdownTest.Silent());
            Wait.result(membership.join());
            metadata.start();
            Wait.result(metadata.awaitVersion(membership.registered().version()));
            broker = RunningBroker.start(
                    new BrokerConfig(id, Durability.ASYNC, 0, BrokerSettings.of(settings), 1),
                    new BrokerPorts(clock, scheduler, random, new MapLogLevels()),
                    new RunningBroker.Dependencies(
                            vertx, directory, new BrokerStores(store, groups, store), membership, metadata),
                    List.of(new ListenerAddress("peer", HOST, peerPort)),
                    List.of(new ListenerAddress("client", HOST, clientPort)));
        }
    }

    private TestNode start(int id, Map<String, String> settings) throws Exception {
        TestNode node = new TestNode(id, settings);
        running.put(id, node);
        return node;
    }

    private void stop(int id) throws Exception {
        TestNode node = Objects.requireNonNull(running.remove(id));
        node.broker.stop();
        node.metadata.close();
        Wait.result(node.membership.leave());
        node.directory.close();
    }

    @AfterEach
    void stopAll() throws Exception {
        for (int id : List.copyOf(running.keySet())) {
            stop(id);
        }
        scheduler.close();
        Wait.result(vertx.close().toCompletionStage());
        assertThat(uncaught).isEmpty();
    }

    private void create(String topic, Integer... replicas) {
        Wait.result(store.createTopics(List.of(new NewTopic(
                random.uuid(), topic, false, List.of(List.of(replicas)), Map.of("min.insync.replicas", "2")))));
    }

    private PartitionInfo partition(String topic) {
        MetadataImage image = MetadataImage.EMPTY.apply(Wait.result(store.changesSince(0)));
        return Objects.requireNonNull(image.topic(topic)).partitions().get(0);
    }

    @Test
    void aShutdownKeepsServingUntilTheMissingReplicaIsBack() throws Exception {
        TestNode first = start(1, Map.of("controlled.shutdown.min.isr.wait.ms", "100000"));
        start(2, Map.of());
        start(3, Map.of());
        create("orders", 1, 2, 3);
        stop(3);

        FutureTask<Boolean> stopped = new FutureTask<>(() -> {
            stop(1);
            return true;
        });
        assertThat(firstLogLineOf(new Thread(stopped)::start)).contains("waits", "orders-0");
        Map<String, Object> config = Map.of("bootstrap.servers", HOST + ":" + first.clientPort, "acks", "all");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>("orders", "a")).get().offset())
                    .isZero();
            assertThat(partition("orders").leader()).isEqualTo(1);
            assertThat(stopped).isNotDone();

            start(3, Map.of());
            stopped.get();

            assertThat(partition("orders").inSyncReplicas()).containsExactlyInAnyOrder(2, 3);
            assertThat(producer.send(new ProducerRecord<>("orders", "b")).get().offset())
                    .isEqualTo(1);
        }
    }

    private static String firstLogLineOf(Runnable action) {
        CompletableFuture<String> line = new CompletableFuture<>();
        Logger log = Logger.getLogger(MinIsrWait.class.getName());
        log.setLevel(java.util.logging.Level.INFO);
        log.setFilter(entry -> line.complete(entry.getMessage()));
        try {
            action.run();
            return Wait.result(line);
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }
    }

    @Test
    @LongTier
    void aRestartedNodeJoinsOnlyTheIsrsThatNeedItUntilItsPeersHaveConnected() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, Map.of());
        }
        create("healthy", 1, 2, 3);
        create("degraded", 1, 3);
        Wait.until(
                "the leader has stored the minimum ISR",
                () -> partition("degraded").elr().minIsr() == 2);
        stop(3);
        // An active node that does not connect, like one that still resolves the old address.
        Wait.result(store.register(new NodeRegistration(4, new UUID(4, 4), null, Map.of(), LEASE)));

        TestNode restarted = start(3, Map.of());
        Wait.until(
                "it is in the ISR that needs it",
                () -> partition("degraded").inSyncReplicas().contains(3));
        assertThat(partition("healthy").inSyncReplicas()).containsExactlyInAnyOrder(1, 2);
        assertThat(restarted.broker.health().laggingReplicas()).contains("of the nodes [1, 2, 4] have connected");

        try (Socket fromFourthNode = new Socket()) {
            fromFourthNode.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), restarted.peerPort));
            Wait.until("it is ready", () -> restarted.broker.health().laggingReplicas() == null);
        }
        assertThat(partition("healthy").inSyncReplicas()).contains(3);
    }
}
