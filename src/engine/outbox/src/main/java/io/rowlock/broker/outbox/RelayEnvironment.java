package io.rowlock.broker.outbox;

import io.rowlock.broker.access.acl.Authorizer;
import io.rowlock.broker.access.quota.QuotaManager;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.PollHints;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.schema.RecordSchemas;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The broker's services that all relays of a node use. All are thread-safe.
 *
 * @param refresh completes when the image and the schemas have every change that was committed before the call
 * @param settings resolves a topic's settings
 * @param isolated whether other nodes may have fenced this one
 */
public record RelayEnvironment(
        int nodeId,
        Supplier<MetadataImage> image,
        PollHints hints,
        Supplier<CompletionStage<Void>> refresh,
        Function<TopicInfo, PartitionSettings> settings,
        Authorizer authorizer,
        QuotaManager quotas,
        TopicService autoCreation,
        PeerRequests peers,
        BooleanSupplier isolated,
        Clock clock,
        Scheduler scheduler,
        RandomSource random,
        RecordSchemas schemas,
        Function<List<Loss>, CompletionStage<Void>> reportLosses,
        Function<ConfigChange, CompletionStage<Void>> alterConfigs) {}
