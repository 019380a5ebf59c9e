package io.rowlock.broker;

import io.rowlock.broker.api.share.ShareApis;
import io.rowlock.broker.api.share.ShareSessions;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.outbox.RelayEnvironment;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.share.SharePartitions;
import io.rowlock.broker.share.deadletter.DeadLetterAppendService;
import io.rowlock.broker.share.deadletter.DeadLetterWriter;
import io.rowlock.protocol.ApiKey;
import java.util.List;
import java.util.function.Supplier;

/** Wires the share-partitions, their APIs and their dead letters into a broker. */
final class ShareServices {
    private ShareServices() {}

    /** @param relays dead letters reach their topics through the same services as outbox rows */
    static ShareApis create(
            Broker.Stores stores,
            BrokerThreads threads,
            DynamicBrokerSettings liveSettings,
            ReplicaManager partitions,
            RelayEnvironment relays) {
        Supplier<MetadataImage> image = relays.image();
        relays.peers().serve(ApiKey.DEAD_LETTER_APPEND, new DeadLetterAppendService(partitions, relays.clock()));
        DeadLetterWriter deadLetters = new DeadLetterWriter(new DeadLetterWriter.Environment(
                image,
                relays.settings(),
                (name, configs) -> relays.autoCreation().createMissing(List.of(name), configs, image.get()),
                relays.peers(),
                threads.readers(),
                relays.clock()));
        SharePartitions shares = new SharePartitions(new SharePartitions.Environment(
                partitions,
                stores.groups().shares(),
                deadLetters,
                image,
                liveSettings,
                threads.owners().get(0),
                threads.readers(),
                relays.clock(),
                relays.scheduler()));
        return new ShareApis(
                shares, new ShareSessions(shares), image, liveSettings.get().fetchMaxBytes());
    }
}
