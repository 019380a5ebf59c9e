package io.rowlock.broker;

import io.rowlock.broker.api.MapLogLevels;
import io.rowlock.broker.assembly.BrokerLease;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.assembly.BrokerThreads;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.link.spi.LinkPorts;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.CallerRunsOwner;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A whole broker in this process: real disk, real sockets, any metadata store. On its own it has no peers, like the
 * embedded broker. In a {@link ClusterInProcess} it runs all features of a node.
 */
public final class BrokerInProcess implements AutoCloseable {

    private static final int FIRST_NODE = 1;
    private static final int ANSWER_BYTES_MAX = 128 << 20;
    private static final Duration PATIENCE = Duration.ofSeconds(100);
    /** A node's default. The balancer and the count of restarts begin only when a node has held its lease for so long. */
    private static final Duration LEASE = Duration.ofSeconds(6);

    final MapLogLevels logLevels = new MapLogLevels();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final Vertx vertx = Vertx.vertx();
    private final SystemScheduler scheduler = new SystemScheduler("timers", uncaught::add);
    private final DistantTimers timers = new DistantTimers(scheduler);
    private final List<CallerRunsOwner> owners = List.of(owner("owner-0"), owner("owner-1"));
    private final ExecutorService workers = Executors.newFixedThreadPool(4);
    private final ExecutorService probe = Executors.newSingleThreadExecutor();
    private final HeldSyncs syncs = new HeldSyncs(workers);
    private final HeldSyncs logins = new HeldSyncs(workers);
    private final LogDirectory directory;
    private final MetadataCache metadata;
    private final Broker broker;
    private @Nullable KafkaListener listener;
    private @Nullable KafkaListener peerListener;
    private final PartitionableNetwork network;
    private final Membership membership;
    private final int port;

    /** With groups that are gone when it ends. */
    BrokerInProcess(Path data, InMemoryMetadataStore store, Durability durability, Map<String, String> settings)
            throws IOException {
        this(data, store, new InMemoryCoordinatorStore(store, new SystemClock()), durability, settings);
    }

    BrokerInProcess(
            Path data,
            InMemoryMetadataStore store,
            CoordinatorStore groupStore,
            Durability durability,
            Map<String, String> settings)
            throws IOException {
        this(new RealDisk(), data, store, groupStore, durability, settings, new Bounds(20, 64 << 20));
    }

    /**
     * What a node derives from its size.
     *
     * @param logLinesMax how many lines a minute tell of what clients do wrong
     * @param fetchSessionBytesMax what fetch sessions may take of the heap
     */
    public record Bounds(int logLinesMax, long fetchSessionBytesMax) {}

    /** On a disk and with bounds of the caller's choice. */
    public BrokerInProcess(
            Disk disk,
            Path data,
            InMemoryMetadataStore store,
            CoordinatorStore groupStore,
            Durability durability,
            Map<String, String> settings,
            Bounds bounds)
            throws IOException {
        this(
                FIRST_NODE,
                false,
                disk,
                data,
                store,
                groupStore,
                durability,
                settings,
                bounds,
                ListenerSecurity.PLAINTEXT,
                null);
    }

    /** With a client listener that is secured. */
    public BrokerInProcess(
            Path data, InMemoryMetadataStore store, Map<String, String> settings, ListenerSecurity security)
            throws IOException {
        this(
                FIRST_NODE,
                false,
                new RealDisk(),
                data,
                store,
                new InMemoryCoordinatorStore(store, new SystemClock()),
                Durability.ASYNC,
                settings,
                new Bounds(20, 64 << 20),
                security,
                null);
    }

    /** One of several nodes, in a rack of its own: it serves the others, and follows them. */
    BrokerInProcess(
            int nodeId,
            Path data,
            InMemoryMetadataStore store,
            CoordinatorStore groupStore,
            Durability durability,
            Map<String, String> settings,
            @Nullable BackupConfig backup)
            throws IOException {
        this(
                nodeId,
                true,
                new RealDisk(),
                data,
                store,
                groupStore,
                durability,
                settings,
                new Bounds(20, 64 << 20),
                ListenerSecurity.PLAINTEXT,
                backup);
    }

