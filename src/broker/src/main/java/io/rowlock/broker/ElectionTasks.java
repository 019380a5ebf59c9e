package io.rowlock.broker;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.election.FailureDetector;
import io.rowlock.broker.cluster.election.IsolatedLeaderDetector;
import io.rowlock.broker.cluster.election.LeaderlessReporter;
import io.rowlock.broker.cluster.election.PeerObserver;
import io.rowlock.broker.cluster.election.PreferredLeaderElections;
import io.rowlock.broker.cluster.election.UncleanElections;
import io.rowlock.broker.cluster.membership.ControlledShutdown;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.config.BrokerSettings;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** What a node does for its cluster, beside serving: elects leaders, brings its own back, and hands over before it stops. */
final class ElectionTasks {

    private final FailureDetector elections;
    private final PreferredLeaderElections preferredLeaders;
    private final UncleanElections uncleanElections;
    private final LeaderlessReporter leaderless;
    private final MetadataCache metadata;
    private final ControlledShutdown shutdown;

    /** @param served completes when this node does what the given version of the metadata says of its partitions */
    ElectionTasks(
            Membership membership,
            LeadershipStore store,
            MetadataCache metadata,
            Supplier<BrokerSettings> settings,
            Broker.Ports ports,
            LongFunction<CompletionStage<Void>> served) {
        IsolatedLeaderDetector silentPeers = new IsolatedLeaderDetector(
                membership,
                store,
                metadata::image,
                () -> settings.get().replication().fetchWaitMax(),
                ports.clock(),
                ports.scheduler());
        elections = new FailureDetector(
                membership, store, metadata::image, silentPeers, ports.clock(), ports.scheduler(), ports.random());
        preferredLeaders = new PreferredLeaderElections(
                membership, store, metadata::image, settings, ports.clock(), ports.scheduler(), ports.random());
        uncleanElections =
                new UncleanElections(membership, store, metadata::image, settings, ports.clock(), ports.scheduler());
        leaderless = new LeaderlessReporter(ports.scheduler());
        this.metadata = metadata;
        shutdown = new ControlledShutdown(membership, store, metadata::image, served, ports.scheduler());
    }

    void start() {
        elections.start();
        preferredLeaders.start();
        metadata.addListener(uncleanElections);
        metadata.addListener(leaderless);
    }

    /** See {@link FailureDetector#mayBeFenced}. */
    boolean mayBeFenced() {
        return elections.mayBeFenced();
    }

    /** See {@link FailureDetector#isKnownFenced}. */
    boolean isKnownFenced() {
        return elections.isKnownFenced();
    }

    /** See {@link FailureDetector#shouldDisconnectClients}. */
    boolean shouldDisconnectClients() {
        return elections.shouldDisconnectClients();
    }

    /** See {@link FailureDetector#fencedNodeCount}. */
    long fencedNodeCount() {
        return elections.fencedNodeCount();
    }

    /** To be told what this node sees of its peers. */
    PeerObserver peerWatch() {
        return elections;
    }

    /** Ends everything else, and has others lead what this node leads, within {@code limit}. Never fails. */
    CompletionStage<Void> controlledShutdown(Duration limit) {
        elections.close();
        preferredLeaders.close();
        uncleanElections.close();
        return shutdown.begin(limit);
    }

    /** Ends everything at once. */
    void stop() {
        elections.close();
        preferredLeaders.close();
        uncleanElections.close();
        leaderless.close();
    }
}
