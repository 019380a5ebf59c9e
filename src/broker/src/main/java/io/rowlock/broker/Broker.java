package io.rowlock.broker;

import io.netty.util.internal.PlatformDependent;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.configs.LogLevels;
import io.rowlock.broker.api.configs.NodeDescription;
import io.rowlock.broker.api.fetch.FetchSessionQuota;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.election.PeerObserver;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicConfigs;
import io.rowlock.broker.group.CoordinatorSettings;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.slot.MetadataCoordinatorCluster;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.replication.FetcherContext;
import io.rowlock.broker.replication.FetcherLimits;
import io.rowlock.broker.replication.ReplicaFetcherManager;
import io.rowlock.broker.replication.ReplicationThrottle;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.RequestTrace;
import io.rowlock.log.directory.LogDirectory;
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
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The engine of one node: partitions that follow the cluster's metadata, and the APIs that serve them. Thread-safe; to be
 * started once and stopped once.
 */
public final class Broker {

    private static final int BACKLOG = 1024;
    /** Each other node has one, or two while a broken one is not known to be gone. */
    private static final int PEER_CONNECTIONS_MAX = 1000;
    /** What requests of other nodes may take, apart from what clients' take. */
    private static final long PEER_REQUEST_BYTES = 64 << 20;
    /** Each has a connection to the store under way at most: more would only make the statements smaller. */
    private static final int GROUP_SHARDS_MAX = 4;
    /** What fetch sessions may take of the heap: a quarter. */
    private static final long FETCH_SESSION_BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;
    /** What clients do wrong must not fill the log. */
    private static final int LOG_LINES_MAX = 20;

    private static final Duration LOG_LINES_PERIOD = Duration.ofMinutes(1);

    /**
     * What an operator decides.
     *
     * @param nodeId this node
     * @param durability what an acknowledgement promises where a topic does not say
     * @param diskReserveBytes what records leave free of the disk
     * @param settings Kafka's broker settings, as far as they are not changed at run time
     * @param eventLoops over how many event loops the connections of a listener are spread
     */
    public record Config(
            int nodeId, Durability durability, long diskReserveBytes, BrokerSettings settings, int eventLoops) {

        /** The size of the pool that opens, closes and deletes logs. */
        int diskThreads() {
            return eventLoops;
        }
    }

    /** What the broker takes from the world. */
    public record Ports(Clock clock, Scheduler scheduler, RandomSource random, LogLevels logLevels) {}

    /** Where nodes agree. */
    public record Stores(MetadataStore metadata, GroupStore groups, LeadershipStore leadership) {}

