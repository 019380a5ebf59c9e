package io.rowlock.broker;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.acl.Authorizer;
import io.rowlock.broker.access.quota.QuotaManager;
import io.rowlock.broker.admin.configs.NodeDescription;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.BrokerLease;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.assembly.BrokerThreads;
import io.rowlock.broker.assembly.DynamicBrokerSettings;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.MetadataStores;
import io.rowlock.broker.assembly.NodeStanding;
import io.rowlock.broker.assembly.PartitionServices;
import io.rowlock.broker.assembly.PeerContext;
import io.rowlock.broker.backup.BackupAssembly;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.security.RestoreLock;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.doctor.FailingTasks;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.wire.ConnectionMetrics;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.broker.wire.RequestTrace;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.ports.async.OutageWatch;
import io.rowlock.ports.async.Stages;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The broker of one node: the partitions that the cluster's metadata assigns to it, and the APIs that serve them.
 * Thread-safe. It can be started and stopped once.
 */
public final class Broker {

    private static final System.Logger LOG = System.getLogger(Broker.class.getName());

    /** How long the start waits for groups to load. */
    private static final Duration GROUP_LOAD_TIMEOUT = Duration.ofSeconds(2);

    /** Fetch sessions may use a quarter of the heap. */
    private static final int FETCH_SESSION_HEAP_DIVISOR = 4;
    /** Limits log lines about client errors, so that they cannot fill the log. */
    private static final int LOG_LINES_MAX = 20;

    private static final Duration LOG_LINES_PERIOD = Duration.ofMinutes(1);

    private final BrokerContext context;
    private final MetadataCache metadata;
    private final OutageWatch outages;
    private final DynamicBrokerSettings liveSettings;
    private final PartitionServices partitionServices;
    private final ConnectionMetrics metrics;
    private final List<InitialUser> users;
    private final BrokerFeatures features;
    private final KafkaListeners listeners;
    private volatile @Nullable BrokerHost host;
    private volatile @Nullable ElectionTasks electionTasks;
    private volatile @Nullable IsolationMonitor isolationMonitor;
    private volatile boolean groupsLoaded;

    public Broker(
            BrokerConfig config,
            BrokerPorts ports,
            BrokerThreads threads,
            LogDirectory directory,
            BrokerStores stores,
            MetadataCache metadata,
            BrokerLease lease) {
        this(
                config,
                ports,
                threads,
                directory,
                stores,
                metadata,
                lease,
                new BoundedLog(
                        System.getLogger(KafkaListener.class.getName()),
                        ports.clock(),
                        LOG_LINES_MAX,
                        LOG_LINES_PERIOD),
                Runtime.getRuntime().maxMemory() / FETCH_SESSION_HEAP_DIVISOR);
    }

