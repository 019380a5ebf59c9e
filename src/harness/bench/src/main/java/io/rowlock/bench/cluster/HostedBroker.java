package io.rowlock.bench.cluster;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.BrokerConfig;
import io.rowlock.broker.BrokerStores;
import io.rowlock.broker.RunningBroker;
import io.rowlock.broker.api.LogLevels;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.membership.BrokerEpochFile;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.rollcall.FailoverMode;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.FileHandleCache;
import io.rowlock.node.boot.MembershipLogger;
import io.rowlock.node.rebuild.SnapshotWriter;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.ports.WorkerPool;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.database.Failover;
import io.rowlock.store.database.Pool;
import io.rowlock.store.database.Pools;
import io.rowlock.store.metadata.ChangeNotifications;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/** One run of a broker in a shared JVM, with a node's stores, connections, listeners and files. It shares only the event loops. */
final class HostedBroker {

    private static final System.Logger LOG = System.getLogger(HostedBroker.class.getName());

    private static final String HOST = "127.0.0.1";
    private static final Duration LEASE = Duration.ofSeconds(6);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int EVENT_LOOPS = 2;

    /** The brokers of a JVM share its limit on file descriptors. */
    private static final int OPEN_FILES = 100;

    private final Clock clock = new SystemClock();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Map<Integer, Long> leftAtMillis = new ConcurrentHashMap<>();
    private final SampledStore store;
    private final MetadataCache metadata;
    private final RunningBroker broker;

    /** Returns when the broker serves. */
    HostedBroker(ClusterLayout layout, int nodeId, Vertx vertx) throws Exception {
        SystemScheduler scheduler = new SystemScheduler("rowlock-scheduler", HostedBroker::uncaught);
        parts.push(scheduler);
        LogEnvironment environment =
                new LogEnvironment(new RealDisk(), clock, new SystemRandom(), new FileHandleCache(OPEN_FILES));
        LogDirectory directory = LogDirectory.open(environment, layout.dataDirectory(nodeId));
        parts.push(directory);

        PostgresAccess database = layout.database();
        Pools pools = Pools.open(database.url(), database.user(), database.password());
        pools.all().values().forEach(parts::push);
        AgroalDataSource main = source(pools, Pool.METADATA);
        store = new SampledStore(main, source(pools, Pool.LEASE), layout::isServed);
        parts.push(store::close);
        PostgresCoordinatorStore groups = new PostgresCoordinatorStore(source(pools, Pool.COORDINATOR));
        parts.push(groups::close);

        metadata = new MetadataCache(store, clock, scheduler, POLL_INTERVAL);
        metadata.addListener((previous, next, delta) -> delta.nodes().forEach(this::onNodeChanged));
        LastSeenMetadataFile seen = followOnDisk(directory, scheduler);

        ListenerAddress client = new ListenerAddress("client", HOST, FreePorts.take());
        ListenerAddress peer = new ListenerAddress("peer", HOST, FreePorts.take());
        Membership membership = new Membership(
                store,
                clock,
                scheduler,
                new NodeRegistration(
                        nodeId,
                        directory.id(),
                        ClusterLayout.rackName(nodeId),
                        Map.of(client.name(), endpoint(client), peer.name(), endpoint(peer)),
                        LEASE),
                BrokerEpochFile.open(directory.disk(), directory.root()),
                new MembershipLogger(nodeId));
        seen.identify(membership, FailoverMode.LOSSLESS);
        Wait.result(membership.join());
        parts.push(() -> Wait.result(membership.leave()));
        directory.markLossReported();

        metadata.start();
        parts.push(metadata::close);
        Wait.result(metadata.awaitVersion(membership.registered().version()));
        ChangeNotifications notifications =
                new ChangeNotifications(source(pools, Pool.ANNOUNCEMENTS), new Failover(pools), scheduler, metadata);
        notifications.start();
        parts.push(notifications);

        broker = RunningBroker.start(
                new BrokerConfig(nodeId, Durability.FSYNC, 0, BrokerSettings.of(layout.brokerSettings()), EVENT_LOOPS),
                new BrokerPorts(clock, scheduler, environment.random(), new FixedLogLevels()),
                new RunningBroker.Dependencies(
                        vertx, directory, new BrokerStores(store, groups, store), membership, metadata),
                List.of(peer),
                List.of(client));
        parts.push(broker::stop);
        broker.attachOutbox(OutboxSource.CLUSTER, JdbcOutboxSource.pooled(source(pools, Pool.COORDINATOR)));
    }

    /** Maintains the files with which a node detects a restore and rebuilds a lost database. */
    private LastSeenMetadataFile followOnDisk(LogDirectory directory, SystemScheduler scheduler) throws IOException {
        LastSeenMetadataFile seen = LastSeenMetadataFile.open(directory.disk(), directory.root());
        seen.follow(metadata::image);
        store.detectRollbacks(seen);
        WorkerPool worker = new WorkerPool("rowlock-snapshot", 1, HostedBroker::uncaught);
        SnapshotWriter snapshot = new SnapshotWriter(directory.disk(), directory.root(), seen, scheduler, worker);
        metadata.addListener(snapshot);
        parts.push(snapshot::close);
        return seen;
    }

    private static AgroalDataSource source(Pools pools, Pool pool) {
        return Objects.requireNonNull(pools.all().get(pool));
    }

    private static Endpoint endpoint(ListenerAddress address) {
        return new Endpoint(address.host(), address.port(), "PLAINTEXT");
    }

    private static void uncaught(Throwable thrown) {
        LOG.log(System.Logger.Level.ERROR, "A task failed", thrown);
    }

    private void onNodeChanged(NodeInfo node) {
        if (node.isServing()) {
            leftAtMillis.remove(node.id());
        } else {
            leftAtMillis.putIfAbsent(node.id(), clock.wallMillis());
        }
    }

    /** The time at which this broker's image showed that a node had left, or null if that node serves. */
    @Nullable
    Long leftAtMillis(int nodeId) {
        return leftAtMillis.get(nodeId);
    }

    /** The image with the served topics. */
    MetadataImage image() {
        return metadata.image();
    }

    MetadataImage wholeImage() {
        return store.wholeImage();
    }

    /** Whether the broker has joined all its ISRs. */
    boolean isInSync() {
        return broker.health().laggingReplicas() == null;
    }

    /** Runs a controlled shutdown. */
    void stop() throws Exception {
        while (!parts.isEmpty()) {
            parts.pop().close();
        }
    }

    /** The brokers share their loggers, so none may change them. */
    private static final class FixedLogLevels implements LogLevels {

        @Override
        public Map<String, Level> effectiveLevels() {
            return Map.of();
        }

        @Override
        public void set(String logger, Level level) {
            throw new UnsupportedOperationException("The log levels of a hosted broker are fixed");
        }

        @Override
        public void unset(String logger) {
            set(logger, Level.INFO);
        }
    }
}
