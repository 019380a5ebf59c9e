package io.rowlock.broker;

import io.netty.util.internal.PlatformDependent;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.configs.LogLevels;
import io.rowlock.broker.api.configs.NodeDescription;
import io.rowlock.broker.api.fetch.FetchSessionQuota;
import io.rowlock.broker.api.share.ShareApis;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.election.PeerObserver;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicConfigs;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.broker.outbox.RelayEnvironment;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.replication.FetcherContext;
import io.rowlock.broker.replication.FetcherLimits;
import io.rowlock.broker.replication.ReplicaFetcherManager;
import io.rowlock.broker.replication.ReplicationThrottle;
import io.rowlock.broker.security.AuditLog;
import io.rowlock.broker.security.RestoreLock;
import io.rowlock.broker.security.acl.Authorizer;
import io.rowlock.broker.security.peer.AuthenticatedNetwork;
import io.rowlock.broker.security.peer.PeerAuthenticator;
import io.rowlock.broker.security.quota.QuotaManager;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.wire.GatewayService;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.RequestTrace;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.journal.JournalConfig;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.Buffers;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.server.TcpServer;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The broker of one node: the partitions that the cluster's metadata assigns to it, and the APIs that serve them.
 * Thread-safe. It can be started and stopped once.
 */
public final class Broker {

    private static final int BACKLOG = 1024;
    /** Each peer has 1 connection per API, or 2 until a broken one is detected. Gateways may use half of the limit. */
    private static final int PEER_CONNECTIONS_MAX = 1000;
    /** The memory for requests from peers, separate from that for clients. */
    private static final long PEER_REQUEST_BYTES = 64 << 20;
    /** Fetch sessions may use a quarter of the heap. */
    private static final int FETCH_SESSION_HEAP_DIVISOR = 4;
    /** Limits log lines about client errors, so that they cannot fill the log. */
    private static final int LOG_LINES_MAX = 20;

    private static final Duration LOG_LINES_PERIOD = Duration.ofMinutes(1);

    /**
     * The static configuration.
     *
     * @param nodeId this node
     * @param durability the default for topics that set no flush policy
     * @param diskReserveBytes the disk space that records must leave free
     * @param settings Kafka's static broker settings
     * @param eventLoops the number of event loops that share a listener's connections
     * @param users created, if missing, before the client listeners open
     * @param journal the limits of the journal, which makes small appends durable together
     */
    public record Config(
            int nodeId,
            Durability durability,
            long diskReserveBytes,
            BrokerSettings settings,
            int eventLoops,
            List<InitialUser> users,
            JournalConfig journal) {

        /** Creates a config without a journal. */
        public Config(
                int nodeId, Durability durability, long diskReserveBytes, BrokerSettings settings, int eventLoops) {
            this(nodeId, durability, diskReserveBytes, settings, eventLoops, List.of(), JournalConfig.OFF);
        }

        public Config withJournal(JournalConfig other) {
            return new Config(nodeId, durability, diskReserveBytes, settings, eventLoops, users, other);
        }

        /** The size of the pool that opens, closes and deletes logs. */
        int diskThreads() {
            return eventLoops;
        }
    }

    /** The replaceable sources of time, randomness and log levels. */
    public record Ports(Clock clock, Scheduler scheduler, RandomSource random, LogLevels logLevels) {}

    /** The stores that all nodes share. */
    public record Stores(MetadataStore metadata, GroupStore groups, LeadershipStore leadership) {}

    /**
     * This node's registration and lease. Both functions are thread-safe and do not block.
     *
     * @param brokerEpoch the epoch of the latest registration
     * @param leaseHeld whether the lease for the given broker epoch is currently confirmed
     */
    public record Lease(LongSupplier brokerEpoch, LongPredicate leaseHeld) {

        public static Lease of(Membership membership) {
            return new Lease(membership::brokerEpoch, membership::isHeldUnder);
        }
    }

    private final Config config;
    private final Ports ports;
    private final Stores stores;
    private final BrokerThreads threads;
    private final MetadataCache metadata;
    private final DynamicBrokerSettings liveSettings;
    private final PartitionServices partitionServices;
    private final Coordinators coordinators;
    private final ConnectionResources connections;
    private final ConnectionResources peerConnections;
    private final long fetchSessionBytesMax;
    private final ConnectionMetrics metrics;
    private final NodeDescription description;
    private final QuotaManager quotas;
    private final Authenticator authenticator;
    private final Authorizer authorizer;
    private final PeerRequests peerRequests;
    private final RelayEnvironment relayEnvironment;
    private final ShareApis shares;
    private final GatewayServices gateway;
    private final NodeStats stats;
    private volatile @Nullable ElectionTasks electionTasks;
    private volatile @Nullable ReplicaFetcherManager replication;