    /**
     * Creates a broker with custom limits.
     *
     * @param log the log for client errors
     * @param fetchSessionBytesMax the heap limit for fetch sessions
     */
    Broker(
            BrokerConfig config,
            BrokerPorts hostPorts,
            BrokerThreads threads,
            LogDirectory directory,
            BrokerStores stores,
            MetadataCache metadata,
            BrokerLease lease,
            BoundedLog log,
            long fetchSessionBytesMax) {
        this.outages = new OutageWatch(hostPorts.clock());
        BrokerPorts ports = hostPorts.withClock(outages);
        this.metadata = metadata;
        this.metrics = new ConnectionMetrics(ports.clock());
        BrokerSettings settings = config.settings();
        this.liveSettings = new DynamicBrokerSettings(settings, config.nodeId(), this::settingsChanged);
        this.users = config.users();
        MetadataStores metadataStores = new MetadataStores(stores.metadata(), stores.leadership());
        BackupAssembly backup = new BackupAssembly(config.backup(), ports, directory, metadata::image);
        this.partitionServices = new PartitionServices(
                config.core(),
                ports,
                metadataStores,
                new BrokerLease(lease.brokerEpoch(), lease.leaseHeld().and(epoch -> !isMetadataStale())),
                threads,
                directory,
                liveSettings,
                metadata::image,
                backup.remoteLogs());
        Authorizer authorizer = new Authorizer(
                metadata::image,
                new Authorizer.Settings(settings.superUsers(), settings.allowEveryoneIfNoAclFound()),
                RestoreLock::isLocked,
                new AuditLog(ports.clock()));
        this.context = new BrokerContext(
                config.core(),
                ports,
                metadataStores,
                threads,
                directory,
                metrics.timed(threads.readers()),
                metadata,
                liveSettings,
                partitionServices,
                new PeerRequests(config.nodeId(), metadata::image),
                authorizer,
                new QuotaManager(metadata::image, ports.clock()),
                this::shouldDisconnectClients);

        NodeDescription description = new NodeDescription(
                config.nodeId(), partitionServices.contents().path());
        this.features = new BrokerFeatures(
                context,
                new BrokerFeatures.Inputs(
                        config,
                        stores.groups(),
                        lease,
                        backup,
                        description,
                        fetchSessionBytesMax,
                        () -> Objects.requireNonNull(host).linkPorts(),
                        () -> Objects.requireNonNull(host).databasePorts(),
                        this::read,
                        this::report));
        this.listeners = new KafkaListeners(
                context, config.eventLoops(), features.security, features.gateway, description, metrics, log);
    }

    /** The memory budget of client requests. */
    MemoryBudget requestMemory() {
        return listeners.requestMemory();
    }

    NodeStats stats() {
        return features.doctor.stats();
    }

    /** The replicas on this node. */
    ReplicaManager partitions() {
        return partitionServices.partitions();
    }

    /**
     * Starts every feature, and opens the host's listeners. After a failure, the caller stops the broker and closes the
     * listeners that are open.
     *
     * @param membership already joined
     * @param steps runs the steps of the start, which may block. To stop the broker during its start, first make this
     *     executor drop its tasks
     * @return completes when clients are served. It waits for the metadata cache, which the caller starts
     */
    public CompletionStage<Void> start(Membership membership, BrokerHost host, Executor steps) {
        this.host = host;
        // An older image could lack the cluster secret, or leave authorization off.
        return metadata.awaitVersion(membership.registered().version())
                .thenComposeAsync(
                        loaded -> {
                            requireAuthorization(host);
                            startLocalFeatures();
                            return joinPeers(membership, host, steps);
                        },
                        steps)
                .thenComposeAsync(joined -> awaitServed(membership.registered().version()), steps)
                .thenComposeAsync(served -> loadGroups(membership), steps)
                .thenCompose(loaded -> features.security.createMissing(users, steps))
                .thenComposeAsync(created -> host.openClientListeners(), steps)
                .thenRunAsync(
                        () -> {
                            monitorIsolation(host);
                            features.all.forEach(FeatureAssembly::startServing);
                        },
                        steps);
    }

    private void requireAuthorization(BrokerHost host) {
        if (host.authenticatesClients() && !AuthorizationMode.isEnforced(metadata.image())) {
            throw new IllegalStateException(
                    "A listener authenticates, but the node's registration does not declare it");
        }
    }

    /** Metadata listeners run in the order in which they are added, so later features see the partitions of each change. */
    private void startLocalFeatures() {
        // Settings come first, because they provide the topic defaults.
        metadata.addListener(liveSettings::apply);
        metadata.addListener(RestoreLock::log);
        partitionServices.start(metadata);
        features.all.forEach(FeatureAssembly::start);
    }

    /**
     * Does not wait for the logs to open. Peers may connect as soon as they see the registration, and they treat a
     * refused connection as a crash.
     */
    private CompletionStage<Void> joinPeers(Membership membership, BrokerHost host, Executor steps) {
        return host.hasPeerListener()
                ? host.openPeerListeners().thenAcceptAsync(peers -> startClusterFeatures(membership, peers), steps)
                : CompletableFuture.completedFuture(null);
    }

