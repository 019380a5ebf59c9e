package io.rowlock.broker.simulation;

import io.rowlock.broker.Broker;
import io.rowlock.broker.BrokerAccess;
import io.rowlock.broker.BrokerConfig;
import io.rowlock.broker.BrokerHost;
import io.rowlock.broker.BrokerStores;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.MapLogLevels;
import io.rowlock.broker.assembly.BrokerLease;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.membership.BrokerEpochFile;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.rollcall.FailoverMode;
import io.rowlock.broker.cluster.store.DirectoryState;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.link.spi.LinkPorts;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.storage.MissingReplicas;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.UnsyncedTopics;
import io.rowlock.log.journal.JournalConfig;
import io.rowlock.log.journal.JournalReader;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.message.SinkReadRequest;
import io.rowlock.protocol.message.SinkReadResponse;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimProcess;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One process of a node: the broker, assembled as in the application, on simulated ports. */
@SuppressWarnings("FutureReturnValueIgnored") // what fails here fails the simulation, by the world's scheduler
public final class SimBrokerProcess {
    public static final Path DATA = Path.of("/data");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration HAND_OVER_MAX = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofMillis(500);

    /** Small, so that it recycles its files and some appends are too large for it. */
    private static final JournalConfig JOURNAL = new JournalConfig(128 << 10, 512);

    private final SimWorld world;
    private final SimNode node;
    private final SimProcess process;
    private final SimRandom random;
    private final LogDirectory directory;
    private final LastSeenMetadataFile seen;
    private final SimStore store;
    private final MetadataCache metadata;
    private final Broker broker;
    private final Membership membership;
    private final List<OutboxRelay> relays;
    private boolean registered;
    private boolean stopping;
    private boolean serving;

    SimBrokerProcess(SimWorld world, SimNode node, SimProcess process, SimDisk disk) throws IOException {
        this.world = world;
        this.node = node;
        this.process = process;
        this.random = world.random.split();
        Clock clock = process.clock();
        if (JournalReader.open(disk, DATA).pendingBytes() > 0) {
            world.events.count("journal replays");
        }
        this.directory = LogDirectory.open(new LogEnvironment(disk, clock, random), DATA);
        this.seen = LastSeenMetadataFile.open(disk, DATA);
        SimStoreConnection line = new SimStoreConnection(
                world.scheduler, process, random.split(), world.conditions, node.id, world.events);
        this.store = new SimStore(world, line, seen, task -> node.diskDelay.sync(process, task));
        this.metadata = new MetadataCache(store, clock, process, POLL_INTERVAL);
        seen.follow(metadata::image);
        this.membership =
                new Membership(store, clock, process, registration(), BrokerEpochFile.open(disk, DATA), new Watch());
        seen.identify(membership, FailoverMode.AUTO);
        SimBucket bucket = world.bucket();
        this.broker = new Broker(
                new BrokerConfig(
                                node.id,
                                world.durability(),
                                world.diskReserveBytes,
                                bucket == null
                                        ? BrokerSettings.of(world.settings)
                                        : BrokerSettings.of(world.settings).withBucket(),
                                1)
                        .withJournal(JOURNAL)
                        .withBackup(bucket == null ? null : bucket.configOf(node.id, process)),
                new BrokerPorts(clock, process, random, new MapLogLevels()),
                SimThreads.of(process, random.split(), node::slowness, node.diskDelay),
                directory,
                new BrokerStores(store, new SimGroupStore(world.groupStore, line, world.restores), store),
                metadata,
                BrokerLease.of(membership));
        this.relays = world.outboxes.stream()
                .map(outbox -> broker.outboxRelay(outbox.name, outbox.over(line), process, process))
                .toList();
    }

    public SimProcess process() {
        return process;
    }

    boolean isStopping() {
        return stopping;
    }

    /** Whether the node assumes that it may have been fenced. */
    public boolean mayBeFenced() {
        return BrokerAccess.isCutOff(broker);
    }

    public boolean isKnownFenced() {
        return BrokerAccess.isTakenForDead(broker);
    }

    public boolean shouldDisconnectClients() {
        return BrokerAccess.sendsClientsAway(broker);
    }

    /** The problems that the node's features report. */
    Map<AlertKind, String> alerts() {
        return BrokerAccess.alerts(broker);
    }

    /** The topic of each such problem. */
    public List<String> alertTopics(AlertKind kind) {
        return BrokerAccess.alertTopics(broker, kind);
    }

    /** Whether this process has registered. */
    boolean isRegistered() {
        return registered;
    }

    @Nullable
    public Partition replica(UUID topicId, int index) {
        return BrokerAccess.replica(broker, topicId, index);
    }

    public SinkReadResponse readAsSink(SinkReadRequest request) {
        return BrokerAccess.readAsSink(broker, request);
    }

    public void start() {
        membership
                .join()
                .whenComplete((result, failure) -> world.watched(() -> {
                    if (failure == null && result instanceof RegistrationResult.Registered) {
                        joined();
                    } else {
                        // The outcome is unknown, or the lease of an earlier disk with this id is still valid.
                        process.schedule(AGAIN, this::start);
                    }
                }));
    }