    public Broker(
            Config config,
            Ports ports,
            BrokerThreads threads,
            LogDirectory directory,
            Stores stores,
            MetadataCache metadata,
            Lease lease) {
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
     * @param fetchNotesBytesMax the heap limit for fetch sessions
     */
    Broker(
            Config config,
            Ports ports,
            BrokerThreads threads,
            LogDirectory directory,
            Stores stores,
            MetadataCache metadata,
            Lease lease,
            BoundedLog log,
            long fetchNotesBytesMax) {
        this.config = config;
        this.ports = ports;
        this.stores = stores;
        this.metrics = new ConnectionMetrics(ports.clock());
        this.threads = threads.withReaders(metrics.timed(threads.readers()));
        this.metadata = metadata;
        this.peerRequests = new PeerRequests(config.nodeId(), metadata::image);
        this.quotas = new QuotaManager(metadata::image, ports.clock());
        this.fetchSessionBytesMax = fetchNotesBytesMax;
        BrokerSettings settings = config.settings();
        this.authorizer = new Authorizer(
                metadata::image,
                new Authorizer.Settings(settings.superUsers(), settings.allowEveryoneIfNoAclFound()),
                RestoreLock::isLocked,
                new AuditLog(ports.clock()));
        this.liveSettings = new DynamicBrokerSettings(settings, config.nodeId(), this::settingsChanged);
        this.partitionServices = new PartitionServices(
                config,
                ports,
                stores,
                lease,
                threads,
                directory,
                liveSettings,
                () -> metadata.image().nodes().size());
        this.authenticator = new Authenticator(
                new PeerAuthenticator(config.nodeId(), metadata::image, ports.clock()),
                settings.sasl(),
                metadata::image,
                ports.clock(),
                threads.logins(),
                threads.jwksFetches());
        this.description = new NodeDescription(
                config.nodeId(), partitionServices.contents().path());
        this.coordinators = new Coordinators(
                config, ports, stores, threads, metadata, partitionServices.partitions(), peerRequests, liveSettings);
        this.relayEnvironment = OutboxServices.create(
                config,
                ports,
                stores.metadata(),
                metadata,
                liveSettings,
                partitionServices,
                threads.readers(),
                peerRequests,
                authorizer,
                quotas,
                this::shouldDisconnectClients);
        this.shares =
                ShareServices.create(stores, threads, liveSettings, partitionServices.partitions(), relayEnvironment);
        this.gateway = GatewayServices.create(
                config.nodeId(), metadata, peerRequests, authenticator, authorizer, ports.scheduler());
        this.stats = new NodeStats(
                config.nodeId(), metadata::image, peerRequests, ports.clock(), threads.readers(), this::read);
        this.connections = new ConnectionResources(
                ConnectionLimits.defaults()
                        .withFrameBytesMax(frameBytesMax(settings))
                        .withIdleMax(Duration.ofMillis(Math.max(0, settings.connectionsMaxIdleMs()))),
                new MemoryBudget(requestBytesMax(settings)),
                Buffers.pool(config.eventLoops()),
                log);
        this.peerConnections = new ConnectionResources(
                ConnectionLimits.defaults(), new MemoryBudget(PEER_REQUEST_BYTES), connections.allocator(), log);
    }

    /** One request may overdraw the budget of all requests, and both together must fit into the direct memory. */
    private static int frameBytesMax(BrokerSettings settings) {
        return (int) Math.min(settings.socketRequestMaxBytes(), PlatformDependent.maxDirectMemory() / 3);
    }

    /** In Kafka, -1 means no limit. Here it means half of the direct memory limit. */
    private static long requestBytesMax(BrokerSettings settings) {
        long configured = settings.queuedMaxRequestBytes();
        return configured > 0 ? configured : PlatformDependent.maxDirectMemory() / 2;
    }

    /** The memory budget of client requests. */
    MemoryBudget requestMemory() {
        return connections.budget();
    }

    NodeStats stats() {
        return stats;
    }

    /** The replicas on this node. */
    ReplicaManager partitions() {
        return partitionServices.partitions();
    }

    /** Registers the metadata listeners. Call it before replication starts. */
    public void start() {
        partitionServices.startDiskMonitor();
        // Settings come first, because they provide the topic defaults.
        metadata.addListener(liveSettings::apply);
        metadata.addListener(RestoreLock::log);
        metadata.addListener(partitionServices.journal()::apply);
        metadata.addListener(partitionServices.partitions()::apply);
        metadata.addListener(partitionServices.recoveryReporter()::apply);
        partitionServices.start();
    }

    /** Returns a network whose connections are authenticated with the cluster secret, as peer listeners require. */
    PeerNetwork authenticated(PeerNetwork network) {
        return new AuthenticatedNetwork(network, authenticator.peers(), ports.clock());
    }

    /**
     * Starts the replica fetchers. Call it once, after {@link #start}.
     *
     * @param brokerEpoch supplies the current broker epoch, on any thread
     * @param peers receives observations of other nodes
     * @param reached completes when other nodes have connected to this one. Until then it joins only ISRs that need it
     */
    public void startReplication(
            PeerNetwork network, LongSupplier brokerEpoch, PeerObserver peers, CompletionStage<Void> reached) {
        peerRequests.start(network);
        gateway.forwarder().start(network);
        metadata.addListener((before, now, delta) -> gateway.forwarder().closeStalePools());
        FetcherContext fetcherContext = new FetcherContext(
                config.nodeId(),
                brokerEpoch,
                metadata::image,
                metadata::refresh,
                peers,
                network,
                ports.clock(),
                ports.scheduler(),
                ports.random(),
                FetcherLimits.of(config.settings().replication()),
                new ReplicationThrottle(
                        TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name(),
                        () -> liveSettings.get().throttle().toFollowers(),
                        metadata::image,
                        config.nodeId(),
                        ports.clock()));
        ReplicaFetcherManager started = new ReplicaFetcherManager(partitionServices.partitions(), fetcherContext);
        replication = started;
        started.start(reached);
        metadata.addListener(started::apply);
    }

    /**
     * Starts taking part in elections. Call it once, after {@link #start}.
     *
     * @return the receiver for this node's observations of its peers
     */
    public PeerObserver startElections(Membership membership) {
        ElectionTasks started = new ElectionTasks(
                membership,
                stores.leadership(),
                metadata,
                liveSettings,
                ports,
                version -> awaitServed(version, List.of()));
        electionTasks = started;
        started.start();
        return started.peerWatch();
    }

    /**
     * Moves this node's leaderships to other replicas and stops taking part in elections. Call it while the listeners
     * still serve. Never fails, and completes within {@code limit}. A single node has nothing to wait for.
     */
    public CompletionStage<Void> controlledShutdown(Duration limit) {
        ElectionTasks tasks = electionTasks;
        return tasks == null ? CompletableFuture.completedFuture(null) : tasks.controlledShutdown(limit);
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

    /** Like {@link #awaitServed(long)}, but waits only for the logs of the named topics. */
    private CompletionStage<Void> awaitServed(long version, Collection<String> topics) {
        return metadata.awaitVersion(version)
                .thenCompose(seen -> partitionServices.partitions().settled(topics));
    }

    /**
     * Starts the group and transaction coordinators.
     *
     * @param brokerEpoch supplies the current broker epoch, on any thread
     * @param mayFence whether this node may currently take over from a node with an expired lease; called on any
     *     thread
     * @return completes when the groups are loaded, which waits for the store. Until then, clients receive a retriable
     *     error
     */
    public CompletionStage<Void> startGroups(LongSupplier brokerEpoch, BooleanSupplier mayFence) {
        return coordinators.start(brokerEpoch, mayFence, this::mayBeFenced);
    }

    /** Creates a relay for an outbox, not started yet. See {@link OutboxRelay} for the thread. */
    public OutboxRelay outboxRelay(String name, OutboxSource source, Executor thread) {
        return new OutboxRelay(name, source, relayEnvironment, thread);
    }

    /** Whether this node's replica of the partition is offline. */
    boolean isOffline(PartitionId id) {
        Partition replica = partitions().find(id.topicId(), "", id.index()).partition();
        return replica != null && replica.view().status() == PartitionView.Status.OFFLINE;
    }

    /** Whether other nodes may have fenced this node without its knowledge. */
    boolean mayBeFenced() {
        ElectionTasks tasks = electionTasks;
        return tasks != null && tasks.mayBeFenced();
    }

    /** Whether a peer reported this node as fenced, and it has not registered again yet. */
    boolean isKnownFenced() {
        ElectionTasks tasks = electionTasks;
        return tasks != null && tasks.isKnownFenced();
    }

    /** Whether to disconnect clients, because other nodes may have taken over this node's partitions. */
    boolean shouldDisconnectClients() {
        ElectionTasks tasks = electionTasks;
        return tasks != null && tasks.shouldDisconnectClients();
    }

    /**
     * Stops both coordinators, and completes when every accepted operation is persisted or rejected. Call it while
     * the listeners still serve, so that members that wait in a rebalance receive a response.
     */
    public CompletionStage<Void> stopGroups() {
        return coordinators.stop();
    }

    /** The gateway, which serves requests once the first client listener is created. */
    BrokerGateway gateway() {
        return gateway.gateway();
    }

    /** Ends the gateway's requests. Call it before the peer listener stops, which would wait for forwarded fetches. */
    CompletionStage<Void> stopGateway() {
        return gateway.stop();
    }

    /** A listener for clients, not started yet. */
    public KafkaListener listener(Vertx vertx, RunningBroker.Address address) {
        authenticator.enable(address.security().saslMechanisms());
        if (address.security().authenticates()) {
            authorizer.alwaysEnforce();
        }
        description.addClientListener(address.name(), address.host(), address.port());
        TcpServer.Settings settings = new TcpServer.Settings(
                address.host(),
                address.port(),
                config.eventLoops(),
                () -> liveSettings.get().maxConnections(),
                BACKLOG);
        ApiTable apis = apis();
        gateway.service()
                .open(new GatewayService.Pipeline(
                        vertx, address.name(), apis, quotas, metrics.requests(), threads.readers(), connections.log()));
        return metrics.register(
                ListenerKind.CLIENT,
                new KafkaListener(
                        vertx,
                        address.name(),
                        ListenerKind.CLIENT,
                        address.security(),
                        authenticator,
                        quotas,
                        settings,
                        connections,
                        apis,
                        metrics.requests(),
                        new AuditLog(ports.clock())));
    }

    /** The listener for peers, not started yet. The limits on client connections do not apply to it. */
    public KafkaListener peerListener(Vertx vertx, RunningBroker.Address address) {
        description.addPeerListener(address.name(), address.host(), address.port());
        TcpServer.Settings settings = new TcpServer.Settings(
                address.host(), address.port(), config.eventLoops(), PEER_CONNECTIONS_MAX, BACKLOG);
        return metrics.register(
                ListenerKind.PEER,
                new KafkaListener(
                        vertx,
                        address.name(),
                        ListenerKind.PEER,
                        address.security(),
                        authenticator,
                        null,
                        settings,
                        peerConnections,
                        apis(),
                        metrics.requests(),
                        new AuditLog(ports.clock())));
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
        metrics.read(sink, connections.budget());
        partitionServices.read(sink);
        shares.read(sink);
        coordinators.groups().read(sink);
        coordinators.transactions().coordinator().read(sink);
        quotas.readThrottles(
                (key, count) -> sink.value(BrokerMetrics.QUOTA_THROTTLES, count.longValue(), key.keyName()));
        sink.value(BrokerMetrics.SUPER_USERS_ONLY, RestoreLock.isLocked(metadata.image()) ? 1 : 0);
        authenticator.read(sink);
        authorizer.readDenials(
                (api, count) -> sink.value(BrokerMetrics.AUTHORIZATION_DENIALS, count.longValue(), api.apiName()));
        ElectionTasks tasks = electionTasks;
        sink.value(BrokerMetrics.BROKERS_FENCED, tasks == null ? 0 : tasks.fencedNodeCount());
    }

    /** Creates the API table for a listener, with its own fetch session quotas. */
    ApiTable apis() {
        FetchSessionQuota fetchSessions =
                new FetchSessionQuota(config.settings().maxIncrementalFetchSessionCacheSlots(), fetchSessionBytesMax);
        FetchSessionQuota replicaSessions = new FetchSessionQuota(PEER_CONNECTIONS_MAX, fetchSessionBytesMax);
        return new ServedApis(
                        config,
                        ports,
                        stores,
                        threads,
                        liveSettings,
                        partitionServices,
                        coordinators,
                        peerRequests,
                        metadata::image,
                        this::shouldDisconnectClients,
                        this::awaitServed,
                        fetchSessions,
                        replicaSessions)
                .table(metadata.image().clusterId(), description, authenticator, authorizer, shares);
    }

    /**
     * Closes the partitions. Call it after the listeners have stopped. Completes when the shutdown is clean, so that
     * the next start needs no recovery.
     */
    public CompletionStage<Void> stop(long brokerEpoch) {
        ElectionTasks tasks = electionTasks;
        if (tasks != null) {
            tasks.stop();
        }
        coordinators.groups().close();
        peerRequests.close();
        ReplicaFetcherManager following = replication;
        if (following != null) {
            following.stop();
        }
        return partitionServices.stop(brokerEpoch);
    }
}