    private BrokerInProcess(
            int nodeId,
            boolean withPeers,
            Disk disk,
            Path data,
            InMemoryMetadataStore store,
            CoordinatorStore groupStore,
            Durability durability,
            Map<String, String> settings,
            Bounds bounds,
            ListenerSecurity security,
            @Nullable BackupConfig backup)
            throws IOException {
        SystemClock clock = new SystemClock();
        SystemRandom random = new SystemRandom();
        Socket clientReservation = reservePort(random, 10_000);
        Socket peerReservation = withPeers ? reservePort(random, 21_000) : null;
        port = clientReservation.getLocalPort();
        Map<String, Endpoint> endpoints = new HashMap<>();
        endpoints.put(
                "client", new Endpoint("127.0.0.1", port, security.protocol().name()));
        if (peerReservation != null) {
            endpoints.put("peer", new Endpoint("127.0.0.1", peerReservation.getLocalPort(), "PLAINTEXT"));
        }
        directory = LogDirectory.open(new LogEnvironment(disk, clock, random), data);
        metadata = new MetadataCache(store, clock, scheduler, Duration.ofMillis(20));
        membership = new Membership(
                store,
                clock,
                scheduler,
                new NodeRegistration(nodeId, directory.id(), withPeers ? "rack-" + nodeId : null, endpoints, LEASE)
                        .with(new NodeSecurity(security.authenticates(), ClusterSecret.generate())),
                new Heard());
        Wait.result(membership.join());
        broker = new Broker(
                new BrokerConfig(nodeId, durability, 0, BrokerSettings.of(withLateRetention(settings)), 2)
                        .withBackup(backup),
                new BrokerPorts(clock, timers, random, logLevels),
                new BrokerThreads(
                        List.copyOf(owners),
                        timers,
                        syncs,
                        syncs,
                        workers,
                        workers,
                        workers,
                        workers,
                        workers,
                        workers,
                        logins,
                        workers),
                directory,
                new BrokerStores(store, groupStore, store),
                metadata,
                BrokerLease.of(membership),
                new BoundedLog(
                        System.getLogger(KafkaListener.class.getName()),
                        clock,
                        bounds.logLinesMax(),
                        Duration.ofMinutes(1)),
                bounds.fetchSessionBytesMax());
        network = new PartitionableNetwork(
                broker.authenticated(new TcpPeerNetwork(vertx, clock, ANSWER_BYTES_MAX, "node-" + nodeId)));
        metadata.start();
        Host host = new Host(security, clientReservation, peerReservation);
        ExecutorService steps = Executors.newSingleThreadExecutor();
        try {
            Wait.result(broker.start(membership, host, steps));
        } finally {
            steps.shutdown();
        }
        // Tests that send single requests do not retry while the coordinator loads.
        Wait.await("the groups are loaded").until(broker::hasLoadedGroups);
    }

    /** Listens on the reserved ports. */
    private final class Host implements BrokerHost {
        private final ListenerSecurity security;
        private final Socket clientReservation;
        private final @Nullable Socket peerReservation;

        Host(ListenerSecurity security, Socket clientReservation, @Nullable Socket peerReservation) {
            this.security = security;
            this.clientReservation = clientReservation;
            this.peerReservation = peerReservation;
        }

        @Override
        public boolean authenticatesClients() {
            return security.authenticates();
        }

        @Override
        public boolean hasPeerListener() {
            return peerReservation != null;
        }

        @Override
        public CompletionStage<Peers> openPeerListeners() {
            openPeerListener(release(Objects.requireNonNull(peerReservation)));
            // Peers know the address itself, so no stale DNS record can keep them from connecting.
            return CompletableFuture.completedFuture(
                    new Peers(network, CompletableFuture.completedFuture(null), probe));
        }

        @Override
        public CompletionStage<?> openClientListeners() {
            KafkaListener created = broker.listener(vertx, new ListenerAddress("client", "127.0.0.1", port, security));
            listener = created;
            release(clientReservation);
            return created.start();
        }

        @Override
        public void disconnectClients() {
            Objects.requireNonNull(listener).closeConnections();
        }

        @Override
        public LinkPorts linkPorts() {
            return LinkPorts.plaintext(new TcpPeerNetwork(vertx, new SystemClock(), ANSWER_BYTES_MAX, "rowlock-link"));
        }
    }

    /** Frees the reserved port, and returns it. */
    private static int release(Socket reservation) {
        try (reservation) {
            return reservation.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Binds a free port without listening on it, so that a test in another JVM cannot take it while this broker starts.
     *
     * @param first the start of a range below the ports of outgoing connections
     */
    static Socket reservePort(SystemRandom random, int first) throws IOException {
        while (true) {
            Socket reservation = new Socket();
            try {
                reservation.bind(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), first + random.nextInt(11_000)));
                return reservation;
            } catch (BindException taken) {
                reservation.close();
            }
        }
    }