    /**
     * Where this process stands in the cluster. Any thread asks; neither blocks.
     *
     * @param brokerEpoch of its latest registration
     * @param leaseHeld whether the lease of the registration with that broker epoch is confirmed at this moment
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
    private final GroupCoordinator groups;
    private final ConnectionResources connections;
    private final ConnectionResources peerConnections;
    private final long fetchSessionBytesMax;
    private final ConnectionMetrics metrics;
    private final NodeDescription description;
    private volatile @Nullable ElectionTasks electionTasks;
    private volatile @Nullable ReplicaFetcherManager replication;

    public Broker(
            Config config,
            Ports ports,
            BrokerThreads threads,
            LogDirectory directory,
            Stores stores,
            MetadataCache metadata,
            Lease standing) {
        this(
                config,
                ports,
                threads,
                directory,
                stores,
                metadata,
                standing,
                new BoundedLog(
                        System.getLogger(KafkaListener.class.getName()),
                        ports.clock(),
                        LOG_LINES_MAX,
                        LOG_LINES_PERIOD),
                FETCH_SESSION_BYTES_MAX);
    }

    /**
     * With bounds of the caller's choice.
     *
     * @param log for what clients do wrong
     * @param fetchNotesBytesMax what fetch sessions may take of the heap
     */
    Broker(
            Config config,
            Ports ports,
            BrokerThreads threads,
            LogDirectory directory,
            Stores stores,
            MetadataCache metadata,
            Lease standing,
            BoundedLog log,
            long fetchNotesBytesMax) {
        this.config = config;
        this.ports = ports;
        this.stores = stores;
        this.metrics = new ConnectionMetrics(ports.clock());
        this.threads = threads.withReaders(metrics.timed(threads.readers()));
        this.metadata = metadata;
        this.fetchSessionBytesMax = fetchNotesBytesMax;
        BrokerSettings settings = config.settings();
        this.liveSettings = new DynamicBrokerSettings(settings, config.nodeId(), this::settingsChanged);
        this.partitionServices =
                new PartitionServices(config, ports, stores, standing, threads, directory, liveSettings);
        this.description = new NodeDescription(
                config.nodeId(), partitionServices.contents().path());
        this.groups = new GroupCoordinator(
                config.nodeId(),
                CoordinatorSettings.of(settings),
                stores.groups(),
                threads.owners()
                        .subList(0, Math.min(GROUP_SHARDS_MAX, threads.owners().size())),
                ports.clock(),
                ports.scheduler(),
                ports.random());
        this.connections = new ConnectionResources(
                ConnectionLimits.defaults()
                        .withFrameBytesMax(settings.socketRequestMaxBytes())
                        .withIdleMax(Duration.ofMillis(Math.max(0, settings.connectionsMaxIdleMs()))),
                new MemoryBudget(requestBytesMax(settings)),
                Buffers.pool(config.eventLoops()),
                log);
        this.peerConnections = new ConnectionResources(
                ConnectionLimits.defaults(), new MemoryBudget(PEER_REQUEST_BYTES), connections.allocator(), log);
    }

    /** Kafka's -1 means no limit, which no process can keep: then requests may take half of what buffers may. */
    private static long requestBytesMax(BrokerSettings settings) {
        long configured = settings.queuedMaxRequestBytes();
        return configured > 0 ? configured : PlatformDependent.maxDirectMemory() / 2;
    }

    /** What requests take of the node's memory for them. */
    MemoryBudget requestMemory() {
        return connections.budget();
    }

    /** The replicas that this node has. */
    ReplicaManager partitions() {
        return partitionServices.partitions();
    }

    /** Begins to follow the metadata; must be called before the follower is started. */
    public void start() {
        partitionServices.startDiskMonitor();
        // The settings first: what topics do not set themselves comes from them.
        metadata.addListener(liveSettings::apply);
        metadata.addListener(partitionServices.partitions()::apply);
        metadata.addListener(partitionServices.recoveryReporter()::apply);
        partitionServices.start();
    }

