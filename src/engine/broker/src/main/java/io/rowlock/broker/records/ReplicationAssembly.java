package io.rowlock.broker.records;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.PeerContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.records.fetch.FetchSessionQuota;
import io.rowlock.broker.records.fetch.ReplicaFetchHandler;
import io.rowlock.broker.replication.FetcherContext;
import io.rowlock.broker.replication.FetcherLimits;
import io.rowlock.broker.replication.ReplicaFetcherManager;
import io.rowlock.broker.replication.ReplicationThrottle;
import io.rowlock.protocol.ApiKey;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Replication: the leader's Fetch API for followers, and this node's fetchers. */
public final class ReplicationAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final int fetchSessionsMax;
    private final long fetchSessionBytesMax;
    private volatile @Nullable ReplicaFetcherManager fetchers;

    public ReplicationAssembly(BrokerContext node, int fetchSessionsMax, long fetchSessionBytesMax) {
        this.node = node;
        this.fetchSessionsMax = fetchSessionsMax;
        this.fetchSessionBytesMax = fetchSessionBytesMax;
    }

    @Override
    public void serve(ApiRegistry apis) {
        Supplier<MetadataImage> image = node::image;
        ReplicaManager partitions = node.partitions();
        apis.table()
                .serve(
                        ApiKey.FETCH,
                        ReplicaFetchHandler.LOWEST_VERSION,
                        ApiKey.FETCH.highestStableVersion(),
                        AuthorizationRule.peersOnly(),
                        new ReplicaFetchHandler(
                                partitions,
                                node.requestReaders(),
                                node.clock(),
                                node.random(),
                                new FetchSessionQuota(fetchSessionsMax, fetchSessionBytesMax),
                                image,
                                node.id(),
                                new ReplicationThrottle(
                                        TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
                                        () -> node.settings().get().throttle().fromLeaders(),
                                        () -> node.settings().get().balancer().rate(),
                                        image,
                                        node.id(),
                                        node.clock()),
                                node.staticSettings().replication().nearestRead()),
                        ListenerKind.PEER);
    }

    @Override
    public void joinPeers(PeerContext peers) {
        FetcherContext fetcherContext = new FetcherContext(
                node.id(),
                peers.membership()::brokerEpoch,
                node::image,
                node.metadata()::refresh,
                peers.observer(),
                peers.network(),
                node.clock(),
                node.scheduler(),
                node.random(),
                FetcherLimits.of(node.staticSettings().replication()),
                new ReplicationThrottle(
                        TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name(),
                        () -> node.settings().get().throttle().toFollowers(),
                        () -> node.settings().get().balancer().rate(),
                        node::image,
                        node.id(),
                        node.clock()));
        ReplicaFetcherManager started = new ReplicaFetcherManager(node.partitions(), fetcherContext);
        fetchers = started;
        started.start(peers.reached());
        node.metadata().addListener(started::apply);
    }

    @Override
    public void stop() {
        ReplicaFetcherManager running = fetchers;
        if (running != null) {
            running.stop();
        }
    }
}
