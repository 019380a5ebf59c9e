package io.rowlock.broker;

import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.election.FailureDetector;
import io.rowlock.broker.cluster.election.IsolatedLeaderDetector;
import io.rowlock.broker.cluster.election.LeaderlessReporter;
import io.rowlock.broker.cluster.election.PeerObserver;
import io.rowlock.broker.cluster.election.PreferredLeaderElections;
import io.rowlock.broker.cluster.election.UncleanElections;
import io.rowlock.broker.cluster.membership.ControlledShutdown;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.membership.MinIsrWait;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.config.BrokerSettings;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * A node's share of the controller's work: leader elections, preferred and unclean elections, and its own controlled
 * shutdown.
 */
public final class ElectionTasks {

    private final FailureDetector elections;
    private final PreferredLeaderElections preferredLeaders;
    private final UncleanElections uncleanElections;
    private final LeaderlessReporter leaderless;
    private final MetadataCache metadata;
    private final MinIsrWait minIsrWait;
    private final ControlledShutdown shutdown;

    /** @param served completes when this node has applied the given metadata version to its partitions */
    public ElectionTasks(
            Membership membership,
            LeadershipStore store,
            MetadataCache metadata,
            Supplier<BrokerSettings> settings,
            BrokerPorts ports,
            LongFunction<CompletionStage<Void>> served) {
        IsolatedLeaderDetector silentPeers = new IsolatedLeaderDetector(
                membership,
                store,
                metadata::image,
                () -> settings.get().replication().fetchWaitMax(),
                ports.clock(),
                ports.scheduler());
        elections = new FailureDetector(
                membership,
                store,
                metadata::image,
                metadata.hints(),
                silentPeers,
                ports.clock(),
                ports.scheduler(),
                ports.random());
        preferredLeaders = new PreferredLeaderElections(
                membership, store, metadata::image, settings, ports.clock(), ports.scheduler(), ports.random());
        uncleanElections =
                new UncleanElections(membership, store, metadata::image, settings, ports.clock(), ports.scheduler());
        leaderless = new LeaderlessReporter(ports.scheduler());
        this.metadata = metadata;
        minIsrWait = new MinIsrWait(membership, store, metadata::image, settings, ports.scheduler());
        shutdown = new ControlledShutdown(membership, store, metadata::image, served, ports.scheduler());
    }

    public void start() {
        elections.start();
        preferredLeaders.start();
        metadata.addListener(uncleanElections);
        metadata.addListener(leaderless);
    }

    /** See {@link FailureDetector#mayBeFenced}. */
    public boolean mayBeFenced() {
        return elections.mayBeFenced();
    }

    /** See {@link FailureDetector#isKnownFenced}. */
    public boolean isKnownFenced() {
        return elections.isKnownFenced();
    }

    /** See {@link FailureDetector#shouldDisconnectClients}. */
    public boolean shouldDisconnectClients() {
        return elections.shouldDisconnectClients();
    }

    /** See {@link FailureDetector#fencedNodeCount}. */
    public long fencedNodeCount() {
        return elections.fencedNodeCount();
    }

    /** The receiver for this node's observations of its peers. */
    public PeerObserver peerWatch() {
        return elections;
    }

    /**
     * Stops the election tasks, and moves this node's leaderships to other replicas within {@code limit}. Never fails.
     */
    public CompletionStage<Void> controlledShutdown(Duration limit) {
        elections.close();
        preferredLeaders.close();
        uncleanElections.close();
        return shutdown.begin(limit);
    }

    /** See {@link MinIsrWait#begin}. The elections continue meanwhile. */
    public CompletionStage<Void> awaitMinIsr() {
        return minIsrWait.begin();
    }

    /** Stops all tasks immediately. */
    public void stop() {
        elections.close();
        preferredLeaders.close();
        uncleanElections.close();
        leaderless.close();
    }
}
