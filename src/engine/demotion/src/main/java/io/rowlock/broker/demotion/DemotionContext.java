package io.rowlock.broker.demotion;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.replication.DemotionSettings;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.util.function.Supplier;

/** What the checks for sick nodes share. */
public record DemotionContext(
        Membership membership,
        MetadataCache metadata,
        MetadataStore store,
        LeadershipStore leadership,
        PeerRequests peers,
        Supplier<BrokerSettings> brokerSettings,
        DiskProbe probe,
        DiskReserve reserve,
        Runnable fullDiskRelief,
        Clock clock,
        Scheduler scheduler) {
    int id() {
        return membership.nodeId();
    }

    MetadataImage image() {
        return metadata.image();
    }

    DemotionSettings settings() {
        return brokerSettings.get().demotion();
    }

    boolean isDiskSlow() {
        return probe.isSlow(settings().diskLatency());
    }
}
