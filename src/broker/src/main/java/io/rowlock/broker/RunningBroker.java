package io.rowlock.broker;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.membership.IsrReadiness;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.replication.FetcherLimits;
import io.rowlock.broker.replication.PeerReachability;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.RequestTrace;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.net.CallerLoopScheduler;
import io.rowlock.net.VertxInternals;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.CallerRunsOwner;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.StopGate;
import io.rowlock.ports.WorkerPool;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A broker with the threads and listeners that it has in a process of its own, or inside another one. Starting and stopping
 * block, and are not for event loops; one thread does both.
 */
public final class RunningBroker {

    private static final System.Logger LOG = System.getLogger(RunningBroker.class.getName());
    /** An event loop that an owner's work holds up for so long meets a disk that stalls: it is then left alone for a while. */
    private static final Duration STALL_THRESHOLD = Duration.ofMillis(50);

    private static final Duration STALL_BACKOFF = Duration.ofSeconds(5);

    /** For how long a stop waits until others lead what this node led. */
    private static final Duration CONTROLLED_SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RESPONSE_DRAIN_TIMEOUT = Duration.ofSeconds(5);
    /** For how long the start waits for groups to be loaded. */
    private static final Duration GROUP_LOAD_TIMEOUT = Duration.ofSeconds(2);

    /** Syncs wait for the disk and not for a processor, and a disk takes several at once. */
    private static final int SYNC_THREADS = 16;

    /**
     * What the broker works with; all of it outlives the broker.
     *
     * @param directory locked; the broker marks the clean shutdown when it has closed all logs
     * @param membership joined; kept by the caller, who stops the broker when another process has its node id
     * @param metadata shows the node's registration, or will once it is started
     */
    public record Dependencies(
            Vertx vertx, LogDirectory directory, Broker.Stores stores, Membership membership, MetadataCache metadata) {}

    /**
     * Where to listen.
     *
     * @param name of the listener, as registered
     */
    public record Address(String name, String host, int port, ListenerSecurity security) {
        public Address(String name, String host, int port) {
            this(name, host, port, ListenerSecurity.PLAINTEXT);
        }
    }

    private final List<AutoCloseable> threads = new ArrayList<>();
    private final List<KafkaListener> listeners = new ArrayList<>();
    /** For timers and metrics, whose threads outlive the broker's. */
    private final StopGate gate = new StopGate();

    private final Dependencies dependencies;
    private final Broker broker;
    private final ThreadWatchdog watch;
    private final BrokerHealth health;
    private final List<KafkaListener> peerListeners = new CopyOnWriteArrayList<>();
    private final PeerReachability reachability;
    private @Nullable IsolationMonitor isolationMonitor;

    private RunningBroker(Broker.Config config, Broker.Ports ports, Dependencies world, List<Address> clients) {
        this.dependencies = world;
        BrokerThreads workers = threads(config, gate.guard(new CallerLoopScheduler(world.vertx(), ports.scheduler())));
        this.watch = new ThreadWatchdog(
                ports.clock(), ports.scheduler(), VertxInternals.eventLoops(world.vertx()), workers.owners());
        this.broker = new Broker(
                config,
                new Broker.Ports(ports.clock(), gate.guard(ports.scheduler()), ports.random(), ports.logLevels()),
                workers,
                world.directory(),
                world.stores(),
                world.metadata(),
                Broker.Lease.of(world.membership()));
        this.reachability = new PeerReachability(
                config.nodeId(),
                world.metadata()::image,
                () -> peerListeners.stream()
                        .mapToInt(KafkaListener::connections)
                        .sum(),
                gate.guard(ports.scheduler()));
        this.health = new BrokerHealth(
                watch,
                reachability,
                new IsrReadiness(
                        config.nodeId(), world.metadata()::image, world.membership()::brokerEpoch, broker::isOffline),
                broker::isKnownFenced,
                network(config, ports, "rowlock-health"),
                clients);
    }

    private TcpPeerNetwork network(Broker.Config config, Broker.Ports ports, String clientId) {
        return new TcpPeerNetwork(
                dependencies.vertx(), ports.clock(), FetcherLimits.responseBytesMax(config.settings()), clientId);
    }

