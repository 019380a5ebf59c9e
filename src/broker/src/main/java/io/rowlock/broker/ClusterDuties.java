package io.rowlock.broker;

import io.rowlock.broker.cluster.ClusterMetadata;
import io.rowlock.broker.cluster.Departure;
import io.rowlock.broker.cluster.Elections;
import io.rowlock.broker.cluster.LeaderlessReporter;
import io.rowlock.broker.cluster.LeadershipStore;
import io.rowlock.broker.cluster.Membership;
import io.rowlock.broker.cluster.PeerWatch;
import io.rowlock.broker.cluster.PreferredLeaders;
import io.rowlock.broker.cluster.SilentPeers;
import io.rowlock.broker.cluster.UncleanElections;
import io.rowlock.broker.config.BrokerSettings;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** What a node does for its cluster, beside serving: elects leaders, brings its own back, and hands over before it stops. */
final class ClusterDuties {

    private final Elections elections;
    private final PreferredLeaders preferredLeaders;
    private final UncleanElections uncleanElections;
    private final LeaderlessReporter leaderless;
    private final ClusterMetadata metadata;
    private final Departure departure;

    /** @param served completes when this node does what the given version of the metadata says of its partitions */
    ClusterDuties(
            Membership membership,
            LeadershipStore store,
            ClusterMetadata metadata,
            Supplier<BrokerSettings> settings,
            Broker.Ports ports,
            LongFunction<CompletionStage<Void>> served) {
        SilentPeers silentPeers = new SilentPeers(
                membership,
                store,
                metadata::image,
                () -> settings.get().replication().fetchWaitMax(),
                ports.clock(),
                ports.scheduler());
        elections = new Elections(
                membership, store, metadata::image, silentPeers, ports.clock(), ports.scheduler(), ports.random());
        preferredLeaders = new PreferredLeaders(
                membership, store, metadata::image, settings, ports.clock(), ports.scheduler(), ports.random());
        uncleanElections =
                new UncleanElections(membership, store, metadata::image, settings, ports.clock(), ports.scheduler());
        leaderless = new LeaderlessReporter(ports.scheduler());
        this.metadata = metadata;
        departure = new Departure(membership, store, metadata::image, served, ports.scheduler());
    }

    void start() {
        elections.start();
        preferredLeaders.start();
        metadata.addListener(uncleanElections);
        metadata.addListener(leaderless);
    }

    /** See {@link Elections#isCutOff}. */
    boolean isCutOff() {
        return elections.isCutOff();
    }

    /** See {@link Elections#isTakenForDead}. */
    boolean isTakenForDead() {
        return elections.isTakenForDead();
    }

    /** See {@link Elections#sendsClientsAway}. */
    boolean sendsClientsAway() {
        return elections.sendsClientsAway();
    }

    /** See {@link Elections#deposed}. */
    long deposed() {
        return elections.deposed();
    }

    /** To be told what this node sees of its peers. */
    PeerWatch peerWatch() {
        return elections;
    }

    /** Ends everything else, and has others lead what this node leads, within {@code limit}. Never fails. */
    CompletionStage<Void> handOver(Duration limit) {
        elections.close();
        preferredLeaders.close();
        uncleanElections.close();
        return departure.handOver(limit);
    }

    /** Ends everything at once. */
    void stop() {
        elections.close();
        preferredLeaders.close();
        uncleanElections.close();
        leaderless.close();
    }
}