    /** The elections come first, because the fetchers report their observations to them. */
    private void startClusterFeatures(Membership membership, BrokerHost.Peers peers) {
        ElectionTasks elections = new ElectionTasks(
                membership, context.stores().leadership(), metadata, liveSettings, context.ports(), context::applied);
        electionTasks = elections;
        elections.start();
        context.peers().start(peers.network());
        PeerContext joined = new PeerContext(
                membership, peers.network(), elections.peerWatch(), peers.reached(), peers.probeThread());
        features.all.forEach(feature -> feature.joinPeers(joined));
    }

    /** Waits only briefly. Group members can retry, and the node serves all other requests meanwhile. */
    private CompletionStage<Void> loadGroups(Membership membership) {
        NodeStanding standing = new NodeStanding(membership, this::mayBeFenced, this::isMetadataStale);
        CompletionStage<Boolean> loading = CompletableFuture.allOf(features.all.stream()
                        .map(feature -> feature.load(standing).toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> {
                    groupsLoaded = true;
                    return true;
                });
        return Stages.limit(loading, context.ports().scheduler(), GROUP_LOAD_TIMEOUT, () -> false)
                .thenAccept(loaded -> {
                    if (!loaded) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "Groups are still loading; their members receive a retriable error until that is done");
                    }
                });
    }

    /** Whether the coordinators have loaded their first slots, which may take longer than the start. */
    boolean hasLoadedGroups() {
        return groupsLoaded;
    }

    private void monitorIsolation(BrokerHost host) {
        IsolationMonitor monitor = new IsolationMonitor(
                this::shouldDisconnectClients,
                host::disconnectClients,
                context.ports().scheduler());
        isolationMonitor = monitor;
        monitor.start();
    }

    private void stopIsolationMonitor() {
        IsolationMonitor monitor = isolationMonitor;
        if (monitor != null) {
            monitor.close();
        }
    }

    /** Returns a network whose connections are authenticated with the cluster secret, as peer listeners require. */
    PeerNetwork authenticated(PeerNetwork network) {
        return features.security.authenticated(network);
    }

    /** Other nodes then lead partitions that this one takes for its own, so it behaves as if it were fenced. */
    private boolean isMetadataStale() {
        return features.demotions.isMetadataStale();
    }

    /**
     * Moves this node's leaderships to other replicas and stops taking part in elections. Call it while the listeners
     * still serve. Never fails, and completes within {@code limit}. A single node has nothing to wait for.
     */
    public CompletionStage<Void> controlledShutdown(Duration limit) {
        features.all.forEach(FeatureAssembly::beginShutdown);
        stopIsolationMonitor();
        ElectionTasks tasks = electionTasks;
        return tasks == null ? CompletableFuture.completedFuture(null) : tasks.controlledShutdown(limit);
    }

    /** Starts to look for unhandled dead letters and unopened scheduling topics, which {@code rowlock doctor} lists. Call it after {@link #start}. */
    void watchUnhandledRecords() {
        features.consumers.watchUnhandledRecords();
    }

    /** Completes when no partition needs this node for its minimum ISR, or after the configured time. Never fails. */
    CompletionStage<Void> awaitMinIsr() {
        ElectionTasks tasks = electionTasks;
        return tasks == null ? CompletableFuture.completedFuture(null) : tasks.awaitMinIsr();
    }

    private void settingsChanged(BrokerSettings before, BrokerSettings now) {
        partitionServices.settingsChanged(before, now);
    }

    /** Completes when this node serves all partitions assigned to it up to metadata {@code version}. */
    public CompletionStage<Void> awaitServed(long version) {
        return metadata.awaitVersion(version)
                .thenCompose(seen -> partitionServices.partitions().settled());
    }

    /** Creates a relay for an outbox, not started yet. See {@link OutboxRelay} for the threads. */
    public OutboxRelay outboxRelay(String name, OutboxSource source, Executor thread, Executor sinkThread) {
        return features.attach(name, source, thread, sinkThread);
    }

    BrokerFeatures features() {
        return features;
    }

    /** Whether this node's replica of the partition is offline. */
    boolean isOffline(PartitionId id) {
        Partition replica = partitions().find(id.topicId(), "", id.index()).partition();
        return replica != null && replica.view().status() == PartitionView.Status.OFFLINE;
    }

    /** Whether other nodes may have fenced this node without its knowledge. */
    boolean mayBeFenced() {
        ElectionTasks tasks = electionTasks;
        return isMetadataStale() || (tasks != null && tasks.mayBeFenced());
    }

    /** Whether a peer reported this node as fenced, and it has not registered again yet. */
    boolean isKnownFenced() {
        ElectionTasks tasks = electionTasks;
        return tasks != null && tasks.isKnownFenced();
    }

    /** Whether to disconnect clients, because other nodes may have taken over this node's partitions. */
    boolean shouldDisconnectClients() {
        ElectionTasks tasks = electionTasks;
        return isMetadataStale() || (tasks != null && tasks.shouldDisconnectClients());
    }

    /**
     * Stops both coordinators, and completes when every accepted operation is persisted or rejected. Call it while
     * the listeners still serve, so that members that wait in a rebalance receive a response.
     */
    public CompletionStage<Void> stopGroups() {
        return features.transactions.drain().thenCompose(done -> features.groups.drain());
    }

    /** The gateway, which serves requests once the first client listener is created. */
    BrokerGateway gateway() {
        return features.gateway.gateway();
    }

    /** Ends the gateway's requests. Call it before the peer listener stops, which would wait for forwarded fetches. */
    CompletionStage<Void> stopGateway() {
        return features.gateway.drain();
    }

    /** A listener for clients, not started yet. */
    public KafkaListener listener(Vertx vertx, ListenerAddress address) {
        return listeners.forClients(vertx, address, apis());
    }

    /** The listener for peers, not started yet. The limits on client connections do not apply to it. */
    public KafkaListener peerListener(Vertx vertx, ListenerAddress address) {
        return listeners.forPeers(vertx, address, apis());
    }

    /** Reports requests to {@code trace} from now on. */
    public void trace(RequestTrace trace) {
        metrics.requests().trace(trace);
    }

    /**
     * Writes the broker's metrics to {@code sink}. Waits briefly for event loops and owner threads, so it must not run
     * on them.
     */
    public void read(MetricSink sink) {
        metrics.read(sink, listeners.requestMemory());
        partitionServices.read(sink);
        features.all.forEach(feature -> feature.read(sink));
        ElectionTasks tasks = electionTasks;
        sink.value(BrokerMetrics.BROKERS_FENCED, tasks == null ? 0 : tasks.fencedNodeCount());
    }

    void report(AlertSink alerts) {
        FailingTasks tasks = new FailingTasks(alerts);
        partitionServices.report(tasks);
        metrics.report(tasks, liveSettings.get().maxConnections());
        features.all.forEach(feature -> feature.report(tasks));
        tasks.reportUnexplained(Stream.concat(Stream.of(metadata.outage()), outages.failing().stream()));
        metrics.requests().report(alerts, context.stores().metadata().recentError());
    }

    /** Creates the API table for a listener, with its own fetch session quotas. */
    ApiTable apis() {
        return ApiRegistry.tableOf(context, features.all);
    }

    /**
     * Closes the partitions. Call it after the listeners have stopped. Completes when the shutdown is clean, so that
     * the next start needs no recovery.
     */
    public CompletionStage<Void> stop(long brokerEpoch) {
        stopIsolationMonitor();
        ElectionTasks tasks = electionTasks;
        if (tasks != null) {
            tasks.stop();
        }
        features.all.forEach(FeatureAssembly::stop);
        context.peers().close();
        return partitionServices.stop(brokerEpoch);
    }
}