    /** What is wrong with it, from the return of {@link #start} to the call of {@link #stop}. */
    public BrokerHealth health() {
        return health;
    }

    /** Has {@code trace} hear of requests from now on. */
    public void trace(RequestTrace trace) {
        broker.trace(trace);
    }

    /** Tells what it does and has done. Any thread but event loops and owners: it waits for these a little. */
    public void read(MetricSink sink) {
        gate.run(() -> {
            broker.read(sink);
            dependencies.membership().read(sink);
            watch.read(sink);
        });
    }

    /**
     * Opens the logs and the listeners; returns once clients are served. If it throws, it has closed all that it opened.
     *
     * @param peers where other nodes connect; a broker without such an address is alone, and follows and elects nobody
     * @throws io.rowlock.net.server.ListenException if an address cannot be listened on
     */
    public static RunningBroker start(
            Broker.Config config, Broker.Ports ports, Dependencies world, List<Address> peers, List<Address> clients)
            throws Exception {
        RunningBroker started = new RunningBroker(config, ports, world, clients);
        try {
            started.serve(config, ports, peers, clients);
        } catch (Exception e) {
            started.stop();
            throw e;
        }
        return started;
    }

    private void serve(Broker.Config config, Broker.Ports ports, List<Address> peers, List<Address> clients)
            throws Exception {
        Vertx vertx = dependencies.vertx();
        Membership member = dependencies.membership();
        broker.start();
        // Others may connect as soon as the registration tells them where, and take a refusal for the end of this
        // process.
        for (Address peer : peers) {
            peerListeners.add(open(broker.peerListener(vertx, peer)));
        }
        if (!peers.isEmpty()) {
            broker.startReplication(
                    network(config, ports, "rowlock-node-" + config.nodeId()),
                    member::brokerEpoch,
                    broker.startElections(member),
                    reachability.start());
        }
        await(broker.awaitServed(member.registered().version()));
        awaitGroups(broker.startGroups(member::brokerEpoch, member::isSteady));
        watch.start();
        List<KafkaListener> toClients = new ArrayList<>();
        for (Address client : clients) {
            toClients.add(open(broker.listener(vertx, client)));
        }
        IsolationMonitor watching = new IsolationMonitor(
                broker::shouldDisconnectClients, () -> disconnectClients(toClients), ports.scheduler());
        isolationMonitor = watching;
        watching.start();
    }

    private static void disconnectClients(List<KafkaListener> toClients) {
        LOG.log(
                System.Logger.Level.WARNING,
                "Others may have taken this node's place: clients' connections are ended, so that they turn to other nodes");
        toClients.forEach(KafkaListener::closeConnections);
    }

    private KafkaListener open(KafkaListener listener) throws Exception {
        await(listener.start());
        listeners.add(listener);
        return listener;
    }

    /** Clients can wait for their groups as well as this node: it serves everything else meanwhile. */
    private static void awaitGroups(CompletionStage<Void> loaded) throws Exception {
        try {
            loaded.toCompletableFuture().get(GROUP_LOAD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.log(System.Logger.Level.WARNING, "Groups are still being loaded; their members are told to wait");
        }
    }

    private BrokerThreads threads(Broker.Config config, Scheduler moments) {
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
                moments,
                pool("rowlock-sync", SYNC_THREADS),
                pool("rowlock-disk", config.diskThreads()),
                pool("rowlock-reader", Math.max(4, processors)),
                pool("rowlock-opener", processors),
                pool("rowlock-watcher", 1),
                cleaners);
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

    /** Hands over to other nodes, closes the listeners and the logs; returns once everything acknowledged is safe. */
    public void stop() throws Exception {
        watch.stop();
        IsolationMonitor watching = isolationMonitor;
        if (watching != null) {
            watching.close();
        }
        await(broker.controlledShutdown(CONTROLLED_SHUTDOWN_TIMEOUT));
        await(broker.stopGroups());
        for (KafkaListener listener : listeners) {
            await(listener.stop(RESPONSE_DRAIN_TIMEOUT));
        }
        listeners.clear();
        await(broker.stop(dependencies.membership().brokerEpoch()));
        gate.close();
        // A pool hands its results to owners, so that owners end last.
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