    private NodeRegistration registration() {
        UnsyncedTopics lacking = directory.possiblyLostTopics();
        return new NodeRegistration(
                        node.id,
                        directory.id(),
                        world.racks.get(node.id),
                        Map.of(
                                "client", new Endpoint(node.machine(), SimWorld.CLIENT_PORT, "PLAINTEXT"),
                                "peer", new Endpoint(node.machine(), SimWorld.PEER_PORT, "PLAINTEXT")),
                        SimWorld.LEASE_TTL)
                .with(DirectoryState.mayLack(lacking.all(), lacking.topics())
                        .withMissingLogs(MissingReplicas.of(directory)));
    }

    private void joined() {
        if (!directory.possiblyLostTopics().equals(UnsyncedTopics.NONE)) {
            world.events.count("unclean restarts");
        }
        registered = true;
        try {
            directory.markLossReported();
        } catch (IOException e) {
            node.diskFailed(process);
            return;
        }
        metadata.start();
        broker.start(membership, new Host(), this::runUnlessStopping)
                .whenComplete((done, failure) -> world.watched(() -> {
                    if (failure != null) {
                        throw new AssertionError("node " + node.id + " does not start", failure);
                    }
                    relays.forEach(OutboxRelay::start);
                }));
    }

    private void runUnlessStopping(Runnable step) {
        if (!stopping) {
            serving = true;
            step.run();
        }
    }

    private final class Watch implements Membership.Listener {
        @Override
        public void onLeaseExpired(@Nullable Throwable lastFailure) {
            world.events.count("lapsed leases");
        }

        @Override
        public void onLeaseRestored(Duration outage) {}

        @Override
        public void onFenced(long brokerEpoch) {
            world.events.count("deposed nodes that heard of it");
        }

        @Override
        public void onRejoined(RegistrationResult.Registered again, Duration absence) {
            world.events.count("deposed nodes that came back");
        }

        @Override
        public void onReplaced() {
            world.watched(() -> {
                throw new AssertionError("somebody else has the id of node " + node.id);
            });
        }
    }

    /** Listens on the simulated network, which has neither logins nor DNS. */
    private final class Host implements BrokerHost {
        private final List<SimServer.Peer> clients = new ArrayList<>();

        @Override
        public boolean authenticatesClients() {
            return false;
        }

        @Override
        public boolean hasPeerListener() {
            return true;
        }

        @Override
        public CompletionStage<Peers> openPeerListeners() {
            listen(SimWorld.PEER_PORT, ListenerKind.PEER);
            return CompletableFuture.completedFuture(new Peers(
                    world.network.of(node.machine(), process, "node-" + node.id),
                    CompletableFuture.completedFuture(null),
                    SimThreads.syncing(
                            SimThreads.syncing(process, process, node.diskDelay), process, node.secondVolume)));
        }

        @Override
        public CompletionStage<?> openClientListeners() {
            listen(SimWorld.CLIENT_PORT, ListenerKind.CLIENT);
            return CompletableFuture.completedFuture(null);
        }

        private void listen(int port, ListenerKind kind) {
            var apis = BrokerAccess.apis(broker);
            world.network.listen(node.machine(), port, process, peer -> {
                if (kind == ListenerKind.CLIENT) {
                    clients.add(peer);
                }
                return new ServedConnection(process, apis, kind, peer, world.repeatedCalls);
            });
        }

        @Override
        public void disconnectClients() {
            clients.forEach(SimServer.Peer::close);
            clients.clear();
        }

        @Override
        public LinkPorts linkPorts() {
            return LinkPorts.plaintext(world.network.of(node.machine(), process, "link-" + node.id));
        }
    }

    /** Runs a controlled shutdown, and calls {@code ended} when the process may exit. */
    public void stop(Runnable ended) {
        stopping = true;
        if (!serving) {
            membership.close();
            ended.run();
            return;
        }
        relays.forEach(OutboxRelay::stop);
        broker.controlledShutdown(HAND_OVER_MAX)
                .thenCompose(any -> broker.stopGroups())
                .thenCompose(any -> {
                    world.network.stopListening(node.machine(), SimWorld.CLIENT_PORT);
                    return broker.stop(membership.brokerEpoch());
                })
                .whenComplete((any, failure) -> {
                    metadata.close();
                    membership.leave().whenComplete((done, lost) -> world.watched(() -> close(ended, failure)));
                });
    }

    private void close(Runnable ended, @Nullable Throwable failure) {
        if (failure != null) {
            throw new AssertionError("node " + node.id + " does not stop", failure);
        }
        seen.close();
        try {
            directory.close();
        } catch (IOException e) {
            world.events.count("stops with a failing disk");
        }
        ended.run();
    }

    @Override
    public String toString() {
        String epoch = registered ? " under broker epoch " + membership.brokerEpoch() : "";
        return (stopping ? "stopping" : serving ? "serving" : registered ? "a member" : "starting") + epoch;
    }
}
