package io.rowlock.embedded;

import io.rowlock.broker.Broker;
import io.rowlock.broker.RunningBroker;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.net.server.ListenException;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.ports.SystemScheduler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The engine of a node, with a cluster around it that is made of memory. */
final class BrokerRuntime implements AutoCloseable {

    /** Only this machine can connect: there is no authentication. */
    static final String HOST = "127.0.0.1";

    static final int NODE_ID = 1;

    private static final System.Logger LOG = System.getLogger(BrokerRuntime.class.getName());
    private static final String LISTENER = "client";
    /** The application needs the processors too. */
    private static final int EVENT_LOOPS = 2;
    /** The store is in memory and tells of every change at once: nothing is found out by asking. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** Nobody else wants it, and a debugger may stop this process for long. */
    private static final Duration LEASE = Duration.ofHours(1);

    private static final int ANSWER_BYTES_MAX = 100 << 20;

    private final CloseableStack parts = new CloseableStack();
    private final SystemClock clock = new SystemClock();
    private final SystemRandom random = new SystemRandom();
    private final Vertx vertx = newVertx();
    /** One for all connections: each would keep buffers of its own until the event loops end. */
    private final TcpPeerNetwork network = new TcpPeerNetwork(vertx, clock, ANSWER_BYTES_MAX, "rowlock-embedded");

    private final int port;

    private BrokerRuntime(int wantedPort, @Nullable Path kept, BrokerSettings settings) throws Exception {
        parts.add(
                () -> Blocking.await("The end of the event loops", vertx.close().toCompletionStage()));
        try {
            port = wantedPort == 0 ? FreePort.find(HOST, random) : wantedPort;
            serve(
                    kept == null ? new TemporaryStorage(clock, random) : new PersistentStorage(kept, clock, random),
                    settings);
        } catch (Exception | Error e) {
            closeAfterFailure(e);
            throw e;
        }
    }

    /**
     * Blocks until clients are served.
     *
     * @param wantedPort 0 for any
     * @param kept where data stays when the broker ends; null for temporary data
     */
    static BrokerRuntime start(int wantedPort, @Nullable Path kept, BrokerSettings settings) {
        try {
            return new BrokerRuntime(wantedPort, kept, settings);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EmbeddedBrokerException("The start of the broker was interrupted", e);
        } catch (ListenException e) {
            throw new EmbeddedBrokerException(
                    "The broker " + e.getMessage() + ": name another port, or none for any that is free", e);
        } catch (IOException e) {
            throw new EmbeddedBrokerException("The broker cannot keep its data: " + e, e);
        } catch (EmbeddedBrokerException e) {
            throw e;
        } catch (Exception e) {
            throw new EmbeddedBrokerException("The broker did not start: " + e, e);
        }
    }

    private void serve(Storage storage, BrokerSettings settings) throws Exception {
        SystemScheduler scheduler = new SystemScheduler("rowlock-timers", BrokerRuntime::uncaught);
        parts.add(scheduler);
        LogDirectory directory = storage.open(parts);
        InMemoryMetadataStore store = storage.cluster();

        Membership membership =
                new Membership(store, clock, scheduler, registration(directory), new SingleNodeListener());
        Blocking.await("The registration of the broker", membership.join());
        parts.add(() -> Blocking.await("The end of the registration", membership.leave()));
        MetadataCache metadata = new MetadataCache(store, clock, scheduler, POLL_INTERVAL);
        storage.persistChangesOf(metadata);
        metadata.start();
        parts.add(metadata::close);

        RunningBroker broker = RunningBroker.start(
                new Broker.Config(NODE_ID, Durability.ASYNC, 0, settings, EVENT_LOOPS),
                new Broker.Ports(clock, scheduler, random, new NoLogLevels()),
                new RunningBroker.Dependencies(
                        vertx,
                        directory,
                        new Broker.Stores(store, storage.groups(store, membership), store),
                        membership,
                        metadata),
                List.of(),
                List.of(new RunningBroker.Address(LISTENER, HOST, port)));
        parts.add(broker::stop);
    }

    private NodeRegistration registration(LogDirectory directory) {
        return new NodeRegistration(
                NODE_ID, directory.id(), null, Map.of(LISTENER, new Endpoint(HOST, port, "PLAINTEXT")), LEASE);
    }

    /** Without what Vert.x has for files, which costs time at the start and leaves a directory behind. */
    private static Vertx newVertx() {
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(EVENT_LOOPS)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    }

    private static void uncaught(Throwable thrown) {
        LOG.log(System.Logger.Level.ERROR, "A timer's task failed", thrown);
    }

    int port() {
        return port;
    }

    /** Connects as any client does; the caller closes the connection. */
    PeerConnection connect() {
        return Blocking.await("A connection to the broker", network.connect(HOST, port, Blocking.TIMEOUT));
    }

    /** After a failed start: what goes wrong now must not hide why. */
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
