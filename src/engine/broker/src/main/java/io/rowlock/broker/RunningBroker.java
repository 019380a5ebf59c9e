package io.rowlock.broker;

import io.rowlock.broker.assembly.BrokerLease;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.assembly.BrokerThreads;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.membership.IsrReadiness;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.doctor.ClusterAlerts;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.link.spi.LinkPorts;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.attach.AttachedDatabase;
import io.rowlock.broker.outbox.attach.DatabaseDriver;
import io.rowlock.broker.outbox.attach.DatabasePorts;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.replication.FetcherLimits;
import io.rowlock.broker.replication.PeerReachability;
import io.rowlock.broker.security.tls.RegisteredProtocolNetwork;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.broker.wire.RequestTrace;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.journal.Journal;
import io.rowlock.net.CallerLoopScheduler;
import io.rowlock.net.VertxInternals;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.ports.CallerRunsOwner;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.StopGate;
import io.rowlock.ports.WorkerPool;
import io.rowlock.ports.async.Stages;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker with its threads and listeners, in a node or embedded in an application. Starting and stopping block, so
 * they must not run on an event loop. The same thread must do both.
 */
public final class RunningBroker {

    private static final System.Logger LOG = System.getLogger(RunningBroker.class.getName());
    /**
     * If an owner's work blocks an event loop for this long, the disk is stalling. The owner then stays off the event
     * loops for a while.
     */
    private static final Duration STALL_THRESHOLD = Duration.ofMillis(50);

    private static final Duration STALL_BACKOFF = Duration.ofSeconds(5);

    /** How long a stop waits for this node's leaderships to move. */
    private static final Duration CONTROLLED_SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RESPONSE_DRAIN_TIMEOUT = Duration.ofSeconds(5);
    private static final int LINK_RESPONSE_BYTES_MAX = 100 << 20;

    /** Syncs wait for the disk, not for a CPU, and a disk handles several at once. */
    private static final int SYNC_THREADS = 16;

    /**
     * The components that the broker uses. All of them outlive it.
     *
     * @param directory locked; the broker marks the clean shutdown when it has closed all logs
     * @param membership already joined. The caller maintains it, and stops the broker if another process takes the node
     *     id
     * @param metadata contains the node's registration, or will once it is started
     * @param outboxes by name. The broker knows them before the first client can delete a topic, and closes them
     */
    public record Dependencies(
            Vertx vertx,
            LogDirectory directory,
            BrokerStores stores,
            Membership membership,
            MetadataCache metadata,
            Map<String, OutboxSource> outboxes) {

        public Dependencies(
                Vertx vertx,
                LogDirectory directory,
                BrokerStores stores,
                Membership membership,
                MetadataCache metadata) {
            this(vertx, directory, stores, membership, metadata, Map.of());
        }
    }

    private final List<AutoCloseable> threads = new ArrayList<>();
    private final List<KafkaListener> listeners = new ArrayList<>();
    /** Guards timers and metric reads, whose threads outlive the broker's. */
    private final StopGate gate = new StopGate();

    private final Dependencies dependencies;
    private final Broker broker;
    private final RunningRelays relays;
    private final ThreadWatchdog watch;
    private final BrokerHealth health;
    private final List<KafkaListener> peerListeners = new CopyOnWriteArrayList<>();
    private final PeerReachability reachability;

    private RunningBroker(
            BrokerConfig config, BrokerPorts ports, Dependencies dependencies, List<ListenerAddress> clients) {
        this.dependencies = dependencies;
        BrokerThreads workers =
                threads(config, gate.guard(new CallerLoopScheduler(dependencies.vertx(), ports.scheduler())));
        this.watch = new ThreadWatchdog(
                ports.clock(), ports.scheduler(), VertxInternals.eventLoops(dependencies.vertx()), workers.owners());
        this.broker = new Broker(
                config,
                new BrokerPorts(
                        ports.clock(),
                        gate.guard(ports.scheduler()),
                        ports.random(),
                        ports.logLevels(),
                        ports.schemas()),
                workers,
                dependencies.directory(),
                dependencies.stores(),
                dependencies.metadata(),
                BrokerLease.of(dependencies.membership()));
        this.relays = new RunningRelays(broker, RunningBroker::uncaught);
        dependencies.outboxes().forEach(relays::attach);
        this.reachability = new PeerReachability(
                config.nodeId(),
                dependencies.metadata()::image,
                () -> peerListeners.stream()
                        .mapToInt(KafkaListener::connectedNodes)
                        .sum(),
                gate.guard(ports.scheduler()));
        this.health = new BrokerHealth(
                watch,
                reachability,
                new IsrReadiness(
                        config.nodeId(),
                        dependencies.metadata()::image,
                        dependencies.membership()::brokerEpoch,
                        broker::isOffline),
                broker::isKnownFenced,
                dependencies.vertx(),
                network(config, ports, "rowlock-health"),
                clients);
    }