    /**
     * Begins to follow the leaders of what this node has a replica of. To be called once, after {@link #start}.
     *
     * @param brokerEpoch of this node's registration at the moment of the call; any thread asks
     * @param peers told what is seen of other nodes
     * @param reached completes when other nodes have connected to this one. Until then it joins only ISRs that need it
     */
    public void startReplication(
            PeerNetwork network, LongSupplier brokerEpoch, PeerObserver peers, CompletionStage<Void> reached) {
        FetcherContext world = new FetcherContext(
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
        ReplicaFetcherManager started = new ReplicaFetcherManager(partitionServices.partitions(), world);
        replication = started;
        started.start(reached);
        metadata.addListener(started::apply);
    }

    /**
     * Begins to take part in elections. To be called once, after {@link #start}.
     *
     * @return to be told what this node sees of its peers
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
     * Prepares a stop by plan, while the listeners still serve: has others lead what this node leads, and takes part in no
     * elections any more. Never fails, and takes no longer than {@code limit}; a node that is alone has nothing to wait for.
     */
    public CompletionStage<Void> controlledShutdown(Duration limit) {
        ElectionTasks mine = electionTasks;
        return mine == null ? CompletableFuture.completedFuture(null) : mine.controlledShutdown(limit);
    }

    private void settingsChanged(BrokerSettings before, BrokerSettings now) {
        partitionServices.settingsChanged(before, now);
    }

    /** Completes when everything that the metadata assigned to this node up to {@code version} is served. */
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
     * Begins to coordinate groups.
     *
     * @param brokerEpoch of the node's latest registration; any thread asks
     * @param mayDepose whether this node may take over from one whose lease has lapsed at this moment; any thread asks
     * @return completes when the groups are loaded, which takes as long as the store is away; until then clients are told to
     *     try again
     */
    public CompletionStage<Void> startGroups(LongSupplier brokerEpoch, BooleanSupplier mayDepose) {
        CompletionStage<Void> loaded = groups.start(new MetadataCoordinatorCluster(
                config.nodeId(), metadata::image, brokerEpoch, mayDepose, this::mayBeFenced));
        metadata.addListener((previous, next, delta) -> {
            if (!delta.nodes().isEmpty()) {
                groups.onNodesChanged();
            }
        });
        return loaded;
    }

    /** Whether this node has a replica of the partition that failed. */
    boolean isOffline(PartitionId id) {
        Partition replica = partitions().find(id.topicId(), "", id.index()).partition();
        return replica != null && replica.view().status() == PartitionView.Status.OFFLINE;
    }

    /** Whether others may have taken this node's place without its knowledge. */
    boolean mayBeFenced() {
        ElectionTasks mine = electionTasks;
        return mine != null && mine.mayBeFenced();
    }

    /** Whether somebody has said that this node was deposed, and it could not register anew yet. */
    boolean isKnownFenced() {
        ElectionTasks mine = electionTasks;
        return mine != null && mine.isKnownFenced();
    }

    /** Whether clients that reach this node are to turn to others, which may have taken its place. */
    boolean shouldDisconnectClients() {
        ElectionTasks mine = electionTasks;
        return mine != null && mine.shouldDisconnectClients();
    }

    /**
     * Coordinates groups no longer; completes when all that was accepted is kept or refused. To be called while the listeners
     * still serve, because members may wait for each other for long, and are told here not to.
     */
    public CompletionStage<Void> stopGroups() {
        return groups.stop();
    }

    /** A listener for clients, not started yet. */
    public KafkaListener listener(Vertx vertx, RunningBroker.Address address) {
        description.addClientListener(address.name(), address.host(), address.port());
        TcpServer.Settings settings = new TcpServer.Settings(
                address.host(),
                address.port(),
                config.eventLoops(),
                () -> liveSettings.get().maxConnections(),
                BACKLOG);
        return metrics.register(
                ListenerKind.CLIENT,
                new KafkaListener(
                        vertx,
                        address.name(),
                        ListenerKind.CLIENT,
                        address.security(),
                        settings,
                        connections,
                        apis(),
                        metrics.requests()));
    }

    /** The listener for the other nodes, not started yet. What bounds clients' connections does not count here. */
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
                        settings,
                        peerConnections,
                        apis(),
                        metrics.requests()));
    }

    /** Has {@code trace} hear of requests from now on. */
    public void trace(RequestTrace trace) {
        metrics.requests().trace(trace);
    }

    /** Tells what the broker does and has done. Any thread but event loops and owners: it waits for these a little. */
    public void read(MetricSink sink) {
        metrics.read(sink, connections.budget());
        partitionServices.read(sink);
        groups.read(sink);
        ElectionTasks mine = electionTasks;
        sink.value(BrokerMetrics.BROKERS_FENCED, mine == null ? 0 : mine.fencedNodeCount());
    }

    /** What listeners serve; with fetch sessions of its own. */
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
                        groups,
                        metadata::image,
                        this::shouldDisconnectClients,
                        this::awaitServed,
                        fetchSessions,
                        replicaSessions)
                .table(metadata.image().clusterId(), description);
    }

    /** Closes the partitions once the listeners are stopped; completes when the next start has nothing to recover. */
    public CompletionStage<Void> stop(long brokerEpoch) {
        ElectionTasks mine = electionTasks;
        if (mine != null) {
            mine.stop();
        }
        groups.close();
        ReplicaFetcherManager following = replication;
        if (following != null) {
            following.stop();
        }
        return partitionServices.stop(brokerEpoch);
    }
}
