package io.rowlock.embedded;

import io.rowlock.broker.BrokerConfig;
import io.rowlock.broker.BrokerStores;
import io.rowlock.broker.RunningBroker;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.net.server.ListenException;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.ports.schema.RecordSchemas;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Assembles and runs the broker of a single-node cluster, with in-memory metadata and group stores. */
final class BrokerRuntime implements AutoCloseable {

    /** Loopback only, because authentication is off by default. */
    static final String HOST = "127.0.0.1";

    static final int NODE_ID = 1;

    private static final System.Logger LOG = System.getLogger(BrokerRuntime.class.getName());
    private static final String LISTENER = "client";
    /** Leaves CPU time for the application. */
    private static final int EVENT_LOOPS = 2;
    /** The in-memory store announces every change at once, so polling finds nothing new. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** Long, because no other node competes for it, and a debugger may suspend the process. */
    private static final Duration LEASE = Duration.ofHours(1);

    private static final int ANSWER_BYTES_MAX = 100 << 20;

    private final CloseableStack parts = new CloseableStack();
    private final SystemClock clock = new SystemClock();
    private final SystemRandom random = new SystemRandom();
    private final Vertx vertx = newVertx();
    /** Shared by all admin connections. Each network keeps its own buffers until the event loops stop. */
    private final TcpPeerNetwork network = new TcpPeerNetwork(vertx, clock, ANSWER_BYTES_MAX, "rowlock-embedded");

    private final BrokerSecurity security;
    private final RecordSchemas schemas;
    private final int port;
    private final RunningBroker broker;
    /** Null if the client listener is not secured. */
    private final @Nullable AdminListener admin;
    /** Set during the start. */
    private @Nullable MetadataAccess metadataAccess;

    private BrokerRuntime(
            int wantedPort,
            @Nullable Path dataDirectory,
            BrokerSettings settings,
            BrokerSecurity security,
            RecordSchemas schemas)
            throws Exception {
        this.security = security;
        this.schemas = schemas;
        parts.add(() -> Blocking.await("Stopping the event loops", vertx.close().toCompletionStage()));
        try {
            port = wantedPort == 0 ? FreePort.find(HOST, random) : wantedPort;
            ListenerSecurity listener = security.listener();
            admin = listener.protocol() == SecurityProtocol.PLAINTEXT
                    ? null
                    : new AdminListener(freePortOtherThan(port), listener.authenticates());
            broker = serve(
                    dataDirectory == null
                            ? new TemporaryStorage(clock, random)
                            : new PersistentStorage(dataDirectory, clock, random),
                    settings);
        } catch (Exception | Error e) {
            closeAfterFailure(e);
            throw e;
        }
    }

    private int freePortOtherThan(int taken) throws IOException {
        int found = FreePort.find(HOST, random);
        return found == taken ? freePortOtherThan(taken) : found;
    }

    /**
     * Starts the broker, and blocks until it serves clients.
     *
     * @param wantedPort 0 for any free port
     * @param dataDirectory null for temporary data
     */
    static BrokerRuntime start(
            int wantedPort,
            @Nullable Path dataDirectory,
            BrokerSettings settings,
            BrokerSecurity security,
            RecordSchemas schemas) {
        try {
            return new BrokerRuntime(wantedPort, dataDirectory, settings, security, schemas);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EmbeddedBrokerException("The start of the broker was interrupted", e);
        } catch (ListenException e) {
            throw new EmbeddedBrokerException(
                    "The broker " + e.getMessage() + ": choose another port, or 0 for any free port", e);
        } catch (IOException e) {
            throw new EmbeddedBrokerException("The broker cannot store its data: " + e, e);
        } catch (EmbeddedBrokerException e) {
            throw e;
        } catch (Exception e) {
            throw new EmbeddedBrokerException("The broker did not start: " + e, e);
        }
    }

    private RunningBroker serve(Storage storage, BrokerSettings settings) throws Exception {
        SystemScheduler scheduler = new SystemScheduler("rowlock-timers", BrokerRuntime::uncaught);
        parts.add(scheduler);
        LogDirectory directory = storage.open(parts);
        InMemoryMetadataStore store = storage.cluster();

        Membership membership =
                new Membership(store, clock, scheduler, registration(directory), new SingleNodeListener());
        Blocking.await("The registration of the broker", membership.join());
        parts.add(() -> Blocking.await("Deregistering the broker", membership.leave()));
        MetadataCache metadata = new MetadataCache(store, clock, scheduler, POLL_INTERVAL);
        storage.persistChangesOf(metadata);
        metadata.start();
        parts.add(metadata::close);
        metadataAccess = new MetadataAccess(store, metadata, metadata::awaitVersion);
        if (admin != null && security.listener().authenticates()) {
            admin.storeUser(store);
            Blocking.await("Loading the users and ACLs", metadata.awaitVersion(security.store(store)));
        }

        RunningBroker started = RunningBroker.start(
                new BrokerConfig(NODE_ID, Durability.ASYNC, 0, settings, EVENT_LOOPS),
                new BrokerPorts(clock, scheduler, random, new NoLogLevels(), schemas),
                new RunningBroker.Dependencies(
                        vertx, directory, new BrokerStores(store, storage.groups(store), store), membership, metadata),
                List.of(),
                listeners());
        parts.add(started::stop);
        return started;
    }

    private List<ListenerAddress> listeners() {
        ListenerAddress client = new ListenerAddress(LISTENER, HOST, port, security.listener());
        return admin == null
                ? List.of(client)
                : List.of(client, new ListenerAddress(AdminListener.NAME, HOST, admin.port(), admin.security()));
    }

    private NodeRegistration registration(LogDirectory directory) {
        Map<String, Endpoint> endpoints = new HashMap<>();
        for (ListenerAddress each : listeners()) {
            endpoints.put(
                    each.name(),
                    new Endpoint(HOST, each.port(), each.security().protocol().name()));
        }
        return new NodeRegistration(NODE_ID, directory.id(), null, endpoints, LEASE)
                .with(new NodeSecurity(security.listener().authenticates(), null));
    }

    /** Disables Vert.x's file cache, which slows the start and leaves a directory behind. */
    private static Vertx newVertx() {
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(EVENT_LOOPS)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    }

    private static void uncaught(Throwable thrown) {
        LOG.log(System.Logger.Level.ERROR, "A scheduled task failed", thrown);
    }

    int port() {
        return port;
    }

    void attachOutbox(SourceSettings source) {
        broker.attachOutbox(source.name(), JdbcOutboxSource.of(source));
    }

    /** Makes each deleted name start afresh: at offset 0, and with the default settings. */
    void forgetDeletedTopics() {
        Blocking.await(
                "Forgetting the deleted topics",
                Objects.requireNonNull(metadataAccess)
                        .updateEntries(entries -> DeletedName.remove(
                                entries, entries.get(DeletedName.STORED).keySet())));
    }

    BrokerSecurity security() {
        return security;
    }

    /** Opens a connection with all permissions, which the caller must close. */
    PeerConnection connect() {
        PeerConnection connection = Blocking.await(
                "A connection to the broker",
                network.connect(HOST, admin == null ? port : admin.port(), Blocking.TIMEOUT));
        if (admin != null) {
            try {
                admin.logIn(connection);
            } catch (RuntimeException e) {
                connection.close();
                throw e;
            }
        }
        return connection;
    }

    /** Cleans up after a failed start, without hiding its cause. */
    private void closeAfterFailure(Throwable reason) {
        try {
            parts.close();
        } catch (EmbeddedBrokerException e) {
            reason.addSuppressed(e);
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