    private TcpPeerNetwork network(BrokerConfig config, BrokerPorts ports, String clientId) {
        return new TcpPeerNetwork(
                dependencies.vertx(), ports.clock(), FetcherLimits.responseBytesMax(config.settings()), clientId);
    }

    private PeerNetwork peerNetwork(BrokerConfig config, BrokerPorts ports, ListenerAddress listener) {
        TcpPeerNetwork tcp = network(config, ports, "rowlock-node-" + config.nodeId());
        return new RegisteredProtocolNetwork(
                tcp,
                withTls(tcp, listener.outgoingTls()),
                withTls(tcp, listener.unverifiedTls()),
                dependencies.metadata()::image);
    }

    private static @Nullable PeerNetwork withTls(TcpPeerNetwork tcp, @Nullable ClientTls tls) {
        return tls == null ? null : tcp.withTls(tls);
    }

    /** The health checks. They are valid from the return of {@link #start} until the call of {@link #stop}. */
    public BrokerHealth health() {
        return health;
    }

    /** Runs requests of callers that have no Kafka connection. */
    public BrokerGateway gateway() {
        return broker.gateway();
    }

    /**
     * Relays an outbox from now on, and closes the source when the broker stops. Any thread.
     *
     * @throws IllegalArgumentException if the name is taken
     */
    public void attachOutbox(String name, OutboxSource source) {
        relays.attach(name, source);
    }

    /** Returns an application's database from the settings or the metadata, or null unless this node serves it now. */
    public @Nullable AttachedDatabase database(String name) {
        return broker.features().databases.served(name);
    }

    /** Reads the metrics of any node. */
    public NodeStats stats() {
        return broker.stats();
    }

    /** Reports requests to {@code trace} from now on. */
    public void trace(RequestTrace trace) {
        broker.trace(trace);
    }

    /**
     * Writes the broker's metrics to {@code sink}. Waits briefly for event loops and owner threads, so it must not run
     * on them.
     */
    public void read(MetricSink sink) {
        ClusterAlerts.readWithProblems(
                dependencies.membership().nodeId(), dependencies.metadata().image(), broker.stats(), sink);
    }

    /** Adds metrics that the node has outside the broker. */
    public void alsoRead(Consumer<MetricSink> other) {
        broker.stats().readFrom(other.andThen(this::readParts));
    }

    private void readParts(MetricSink sink) {
        gate.run(() -> {
            broker.read(sink);
            dependencies.membership().read(sink);
            relays.read(sink);
            watch.read(sink);
        });
    }

    /** Starts a broker whose links run without TLS, SASL, schemas and SQL views. */
    public static RunningBroker start(
            BrokerConfig config,
            BrokerPorts ports,
            Dependencies dependencies,
            List<ListenerAddress> peers,
            List<ListenerAddress> clients)
            throws Exception {
        PeerNetwork sources =
                new TcpPeerNetwork(dependencies.vertx(), ports.clock(), LINK_RESPONSE_BYTES_MAX, "rowlock-link");
        return start(config, ports, dependencies, peers, clients, LinkPorts.plaintext(sources), null);
    }

    /**
     * Opens the logs and the listeners; returns once clients are served. If it throws, it has closed all that it opened.
     *
     * @param peers the peer listeners. A broker without one is a single node, and runs no replication or elections
     * @param databases null if only {@link #attachOutbox} attaches databases
     * @throws io.rowlock.net.server.ListenException if an address cannot be listened on
     */
    public static RunningBroker start(
            BrokerConfig config,
            BrokerPorts ports,
            Dependencies dependencies,
            List<ListenerAddress> peers,
            List<ListenerAddress> clients,
            LinkPorts links,
            @Nullable DatabaseDriver databases)
            throws Exception {
        RunningBroker started = new RunningBroker(config, ports, dependencies, clients);
        try {
            started.serve(started.new Host(config, ports, peers, clients, links, databases));
        } catch (Exception e) {
            started.shutDown();
            throw e;
        }
        return started;
    }

    private void serve(Host host) throws Exception {
        broker.stats().readFrom(this::readParts);
        CallingThread.run(steps -> broker.start(dependencies.membership(), host, steps));
        broker.watchUnhandledRecords();
        relays.start();
    }

    /** Opens the listeners one after another, and blocks the starting thread meanwhile. */
    private final class Host implements BrokerHost {
        private final BrokerConfig config;
        private final BrokerPorts ports;
        private final List<ListenerAddress> peers;
        private final List<ListenerAddress> clients;
        private final LinkPorts links;
        private final @Nullable DatabaseDriver databases;
        private final List<KafkaListener> clientListeners = new CopyOnWriteArrayList<>();

