package io.rowlock.broker;

import io.rowlock.broker.api.topics.AutoTopicCreation;
import io.rowlock.broker.api.topics.TopicCreator;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.StoreCalls;
import io.rowlock.broker.outbox.RelayEnvironment;
import io.rowlock.broker.outbox.leader.OutboxAppendService;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.security.acl.Authorizer;
import io.rowlock.broker.security.quota.QuotaManager;
import io.rowlock.protocol.ApiKey;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Wires the outbox relay and its peer API into a broker. */
final class OutboxServices {
    private OutboxServices() {}

    /** Registers the leader's side, and returns what the relays need. */
    static RelayEnvironment create(
            Broker.Config config,
            Broker.Ports ports,
            MetadataStore store,
            MetadataCache metadata,
            DynamicBrokerSettings liveSettings,
            PartitionServices partitionServices,
            Executor readers,
            PeerRequests peers,
            Authorizer authorizer,
            QuotaManager quotas,
            BooleanSupplier isolated) {
        peers.serve(
                ApiKey.OUTBOX_APPEND,
                new OutboxAppendService(partitionServices.partitions(), readers, ports.clock(), ports.scheduler()));
        TopicCreator creator = new TopicCreator(
                store,
                (version, topics) -> metadata.awaitVersion(version),
                ports.clock(),
                partitionServices.diskReserve()::lowSpaceMessage,
                partitionServices.contents().ignoresCase());
        return new RelayEnvironment(
                config.nodeId(),
                metadata::image,
                metadata.hints(),
                () -> StoreCalls.call(() -> store.changesSince(metadata.image().version()))
                        .thenCompose(delta -> metadata.awaitVersion(delta.version())),
                new PartitionConfigMapper(liveSettings, config.durability())::partitionSettings,
                authorizer,
                quotas,
                new AutoTopicCreation(config.settings(), creator, ports.random()),
                peers,
                isolated,
                ports.clock(),
                ports.scheduler(),
                ports.random());
    }
}