    private static Map<String, String> withLateRetention(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        // Retention starts late, because the records of tests are years old. It is still not among the DistantTimers.
        all.putIfAbsent("log.initial.task.delay.ms", "290000");
        return all;
    }

    public int port() {
        return port;
    }

    /** Opens the listener for other nodes, which most tests can do without. */
    int openPeerListener() {
        return openPeerListener(0);
    }

    private int openPeerListener(int wanted) {
        return openPeerListener(wanted, ListenerSecurity.PLAINTEXT);
    }

    int openPeerListener(int wanted, ListenerSecurity security) {
        peerListener = broker.peerListener(vertx, new ListenerAddress("peer", "127.0.0.1", wanted, security));
        return Wait.result(peerListener.start());
    }

    public BrokerGateway gateway() {
        return broker.gateway();
    }

    public NodeStats stats() {
        return broker.stats();
    }

    public long brokerEpoch() {
        return membership.brokerEpoch();
    }

    /** How many connections other nodes have to this one. */
    int peerConnections() {
        return Objects.requireNonNull(peerListener).connections();
    }

    /** Takes this node's way to all others: it follows nobody any more, but can be followed. */
    void cut() {
        network.cut();
    }

    void heal() {
        network.heal();
    }

    /** Returns once all that the metadata assigned to this node up to {@code version} is served. */
    void awaitServed(long version) {
        Wait.result(broker.awaitServed(version));
    }

    Vertx vertx() {
        return vertx;
    }

    HeldSyncs syncs() {
        return syncs;
    }

    /** The checks of passwords and tokens. */
    HeldSyncs logins() {
        return logins;
    }

    /** Those that only the broker has. */
    DistantTimers timers() {
        return timers;
    }

    public String bootstrap() {
        return "127.0.0.1:" + port;
    }

    /** Bytes that requests take of the node's memory for them. */
    public long requestBytes() {
        return broker.requestMemory().used();
    }

    /** What went wrong on a thread of the broker, and was caught by nobody. */
    public List<Throwable> uncaught() {
        return uncaught;
    }

    private CallerRunsOwner owner(String name) {
        return new CallerRunsOwner(name, Duration.ofMillis(50), Duration.ofSeconds(5), uncaught::add);
    }

    /** Stops as SIGTERM does. */
    @Override
    public void close() throws IOException {
        Wait.result(broker.stopGroups());
        Wait.result(broker.stopGateway());
        Wait.result(Objects.requireNonNull(listener).stop(Duration.ofSeconds(5)));
        if (peerListener != null) {
            Wait.result(peerListener.stop(Duration.ofSeconds(5)));
        }
        metadata.close();
        membership.close();
        Wait.result(broker.stop(membership.brokerEpoch()));
        endTimers();
        owners.forEach(CallerRunsOwner::close);
        end(workers);
        end(probe);
        directory.close();
        Wait.result(vertx.close().toCompletionStage());
        if (!uncaught.isEmpty()) {
            throw new AssertionError("uncaught in a thread of the broker", uncaught.get(0));
        }
    }

    /** Timers that are already due still run after the scheduler's close, and need their owners. */
    private void endTimers() {
        CompletableFuture<Thread> closed = new CompletableFuture<>();
        scheduler.schedule(Duration.ZERO, () -> {
            scheduler.close();
            closed.complete(Thread.currentThread());
        });
        Thread thread = Wait.result(closed);
        Wait.await("the scheduler's thread has ended").until(() -> !thread.isAlive());
    }

    /** What they still write to the directory would keep a test from deleting it. */
    private static void end(ExecutorService threads) {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("a task of the broker does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Nothing else is expected of a membership than that it goes on, or is registered anew. */
    private final class Heard implements Membership.Listener {
        @Override
        public void onLeaseExpired(@Nullable Throwable lastFailure) {
            // A loaded machine can delay a renewal. The broker continues, as a node does.
        }

        @Override
        public void onLeaseRestored(Duration outage) {}

        @Override
        public void onFenced(long brokerEpoch) {}

        @Override
        public void onRejoined(RegistrationResult.Registered registered, Duration absence) {}

        @Override
        public void onReplaced() {
            uncaught.add(new AssertionError("another one has the node id"));
        }
    }
}