        Host(
                BrokerConfig config,
                BrokerPorts ports,
                List<ListenerAddress> peers,
                List<ListenerAddress> clients,
                LinkPorts links,
                @Nullable DatabaseDriver databases) {
            this.config = config;
            this.ports = ports;
            this.peers = peers;
            this.clients = clients;
            this.links = links;
            this.databases = databases;
        }

        @Override
        public boolean authenticatesClients() {
            return clients.stream().anyMatch(client -> client.security().authenticates());
        }

        @Override
        public boolean hasPeerListener() {
            return !peers.isEmpty();
        }

        @Override
        public CompletionStage<Peers> openPeerListeners() {
            return Stages.supply(Runnable::run, () -> {
                for (ListenerAddress peer : peers) {
                    peerListeners.add(open(broker.peerListener(dependencies.vertx(), peer)));
                }
                return new Peers(
                        broker.authenticated(peerNetwork(config, ports, peers.get(0))),
                        reachability.start(),
                        pool("rowlock-probe", 1));
            });
        }

        @Override
        public CompletionStage<?> openClientListeners() {
            watch.start();
            if (hasPeerListener()) {
                new HungNodeMonitor(
                                watch,
                                broker::shouldDisconnectClients,
                                reject -> clientListeners.forEach(listener -> listener.setRejecting(reject)),
                                gate.guard(ports.scheduler()))
                        .start();
            }
            return Stages.supply(Runnable::run, () -> {
                for (ListenerAddress client : clients) {
                    clientListeners.add(open(broker.listener(dependencies.vertx(), client)));
                }
                return clientListeners;
            });
        }

        private KafkaListener open(KafkaListener listener) throws Exception {
            await(listener.start());
            listeners.add(listener);
            return listener;
        }

        @Override
        public void disconnectClients() {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "This node may have been fenced: closing client connections, so that clients use other nodes");
            clientListeners.forEach(KafkaListener::closeConnections);
        }

        @Override
        public LinkPorts linkPorts() {
            return links;
        }

        @Override
        public @Nullable DatabasePorts databasePorts() {
            return databases == null ? null : new DatabasePorts(databases, relays);
        }
    }

    private BrokerThreads threads(BrokerConfig config, Scheduler shortTimers) {
        int processors = config.eventLoops();
        List<OwnerExecutor> owners = new ArrayList<>();
        for (int i = 0; i < Math.max(1, processors / 2); i++) {
            CallerRunsOwner owner =
                    new CallerRunsOwner("rowlock-owner-" + i, STALL_THRESHOLD, STALL_BACKOFF, RunningBroker::uncaught);
            owners.add(owner);
            threads.add(owner);
        }
        WorkerPool cleaners = WorkerPool.unbounded("rowlock-cleaner", RunningBroker::uncaught);
        threads.add(cleaners);
        return new BrokerThreads(
                owners,
                shortTimers,
                pool("rowlock-sync", SYNC_THREADS),
                pool("rowlock-journal", Journal.IN_FLIGHT_MAX),
                pool("rowlock-journal-upkeep", Journal.UPKEEP_THREADS),
                pool("rowlock-disk", config.diskThreads()),
                pool("rowlock-reader", Math.max(4, processors)),
                pool("rowlock-validator", processors),
                pool("rowlock-watcher", 1),
                cleaners,
                pool("rowlock-login", Math.max(1, processors / 4)),
                pool("rowlock-jwks", 1));
    }

    private WorkerPool pool(String name, int size) {
        WorkerPool pool = new WorkerPool(name, size, RunningBroker::uncaught);
        threads.add(pool);
        return pool;
    }

    private static void uncaught(Throwable thrown) {
        LOG.log(
                System.Logger.Level.ERROR,
                "A task failed on " + Thread.currentThread().getName(),
                thrown);
    }

    /**
     * Runs a controlled shutdown, then closes the listeners and the logs. Returns when all acknowledged records are
     * durable.
     */
    public void stop() throws Exception {
        await(broker.awaitMinIsr());
        shutDown();
    }

    private void shutDown() throws Exception {
        relays.stop();
        watch.stop();
        await(broker.controlledShutdown(CONTROLLED_SHUTDOWN_TIMEOUT));
        await(broker.stopGroups());
        await(broker.stopGateway());
        for (KafkaListener listener : listeners) {
            await(listener.stop(RESPONSE_DRAIN_TIMEOUT));
        }
        listeners.clear();
        await(broker.stop(dependencies.membership().brokerEpoch()));
        gate.close();
        // Pools pass their results to the owners, so the owners stop last.
        for (int i = threads.size() - 1; i >= 0; i--) {
            threads.get(i).close();
        }
        threads.clear();
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
